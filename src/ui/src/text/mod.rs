//! The page's text. The wording lives in `messages/en/ui`; these modules choose a message and supply its arguments.

pub mod cluster;
pub mod events;
pub mod faults;
pub mod guess;
pub mod help;
pub mod holds;
pub mod labs;
pub mod ledger;
pub mod lesson;
pub mod moments;
mod names;
pub mod notice;
pub mod outside;
mod page;
pub mod pause;
pub mod plot;
pub mod producer;
pub mod refusal;
pub mod replica;
pub mod safe;
pub mod settings;
pub mod share;
pub mod shares;
pub mod stage;
pub mod steps;
pub mod table;
pub mod terminal;
pub mod tool;
pub mod twin;
pub mod units;
pub mod why;
pub mod xray;

pub use faults::link_words;
pub use names::{client_kind, event, frame_name, host_name, node_name, node_state};
pub use page::*;
pub use terminal::{copy, editor};

//! Intercepts the application's requests. [`call`] decodes them, [`observer`] tracks their effects, and [`gate`] holds them back
//! from the brokers.

mod call;
mod clients;
mod gate;
mod library;
mod observer;
mod offsets;
mod pace;

pub(super) use call::{Call, Decoder, Member, Protocol, with_topic_creation};
pub(super) use gate::Gate;
pub(super) use library::Library;
pub(super) use observer::Observer;
pub(super) use offsets::Position;

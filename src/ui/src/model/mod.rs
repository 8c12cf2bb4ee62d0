//! View models: pure functions that derive what the components show. They need no browser and are tested natively.

pub mod command;
pub mod complete;
pub mod decimal;
pub mod density;
pub mod faults;
pub mod flight;
pub mod holds;
pub mod job;
pub mod key_color;
pub mod keys;
pub mod line;
pub mod marks;
pub mod moments;
pub mod order;
pub mod otherwise;
pub mod plot;
pub mod route;
pub mod shuffle;
pub mod stage;
pub mod steps;
pub mod strip;
pub mod table;
pub mod time;
pub mod travel;
pub mod vocabulary;
pub mod watch;

//! View models: pure functions that derive what the components show. They need no browser and are tested natively.

pub mod animation;
pub mod assignments;
pub mod command;
pub mod complete;
pub mod decimal;
pub mod density;
pub mod faults;
pub mod in_flight;
pub mod key_color;
pub mod keys;
pub mod line;
pub mod marks;
pub mod order;
pub mod plot;
pub mod route;
pub mod share_record;
pub mod shuffle;
pub mod stage;
pub mod steps;
pub mod strip;
pub mod table;
pub mod time;
pub mod timeline;
pub mod vocabulary;
pub mod watch;
pub mod what_if;

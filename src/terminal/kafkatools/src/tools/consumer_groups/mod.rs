//! `kafka-consumer-groups` (`ConsumerGroupCommand`). As in Kafka, failed operations are reported on standard output with exit
//! code 0, while usage errors exit with code 1.

mod by_version;
pub mod connect;
mod csv;
pub mod datetime;
mod delete;
pub mod delete_offsets;
mod describe;
pub mod failure;
pub mod list;
pub mod options;
pub mod plan;
mod regex_check;
pub mod reset;
mod state;
pub mod table;

pub use options::TABLE;
pub use state::ConsumerGroups;

//! Group coordinator tests, which use simulated time and an in-memory log.

mod bench;
mod consumers;
mod members;
mod membership;
mod metadata_hash;
mod migration;
mod offsets;
mod records;
mod settings;
mod shares;
mod static_members;
mod streams;
mod streams_members;

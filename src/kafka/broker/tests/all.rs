//! Builds all suites in this folder as one binary, to link only once. Each also runs alone, such as `--test compaction_storm`.

#![allow(clippy::duplicate_mod, reason = "each suite declares the shared modules")]

#[path = "authorization.rs"]
mod authorization;
#[path = "beside_zookeeper.rs"]
mod beside_zookeeper;
#[path = "compaction_storm.rs"]
mod compaction_storm;
#[path = "hostile.rs"]
mod hostile;
#[path = "log_life.rs"]
mod log_life;
#[path = "quotas.rs"]
mod quotas;
#[path = "raw_requests.rs"]
mod raw_requests;
#[path = "replication.rs"]
mod replication;
#[path = "requests.rs"]
mod requests;
#[path = "rules.rs"]
mod rules;
#[path = "sessions.rs"]
mod sessions;
#[path = "settings_in_zookeeper.rs"]
mod settings_in_zookeeper;
#[path = "throttle.rs"]
mod throttle;
#[path = "transactions.rs"]
mod transactions;
#[path = "versions.rs"]
mod versions;

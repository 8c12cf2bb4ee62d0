//! All test suites in this folder as one binary, so that they are linked once. `cargo test NAME::` runs one of them.
#![allow(clippy::duplicate_mod, reason = "each suite declares the common module")]

#[path = "acls.rs"]
mod acls;
#[path = "applications.rs"]
mod applications;
#[path = "avro_tools.rs"]
mod avro_tools;
#[path = "boot.rs"]
mod boot;
#[path = "building.rs"]
mod building;
#[path = "clients.rs"]
mod clients;
#[path = "cluster_spec.rs"]
mod cluster_spec;
#[path = "compose/main.rs"]
mod compose;
#[path = "connect_cluster.rs"]
mod connect_cluster;
#[path = "connect_tasks.rs"]
mod connect_tasks;
#[path = "console.rs"]
mod console;
#[path = "count_properties/main.rs"]
mod count_properties;
#[path = "counts.rs"]
mod counts;
#[path = "disk_budget.rs"]
mod disk_budget;
#[path = "export.rs"]
mod export;
#[path = "facts.rs"]
mod facts;
#[path = "failover.rs"]
mod failover;
#[path = "faults.rs"]
mod faults;
#[path = "feature_levels.rs"]
mod feature_levels;
#[path = "groups.rs"]
mod groups;
#[path = "hints.rs"]
mod hints;
#[path = "hosts/main.rs"]
mod hosts;
#[path = "interrupted_deletion.rs"]
mod interrupted_deletion;
#[path = "ledger.rs"]
mod ledger;
#[path = "listeners.rs"]
mod listeners;
#[path = "live.rs"]
mod live;
#[path = "manual_start.rs"]
mod manual_start;
#[path = "metrics.rs"]
mod metrics;
#[path = "monitor.rs"]
mod monitor;
#[path = "request_faults.rs"]
mod request_faults;
#[path = "schema_registry.rs"]
mod schema_registry;
#[path = "secured_servers/main.rs"]
mod secured_servers;
#[path = "security_views.rs"]
mod security_views;
#[path = "server_logs.rs"]
mod server_logs;
#[path = "server_properties.rs"]
mod server_properties;
#[path = "service_views.rs"]
mod service_views;
#[path = "share_groups.rs"]
mod share_groups;
#[path = "starts.rs"]
mod starts;
#[path = "streams.rs"]
mod streams;
#[path = "streams_runtime/main.rs"]
mod streams_runtime;
#[path = "timing.rs"]
mod timing;
#[path = "tutorials.rs"]
mod tutorials;
#[path = "typing.rs"]
mod typing;
#[path = "uploads.rs"]
mod uploads;
#[path = "views.rs"]
mod views;
#[path = "why.rs"]
mod why;
#[path = "why_properties.rs"]
mod why_properties;
#[path = "xray.rs"]
mod xray;

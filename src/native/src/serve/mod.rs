//! `ottla serve`: serves a lab's brokers to real Kafka clients over TCP.

#![allow(
    clippy::disallowed_methods,
    clippy::disallowed_types,
    reason = "this host lives on real time and real sockets"
)]

mod clock;
mod connection;
mod data;
mod listener;
mod options;
mod output;
mod server;
mod web;

pub use options::Options;

use data::DataDir;
use ottla_lab::Lab;
use ottla_wire::config::server_absences_in;
use server::Server;
use std::{path::Path, process::ExitCode};

pub fn main(options: &Options) -> ExitCode {
    match run(options) {
        Ok(()) => ExitCode::SUCCESS,
        Err(reason) => {
            eprintln!("ottla serve: {reason}");
            ExitCode::from(2)
        }
    }
}

/// The lab that a directory holds, started and not served. Nothing is kept of what it does then.
///
/// # Errors
/// There is none, or a server uses it.
pub fn reopen(dir: &Path) -> Result<Lab, String> {
    let (_in_use, config, disks) = DataDir::open_existing(dir).map_err(|e| e.to_string())?;
    let start = clock::since_ms(config.start_ms);
    let mut lab = Lab::restore(config, &disks, start).map_err(|e| e.to_string())?;
    lab.set_disk_budget(None);
    lab.be_quiet();
    Ok(lab)
}

fn run(options: &Options) -> Result<(), String> {
    let (data, config, disks) = match &options.data {
        None => (None, options.fresh(clock::random_seed(), clock::wall_ms())?, Default::default()),
        Some(dir) => {
            let (data, config, disks) = DataDir::open(dir, options).map_err(|e| e.to_string())?;
            (Some(data), config, disks)
        }
    };
    // Time went on while nobody served: a restart begins later than all that it finds.
    let start = clock::since_ms(config.start_ms);
    let mut lab = Lab::restore(config, &disks, start).map_err(|e| e.to_string())?;
    lab.set_disk_budget(None);
    // A broker handles one request per connection at a time, so a simulated LAN's round trips would cap acks=all throughput.
    lab.use_loopback_latency();
    drop(disks);
    // The console shows terminal output and lag history, which a quiet lab does not record.
    if !options.verbose && !options.console {
        lab.be_quiet();
    }
    for notice in server_absences_in(lab.config().version, &lab.config().settings) {
        eprintln!("{notice}");
    }
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().map_err(|e| e.to_string())?;
    let server = Server::new(lab, data, options.verbose);
    if options.console {
        web::start(options.console_port, server.lab_handle(), server.terminal())?;
    }
    let served = runtime.block_on(server.run());
    // Tasks that still read from a client are not waited for.
    runtime.shutdown_background();
    served.map_err(|e| e.to_string())
}

//! `ottla page`: serves the site that is embedded in the binary, on loopback only.

#![allow(clippy::disallowed_methods, reason = "a server works on its connections side by side")]

pub mod embedded;
pub mod http;
pub mod server;

use crate::messages::msg;
use embedded::File;
use std::{
    io::ErrorKind,
    net::{Ipv4Addr, TcpListener},
    process::ExitCode,
};

/// What `build.rs` found.
const FILES: &[File] = include!(concat!(env!("OUT_DIR"), "/site.rs"));
/// The port that is tried first: browsers keep labs by address.
const PORT: u16 = 8092;

const WITHOUT: &str = msg!(cli_page_missing);

#[derive(Debug, clap::Args)]
pub struct Options {
    #[arg(long, value_name = "N", help = msg!(cli_page_port), long_help = msg!(cli_page_port_long))]
    port: Option<u16>,
}

pub fn main(options: &Options) -> ExitCode {
    match serve(options, FILES) {
        Ok(()) => ExitCode::SUCCESS,
        Err(reason) => {
            eprintln!("{reason}");
            ExitCode::FAILURE
        }
    }
}

fn serve(options: &Options, files: &'static [File]) -> Result<(), String> {
    if files.is_empty() {
        return Err(WITHOUT.to_owned());
    }
    let listener = listen(options.port)?;
    println!("{}", msg!(cli_page_listening, address = listener.local_addr().map_err(|e| e.to_string())?));
    server::serve(&listener, &files);
    Ok(())
}

/// Takes the port that is asked for, or a free one.
///
/// # Errors
/// It can't be had.
fn listen(port: Option<u16>) -> Result<TcpListener, String> {
    let take = |port| TcpListener::bind((Ipv4Addr::LOCALHOST, port));
    let taken = match port {
        Some(port) => take(port),
        None => take(PORT).or_else(|_| take(0)),
    };
    taken.map_err(|error| match (port, error.kind()) {
        (Some(port), ErrorKind::AddrInUse) => {
            msg!(cli_page_port_in_use, port)
        }
        _ => msg!(cli_page_no_port, error),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_port_in_use_is_told_and_a_free_one_found() {
        let first = listen(Some(0)).unwrap();
        let port = first.local_addr().unwrap().port();
        assert!(listen(Some(port)).unwrap_err().contains("in use by another program"));
        assert!(listen(None).is_ok() && listen(None).is_ok());
    }

    #[test]
    fn a_program_without_the_page_says_how_to_get_one() {
        let reason = serve(&Options { port: None }, &[]).unwrap_err();
        assert!(reason.contains("cargo xtask build") && reason.contains("cargo install"), "{reason}");
    }
}

//! `cargo xtask serve`: builds the site and serves it.
//!
//! The port is bound before the build starts, so a browser that connects early waits for the site.
use std::{
    path::PathBuf,
    sync::{Arc, mpsc},
    thread,
};

use crate::{
    process::Result,
    python_module,
    server::{self, Builds, Mode, Site, source_fingerprint},
    site::{self, Profile},
};

/// Builds and serves until the process is ended.
pub fn serve(address: &str, profile: Profile, watch: bool) -> Result<()> {
    let listener = server::listen(address)?;
    let url = format!("http://{}/", listener.local_addr()?);
    eprintln!("Building the site. It will be served at {url}");
    let built_fingerprint = source_fingerprint();
    let build = builder(profile);
    let dir = build()?;
    println!("Ottla: {url} (press Ctrl-C to stop)");
    let mode = match (watch, profile) {
        (true, _) => {
            let builds = Arc::new(Builds::default());
            builds.publish();
            let watched = builds.clone();
            thread::spawn(move || watched.watch(built_fingerprint, build));
            Mode::Watch(builds)
        }
        (false, Profile::Page) => Mode::Development,
        (false, _) => Mode::Release,
    };
    server::serve(&listener, &Site { dir, mode });
    Ok(())
}

/// A function that builds the site. A development site gets the Python interpreter afterwards, in the background, so that the first
/// page does not wait for it.
fn builder(profile: Profile) -> impl Fn() -> Result<PathBuf> {
    let (site_built, sites) = mpsc::channel();
    thread::spawn(move || {
        for () in sites {
            if let Err(error) = python_module::add_to_site() {
                eprintln!("{error}\nPython programs cannot run in the page.");
            }
        }
    });
    move || match profile {
        Profile::Release => site::build(profile),
        Profile::Page => {
            let dir = site::build_without_python(Profile::Page)?;
            site_built.send(())?;
            Ok(dir)
        }
    }
}

//! `cargo xtask serve`: builds the site, and runs `tools/src/serve` on it.
//!
//! The port is bound before the build starts, so a port that is in use is reported at once, and a page that is opened early waits.
use std::{
    io::{ErrorKind, Write as _},
    net::TcpListener,
    path::PathBuf,
    process::{Command, Stdio},
    sync::mpsc,
    thread,
};

use crate::{
    process::{Result, executable},
    python_module,
    site::{self, Profile},
    watch,
};

/// Builds and serves until the process is ended.
pub(crate) fn serve(address: &str, profile: Profile, watch: bool) -> Result<()> {
    let listener = listen(address)?;
    let url = format!("http://{}/", listener.local_addr()?);
    eprintln!("Building the site. It will be served at {url}");
    let built_fingerprint = watch::source_fingerprint();
    let build = builder(profile);
    let mode = match (watch, profile) {
        (true, _) => "watch",
        (false, Profile::Page) => "development",
        (false, Profile::Release) => "release",
    };
    let mut command = Command::new(executable("xtask", "serve"));
    command.arg(build()?).arg(mode).stdin(Stdio::piped());
    let mut server = hand_over(listener, &mut command)?.spawn()?;
    // The server exits when this pipe closes, so it never outlives this process.
    let mut builds = server.stdin.take().ok_or("the server has no input")?;
    println!("Ottla: {url} (press Ctrl-C to stop)");
    if watch {
        thread::spawn(move || watch::watch(built_fingerprint, || build().and_then(|_| Ok(writeln!(builds)?))));
    }
    Err(format!("The server has stopped: {}", server.wait()?).into())
}

/// Binds `HOST:PORT`, or a bare port on loopback.
fn listen(address: &str) -> Result<TcpListener> {
    let address = if address.parse::<u16>().is_ok() { format!("127.0.0.1:{address}") } else { address.to_owned() };
    let port = address.rsplit(':').next().and_then(|port| port.parse().ok()).unwrap_or(0);
    ottla_localhost::check_unused(port).and_then(|()| TcpListener::bind(&address)).map_err(|error| match error.kind() {
        ErrorKind::AddrInUse => {
            format!("{address} is in use by another program. Choose another port: cargo xtask serve 127.0.0.1:8081")
                .into()
        }
        _ => format!("Cannot listen on {address}: {error}. Use HOST:PORT, such as 127.0.0.1:8081").into(),
    })
}

/// Gives the server the socket as its standard output, with the connections that are waiting.
#[cfg(unix)]
fn hand_over(listener: TcpListener, server: &mut Command) -> Result<&mut Command> {
    Ok(server.stdout(std::os::fd::OwnedFd::from(listener)))
}

/// Closes the socket and gives the server its address. A page that was opened early has to be reloaded.
#[cfg(not(unix))]
fn hand_over(listener: TcpListener, server: &mut Command) -> Result<&mut Command> {
    Ok(server.arg(listener.local_addr()?.to_string()))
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
            let dir = site::build_without_python()?;
            site_built.send(())?;
            Ok(dir)
        }
    }
}

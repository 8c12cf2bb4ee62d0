//! The server of `cargo xtask serve`.
//!
//! It binds its port before the build starts, so a port that is in use is reported at once, and a page that is opened early waits.
mod folder;
mod reload;

use std::{io::ErrorKind, net::TcpListener, path::PathBuf, sync::Arc};

use crate::process::Result;
pub use ottla_http::socket::serve;
pub use reload::{Builds, source_fingerprint};

/// How the site is served.
#[derive(Debug)]
pub enum Mode {
    /// The site is served unchanged, as it is published.
    Release,
    /// The service worker is disabled, so that a reload shows the latest build.
    Development,
    /// As `Development`, and the page reloads after each build.
    Watch(Arc<Builds>),
}

/// A built site.
#[derive(Debug)]
pub struct Site {
    /// The folder with the site's files.
    pub dir: PathBuf,
    pub mode: Mode,
}

/// Binds `HOST:PORT`, or a bare port on loopback.
///
/// # Errors
/// The address is invalid or in use.
pub fn listen(address: &str) -> Result<TcpListener> {
    let address = if address.parse::<u16>().is_ok() { format!("127.0.0.1:{address}") } else { address.to_owned() };
    let port = address.rsplit(':').next().and_then(|port| port.parse().ok()).unwrap_or(0);
    ottla_http::socket::check_unused(port).and_then(|()| TcpListener::bind(&address)).map_err(|error| {
        match error.kind() {
            ErrorKind::AddrInUse => {
                format!("{address} is in use by another program. Choose another port: cargo xtask serve 127.0.0.1:8081")
                    .into()
            }
            _ => format!("Cannot listen on {address}: {error}. Use HOST:PORT, such as 127.0.0.1:8081").into(),
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::{
        fs,
        io::{Read as _, Write as _},
        net::TcpStream,
        thread,
    };

    #[test]
    fn a_browser_gets_the_page_and_its_files() {
        let dir = std::env::temp_dir().join(format!("ottla-server-{}", std::process::id()));
        fs::create_dir_all(&dir).unwrap();
        fs::write(dir.join("index.html"), "the page").unwrap();
        fs::write(dir.join("engine_bg.wasm"), [0; 100_000]).unwrap();
        let listener = listen("127.0.0.1:0").unwrap();
        let address = listener.local_addr().unwrap();
        let site = Site { dir: dir.clone(), mode: Mode::Development };
        thread::spawn(move || serve(&listener, &site));
        let send = |line: &str| {
            let mut stream = TcpStream::connect(address).unwrap();
            write!(stream, "{line} HTTP/1.1\r\nHost: localhost\r\n\r\n").unwrap();
            let mut response = Vec::new();
            stream.read_to_end(&mut response).unwrap();
            String::from_utf8(response).unwrap()
        };
        let page = send("GET /");
        assert!(page.starts_with("HTTP/1.1 200 OK\r\n") && page.ends_with("\r\n\r\nthe page"), "{page}");
        let (head, body) = (send("HEAD /engine_bg.wasm"), send("GET /engine_bg.wasm"));
        assert!(head.contains("Content-Length: 100000\r\n") && head.ends_with("\r\n\r\n"), "{head}");
        assert_eq!(body.len(), head.len() + 100_000);
        assert!(body.contains("Content-Type: application/wasm\r\n"));
        assert!(send("GET /other").starts_with("HTTP/1.1 404"));
        fs::remove_dir_all(dir).unwrap();
    }
}

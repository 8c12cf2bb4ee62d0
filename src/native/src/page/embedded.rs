//! The site's files that are embedded in the `ottla` binary.

use ottla_http::{
    Request,
    socket::{Content, Files},
};
use std::io::Read as _;

/// A file's path, whether its content is compressed with gzip, and the content.
pub type File = (&'static str, bool, &'static [u8]);

/// A list of files that `build.rs` embedded.
pub struct Embedded(pub &'static [File]);

impl Files for Embedded {
    fn content(&self, name: &str, request: &Request) -> Option<Content> {
        let &(_, is_compressed, bytes) = self.0.iter().find(|(path, ..)| *path == name)?;
        match (is_compressed, request.accepts_encoding("gzip")) {
            (false, _) => Some((None, bytes.into())),
            (true, true) => Some((Some("gzip"), bytes.into())),
            (true, false) => Some((None, decompress(bytes).ok()?.into())),
        }
    }
}

fn decompress(bytes: &[u8]) -> std::io::Result<Vec<u8>> {
    let mut plain = Vec::new();
    flate2::read::GzDecoder::new(bytes).read_to_end(&mut plain)?;
    Ok(plain)
}

#[cfg(test)]
mod tests {
    use super::*;
    use ottla_http::Response;

    /// The text `plain`, compressed with gzip.
    const GZIPPED: &[u8] =
        &[0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 2, 3, 0x2b, 0xc8, 0x49, 0xcc, 0xcc, 3, 0, 0xcf, 0x62, 0x20, 0x19, 5, 0, 0, 0];
    const FILES: &[File] = &[("index.html", false, b"page"), ("styles/all-0123456789abcdef.css", true, GZIPPED)];

    fn send(lines: &[&str]) -> (u16, String, Vec<u8>) {
        let request = Request::read_head((lines.join("\r\n") + "\r\n\r\n").as_bytes()).unwrap();
        let Response { status, headers, body, .. } = Embedded(FILES).respond(&request);
        let headers: Vec<String> = headers.iter().map(|(name, value)| format!("{name}: {value}")).collect();
        (status, headers.join("\n"), body.to_vec())
    }

    #[test]
    fn index_is_revalidated_and_hashed_files_are_immutable() {
        for target in ["/", "/?lesson=acks", "/index.html"] {
            let (status, headers, body) = send(&[&format!("GET {target} HTTP/1.1")]);
            assert_eq!((status, body.as_slice()), (200, &b"page"[..]), "{target}");
            assert!(headers.contains("text/html") && headers.contains("no-cache"), "{headers}");
        }
        assert!(send(&["GET /styles/all-0123456789abcdef.css HTTP/1.1"]).1.contains("immutable"));
    }

    #[test]
    fn gzip_is_sent_only_if_accepted() {
        let line = "GET /styles/all-0123456789abcdef.css HTTP/1.1";
        for accepted in ["Accept-Encoding: gzip, deflate, br", "accept-encoding:br,gzip;q=0.5"] {
            let (_, headers, body) = send(&[line, accepted]);
            assert!(headers.contains("Content-Encoding: gzip") && body == GZIPPED, "{accepted}");
        }
        for refused in ["Accept-Encoding: gzip;q=0, br", "Accept: gzip"] {
            let (_, headers, body) = send(&[line, refused]);
            assert!(!headers.contains("Content-Encoding") && body == b"plain", "{refused}");
        }
    }

    #[test]
    fn unknown_paths_and_methods_are_rejected() {
        for line in ["GET /../Cargo.toml HTTP/1.1", "GET /styles HTTP/1.1"] {
            assert_eq!(send(&[line]).0, 404, "{line}");
        }
        assert_eq!(send(&["POST / HTTP/1.1"]).0, 405);
        assert_eq!(send(&[]).0, 405);
    }
}

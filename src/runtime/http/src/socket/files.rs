//! Serves static files, with content types and cache headers.

use crate::{Request, Response};
use bytes::Bytes;
use std::{
    hash::{DefaultHasher, Hash as _, Hasher as _},
    io,
    net::TcpStream,
};

/// A file's `Content-Encoding`, if it is compressed, and its bytes.
pub type Content = (Option<&'static str>, Bytes);

/// The files of a site.
pub trait Files: Sync {
    /// Returns a file, in an encoding that the request accepts.
    fn content(&self, name: &str, request: &Request) -> Option<Content>;

    /// Lets an implementation handle a request itself, for example to send an event stream. Returns `None`, the default, to
    /// leave the request to [`Files::respond`].
    fn intercept(&self, _request: &Request, _stream: &TcpStream) -> Option<io::Result<()>> {
        None
    }

    /// Returns the response to a request for a file.
    fn respond(&self, request: &Request) -> Response {
        if !request.is_get_or_head() {
            return Response::error(405);
        }
        match request.file_path().and_then(|name| Some((self.content(&name, request)?, name))) {
            Some(((encoding, body), name)) => Response::file(request, &name, encoding, body),
            None => Response::error(404),
        }
    }
}

impl Response {
    /// Builds the response for a file. Browsers cache the file for a year if its name contains a hash, and revalidate it
    /// otherwise.
    pub fn file(request: &Request, name: &str, encoding: Option<&'static str>, body: Bytes) -> Response {
        let mut response = Response::new(200, body)
            .with_header("Content-Type", content_type(name))
            .with_header("Vary", "Accept-Encoding");
        if let Some(encoding) = encoding {
            response = response.with_header("Content-Encoding", encoding);
        }
        if has_hash(name) {
            return response.with_header("Cache-Control", "public, max-age=31536000, immutable");
        }
        let tag = etag(&response.body);
        if request.header_values("if-none-match").any(|known| known.trim_start_matches("W/") == tag) {
            response = Response { status: 304, body: Bytes::new(), ..response };
        }
        response.with_header("Cache-Control", "no-cache").with_header("ETag", &tag)
    }
}

/// The `ETag` of a body.
fn etag(body: &[u8]) -> String {
    let mut hasher = DefaultHasher::new();
    body.hash(&mut hasher);
    format!("\"{:016x}\"", hasher.finish())
}

/// Whether a file's name holds its content's hash, as in `boot-0123456789abcdef.js`.
pub fn has_hash(name: &str) -> bool {
    let stem = name.rsplit_once('.').map_or(name, |(stem, _)| stem);
    stem.rsplit_once('-').is_some_and(|(_, hash)| {
        hash.len() == 16 && hash.bytes().all(|digit| matches!(digit, b'0'..=b'9' | b'a'..=b'f'))
    })
}

fn content_type(path: &str) -> &'static str {
    match path.rsplit('.').next() {
        Some("html") => "text/html; charset=utf-8",
        Some("js" | "mjs") => "text/javascript; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("md") => "text/plain; charset=utf-8", // Some browsers would download `text/markdown`.
        Some("wasm") => "application/wasm",        // Required for streaming compilation.
        Some("json") => "application/json",
        Some("webmanifest") => "application/manifest+json",
        Some("svg") => "image/svg+xml",
        Some("png") => "image/png",
        _ => "application/octet-stream",
    }
}

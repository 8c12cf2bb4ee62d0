//! Reads a request from a stream, and writes its response.

use crate::{Request, Response, parse::request_head_within, reason_phrase};
use std::{
    io::{self, BufRead, Write},
    path::{Component, Path},
};

/// The size limit of the request line and headers. It is generous because browsers send the cookies of every port of `localhost`.
const MAX_HEAD_BYTES: usize = 64 * 1024;

impl Request {
    /// Reads the request line and headers, including `Content-Length`, and leaves the body unread.
    ///
    /// A malformed or oversized head gives the default request, which servers refuse because it has no method and no `Host`.
    pub fn read_head(reader: impl BufRead) -> io::Result<Request> {
        let (mut head, mut slots) = (Vec::new(), Vec::new());
        for line in reader.take(MAX_HEAD_BYTES as u64).split(b'\n') {
            let line = line?;
            if matches!(line[..], [] | [b'\r']) {
                break;
            }
            head.extend(line);
            head.push(b'\n');
            slots.push(httparse::EMPTY_HEADER);
        }
        head.push(b'\n');
        let parsed = request_head_within(&head, MAX_HEAD_BYTES, &mut slots);
        Ok(parsed.ok().flatten().map(|(request, _)| request).unwrap_or_default())
    }

    /// Whether the method is GET or HEAD.
    pub fn is_get_or_head(&self) -> bool {
        matches!(self.method.as_str(), "GET" | "HEAD")
    }

    /// Returns the path of the requested file, or `None` if it could escape the site's root. The path is not percent-decoded,
    /// because no file name needs that.
    pub fn file_path(&self) -> Option<String> {
        let path = self.target.split(['?', '#']).next().unwrap_or("");
        let mut path = path.trim_start_matches('/').to_owned();
        if path.is_empty() || path.ends_with('/') {
            path.push_str("index.html");
        }
        Path::new(&path).components().all(|part| matches!(part, Component::Normal(_))).then_some(path)
    }

    /// Whether `Accept-Encoding` allows this encoding.
    pub fn accepts_encoding(&self, encoding: &str) -> bool {
        self.header_values("accept-encoding").any(|item| {
            let item = item.replace(' ', "");
            item.split(';').next() == Some(encoding) && !item.ends_with(";q=0")
        })
    }

    /// The comma-separated values of all headers of this name, ignoring case.
    pub fn header_values(&self, name: &str) -> impl Iterator<Item = &str> {
        let matching = self.headers.iter().filter(move |(other, _)| other.eq_ignore_ascii_case(name));
        matching.flat_map(|(_, value)| value.split(',')).map(str::trim)
    }
}

impl Response {
    /// Builds an error response whose body is the status code and its reason phrase.
    pub fn error(status: u16) -> Response {
        // RFC 9110 renamed this status. `reason_phrase` has the older name, which the simulated servers send.
        let reason = (status == 413).then_some("Content Too Large");
        let response = Response::new(status, format!("{status} {}", reason.unwrap_or(reason_phrase(status))));
        Response { reason: reason.map(str::to_owned), ..response }.with_header("Content-Type", "text/plain")
    }

    /// Writes the response with `Connection: close`. A `HEAD` request gets the length of the body, but not the body.
    pub fn write(mut self, request: &Request, mut writer: impl Write) -> io::Result<()> {
        let framing = [("Content-Length".into(), self.body.len().to_string()), ("Connection".into(), "close".into())];
        self.headers.splice(..0, framing);
        writer.write_all(self.head().as_bytes())?;
        if request.method != "HEAD" {
            writer.write_all(&self.body)?;
        }
        writer.flush()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn request(text: &str) -> Request {
        Request::read_head(text.as_bytes()).unwrap()
    }

    #[test]
    fn paths_outside_the_site_are_rejected() {
        let cases = [
            ("/", Some("index.html")),
            ("/index.html?x=1#y", Some("index.html")),
            ("/styles/tokens.css", Some("styles/tokens.css")),
            ("/sub/", Some("sub/index.html")),
            ("/../Cargo.toml", None),
            ("/a/../../b", None),
        ];
        for (target, file) in cases {
            assert_eq!(request(&format!("GET {target} HTTP/1.1\r\n")).file_path().as_deref(), file, "{target}");
        }
        assert!(!request("").is_get_or_head() && !request("POST / HTTP/1.1").is_get_or_head());
    }

    #[test]
    fn parses_accept_encoding() {
        for accepted in ["Accept-Encoding: gzip, deflate, br", "accept-encoding:br,gzip;q=0.5"] {
            assert!(request(&format!("GET / HTTP/1.1\r\n{accepted}\r\n\r\n")).accepts_encoding("gzip"), "{accepted}");
        }
        for refused in ["Accept-Encoding: gzip; q=0, br", "Accept: gzip"] {
            assert!(!request(&format!("GET / HTTP/1.1\r\n{refused}\r\n\r\n")).accepts_encoding("gzip"), "{refused}");
        }
    }

    #[test]
    fn head_response_has_a_content_length_but_no_body() {
        for (method, has_body) in [("GET", true), ("HEAD", false)] {
            let request = request(&format!("{method} / HTTP/1.1\r\n\r\n"));
            let mut written = Vec::new();
            Response::error(404).write(&request, &mut written).unwrap();
            let written = String::from_utf8(written).unwrap();
            assert!(written.contains("Content-Length: 13\r\n"), "{written}");
            assert_eq!(written.ends_with("\r\n\r\n404 Not Found"), has_body, "{written}");
        }
    }

    #[test]
    fn the_body_stays_unread() {
        let mut input = &b"POST / HTTP/1.1\r\nContent-Length: 2\r\n\r\n{}"[..];
        assert_eq!(Request::read_head(&mut input).unwrap().header("content-length"), Some("2"));
        assert_eq!(input, b"{}");
    }

    #[test]
    fn a_head_is_parsed_completely_or_not_at_all() {
        let with_headers = |count| request(&format!("GET / HTTP/1.1\r\n{}\r\n", "A: bcd\r\n".repeat(count)));
        assert_eq!(with_headers(8000).headers.len(), 8000);
        assert_eq!(with_headers(8200), Request::default());
        assert_eq!(request("GET / HTTP/1.1\r\nno colon\r\n\r\n"), Request::default());
    }
}

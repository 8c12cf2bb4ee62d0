//! Encodes and parses HTTP messages. The body must match `Content-Length`.

use bytes::Bytes;

/// The maximum size of the start line and headers.
const MAX_HEAD_BYTES: usize = 16_384;

/// An HTTP request.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Request {
    /// The method, such as `GET`.
    pub method: String,
    /// Path and query, as sent.
    pub target: String,
    /// Headers, as sent, without `Content-Length`.
    pub headers: Vec<(String, String)>,
    /// The body.
    pub body: Bytes,
}

/// An HTTP response.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Response {
    /// The status code, such as 200.
    pub status: u16,
    /// Headers, as sent, without `Content-Length`.
    pub headers: Vec<(String, String)>,
    /// The body.
    pub body: Bytes,
}

struct Message<'a> {
    first: &'a str,
    headers: Vec<(String, String)>,
    body: Bytes,
}

fn parse(frame: &Bytes) -> Option<Message<'_>> {
    let end = frame.windows(4).take(MAX_HEAD_BYTES).position(|window| window == b"\r\n\r\n")?;
    let head = std::str::from_utf8(&frame[..end]).ok()?;
    let mut lines = head.split("\r\n");
    let first = lines.next()?;
    let pairs = lines.map(|line| line.split_once(':').map(|(name, value)| (name.trim(), value.trim())));
    let headers: Vec<(&str, &str)> = pairs.collect::<Option<_>>()?;
    let body = frame.slice(end + 4..);
    let is_length = |name: &str| name.eq_ignore_ascii_case("content-length");
    let length = headers.iter().find(|(name, _)| is_length(name)).map(|(_, value)| value.parse::<usize>());
    if length.transpose().ok()?.unwrap_or(0) != body.len() {
        return None;
    }
    let other_headers = headers.into_iter().filter(|(name, _)| !is_length(name));
    Some(Message { first, headers: other_headers.map(|(n, v)| (n.to_owned(), v.to_owned())).collect(), body })
}

fn frame(first: &str, headers: &[(String, String)], body: &[u8]) -> Bytes {
    let mut text = format!("{first}\r\n");
    headers.iter().for_each(|(name, value)| text += &format!("{name}: {value}\r\n"));
    if !body.is_empty() || first.starts_with("HTTP/") {
        text += &format!("Content-Length: {}\r\n", body.len());
    }
    text += "\r\n";
    let mut bytes = text.into_bytes();
    bytes.extend_from_slice(body);
    bytes.into()
}

impl Request {
    /// Creates a request with a JSON body. If `body` is empty, `Content-Type` is omitted.
    pub fn json(method: &str, target: &str, body: impl Into<Bytes>) -> Request {
        let body = body.into();
        let kind = ("Content-Type".to_owned(), "application/json".to_owned());
        let headers = if body.is_empty() { Vec::new() } else { vec![kind] };
        Request { method: method.to_owned(), target: target.to_owned(), headers, body }
    }

    /// Parses a request, or returns `None` if it is malformed.
    pub fn parse(bytes: &Bytes) -> Option<Request> {
        let Message { first, headers, body } = parse(bytes)?;
        let mut words = first.split(' ');
        let (method, target, version) = (words.next()?, words.next()?, words.next()?);
        if !version.starts_with("HTTP/1.") || words.next().is_some() || !target.starts_with('/') {
            return None;
        }
        Some(Request { method: method.to_owned(), target: target.to_owned(), headers, body })
    }

    /// Encodes the request.
    pub fn to_frame(&self) -> Bytes {
        frame(&format!("{} {} HTTP/1.1", self.method, self.target), &self.headers, &self.body)
    }

    /// The decoded path segments.
    pub fn path(&self) -> Vec<String> {
        let path = self.target.split('?').next().unwrap_or_default();
        path.split('/').filter(|part| !part.is_empty()).map(percent_decode).collect()
    }

    /// Returns the decoded value of a query parameter.
    pub fn parameter(&self, name: &str) -> Option<String> {
        let (_, query) = self.target.split_once('?')?;
        let pairs = query.split('&').map(|pair| pair.split_once('=').unwrap_or((pair, "")));
        pairs.filter(|(key, _)| percent_decode(key) == name).map(|(_, value)| percent_decode(value)).next()
    }
}

impl Response {
    /// A response with a JSON body.
    pub fn json(status: u16, body: impl Into<Bytes>) -> Response {
        let headers = vec![("content-type".to_owned(), "application/json".to_owned())];
        Response { status, headers, body: body.into() }
    }

    /// Parses a response, or returns `None` if it is malformed.
    pub fn parse(bytes: &Bytes) -> Option<Response> {
        let Message { first, headers, body } = parse(bytes)?;
        let (version, rest) = first.split_once(' ')?;
        let status = rest.split(' ').next()?.parse().ok()?;
        version.starts_with("HTTP/1.").then_some(Response { status, headers, body })
    }

    /// Encodes the response.
    pub fn to_frame(&self) -> Bytes {
        frame(&self.status_line(), &self.headers, &self.body)
    }

    /// Returns the status line, such as `HTTP/1.1 200 OK`.
    pub fn status_line(&self) -> String {
        let reason = match self.status {
            200 => "OK",
            201 => "Created",
            400 => "Bad Request",
            404 => "Not Found",
            405 => "Method Not Allowed",
            409 => "Conflict",
            _ => "Internal Server Error",
        };
        format!("HTTP/1.1 {} {reason}", self.status)
    }
}

/// Percent-decodes text, treating `+` as a space.
fn percent_decode(text: &str) -> String {
    let mut out = Vec::new();
    let mut rest = text.as_bytes();
    while let [first, after @ ..] = rest {
        let hex = after.first_chunk::<2>().and_then(|digits| std::str::from_utf8(digits).ok());
        let value = hex.filter(|_| *first == b'%').and_then(|digits| u8::from_str_radix(digits, 16).ok());
        out.push(value.unwrap_or(if *first == b'+' { b' ' } else { *first }));
        rest = if value.is_some() { &after[2..] } else { after };
    }
    String::from_utf8_lossy(&out).into_owned()
}

/// Percent-encodes text for a path or query.
pub(super) fn percent_encode(text: &str) -> String {
    let encode_byte = |byte: u8| match byte {
        b'a'..=b'z' | b'A'..=b'Z' | b'0'..=b'9' | b'-' | b'_' | b'.' | b'~' | b'@' => char::from(byte).to_string(),
        byte => format!("%{byte:02X}"),
    };
    text.bytes().map(encode_byte).collect()
}

impl Request {
    /// Builds a request target from path segments.
    pub fn target_of(parts: &[&str]) -> String {
        parts.iter().map(|part| format!("/{}", percent_encode(part))).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn round_trip() {
        let request = Request::json("PUT", "/posts/_search?q=two+words%21&size=1", "{}");
        assert_eq!(Request::parse(&request.to_frame()), Some(request.clone()));
        assert_eq!(request.path(), ["posts", "_search"]);
        assert_eq!(request.parameter("q"), Some("two words!".into()));
        assert_eq!(request.parameter("from"), None);
        let response = Response::json(404, "x");
        assert_eq!(Response::parse(&response.to_frame()), Some(response));
        assert_eq!(percent_decode(&percent_encode("ä b/c%")), "ä b/c%");
    }

    #[test]
    fn malformed_requests_are_rejected() {
        let bad: [&[u8]; 8] = [
            b"",
            b"\x00\x12\x00\x04\x00\x00\x00\x01",
            b"GET / HTTP/1.1\r\n",
            b"GET x HTTP/1.1\r\n\r\n",
            b"GET / SPDY\r\n\r\n",
            b"GET / HTTP/1.1\r\nno colon\r\n\r\n",
            b"GET / HTTP/1.1\r\nContent-Length: 9\r\n\r\nx",
            b"GET / HTTP/1.1\r\nContent-Length: -1\r\n\r\n",
        ];
        for bytes in bad {
            assert_eq!(Request::parse(&Bytes::from_static(bytes)), None, "{bytes:?}");
        }
    }
}

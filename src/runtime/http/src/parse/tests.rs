//! Tests of the parser, with a seeded fuzz test.

use super::*;
use ottla_world::Rng;

const CHUNKED: &str =
    "POST /a HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n2;x=y\r\nab\r\n1\r\nc\r\n0\r\nSum: 1\r\n\r\n";
const SIZED: &str = "PUT http://a:1/b?c HTTP/1.0\r\nHost: a\r\ncontent-length: 3\r\n\r\nabc";

fn parse(text: &str) -> Result<Request, ParseError> {
    request(&Bytes::copy_from_slice(text.as_bytes()))
}

#[test]
fn decodes_bodies() {
    assert_eq!(parse(CHUNKED), Ok(Request { headers: Vec::new(), ..Request::json("POST", "/a", "abc") }));
    let sized = parse(SIZED).unwrap();
    assert_eq!((sized.target.as_str(), sized.header("HOST"), &sized.body[..]), ("/b?c", Some("a"), &b"abc"[..]));
    assert!(sized.closes_connection());
}

#[test]
fn names_the_reason_for_a_rejection() {
    let with = |rest: &str| format!("POST / HTTP/1.1\r\n{rest}");
    let cases = [
        (String::new(), ParseError::NotHttp),
        ("\x00\x12\x00\x04".to_owned(), ParseError::NotHttp),
        ("GET x HTTP/1.1\r\n\r\n".to_owned(), ParseError::Malformed),
        ("GET / SPDY\r\n\r\n".to_owned(), ParseError::Malformed),
        (with("no colon\r\n\r\n"), ParseError::Malformed),
        (with("Content-Length: 9\r\n\r\nx"), ParseError::BadLength),
        (with("Content-Length: +1\r\n\r\nx"), ParseError::BadLength),
        (with("Content-Length: 1\r\nContent-Length: 2\r\n\r\nx"), ParseError::BadLength),
        (with("Content-Length: 99999999999999999999999\r\n\r\n"), ParseError::BodyTooLarge),
        (with("Transfer-Encoding: gzip\r\n\r\n"), ParseError::BadChunk),
        (with("Transfer-Encoding: chunked\r\nContent-Length: 5\r\n\r\n0\r\n\r\n"), ParseError::BadChunk),
        (with("Transfer-Encoding: chunked\r\n\r\n1\r\nab\r\n0\r\n\r\n"), ParseError::BadChunk),
        (with("Transfer-Encoding: chunked\r\n\r\nffffffffffffffff\r\n"), ParseError::BodyTooLarge),
        (with(&"A: b\r\n".repeat(MAX_HEADERS + 1)), ParseError::HeadTooLarge),
        (with(&"A".repeat(MAX_HEAD_BYTES)), ParseError::HeadTooLarge),
    ];
    for (text, error) in cases {
        assert_eq!(parse(&text), Err(error), "{text:?}");
    }
}

#[test]
fn a_scan_is_partial_until_the_last_byte() {
    for text in [CHUNKED, SIZED] {
        for end in 0..text.len() {
            assert_eq!(scan_request(&text.as_bytes()[..end]), Ok(Scan::Partial { expects_continue: false }), "{end}");
        }
        assert_eq!(scan_request(format!("{text}GET /").as_bytes()), Ok(Scan::Complete { len: text.len() }));
    }
    let waiting = b"PUT / HTTP/1.1\r\nExpect: 100-continue\r\nContent-Length: 1\r\n\r\n";
    assert_eq!(scan_request(waiting), Ok(Scan::Partial { expects_continue: true }));
}

#[test]
fn a_scan_and_a_parse_agree_on_mutated_requests() {
    let mut rng = Rng::new(1);
    let mut accepted = 0;
    for round in 0..20_000 {
        let mut bytes = [CHUNKED, SIZED][round % 2].as_bytes().to_vec();
        for _ in 0..rng.between(1, 4) {
            let (at, from) = (rng.below(bytes.len() as u64) as usize, rng.below(bytes.len() as u64) as usize);
            match rng.below(4) {
                0 => bytes[at] = rng.below(256) as u8,
                1 => bytes.insert(at, bytes[from]),
                2 => bytes.swap(at, from),
                _ => drop(bytes.remove(at)),
            }
        }
        let bytes = Bytes::from(bytes);
        assert!(response(&bytes, true).is_err());
        let Ok(Scan::Complete { len }) = scan_request(&bytes) else {
            assert!(request(&bytes).is_err(), "{bytes:?}");
            continue;
        };
        let parsed = request(&bytes.slice(..len)).unwrap();
        assert_eq!(request(&parsed.to_frame()).as_ref(), Ok(&parsed), "{bytes:?}");
        accepted += 1;
    }
    assert!(accepted > 1000, "{accepted}");
}

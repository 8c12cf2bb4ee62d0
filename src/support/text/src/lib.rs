//! Text files, escaping for HTML, Markdown and bash, calendar dates and Java's number formats.

pub mod calendar;
pub mod date;
pub mod float;
pub mod html;
pub mod markdown;
pub mod shell;

use thiserror::Error;

/// A file has bytes that its encoding does not allow, as when it was saved in a Windows code page.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("line {line}: this is not UTF-8; save the file as UTF-8")]
pub struct EncodingError {
    /// The line number, from 1.
    pub line: usize,
}

/// Decodes a file as UTF-8, or as its byte order mark says, with `\n` as its line ending. Call it once, where the file enters.
///
/// # Errors
/// Fails if the bytes are not valid in that encoding.
pub fn decode(bytes: &[u8]) -> Result<String, EncodingError> {
    let (text, _, is_malformed) = encoding_rs::UTF_8.decode(bytes);
    let text = with_line_feeds(&text);
    if is_malformed {
        let valid = text.chars().take_while(|letter| *letter != char::REPLACEMENT_CHARACTER);
        return Err(EncodingError { line: valid.filter(|letter| *letter == '\n').count() + 1 });
    }
    Ok(text)
}

/// Like [`decode`], for a program that replaces invalid bytes, as Java does.
pub fn decode_lossy(bytes: &[u8]) -> String {
    with_line_feeds(&encoding_rs::UTF_8.decode(bytes).0)
}

fn with_line_feeds(text: &str) -> String {
    text.replace("\r\n", "\n").replace('\r', "\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_supported_encoding_decodes_to_the_same_text() {
        let text = "{\"a\": 1}\n\nZo\u{eb} \u{1f980}\n";
        let marked = format!("\u{feff}{text}");
        let utf16 = |to: fn(u16) -> [u8; 2]| marked.encode_utf16().flat_map(to).collect::<Vec<u8>>();
        for (how, bytes) in [
            ("clean", text.into()),
            ("with a mark", marked.clone().into()),
            ("Windows", text.replace('\n', "\r\n").into()),
            ("mixed", text.replacen('\n', "\r\n", 1).into()),
            ("carriage returns", text.replace('\n', "\r").into()),
            ("UTF-16LE", utf16(u16::to_le_bytes)),
            ("UTF-16BE", utf16(u16::to_be_bytes)),
        ] {
            assert_eq!(decode(&bytes).as_deref(), Ok(text), "{how}");
            assert_eq!(decode_lossy(&bytes), text, "{how}");
        }
        assert_eq!(decode(b""), Ok(String::new()));
    }

    #[test]
    fn invalid_text_is_reported_with_its_line_number_or_replaced() {
        assert_eq!(decode(b"one\ntwo\nZo\xeb\n"), Err(EncodingError { line: 3 }));
        assert_eq!(decode(b"\xff\xfe{\0\x00"), Err(EncodingError { line: 1 }));
        assert_eq!(decode(b"\xff\xfe\x00\xd8"), Err(EncodingError { line: 1 }));
        assert_eq!(decode_lossy(b"Zo\xeb\r\n"), "Zo\u{fffd}\n");
    }
}

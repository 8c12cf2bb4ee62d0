//! Converts between a file's bytes and the editor's text, which has `\n` line endings and no byte order mark.

use ottla_lab::{Lab, SourceError, SourceText};
use ottla_view::{FileError, MAX_UPLOAD_BYTES};

/// The largest file that a tab edits. `nano` has the same limit.
pub(super) const MAX_TAB_BYTES: usize = MAX_UPLOAD_BYTES as usize;

const BYTE_ORDER_MARK: &str = "\u{feff}";

/// The text of a file for a tab. A file that does not exist is empty.
pub(super) fn read(lab: &Lab, path: &str) -> SourceText {
    let bytes = match lab.download(path) {
        Ok(bytes) if bytes.len() <= MAX_TAB_BYTES => bytes,
        Err(FileError::NotFound) => return Ok(String::new()),
        _ => return Err(SourceError::TooLarge),
    };
    let text = std::str::from_utf8(&bytes).ok().filter(|text| !text.contains('\0')).ok_or(SourceError::Encoding)?;
    Ok(text.strip_prefix(BYTE_ORDER_MARK).unwrap_or(text).replace("\r\n", "\n").replace('\r', "\n"))
}

/// The exact contents of a file, if it exists and is UTF-8.
pub(super) fn raw(lab: &Lab, path: &str) -> Option<String> {
    String::from_utf8(lab.download(path).ok()?.to_vec()).ok()
}

pub(super) fn is_missing(lab: &Lab, path: &str) -> bool {
    lab.download(path) == Err(FileError::NotFound)
}

/// Encodes the editor's text like the file that it replaces: with that file's byte order mark, if any, and its first line ending.
pub(super) fn encode(lab: &Lab, path: &str, text: &str) -> String {
    let before = raw(lab, path).unwrap_or_default();
    let mark = if before.starts_with(BYTE_ORDER_MARK) { BYTE_ORDER_MARK } else { "" };
    let is_crlf = before.split_once('\n').is_some_and(|(line, _)| line.ends_with('\r'));
    [mark, &text.replace('\n', if is_crlf { "\r\n" } else { "\n" })].concat()
}

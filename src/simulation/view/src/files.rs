//! Files that the user uploads into a lab or downloads from it, and their limits.

use base64::{Engine as _, engine::general_purpose::STANDARD};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de::Error as _};
use std::{borrow::Cow, sync::Arc};

/// The largest file that can be uploaded.
pub const MAX_UPLOAD_BYTES: u64 = 1 << 20;
/// The total size of a run's uploads. They are part of the journal, which is saved again after every input.
pub const MAX_RUN_UPLOAD_BYTES: u64 = 4 << 20;
/// The largest file that can be downloaded. A download is a copy in the worker's memory.
pub const MAX_DOWNLOAD_BYTES: u64 = 100 << 20;

/// The bytes of an uploaded file. Clones share them.
///
/// UTF-8 text is stored as `{"text": …}`, which compresses well in a link; anything else as `{"base64": …}`. Either form takes at
/// most two bytes of JSON per byte of the file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FileContent(Arc<[u8]>);

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Stored<'a> {
    Text(Cow<'a, str>),
    Base64(String),
}

impl FileContent {
    /// The bytes.
    pub fn bytes(&self) -> &[u8] {
        &self.0
    }

    /// The size in bytes.
    pub fn size(&self) -> u64 {
        self.0.len() as u64
    }
}

impl From<&[u8]> for FileContent {
    fn from(bytes: &[u8]) -> Self {
        Self(bytes.into())
    }
}

impl Serialize for FileContent {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        // JSON needs six bytes for other control characters.
        let is_plain = self.0.iter().all(|byte| *byte >= b' ' || b"\t\n\r".contains(byte));
        match str::from_utf8(&self.0) {
            Ok(text) if is_plain => Stored::Text(text.into()),
            _ => Stored::Base64(STANDARD.encode(&self.0)),
        }
        .serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for FileContent {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        match Stored::deserialize(deserializer)? {
            Stored::Text(text) => Ok(text.as_bytes().into()),
            Stored::Base64(text) => STANDARD.decode(text).map(|bytes| Self(bytes.into())).map_err(D::Error::custom),
        }
    }
}

/// The contents of a directory on the terminals' machine.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DirectoryListing {
    /// The path from the root, without a leading slash.
    pub directory: String,
    /// The entries, sorted by name.
    pub entries: Vec<DirectoryEntry>,
    /// How many further entries were left out.
    pub omitted: u32,
}

/// A file or a subdirectory.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DirectoryEntry {
    /// The name.
    pub name: String,
    /// The size in bytes; `None` for a directory.
    pub size: Option<u64>,
}

/// Where an upload would be written.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UploadTarget {
    /// The path from the root, without a leading slash.
    pub path: String,
    /// Whether the upload would replace a file.
    pub exists: bool,
}

/// Why a file cannot be uploaded or downloaded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FileError {
    /// The file has this size, which exceeds [`MAX_UPLOAD_BYTES`].
    TooLargeToUpload(u64),
    /// The run's uploads would exceed [`MAX_RUN_UPLOAD_BYTES`].
    RunLimit,
    /// The file exceeds [`MAX_DOWNLOAD_BYTES`].
    TooLargeToDownload,
    /// Linux does not allow the name.
    InvalidName,
    /// A directory has the same name.
    IsDirectory,
    /// A part of the directory's path is a file.
    NotADirectory,
    /// The directory is on a node's disk.
    ReadOnly,
    /// The disk is full or failing.
    Disk,
    /// The file does not exist.
    NotFound,
}

/// The path of `name` in `directory`, both from the root.
pub fn join_path(directory: &str, name: &str) -> String {
    if directory.is_empty() { name.to_owned() } else { format!("{directory}/{name}") }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::envelope::{decode, encode};

    #[test]
    fn content_is_stored_exactly() {
        let binary: Vec<u8> = (0..=255).collect();
        for (bytes, form) in [
            (&b""[..], "text"),
            ("\u{feff}a\r\n\"\u{2028}\"\t".as_bytes(), "text"),
            (b"\xff\xfea\0", "base64"),
            (b"a\0b\0", "base64"),
            (&binary, "base64"),
        ] {
            let json = encode(&FileContent::from(bytes));
            assert!(json.starts_with(&format!("{{\"{form}\":")), "{json}");
            assert_eq!(decode::<FileContent>(&json).unwrap().bytes(), bytes);
        }
        assert!(decode::<FileContent>(r#"{"base64":"!"}"#).is_err());
    }
}

//! Writes ZIP archives whose bytes depend only on their files.

use crate::Files;
use flate2::{Compression, Crc, write::DeflateEncoder};
use std::io::{self, Write};

const VERSION: u16 = 20;
/// Unpackers apply file modes only if the archive was created on Unix.
const CREATED_ON_UNIX: u16 = 0x300 | VERSION;
const UTF8_NAMES: u16 = 0x800;
const DEFLATED: u16 = 8;
const JANUARY_1_1980: u16 = 0x21;

/// An archive with the files in `folder`. Those that start with `#!` are executable.
pub fn archive(folder: &str, files: &Files) -> io::Result<Vec<u8>> {
    let (mut entries, mut directory) = (Vec::new(), Vec::new());
    for (path, text) in files {
        let name = format!("{folder}/{path}").into_bytes();
        let (mut encoder, mut crc) = (DeflateEncoder::new(Vec::new(), Compression::best()), Crc::new());
        encoder.write_all(text.as_bytes())?;
        crc.update(text.as_bytes());
        let data = encoder.finish()?;
        let header = [
            shorts(&[VERSION, UTF8_NAMES, DEFLATED, 0, JANUARY_1_1980]),
            longs(&[crc.sum(), size(data.len())?, size(text.len())?]),
            shorts(&[size(name.len())?, 0]),
        ]
        .concat();
        let mode = if text.starts_with("#!") { 0o100_755 } else { 0o100_644 };
        let location = [shorts(&[0, 0, 0]), longs(&[mode << 16, size(entries.len())?])].concat();
        directory.extend([&b"PK\x01\x02"[..], &shorts(&[CREATED_ON_UNIX]), &header, &location, &name].concat());
        entries.extend([&b"PK\x03\x04"[..], &header, &name, &data].concat());
    }
    let counts = shorts(&[0, 0, size(files.len())?, size(files.len())?]);
    let location = longs(&[size(directory.len())?, size(entries.len())?]);
    Ok([entries, directory, b"PK\x05\x06".to_vec(), counts, location, shorts(&[0])].concat())
}

fn size<T: TryFrom<usize>>(size: usize) -> io::Result<T> {
    T::try_from(size).map_err(|_| io::ErrorKind::FileTooLarge.into())
}

fn shorts(values: &[u16]) -> Vec<u8> {
    values.iter().flat_map(|value| value.to_le_bytes()).collect()
}

fn longs(values: &[u32]) -> Vec<u8> {
    values.iter().flat_map(|value| value.to_le_bytes()).collect()
}

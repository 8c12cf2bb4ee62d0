//! The checksums of record batches and of the older message formats.

/// Computes the CRC-32C of `bytes`, as used by record batches.
#[must_use]
pub fn crc32c(bytes: &[u8]) -> u32 {
    ::crc32c::crc32c(bytes)
}

/// Computes the CRC-32 of `bytes`, as used by zlib, ZIP files and message formats 0 and 1.
#[must_use]
pub fn crc32(bytes: &[u8]) -> u32 {
    let mut crc = flate2::Crc::new();
    crc.update(bytes);
    crc.sum()
}

//! The client's principal in an Envelope (`DefaultKafkaPrincipalBuilder`, `DefaultPrincipalData`).

use bytes::{BufMut, Bytes, BytesMut};
use ottla_security::KafkaPrincipal;

/// Version 0 of the format, and the principal type as a compact string.
const PREFIX: &[u8] = b"\0\0\x05User";
/// The maximum size of the varint that holds the length of a name.
const MAX_LENGTH_BYTES: u32 = 4;

/// Serializes a principal for the `RequestPrincipal` field.
pub fn serialize_principal(principal: &KafkaPrincipal) -> Bytes {
    let mut out = BytesMut::from(PREFIX);
    ottla_varint::put_unsigned(&mut out, principal.name().len() as u64 + 1);
    out.put_slice(principal.name().as_bytes());
    // The client has no delegation token, and there are no tagged fields.
    out.put_slice(&[0, 0]);
    out.freeze()
}

/// Reads a principal of type `User`. Returns `None` for anything else.
pub(crate) fn deserialize_principal(bytes: &[u8]) -> Option<KafkaPrincipal> {
    let mut rest = bytes.strip_prefix(PREFIX)?;
    let length = ottla_varint::get_unsigned(&mut rest, MAX_LENGTH_BYTES).ok()? as usize;
    Some(KafkaPrincipal::user(std::str::from_utf8(rest.get(..length.checked_sub(1)?)?).ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_principal_survives_serialization_and_a_truncated_name_is_rejected() {
        assert_eq!(serialize_principal(&KafkaPrincipal::user("ada")), &b"\0\0\x05User\x04ada\0\0"[..]);
        for name in ["", "CN=mära,O=Harbour", &"x".repeat(300)] {
            let bytes = serialize_principal(&KafkaPrincipal::user(name));
            assert_eq!(deserialize_principal(&bytes), Some(KafkaPrincipal::user(name)));
            assert!((0..bytes.len() - 2).all(|end| deserialize_principal(&bytes[..end]).is_none()));
        }
        assert_eq!(deserialize_principal(b"\0\0\x05User\xff\xff\xff\xff\xff"), None);
    }
}

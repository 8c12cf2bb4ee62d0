//! UUIDs as Kafka writes them: 22 characters of URL-safe base64 without padding (Kafka: `Uuid`).
//!
//! Topic ids, cluster ids and directory ids are printed and typed in this form.

use base64::{
    Engine,
    alphabet::URL_SAFE,
    engine::{GeneralPurpose, general_purpose::NO_PAD},
};
use thiserror::Error;
use uuid::Uuid;

/// Like Java's decoder, this ignores the unused bits of the last character.
const BASE64: GeneralPurpose = GeneralPurpose::new(&URL_SAFE, NO_PAD.with_decode_allow_trailing_bits(true));

/// Generates a random UUID, retrying if its text starts with `-` and could be mistaken for an option (`Uuid.randomUuid`).
pub fn random_uuid(mut random_bytes: impl FnMut() -> [u8; 16]) -> Uuid {
    loop {
        let uuid = Uuid::from_bytes(random_bytes());
        if !uuid_text(uuid).starts_with('-') {
            return uuid;
        }
    }
}

/// An invalid UUID string. The messages match Kafka's `IllegalArgumentException`.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum UuidTextError {
    /// The input is longer than 24 characters.
    #[error("Input string with prefix `{prefix}` is too long to be decoded as a base64 UUID")]
    TooLong {
        /// The first 24 characters.
        prefix: String,
    },
    /// Valid base64 that does not decode to 16 bytes.
    #[error(
        "Input string `{input}` decoded as {size_bytes} bytes, which is not equal to the expected 16 bytes of a \
         base64-encoded UUID"
    )]
    WrongSize {
        /// The input string.
        input: String,
        /// The decoded size.
        size_bytes: u64,
    },
    /// A character outside the alphabet (Java: `Base64.Decoder`).
    #[error("Illegal base64 character {code:x}")]
    IllegalCharacter {
        /// The character's code point.
        code: u32,
    },
    /// The last base64 group has only one character, or the padding is invalid.
    #[error("{reason}")]
    WrongEnding {
        /// The error message of Java's decoder.
        reason: &'static str,
    },
}

/// Formats a UUID as 22 characters of URL-safe base64.
pub fn uuid_text(uuid: Uuid) -> String {
    BASE64.encode(uuid.as_bytes())
}

/// Parses a UUID. Like Java's decoder, it accepts `=` padding.
///
/// # Errors
/// [`UuidTextError`], with Kafka's message.
pub fn uuid_from_text(text: &str) -> Result<Uuid, UuidTextError> {
    if text.encode_utf16().count() > 24 {
        let prefix = text.chars().take(24).collect();
        return Err(UuidTextError::TooLong { prefix });
    }
    let bytes = decode(text)?;
    let size_bytes = bytes.len() as u64;
    Uuid::from_slice(&bytes).map_err(|_| UuidTextError::WrongSize { input: text.to_owned(), size_bytes })
}

/// Decodes base64, with the errors of Java's decoder.
fn decode(text: &str) -> Result<Vec<u8>, UuidTextError> {
    let digits = text.trim_end_matches('=');
    if let Some(character) = digits.chars().find(|character| !URL_SAFE.as_str().contains(*character)) {
        return Err(UuidTextError::IllegalCharacter { code: u32::from(character) });
    }
    match (digits.len() % 4, text.len() - digits.len()) {
        (_, 0) | (2, 2) | (3, 1) => BASE64
            .decode(digits)
            .map_err(|_| UuidTextError::WrongEnding { reason: "Last unit does not have enough valid bits" }),
        _ => Err(UuidTextError::WrongEnding { reason: "Input byte array has wrong 4-byte ending unit" }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_and_parses_known_uuids() {
        assert_eq!(uuid_text(Uuid::nil()), "AAAAAAAAAAAAAAAAAAAAAA");
        assert_eq!(uuid_text(Uuid::from_u128(1)), "AAAAAAAAAAAAAAAAAAAAAQ");
        let uuid = uuid_from_text("X8Cm7pztQTOsOa_SjGPJig").unwrap();
        assert_eq!(uuid_text(uuid), "X8Cm7pztQTOsOa_SjGPJig");
        assert_eq!(uuid_from_text("X8Cm7pztQTOsOa_SjGPJig=="), Ok(uuid));
    }

    #[test]
    fn error_messages_match_kafka() {
        let rows = [
            (
                "nonsense",
                "Input string `nonsense` decoded as 6 bytes, which is not equal to the expected 16 bytes of a \
                 base64-encoded UUID",
            ),
            (
                "AAAAAAAAAAAAAAAAAAAAAAAAA",
                "Input string with prefix `AAAAAAAAAAAAAAAAAAAAAAAA` is too long to be decoded as a base64 UUID",
            ),
            ("a b", "Illegal base64 character 20"),
            ("AAAAA", "Last unit does not have enough valid bits"),
            ("AA=", "Input byte array has wrong 4-byte ending unit"),
        ];
        for (text, message) in rows {
            assert_eq!(uuid_from_text(text).unwrap_err().to_string(), message);
        }
    }

    proptest::proptest! {
        #[test]
        fn round_trip(number: u128) {
            let uuid = Uuid::from_u128(number);
            proptest::prop_assert_eq!(uuid_from_text(&uuid_text(uuid)), Ok(uuid));
        }

        #[test]
        fn arbitrary_text_never_panics(text: String) {
            let _ = uuid_from_text(&text);
        }
    }
}

//! The envelope around messages between window and worker.
//!
//! Messages are JSON text, because JavaScript numbers cannot represent every `u64`. The worker sends `Ready` first;
//! messages posted to it before that are lost.

use crate::compact_json;
use serde::{Deserialize, Serialize, de::DeserializeOwned};

/// A message posted by the worker.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum FromWorker<T> {
    /// The worker is ready to receive messages.
    Ready,
    /// A message from the engine.
    Message(T),
    /// The worker is panicking with this message. The browser only tells the window that the worker failed, not why.
    Panicked(String),
    /// The worker loaded files from a different build than the page. Sent by `www/worker.js`.
    OtherBuild,
}

/// Serializes a message as JSON.
///
/// # Panics
/// Panics if the type cannot be represented in JSON, such as a map with non-string keys.
pub fn encode<T: Serialize>(message: &T) -> String {
    serde_json::to_string(message).expect("messages are plain data")
}

/// Deserializes a message from JSON.
///
/// # Errors
/// Fails if the text is not a valid message, which means that window and worker are from different builds.
pub fn decode<T: DeserializeOwned>(text: &str) -> Result<T, serde_json::Error> {
    compact_json::from_str(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn messages_round_trip_with_64_bit_integers() {
        for message in [FromWorker::Ready, FromWorker::Message(u64::MAX), FromWorker::Panicked("why".into())] {
            assert_eq!(decode::<FromWorker<u64>>(&encode(&message)).unwrap(), message);
        }
        assert!(decode::<FromWorker<u64>>("{}").is_err());
    }
}

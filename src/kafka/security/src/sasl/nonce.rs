//! The nonces of SCRAM.

use ottla_world::Rng;
use std::sync::OnceLock;

static SOURCE: OnceLock<fn(&mut [u8; 16])> = OnceLock::new();

/// Mixes bytes from `source` into every later nonce of this program. Only the first call has an effect.
///
/// A lab's nonces follow from its seed, so that a run can be replayed. A program that serves real clients must make them
/// unpredictable, or a recorded login could be replayed too. The bytes reach only the frames of SCRAM exchanges.
pub fn set_nonce_source(source: fn(&mut [u8; 16])) {
    SOURCE.get_or_init(|| source);
}

/// Returns 128 random bits in base 36, as Kafka writes them.
pub(super) fn nonce(rng: &mut Rng) -> String {
    let mut outside = [0; 16];
    if let Some(source) = SOURCE.get() {
        source(&mut outside);
    }
    let (high, low) = (u128::from_be_bytes(outside) >> 64, u128::from_be_bytes(outside));
    let mut text = String::new();
    for half in [high as u64, low as u64] {
        let mut bits = half ^ rng.next_u64();
        for _ in 0..13 {
            text.extend(char::from_digit((bits % 36) as u32, 36));
            bits /= 36;
        }
    }
    text
}

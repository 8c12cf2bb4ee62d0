//! The nonces of SCRAM.

use ottla_world::Rng;
use std::sync::OnceLock;

static SOURCE: OnceLock<fn(&mut [u8; 16])> = OnceLock::new();

/// Mixes bytes from `source` into every later nonce of this program. Only the first call has an effect.
///
/// A lab's nonces follow from its seed, so that a run can be replayed. A program that serves real clients must make them
/// unpredictable, or a recorded login could be replayed too. The bytes are used only in SCRAM messages.
pub fn set_nonce_source(source: fn(&mut [u8; 16])) {
    SOURCE.get_or_init(|| source);
}

/// Returns a nonce of 26 base-36 digits. They encode 128 bits from `rng`, XORed with those of the nonce source if one is set.
pub(super) fn nonce(rng: &mut Rng) -> String {
    let mut entropy = [0; 16];
    if let Some(source) = SOURCE.get() {
        source(&mut entropy);
    }
    let (high, low) = (u128::from_be_bytes(entropy) >> 64, u128::from_be_bytes(entropy));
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

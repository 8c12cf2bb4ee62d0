//! `RANDOM`, with the same sequence as bash for a given seed.

use std::cell::Cell;

/// The Park-Miller generator: each state is the previous one times 16807, modulo 2^31 - 1.
#[derive(Clone, Debug, Default)]
pub(super) struct Random(Cell<u32>);

/// Replaces a seed of 0, which would produce only zeros.
const FALLBACK_SEED: u32 = 123_459_876;

impl Random {
    pub(super) fn seed(&self, seed: u32) {
        self.0.set(seed);
    }

    pub(super) fn next(&self) -> u32 {
        let last = if self.0.get() == 0 { FALLBACK_SEED } else { self.0.get() };
        let next = (u64::from(last) * 16_807 % 0x7fff_ffff) as u32;
        self.0.set(next);
        (next >> 16 ^ next & 0xffff) & 0x7fff
    }
}

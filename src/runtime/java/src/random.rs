//! `java.util.Random` and `java.util.SplittableRandom`, so that tools with a fixed seed generate the same data as in Kafka.

/// `java.util.Random`.
#[derive(Clone, Debug)]
pub struct Random(u64);

impl Random {
    /// `new Random(seed)`.
    pub fn new(seed: u64) -> Random {
        Random((seed ^ 0x5_deec_e66d) & ((1 << 48) - 1))
    }

    /// Java's `nextInt(bound)`. Returns 0 if `bound` is not positive.
    pub fn below(&mut self, bound: i32) -> i32 {
        let draw = |state: &mut u64| {
            *state = state.wrapping_mul(0x5_deec_e66d).wrapping_add(11) & ((1 << 48) - 1);
            (*state >> 17) as i32
        };
        if bound > 0 && bound & (bound - 1) == 0 {
            return ((i64::from(bound) * i64::from(draw(&mut self.0))) >> 31) as i32;
        }
        uniform_below(bound, || draw(&mut self.0))
    }
}

/// `java.util.SplittableRandom`.
#[derive(Clone, Debug)]
pub struct SplittableRandom(u64);

impl SplittableRandom {
    /// `new SplittableRandom(seed)`.
    pub fn new(seed: u64) -> SplittableRandom {
        SplittableRandom(seed)
    }

    fn next_int(&mut self) -> i32 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let z = (self.0 ^ (self.0 >> 33)).wrapping_mul(0x62a9_d9ed_7997_05f5);
        ((z ^ (z >> 28)).wrapping_mul(0xcb24_d0a5_c88c_35b3) >> 32) as i32
    }

    /// Java's `nextInt(bound)`. Returns 0 if `bound` is not positive.
    pub fn below(&mut self, bound: i32) -> i32 {
        if bound > 0 && bound & (bound - 1) == 0 {
            return self.next_int() & (bound - 1);
        }
        uniform_below(bound, || (self.next_int().cast_unsigned() >> 1) as i32)
    }
}

/// A uniform number below `bound`, using rejection sampling to avoid modulo bias.
fn uniform_below(bound: i32, mut draw: impl FnMut() -> i32) -> i32 {
    if bound <= 0 {
        return 0;
    }
    loop {
        let sample = draw();
        let remainder = sample % bound;
        if sample.wrapping_sub(remainder).wrapping_add(bound - 1) >= 0 {
            return remainder;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The expected payloads were recorded from `kafka-producer-perf-test` and `kafka-e2e-latency`.
    #[test]
    fn sequences_match_recorded_java_output() {
        let letter = |number: i32| char::from(b'A' + number as u8);
        let mut splittable = SplittableRandom::new(0);
        let text: String = (0..30).map(|_| letter(splittable.below(26))).collect();
        assert_eq!(text, "YQHHNEBSEPDNSEIFGAMSUJXKOLTXSP");
        let mut random = Random::new(0);
        assert_eq!((0..12).map(|_| letter(random.below(26))).collect::<String>(), "SSXVNJHPDQDX");
        let mut splittable = SplittableRandom::new(0);
        assert_eq!((0..8).map(|_| splittable.below(3)).collect::<Vec<_>>(), [1, 1, 0, 0, 1, 1, 2, 0]);
    }

    #[test]
    fn handles_power_of_two_and_zero_bounds() {
        let mut random = Random::new(42);
        assert_eq!([random.below(16), random.below(1), random.below(0)], [11, 0, 0]);
        let mut splittable = SplittableRandom::new(42);
        assert!((0..64).all(|_| (0..8).contains(&splittable.below(8))));
    }
}

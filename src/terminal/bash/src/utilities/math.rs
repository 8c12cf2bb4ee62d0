//! Transcendental functions for `awk` and `jq`.
//!
//! They use double-double arithmetic and round at the end, so every platform gets the same result. The tests compare results
//! with glibc's.

use super::{decimal::BigDecimal, float};
use std::f64::consts::{FRAC_PI_2, PI, SQRT_2};

/// The number of terms to sum, which is enough for every series in this module.
const TERMS: u32 = 26;
/// 2^53. Reducing larger angles needs more digits of π than [`HALF_PI`] has.
const LARGE_ANGLE: f64 = 9_007_199_254_740_992.0;
/// How many times `exp` halves its argument to speed up convergence.
const HALVINGS: u32 = 8;

/// An extended-precision number: the unevaluated sum of a high and a low part.
#[derive(Clone, Copy, Debug, PartialEq)]
struct DoubleDouble(f64, f64);

const LN_2: DoubleDouble = DoubleDouble(std::f64::consts::LN_2, 2.319_046_813_846_299_6e-17);
/// π/2, with a third correction term.
const HALF_PI: (DoubleDouble, f64) = (DoubleDouble(FRAC_PI_2, 6.123_233_995_736_766e-17), -1.497_384_904_859_169_8e-33);
const ONE: DoubleDouble = DoubleDouble(1.0, 0.0);

fn two_sum(a: f64, b: f64) -> DoubleDouble {
    let sum = a + b;
    let b_part = sum - a;
    DoubleDouble(sum, (a - (sum - b_part)) + (b - b_part))
}

/// Like `two_sum`, but requires `|a| >= |b|`.
fn fast_two_sum(a: f64, b: f64) -> DoubleDouble {
    let sum = a + b;
    DoubleDouble(sum, b - (sum - a))
}

fn two_product(a: f64, b: f64) -> DoubleDouble {
    // Split into 26-bit halves, whose products are exact.
    let halves = |number: f64| {
        let wide = number * 134_217_729.0;
        let high = wide - (wide - number);
        (high, number - high)
    };
    let (product, (a, a_low), (b, b_low)) = (a * b, halves(a), halves(b));
    DoubleDouble(product, ((a * b - product) + a * b_low + a_low * b) + a_low * b_low)
}

impl DoubleDouble {
    fn plus(self, other: DoubleDouble) -> DoubleDouble {
        let (high, low) = (two_sum(self.0, other.0), two_sum(self.1, other.1));
        let joint = fast_two_sum(high.0, high.1 + low.0);
        fast_two_sum(joint.0, joint.1 + low.1)
    }

    fn times(self, other: DoubleDouble) -> DoubleDouble {
        let high = two_product(self.0, other.0);
        fast_two_sum(high.0, high.1 + (self.0 * other.1 + self.1 * other.0))
    }

    fn divide(self, other: DoubleDouble) -> DoubleDouble {
        let first = self.0 / other.0;
        let rest = self.plus(other.times(DoubleDouble(-first, 0.0)));
        let second = rest.0 / other.0;
        let rest = rest.plus(other.times(DoubleDouble(-second, 0.0)));
        fast_two_sum(first, second).plus(DoubleDouble(rest.0 / other.0, 0.0))
    }

    fn sqrt(self) -> DoubleDouble {
        let guess = DoubleDouble(self.0.sqrt(), 0.0);
        let rest = self.plus(guess.times(guess).negated());
        guess.plus(DoubleDouble(rest.0 / (2.0 * guess.0), 0.0))
    }

    fn negated(self) -> DoubleDouble {
        DoubleDouble(-self.0, -self.1)
    }

    fn number(self) -> f64 {
        self.0 + self.1
    }
}

fn from_int(number: u32) -> DoubleDouble {
    DoubleDouble(f64::from(number), 0.0)
}

/// Sums a series from `first`. Term n is the previous term times `step / divisor(n)`.
fn series(first: DoubleDouble, step: DoubleDouble, divisor: impl Fn(u32) -> u32) -> DoubleDouble {
    let (mut term, mut sum) = (first, first);
    for n in 1..=TERMS {
        term = term.times(step).divide(from_int(divisor(n)));
        sum = sum.plus(term);
    }
    sum
}

/// Sums `first * (1 + square/3 + square²/5 + …)`.
fn odd_series(first: DoubleDouble, square: DoubleDouble) -> DoubleDouble {
    let one_over = |n: u32| ONE.divide(from_int(2 * n + 1));
    (0..TERMS).rev().fold(one_over(TERMS), |sum, n| sum.times(square).plus(one_over(n))).times(first)
}

/// 2^`power`, for exponents in the normal range.
fn pow2(power: i32) -> f64 {
    f64::from_bits(((power + 1023) as u64) << 52)
}

fn extended_exp(x: DoubleDouble) -> f64 {
    if x.0.is_nan() || x.0 > 710.0 || x.0 < -746.0 {
        return if x.0 > 0.0 { f64::INFINITY } else { x.0 * 0.0 };
    }
    let exponent = (x.0 / LN_2.0).round();
    let rest = x.plus(LN_2.times(DoubleDouble(-exponent, 0.0)));
    let small = 1.0 / f64::from(1u32 << HALVINGS);
    let rest = DoubleDouble(rest.0 * small, rest.1 * small);
    // Work with e^x - 1 to keep precision while squaring.
    let mut sum = series(rest, rest, |n| n + 1);
    for _ in 0..HALVINGS {
        sum = sum.plus(sum).plus(sum.times(sum));
    }
    let (sum, exponent) = (ONE.plus(sum).number(), exponent as i32);
    sum * pow2(exponent / 2) * pow2(exponent - exponent / 2)
}

fn extended_log(x: f64) -> DoubleDouble {
    if !(x > 0.0 && x < f64::INFINITY) {
        let special = if x == 0.0 {
            f64::NEG_INFINITY
        } else if x > 0.0 {
            x
        } else {
            f64::NAN
        };
        return DoubleDouble(special, 0.0);
    }
    // Scale subnormal numbers into the normal range.
    let (x, shift) = if x < f64::MIN_POSITIVE { (x * pow2(54), 54) } else { (x, 0) };
    let mut power = (x.to_bits() >> 52) as i32 - 1023;
    let mut mantissa = x * pow2(-power / 2) * pow2(-power - -power / 2);
    if mantissa > SQRT_2 {
        (mantissa, power) = (mantissa / 2.0, power + 1);
    }
    let ratio = two_sum(mantissa, -1.0).divide(two_sum(mantissa, 1.0));
    let sum = odd_series(ratio, ratio.times(ratio));
    sum.plus(sum).plus(LN_2.times(DoubleDouble(f64::from(power - shift), 0.0)))
}

/// Reduces an angle modulo π/2. Returns the remainder and the quadrant.
fn reduce_angle(x: f64) -> (DoubleDouble, u32) {
    if x.abs() >= LARGE_ANGLE {
        return reduce_large_angle(x).unwrap_or((DoubleDouble(0.0, 0.0), 0));
    }
    let count = (x / FRAC_PI_2).round();
    let (high, low) = HALF_PI;
    let product = two_product(-count, high.0);
    let rest = two_sum(x, product.0)
        .plus(DoubleDouble(product.1, 0.0))
        .plus(two_product(-count, high.1))
        .plus(DoubleDouble(-count * low, 0.0));
    (rest, (count.rem_euclid(4.0)) as u32)
}

/// Reduces an angle of up to 309 digits with decimal arithmetic.
fn reduce_large_angle(x: f64) -> Option<(DoubleDouble, u32)> {
    let (x, pi) = (BigDecimal::parse(&format!("{x:.0}"))?, BigDecimal::parse(super::decimal::PI)?);
    let half_pi = pi.divide(&BigDecimal::from_int(2), pi.scale)?;
    let count = x.divide(&half_pi, 0)?;
    let rest = x.minus(&count.times(&half_pi)?)?.with_scale(60);
    let number = |big: &BigDecimal| float::parse(&big.to_string());
    let high = number(&rest)?;
    let exact = BigDecimal::parse(&format!("{high:.60}"))?;
    let quadrant =
        count.minus(&count.divide(&BigDecimal::from_int(4), 0)?.times(&BigDecimal::from_int(4))?)?.to_i64()?;
    Some((DoubleDouble(high, number(&rest.minus(&exact)?)?), quadrant.rem_euclid(4) as u32))
}

fn shifted_sine(x: f64, offset: u32) -> f64 {
    if !x.is_finite() {
        return f64::NAN;
    }
    let (angle, count) = reduce_angle(x);
    let square = angle.times(angle).negated();
    let count = count + offset;
    let sum = match count % 2 {
        0 => series(angle, square, |n| 2 * n * (2 * n + 1)),
        _ => series(ONE, square, |n| 2 * n * (2 * n - 1)),
    };
    let sum = sum.number();
    if count % 4 > 1 { -sum } else { sum }
}

/// Raises e to the power `x`.
pub fn exp(x: f64) -> f64 {
    extended_exp(DoubleDouble(x, 0.0))
}

/// The natural logarithm.
pub fn log(x: f64) -> f64 {
    extended_log(x).number()
}

/// The logarithm of `x` to the given base.
pub fn log_base(base: f64, x: f64) -> f64 {
    let natural = extended_log(x);
    if natural.0.is_finite() { natural.divide(extended_log(base)).number() } else { natural.0 }
}

/// The sine of an angle in radians.
pub fn sin(x: f64) -> f64 {
    // Zero keeps its sign.
    if x == 0.0 { x } else { shifted_sine(x, 0) }
}

/// The cosine of an angle in radians.
pub fn cos(x: f64) -> f64 {
    shifted_sine(x, 1)
}

/// The four-quadrant arctangent, as in C.
pub fn atan2(y: f64, x: f64) -> f64 {
    if x.is_nan() || y.is_nan() {
        return f64::NAN;
    }
    let pi = DoubleDouble(PI, 2.0 * HALF_PI.0.1);
    let offset = if x.is_sign_negative() { pi } else { DoubleDouble(0.0, 0.0) };
    let angle = match (y == 0.0 || x.is_infinite(), y.is_infinite()) {
        (true, false) => offset,
        (true, true) if x > 0.0 => DoubleDouble(PI / 4.0, 0.0),
        (true, true) => DoubleDouble(3.0 * PI / 4.0, 0.0),
        (false, true) => HALF_PI.0,
        (false, false) if x == 0.0 => HALF_PI.0,
        (false, false) => {
            let steep = y.abs() > x.abs();
            // Rescale to avoid overflow.
            let size = (y.abs().max(x.abs()).to_bits() >> 52) as i32 - 1023;
            let near_one = |number: f64| DoubleDouble(number.abs() * pow2((-size).clamp(-1000, 1000)), 0.0);
            let (y, x) = (near_one(y), near_one(x));
            let mut ratio = if steep { x.divide(y) } else { y.divide(x) };
            // Halve the angle twice so that the series converges faster.
            for _ in 0..2 {
                ratio = ratio.divide(ONE.plus(ONE.plus(ratio.times(ratio)).sqrt()));
            }
            let angle = odd_series(ratio, ratio.times(ratio).negated());
            let angle = DoubleDouble(4.0 * angle.0, 4.0 * angle.1);
            let angle = if steep { HALF_PI.0.plus(angle.negated()) } else { angle };
            if offset.0 > 0.0 { pi.plus(angle.negated()) } else { angle }
        }
    };
    angle.number().copysign(y)
}

/// Raises `base` to `exponent`.
pub fn power(base: f64, exponent: f64) -> f64 {
    if exponent == 0.0 || base == 1.0 {
        return 1.0;
    }
    if base < 0.0 && exponent.trunc() != exponent {
        return f64::NAN;
    }
    let log = extended_log(base.abs());
    let magnitude = match log.0.is_finite() {
        true => extended_exp(log.times(DoubleDouble(exponent, 0.0))),
        false if log.0.is_nan() => log.0,
        // The base is zero or infinite.
        false if (log.0 > 0.0) == (exponent > 0.0) => f64::INFINITY,
        false => 0.0,
    };
    if base < 0.0 && exponent % 2.0 != 0.0 { -magnitude } else { magnitude }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The expected values are glibc's results, printed with `%.17g`.
    #[test]
    fn results_match_glibc() {
        let cases = [
            (exp(1.0), std::f64::consts::E),
            (exp(-745.0), 5e-324),
            (exp(710.0), f64::INFINITY),
            (exp(0.5), 1.648_721_270_700_128_2),
            (log(10.0), std::f64::consts::LN_10),
            (log(5e-324), -744.440_071_921_381_2),
            (log(1.0), 0.0),
            (log_base(10.0, 1000.0), 3.0),
            (log_base(2.0, 0.125), -3.0),
            (sin(1.0), 0.841_470_984_807_896_5),
            (sin(PI), 1.224_646_799_147_353_2e-16),
            (cos(3.0), -0.989_992_496_600_445_4),
            (sin(1e22), -0.852_200_849_767_188_8),
            (atan2(1.0, 1.0), PI / 4.0),
            (atan2(0.0, -1.0), PI),
            (atan2(-1.0, -2.0), -2.677_945_044_588_987),
            (power(2.0, 0.5), SQRT_2),
            (power(2.0, 1.5), 2.0 * SQRT_2),
            (power(0.0, 0.3), 0.0),
            (power(-2.0, 11.0), -2048.0),
            (power(10.0, 22.0), 1e22),
            (power(10.0, -2.0), 0.01),
        ];
        for (at, (actual, expected)) in cases.into_iter().enumerate() {
            assert_eq!(actual.to_bits(), expected.to_bits(), "case {at}: {actual:e}, not {expected:e}");
        }
        assert!(log(-1.0).is_nan() && sin(f64::INFINITY).is_nan() && power(-2.0, 0.5).is_nan());
    }
}

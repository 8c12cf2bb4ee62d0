//! The `bc -l` math library: `s`, `c`, `a`, `l` and `e`. Results are computed with guard digits and then truncated.

use crate::utilities::decimal::{BigDecimal, PI};

/// Extra decimal places for intermediate results.
const GUARD_DIGITS: usize = 12;

/// Calls a library function at `scale`. Returns `None` for an unknown name and `Some(None)` if the result is too long.
pub fn call(name: &str, x: &BigDecimal, scale: usize) -> Option<Option<BigDecimal>> {
    let function = match name {
        "s" => sine,
        "c" => |x: &BigDecimal, scale| sine(&x.plus(&half_pi(scale + GUARD_DIGITS)?)?, scale),
        "a" => angle,
        "l" => logarithm,
        "e" => exponential,
        _ => return None,
    };
    Some(function(x, scale).map(|all| all.cut(scale)))
}

/// π/2.
fn half_pi(scale: usize) -> Option<BigDecimal> {
    BigDecimal::parse(PI)?.over(&BigDecimal::whole(2), scale).filter(|_| scale + GUARD_DIGITS < PI.len())
}

/// Sums a power series from `first`. `term` maps the previous power times `step`, and the index, to the next power and term.
fn series(
    first: BigDecimal,
    step: &BigDecimal,
    scale: usize,
    term: impl Fn(&BigDecimal, i64) -> Option<(BigDecimal, BigDecimal)>,
) -> Option<BigDecimal> {
    let (mut power, mut all) = (first.clone(), first);
    for place in 1.. {
        let (next, more) = term(&power.times(step)?.cut(scale), place)?;
        if more.is_zero() {
            break;
        }
        (power, all) = (next, all.plus(&more)?);
    }
    Some(all)
}

/// Sums `first * (1 + square/3 + square²/5 + …)`.
fn odd_series(first: BigDecimal, square: &BigDecimal, scale: usize) -> Option<BigDecimal> {
    series(first, square, scale, |power, place| {
        let more = power.over(&BigDecimal::whole(2 * place + 1), scale)?;
        Some((power.clone(), more))
    })
}

fn exponential(x: &BigDecimal, scale: usize) -> Option<BigDecimal> {
    if x.order(&BigDecimal::default()).is_lt() {
        let inverse = exponential(&x.negated(), scale + GUARD_DIGITS)?;
        return BigDecimal::whole(1).over(&inverse, scale);
    }
    // e^x has about 0.43x integer digits.
    let length = usize::try_from(x.to_i64()?).ok().filter(|whole| *whole < 10_000)? / 2;
    let scale = scale + length + GUARD_DIGITS;
    let (mut x, mut halves) = (x.cut(scale), 0);
    while x.order(&BigDecimal::whole(1)).is_gt() {
        (x, halves) = (x.over(&BigDecimal::whole(2), scale)?, halves + 1);
    }
    let mut all = series(BigDecimal::whole(1).cut(scale), &x, scale, |power, place| {
        let next = power.over(&BigDecimal::whole(place), scale)?;
        Some((next.clone(), next))
    })?;
    for _ in 0..halves {
        all = all.times(&all)?.cut(scale);
    }
    Some(all)
}

fn logarithm(x: &BigDecimal, scale: usize) -> Option<BigDecimal> {
    let one = BigDecimal::whole(1);
    if x.is_zero() || x.order(&BigDecimal::default()).is_lt() {
        return one.minus(&BigDecimal::parse(&format!("1{}", "0".repeat(scale)))?).map(|min| min.cut(scale));
    }
    let (half, two) = (BigDecimal::parse(".5")?, BigDecimal::whole(2));
    let scale = scale + GUARD_DIGITS;
    let (mut x, mut times) = (x.cut(scale.max(x.scale)), two.clone());
    while x.order(&two).is_gt() || x.order(&half).is_lt() {
        (x, times) = (x.root(scale)?, times.times(&two)?);
    }
    let ratio = x.minus(&one)?.over(&x.plus(&one)?, scale)?;
    let square = ratio.times(&ratio)?.cut(scale);
    odd_series(ratio, &square, scale)?.times(&times)
}

fn sine(x: &BigDecimal, scale: usize) -> Option<BigDecimal> {
    let length = x.cut(0).length();
    let scale = scale + GUARD_DIGITS;
    let half = half_pi(scale + length)?.times(&BigDecimal::whole(2))?;
    let turns = x.over(&half, 0)?;
    let angle = x.minus(&turns.times(&half)?)?.cut(scale);
    let square = angle.times(&angle)?.cut(scale).negated();
    let all = series(angle, &square, scale, |power, place| {
        let next = power.over(&BigDecimal::whole(2 * place * (2 * place + 1)), scale)?;
        Some((next.clone(), next))
    })?;
    let odd = !turns.minus(&turns.over(&BigDecimal::whole(2), 0)?.times(&BigDecimal::whole(2))?)?.is_zero();
    Some(if odd { all.negated() } else { all })
}

fn angle(x: &BigDecimal, scale: usize) -> Option<BigDecimal> {
    let (one, scale) = (BigDecimal::whole(1), scale + GUARD_DIGITS);
    if x.order(&BigDecimal::default()).is_lt() {
        return angle(&x.negated(), scale).map(|angle| angle.negated());
    }
    if x.order(&one).is_gt() {
        return half_pi(scale)?.minus(&angle(&one.over(x, scale)?, scale)?);
    }
    // Halve the angle twice so that the series converges faster.
    let mut x = x.cut(scale);
    for _ in 0..2 {
        x = x.over(&one.plus(&one.plus(&x.times(&x)?)?.root(scale)?)?, scale)?;
    }
    let square = x.times(&x)?.cut(scale).negated();
    odd_series(x, &square, scale)?.times(&BigDecimal::whole(4))
}

//! The functions that `bc -l` brings: `s`, `c`, `a`, `l`, `e`. Serves `bc`; invariant: they are computed with more decimals than are asked for, and cut.

use crate::utilities::decimal::{BigDecimal, PI};

/// Decimals beyond those that are asked for.
const MORE: usize = 12;

/// What such a function gives with so many decimals; `None` if that would be too long. The outer one tells whether there is a function of this name.
pub fn call(name: &str, x: &BigDecimal, scale: usize) -> Option<Option<BigDecimal>> {
    let function = match name {
        "s" => sine,
        "c" => |x: &BigDecimal, scale| sine(&x.plus(&quarter(scale + MORE)?)?, scale),
        "a" => angle,
        "l" => logarithm,
        "e" => exponential,
        _ => return None,
    };
    Some(function(x, scale).map(|all| all.cut(scale)))
}

/// A quarter of a circle.
fn quarter(scale: usize) -> Option<BigDecimal> {
    BigDecimal::parse(PI)?.over(&BigDecimal::whole(2), scale).filter(|_| scale + MORE < PI.len())
}

/// `first` and what follows: each term is made of the power before it, which is `step` times the one before, and of its place.
fn row(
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

/// `first` times one, a third, a fifth, … of the powers of `square`.
fn odd_row(first: BigDecimal, square: &BigDecimal, scale: usize) -> Option<BigDecimal> {
    row(first, square, scale, |power, place| {
        let more = power.over(&BigDecimal::whole(2 * place + 1), scale)?;
        Some((power.clone(), more))
    })
}

fn exponential(x: &BigDecimal, scale: usize) -> Option<BigDecimal> {
    if x.order(&BigDecimal::default()).is_lt() {
        let inverse = exponential(&x.negated(), scale + MORE)?;
        return BigDecimal::whole(1).over(&inverse, scale);
    }
    // The result has more than four digits for each ten of the exponent.
    let length = usize::try_from(x.to_i64()?).ok().filter(|whole| *whole < 10_000)? / 2;
    let scale = scale + length + MORE;
    let (mut x, mut halves) = (x.cut(scale), 0);
    while x.order(&BigDecimal::whole(1)).is_gt() {
        (x, halves) = (x.over(&BigDecimal::whole(2), scale)?, halves + 1);
    }
    let mut all = row(BigDecimal::whole(1).cut(scale), &x, scale, |power, place| {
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
    let scale = scale + MORE;
    let (mut x, mut times) = (x.cut(scale.max(x.scale)), two.clone());
    while x.order(&two).is_gt() || x.order(&half).is_lt() {
        (x, times) = (x.root(scale)?, times.times(&two)?);
    }
    let ratio = x.minus(&one)?.over(&x.plus(&one)?, scale)?;
    let square = ratio.times(&ratio)?.cut(scale);
    odd_row(ratio, &square, scale)?.times(&times)
}

fn sine(x: &BigDecimal, scale: usize) -> Option<BigDecimal> {
    let length = x.cut(0).length();
    let scale = scale + MORE;
    let half = quarter(scale + length)?.times(&BigDecimal::whole(2))?;
    let turns = x.over(&half, 0)?;
    let angle = x.minus(&turns.times(&half)?)?.cut(scale);
    let square = angle.times(&angle)?.cut(scale).negated();
    let all = row(angle, &square, scale, |power, place| {
        let next = power.over(&BigDecimal::whole(2 * place * (2 * place + 1)), scale)?;
        Some((next.clone(), next))
    })?;
    let odd = !turns.minus(&turns.over(&BigDecimal::whole(2), 0)?.times(&BigDecimal::whole(2))?)?.is_zero();
    Some(if odd { all.negated() } else { all })
}

fn angle(x: &BigDecimal, scale: usize) -> Option<BigDecimal> {
    let (one, scale) = (BigDecimal::whole(1), scale + MORE);
    if x.order(&BigDecimal::default()).is_lt() {
        return angle(&x.negated(), scale).map(|angle| angle.negated());
    }
    if x.order(&one).is_gt() {
        return quarter(scale)?.minus(&angle(&one.over(x, scale)?, scale)?);
    }
    // A quarter of the angle has a shorter row.
    let mut x = x.cut(scale);
    for _ in 0..2 {
        x = x.over(&one.plus(&one.plus(&x.times(&x)?)?.root(scale)?)?, scale)?;
    }
    let square = x.times(&x)?.cut(scale).negated();
    odd_row(x, &square, scale)?.times(&BigDecimal::whole(4))
}

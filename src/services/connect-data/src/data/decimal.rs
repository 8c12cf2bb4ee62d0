//! Java's `BigDecimal`, as far as converters and transforms use it.

use crate::error::{Result, data_exception, lang_error};
use num_bigint::{BigInt, Sign};
use std::fmt;

/// The largest unscaled value. Printing takes quadratic time.
const MAX_BYTES: usize = 1000;
const MAX_DIGITS: usize = 2400;

/// The number `unscaled × 10^-scale`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Decimal {
    unscaled: BigInt,
    scale: i32,
}

impl Decimal {
    /// Reads an unscaled value in big-endian two's complement.
    pub(crate) fn from_bytes(bytes: &[u8], scale: i32) -> Result<Decimal> {
        match bytes.len() {
            0 => Err(lang_error("NumberFormatException", "Zero length BigInteger")),
            1..=MAX_BYTES => Ok(Decimal { unscaled: BigInt::from_signed_bytes_be(bytes), scale }),
            length => Err(data_exception(format!(
                "Decimal value length ({length}) exceeds the maximum allowed ({MAX_BYTES})"
            ))),
        }
    }

    /// `new BigDecimal(text)`.
    pub(crate) fn parse(text: &str) -> Option<Decimal> {
        let (number, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
        let unsigned = number.strip_prefix(['+', '-']).unwrap_or(number);
        let (integer, fraction) = unsigned.split_once('.').unwrap_or((unsigned, ""));
        let digits = [integer, fraction].concat();
        if digits.len() > MAX_DIGITS || !digits.bytes().all(|digit| digit.is_ascii_digit()) {
            return None;
        }
        let unscaled: BigInt = digits.parse().ok()?;
        let scale = (fraction.len() as i32).checked_sub(exponent.parse().ok()?)?;
        Some(Decimal { unscaled: if number.starts_with('-') { -unscaled } else { unscaled }, scale })
    }

    pub(crate) fn to_bytes(&self) -> Vec<u8> {
        self.unscaled.to_signed_bytes_be()
    }

    pub(crate) fn scale(&self) -> i32 {
        self.scale
    }

    /// The low 64 bits of the integer part (`longValue`).
    pub(crate) fn to_i64(&self) -> i64 {
        // Beyond these scales the low bits are zero, and the power would be huge.
        if self.scale <= -64 || i64::from(self.scale) > self.unscaled.bits() as i64 {
            return 0;
        }
        let power = BigInt::from(10).pow(self.scale.unsigned_abs());
        let integer = if self.scale < 0 { &self.unscaled * power } else { &self.unscaled / power };
        let low = integer.iter_u64_digits().next().unwrap_or(0) as i64;
        if integer.sign() == Sign::Minus { low.wrapping_neg() } else { low }
    }

    /// The value, if it is a whole number in the range of a `long`.
    pub(crate) fn to_exact_i64(&self) -> Option<i64> {
        let whole = self.to_i64();
        let power = || BigInt::from(10).pow(self.scale.unsigned_abs());
        let is_exact = match self.scale {
            _ if whole == 0 => self.unscaled.sign() == Sign::NoSign,
            ..0 => &self.unscaled * power() == BigInt::from(whole),
            _ => self.unscaled == whole * power(),
        };
        is_exact.then_some(whole)
    }

    pub(crate) fn to_f64(&self) -> f64 {
        self.to_string().parse().unwrap_or_default()
    }

    pub(crate) fn to_f32(&self) -> f32 {
        self.to_string().parse().unwrap_or_default()
    }
}

impl fmt::Display for Decimal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let digits = self.unscaled.magnitude().to_string();
        let sign = if self.unscaled.sign() == Sign::Minus { "-" } else { "" };
        let exponent = digits.len() as i64 - 1 - i64::from(self.scale);
        if self.scale == 0 {
            write!(f, "{sign}{digits}")
        } else if self.scale < 0 || exponent < -6 {
            let (first, rest) = digits.split_at(1);
            write!(f, "{sign}{first}{}{rest}E{exponent:+}", if rest.is_empty() { "" } else { "." })
        } else if exponent < 0 {
            write!(f, "{sign}0.{}{digits}", "0".repeat((-exponent - 1) as usize))
        } else {
            let (integer, fraction) = digits.split_at(exponent as usize + 1);
            write!(f, "{sign}{integer}.{fraction}")
        }
    }
}

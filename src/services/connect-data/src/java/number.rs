//! Parsing and printing of Java's numbers.

use crate::error::{Result, lang_error};
use ottla_client::JavaError;
use ottla_wire::config::{ConfigType, ConfigValue};
use ottla_wire::java::double_text;

/// `Float.toString`, as in Java 17.
pub(crate) fn float_text(number: f32) -> String {
    let exponent = (number.abs().to_bits() >> 23).saturating_sub(127);
    if (24..63).contains(&exponent) {
        // A large whole number keeps every digit down to the float's precision, even if fewer would identify it.
        let unit = 10_u64.pow((1_u64 << exponent.saturating_sub(25)).ilog10());
        let rounded = (number.abs() as u64 + unit / 2) / unit * unit;
        return double_text((rounded as f64).copysign(number.into()));
    }
    // The shortest digits of a float are also the shortest digits of the double that they denote.
    double_text(format!("{number:e}").parse().unwrap_or(f64::NAN))
}

fn bad_input(text: &str) -> JavaError {
    lang_error("NumberFormatException", format!("For input string: \"{text}\""))
}

/// `Integer.parseInt` or `Long.parseLong`.
pub(crate) fn parse_integer<T: std::str::FromStr>(text: &str) -> Result<T> {
    text.parse().map_err(|_| bad_input(text))
}

/// `Double.parseDouble`.
pub(crate) fn parse_double(text: &str) -> Result<f64> {
    match (ConfigValue::parse("", ConfigType::Double, text), super::trim(text)) {
        (Ok(ConfigValue::Double(number)), _) => Ok(number),
        (_, "") => Err(lang_error("NumberFormatException", "empty String")),
        (_, text) => Err(bad_input(text)),
    }
}

//! `jq`'s string formats, such as `@csv`, `@tsv`, `@sh` and `@uri`.

use super::json::{Json, number};
use base64::{
    Engine,
    alphabet::STANDARD,
    engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig, general_purpose},
};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

/// The characters that `@uri` encodes.
const URI_ESCAPED: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'_')
    .remove(b'.')
    .remove(b'~')
    .remove(b'!')
    .remove(b'*')
    .remove(b'\'')
    .remove(b'(')
    .remove(b')');

fn to_text(value: &Json) -> String {
    match value {
        Json::Text(text) => text.to_string(),
        other => other.line(),
    }
}

fn row(value: &Json, kind: &str, output_separator: &str, text: fn(&str) -> String) -> Result<String, String> {
    let Json::Array(cells) = value else {
        return Err(format!("{} cannot be {kind}-formatted, only array", value.describe()));
    };
    let cell = |cell: &Json| match cell {
        Json::Null => Ok(String::new()),
        Json::Bool(value) => Ok(value.to_string()),
        Json::Number(value) => Ok(number(*value)),
        Json::Text(value) => Ok(text(value)),
        other => Err(format!("{} is not valid in a csv row", other.describe())),
    };
    Ok(cells.iter().map(cell).collect::<Result<Vec<_>, _>>()?.join(output_separator))
}

/// Replaces characters according to `pairs`.
fn substitute(text: &str, pairs: &[(char, &str)]) -> String {
    let escape = |c: char| match pairs.iter().find(|(from, _)| *from == c) {
        Some((_, to)) => (*to).to_owned(),
        None => c.to_string(),
    };
    text.chars().map(escape).collect()
}

fn shell_quote(value: &Json) -> Result<String, String> {
    match value {
        Json::Text(text) => Ok(format!("'{}'", text.replace('\'', r"'\''"))),
        Json::Array(_) | Json::Object(_) => Err(format!("{} can not be escaped for shell", value.describe())),
        other => Ok(other.line()),
    }
}

fn decode_base64(value: &Json) -> Result<String, String> {
    let text = to_text(value);
    let config = GeneralPurposeConfig::new().with_decode_padding_mode(DecodePaddingMode::Indifferent);
    let config = config.with_decode_allow_trailing_bits(true);
    let digits = text.trim_end_matches('=');
    if digits.len() % 4 == 1 {
        return Err(format!("{} trailing base64 byte found", value.describe()));
    }
    let bytes = GeneralPurpose::new(&STANDARD, config).decode(digits);
    let bytes = bytes.map_err(|_| format!("{} is not valid base64 data", value.describe()))?;
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}

/// Applies a format to a value.
///
/// # Errors
/// Fails if the format is unknown or cannot represent the value.
pub(super) fn apply_format(format: &str, value: &Json) -> Result<String, String> {
    Ok(match format {
        "@text" => to_text(value),
        "@json" => value.line(),
        "@csv" => row(value, "csv", ",", |text| format!("\"{}\"", text.replace('"', "\"\"")))?,
        "@tsv" => row(value, "tsv", "\t", |text| {
            substitute(text, &[('\\', "\\\\"), ('\t', "\\t"), ('\n', "\\n"), ('\r', "\\r")])
        })?,
        "@html" => {
            let entities = [('<', "&lt;"), ('>', "&gt;"), ('&', "&amp;"), ('\'', "&apos;"), ('"', "&quot;")];
            substitute(&to_text(value), &entities)
        }
        "@uri" => utf8_percent_encode(&to_text(value), URI_ESCAPED).to_string(),
        "@sh" => match value {
            Json::Array(values) => values.iter().map(shell_quote).collect::<Result<Vec<_>, _>>()?.join(" "),
            other => shell_quote(other)?,
        },
        "@base64" => general_purpose::STANDARD.encode(to_text(value)),
        "@base64d" => decode_base64(value)?,
        other => return Err(format!("{} is not a valid format", other.trim_start_matches('@'))),
    })
}

//! `jq`'s string formats, such as `@csv`, `@tsv`, `@sh` and `@uri`.

use super::json::{Json, number};
use base64::{
    Engine,
    alphabet::STANDARD,
    engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig, general_purpose},
};

fn plain(value: &Json) -> String {
    match value {
        Json::Text(text) => text.clone(),
        other => other.line(),
    }
}

fn row(value: &Json, kind: &str, between: &str, text: fn(&str) -> String) -> Result<String, String> {
    let Json::Array(cells) = value else {
        return Err(format!("{} cannot be {kind}-formatted, only array", value.named()));
    };
    let cell = |cell: &Json| match cell {
        Json::Null => Ok(String::new()),
        Json::Bool(value) => Ok(value.to_string()),
        Json::Number(value) => Ok(number(*value)),
        Json::Text(value) => Ok(text(value)),
        other => Err(format!("{} is not valid in a csv row", other.named())),
    };
    Ok(cells.iter().map(cell).collect::<Result<Vec<_>, _>>()?.join(between))
}

/// Replaces characters according to `pairs`.
fn replaced(text: &str, pairs: &[(char, &str)]) -> String {
    let written = |c: char| match pairs.iter().find(|(from, _)| *from == c) {
        Some((_, to)) => (*to).to_owned(),
        None => c.to_string(),
    };
    text.chars().map(written).collect()
}

fn word(value: &Json) -> Result<String, String> {
    match value {
        Json::Text(text) => Ok(format!("'{}'", text.replace('\'', r"'\''"))),
        Json::Array(_) | Json::Object(_) => Err(format!("{} can not be escaped for shell", value.named())),
        other => Ok(other.line()),
    }
}

fn decoded(value: &Json) -> Result<String, String> {
    let text = plain(value);
    let config = GeneralPurposeConfig::new().with_decode_padding_mode(DecodePaddingMode::Indifferent);
    let config = config.with_decode_allow_trailing_bits(true);
    let digits = text.trim_end_matches('=');
    if digits.len() % 4 == 1 {
        return Err(format!("{} trailing base64 byte found", value.named()));
    }
    let bytes = GeneralPurpose::new(&STANDARD, config).decode(digits);
    let bytes = bytes.map_err(|_| format!("{} is not valid base64 data", value.named()))?;
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}

/// Applies a format to a value.
///
/// # Errors
/// The format is unknown or cannot represent the value.
pub fn formatted(format: &str, value: &Json) -> Result<String, String> {
    Ok(match format {
        "@text" => plain(value),
        "@json" => value.line(),
        "@csv" => row(value, "csv", ",", |text| format!("\"{}\"", text.replace('"', "\"\"")))?,
        "@tsv" => row(value, "tsv", "\t", |text| {
            replaced(text, &[('\\', "\\\\"), ('\t', "\\t"), ('\n', "\\n"), ('\r', "\\r")])
        })?,
        "@html" => {
            let signs = [('<', "&lt;"), ('>', "&gt;"), ('&', "&amp;"), ('\'', "&apos;"), ('"', "&quot;")];
            replaced(&plain(value), &signs)
        }
        "@uri" => {
            let kept = |byte: u8| byte.is_ascii_alphanumeric() || b"-_.~!*'()".contains(&byte);
            let shown = |byte: u8| if kept(byte) { char::from(byte).to_string() } else { format!("%{byte:02X}") };
            plain(value).bytes().map(shown).collect()
        }
        "@sh" => match value {
            Json::Array(values) => values.iter().map(word).collect::<Result<Vec<_>, _>>()?.join(" "),
            other => word(other)?,
        },
        "@base64" => general_purpose::STANDARD.encode(plain(value)),
        "@base64d" => decoded(value)?,
        other => return Err(format!("{} is not a valid format", other.trim_start_matches('@'))),
    })
}

//! Reads [`Json`] with `serde_json`.

use std::collections::BTreeMap;
use std::fmt;

use serde::de::{self, DeserializeSeed, MapAccess, SeqAccess, Visitor};

use crate::limits::MAX_JSON_DEPTH;
use crate::{Error, ErrorKind, Json};

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Dialect {
    Strict,
    Comments,
    FirstValue,
}

pub(super) fn parse(text: &str, dialect: Dialect) -> Result<Json, Error> {
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    let (bytes, numbers) = scan(text, dialect)?;
    let mut input = serde_json::Deserializer::from_slice(&bytes);
    let json = Reader(&mut numbers.into_iter()).deserialize(&mut input);
    json.and_then(|json| if dialect == Dialect::FirstValue { Ok(json) } else { input.end().map(|()| json) })
        .map_err(|error| Error::new(ErrorKind::Syntax, format!("Invalid JSON: {error}")))
}

/// Checks the nesting, replaces comments with spaces, and collects the text of every number: `serde_json` may round a
/// number's last digit wrongly.
fn scan(text: &str, dialect: Dialect) -> Result<(Vec<u8>, Vec<&str>), Error> {
    let mut bytes = text.as_bytes().to_vec();
    let (mut numbers, mut depth, mut at) = (Vec::new(), 0_usize, 0);
    while let Some(&byte) = bytes.get(at) {
        let start = at;
        at += 1;
        match byte {
            b'"' => {
                while bytes.get(at).is_some_and(|&byte| byte != b'"') {
                    at += if bytes[at] == b'\\' { 2 } else { 1 };
                }
                at += 1;
            }
            b'[' | b'{' if depth == MAX_JSON_DEPTH => return Err(Error::too_deep("JSON", MAX_JSON_DEPTH)),
            b'[' | b'{' => depth += 1,
            b']' | b'}' => depth = depth.saturating_sub(1),
            b'-' | b'0'..=b'9' => {
                at += bytes[at..].iter().take_while(|byte| b"0123456789+-.eE".contains(byte)).count();
                numbers.push(&text[start..at]);
            }
            b'/' if dialect == Dialect::Comments => {
                let length = match bytes.get(at) {
                    Some(b'/') => Some(text[start..].find('\n').unwrap_or(text.len() - start)),
                    Some(b'*') => text[at + 1..].find("*/").map(|length| length + 4),
                    _ => None,
                };
                // The parser stops at this slash.
                let Some(length) = length else { break };
                at = start + length;
                bytes[start..at].iter_mut().filter(|byte| **byte != b'\n').for_each(|byte| *byte = b' ');
            }
            _ => {}
        }
    }
    Ok((bytes, numbers))
}

/// Builds a value. It holds the numbers that the parser has not reached yet.
struct Reader<'a, 'text>(&'a mut std::vec::IntoIter<&'text str>);

impl Reader<'_, '_> {
    fn number<E: de::Error>(self) -> Result<Json, E> {
        match self.0.next() {
            Some("-0") => Ok(Json::from(0_i64)),
            Some(text) if !text.contains(['.', 'e', 'E']) => Ok(Json::Number(text.to_owned())),
            text => text.and_then(|text| text.parse::<f64>().ok()).map(Json::from).ok_or(E::custom("invalid number")),
        }
    }
}

impl<'de> DeserializeSeed<'de> for Reader<'_, '_> {
    type Value = Json;

    fn deserialize<D: de::Deserializer<'de>>(self, input: D) -> Result<Json, D::Error> {
        input.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for Reader<'_, '_> {
    type Value = Json;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("JSON")
    }

    fn visit_unit<E>(self) -> Result<Json, E> {
        Ok(Json::Null)
    }

    fn visit_bool<E>(self, value: bool) -> Result<Json, E> {
        Ok(Json::Boolean(value))
    }

    fn visit_i64<E: de::Error>(self, _: i64) -> Result<Json, E> {
        self.number()
    }

    fn visit_u64<E: de::Error>(self, _: u64) -> Result<Json, E> {
        self.number()
    }

    fn visit_f64<E: de::Error>(self, _: f64) -> Result<Json, E> {
        self.number()
    }

    fn visit_str<E>(self, text: &str) -> Result<Json, E> {
        Ok(Json::from(text))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut input: A) -> Result<Json, A::Error> {
        let mut items = Vec::new();
        while let Some(item) = input.next_element_seed(Reader(self.0))? {
            items.push(item);
        }
        Ok(Json::Array(items))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut input: A) -> Result<Json, A::Error> {
        let (mut members, mut positions) = (Vec::new(), BTreeMap::new());
        while let Some(name) = input.next_key::<String>()? {
            let value = input.next_value_seed(Reader(self.0))?;
            let position = *positions.entry(name.clone()).or_insert(members.len());
            match members.get_mut(position) {
                Some(member) => *member = (name, value),
                None => members.push((name, value)),
            }
        }
        Ok(Json::Object(members))
    }
}

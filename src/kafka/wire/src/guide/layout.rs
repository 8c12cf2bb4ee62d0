//! Parses the message layouts in `layouts.txt`, which lists fields in wire order.
//!
//! A message starts with `request NAME FLEXIBLE` or `response NAME FLEXIBLE`, where `FLEXIBLE` is the first flexible version or
//! `-`. Each field follows on its own line, indented by nesting depth: `NAME TYPE[?[SINCE]] [VERSIONS] [#TAG] [=DEFAULT]`.
//!
//! `?` marks a nullable field, optionally from a given version. `[]` is an array of structs, `{}` a struct, and `[]int32` an
//! array of integers. `=DEFAULT` gives the default value, and is omitted if that is zero or empty.

const LAYOUTS: &str = include_str!("layouts.txt");

/// Whether a message is a request or a response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Side {
    Request,
    Response,
}

/// The definition of a message field.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Field {
    pub(super) name: &'static str,
    /// The type name without `[]`. Empty for structs.
    pub(super) ty: &'static str,
    pub(super) is_list: bool,
    /// The first version in which the field is nullable.
    pub(super) nullable_since: i16,
    pub(super) since: i16,
    pub(super) until: i16,
    pub(super) tag: Option<u32>,
    pub(super) fields: Vec<Field>,
}

impl Field {
    /// Creates a field that is present in all versions.
    pub(super) fn unversioned(name: &'static str, ty: &'static str) -> Field {
        let (ty, null) = ty.split_once('?').map_or((ty, None), |(ty, since)| (ty, Some(since)));
        let (ty, is_list) = ty.strip_prefix("[]").map_or((ty, false), |item| (item, true));
        let nullable_since = null.map_or(i16::MAX, |since| since.parse().unwrap_or(0));
        let ty = if ty == "{}" { "" } else { ty };
        Field { name, ty, is_list, nullable_since, since: 0, until: i16::MAX, tag: None, fields: Vec::new() }
    }

    fn parse(line: &'static str) -> Field {
        let mut words = line.split_whitespace();
        let mut field = Field::unversioned(words.next().unwrap_or_default(), words.next().unwrap_or_default());
        for word in words.filter(|word| !word.starts_with('=')) {
            if let Some(tag) = word.strip_prefix('#') {
                field.tag = tag.parse().ok();
            } else if let Some(since) = word.strip_suffix('+') {
                field.since = since.parse().unwrap_or(0);
            } else if let Some((since, until)) = word.split_once('-') {
                (field.since, field.until) = (since.parse().unwrap_or(0), until.parse().unwrap_or(0));
            }
        }
        field
    }

    /// Whether the field is present in `version`.
    pub(super) fn is_in_version(&self, version: i16) -> bool {
        (self.since..=self.until).contains(&version)
    }
}

/// Returns a message's first flexible version and its fields, or `None` if there is no layout for the API.
pub(super) fn find(side: Side, api_key: i16) -> Option<(i16, Vec<Field>)> {
    let name = crate::api::api_name(api_key);
    let keyword = if side == Side::Request { "request" } else { "response" };
    let mut lines = LAYOUTS.lines();
    let flexible = lines
        .by_ref()
        .find_map(|line| line.strip_prefix(keyword)?.trim_start().strip_prefix(name)?.strip_prefix(' '))?;
    let lines: Vec<&'static str> = lines.take_while(|line| line.starts_with(' ')).collect();
    Some((flexible.parse().unwrap_or(i16::MAX), parse_fields(&mut lines.as_slice(), 1)))
}

/// Parses the fields at this indentation depth, including their nested fields.
fn parse_fields(lines: &mut &[&'static str], depth: usize) -> Vec<Field> {
    let mut fields: Vec<Field> = Vec::new();
    while let Some(line) = lines.first() {
        let indent = line.len() - line.trim_start().len();
        if indent < depth {
            break;
        }
        if indent > depth {
            let inner = parse_fields(lines, indent);
            if let Some(field) = fields.last_mut() {
                field.fields = inner;
            }
            continue;
        }
        fields.push(Field::parse(line));
        *lines = &lines[1..];
    }
    fields
}

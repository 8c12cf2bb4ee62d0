//! `ReplaceField`: drops and renames fields.

use super::shape::{Shape, fill, map_fields};
use super::{Class, Operation, USE_DEFAULT, use_default_key};
use crate::config::{ConfigKey, ConfigType, ConfigValue, Importance, Validator, invalid_value};
use crate::data::{ConnectRecord, Map, SchemaAndValue};
use crate::error::Result;
use crate::java::split_at_colons;
use std::sync::Arc;

pub(super) const REPLACE_FIELD: Class = Class {
    name: "ReplaceField",
    has_sides: true,
    keys: || {
        let list = |name, doc| ConfigKey::optional(name, ConfigType::List, Some(""), Importance::Medium, doc);
        let distinct = Validator::List { allow_empty: true, allow_null: false };
        let check = |_: &str, items: Option<&ConfigValue>| {
            parse_renames(items.and_then(ConfigValue::list).unwrap_or_default()).map(drop)
        };
        vec![
            list("exclude", "The fields to drop.").validator(distinct.clone()),
            list("include", "The only fields to keep.").validator(distinct),
            list("renames", "Pairs of old:new names.").validator(Validator::Custom(check)),
            use_default_key(),
        ]
    },
    configure: |config| {
        Ok(Arc::new(ReplaceField {
            exclude: config.list("exclude").to_vec(),
            include: config.list("include").to_vec(),
            renames: parse_renames(config.list("renames"))?,
            use_default: config.boolean(USE_DEFAULT),
        }))
    },
};

fn parse_renames(items: &[String]) -> Result<Vec<(String, String)>> {
    let rename = |item: &String| match split_at_colons(item)[..] {
        [old, new] => Ok((old.to_owned(), new.to_owned())),
        _ => {
            Err(invalid_value("renames", format!("[{}]", items.join(", ")), format!("Invalid rename mapping: {item}")))
        }
    };
    items.iter().map(rename).collect()
}

#[derive(Debug)]
struct ReplaceField {
    exclude: Vec<String>,
    include: Vec<String>,
    renames: Vec<(String, String)>,
    use_default: bool,
}

impl Operation for ReplaceField {
    fn apply(&self, data: &mut SchemaAndValue, _: &mut ConnectRecord) -> Result<()> {
        if data.value.is_null() {
            return Ok(());
        }
        *data = match Shape::of(data, "field replacement")? {
            Shape::Map(map) => {
                let entries =
                    map.iter().filter_map(|(key, value)| Some((self.new_name(key.as_str()?)?.into(), value.clone())));
                Map::with_capacity(map.iter().len(), entries.collect()).into()
            }
            Shape::Struct(fields) => {
                let schema = map_fields(fields.schema(), |field| {
                    Ok(self.new_name(&field.name).map(|name| (name, field.schema.clone())))
                })?;
                fill(schema.build(), |name| {
                    let old = self.renames.iter().rfind(|(_, new)| new == name).map_or(name, |(old, _)| old);
                    fields.lookup(old, self.use_default).cloned()
                })?
                .into()
            }
        };
        Ok(())
    }
}

impl ReplaceField {
    /// The field's name in the output, or `None` if it is dropped.
    fn new_name<'n>(&'n self, name: &'n str) -> Option<&'n str> {
        let is_in = |names: &[String]| names.iter().any(|listed| listed == name);
        let is_kept = !is_in(&self.exclude) && (self.include.is_empty() || is_in(&self.include));
        is_kept.then(|| self.renames.iter().rfind(|(old, _)| old == name).map_or(name, |(_, new)| new))
    }
}

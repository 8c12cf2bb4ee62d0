//! The settings of the mapping between Connect's data and Avro's (`AvroDataConfig`).

use super::names;
use crate::config::{ConfigDef, ConfigKey, ConfigType, Importance, Props, invalid_value};
use crate::data::{SchemaBuilder, Type};
use crate::error::Result;

const UNSUPPORTED: [&str; 2] = ["generalized.sum.type.support", "discard.type.doc.default"];

#[derive(Clone, Copy, Debug)]
pub(super) struct Settings {
    pub(super) has_metadata: bool,
    /// Enums stay enums, and the fields for a union's branches have full names.
    pub(super) is_enhanced: bool,
    pub(super) uses_defaults: bool,
    pub(super) flattens_unions: bool,
    scrubs_names: bool,
    allows_optional_keys: bool,
}

impl Settings {
    pub(super) fn new(props: &Props) -> Result<Settings> {
        let flag = |name: &str, default: &str| -> Result<bool> {
            let key = ConfigKey::optional(name, ConfigType::Boolean, Some(default), Importance::Low, "");
            Ok(ConfigDef::new(vec![key]).parse(props)?.boolean(name))
        };
        for name in UNSUPPORTED {
            if flag(name, "false")? {
                return Err(invalid_value(name, true, "[ottla] This setting is not supported. Remove it."));
            }
        }
        Ok(Settings {
            has_metadata: flag("connect.meta.data", "true")?,
            is_enhanced: flag("enhanced.avro.schema.support", "false")?,
            uses_defaults: !flag("ignore.default.for.nullables", "false")?,
            flattens_unions: flag("flatten.singleton.unions", "true")?,
            scrubs_names: flag("scrub.invalid.names", "false")?,
            allows_optional_keys: flag("allow.optional.map.keys", "false")?,
        })
    }

    /// The Avro name of a field, or one part of a type's name.
    pub(super) fn avro_name(self, name: &str) -> String {
        if self.scrubs_names { names::scrub(name) } else { name.to_owned() }
    }

    /// Whether a map becomes an Avro map. Any other becomes an array of entries.
    pub(super) fn is_avro_map(self, map: &SchemaBuilder) -> bool {
        let keys = map.key_schema.as_ref();
        keys.is_some_and(|keys| keys.ty == Type::String && (!keys.is_optional || self.allows_optional_keys))
    }
}

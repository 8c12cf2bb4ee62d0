//! The definition of one setting.

use super::{ConfigType, ConfigValue, Importance, Props, Validator, invalid_value};
use crate::{error::Result, plugins};
use ottla_client::JavaError;

/// The width of a setting's input field (`ConfigDef.Width`).
#[allow(missing_docs)]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Width {
    None,
    Short,
    Medium,
    Long,
}

impl Width {
    /// The name in the REST API.
    pub fn name(self) -> &'static str {
        ["NONE", "SHORT", "MEDIUM", "LONG"][self as usize]
    }
}

/// A setting (`ConfigDef.ConfigKey`). Its fields are the `definition` that the REST API reports.
#[derive(Clone, Debug)]
pub struct ConfigKey {
    /// The name.
    pub name: String,
    /// The type. A `Class` value is resolved to its full name with [`plugins::resolve_class`].
    pub ty: ConfigType,
    /// Whether the setting has no default.
    pub is_required: bool,
    /// The default as text; `None` is null.
    pub default: Option<String>,
    /// The importance.
    pub importance: Importance,
    /// The description, in one short sentence.
    pub doc: String,
    /// The group.
    pub group: Option<String>,
    /// The position in the group, or -1.
    pub order: i32,
    /// The width of the input field.
    pub width: Width,
    /// The label.
    pub display_name: String,
    /// The `recommended_values` of the REST API.
    pub recommended: Vec<String>,
    validators: Vec<Validator>,
    /// The length of the prefix that [`ConfigDef::embed`](super::ConfigDef::embed) added, which validators do not see.
    pub(super) prefix_len: usize,
}

impl ConfigKey {
    /// A setting without a default, group or validator.
    pub fn required(name: &str, ty: ConfigType, importance: Importance, doc: &str) -> ConfigKey {
        ConfigKey { is_required: true, ..ConfigKey::optional(name, ty, None, importance, doc) }
    }

    /// A setting with a default, where `None` is null.
    pub fn optional(name: &str, ty: ConfigType, default: Option<&str>, importance: Importance, doc: &str) -> ConfigKey {
        ConfigKey {
            name: name.to_owned(),
            ty,
            is_required: false,
            default: default.map(str::to_owned),
            importance,
            doc: doc.to_owned(),
            group: None,
            order: -1,
            width: Width::None,
            display_name: name.to_owned(),
            recommended: Vec::new(),
            validators: Vec::new(),
            prefix_len: 0,
        }
    }

    /// Adds a validator. The first one that fails gives the error.
    #[must_use]
    pub fn validator(mut self, validator: Validator) -> ConfigKey {
        self.validators.push(validator);
        self
    }

    /// Sets how a form shows the setting.
    #[must_use]
    pub fn in_group(self, group: &str, order: i32, width: Width, display_name: &str) -> ConfigKey {
        ConfigKey { group: Some(group.to_owned()), order, width, display_name: display_name.to_owned(), ..self }
    }

    /// Sets the recommended values.
    #[must_use]
    pub fn recommend(self, recommended: Vec<String>) -> ConfigKey {
        ConfigKey { recommended, ..self }
    }

    /// `HIGH`, `MEDIUM` or `LOW`.
    pub fn importance_name(&self) -> &'static str {
        ["HIGH", "MEDIUM", "LOW"][self.importance as usize]
    }

    /// The given value or the default, before validation.
    pub(super) fn read(&self, props: &Props) -> Result<Option<ConfigValue>> {
        let name = &self.name;
        let text = match props.get(name).or(self.default.as_ref()) {
            Some(text) => text,
            None if self.is_required => {
                let message = format!("Missing required configuration \"{name}\" which has no default value.");
                return Err(JavaError::config(message));
            }
            None => return Ok(None),
        };
        match ConfigValue::parse(name, self.ty, text).map_err(|error| JavaError::config(error.to_string()))? {
            ConfigValue::String(class) if self.ty == ConfigType::Class => match plugins::resolve_class(&class) {
                Some(class) => Ok(Some(ConfigValue::String(class))),
                None => Err(invalid_value(name, text, format!("Class {text} could not be found."))),
            },
            value => Ok(Some(value)),
        }
    }

    /// Parsing drops the repeated items of a list, although validation reports them.
    pub(super) fn without_duplicates(&self, mut value: ConfigValue) -> ConfigValue {
        if let ConfigValue::List(items) = &mut value
            && self.validators.iter().any(|validator| matches!(validator, Validator::List { .. }))
        {
            let mut seen = std::collections::BTreeSet::new();
            items.retain(|item| seen.insert(item.clone()));
        }
        value
    }

    pub(super) fn check(&self, value: Option<&ConfigValue>) -> Result<()> {
        self.validators.iter().try_for_each(|validator| validator.check(&self.name[self.prefix_len..], value))
    }
}

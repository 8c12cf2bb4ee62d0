//! Kafka's single message transforms and predicates.

mod cast;
mod chain;
mod enrich;
mod extract;
mod flatten;
mod headers;
mod insert;
mod mask;
mod predicate;
mod replace;
mod reshape;
mod router;
mod shape;
mod timestamp;

pub use chain::{TransformationChain, TransformationStage};
pub use enrich::enrich;
pub(crate) use predicate::PREDICATES;

use crate::config::{Config, ConfigDef, ConfigKey, ConfigType, Importance, Props, Validator};
use crate::data::{ConnectRecord, SchemaAndValue};
use crate::error::Result;
use crate::plugins::Plugin;
use predicate::Predicate;
use std::{fmt::Debug, sync::Arc};

/// A configured transform. It has no state.
trait Operation: Debug + Send + Sync {
    /// Changes `data`, which is the key or value that the class works on, and the rest of `record`. Meanwhile the record's own
    /// key or value is null. A class without `$Key` and `$Value` gets the value.
    fn apply(&self, data: &mut SchemaAndValue, record: &mut ConnectRecord) -> Result<()>;
}

/// A transform class.
struct Class {
    name: &'static str,
    /// Whether the class is abstract, with the subclasses `Key` and `Value`.
    has_sides: bool,
    keys: fn() -> Vec<ConfigKey>,
    configure: fn(&Config) -> Result<Arc<dyn Operation>>,
}

const CLASSES: [Class; 15] = [
    cast::CAST,
    extract::EXTRACT_FIELD,
    flatten::FLATTEN,
    headers::DROP_HEADERS,
    headers::HEADER_FROM,
    headers::INSERT_HEADER,
    insert::INSERT_FIELD,
    mask::MASK_FIELD,
    replace::REPLACE_FIELD,
    reshape::HOIST_FIELD,
    reshape::SET_SCHEMA_METADATA,
    reshape::VALUE_TO_KEY,
    router::REGEX_ROUTER,
    router::TIMESTAMP_ROUTER,
    timestamp::TIMESTAMP_CONVERTER,
];

/// The class names of all transforms, without the package.
pub(crate) fn names() -> impl Iterator<Item = String> {
    let names = |class: Class| {
        let suffixes: &[&str] = if class.has_sides { &["$Key", "$Value"] } else { &[""] };
        suffixes.iter().map(move |suffix| format!("{}{suffix}", class.name))
    };
    CLASSES.into_iter().flat_map(names).chain(["Filter".to_owned()])
}

fn class(name: &str) -> Option<Class> {
    CLASSES.into_iter().find(|class| name.split('$').next() == Some(class.name))
}

/// The settings of the transform or predicate with this class name.
pub(crate) fn config_def(name: &str) -> ConfigDef {
    ConfigDef::new(class(name).map_or_else(|| predicate::keys(name), |class| (class.keys)()))
}

#[derive(Clone, Debug)]
enum Transform {
    Key(Arc<dyn Operation>),
    Value(Arc<dyn Operation>),
    Filter,
}

impl Transform {
    fn new(plugin: &Plugin, props: &Props) -> Result<Transform> {
        let Some(class) = class(plugin.short_name()) else { return Ok(Transform::Filter) };
        let operation = (class.configure)(&plugin.config_def().parse(props)?)?;
        Ok(if plugin.class.ends_with("$Key") { Transform::Key(operation) } else { Transform::Value(operation) })
    }

    fn apply(&self, mut record: ConnectRecord) -> Result<Option<ConnectRecord>> {
        let (operation, side): (_, fn(&mut ConnectRecord) -> &mut SchemaAndValue) = match self {
            Transform::Key(operation) => (operation, |record| &mut record.key),
            Transform::Value(operation) => (operation, |record| &mut record.value),
            Transform::Filter => return Ok(None),
        };
        let mut data = std::mem::take(side(&mut record));
        operation.apply(&mut data, &mut record)?;
        *side(&mut record) = data;
        Ok(Some(record))
    }
}

/// The setting that decides whether a null field is read as its default.
const USE_DEFAULT: &str = "replace.null.with.default";

fn use_default_key() -> ConfigKey {
    ConfigKey::optional(
        USE_DEFAULT,
        ConfigType::Boolean,
        Some("true"),
        Importance::Medium,
        "Whether a null becomes the default.",
    )
}

/// A required list of distinct names.
fn names_key(name: &str, doc: &str) -> ConfigKey {
    ConfigKey::required(name, ConfigType::List, Importance::High, doc)
        .validator(Validator::List { allow_empty: false, allow_null: false })
}

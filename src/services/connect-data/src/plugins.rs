//! The table of converters, transforms and predicates, by Java class.

use crate::config::{ConfigDef, invalid_value};
use crate::error::Result;
use crate::{converters, transforms};
use ottla_client::JavaError;

/// The version of Kafka's own plugins.
pub const VERSION: &str = "4.3.1";
pub(crate) const AVRO_CONVERTER: &str = "io.confluent.connect.avro.AvroConverter";
const PACKAGE: &str = "org.apache.kafka.connect.";

/// The interface that a plugin implements.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PluginKind {
    /// A key or value converter.
    Converter,
    /// A header converter.
    HeaderConverter,
    /// A single message transform.
    Transformation,
    /// A predicate.
    Predicate,
}

impl PluginKind {
    /// All kinds, in the order of `GET /connector-plugins?connectorsOnly=false`, where they follow the connectors.
    pub const ALL: [PluginKind; 4] =
        [PluginKind::Transformation, PluginKind::Predicate, PluginKind::Converter, PluginKind::HeaderConverter];

    /// The `type` in the REST API.
    pub fn name(self) -> &'static str {
        ["converter", "header_converter", "transformation", "predicate"][self as usize]
    }

    /// The interface's simple name.
    pub fn interface(self) -> &'static str {
        ["Converter", "HeaderConverter", "Transformation", "Predicate"][self as usize]
    }
}

/// A converter, transform or predicate class. A class that is both a converter and a header converter is two plugins.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plugin {
    /// The fully qualified class name.
    pub class: String,
    /// The interface.
    pub kind: PluginKind,
}

impl Plugin {
    /// The version that the REST API reports.
    pub fn version(&self) -> &'static str {
        if self.class == AVRO_CONVERTER { "8.3.1" } else { VERSION }
    }

    /// The class without its package, such as `JsonConverter` or `Cast$Value`.
    pub fn short_name(&self) -> &str {
        self.class.rsplit('.').next().unwrap_or_default()
    }

    /// The plugin's settings.
    pub fn config_def(&self) -> ConfigDef {
        match self.kind {
            PluginKind::Converter | PluginKind::HeaderConverter => converters::config_def(self.short_name()),
            PluginKind::Transformation | PluginKind::Predicate => transforms::config_def(self.short_name()),
        }
    }

    /// Whether `name` is the class, its simple name, or that name without `Converter`. `Key` and `Value` are ambiguous, so
    /// nested classes have no alias.
    fn is_named(&self, name: &str) -> bool {
        let short = self.short_name();
        name == self.class
            || !short.contains('$') && [Some(short), short.strip_suffix(self.kind.interface())].contains(&Some(name))
    }
}

/// The plugins of one kind, sorted by class.
pub fn list(kind: PluginKind) -> Vec<Plugin> {
    let mut names: Vec<String> = match kind {
        PluginKind::Converter | PluginKind::HeaderConverter => {
            let simple = ["Boolean", "ByteArray", "Double", "Float", "Integer", "Long", "Short"];
            let others = ["json.JsonConverter", "storage.StringConverter", "storage.SimpleHeaderConverter"];
            let others = others.into_iter().take(if kind == PluginKind::Converter { 2 } else { 3 }).map(str::to_owned);
            simple.iter().map(|name| format!("converters.{name}Converter")).chain(others).collect()
        }
        PluginKind::Transformation => transforms::names().map(|name| format!("transforms.{name}")).collect(),
        PluginKind::Predicate => {
            transforms::PREDICATES.iter().map(|name| format!("transforms.predicates.{name}")).collect()
        }
    };
    names.sort();
    let avro = (kind == PluginKind::Converter).then(|| AVRO_CONVERTER.to_owned());
    avro.into_iter()
        .chain(names.iter().map(|name| format!("{PACKAGE}{name}")))
        .map(|class| Plugin { class, kind })
        .collect()
}

/// The plugin of this kind with this class name or alias.
pub fn find(kind: PluginKind, name: &str) -> Option<Plugin> {
    list(kind).into_iter().find(|plugin| plugin.is_named(name))
}

/// The plugin of any kind with this class name or alias.
pub fn find_any(name: &str) -> Option<Plugin> {
    PluginKind::ALL.into_iter().find_map(|kind| find(kind, name))
}

/// The full name of the class that `name` loads, if there is one: a plugin or the abstract base class of a transform.
pub fn resolve_class(name: &str) -> Option<String> {
    find_any(name).map(|plugin| plugin.class).or_else(|| is_abstract(name).then(|| name.to_owned()))
}

fn is_abstract(class: &str) -> bool {
    find(PluginKind::Transformation, &format!("{class}$Key")).is_some()
}

/// The plugin for a class that exists (`Utils.ensureConcreteSubclass`).
pub(crate) fn concrete(kind: PluginKind, class: &str) -> Result<Plugin> {
    find(kind, class).ok_or_else(|| {
        JavaError::config(match kind {
            PluginKind::Transformation if is_abstract(class) => {
                format!("This class is abstract and cannot be created. Did you mean {class}$Key, {class}$Value?")
            }
            _ => format!("Class class {class} does not implement the {} interface", kind.interface()),
        })
    })
}

/// The plugin that the setting `name` names with `value`.
///
/// # Errors
/// A `ConfigException` if there is no such class, or if it is abstract or of another kind.
pub fn load(kind: PluginKind, name: &str, value: &str) -> Result<Plugin> {
    let missing = || invalid_value(name, value, format!("Class {value} could not be found."));
    concrete(kind, &resolve_class(value.trim()).ok_or_else(missing)?)
}

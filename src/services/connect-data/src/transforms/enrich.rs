//! Adds the settings of a connector's transforms and predicates to its `ConfigDef`.

use super::chain::aliases;
use crate::config::{ConfigDef, ConfigKey, ConfigType, Importance, Props, Validator, Width, invalid_value};
use crate::error::Result;
use crate::plugins::{self, PluginKind};
use ottla_client::JavaError;

/// The most transforms, and the most predicates, that a connector may have. Each transform can nest a record one level deeper.
const MAX_ALIASES: usize = 100;

/// Returns `base` with the settings `transforms.ALIAS.*` and `predicates.ALIAS.*` (`ConnectorConfig.enrich`).
///
/// Validation passes `require_full_config = false`, and finds the errors with [`ConfigDef::validate`]. Starting a connector or
/// task passes `true`, and then calls [`ConfigDef::parse`].
///
/// # Errors
/// With `require_full_config`, the `ConfigException` for a `type` that is missing or unusable.
pub fn enrich(mut base: ConfigDef, props: &Props, require_full_config: bool) -> Result<ConfigDef> {
    for (kind, list, group) in
        [(PluginKind::Transformation, "transforms", "Transforms"), (PluginKind::Predicate, "predicates", "Predicates")]
    {
        for (index, alias) in aliases(props, list).iter().enumerate().take(MAX_ALIASES + 1) {
            let (prefix, group) = (format!("{list}.{alias}."), format!("{group}: {alias}"));
            let [mut type_key, version_key] = own_keys(kind, alias, &prefix, &group, props);
            if index == MAX_ALIASES {
                let error = JavaError::config(format!("Configuration '{list}' has more than {MAX_ALIASES} aliases."));
                type_key = type_key.validator(Validator::Fails(Box::new(error)));
            }
            let plugin = match props.get(&type_key.name) {
                Some(class) => plugins::load(kind, &type_key.name, class),
                None => Err(invalid_value(&type_key.name, "null", format!("Not a {}", kind.interface()))),
            };
            base.define(type_key);
            base.define(version_key);
            match plugin {
                Ok(plugin) => base.embed(&prefix, &group, 2, &with_condition(kind, plugin.config_def())),
                Err(error) if require_full_config => return Err(error),
                Err(_) => {}
            }
        }
    }
    Ok(base)
}

/// The settings `type` and `plugin.version`.
fn own_keys(kind: PluginKind, alias: &str, prefix: &str, group: &str, props: &Props) -> [ConfigKey; 2] {
    let (interface, noun) = (kind.interface(), kind.name());
    let [ty, version, negate, predicate] =
        ["type", "plugin.version", "negate", "predicate"].map(|name| format!("{prefix}{name}"));
    let mut type_key =
        ConfigKey::required(&ty, ConfigType::Class, Importance::High, &format!("Class for the '{alias}' {noun}."))
            .in_group(group, 0, Width::Long, &format!("{interface} type for {alias}"))
            .recommend(plugins::list(kind).into_iter().map(|plugin| plugin.class).collect());
    if kind == PluginKind::Transformation && props.contains_key(&negate) && !props.contains_key(&predicate) {
        let message = format!(
            "Config '{negate}' was provided but there is no config '{predicate}' defining a predicate to be negated."
        );
        type_key = type_key.validator(Validator::Fails(Box::new(JavaError::config(message))));
    }
    let installed = props.get(&ty).and_then(|class| plugins::find(kind, class)).map(|plugin| plugin.version());
    let doc = format!("Version of the '{alias}' {noun}.");
    let version_key = ConfigKey::optional(&version, ConfigType::String, installed, Importance::High, &doc)
        .in_group(group, 1, Width::Long, &format!("{interface} version for {alias}"))
        .recommend(installed.map(str::to_owned).into_iter().collect());
    [type_key.validator(Validator::Plugin(kind)), version_key]
}

/// Adds `predicate` and `negate` to a transform's settings.
fn with_condition(kind: PluginKind, mut def: ConfigDef) -> ConfigDef {
    if kind == PluginKind::Transformation {
        let doc = "The alias of the predicate that selects the records.";
        def.define(ConfigKey::optional("predicate", ConfigType::String, None, Importance::Medium, doc));
        let doc = "Whether to invert the predicate.";
        def.define(ConfigKey::optional("negate", ConfigType::Boolean, Some("false"), Importance::Medium, doc));
    }
    def
}

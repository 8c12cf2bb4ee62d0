//! The transforms of one task, in order.

use super::{Predicate, Transform};
use crate::config::{Props, with_prefix};
use crate::data::ConnectRecord;
use crate::error::{Result, wrapped};
use crate::plugins::{self, Plugin, PluginKind};
use ottla_client::JavaError;

/// A configured transform with its optional predicate.
#[derive(Clone, Debug)]
pub struct TransformationStage {
    alias: String,
    plugin: Plugin,
    transform: Transform,
    /// The predicate, and the result for which the transform is applied.
    condition: Option<(Predicate, bool)>,
}

impl TransformationStage {
    fn new(connector: &Props, alias: &str) -> Result<TransformationStage> {
        let (plugin, props) = load(connector, PluginKind::Transformation, &format!("transforms.{alias}."))?;
        let transform = Transform::new(&plugin, &props)?;
        let mut condition = None;
        if let Some(name) = props.get("predicate") {
            let prefix = format!("predicates.{name}.");
            if !aliases(connector, "predicates").contains(name) {
                return Err(wrapped(JavaError::config(format!("Unknown configuration '{prefix}plugin.version'"))));
            }
            let (plugin, settings) = load(connector, PluginKind::Predicate, &prefix)?;
            let negate = props.get("negate").is_some_and(|negate| negate.eq_ignore_ascii_case("true"));
            condition = Some((Predicate::new(&plugin, &settings)?, !negate));
        }
        Ok(TransformationStage { alias: alias.to_owned(), plugin, transform, condition })
    }

    /// The name in the connector's `transforms`.
    pub fn alias(&self) -> &str {
        &self.alias
    }

    /// The transform's class.
    pub fn plugin(&self) -> &Plugin {
        &self.plugin
    }

    /// Whether the predicate lets the transform see this record. True if there is no predicate.
    pub fn applies_to(&self, record: &ConnectRecord) -> bool {
        // `apply` reports a predicate's failure.
        self.test(record).unwrap_or(true)
    }

    fn test(&self, record: &ConnectRecord) -> Result<bool> {
        self.condition.as_ref().map_or(Ok(true), |(predicate, expected)| Ok(predicate.test(record)? == *expected))
    }

    /// Returns the transformed record, or `None` if the record is dropped.
    ///
    /// # Errors
    /// The transform's exception.
    pub fn apply(&self, record: ConnectRecord) -> Result<Option<ConnectRecord>> {
        if self.test(&record)? { self.transform.apply(record) } else { Ok(Some(record)) }
    }
}

/// The transforms of a connector. The task applies the [stages](TransformationChain::stages) one by one, so that it sees each
/// output and knows which stage failed.
#[derive(Clone, Debug, Default)]
pub struct TransformationChain {
    stages: Vec<TransformationStage>,
}

impl TransformationChain {
    /// Configures the `transforms` of a connector's configuration (`ConnectorConfig.transformationStages`).
    ///
    /// # Errors
    /// A `ConnectException` around the plugin's own exception, as in the trace of a task that cannot start.
    pub fn new(connector: &Props) -> Result<TransformationChain> {
        let stage = |alias: &String| TransformationStage::new(connector, alias).map_err(wrapped);
        Ok(TransformationChain { stages: aliases(connector, "transforms").iter().map(stage).collect::<Result<_>>()? })
    }

    /// The stages, in order.
    pub fn stages(&self) -> &[TransformationStage] {
        &self.stages
    }
}

/// The distinct items of `transforms` or `predicates`.
pub(super) fn aliases(connector: &Props, name: &str) -> Vec<String> {
    let text = connector.get(name).map(|text| text.trim()).filter(|text| !text.is_empty());
    let mut seen = std::collections::BTreeSet::new();
    let items = text.into_iter().flat_map(|text| text.split(',')).map(str::trim);
    items.filter(|item| seen.insert(*item)).map(str::to_owned).collect()
}

/// The plugin that `PREFIX.type` names, and its settings.
fn load(connector: &Props, kind: PluginKind, prefix: &str) -> Result<(Plugin, Props)> {
    let props = with_prefix(connector, prefix);
    let class = props.get("type").map_or("null", String::as_str);
    Ok((plugins::load(kind, &format!("{prefix}type"), class)?, props))
}

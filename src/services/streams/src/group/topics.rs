//! The parts of a topology that both protocols need: the sub-topologies that have tasks, and the configs of internal topics.

use super::GroupConfig;
use crate::topology::{InternalTopic, Subtopology, Topology};
use std::collections::BTreeMap;

/// The default of `windowstore.changelog.additional.retention.ms`, which the topology has already added to `retention.ms`.
const DEFAULT_ADDITIONAL_RETENTION_MS: i64 = 86_400_000;

/// The sub-topologies whose tasks the group assigns. Every instance runs the global ones by itself.
pub(super) fn task_subtopologies(topology: &Topology) -> impl Iterator<Item = &Subtopology> {
    topology.subtopologies().iter().filter(|subtopology| !subtopology.is_global)
}

/// The configs that an internal topic is created with. The `topic.` properties override the defaults, but not the retention of
/// a window store's changelog.
pub(super) fn configs(topic: &InternalTopic, config: &GroupConfig) -> BTreeMap<String, String> {
    let mut configs: BTreeMap<String, String> = topic.configs.iter().cloned().collect();
    let window_retention_ms = configs.get("retention.ms").and_then(|ms| ms.parse::<i64>().ok()).filter(|ms| *ms >= 0);
    configs.extend(config.topic_configs.clone());
    if let Some(ms) = window_retention_ms {
        let ms =
            (ms - DEFAULT_ADDITIONAL_RETENTION_MS).saturating_add(config.windowstore_changelog_additional_retention_ms);
        configs.insert("retention.ms".to_owned(), ms.to_string());
    }
    configs
}

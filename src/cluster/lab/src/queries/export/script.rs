//! Generates `load.sh`: the functions from the `load.sh` next to this file, followed by the calls for one lab.
//! User-supplied names and values appear only as quoted arguments, or in here-documents of `key=value` lines and
//! numbers.

use super::{
    brokers::{Node, broker_ids},
    readme::Differences,
    records::Replica,
    text,
    topics::Topic,
    upgrade::{Scope, upgrade},
};
use crate::{lab::Lab, machines::NodeKind, messages::msg};
use ottla_broker::{GroupKind, GroupView};
use ottla_collections::OrderedMap;
use ottla_controller::{MetadataImage, image::ConfigResource};
use ottla_text::shell::quoted;
use std::fmt::Write as _;

/// The script's function definitions.
const HEAD: &str = include_str!("load.sh");
/// Topic configs that could reject or delete records during loading. They are set afterwards.
const DEFERRED_CONFIGS: &[&str] = &[
    "cleanup.policy",
    "max.compaction.lag.ms",
    "message.timestamp.after.max.ms",
    "message.timestamp.before.max.ms",
    "message.timestamp.type",
    "min.insync.replicas",
    "retention.bytes",
    "retention.ms",
];
/// Kafka's default `max.message.bytes`. A smaller limit is set after loading.
const DEFAULT_MAX_MESSAGE_BYTES: u64 = 1_048_588;

pub(super) fn write(
    lab: &Lab,
    image: &MetadataImage,
    nodes: &[Node],
    topics: &[Topic],
    differences: &mut Differences,
) -> String {
    let ids: Vec<String> = broker_ids(nodes).iter().map(i32::to_string).collect();
    let port = nodes.iter().find_map(|node| node.broker).unwrap_or(lab.config().base_port);
    let head = HEAD.replace("localhost:9092", &format!("localhost:{port}"));
    let mut out = format!("{head}\nmeet {}\n", ids.join(" "));
    let names: String = topics.iter().map(|topic| format!("{}\n", topic.name)).collect();
    write_heredoc(&mut out, "absent", &names);
    out.push('\n');
    topics.iter().for_each(|topic| create(&mut out, topic, differences));
    records(&mut out, lab, topics);
    out.push('\n');
    for topic in topics {
        let deferred = topic.settings.iter().filter(|(key, value)| !is_set_at_creation(key, value));
        settings(&mut out, &format!("settings --entity-type topics --entity-name {}", quoted(&topic.name)), deferred);
    }
    write_dynamic_configs(&mut out, lab, image, differences);
    quotas(&mut out, image, differences);
    groups(&mut out, lab, topics, differences);
    if has_unread_groups(lab, image) {
        differences.add_loss(msg!(export_coordinator_down).to_owned());
    }
    if topics.iter().any(|topic| lab.activity.record_format(&topic.name).is_some()) {
        differences.add(msg!(export_streams_state).to_owned());
    }
    _ = writeln!(out, "\necho\nsed -n '/^{}/,$p' README.txt", super::readme::DIFFERENCES);
    out
}

/// Writes a command with a here-document. No line can match the delimiter: each contains `=` or a comma, or is a topic
/// name, which has no spaces.
fn write_heredoc(out: &mut String, command: &str, lines: &str) {
    if !lines.is_empty() {
        _ = write!(out, "{command} <<'THE END'\n{lines}THE END\n");
    }
}

fn is_set_at_creation(key: &str, value: &str) -> bool {
    let is_small =
        key == "max.message.bytes" && value.trim().parse().is_ok_and(|bytes: u64| bytes < DEFAULT_MAX_MESSAGE_BYTES);
    // `kafka-topics` splits at `=` and trims the value.
    let is_plain = !value.is_empty() && !value.contains('=') && value.trim() == value;
    is_plain && !is_small && !DEFERRED_CONFIGS.contains(&key)
}

fn create(out: &mut String, topic: &Topic, differences: &mut Differences) {
    let replicas = |ids: &[i32]| ids.iter().map(i32::to_string).collect::<Vec<_>>().join(":");
    let placement: Vec<String> = topic.partitions.iter().map(|partition| replicas(&partition.replicas)).collect();
    let replica_counts = || topic.partitions.iter().map(|partition| partition.replicas.len());
    if replica_counts().min() != replica_counts().max() {
        let fewest = replica_counts().min().unwrap_or_default();
        differences.add(msg!(export_replication_factor, topic = topic.name, fewest));
    }
    _ = write!(out, "topic {} {}", quoted(&topic.name), placement.join(","));
    for (key, value) in topic.settings.iter().filter(|(key, value)| is_set_at_creation(key, value)) {
        _ = write!(out, " --config {}", quoted(&format!("{key}={value}")));
    }
    out.push('\n');
}

fn records(out: &mut String, lab: &Lab, topics: &[Topic]) {
    let exported = || topics.iter().flat_map(|topic| &topic.partitions).map(|partition| &partition.exported);
    if exported().any(|exported| exported.count > 0) {
        let now = lab.world().wall_ms(lab.cluster().laptop());
        let retained_until = exported().filter_map(|exported| exported.retained_until).min().unwrap_or(i64::MAX);
        let newest = exported().filter_map(|exported| exported.max_timestamp).max().unwrap_or(now);
        _ = writeln!(out, "records {now} {retained_until} {newest}");
    }
}

fn settings<'a>(out: &mut String, command: &str, settings: impl Iterator<Item = (&'a String, &'a String)>) {
    let lines: String = settings.map(|(key, value)| format!("{key}={}\n", text::property(value))).collect();
    write_heredoc(out, command, &lines);
}

/// Writes the dynamic configs of brokers, groups and client metrics.
fn write_dynamic_configs(out: &mut String, lab: &Lab, image: &MetadataImage, differences: &mut Differences) {
    for resource in image.configured_resources() {
        let command = match resource {
            ConfigResource::Topic(_) => continue,
            ConfigResource::DefaultBroker => "broker_settings --entity-type brokers --entity-default".to_owned(),
            ConfigResource::Broker(id) => format!("broker_settings --entity-type brokers --entity-name {id}"),
            ConfigResource::Other(kind @ (16 | 32), name) if !name.contains('\0') => {
                let kind = if *kind == 16 { "client-metrics" } else { "groups" };
                format!("settings --entity-type {kind} --entity-name {}", quoted(name))
            }
            ConfigResource::Other(_, name) => {
                differences.add(msg!(export_configs_skipped, name = format_args!("{name:?}")));
                continue;
            }
        };
        let configs = image.configs(resource).cloned().unwrap_or_default();
        let configs = match resource {
            ConfigResource::DefaultBroker => {
                upgrade(lab.cluster().version(), Scope::Dynamic(None), &configs, differences)
            }
            ConfigResource::Broker(id) => {
                upgrade(lab.cluster().version(), Scope::Dynamic(Some(*id)), &configs, differences)
            }
            _ => configs,
        };
        settings(out, &command, configs.iter().filter(|(key, value)| !is_preset(resource, key, value)));
    }
    if !image.credentials().is_empty() {
        differences.add(msg!(export_scram_skipped).to_owned());
    }
}

/// Whether a new cluster already has this config. Kafka sets it when eligible leader replicas are enabled.
fn is_preset(resource: &ConfigResource, key: &str, value: &str) -> bool {
    (resource, key, value) == (&ConfigResource::DefaultBroker, "min.insync.replicas", "1")
}

fn quotas(out: &mut String, image: &MetadataImage, differences: &mut Differences) {
    for (entity, values) in image.quotas() {
        let mut command = "settings".to_owned();
        for (kind, name) in entity {
            let kind = match kind.as_str() {
                "user" => "users",
                "client-id" => "clients",
                _ => "ips",
            };
            let name = name.as_ref().map(|name| format!("--entity-name {}", quoted(name)));
            _ = write!(command, " --entity-type {kind} {}", name.unwrap_or_else(|| "--entity-default".to_owned()));
        }
        if command.contains('\0') {
            differences.add(msg!(export_quotas_skipped, entity = format_args!("{entity:?}")));
            continue;
        }
        let lines: String = values.iter().map(|(key, bits)| format!("{key}={}\n", f64::from_bits(*bits))).collect();
        write_heredoc(out, &command, &lines);
    }
}

/// Whether a partition of `__consumer_offsets` may have groups, but has no running coordinator to report them.
fn has_unread_groups(lab: &Lab, image: &MetadataImage) -> bool {
    const OFFSETS: &str = "__consumer_offsets";
    let mut partitions =
        image.topics_by_name().filter(|topic| topic.name == OFFSETS).flat_map(|topic| &topic.partitions);
    partitions.any(|(&index, state)| {
        let leader = lab.cluster().broker(lab.world(), state.leader);
        leader.is_none_or(|broker| broker.replica_marks(OFFSETS, index).is_none())
            && Replica::find(lab, image, OFFSETS, index, state).is_none_or(|replica| !replica.is_empty())
    })
}

/// Writes the committed offsets, translated so that they point to the same records.
fn groups(out: &mut String, lab: &Lab, topics: &[Topic], differences: &mut Differences) {
    let brokers = lab.cluster().ids(NodeKind::Broker).filter_map(|id| lab.cluster().broker(lab.world(), id));
    let groups: OrderedMap<String, GroupView> =
        brokers.flat_map(|broker| broker.view().groups).map(|group| (group.group_id.clone(), group)).collect();
    let exported = |topic: &str, partition: i32| {
        let topic = topics.iter().find(|candidate| candidate.name == topic)?;
        Some(&topic.partitions.get(usize::try_from(partition).ok()?)?.exported)
    };
    for (name, group) in groups {
        if group.kind == GroupKind::Share {
            differences.add_loss(msg!(export_share_group_skipped, name = format_args!("{name:?}")));
            continue;
        }
        if name.contains('\0') {
            differences.add_loss(msg!(export_group_skipped, name = format_args!("{name:?}")));
            continue;
        }
        if group.kind == GroupKind::Streams {
            differences.add(msg!(export_streams_group, name = format_args!("{name:?}")));
        }
        let line = |((topic, partition), offset): (&(String, i32), &i64)| {
            Some(format!("{topic},{partition},{}\n", exported(topic, *partition)?.exported_offset(*offset)))
        };
        write_heredoc(
            out,
            &format!("committed {}", quoted(&name)),
            &group.offsets.iter().filter_map(line).collect::<String>(),
        );
    }
}

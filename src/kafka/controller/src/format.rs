//! Formats a log directory like `kafka-storage format` (`Formatter`): writes `meta.properties` and a bootstrap snapshot with
//! the initial feature levels.
//!
//! Brokers and controllers format their directory only on their first start. The first active controller reads the snapshot.

use crate::controller::FEATURES;
use crate::record::{FeatureLevel, MetadataRecord, SnapshotContent, read_snapshot, write_snapshot};
use ottla_wire::Uuid;
use ottla_wire::java::uuid_text;
use ottla_world::{Context, Disk, DiskError};

/// The file name of the bootstrap snapshot.
const BOOTSTRAP_FILE: &str = "bootstrap.checkpoint";

/// Formats a node's log directory, such as `node-1`, and returns the new directory ID.
///
/// # Errors
/// A disk write fails.
pub fn format_directory(
    cx: &mut Context<'_>,
    log_dir: &str,
    node_id: i32,
    cluster_id: &str,
) -> Result<Uuid, DiskError> {
    let id = Uuid::from_bytes(cx.rng().uuid_bytes());
    let meta = format!("#\nnode.id={node_id}\ndirectory.id={}\nversion=1\ncluster.id={cluster_id}\n", uuid_text(id));
    let content = SnapshotContent { last_contained_ms: 0, records: default_features() };
    let snapshot = write_snapshot(&content, 0, cx.wall_ms());
    cx.disk().replace(&format!("{log_dir}/{BOOTSTRAP_FILE}"), &snapshot)?;
    cx.disk().replace(&format!("{log_dir}/meta.properties"), meta.as_bytes())?;
    Ok(id)
}

/// Reads a new cluster's bootstrap records, falling back to the default features (`BootstrapDirectory.read`).
pub(crate) fn read_bootstrap(disk: &Disk, log_dir: &str) -> Vec<MetadataRecord> {
    let stored = disk.read_all(&format!("{log_dir}/{BOOTSTRAP_FILE}")).and_then(|file| read_snapshot(file).ok());
    let records = stored.map(|content| content.records).filter(|records| !records.is_empty());
    records.unwrap_or_else(default_features)
}

fn default_features() -> Vec<MetadataRecord> {
    let order = ["metadata.version", "eligible.leader.replicas.version", "group.version", "share.version"];
    let order = order.into_iter().chain(["streams.version", "transaction.version"]);
    let level = |name: &str| {
        let (_, _, _, default) = FEATURES.iter().find(|feature| feature.0 == name)?;
        Some(MetadataRecord::FeatureLevel(FeatureLevel { name: name.to_owned(), feature_level: *default }))
    };
    order.filter_map(level).collect()
}

//! What a broker reads from its log directory when it starts.

use crate::BrokerConfig;
use ottla_controller::format_directory;
use ottla_wire::{Uuid, java};
use ottla_world::Context;

/// Parses the broker epoch from the clean shutdown marker.
pub(crate) fn parse_shutdown_epoch(text: &[u8]) -> Option<i64> {
    let text = std::str::from_utf8(text).ok()?;
    text.rsplit_once(':')?.1.trim_end_matches('}').trim().parse().ok()
}

/// Reads the log directory's ID from `meta.properties`, creating that file on the first start. In ZooKeeper mode, returns a
/// random ID.
pub(crate) fn directory_id(cx: &mut Context<'_>, config: &BrokerConfig) -> Uuid {
    let path = format!("{}/meta.properties", config.log_dir);
    let text = cx.disk().read_all(&path).unwrap_or_default();
    if config.version.has_zookeeper() {
        if text.is_empty() {
            let meta = format!("#\nbroker.id={}\nversion=0\ncluster.id={}\n", config.node_id, config.cluster_id);
            drop(cx.disk().replace(&path, meta.as_bytes()));
        }
        // Log directories have no IDs in ZooKeeper mode.
        return Uuid::from_bytes(cx.rng().uuid_bytes());
    }
    let stored_id = std::str::from_utf8(&text).ok().and_then(|text| {
        let line = text.lines().find_map(|line| line.strip_prefix("directory.id="))?;
        java::uuid_from_text(line).ok()
    });
    stored_id.unwrap_or_else(|| match format_directory(cx, &config.log_dir, config.node_id, &config.cluster_id) {
        Ok(id) => id,
        // Disk errors are left to `halt_on_disk_error`.
        Err(_) => Uuid::from_bytes(cx.rng().uuid_bytes()),
    })
}

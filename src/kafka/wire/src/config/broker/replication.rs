//! Broker configs for replication.

use super::key;
use crate::config::{ConfigKey, ConfigType, Importance, UpdateMode, Validator};
use ConfigType::{Int, Long, String as Text};
use Importance::{High, Low, Medium};
use UpdateMode::{ClusterWide, ReadOnly};
use Validator::{Any, AtLeast};

#[rustfmt::skip]
pub(super) const REPLICATION: &[ConfigKey] = &[
    key("follower.replication.throttled.rate", Long, None, AtLeast(0), Medium, ClusterWide,
        "The inbound limit for throttled replicas, in bytes per second; can only be set dynamically.").internal(),
    key("leader.replication.throttled.rate", Long, None, AtLeast(0), Medium, ClusterWide,
        "The outbound limit for throttled replicas, in bytes per second; can only be set dynamically.").internal(),
    key("num.replica.fetchers", Int, Some("1"), AtLeast(1), High, ClusterWide,
        "The number of replica fetcher threads per source broker."),
    key("replica.alter.log.dirs.io.max.bytes.per.second", Long, None, AtLeast(0), Medium, ClusterWide,
        "The rate limit for moving replicas between log directories; can only be set dynamically.").internal(),
    key("replica.fetch.backoff.ms", Int, Some("1000"), AtLeast(0), Medium, ReadOnly,
        "How long a follower waits after an error before it fetches again."),
    key("replica.fetch.max.bytes", Int, Some("1048576"), AtLeast(0), Medium, ReadOnly,
        "The soft limit on the data per partition in a follower's fetch."),
    key("replica.fetch.min.bytes", Int, Some("1"), Any, High, ReadOnly,
        "The minimum amount of data that a follower's fetch waits for."),
    key("replica.fetch.response.max.bytes", Int, Some("10485760"), AtLeast(0), Medium, ReadOnly,
        "The soft limit on the total size of a follower's fetch response."),
    key("replica.fetch.wait.max.ms", Int, Some("500"), Any, High, ReadOnly,
        "How long a follower's fetch waits for new data."),
    key("replica.high.watermark.checkpoint.interval.ms", Long, Some("5000"), Any, High, ReadOnly,
        "How often high watermarks are checkpointed to disk."),
    key("replica.lag.time.max.ms", Long, Some("30000"), Any, High, ReadOnly,
        "How long a follower can go without catching up before it is removed from the ISR."),
    key("replica.selector.class", Text, None, Any, Medium, ReadOnly,
        "The class that chooses which replica a consumer reads from."),
    key("replica.socket.receive.buffer.bytes", Int, Some("65536"), Any, High, ReadOnly,
        "The socket receive buffer size for replication."),
    key("replica.socket.timeout.ms", Int, Some("30000"), Any, High, ReadOnly,
        "How long a follower waits for the leader's response."),
    key("replication.quota.window.num", Int, Some("11"), AtLeast(1), Low, ReadOnly,
        "The number of sample windows for replication quotas."),
    key("replication.quota.window.size.seconds", Int, Some("1"), AtLeast(1), Low, ReadOnly,
        "The length of each quota sample window."),
];

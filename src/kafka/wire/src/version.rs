//! The Kafka version of a cluster. Differences between versions belong in per-version tables, and are never derived from the
//! version string.

use crate::catalog::msg;
use std::{fmt, str::FromStr};

/// An Apache Kafka release, by major and minor version.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum KafkaVersion {
    /// 2.8, with ZooKeeper.
    V2_8,
    /// 3.9, with ZooKeeper.
    V3_9,
    /// 4.3, with KRaft.
    #[default]
    V4_3,
}

/// The error for an unsupported Kafka version.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", msg!(unsupported_version))]
pub struct UnknownVersion;

impl KafkaVersion {
    /// All versions, oldest first.
    pub const ALL: [KafkaVersion; 3] = [KafkaVersion::V2_8, KafkaVersion::V3_9, KafkaVersion::V4_3];

    /// The version string, such as `2.8`.
    pub const fn as_str(self) -> &'static str {
        match self {
            KafkaVersion::V2_8 => "2.8",
            KafkaVersion::V3_9 => "3.9",
            KafkaVersion::V4_3 => "4.3",
        }
    }

    /// Whether the cluster stores its metadata in ZooKeeper rather than in a KRaft quorum.
    pub const fn has_zookeeper(self) -> bool {
        !matches!(self, KafkaVersion::V4_3)
    }
}

impl fmt::Display for KafkaVersion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl FromStr for KafkaVersion {
    type Err = UnknownVersion;

    fn from_str(text: &str) -> Result<KafkaVersion, UnknownVersion> {
        KafkaVersion::ALL.into_iter().find(|version| version.as_str() == text).ok_or(UnknownVersion)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn version_strings_round_trip() {
        for version in KafkaVersion::ALL {
            assert_eq!(version.to_string().parse(), Ok(version));
        }
        assert_eq!("2.7".parse::<KafkaVersion>(), Err(UnknownVersion));
        assert_eq!(KafkaVersion::ALL.map(KafkaVersion::has_zookeeper), [true, true, false]);
        assert_eq!(KafkaVersion::default(), KafkaVersion::V4_3);
    }
}

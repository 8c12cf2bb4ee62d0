//! Which Kafka a cluster is. Serves whoever has to know what a version speaks, offers or calls something; invariant: what differs between
//! versions stands in tables by version, never in the version's name.

use crate::catalog::msg;
use std::{fmt, str::FromStr};

/// A version of Apache Kafka, by the number that people say.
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

/// A version that is not here.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", msg!(unsupported_version))]
pub struct UnknownVersion;

impl KafkaVersion {
    /// All versions, oldest first.
    pub const ALL: [KafkaVersion; 3] = [KafkaVersion::V2_8, KafkaVersion::V3_9, KafkaVersion::V4_3];

    /// Such as `2.8`.
    pub const fn as_str(self) -> &'static str {
        match self {
            KafkaVersion::V2_8 => "2.8",
            KafkaVersion::V3_9 => "3.9",
            KafkaVersion::V4_3 => "4.3",
        }
    }

    /// Whether its brokers keep their metadata in ZooKeeper; the others have a quorum of controllers.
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
    fn names_lead_back() {
        for version in KafkaVersion::ALL {
            assert_eq!(version.to_string().parse(), Ok(version));
        }
        assert_eq!("2.7".parse::<KafkaVersion>(), Err(UnknownVersion));
        assert_eq!(KafkaVersion::ALL.map(KafkaVersion::has_zookeeper), [true, true, false]);
        assert_eq!(KafkaVersion::default(), KafkaVersion::V4_3);
    }
}

//! The JVM environment of a Java client.

use bytes::Bytes;
use ottla_wire::KafkaVersion;
use ottla_world::Resolver;

/// The environment of a Java client: name resolution, and the files and JVM options for its security settings.
pub trait Jvm {
    /// Resolves the host names in `bootstrap.servers`.
    fn resolver(&self) -> Resolver<'_>;

    /// Reads a key store, trust store or JAAS file. A relative path starts at the working directory.
    fn read_bytes(&self, _path: &str) -> Option<Bytes> {
        None
    }

    /// The JVM's options, which Kafka's scripts take from `KAFKA_OPTS`.
    fn jvm_options(&self) -> &str {
        ""
    }

    /// The version of the client library.
    fn client_version(&self) -> KafkaVersion {
        KafkaVersion::V4_3
    }
}

/// A JVM without files or options.
impl Jvm for Resolver<'_> {
    fn resolver(&self) -> Resolver<'_> {
        *self
    }
}

//! The values in `__consumer_offsets` that consist of the same structs as the messages.

use super::{Assignment, Endpoint, KeyValue, Topology, VERSION};
use crate::{
    frame::fields::{WireFormat, define_messages},
    schema::{Cursor, SchemaError},
};
use bytes::BytesMut;

define_messages! {
    /// A member's description of itself (`StreamsGroupMemberMetadataValue`).
    MemberMetadata {
        /// The `group.instance.id`.
        instance_id: Option<String>,
        /// The `client.rack`.
        rack_id: Option<String>,
        /// The `client.id`.
        client_id: String,
        /// The client's address.
        client_host: String,
        /// The time that the member has to revoke tasks.
        rebalance_timeout_ms: i32,
        /// The epoch of the member's topology.
        topology_epoch: i32,
        /// The ID that all stream threads of an instance share.
        process_id: String,
        /// The instance's `application.server`.
        user_endpoint: Option<Endpoint>,
        /// The instance's `client.tag.` configs.
        client_tags: Vec<KeyValue>,
    }
}

macro_rules! define_values {
    ($($name:ident)*) => {$(
        impl $name {
            /// Encodes the part of a record's value that follows the version.
            pub fn encode(&self, out: &mut BytesMut) {
                self.write(out, VERSION);
            }

            /// Decodes the part of a record's value that follows the version.
            ///
            /// # Errors
            /// [`SchemaError`] if the bytes are malformed.
            pub fn decode(bytes: &[u8]) -> Result<$name, SchemaError> {
                $name::read(&mut Cursor { rest: bytes }, VERSION)
            }
        }
    )*};
}

define_values!(Assignment MemberMetadata Topology);

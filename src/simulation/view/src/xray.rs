//! Views of command traces (X-ray): the requests that a command sent and the changes that it caused.

use serde::{Deserialize, Serialize};

/// A typed line that has a trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CommandMark {
    /// The zero-based terminal index.
    pub terminal: u32,
    /// The number of the typed line that starts the command.
    pub line: u64,
}

/// A command's trace.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct XrayView {
    /// The number of the typed line that starts the command.
    pub line: u64,
    /// The zero-based terminal index.
    pub terminal: u32,
    /// The command as typed.
    pub text: String,
    /// When it started, in microseconds of virtual time.
    pub at_us: u64,
    /// When the prompt returned.
    pub ended_us: Option<u64>,
    /// Its programs' requests and responses, in request order.
    pub exchanges: Vec<ExchangeRow>,
    /// The number of omitted exchanges. They precede the last ones in the list.
    pub left_out: u32,
    /// Whether the frames' details were evicted to make room for newer commands.
    pub forgotten: bool,
    /// The changes to the cluster between the command's start and its end, or now if it is still running.
    pub changes: Vec<ChangeRow>,
    /// The changes between its end and the next command.
    pub later: Vec<ChangeRow>,
    /// The equivalent in another tool: that tool's name and the command.
    pub other_tool: Option<(String, String)>,
}

/// A request and its response.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExchangeRow {
    /// Its number within the command, from 0.
    pub number: u32,
    /// When the request was sent, in microseconds of virtual time.
    pub at_us: u64,
    /// The node it was sent to.
    pub node: i32,
    /// The API's name, such as `Metadata`, or a name such as `TLS ClientHello` for a frame that is not a Kafka request.
    pub api: String,
    /// The API version, or [`ExchangeRow::NO_VERSION`].
    pub version: i16,
    /// The request's size in bytes.
    pub request_bytes: u32,
    /// The response's arrival time and size.
    pub answer: Option<(u64, u32)>,
    /// The names of the errors in the response.
    pub errors: Vec<String>,
}

impl ExchangeRow {
    /// The version of a frame that is not a Kafka request: part of a TLS handshake.
    pub const NO_VERSION: i16 = -1;

    /// Whether it is part of a TLS handshake.
    pub fn is_tls_handshake(&self) -> bool {
        self.version == Self::NO_VERSION && self.api.starts_with("TLS")
    }
}

/// The subject of a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ChangeKind {
    /// Whether a broker is fenced.
    Broker,
    /// A topic's partition count.
    Topic,
    /// A partition's replicas.
    Replicas,
    /// A partition's leader.
    Leader,
    /// A partition's in-sync replicas.
    Isr,
    /// A topic, broker or group configuration.
    Config,
    /// A feature's level.
    Feature,
    /// A group's state and member count.
    Group,
    /// A group's committed offset for a partition.
    Committed,
    /// A partition's log start offset.
    LogStart,
    /// A partition's log end offset.
    LogEnd,
    /// An ACL.
    Acl,
    /// A user's SCRAM credential.
    Credential,
}

/// A difference between two snapshots of the cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeRow {
    /// What changed.
    pub what: ChangeKind,
    /// The name of what changed, such as `orders-0`.
    pub name: String,
    /// The old value; `None` if it did not exist.
    pub before: Option<String>,
    /// The new value; `None` if it was removed.
    pub after: Option<String>,
}

/// A decoded request and its response.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpenedExchange {
    /// The number of the typed line that starts the command.
    pub line: u64,
    /// Its number within the command.
    pub number: u32,
    /// The request.
    pub request: OpenedFrame,
    /// The response, if any.
    pub answer: Option<OpenedFrame>,
}

/// A decoded frame.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpenedFrame {
    /// Its size in bytes.
    pub size: u32,
    /// Its first bytes in hexadecimal, two digits per byte.
    pub hex: String,
    /// Its fields.
    pub fields: Vec<FieldRow>,
    /// Why decoding is incomplete, if it is.
    pub problem: Option<String>,
}

/// A field of a frame.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FieldRow {
    /// Its name in Kafka's protocol guide, or its index in an array.
    pub name: String,
    /// Its value; empty if it has nested `fields`.
    pub value: String,
    /// The offset of its first byte.
    pub start: u32,
    /// The offset just past its last byte.
    pub end: u32,
    /// Its nested fields.
    #[serde(default)]
    pub fields: Vec<FieldRow>,
}

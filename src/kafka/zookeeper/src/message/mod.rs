//! The messages of ZooKeeper's client protocol.
//!
//! A request has an ID (`xid`), an opcode and a body. Its response has the same `xid`, the server's last zxid, and an error or
//! a result.

mod answer;
mod connect;
mod op;
mod request;
mod watch;

pub use answer::Answer;
pub use connect::{ConnectRequest, ConnectResponse};
pub use op::{CreateMode, Op};
pub use request::{Request, Watched, WatcherKind};
pub use watch::{EventKind, WatchedEvent};

use crate::ZkError;
use crate::jute::{Malformed, Reader, Record, Writer};
use bytes::Bytes;

/// The xid of a watch notification.
pub const NOTIFICATION_XID: i32 = -1;
/// The xid of a ping.
pub const PING_XID: i32 = -2;
/// The xid of an Auth request.
pub const AUTH_XID: i32 = -4;
/// The xid of a SetWatches request, which restores watches after reconnecting.
pub const SET_WATCHES_XID: i32 = -8;

/// The header of a response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplyHeader {
    /// The request's xid.
    pub xid: i32,
    /// The last transaction the server has applied.
    pub zxid: i64,
    /// The error code, or 0 on success.
    pub err: i32,
}

impl Record for ReplyHeader {
    fn write(&self, to: &mut Writer) {
        to.int(self.xid).long(self.zxid).int(self.err);
    }

    fn read(from: &mut Reader) -> Result<ReplyHeader, Malformed> {
        Ok(ReplyHeader { xid: from.int()?, zxid: from.long()?, err: from.int()? })
    }
}

/// Encodes a request.
pub fn request_frame(xid: i32, request: &Request) -> Bytes {
    let mut writer = Writer::default();
    writer.int(xid).int(request.op().code());
    request.write(&mut writer);
    writer.finish()
}

/// Encodes a response.
pub fn answer_frame(xid: i32, zxid: i64, answer: &Result<Answer, ZkError>) -> Bytes {
    let mut writer = Writer::default();
    ReplyHeader { xid, zxid, err: answer.as_ref().map_or_else(|error| error.code(), |_| 0) }.write(&mut writer);
    if let Ok(answer) = answer {
        answer.write(&mut writer);
    }
    writer.finish()
}

/// Encodes a watch notification.
pub fn event_frame(event: &WatchedEvent) -> Bytes {
    let mut writer = Writer::default();
    ReplyHeader { xid: NOTIFICATION_XID, zxid: -1, err: 0 }.write(&mut writer);
    event.write(&mut writer);
    writer.finish()
}

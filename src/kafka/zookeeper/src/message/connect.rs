//! The session handshake, which is the first exchange on a connection.

use crate::jute::{Malformed, Reader, Record, Writer};
use bytes::Bytes;

/// A request to create or resume a session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConnectRequest {
    /// The last zxid that the client has seen. A server that is behind it rejects the connection.
    pub last_zxid: i64,
    /// The requested session timeout in milliseconds.
    pub timeout_ms: i32,
    /// The session ID, or 0 for a new session.
    pub session: i64,
    /// The session password.
    pub password: Bytes,
    /// Whether the client accepts a read-only server. Older clients omit this field.
    pub read_only: Option<bool>,
}

/// The response to a [`ConnectRequest`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConnectResponse {
    /// The negotiated session timeout, or 0 if the session has expired.
    pub timeout_ms: i32,
    /// The session ID, or 0 if the session has expired.
    pub session: i64,
    /// The session password.
    pub password: Bytes,
    /// Whether the server is read-only. Omitted for older clients.
    pub read_only: Option<bool>,
}

impl ConnectResponse {
    /// The response for an expired session.
    pub fn over(read_only: Option<bool>) -> ConnectResponse {
        ConnectResponse { timeout_ms: 0, session: 0, password: Bytes::from_static(&[0; 16]), read_only }
    }
}

fn write_read_only(to: &mut Writer, read_only: Option<bool>) {
    if let Some(read_only) = read_only {
        to.bool(read_only);
    }
}

fn read_read_only(from: &mut Reader) -> Result<Option<bool>, Malformed> {
    if from.left() == 0 { Ok(None) } else { from.bool().map(Some) }
}

impl Record for ConnectRequest {
    fn write(&self, to: &mut Writer) {
        to.int(0).long(self.last_zxid).int(self.timeout_ms).long(self.session).buffer(Some(&self.password));
        write_read_only(to, self.read_only);
    }

    fn read(from: &mut Reader) -> Result<ConnectRequest, Malformed> {
        let _protocol = from.int()?;
        Ok(ConnectRequest {
            last_zxid: from.long()?,
            timeout_ms: from.int()?,
            session: from.long()?,
            password: from.buffer()?.unwrap_or_default(),
            read_only: read_read_only(from)?,
        })
    }
}

impl Record for ConnectResponse {
    fn write(&self, to: &mut Writer) {
        to.int(0).int(self.timeout_ms).long(self.session).buffer(Some(&self.password));
        write_read_only(to, self.read_only);
    }

    fn read(from: &mut Reader) -> Result<ConnectResponse, Malformed> {
        let _protocol = from.int()?;
        Ok(ConnectResponse {
            timeout_ms: from.int()?,
            session: from.long()?,
            password: from.buffer()?.unwrap_or_default(),
            read_only: read_read_only(from)?,
        })
    }
}

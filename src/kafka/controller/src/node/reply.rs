//! Sends controller responses, wrapped in an envelope if the request was forwarded (KIP-590).

use crate::quorum::ReplyTo;
use ottla_wire::messages::EnvelopeResponse;
use ottla_wire::{ErrorCode, ResponseKind, encode_response, fit_response};
use ottla_world::Context;

/// The destination of a response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Reply {
    /// The connection, API version and correlation ID of the outer request.
    pub(super) to: ReplyTo,
    /// The API version and correlation ID of the request inside the envelope, if it was forwarded.
    pub(super) inner: Option<(i16, i32)>,
}

impl Reply {
    /// The API version of the request, or of the inner request if it was forwarded.
    pub(super) fn version(&self) -> i16 {
        self.inner.map_or(self.to.version, |(version, _)| version)
    }

    /// Sends the response, dropping fields that its version does not support.
    pub(super) fn send(&self, cx: &mut Context<'_>, mut response: ResponseKind) {
        fit_response(self.version(), &mut response);
        let frame = match self.inner {
            None => encode_response(self.to.version, self.to.correlation_id, &response),
            Some((version, correlation_id)) => match encode_response(version, correlation_id, &response) {
                Ok(inner) => self.envelope(EnvelopeResponse::default().with_response_data(Some(inner))),
                // Closing the connection instead would make the broker retry forever.
                Err(_) => return self.send_envelope_error(cx, ErrorCode::UnknownServerError),
            },
        };
        self.send_or_close(cx, frame.ok());
    }

    /// Sends an Envelope error. On `NOT_CONTROLLER`, the broker finds the active controller and retries.
    pub(super) fn send_envelope_error(&self, cx: &mut Context<'_>, code: ErrorCode) {
        let frame = self.envelope(EnvelopeResponse::default().with_error_code(code.code()));
        self.send_or_close(cx, frame.ok());
    }

    fn envelope(&self, response: EnvelopeResponse) -> Result<bytes::Bytes, ottla_wire::WireError> {
        encode_response(self.to.version, self.to.correlation_id, &ResponseKind::Envelope(response))
    }

    fn send_or_close(&self, cx: &mut Context<'_>, frame: Option<bytes::Bytes>) {
        match frame {
            Some(frame) => cx.send(self.to.connection, frame),
            None => cx.close(self.to.connection),
        }
    }
}

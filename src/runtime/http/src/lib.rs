//! HTTP messages, with a simulated server, a simulated client and curl. The `socket` feature adds a server on real sockets.
//!
//! One frame of a simulated connection is one whole HTTP/1.1 message. [`scan_request`] finds those messages in the byte stream
//! of a real socket.

#[cfg(feature = "simulation")]
mod advice;
#[cfg(feature = "simulation")]
mod curl;
#[cfg(feature = "simulation")]
mod exchange;
mod message;
mod parse;
#[cfg(feature = "simulation")]
mod server;
#[cfg(feature = "socket")]
pub mod socket;
mod status;
mod url;

#[cfg(feature = "simulation")]
mod messages {
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}

#[cfg(feature = "simulation")]
pub use advice::advise_on_refusal;
#[cfg(feature = "simulation")]
pub use curl::curl;
#[cfg(feature = "simulation")]
pub use exchange::{Exchange, Failure};
pub use message::{Request, Response};
pub use parse::{MAX_BODY_BYTES, MAX_HEAD_BYTES, MAX_HEADERS, ParseError, Scan, scan_request};
#[cfg(feature = "simulation")]
pub use server::{RequestId, Server};
pub use status::reason_phrase;
pub use url::{Address, Url, UrlError, percent_encode};

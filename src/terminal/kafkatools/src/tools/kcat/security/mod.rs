//! librdkafka's TLS and SASL: its properties, and its error messages for a failed login.

mod config;
mod failure;

pub use config::{SecurityError, read_security};
pub use failure::{FailureKind, LoginFailure, describe_failure};

/// A release of librdkafka, with its OpenSSL. Some messages differ between them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Release {
    /// 2.0.2, in kcat.
    Kcat,
    /// 2.16, in `confluent_kafka`.
    Python,
}

//! Request handling shared by brokers and controllers: configs, log levels, and the errors for ACL and SASL requests.
//!
//! Each server responds from its own static configuration and metadata image.

mod configs;
mod loggers;
mod security;
mod tokens;

pub use configs::NodeConfigs;
pub use loggers::{Change, Loggers};
pub use security::{has_authorizer, has_unknown_kind, refusal};
pub use tokens::token_refusal;
pub(crate) use tokens::{NO_TIMESTAMP, can_request_tokens, token_error};

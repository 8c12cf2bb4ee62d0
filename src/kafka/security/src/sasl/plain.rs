//! The PLAIN mechanism (RFC 4616).

use super::{SaslError, ServerLogin, exchange::is_same_secret};
use crate::{RefusalReason, SaslCredentials};

pub(super) fn token(credentials: &SaslCredentials) -> Vec<u8> {
    format!("\0{}\0{}", credentials.username(), credentials.password.0).into_bytes()
}

/// Checks a token, and sets `user` to the name in it.
pub(super) fn verify(token: &[u8], login: &ServerLogin, user: &mut Option<String>) -> Result<(), SaslError> {
    let failed = |reason, why: &str| Err(SaslError { reason, message: Some(format!("Authentication failed: {why}")) });
    let token = String::from_utf8_lossy(token);
    let parts: Vec<&str> = token.splitn(4, '\0').collect();
    let [authorization_id, name, password] = parts[..] else {
        let message = format!("Invalid SASL/PLAIN response: expected 3 tokens, got {}", parts.len());
        return Err(SaslError { reason: RefusalReason::Malformed, message: Some(message) });
    };
    *user = Some(name.to_owned());
    match login.plain_users.get(name) {
        _ if name.is_empty() => failed(RefusalReason::UnknownUser, "username not specified"),
        _ if password.is_empty() => failed(RefusalReason::WrongPassword, "password not specified"),
        None => failed(RefusalReason::UnknownUser, "Invalid username or password"),
        Some(expected) if !is_same_secret(expected.0.as_bytes(), password.as_bytes()) => {
            failed(RefusalReason::WrongPassword, "Invalid username or password")
        }
        Some(_) if !authorization_id.is_empty() && authorization_id != name => Err(SaslError::other_authorization_id()),
        Some(_) => Ok(()),
    }
}

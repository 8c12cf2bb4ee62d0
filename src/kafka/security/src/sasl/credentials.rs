//! Mechanisms, and the credentials of clients and servers.

use crate::messages::msg;
use ottla_wire::scram::{ScramKeys, ScramMechanism};
use std::{
    fmt::{Debug, Formatter, Result},
    sync::{Arc, OnceLock},
};

/// A supported SASL mechanism.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SaslMechanism {
    /// PLAIN, which sends the password.
    Plain,
    /// SCRAM, which proves that the client knows the password.
    Scram(ScramMechanism),
}

impl SaslMechanism {
    /// The value of `sasl.mechanism`.
    pub const fn name(self) -> &'static str {
        match self {
            SaslMechanism::Plain => "PLAIN",
            SaslMechanism::Scram(mechanism) => mechanism.name(),
        }
    }

    /// Looks up a mechanism by its name, which is case-sensitive.
    pub fn from_name(name: &str) -> Option<SaslMechanism> {
        if name == "PLAIN" {
            Some(SaslMechanism::Plain)
        } else {
            ScramMechanism::from_name(name).map(SaslMechanism::Scram)
        }
    }

    /// The message that refuses another mechanism, such as GSSAPI or OAUTHBEARER.
    pub fn unsupported(name: &str) -> String {
        msg!(unsupported_mechanism, mechanism = name).to_string()
    }
}

/// A secret, which `Debug` hides.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct Password(pub String);

impl Debug for Password {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        f.write_str("[hidden]")
    }
}

/// The mechanism, user name and password with which a client logs in.
#[derive(Clone)]
pub struct SaslCredentials {
    mechanism: SaslMechanism,
    username: String,
    pub(super) password: Password,
    /// The result of the first PBKDF2 run. All brokers send the same salt, so later connections reuse it.
    salted: Arc<OnceLock<Salted>>,
}

struct Salted {
    salt: Vec<u8>,
    iterations: u32,
    password: Vec<u8>,
}

impl SaslCredentials {
    /// Creates credentials.
    pub fn new(mechanism: SaslMechanism, username: &str, password: &str) -> SaslCredentials {
        let (username, password) = (username.to_owned(), Password(password.to_owned()));
        SaslCredentials { mechanism, username, password, salted: Arc::default() }
    }

    /// The mechanism.
    pub fn mechanism(&self) -> SaslMechanism {
        self.mechanism
    }

    /// The user name.
    pub fn username(&self) -> &str {
        &self.username
    }

    pub(super) fn salted_password(&self, mechanism: ScramMechanism, salt: &[u8], iterations: u32) -> Vec<u8> {
        let compute = || mechanism.salted_password(self.password.0.as_bytes(), salt, iterations);
        let cached = self.salted.get_or_init(|| Salted { salt: salt.to_vec(), iterations, password: compute() });
        if cached.salt == salt && cached.iterations == iterations { cached.password.clone() } else { compute() }
    }
}

impl PartialEq for SaslCredentials {
    fn eq(&self, other: &SaslCredentials) -> bool {
        (self.mechanism, &self.username, &self.password) == (other.mechanism, &other.username, &other.password)
    }
}

impl Eq for SaslCredentials {}

impl Debug for SaslCredentials {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "{} as {}", self.mechanism.name(), self.username)
    }
}

/// What a server stores for a user and a SCRAM mechanism.
#[derive(Clone, PartialEq, Eq)]
pub struct ScramCredential {
    /// The salt.
    pub salt: Vec<u8>,
    /// The keys that were derived from the salted password.
    pub keys: ScramKeys,
    /// The number of PBKDF2 iterations.
    pub iterations: i32,
}

impl Debug for ScramCredential {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "iterations={}", self.iterations)
    }
}

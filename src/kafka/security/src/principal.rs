//! The identity of a connection's client.

use std::{
    fmt::{Display, Formatter, Result},
    sync::Arc,
};

const USER_PREFIX: &str = "User:";

/// An authenticated identity, such as `User:billing`. It is cheap to clone.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct KafkaPrincipal(Arc<str>);

impl KafkaPrincipal {
    /// The principal of the user with this name.
    pub fn user(name: &str) -> KafkaPrincipal {
        KafkaPrincipal([USER_PREFIX, name].concat().into())
    }

    /// `User:ANONYMOUS`, the principal of a client that has not authenticated.
    pub fn anonymous() -> KafkaPrincipal {
        KafkaPrincipal::user("ANONYMOUS")
    }

    /// The name, without `User:`.
    pub fn name(&self) -> &str {
        &self.0[USER_PREFIX.len()..]
    }

    /// The type and the name, as in an ACL.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl Display for KafkaPrincipal {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        f.write_str(&self.0)
    }
}

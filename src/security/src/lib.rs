//! SASL, the lab's model of TLS, and ACLs, for both servers and clients.

pub mod acl;
mod principal;
mod protocol;

mod messages {
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}

pub use principal::KafkaPrincipal;
pub use protocol::SecurityProtocol;

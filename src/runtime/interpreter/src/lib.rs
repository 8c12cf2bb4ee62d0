//! The engine's interface to a Python interpreter.
//!
//! The interpreter runs outside the engine, in a wasm instance or a child process, so that a program that exhausts memory or the
//! stack cannot crash the engine. This crate has the messages between the two sides and the engine's handle, [`Interpreter`]. It
//! does not link the interpreter: the host program registers a [`Backend`].

mod backend;
mod handle;
mod messages;
mod pool;
mod protocol;
mod value;

pub use backend::{Backend, Failure, Instance, announce, is_announced, register, withdraw_announcement};
pub use handle::Interpreter;
pub use messages::{Call, Launch, Next, Project, Reply, Stream, Turn};
pub use protocol::{Request, decode_project, encode_turn};
pub use value::Value;

/// The interpreter's name and version. Instruction counts, hashes and error texts depend on it.
pub const VERSION: &str = "monty 1.4.0";

#[cfg(test)]
mod tests;

//! What is read from the traces of commands: the X-ray, the state of a typed line, and a session as a script.

mod addresses;
mod equivalent;
mod fault_commands;
mod lines;
mod script;
mod view;

pub use lines::CommandLine;

//! What a command is: how it is called, what it starts, the catalogue of all commands, and what each of them needs.
//!
//! Serves the shell and every tool, so that none needs the others. Invariant: nothing here knows a command by name.

pub mod calendar;
pub mod catalogue;
pub mod files;
pub mod getopt;
pub mod pad;
pub mod program;
pub mod script;
pub mod sink;

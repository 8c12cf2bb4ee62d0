//! Reads a Docker Compose file, and turns the environment of each Kafka image into the properties that its start script would
//! write. Every value remembers its line. This crate runs nothing and needs no engine.
//!
//! `yaml` builds a tree, `file` reads the services from it as Compose does, `cluster` decides which of them run, and `image`
//! models the start scripts. `edit` changes the text of a file.

mod cluster;
mod edit;
mod file;
mod image;
mod limits;
mod listeners;
mod messages {
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}
mod notices;
mod project;
mod server;
#[cfg(test)]
mod tests;
mod yaml;

pub use edit::{Edit, edit};
pub use limits::MAX_FILE_BYTES;
pub use project::{ComposeError, Inputs, Notice, Project, PublishedPort, Role, Service, SkipReason, Variable};
pub use server::{Image, InitialTopic, Persistence, Property, Refusal, RefusalCause, Release, Server};

/// Reads a Compose file, in any encoding that [`ottla_text::text_of`] accepts.
///
/// # Errors
/// The file is invalid, exceeds a limit, or uses Kafka in a way that is not supported.
pub fn parse(file: &[u8], inputs: &Inputs) -> Result<Project, ComposeError> {
    let text = file::decode(file, None)?;
    let project = file::parse_tree(&text, inputs).and_then(|root| cluster::assemble(file::read(&root, &text, inputs)?));
    project.map_err(|error| yaml::blame_special_space(&text, error))
}

/// The paths that [`parse`] looks up in [`Inputs::files`]: `.env`, and the `env_file`s of the services that would run.
pub fn referenced_files(file: &[u8]) -> Vec<String> {
    let root = file::decode(file, None).and_then(|text| yaml::parse(&text));
    file::referenced_files(root.ok().as_ref())
}

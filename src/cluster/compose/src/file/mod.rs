//! Reads a file's services as Compose does, without regard to what they run.

mod env_file;
mod environment;
mod indentation;
mod interpolate;
mod mounts;
mod ports;
mod references;
mod service;
mod shape;

use crate::{
    ComposeError, Inputs,
    image::ImageName,
    limits::{MAX_ENV_FILES, MAX_FILE_BYTES, exceeded},
    messages::msg,
    notices::shown,
    yaml::{Node, line_number},
};
pub(crate) use indentation::parse_tree;
pub(crate) use interpolate::{Scope, Unset, token_length};
pub(crate) use mounts::{Mount, is_within};
use ottla_text::TextError;
pub(crate) use service::Definition;
use service::Reader;
pub(crate) use shape::is_among;
use std::collections::BTreeMap;

const DOTENV: &str = ".env";

/// A file whose structure and references are valid.
#[derive(Debug)]
pub(crate) struct File<'a> {
    pub root: &'a Node,
    pub name: String,
    pub definitions: Vec<Definition<'a>>,
    pub scope: Scope<'a>,
}

/// Decodes the Compose file, or the environment file at `path`.
pub(crate) fn decode(bytes: &[u8], path: Option<&str>) -> Result<String, ComposeError> {
    let kibibytes = MAX_FILE_BYTES >> 10;
    if bytes.len() > MAX_FILE_BYTES {
        return Err(exceeded(match path {
            Some(path) => msg!(limit_env_file_size, path = shown(path), kibibytes),
            None => msg!(limit_file_size, kibibytes),
        }));
    }
    ottla_text::text_of(bytes).map_err(|TextError::Encoding { line }| match path {
        Some(path) => ComposeError::Invalid { line: None, message: msg!(env_file_encoding, path = shown(path)) },
        None => ComposeError::invalid(line_number(line.saturating_sub(1)), msg!(yaml_encoding)),
    })
}

pub(crate) fn read<'a>(root: &'a Node, text: &'a str, inputs: &'a Inputs) -> Result<File<'a>, ComposeError> {
    let services = shape::services(root)?;
    let mut scope = Scope::new(&inputs.variables);
    if let Some(bytes) = inputs.files.get(DOTENV) {
        scope.dotenv = env_file::read(&mut scope, (DOTENV, bytes), None, false)?;
    }
    let name = project_name(root, inputs, &mut scope)?;
    scope.dotenv.insert("COMPOSE_PROJECT_NAME".to_owned(), name.clone());
    let mut profiles = inputs.profiles.clone();
    if profiles.is_empty() {
        let list = scope.get("COMPOSE_PROFILES")?.unwrap_or_default();
        profiles = list.split(',').map(|profile| profile.trim().to_owned()).collect();
    }
    let mut reader = Reader::new(text, inputs, scope);
    let definitions = services.iter().map(|entry| reader.service(entry, &name, &profiles));
    let mut definitions = definitions.collect::<Result<Vec<_>, _>>()?;
    references::resolve(root, &mut definitions)?;
    Ok(File { root, name, definitions, scope: reader.scope })
}

fn project_name(root: &Node, inputs: &Inputs, scope: &mut Scope<'_>) -> Result<String, ComposeError> {
    let mut name = inputs.project_name.clone().unwrap_or_default();
    if name.is_empty() {
        name = scope.get("COMPOSE_PROJECT_NAME")?.unwrap_or_default();
    }
    if let Some(node) = root.get("name").filter(|_| name.is_empty()) {
        name = scope.expand(node.text().unwrap_or_default(), node.line)?;
    }
    let normalized = |name: &str| {
        let allowed = |c: &char| c.is_ascii_alphanumeric() || "_-".contains(*c);
        let name: String = name.chars().filter(allowed).take(255).collect();
        Some(name.trim_start_matches(['_', '-']).to_ascii_lowercase()).filter(|name| !name.is_empty())
    };
    Ok(normalized(&name).or_else(|| normalized(&inputs.directory_name)).unwrap_or_else(|| "default".to_owned()))
}

/// The paths of `.env` and of the `env_file`s of the services that may run. Variables are not known yet, so any service with a
/// variable in its image may run, and a variable in a path expands to its default.
pub(crate) fn referenced_files(root: Option<&Node>) -> Vec<String> {
    let no_variables = BTreeMap::new();
    let mut scope = Scope::new(&no_variables);
    let mut paths = vec![DOTENV.to_owned()];
    for service in root.and_then(|root| root.get("services")).map(Node::entries).unwrap_or_default() {
        let image = service.node.get("image").and_then(Node::text).unwrap_or_default();
        let may_run = image.contains('$') || ImageName::recognize(image).is_some();
        let files = service.node.get("env_file").filter(|_| may_run).map(Node::one_or_many).unwrap_or_default();
        for template in files.iter().filter_map(|file| file.get("path").unwrap_or(file).text()) {
            let path = scope.expand(template, 1).unwrap_or_default();
            let path = env_file::normalized(&path).to_owned();
            if !path.is_empty() && paths.len() <= MAX_ENV_FILES && !paths.contains(&path) {
                paths.push(path);
            }
        }
    }
    paths
}

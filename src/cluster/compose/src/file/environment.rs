//! Reads a service's `env_file` and `environment`.

use super::{Unset, env_file, service::Reader, shape};
use crate::{ComposeError, Variable, messages::msg, notices::shown, yaml::Node};
use ottla_collections::OrderedSet;

/// A name with its line, and its value unless it is left unset.
type Assignment = (String, u32, Option<String>);

impl Reader<'_> {
    /// The variables of `env_file`, followed by those of `environment`. A later assignment replaces an earlier one.
    pub(super) fn environment(&mut self, service: &Node) -> Result<Vec<Variable>, ComposeError> {
        let mut assignments = Vec::new();
        for file in service.get("env_file").map(Node::one_or_many).unwrap_or_default() {
            let read = self.env_file(file);
            assignments.extend(self.defer(read)?);
        }
        let environment = service.get("environment");
        for entry in environment.map(Node::entries).unwrap_or_default() {
            let value = match &entry.node {
                node if node.is_null() => self.inherit(&entry.key, entry.line)?,
                node if node.text().is_some() => Some(self.text(node)?),
                _ => return Err(shape::nested(entry)),
            };
            assignments.push((entry.key.clone(), entry.line, value));
        }
        for item in environment.map(Node::items).unwrap_or_default() {
            assignments.push(self.assignment(item)?);
        }
        let mut names = OrderedSet::new();
        let last = assignments.into_iter().rev().filter(|(name, ..)| !name.is_empty() && names.insert(name.clone()));
        let mut variables: Vec<Variable> =
            last.filter_map(|(name, line, value)| Some(Variable { name, value: value?, line })).collect();
        variables.reverse();
        Ok(variables)
    }

    fn assignment(&mut self, item: &Node) -> Result<Assignment, ComposeError> {
        if item.text().is_none() {
            return Err(ComposeError::invalid(item.line, msg!(shape_variable_item)));
        }
        self.defer(self.check_item(item))?;
        let text = self.text(item)?;
        match text.split_once('=') {
            Some((name, _)) if name.ends_with(' ') => {
                let error = ComposeError::invalid(item.line, msg!(shape_variable_space, name = shown(name.trim())));
                self.defer(Err(error))
            }
            Some((name, value)) => Ok((name.to_owned(), item.line, Some(value.to_owned()))),
            None => Ok((text.clone(), item.line, self.inherit(&text, item.line)?)),
        }
    }

    /// Looks up a variable that `environment` lists without a value, in the shell and in `.env`.
    fn inherit(&mut self, name: &str, line: u32) -> Result<Option<String>, ComposeError> {
        let value = self.scope.get(name)?;
        if value.is_none() {
            self.scope.unset.push(Unset { name: name.to_owned(), line, has_default: false });
        }
        Ok(value)
    }

    fn env_file(&mut self, file: &Node) -> Result<Vec<Assignment>, ComposeError> {
        let written = self.text(file.get("path").unwrap_or(file))?;
        let path = env_file::normalized(&written);
        let Some(bytes) = self.inputs.files.get(path) else {
            let is_optional = self.attribute(Some(file), "required")?.is_some_and(|required| required == "false");
            let missing = ComposeError::invalid(file.line, msg!(env_file_missing, path = shown(path)));
            return if is_optional { Ok(Vec::new()) } else { Err(missing) };
        };
        let is_raw = self.attribute(Some(file), "format")?.is_some_and(|format| format == "raw");
        let variables = env_file::read(&mut self.scope, (path, bytes), Some(file.line), is_raw)?;
        Ok(variables.into_iter().map(|(name, value)| (name, file.line, Some(value))).collect())
    }
}

//! Schema resolution: which of the reader's fields and union branches receives what the writer wrote.

use std::collections::BTreeMap;

use crate::schema::{Graph, Node};
use crate::value::Budget;
use crate::{Error, ErrorKind, Name, Type};

/// Matches a writer's types with a reader's, and remembers the results for one value.
pub(super) struct Resolver<'a> {
    writers: &'a Graph,
    readers: &'a Graph,
    fields: BTreeMap<(usize, usize), Vec<Option<usize>>>,
    branches: BTreeMap<(usize, usize), usize>,
}

impl<'a> Resolver<'a> {
    pub(super) fn new(writers: &'a Graph, readers: &'a Graph) -> Self {
        Self { writers, readers, fields: BTreeMap::new(), branches: BTreeMap::new() }
    }

    /// For each field of the record `writer`, the position of the field of `reader` that receives it.
    ///
    /// Every other field of `reader` has a default. Like Java, it does not compare the names of the records.
    pub(super) fn fields(
        &mut self,
        writer: usize,
        reader: usize,
        budget: &mut Budget,
    ) -> Result<Vec<Option<usize>>, Error> {
        if let Some(targets) = self.fields.get(&(writer, reader)) {
            return Ok(targets.clone());
        }
        let (written, wanted) = (&self.writers[writer], &self.readers[reader]);
        let mut targets = vec![None; written.fields.len()];
        let mut missing = None;
        budget.items(targets.len())?;
        for (position, field) in wanted.fields.iter().enumerate() {
            budget.items(1 + field.aliases.len())?;
            let sources = field.aliases.iter().chain([&field.name]).filter_map(|name| written.positions.get(name));
            let mut sources = sources.copied().filter(|&source| targets[source].is_none());
            match sources.next() {
                Some(source) if sources.any(|other| other != source) => {
                    return Err(Error::mismatch(format!(
                        "Duplicate field {} in record {}",
                        field.name,
                        wanted.full_name()
                    )));
                }
                Some(source) => targets[source] = Some(position),
                None if field.default.is_none() => missing = Some(&field.name),
                None => {}
            }
        }
        if let Some(name) = missing {
            return Err(Error::mismatch(format!("{}, missing required field {name}", type_mismatch(written, wanted))));
        }
        self.fields.insert((writer, reader), targets.clone());
        Ok(targets)
    }

    /// The index of the branch of the union `reader` that receives the type `writer`, which is not a union.
    pub(super) fn branch(&mut self, writer: usize, reader: usize, budget: &mut Budget) -> Result<usize, Error> {
        if let Some(&index) = self.branches.get(&(writer, reader)) {
            return Ok(index);
        }
        let (readers, written) = (self.readers, &self.writers[writer]);
        let branches = &readers[reader].children;
        budget.items(branches.len())?;
        let position = |test: &dyn Fn(&Node) -> bool| branches.iter().position(|&id| test(&readers[id]));
        let mut index = position(&|branch| branch.kind == written.kind && branch.has_name_or_alias_of(written));
        if index.is_none() && written.kind == Type::Record {
            index = self.similar_record(writer, branches, budget)?;
        }
        let index = index.or_else(|| position(&|branch| branch.kind != Type::Record && branch.can_hold(written)));
        let index = index.ok_or_else(|| {
            Error::mismatch(format!("Found {}, expecting {}", written.full_name(), self.union_name(reader)))
        })?;
        self.branches.insert((writer, reader), index);
        Ok(index)
    }

    /// The first branch whose fields fit the record `writer`, or one that also has its name in another namespace.
    fn similar_record(
        &mut self,
        writer: usize,
        branches: &[usize],
        budget: &mut Budget,
    ) -> Result<Option<usize>, Error> {
        let (writers, readers) = (self.writers, self.readers);
        let mut best = None;
        for (index, &id) in branches.iter().enumerate().filter(|(_, id)| readers[**id].kind == Type::Record) {
            let targets = match self.fields(writer, id, budget) {
                Ok(targets) => targets,
                Err(error) if error.kind == ErrorKind::Limit => return Err(error),
                Err(_) => continue,
            };
            let fits = writers[writer].fields.iter().zip(targets).all(|(field, target)| {
                let written = &writers[field.schema];
                target.map(|target| &readers[readers[id].fields[target].schema]).is_none_or(|wanted| {
                    written.kind == Type::Union || wanted.kind == Type::Union || wanted.can_hold(written)
                })
            });
            if fits && (best.is_none() || readers[id].simple_name() == writers[writer].simple_name()) {
                best = Some(index);
            }
        }
        Ok(best)
    }

    fn union_name(&self, reader: usize) -> String {
        let names: Vec<_> = self.readers[reader].children.iter().map(|&id| self.readers[id].simple_name()).collect();
        format!("union[{}]", names.join(", "))
    }
}

impl Node {
    /// Whether a reader of this type can receive the type `written`, apart from the types inside them.
    pub(super) fn can_hold(&self, written: &Node) -> bool {
        match self.kind {
            kind if kind != written.kind => kind.promotes(written.kind),
            Type::Enum | Type::Fixed => {
                self.size == written.size
                    && (self.simple_name() == written.simple_name() || self.has_name_or_alias_of(written))
            }
            _ => true,
        }
    }

    /// Whether this type has the full name of `written`, as its own or as an alias.
    fn has_name_or_alias_of(&self, written: &Node) -> bool {
        self.name == written.name || written.name.as_ref().is_some_and(|name| self.aliases.contains(name))
    }

    fn simple_name(&self) -> &str {
        self.name.as_ref().map_or(self.kind.name(), Name::simple)
    }
}

pub(super) fn type_mismatch(written: &Node, wanted: &Node) -> Error {
    // Java first renames the writer's types to the reader's, where an alias matches.
    let name =
        if written.kind == wanted.kind && wanted.has_name_or_alias_of(written) { wanted } else { written }.full_name();
    Error::mismatch(format!("Found {name}, expecting {}", wanted.full_name()))
}

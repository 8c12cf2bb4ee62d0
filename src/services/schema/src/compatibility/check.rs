//! Compares a reader schema with a writer schema, with the results of Java's `SchemaCompatibility`.

use std::collections::BTreeMap;

use super::{Incompatibility, IncompatibilityType as Kind};
use crate::limits::{MAX_COMPARISONS, MAX_INCOMPATIBILITIES, MAX_VALUE_DEPTH};
use crate::schema::{FieldNode, Graph, Node};
use crate::{Error, ErrorKind, Schema, Type};

/// The reasons why `reader` cannot read all data that was written with `writer`. There are none if it can.
///
/// It fails if a field of the reader matches several of the writer's through its aliases, or at a limit.
pub fn can_read(reader: &Schema, writer: &Schema) -> Result<Vec<Incompatibility>, Error> {
    let mut checker = Checker {
        readers: reader.graph(),
        writers: writer.graph(),
        problems: Vec::new(),
        results: BTreeMap::new(),
        comparisons: 0,
    };
    let found = checker.compare(reader.id(), writer.id(), "", 0)?;
    Ok(found.into_iter().map(|index| checker.problems[index].clone()).collect())
}

/// Positions in [`Checker::problems`].
type Found = Vec<usize>;

struct Checker<'a> {
    readers: &'a Graph,
    writers: &'a Graph,
    problems: Vec<Incompatibility>,
    /// The result for each pair, with the paths of its first comparison. A pair counts as compatible while it is being
    /// compared, which ends a recursion.
    results: BTreeMap<(usize, usize), Found>,
    comparisons: usize,
}

impl Checker<'_> {
    fn compare(&mut self, reader: usize, writer: usize, path: &str, depth: usize) -> Result<Found, Error> {
        if depth > MAX_VALUE_DEPTH {
            return Err(Error::too_deep("comparison of the schemas", MAX_VALUE_DEPTH));
        }
        self.spend(1)?;
        if let Some(found) = self.results.get(&(reader, writer)) {
            return Ok(found.clone());
        }
        self.results.insert((reader, writer), Found::new());
        let (wanted, written) = (&self.readers[reader], &self.writers[writer]);
        let mut found = match (wanted.kind, written.kind) {
            (_, Type::Union) => self.writer_union(reader, written, path, depth),
            (Type::Union, _) => self.reader_union(wanted, writer, path, depth),
            (Type::Array, Type::Array) | (Type::Map, Type::Map) => {
                let path = format!("{path}/{}", if wanted.kind == Type::Array { "items" } else { "values" });
                self.compare(wanted.children[0], written.children[0], &path, depth + 1)
            }
            (Type::Record, Type::Record) => self.records(wanted, writer, path, depth),
            _ => self.scalars(wanted, written, path),
        }?;
        found.truncate(MAX_INCOMPATIBILITIES);
        self.results.insert((reader, writer), found.clone());
        Ok(found)
    }

    fn writer_union(&mut self, reader: usize, written: &Node, path: &str, depth: usize) -> Result<Found, Error> {
        let mut found = Found::new();
        for (index, &branch) in written.children.iter().enumerate() {
            let path = format!("{path}/{index}");
            if self.readers[reader].kind != Type::Union {
                found.extend(self.compare(reader, branch, &path, depth + 1)?);
            } else if !self.compare(reader, branch, "", depth + 1)?.is_empty() {
                found.push(self.missing_branch(branch, &path));
            }
        }
        Ok(found)
    }

    fn reader_union(&mut self, wanted: &Node, writer: usize, path: &str, depth: usize) -> Result<Found, Error> {
        for &branch in &wanted.children {
            if self.compare(branch, writer, "", depth + 1)?.is_empty() {
                return Ok(Found::new());
            }
        }
        Ok(vec![self.missing_branch(writer, path)])
    }

    fn records(&mut self, wanted: &Node, writer: usize, path: &str, depth: usize) -> Result<Found, Error> {
        let written = &self.writers[writer];
        let mut found = self.names(wanted, written, path)?;
        for (position, field) in wanted.fields.iter().enumerate() {
            let path = format!("{path}/fields/{position}");
            let source = match self.writer_field(field, position, written)? {
                Some(source) => source,
                None if field.default.is_some() => continue,
                // Java compares an enum that has a default with the whole record, which is a type mismatch.
                None if self.readers[field.schema].enum_default.is_some() => writer,
                None => {
                    found.push(self.report(Kind::ReaderFieldMissingDefaultValue, &path, field.name.clone()));
                    continue;
                }
            };
            found.extend(self.compare(field.schema, source, &format!("{path}/type"), depth + 1)?);
        }
        Ok(found)
    }

    /// The type of the writer's field that has the name of `field`, or one of its aliases.
    fn writer_field(&mut self, field: &FieldNode, position: usize, written: &Node) -> Result<Option<usize>, Error> {
        self.spend(1 + field.aliases.len())?;
        let mut matches =
            [&field.name].into_iter().chain(&field.aliases).filter_map(|name| written.positions.get(name));
        match (matches.next(), matches.next()) {
            (source, None) => Ok(source.map(|&source| written.fields[source].schema)),
            _ => Err(Error::mismatch(format!(
                "Reader record field {} type:{} pos:{position} matches multiple fields in writer record schema {}",
                field.name,
                self.readers[field.schema].kind.java_name(),
                written.full_name()
            ))),
        }
    }

    fn scalars(&mut self, wanted: &Node, written: &Node, path: &str) -> Result<Found, Error> {
        if wanted.kind.promotes(written.kind) {
            return Ok(Found::new());
        }
        if wanted.kind != written.kind {
            let (reader, writer) = (wanted.kind.java_name(), written.kind.java_name());
            let message = format!("reader type: {reader} not compatible with writer type: {writer}");
            return Ok(vec![self.report(Kind::TypeMismatch, path, message)]);
        }
        let mut found = self.names(wanted, written, path)?;
        if wanted.size != written.size {
            let message = format!("expected: {}, found: {}", written.size, wanted.size);
            found.push(self.report(Kind::FixedSizeMismatch, &format!("{path}/size"), message));
        }
        self.spend(written.symbols.len())?;
        let missing = written.positions.keys().filter(|symbol| !wanted.positions.contains_key(*symbol));
        let missing: Vec<_> = missing.map(String::as_str).collect();
        if !missing.is_empty() && wanted.enum_default.is_none() {
            found.push(self.report(
                Kind::MissingEnumSymbols,
                &format!("{path}/symbols"),
                format!("[{}]", missing.join(", ")),
            ));
        }
        Ok(found)
    }

    /// Namespaces count only in aliases. In Java, an alias without a namespace never matches for a type that has one.
    fn names(&mut self, wanted: &Node, written: &Node, path: &str) -> Result<Found, Error> {
        let (Some(own), Some(name)) = (&wanted.name, &written.name) else { return Ok(Found::new()) };
        self.spend(wanted.aliases.len())?;
        let is_alias = wanted.aliases.contains(name) && (name.namespace().is_some() || own.namespace().is_none());
        if own.simple() == name.simple() || is_alias {
            return Ok(Found::new());
        }
        Ok(vec![self.report(Kind::NameMismatch, &format!("{path}/name"), format!("expected: {}", name.full()))])
    }

    fn missing_branch(&mut self, writer: usize, path: &str) -> usize {
        let message = format!("reader union lacking writer type: {}", self.writers[writer].kind.java_name());
        self.report(Kind::MissingUnionBranch, path, message)
    }

    fn report(&mut self, kind: Kind, path: &str, message: String) -> usize {
        // Long names and paths count too, which bounds the memory for the reports.
        self.comparisons += (path.len() + message.len()) / 64;
        self.problems.push(Incompatibility {
            kind,
            path: if path.is_empty() { "/" } else { path }.to_owned(),
            message,
        });
        self.problems.len() - 1
    }

    fn spend(&mut self, comparisons: usize) -> Result<(), Error> {
        self.comparisons += comparisons;
        if self.comparisons > MAX_COMPARISONS {
            return Err(Error::new(
                ErrorKind::Limit,
                format!("The schemas need more than {MAX_COMPARISONS} comparisons"),
            ));
        }
        Ok(())
    }
}

//! Assignments: `NAME=value` and `NAME=(…)`. An array is fully expanded before any element is assigned.

use super::{
    parameter::split_subscript,
    state::Shell,
    substitutions::{Results, Stop},
};
use crate::lang::{Assigned, Assignment, Word, expand_braces};
use ottla_world::Context;

/// The size beyond which `+=` does not extend a string.
const MAX_APPENDED: usize = 64 << 20;

/// An expanded scalar or array assignment.
#[derive(Clone, Debug)]
pub(super) enum Assign {
    Text(String, String),
    /// `NAME+=text`, with only the text to add.
    Append(String, String),
    List {
        name: String,
        append: bool,
        members: Vec<(Option<String>, String)>,
    },
}

impl Assign {
    /// The name of the assigned variable, without a subscript.
    pub(super) fn name(&self) -> &str {
        match self {
            Assign::Text(name, _) | Assign::Append(name, _) => split_subscript(name).0,
            Assign::List { name, .. } => name,
        }
    }
}

/// The scalar assignments, which can go into a program's environment.
pub(super) fn texts(assignments: Vec<Assign>) -> Vec<(String, String)> {
    let text = |assign| match assign {
        Assign::Text(name, text) => Some((name, text)),
        Assign::Append(..) | Assign::List { .. } => None,
    };
    assignments.into_iter().filter_map(text).collect()
}

impl Shell {
    /// Expands an assignment. Unless `in_place`, `NAME+=text` expands to the whole new value, as an environment needs it.
    pub(super) fn expand_assignment(
        &mut self,
        cx: &mut Context<'_>,
        assignment: &Assignment,
        in_place: bool,
        results: &mut Results<'_>,
    ) -> Result<Assign, Stop> {
        let Assignment { name, index, append, value } = assignment;
        let target = match index {
            Some(index) => format!("{name}[{}]", self.expand_operand(index, results)?),
            None => name.clone(),
        };
        match value {
            Assigned::Text(word) => {
                let text = self.expand_value(word, results)?;
                let text = match (append, self.variables.is_integer(name)) {
                    (false, _) => text,
                    (true, false) if in_place => return Ok(Assign::Append(target, text)),
                    (true, false) => self.parameter(&target).unwrap_or_default() + &text,
                    (true, true) => format!("{}+({text})", self.parameter(&target).unwrap_or_default()),
                };
                Ok(Assign::Text(target, text))
            }
            Assigned::List(words) => {
                let mut members = Vec::new();
                for (index, word) in words {
                    members.extend(self.expand_elements(cx, index.as_ref(), word, results)?);
                }
                Ok(Assign::List { name: name.clone(), append: *append, members })
            }
        }
    }

    fn expand_elements(
        &mut self,
        cx: &mut Context<'_>,
        index: Option<&Word>,
        word: &Word,
        results: &mut Results<'_>,
    ) -> Result<Vec<(Option<String>, String)>, Stop> {
        if let Some(index) = index {
            let index = self.expand_operand(index, results)?;
            return Ok(vec![(Some(index), self.expand_text(word, results)?)]);
        }
        let mut members = Vec::new();
        for word in expand_braces(word) {
            members.extend(self.expand_word(cx, &word, results)?.into_iter().map(|text| (None, text)));
        }
        Ok(members)
    }

    fn append(&mut self, target: &str, text: &str) -> Result<(), String> {
        let (name, key) = split_subscript(target);
        match self.variables.text_mut(name, key).filter(|_| !self.options.export_all) {
            Some(old) if old.len() + text.len() > MAX_APPENDED => Err("a word is too long".to_owned()),
            Some(old) => {
                old.push_str(text);
                Ok(())
            }
            None => self.assign(target, self.parameter(target).unwrap_or_default() + text),
        }
    }

    /// Applies an expanded assignment.
    pub(super) fn apply_assignment(&mut self, assign: Assign) -> Result<(), String> {
        let (name, append, members) = match assign {
            Assign::Text(name, text) => return self.assign(&name, text),
            Assign::Append(name, text) => return self.append(&name, &text),
            Assign::List { name, append, members } => (name, append, members),
        };
        if self.variables.is_readonly(&name) {
            return Err(format!("{name}: readonly variable"));
        }
        let associative = self.variables.is_associative(&name);
        let mut next = self.variables.next_index(&name);
        if !append {
            self.variables.clear(&name);
            next = 0;
        }
        self.variables.make_array(&name, associative);
        if self.options.export_all {
            self.variables.export(&name);
        }
        // Without subscripts, keys and values alternate: `declare -A m=(k1 v1 k2 v2)`.
        let paired = associative && members.iter().all(|(index, _)| index.is_none());
        if paired {
            let mut texts = members.into_iter().map(|(_, text)| text);
            while let Some(index) = texts.next() {
                self.variables.set_element(&name, &index, texts.next().unwrap_or_default());
            }
            return Ok(());
        }
        for (index, text) in members {
            let index = match index {
                Some(index) => self.index(&name, &index)?,
                None => next.to_string(),
            };
            next = index.parse().map_or(next, |at: i64| at.saturating_add(1));
            self.variables.set_element(&name, &index, text);
        }
        Ok(())
    }
}

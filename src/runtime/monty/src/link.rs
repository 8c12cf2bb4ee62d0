//! Selects the library code that a program uses.
//!
//! Compiling is most of the cost of starting a program, and compiled code is most of a dump. A definition is therefore kept only
//! if its name occurs in the program or in another definition that is kept.

use crate::{
    exceptions,
    modules::{self, BUILTIN_PROVIDERS, LOW_LEVEL, RUNTIME},
    project,
    rejection::{Rejection, syntax_error_class},
    rewrite::{self, Item, Uses},
};
use monty::MontyRun;
use monty_types::CompileOptions;
use ottla_interpreter::{Project, Value};
use std::{
    collections::{BTreeMap, BTreeSet, VecDeque},
    sync::{Arc, Mutex, PoisonError},
};

/// The number of linked programs to cache. A fault test starts the same few programs hundreds of times.
const CACHED_PROGRAMS: usize = 4;

/// Runs `_ottla.py`, whose globals the session passes as `_ot_core`.
const BOOTSTRAP: &str = "exec(_ot_core['_sources'].pop('_ottla'),_ot_core);_ot_load=_ot_core['_ot_load'];";

/// A program that is ready for Monty.
#[derive(Debug)]
pub(crate) struct Linked {
    /// The rewritten program, with each statement on its original line.
    pub(crate) code: String,
    /// The name and code of each module that it may import.
    pub(crate) modules: Vec<(String, String)>,
    /// The program's other files, as the dict that `_imports.py` reads.
    pub(crate) files: Value,
    /// Whether the program's own code mentions `hash`. The libraries call it only on the program's behalf.
    uses_hash: bool,
}

impl Linked {
    /// Whether the program can observe its seed. Every random value comes through the `random` module or `hash()`.
    pub(crate) fn uses_seed(&self) -> bool {
        self.uses_hash || self.modules.iter().any(|(name, _)| name == "random")
    }
}

/// Rewrites and links a program, or returns the result of a recent call with the same sources.
pub(crate) fn link(source: &str, project: &Project) -> Result<Arc<Linked>, Rejection> {
    static CACHE: Mutex<VecDeque<(String, Project, Arc<Linked>)>> = Mutex::new(VecDeque::new());
    let mut cache = CACHE.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some((_, _, linked)) = cache.iter().find(|entry| entry.0 == source && entry.1 == *project) {
        return Ok(Arc::clone(linked));
    }
    let linked = Arc::new(Linker::default().link(source, project)?);
    cache.truncate(CACHED_PROGRAMS - 1);
    cache.push_front((source.to_owned(), project.clone(), Arc::clone(&linked)));
    Ok(linked)
}

#[derive(Default)]
struct Linker {
    modules: BTreeMap<&'static str, Module>,
    /// The attribute names that kept code uses, on any object.
    attributes: BTreeSet<String>,
    /// The program computes attribute names, so any definition may be used.
    keep_all: bool,
}

struct Module {
    items: &'static [Item],
    /// The indexes of the kept code: `(item, None)` for an item, and `(item, Some(member))` for a class member.
    kept: BTreeSet<(usize, Option<usize>)>,
    /// The global names that the kept items use, with the code that binds those that the runtime provides.
    globals: BTreeMap<String, String>,
}

impl Linker {
    fn link(mut self, source: &str, project: &Project) -> Result<Linked, Rejection> {
        let project::Rewritten { main: program, mut files } = project::rewrite(source, project)?;
        self.keep_all = program.uses.computed_attributes;
        self.attributes.extend(["_ot_load".to_owned(), "_ot_finish".to_owned()]);
        self.require(RUNTIME)?;
        let mut bindings: String = self.add(None, &program.uses)?.into_values().collect();
        if project.package.as_ref().is_some_and(|package| !package.is_empty()) && !files.is_empty() {
            bindings += &self.binding(None, "_ot_module")?;
            bindings += "_ot_module(_ot_core['_package']);";
        }
        let mut entries = Vec::new();
        if self.modules.contains_key("_imports") {
            for path in project.files.keys() {
                // A file that no import names only shows that its directory exists.
                let entry = files.remove(path.as_str()).map(|item| self.file(project, path, item)).transpose()?;
                entries.push((Value::Str(path.clone()), entry.unwrap_or_default()));
            }
        }
        loop {
            let mut changed = false;
            for name in self.modules.keys().copied().collect::<Vec<_>>() {
                changed |= self.keep_used(name)?;
            }
            if !changed {
                break;
            }
        }
        Ok(Linked {
            code: format!("{BOOTSTRAP}{bindings}{}", program.code),
            modules: self.modules.iter().map(|(name, module)| ((*name).to_owned(), module.code())).collect(),
            files: Value::Dict(entries),
            uses_hash: source.contains("hash") || project.files.values().flatten().any(|text| text.contains("hash")),
        })
    }

    /// Links one of the program's other files. The result has its code or its error.
    fn file(&mut self, project: &Project, path: &str, item: Result<Item, Rejection>) -> Result<Value, Rejection> {
        let text = |text: &str| Value::Str(text.to_owned());
        let (name, source) = (project::display_path(project, path), project.files[path].as_deref().unwrap_or_default());
        let mut fields = vec![("name", text(name)), ("source", text(source))];
        fields.push(("is_named_like_library", Value::Bool(project::is_named_like_library(path))));
        match item.and_then(check_compiles) {
            Ok(item) => {
                self.keep_all |= item.uses.computed_attributes;
                let bindings = self.add(None, &item.uses)?.into_values().collect();
                fields.extend([("bindings", Value::Str(bindings)), ("code", Value::Str(item.code))]);
            }
            Err(rejection) => {
                let (Rejection::Syntax { line, message, .. } | Rejection::Refused { line, message }) = &rejection;
                fields.extend([("line", Value::Int((*line).into())), ("message", text(message))]);
                if matches!(rejection, Rejection::Syntax { .. }) {
                    fields.push(("class", text(syntax_error_class(message))));
                    fields.push(("report", text(&rejection.report(name, source))));
                }
            }
        }
        Ok(Value::Dict(fields.into_iter().map(|(key, value)| (text(key), value)).collect()))
    }

    fn require(&mut self, name: &'static str) -> Result<(), Rejection> {
        let items = modules::items(name)?;
        self.modules.entry(name).or_insert_with(|| Module { items, kept: BTreeSet::new(), globals: BTreeMap::new() });
        Ok(())
    }

    /// Keeps the items of a module whose names are now in use. Returns whether there were any.
    fn keep_used(&mut self, name: &'static str) -> Result<bool, Rejection> {
        let module = &self.modules[name];
        let is_used = |item: &Item| {
            let is_named = |name| self.keep_all || self.attributes.contains(name) || module.globals.contains_key(name);
            item.name.as_ref().is_none_or(is_named)
        };
        let mut found = Vec::new();
        for (index, item) in module.items.iter().enumerate().filter(|(_, item)| is_used(item)) {
            found.push(((index, None), item));
            let members = item.members.iter().flatten().enumerate().filter(|(_, member)| is_used(member));
            found.extend(members.map(|(member_index, member)| ((index, Some(member_index)), member)));
        }
        found.retain(|(key, _)| !module.kept.contains(key));
        for (key, item) in &found {
            let globals = self.add(Some(name), &item.uses)?;
            self.modules.entry(name).and_modify(|module| {
                module.kept.insert(*key);
                module.globals.extend(globals);
            });
        }
        Ok(!found.is_empty())
    }

    /// Records what a piece of the program (`None`) or of a module uses. Returns its global names with their bindings.
    fn add(&mut self, module: Option<&str>, uses: &Uses) -> Result<BTreeMap<String, String>, Rejection> {
        self.attributes.extend(uses.attributes.iter().cloned());
        uses.modules.iter().try_for_each(|name| self.require(name))?;
        uses.names.iter().map(|name| Ok((name.clone(), self.binding(module, name)?))).collect()
    }

    /// The statement that binds a global name to the runtime's definition of it. Empty if there is none.
    fn binding(&mut self, module: Option<&str>, name: &str) -> Result<String, Rejection> {
        if module.is_some_and(|module| module == RUNTIME || (LOW_LEVEL.contains(&module) && name != "_ot_from")) {
            return Ok(String::new());
        }
        if let Some(class) = exceptions::builtin(name) {
            self.attributes.insert("_ot_exception".to_owned());
            return Ok(format!("{name}=_ot_load('{RUNTIME}')['_ot_exception']('{class}');"));
        }
        let definition = if name.starts_with(rewrite::RESERVED) { name.to_owned() } else { format!("_builtin_{name}") };
        // Modules use Monty's faster built-ins where they can.
        for provider in if module.is_some() { &[RUNTIME] } else { BUILTIN_PROVIDERS } {
            if modules::items(provider)?.iter().any(|item| item.name.as_ref() == Some(&definition)) {
                self.require(provider)?;
                let binding = format!("{name}=_ot_load('{provider}')['{definition}'];");
                self.attributes.insert(definition);
                return Ok(binding);
            }
        }
        Ok(String::new())
    }
}

/// Finds the errors of Monty's compiler in advance, because `exec` would raise them without their line.
fn check_compiles(item: Item) -> Result<Item, Rejection> {
    let options = CompileOptions { source_scan_threshold: usize::MAX, ..CompileOptions::default() };
    let error = MontyRun::new(item.code.clone(), "", Vec::new(), options).err();
    error.as_ref().and_then(Rejection::from_compiler).map_or(Ok(item), Err)
}

impl Module {
    fn code(&self) -> String {
        let mut code: String = self.globals.values().map(String::as_str).collect();
        for (index, item) in self.items.iter().enumerate().filter(|(index, _)| self.kept.contains(&(*index, None))) {
            code += &item.code;
            if let Some(members) = &item.members {
                let kept = members.iter().enumerate().filter(|(member, _)| self.kept.contains(&(index, Some(*member))));
                let kept: Vec<&Item> = kept.map(|(_, member)| member).collect();
                code.extend(kept.iter().map(|member| member.code.as_str()));
                code += "\n ";
                code += &rewrite::member_list(kept.iter().flat_map(|member| &member.defines));
            }
        }
        code
    }
}

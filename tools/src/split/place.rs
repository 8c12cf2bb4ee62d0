//! Chooses the module of each function. Any choice gives a working engine, provided that the worker's host is in the first module.
use std::collections::BTreeSet;

use anyhow::{Result, ensure};
use walrus::{
    ElementItems, ExportItem, Function, FunctionId, FunctionKind, Module,
    ir::{Visitor, dfs_in_order},
};

use crate::recording::{Recording, is_small, stable_name};

/// A module's number: 0 for the first module, then the chunks in the order of their download.
pub(crate) type Part = u8;

/// The name of a function of the worker's host contains one of these.
const HOST: [&str; 3] = ["ottla_worker::host::", "ottla_worker::store::", "ottla_worker::port::"];
/// The same for the glue through which JavaScript calls the host's closures and tasks.
const GLUE: [&str; 2] = ["wasm_bindgen::", "js_sys::"];
/// The same for a function that serializes.
const SERIALIZING: [&str; 2] = ["::ser::", "ottla_view::envelope::encode"];
/// The same for a function that clones, also through a trait object.
const CLONING: [&str; 2] = ["::clone", "_clone"];
/// The same for a function of the engine, unless it is one of the [`HELPERS`].
const ENGINE: [&str; 1] = ["ottla_"];
/// The same for a function that only stores, copies or frees values.
const HELPERS: [&str; 5] = ["ottla_collections::", "btree::node::", "Clone", "core::ptr::drop_", "::Drop>"];

/// The starts of the stable names of collections' methods, which count as unlisted.
const COLLECTIONS: [&str; 3] = ["<ottla_collections::", "<alloc::collections::vec_deque::", "<alloc::raw_vec::"];

/// Returns the module of each function, by its index.
///
/// A listed function goes into its chunk. An unlisted one goes into the earliest module that can call it.
pub(crate) fn parts(module: &Module, recording: &Recording, chunks: Part) -> Vec<Part> {
    // Timing decides whether a queue ever grows, or a map has two keys to compare.
    let is_collection = |function: &Function| {
        let name = stable_name(function.name.as_deref().unwrap_or_default());
        COLLECTIONS.iter().any(|start| name.starts_with(start))
    };
    let chunk_of = |function| recording.chunk_of(function).filter(|_| !is_collection(function));
    let listed = Vec::from_iter(module.funcs.iter().map(chunk_of));
    let mut parts = vec![chunks; listed.len()];
    let mut roots = exported(module);
    // Any function in the table may be called indirectly.
    roots.extend(module.elements.iter().flat_map(|element| match &element.items {
        ElementItems::Functions(functions) => functions.clone(),
        ElementItems::Expressions(..) => Vec::new(),
    }));
    let is_root = |function: &&Function| {
        listed[function.id().index()].is_some() || matches!(function.kind, FunctionKind::Import(_))
    };
    roots.extend(module.funcs.iter().filter(is_root).map(Function::id));
    for part in (0..chunks).rev() {
        let is_due = |function: &Function| listed[function.id().index()].is_none_or(|chunk| chunk <= part);
        for function in reachable(module, roots.clone(), is_due) {
            parts[function.index()] = part;
        }
    }
    for part in (0..chunks).rev() {
        for function in copiers(module, |function| parts[function.id().index()] <= part && !is_small(function)) {
            parts[function.index()] = part.min(parts[function.index()]);
        }
    }
    for function in host(module) {
        parts[function.index()] = 0;
    }
    parts
}

/// The functions that clone the types whose methods are `needed`.
///
/// A checkpoint clones the lab at any moment, so no recorded run clones every state that a program can be in.
fn copiers(module: &Module, needed: impl Fn(&Function) -> bool) -> BTreeSet<FunctionId> {
    let own_type = |function: &Function| {
        let name = stable_name(function.name.as_deref()?);
        Some(name.strip_prefix('<')?.rsplit_once(" as ")?.0.to_owned())
    };
    let types = BTreeSet::from_iter(module.funcs.iter().filter(|function| needed(function)).filter_map(own_type));
    let is_root = |id: &FunctionId| own_type(module.funcs.get(*id)).is_some_and(|name| types.contains(&name));
    let roots = named(module, &CLONING).into_iter().filter(is_root).collect();
    reachable(module, roots, |function| mentions(function, &CLONING) || is_helper(function))
}

/// The functions that must be in the first module whatever the recording says: the host's, and the helpers that those call.
///
/// A missing chunk ends the worker, and the next one repeats only the calls into the engine (`host/handover.rs`). So the host must not be
/// interrupted while it edits or encodes the record of those calls, posts their updates, or uses the storage.
fn host(module: &Module) -> BTreeSet<FunctionId> {
    let mut host =
        reachable(module, [exported(module), named(module, &HOST), named(module, &GLUE)].concat(), |function| {
            mentions(function, &HOST) || is_helper(function)
        });
    host.extend(reachable(module, named(module, &SERIALIZING), |_| true));
    host
}

/// Fails if one of the host's modules was renamed, because its functions could then end up in a chunk.
pub(crate) fn check_host(module: &Module) -> Result<()> {
    for path in HOST {
        ensure!(!named(module, &[path]).is_empty(), "no function is in `{path}`: update `HOST` in {}", file!());
    }
    Ok(())
}

fn is_helper(function: &Function) -> bool {
    mentions(function, &HELPERS) || !mentions(function, &ENGINE)
}

fn named(module: &Module, words: &[&str]) -> Vec<FunctionId> {
    module.funcs.iter().filter(|function| mentions(function, words)).map(Function::id).collect()
}

fn mentions(function: &Function, words: &[&str]) -> bool {
    let name = stable_name(function.name.as_deref().unwrap_or_default());
    words.iter().any(|word| name.contains(word))
}

/// The functions that direct calls lead to from `roots`, passing only through those that are `included`.
fn reachable(
    module: &Module,
    mut roots: Vec<FunctionId>,
    included: impl Fn(&Function) -> bool,
) -> BTreeSet<FunctionId> {
    let mut reached = BTreeSet::new();
    while let Some(id) = roots.pop() {
        let function = module.funcs.get(id);
        if !reached.contains(&id) && included(function) {
            reached.insert(id);
            roots.extend(callees(function));
        }
    }
    reached
}

/// What the page's script calls.
pub(crate) fn exported(module: &Module) -> Vec<FunctionId> {
    let functions = module.exports.iter().filter_map(|export| match export.item {
        ExportItem::Function(function) => Some(function),
        _ => None,
    });
    functions.chain(module.start).collect()
}

/// The functions that a function calls directly.
pub(crate) fn callees(function: &Function) -> BTreeSet<FunctionId> {
    let mut called = Called::default();
    if let FunctionKind::Local(local) = &function.kind {
        dfs_in_order(&mut called, local, local.entry_block());
    }
    called.0
}

#[derive(Default)]
struct Called(BTreeSet<FunctionId>);

impl Visitor<'_> for Called {
    fn visit_function_id(&mut self, function: &FunctionId) {
        self.0.insert(*function);
    }
}

//! Cuts a module into a first module and chunks. They share memory, table and globals, and call each other as before.
//!
//! A function that an earlier module calls has a slot in the table. That module calls a stand-in, which has the function's chunk
//! linked and continues at the slot. A chunk fills its slots when it starts, and imports from earlier modules by their numbers.
use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result, bail};
use walrus::{
    ConstExpr, ElementItems, ElementKind, ExportItem, FunctionBuilder, FunctionId, FunctionKind, GlobalId, GlobalKind,
    ImportKind, ImportedFunction, Module, ModuleLocals, ModuleTypes, TableId, ValType,
    ir::{BinaryOp, Value},
    passes::gc,
};

use crate::place::{Part, callees, exported};

/// The script's function that links the next chunk, as `wasm-bindgen` names its import.
const LOAD: &str = "__wbg_ottlaLinkChunk_";

/// The name under which chunks import from the first module.
const FIRST: &str = "0";

/// The index of the function in each slot of the table.
type Slots = BTreeMap<u32, usize>;

/// Returns the first module and `chunks` chunks. `parts` has each function's module, and `read` returns a copy of the whole.
pub(crate) fn cut(read: impl Fn() -> Result<Module>, parts: &[Part], chunks: Part) -> Result<Vec<Vec<u8>>> {
    let mut first = read()?;
    let table = first.tables.main_function_table()?.context("the module has no table of functions")?;
    let slots = slots(&mut first, table, parts)?;
    stand_in(&mut first, &slots, parts, 0)?;
    // From the last chunk to the first, because a chunk exports what the later ones import.
    let mut imported = BTreeSet::new();
    let mut modules = Vec::new();
    for part in (1..=chunks).rev() {
        let mut chunk = read()?;
        let linked = stand_in(&mut chunk, &slots, parts, part)?;
        import_all(&mut chunk, parts, part);
        start(&mut chunk, linked, part);
        fill_slots(&mut chunk, slots.iter().filter(|(_, function)| parts[**function] == part))?;
        export_functions(&mut chunk, imported.iter().filter(|function| parts[**function] == part));
        gc::run(&mut chunk);
        imported.extend(chunk.imports.iter().filter_map(|import| match import.kind {
            ImportKind::Function(function) => Some(function.index()),
            _ => None,
        }));
        share_state(&mut first, &chunk)?;
        modules.push(chunk.emit_wasm());
    }
    export_functions(&mut first, imported.iter().filter(|function| parts[**function] == 0));
    gc::run(&mut first);
    modules.push(first.emit_wasm());
    modules.reverse();
    Ok(modules)
}

/// The slots of the chunks' functions. One that an earlier module calls directly gets a slot behind the table's end.
fn slots(module: &mut Module, table: TableId, parts: &[Part]) -> Result<Slots> {
    let mut slots = Slots::new();
    for element in module.elements.iter() {
        let ElementKind::Active { offset: ConstExpr::Value(Value::I32(start)), .. } = element.kind else { continue };
        let ElementItems::Functions(functions) = &element.items else { bail!("the table holds more than functions") };
        let placed = (start.cast_unsigned()..).zip(functions.iter().map(|function| function.index()));
        slots.extend(placed.filter(|(_, function)| parts[*function] > 0));
    }
    let mut wanted = Vec::from_iter(exported(module).into_iter().filter(|function| parts[function.index()] > 0));
    for caller in module.funcs.iter() {
        wanted.extend(callees(caller).into_iter().filter(|callee| parts[callee.index()] > parts[caller.id().index()]));
    }
    let placed: BTreeSet<usize> = slots.values().copied().collect();
    let wanted = wanted.iter().map(|function| function.index()).filter(|function| !placed.contains(function));
    // In the order of their chunks, so that each chunk fills one run of slots.
    let more: BTreeSet<(Part, usize)> = wanted.map(|function| (parts[function], function)).collect();
    let table = module.tables.get_mut(table);
    let end = u32::try_from(table.initial)?;
    table.initial += more.len() as u64;
    table.maximum = table.maximum.map(|maximum| maximum.max(table.initial));
    slots.extend((end..).zip(more.into_iter().map(|(_, function)| function)));
    Ok(slots)
}

/// Turns the functions of the chunks after `part` into stand-ins. Returns the global that counts the linked chunks.
fn stand_in(module: &mut Module, slots: &Slots, parts: &[Part], part: Part) -> Result<GlobalId> {
    let table = module.tables.main_function_table()?.context("the module has no table of functions")?;
    let load = module.imports.iter().find(|import| import.name.starts_with(LOAD));
    let Some(&ImportKind::Function(load)) = load.map(|import| &import.kind) else {
        bail!("the module can't load its chunks")
    };
    let linked = module.globals.add_local(ValType::I32, true, false, ConstExpr::Value(Value::I32(0)));
    let functions: Vec<FunctionId> = module.funcs.iter().map(|function| function.id()).collect();
    let mut linkers = BTreeMap::new();
    for (slot, function) in slots.iter().filter(|(_, function)| parts[**function] > part) {
        let chunk = parts[*function];
        let need = *linkers.entry(chunk).or_insert_with(|| link_up_to(module, chunk, linked, load));
        let function = module.funcs.get_mut(functions[*function]);
        let kind = stand_in_for(function.ty(), (&mut module.types, &mut module.locals), (need, table, *slot));
        function.kind = kind;
    }
    Ok(linked)
}

/// Adds a function that calls `load` until `chunk` is linked.
fn link_up_to(module: &mut Module, chunk: Part, linked: GlobalId, load: FunctionId) -> FunctionId {
    let mut builder = FunctionBuilder::new(&mut module.types, &[], &[]);
    builder.func_body().loop_(None, |body| {
        let again = body.id();
        body.global_get(linked).i32_const(chunk.into()).binop(BinaryOp::I32LtU).if_else(
            None,
            |absent| {
                absent.call(load).br(again);
            },
            |_| {},
        );
    });
    builder.finish(Vec::new(), &mut module.funcs)
}

fn stand_in_for(
    ty: walrus::TypeId,
    (types, locals): (&mut ModuleTypes, &mut ModuleLocals),
    (need, table, slot): (FunctionId, TableId, u32),
) -> FunctionKind {
    let (params, results) = (types.params(ty).to_vec(), types.results(ty).to_vec());
    let mut builder = FunctionBuilder::new(types, &params, &results);
    let params: Vec<_> = params.into_iter().map(|param| locals.add(param)).collect();
    let mut body = builder.func_body();
    body.call(need);
    for param in &params {
        body.local_get(*param);
    }
    body.i32_const(slot.cast_signed()).call_indirect(ty, table);
    FunctionKind::Local(builder.local_func(params))
}

/// Makes the chunk `part` import the functions of earlier modules, each under its index.
fn import_all(module: &mut Module, parts: &[Part], part: Part) {
    for import in module.imports.iter_mut() {
        if let ImportKind::Function(function) = import.kind {
            (import.module, import.name) = (FIRST.to_string(), function.index().to_string());
        }
    }
    let local = module.funcs.iter_local().map(|(function, _)| function);
    let earlier = Vec::from_iter(local.filter(|function| parts.get(function.index()).is_some_and(|own| *own < part)));
    for function in earlier {
        let import = module.imports.add(&parts[function.index()].to_string(), &function.index().to_string(), function);
        let function = module.funcs.get_mut(function);
        function.kind = FunctionKind::Import(ImportedFunction { import, ty: function.ty() });
    }
}

/// Leaves a chunk nothing of its own but its functions, and makes it count itself as linked when it starts.
fn start(module: &mut Module, linked: GlobalId, part: Part) {
    module
        .exports
        .iter()
        .map(|export| export.id())
        .collect::<Vec<_>>()
        .into_iter()
        .for_each(|id| module.exports.delete(id));
    module.data.iter().map(|data| data.id()).collect::<Vec<_>>().into_iter().for_each(|id| module.data.delete(id));
    module
        .elements
        .iter()
        .map(|element| element.id())
        .collect::<Vec<_>>()
        .into_iter()
        .for_each(|id| module.elements.delete(id));
    for table in module.tables.iter_mut() {
        let import = module.imports.add(FIRST, &format!("table {}", table.id().index()), table.id());
        (table.import, table.maximum) = (Some(import), None);
        table.elem_segments.clear();
    }
    for memory in module.memories.iter_mut() {
        let import = module.imports.add(FIRST, &format!("memory {}", memory.id().index()), memory.id());
        (memory.import, memory.maximum) = (Some(import), None);
        memory.data_segments.clear();
    }
    let globals: Vec<GlobalId> = module.globals.iter().map(|global| global.id()).collect();
    for global in globals {
        let import = module.imports.add(FIRST, &format!("global {}", global.index()), global);
        module.globals.get_mut(global).kind = GlobalKind::Import(import);
    }
    let mut start = FunctionBuilder::new(&mut module.types, &[], &[]);
    start.func_body().i32_const(part.into()).global_set(linked);
    module.start = Some(start.finish(Vec::new(), &mut module.funcs));
}

/// Makes a chunk put its functions into their slots when it starts.
fn fill_slots<'a>(module: &mut Module, slots: impl Iterator<Item = (&'a u32, &'a usize)>) -> Result<()> {
    let table = module.tables.main_function_table()?.context("the module has no table of functions")?;
    let functions: Vec<FunctionId> = module.funcs.iter().map(|function| function.id()).collect();
    let mut runs: Vec<(u32, Vec<FunctionId>)> = Vec::new();
    for (slot, function) in slots {
        match runs.last_mut() {
            Some((start, run)) if *start as usize + run.len() == *slot as usize => run.push(functions[*function]),
            _ => runs.push((*slot, vec![functions[*function]])),
        }
    }
    for (start, run) in runs {
        let offset = ConstExpr::Value(Value::I32(start.cast_signed()));
        let element = module.elements.add(ElementKind::Active { table, offset }, ElementItems::Functions(run));
        module.tables.get_mut(table).elem_segments.insert(element);
    }
    Ok(())
}

/// Exports functions for later chunks, each under its index.
fn export_functions<'a>(module: &mut Module, indices: impl Iterator<Item = &'a usize>) {
    let functions: Vec<FunctionId> = module.funcs.iter().map(|function| function.id()).collect();
    for index in indices {
        module.exports.add(&index.to_string(), functions[*index]);
    }
}

/// Exports the globals, memories and tables that a chunk imports from the first module.
fn share_state(first: &mut Module, chunk: &Module) -> Result<()> {
    for import in chunk.imports.iter() {
        let item = match import.kind {
            ImportKind::Function(_) => continue,
            ImportKind::Global(global) => {
                ExportItem::Global(first.globals.iter().nth(global.index()).context("global")?.id())
            }
            ImportKind::Memory(memory) => {
                ExportItem::Memory(first.memories.iter().nth(memory.index()).context("memory")?.id())
            }
            ImportKind::Table(table) => {
                ExportItem::Table(first.tables.iter().nth(table.index()).context("table")?.id())
            }
            ImportKind::Tag(_) => bail!("exceptions are not shared"),
        };
        if !first.exports.iter().any(|export| export.name == import.name) {
            first.exports.add(&import.name, item);
        }
    }
    Ok(())
}

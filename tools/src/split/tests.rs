//! Tests of the recording, the placement and the cut, on a small module.
use anyhow::Result;
use walrus::{
    ConstExpr, ElementItems, ElementKind, ExportItem, FunctionBuilder, FunctionId, Module, RefType, ir::Value,
};

use crate::{
    cut::cut,
    mark,
    place::{Part, check_host, parts},
    recording::{Recording, stable_name},
};

/// Each function with those that it calls, which precede it. `main` is exported, and `ottla_lab::in_table` is in the table.
type Program<'a> = [(&'a str, &'a [&'a str])];

const PROGRAM: &Program = &[
    ("ottla_lab::shared", &[]),
    ("ottla_lab::deep", &["ottla_lab::shared"]),
    ("ottla_lab::rare", &["ottla_lab::deep"]),
    ("ottla_lab::groups", &["ottla_lab::deep", "ottla_lab::rare"]),
    ("ottla_lab::in_table", &[]),
    ("main", &["ottla_lab::shared", "ottla_lab::groups"]),
];

/// A module whose functions do nothing, at length, and call others.
fn module(program: &Program) -> Module {
    let mut module = Module::default();
    let ty = module.types.add(&[], &[]);
    module.add_import_func("glue", "__wbg_ottlaLinkChunk_0123456789abcdef", ty);
    let named = |module: &Module, name: &str| module.funcs.by_name(name).unwrap();
    for (name, callees) in program {
        let mut builder = FunctionBuilder::new(&mut module.types, &[], &[]);
        builder.name(name.to_string());
        let mut body = builder.func_body();
        for number in 0..200 {
            body.i32_const(number).drop();
        }
        for callee in *callees {
            body.call(named(&module, callee));
        }
        let function = builder.finish(Vec::new(), &mut module.funcs);
        module.funcs.get_mut(function).name = Some(name.to_string());
    }
    module.exports.add("main", named(&module, "main"));
    let table = module.tables.add_local(false, 2, Some(2), RefType::FUNCREF);
    let kind = ElementKind::Active { table, offset: ConstExpr::Value(Value::I32(1)) };
    let items: Vec<FunctionId> = module.funcs.by_name("ottla_lab::in_table").into_iter().collect();
    let element = module.elements.add(kind, ElementItems::Functions(items));
    module.tables.get_mut(table).elem_segments.insert(element);
    module
}

/// The recording of a first lesson and of a rest of Basics that run these functions, written and parsed again.
fn record(program: &Program, runs: [&[&str]; 2]) -> Result<Recording> {
    let module = module(program);
    let marks = runs.map(|run| {
        let has_run = |name: &Option<String>| run.contains(&name.as_deref().unwrap_or_default());
        Vec::from_iter(module.funcs.iter().map(|function| u8::from(has_run(&function.name))))
    });
    Recording::parse(&Recording::from_marks(&module, &marks)?.to_string())
}

fn recording() -> Result<Recording> {
    record(PROGRAM, [&["main", "ottla_lab::shared"], &["main", "ottla_lab::groups", "ottla_lab::deep"]])
}

/// The module of each function of the program.
fn placed(program: &Program, recording: &Recording) -> Vec<Part> {
    parts(&module(program), recording, 2).split_off(1)
}

/// Cuts a program, and checks that each module is valid and imports only what an earlier one exports.
fn linkable(program: &Program, recording: &Recording) -> Result<Vec<Module>> {
    let files = cut(|| Ok(module(program)), &parts(&module(program), recording, 2), 2)?;
    let modules = files.iter().map(|file| Module::from_buffer(file)).collect::<Result<Vec<_>>>()?;
    for (part, chunk) in modules.iter().enumerate().skip(1) {
        for import in chunk.imports.iter() {
            let source = &modules[..part][import.module.parse::<usize>()?];
            assert!(source.exports.iter().any(|export| export.name == import.name), "{}", import.name);
        }
    }
    Ok(modules)
}

#[test]
fn a_function_goes_into_the_module_of_the_first_run_that_calls_it() -> Result<()> {
    assert_eq!(placed(PROGRAM, &recording()?), [0, 1, 2, 1, 2, 0]);
    let modules = linkable(PROGRAM, &recording()?)?;
    // The first has `main`, `shared`, two stand-ins and a linker for each. Basics has `groups`, `deep`, a stand-in for `rare`, its
    // linker and a start function. The rest has `rare`, `in_table` and a start function.
    assert_eq!(Vec::from_iter(modules.iter().map(|module| module.funcs.iter_local().count())), [6, 5, 3]);
    assert_eq!(modules[0].tables.iter().next().unwrap().initial, 4, "slots for `groups` and `rare`");
    Ok(())
}

#[test]
fn a_new_or_renamed_function_stays_with_its_earliest_caller() -> Result<()> {
    let changed: &Program = &[
        ("ottla_lab::renamed", &[]),
        ("ottla_lab::new_for_rare", &[]),
        ("ottla_lab::new_for_groups", &[]),
        ("ottla_lab::rare", &["ottla_lab::new_for_rare", "ottla_lab::new_for_groups"]),
        ("ottla_lab::groups", &["ottla_lab::new_for_groups", "ottla_lab::renamed"]),
        ("main", &["ottla_lab::renamed", "ottla_lab::rare"]),
    ];
    assert_eq!(placed(changed, &recording()?), [0, 2, 1, 2, 1, 0]);
    linkable(changed, &recording()?).map(drop)
}

#[test]
fn an_empty_recording_leaves_the_engine_whole() -> Result<()> {
    let empty = Recording::parse("")?;
    assert_eq!(placed(PROGRAM, &empty), [0; 6]);
    let chunks = linkable(PROGRAM, &empty)?.split_off(1);
    assert!(chunks.iter().all(|chunk| chunk.funcs.iter_local().count() == 1), "only the start function");
    Ok(())
}

#[test]
fn a_recording_in_which_nothing_ran_gives_modules_that_link() -> Result<()> {
    let wrong = record(PROGRAM, [&[], &[]])?;
    assert_eq!(placed(PROGRAM, &wrong), [2, 2, 2, 2, 2, 0], "JavaScript calls `main`");
    linkable(PROGRAM, &wrong).map(drop)
}

#[test]
fn the_host_and_its_helpers_are_in_the_first_module_even_if_they_never_ran() -> Result<()> {
    let program: &Program = &[
        ("alloc::grow", &[]),
        ("<ottla_lab::LabConfig as core::clone::Clone>::clone", &["alloc::grow"]),
        ("<ottla_view::Update as serde_core::ser::Serialize>::serialize", &[]),
        ("<ottla_worker::engine::Engine>::respond", &[]),
        (
            "ottla_worker[2eb7]::host::dispatch",
            &["<ottla_lab::LabConfig as core::clone::Clone>::clone", "<ottla_worker::engine::Engine>::respond"],
        ),
        ("main", &["ottla_worker[2eb7]::host::dispatch"]),
    ];
    assert_eq!(placed(program, &record(program, [&["main"], &[]])?), [0, 0, 0, 2, 0, 0]);
    Ok(())
}

#[test]
fn a_program_that_ran_can_be_cloned_although_no_checkpoint_met_it() -> Result<()> {
    let program: &Program = &[
        ("<ottla_tools::Options as core::clone::Clone>::clone", &[]),
        ("<ottla_tools::Topics as Main>::clone_main", &["<ottla_tools::Options as core::clone::Clone>::clone"]),
        ("<ottla_tools::Acls as Main>::clone_main", &[]),
        ("<ottla_tools::Topics as Main>::step", &[]),
        ("main", &["<ottla_tools::Topics as Main>::step"]),
    ];
    let recording = record(program, [&["main", "<ottla_tools::Topics as Main>::step"], &[]])?;
    assert_eq!(placed(program, &recording), [0, 0, 2, 0, 0]);
    Ok(())
}

#[test]
fn a_queue_can_grow_although_it_did_not_in_the_recorded_run() -> Result<()> {
    const GROW: &str = "<alloc[e55a]::collections::vec_deque::VecDeque<ottla_world::Input>>::grow";
    let program: &Program = &[(GROW, &[]), ("main", &[GROW])];
    assert_eq!(placed(program, &record(program, [&["main"], &[]])?), [0, 0]);
    Ok(())
}

#[test]
fn a_renamed_host_is_an_error() {
    let error = check_host(&module(PROGRAM)).unwrap_err();
    assert!(error.to_string().starts_with("no function is in `ottla_worker::host::`"), "{error}");
}

#[test]
fn functions_with_one_stable_name_go_where_the_earliest_is_needed() -> Result<()> {
    let program: &Program = &[("a::{closure#0}", &[]), ("a::{closure#1}", &[]), ("main", &[])];
    assert_eq!(placed(program, &record(program, [&["main"], &["a::{closure#1}"]])?), [1, 1, 0]);
    Ok(())
}

#[test]
fn a_stable_name_has_no_hashes_or_counters() {
    for (name, stable) in [
        ("core[6a51abefd5362b2]::ptr::drop_glue::<lab[ea6e]::Run>[1]", "core::ptr::drop_glue::<lab::Run>"),
        ("<[f32] as a[1f]::Sum>::sum::{closure#12}[2]", "<[f32] as a::Sum>::sum::{closure}"),
        ("<&[a[1f]::B; 4usize]>::len.2601", "<&[a::B; 4usize]>::len"),
        ("memcmp.llvm.123", "memcmp"),
    ] {
        assert_eq!(stable_name(name), stable);
    }
}

#[test]
fn a_damaged_recording_names_the_command_that_remakes_it() {
    let error = Recording::parse("chunk 1\n<<<<<<< HEAD").unwrap_err();
    assert_eq!(error.to_string(), "line 2 is damaged. Run `cargo xtask record-engine`");
}

#[test]
fn an_instrumented_module_is_valid_and_exports_its_marks() -> Result<()> {
    let mut module = module(PROGRAM);
    mark::instrument(&mut module)?;
    let module = Module::from_buffer(&module.emit_wasm())?;
    assert!(module.exports.iter().any(|export| export.name == "marks" && matches!(export.item, ExportItem::Memory(_))));
    Ok(())
}

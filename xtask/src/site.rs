//! Builds the static site in `dist/`: the window, engine, author and Python wasm modules, their loaders, `index.html` and everything in `www/`.
//!
//! The site uses only relative URLs, so it can be served from any folder.
use std::{
    fs,
    hash::{DefaultHasher, Hash, Hasher},
    io::{self, Write},
    path::{Path, PathBuf},
    process::Command,
};

use walkdir::WalkDir;

use crate::{
    process::{Job, Result, WASM, cargo, executable, parallel, root, run, target_dir},
    progress::build_with_progress,
    python_module, setup,
    tools::{self, Purpose},
};

/// The package and the binary name of each wasm program of the page.
const PROGRAMS: [(&str, &str); 3] = [("ottla-window", "window"), ("ottla-worker", ENGINE), ("ottla-worker", AUTHOR)];
const ENGINE: &str = "engine";
const AUTHOR: &str = "author";
/// The recording that chooses the functions of the engine's chunks.
pub(crate) const RECORDING: &str = "src/site/worker/chunks.recording";
/// The engine's chunks, in the order of `www/chunk.js`.
const CHUNKS: [&str; 2] = ["engine_basics.wasm", "engine_rest.wasm"];
/// Compiler flags of the release build. `split` needs v0 symbol names, which include generic arguments. The inlining limit keeps
/// large functions out of their only caller: otherwise a broker compiles to one huge function, which cannot be split and which
/// browsers are slow to optimize.
const RELEASE_RUSTFLAGS: &str = "-Csymbol-mangling-version=v0 -Cllvm-args=-inline-max-stacksize=400";
/// A valid wasm module with no content.
const EMPTY_MODULE: &[u8] = b"\0asm\x01\0\0\0";

/// The cargo profile that the wasm modules are built with.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Profile {
    /// The published build: small, split and compressed, but slow to build.
    Release,
    /// The development build: large, but fast to rebuild.
    Page,
}

impl Profile {
    /// The profile's name in `Cargo.toml`, which is also its folder under `target/`.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Profile::Release => "site",
            Profile::Page => "page",
        }
    }

    fn purpose(self) -> Purpose {
        if self == Profile::Release { Purpose::Release } else { Purpose::Development }
    }
}

/// What `split` does to the engine's module.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Split {
    None,
    /// It moves functions into the chunks.
    Cut,
    /// It makes each function mark that it has run.
    Mark,
}

/// Builds the site and returns its folder.
pub(crate) fn build(profile: Profile) -> Result<PathBuf> {
    setup::wasm_target()?;
    parallel(vec![Box::new(move || wasm(profile)), Box::new(move || tools::build(profile.purpose()))])?;
    fill_dist(profile, true)
}

/// Builds a development site without the Python interpreter. [`python_module::add_to_site`] can add it later.
pub(crate) fn build_without_python() -> Result<PathBuf> {
    let profile = Profile::Page;
    setup::wasm_target()?;
    parallel(vec![Box::new(move || window_and_engine(profile)), Box::new(move || tools::build(profile.purpose()))])?;
    fill_dist(profile, false)
}

/// Builds an uncompressed release site in `folder`, whose engine is whole and marks the functions that run. Returns the engine's
/// module with its function names.
pub(crate) fn build_for_recording(folder: &Path) -> Result<PathBuf> {
    let profile = Profile::Release;
    setup::wasm_target()?;
    parallel(vec![Box::new(move || window_and_engine(profile)), Box::new(move || tools::build(profile.purpose()))])?;
    fill(folder, profile, Split::Mark)?;
    run("packing", Command::new(executable("xtask", "pack")).arg(folder))?;
    Ok(named_engine())
}

/// Where [`build_for_recording`] keeps the engine's module as `wasm-bindgen` wrote it.
fn named_engine() -> PathBuf {
    target_dir().join("bound").join("engine_named.wasm")
}

/// Compiles the wasm modules.
fn wasm(profile: Profile) -> Result<()> {
    parallel(vec![Box::new(move || window_and_engine(profile)), Box::new(move || python_module::compile(profile))])
}

fn window_and_engine(profile: Profile) -> Result<()> {
    let mut command = cargo(&["build", "--locked", "--profile", profile.name()]);
    command.args(PROGRAMS.iter().flat_map(|(_, bin)| ["--bin", bin]));
    command.env("OTTLA_TEXTS", texts_dir()).env("OTTLA_MANUAL", manual_dir(profile));
    if profile == Profile::Release {
        command.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS", RELEASE_RUSTFLAGS);
    }
    let packages = PROGRAMS.iter().flat_map(|(package, _)| ["--package", package]);
    build_with_progress("site wasm", &mut command, &Vec::from_iter(packages.chain(["--target", WASM])))
}

/// The folder into which the window's build script writes the lesson texts and their index.
fn texts_dir() -> PathBuf {
    target_dir().join("texts")
}

/// The folder into which the build scripts write the text of the manual pages, one file per catalogue.
fn manual_dir(profile: Profile) -> PathBuf {
    target_dir().join(WASM).join(profile.name()).join("manual")
}

/// The site's folder.
pub(crate) fn dist() -> PathBuf {
    root().join("dist")
}

/// Fills the site's folder from the output of [`wasm`] and [`tools::build`], and returns it.
fn fill_dist(profile: Profile, with_python: bool) -> Result<PathBuf> {
    let dist = dist();
    fill(&dist, profile, if profile == Profile::Release { Split::Cut } else { Split::None })?;
    if with_python {
        python_module::install(profile, &dist)?;
    }
    let compression_cache = (profile == Profile::Release).then(|| target_dir().join("compressed"));
    run("packing", Command::new(executable("xtask", "pack")).arg(&dist).args(compression_cache))?;
    Ok(dist)
}

/// Replaces the content of `site` with the site's files, except for the Python interpreter. They are not packed yet.
fn fill(site: &Path, profile: Profile, split: Split) -> Result<()> {
    if site.exists() {
        fs::remove_dir_all(site)?;
    }
    fs::create_dir_all(site)?;
    let bind = |bin| bindings(profile, bin, if bin == ENGINE { split } else { Split::None });
    parallel(PROGRAMS.map(|(_, bin)| Box::new(move || copy_tree(&bind(bin)?, site)) as Job).into())?;
    copy_tree(&texts_dir(), site)?;
    run("pages", Command::new(executable("xtask", "pages")).arg(root()).arg(site))?;
    copy_tree(&root().join("www"), site)?;
    for (module, script, constant) in [
        ("engine_bg.wasm", "engine-progress.js", "ENGINE_BYTES"),
        (CHUNKS[0], "engine-loader.js", "BASICS_BYTES"),
        (CHUNKS[1], "engine-loader.js", "REST_BYTES"),
        ("author_bg.wasm", "own/author.js", "AUTHOR_BYTES"),
    ] {
        let bytes = fs::metadata(site.join(module))?.len();
        fill_in(&site.join(script), &format!("{constant} = 0;"), &format!("{constant} = {bytes};"))?;
    }
    Ok(())
}

/// Replaces a placeholder in one of the site's scripts.
pub(crate) fn fill_in(script: &Path, placeholder: &str, value: &str) -> Result<()> {
    let text = fs::read_to_string(script)?;
    if !text.contains(placeholder) {
        return Err(format!("{} must contain `{placeholder}`", script.display()).into());
    }
    Ok(fs::write(script, text.replace(placeholder, value))?)
}

/// Runs wasm-bindgen on a program, and then `split`. Returns the output folder, which is reused while its inputs are unchanged.
fn bindings(profile: Profile, bin: &str, split: Split) -> Result<PathBuf> {
    let compiled = target_dir().join(WASM).join(profile.name()).join(format!("{bin}.wasm"));
    let (bindgen, splitter) = (executable("xtask", "bindgen"), executable("xtask", "split"));
    let version = |path: &Path| fs::metadata(path).and_then(|meta| Ok((meta.modified()?, meta.len())));
    let split_inputs = match split {
        Split::None => vec![],
        Split::Cut => vec![version(&splitter)?, version(&root().join(RECORDING))?],
        Split::Mark => vec![version(&splitter)?],
    };
    let inputs = format!("{:?}", (version(&compiled)?, version(&bindgen)?, split, split_inputs));
    let cache = target_dir().join("bound").join(format!("{profile:?}"));
    let (dir, inputs_file) = (cache.join(bin), cache.join(format!("{bin}.txt")));
    if fs::read_to_string(&inputs_file).is_ok_and(|cached| cached == inputs) {
        return Ok(dir);
    }
    if dir.exists() {
        fs::write(&inputs_file, "")?; // An interrupted run must not look complete.
        fs::remove_dir_all(&dir)?;
    }
    let keep_names = (split != Split::None).then_some("--names");
    run(&format!("wasm-bindgen {bin}"), Command::new(bindgen).arg(compiled).arg(&dir).args(keep_names))?;
    let mut modules = vec![dir.join(format!("{bin}_bg.wasm"))];
    if bin == ENGINE {
        modules.extend(CHUNKS.map(|chunk| dir.join(chunk)));
        split_engine(split, &modules[0], &modules[1..])?;
        add_manual(profile, &modules[1])?;
    } else if bin == AUTHOR {
        add_manual(profile, &modules[0])?;
    }
    write_build_id(&dir.join(format!("{bin}.js")), &modules)?;
    fs::write(inputs_file, inputs)?;
    Ok(dir)
}

/// Changes the engine's module in place, and writes its chunks.
fn split_engine(split: Split, module: &Path, chunks: &[PathBuf]) -> Result<()> {
    // A whole engine gets chunks without functions, so that all builds load in the same way.
    for chunk in chunks {
        fs::write(chunk, EMPTY_MODULE)?;
    }
    let mut splitter = Command::new(executable("xtask", "split"));
    match split {
        Split::None => Ok(()),
        Split::Cut => {
            run("splitting the engine", splitter.arg("cut").arg(module).arg(root().join(RECORDING)).args(chunks))
        }
        Split::Mark => {
            fs::rename(module, named_engine())?;
            run("instrumenting the engine", splitter.arg("mark").arg(named_engine()).arg(module))
        }
    }
}

/// Appends the manual pages to the engine's first chunk or the author module, where `www/chunk.js` reads them.
fn add_manual(profile: Profile, chunk: &Path) -> Result<()> {
    let mut files = fs::read_dir(manual_dir(profile))?.collect::<io::Result<Vec<_>>>()?;
    files.sort_by_key(fs::DirEntry::file_name);
    for file in files {
        append(chunk, &custom_section(&format!("manual/{}", file.file_name().display()), &fs::read(file.path())?))?;
    }
    Ok(())
}

fn append(path: &Path, bytes: &[u8]) -> io::Result<()> {
    fs::OpenOptions::new().append(true).open(path)?.write_all(bytes)
}

/// Writes one build id into a program's script and modules. The loaders in `www/` refuse files whose ids differ.
fn write_build_id(script: &Path, modules: &[PathBuf]) -> Result<()> {
    let mut hasher = DefaultHasher::new();
    fs::read(script)?.hash(&mut hasher);
    for module in modules {
        fs::read(module)?.hash(&mut hasher);
    }
    let build = format!("{:016x}", hasher.finish());
    append(script, format!("export const BUILD = '{build}';\nexport const exported = () => wasm;\n").as_bytes())?;
    for module in modules {
        append(module, &custom_section("build", build.as_bytes()))?;
    }
    Ok(())
}

/// Encodes a wasm custom section.
pub(crate) fn custom_section(name: &str, content: &[u8]) -> Vec<u8> {
    let payload = [&leb128(name.len()), name.as_bytes(), content].concat();
    [vec![0], leb128(payload.len()), payload].concat()
}

fn leb128(number: usize) -> Vec<u8> {
    let mut bytes = Vec::new();
    ottla_varint::put_unsigned(&mut bytes, number as u64);
    bytes
}

/// Copies a folder recursively, without its `.ts` files, which are only type declarations.
pub(crate) fn copy_tree(from: &Path, to: &Path) -> Result<()> {
    for entry in WalkDir::new(from).min_depth(1) {
        let entry = entry?;
        let target = to.join(entry.path().strip_prefix(from)?);
        if !entry.file_type().is_dir() && target.extension().is_none_or(|extension| extension != "ts") {
            fs::create_dir_all(target.parent().unwrap_or(to))?;
            fs::copy(entry.path(), target)?;
        }
    }
    Ok(())
}

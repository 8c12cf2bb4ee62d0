//! The static site in `dist/`: the wasm modules of window and engine, their loaders, `index.html` and everything in `www/`.
//!
//! Serves `build`, `serve` and the end-to-end tests. The site names nothing by an absolute path: it works from any folder.
use std::{
    fs,
    hash::{DefaultHasher, Hash, Hasher},
    io::Write,
    path::{Path, PathBuf},
    process::Command,
};

use crate::{
    lint,
    process::{Job, Result, WASM, cargo, parallel, root, run, target_dir},
    setup,
};

/// The page's programs: package and binary.
const PROGRAMS: [(&str, &str); 2] = [("ottla-window", "window"), ("ottla-worker", ENGINE)];
const ENGINE: &str = "engine";
/// Names with all their types: `split` tells functions apart by them. And no function with more than 400 bytes of its own on the stack becomes a part of another,
/// even if that one alone calls it: else whatever a broker can do is one function, which travels whole, and which the browser compiles again and again
/// while somebody waits for the first answer.
const PUBLISHED: &str = "-Csymbol-mangling-version=v0 -Cllvm-args=-inline-max-stacksize=400";

/// How hard a site is compressed that is published, or only tested: that takes a minute and a half, or seconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effort {
    /// What travels is larger than it need be.
    Little,
    /// As small as it gets.
    Best,
}

/// How the wasm modules are built: the profile's name in `Cargo.toml`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Profile {
    /// What is published: small, and slow to link.
    Release,
    /// While one works on the page: built in a fraction of the time.
    Page,
    /// As what is published, but each program is whole and notes which of its functions are called.
    Marked,
}

impl Profile {
    /// The profile's name, and that of its folder under `target/`.
    pub fn name(self) -> &'static str {
        match self {
            Profile::Release | Profile::Marked => "site",
            Profile::Page => "page",
        }
    }
}

/// Builds the site from the sources; gives its folder.
pub fn build(profile: Profile) -> Result<PathBuf> {
    setup::wasm_target()?;
    parallel(vec![Box::new(move || wasm(profile)), Box::new(move || tools(profile))])?;
    assemble(profile, Effort::Best)
}

/// What makes a site of the modules. While one works on the page nothing is compressed.
pub fn tools(profile: Profile) -> Result<()> {
    let compress: &[&str] = if profile == Profile::Release { &["--features", "compress"] } else { &[] };
    setup::tools(&[&["--bin", "bindgen", "--bin", "pack", "--bin", "split"], compress].concat())?;
    run(
        "page generator",
        &mut cargo(&["build", "--quiet", "--locked", "--profile", "xtask", "--package", "ottla-pages"]),
    )
}

/// The wasm modules.
pub fn wasm(profile: Profile) -> Result<()> {
    run("site wasm", &mut modules(profile))
}

/// The same, linted on the way: no test in wasm is built with all of it.
pub fn linted_wasm() -> Result<()> {
    run("site wasm, linted", lint::on_the_way(&mut modules(Profile::Release)))
}

fn modules(profile: Profile) -> Command {
    let mut command = cargo(&["build", "--locked", "--profile", profile.name()]);
    command.args(PROGRAMS.iter().flat_map(|(package, bin)| ["--package", package, "--bin", bin]));
    command.args(["--target", WASM]).env("OTTLA_TEXTS", texts());
    if profile != Profile::Page {
        command.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS", PUBLISHED);
    }
    command
}

/// Where the build of the window's program leaves the texts of the lessons, and their list.
fn texts() -> PathBuf {
    target_dir().join("texts")
}

/// The folder of the site.
pub fn dist() -> PathBuf {
    root().join("dist")
}

/// Makes the folder of the site of what [`wasm`] and [`tools`] have built.
pub fn assemble(profile: Profile, effort: Effort) -> Result<PathBuf> {
    let dist = dist();
    if dist.exists() {
        fs::remove_dir_all(&dist)?;
    }
    fs::create_dir_all(&dist)?;
    let site = dist.as_path();
    parallel(PROGRAMS.map(|(_, bin)| Box::new(move || copy_tree(&bound(profile, bin)?, site)) as Job).into())?;
    copy_tree(&texts(), &dist)?;
    run("pages", Command::new(target_dir().join("xtask/pages")).arg(root()).arg(&dist))?;
    copy_tree(&root().join("www"), &dist)?;
    let mut pack = Command::new(target_dir().join("xtask/pack"));
    let options = match effort {
        _ if profile != Profile::Release => Vec::new(),
        Effort::Little => vec![target_dir().join("compressed-quickly"), "--quick".into()],
        Effort::Best => vec![target_dir().join("compressed")],
    };
    run("packing", pack.arg(&dist).args(options))?;
    Ok(dist)
}

/// A folder with the script and the module of a program, as browsers take them. It is made again only for another module.
fn bound(profile: Profile, bin: &str) -> Result<PathBuf> {
    let module = target_dir().join(WASM).join(profile.name()).join(format!("{bin}.wasm"));
    let bindgen = target_dir().join("xtask/bindgen");
    let time = |path: &Path| fs::metadata(path).and_then(|meta| Ok((meta.modified()?, meta.len())));
    let made_of = format!("{:?}", (time(&module)?, time(&bindgen)?, time(&later_list(bin))?));
    let bound = target_dir().join("bound").join(format!("{profile:?}"));
    let (dir, note) = (bound.join(bin), bound.join(format!("{bin}.txt")));
    if fs::read_to_string(&note).is_ok_and(|noted| noted == made_of) {
        return Ok(dir);
    }
    if bound.exists() {
        fs::write(&note, "")?; // what is half made is made again
    }
    let names = (profile != Profile::Page).then_some("--names");
    run(&format!("wasm-bindgen {bin}"), Command::new(bindgen).arg(module).arg(&dir).args(names))?;
    let modules = [dir.join(format!("{bin}_bg.wasm")), dir.join(format!("{bin}_later.wasm"))];
    divide(profile, &modules, &later_list(bin))?;
    stamp(&dir.join(format!("{bin}.js")), &modules)?;
    fs::write(note, made_of)?;
    Ok(dir)
}

/// The functions of a program that a visitor's first step does without.
fn later_list(bin: &str) -> PathBuf {
    root().join(if bin == ENGINE { "src/worker/later.txt" } else { "src/window/later.txt" })
}

/// Those lists, each after its program's name.
pub fn later_lists() -> impl Iterator<Item = PathBuf> {
    PROGRAMS.iter().flat_map(|(_, bin)| [PathBuf::from(bin), later_list(bin)])
}

/// Moves those functions from a program's module into another. While one works on the page that one is empty.
fn divide(profile: Profile, [module, later]: &[PathBuf; 2], list: &Path) -> Result<()> {
    let mut split = Command::new(target_dir().join("xtask/split"));
    match profile {
        Profile::Release => return run("dividing", split.args([module, later]).arg(list)),
        Profile::Marked => run("marking", split.arg("--mark").arg(module))?,
        Profile::Page => {}
    }
    Ok(fs::write(later, b"\0asm\x01\0\0\0")?)
}

/// Writes a number into script and modules of a program: `www/program.js` starts none that don't match.
fn stamp(script: &Path, modules: &[PathBuf]) -> Result<()> {
    let mut hasher = DefaultHasher::new();
    fs::read(script)?.hash(&mut hasher);
    for module in modules {
        fs::read(module)?.hash(&mut hasher);
    }
    let build = format!("{:016x}", hasher.finish());
    let append = |path: &Path, bytes: &[u8]| fs::OpenOptions::new().append(true).open(path)?.write_all(bytes);
    append(script, format!("export const BUILD = '{build}';\nexport const exported = () => wasm;\n").as_bytes())?;
    for module in modules {
        // A custom section: its kind (0), its size, and its name, each text after its length.
        append(module, &[&[0, 22, 5], b"build".as_slice(), build.as_bytes()].concat())?;
    }
    Ok(())
}

fn copy_tree(from: &Path, to: &Path) -> Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        let target = to.join(entry.file_name());
        if entry.file_type()?.is_dir() {
            copy_tree(&entry.path(), &target)?;
        } else {
            fs::copy(entry.path(), target)?;
        }
    }
    Ok(())
}

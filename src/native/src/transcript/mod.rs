//! `ottla transcript check`: recordings of real Kafka, run against the engine and compared. Serves CI and those who mend
//! the engine; invariant: only `masks.toml` and a file's own flags forgive a difference.

mod colours;
mod compare;
mod help;
mod known;
mod masks;
mod runner;
mod script;
#[cfg(unix)]
mod tools;

use crate::{files, messages::msg};
use known::Known;
use masks::Masks;
use script::{Flags, Script, ScriptError};
use std::{
    fs,
    path::{Path, PathBuf},
    process::ExitCode,
};

/// Where the masks and the list of known failures stand, unless said otherwise.
const FOLDER: &str = "tests/transcripts";

#[derive(Debug, clap::Args)]
pub struct Options {
    #[arg(value_name = "PATH", required_unless_present = "list_known", help = msg!(cli_transcript_paths))]
    paths: Vec<PathBuf>,
    #[arg(long, value_name = "FILE", default_value = "tests/transcripts/known-failures.txt", help = msg!(cli_transcript_known))]
    known: PathBuf,
    #[arg(long, help = msg!(cli_transcript_list_known))]
    list_known: bool,
    #[arg(long, value_name = "DIR", help = msg!(cli_transcript_tools))]
    tools: Option<PathBuf>,
    #[arg(long, help = msg!(cli_transcript_strict))]
    strict: bool,
}

pub fn main(options: &Options) -> ExitCode {
    let known = Known::parse(&fs::read_to_string(&options.known).unwrap_or_default());
    if options.list_known {
        known.entries().for_each(|(path, reason)| println!("{path}  # {reason}"));
        return ExitCode::SUCCESS;
    }
    match check_all(&options.paths, &known, options.tools.as_deref(), options.strict) {
        Ok(0) => ExitCode::SUCCESS,
        Ok(_) => ExitCode::FAILURE,
        Err(reason) => {
            eprintln!("ottla transcript check: {reason}");
            ExitCode::from(2)
        }
    }
}

/// Checks every file; how many have a verdict that is not the expected one. With real tools nothing is known to fail: our own
/// tools' gaps are not theirs. When `strict`, flags
/// forgive nothing: what still passes does not need them.
fn check_all(paths: &[PathBuf], known: &Known, tools: Option<&Path>, strict: bool) -> Result<usize, String> {
    let masks_path = Path::new(FOLDER).join("masks.toml");
    let masks = fs::read_to_string(&masks_path).map_err(|e| format!("{}: {e}", masks_path.display()))?;
    let masks = Masks::parse(&masks).map_err(|e| e.to_string())?;
    let (mut passed, mut failed, mut expected) = (0, 0, 0);
    let files = files::find(paths, "transcript").map_err(|e| e.to_string())?;
    if files.is_empty() {
        return Err("no recording there".to_owned());
    }
    // Real tools look at the clock.
    let at_once = if tools.is_some() { 1 } else { files::processors() };
    let diff = |path: &Path| check(path, &masks, tools, strict).unwrap_or_else(|error| Some(format!("{error}\n")));
    files::each(&files, at_once, diff, |path, diff| match (diff, known.reason(path).filter(|_| tools.is_none())) {
        (None, None) => {
            passed += 1;
            println!("ok    {}", path.display());
        }
        (None, Some(_)) => {
            failed += 1;
            println!("FAIL  {}: it passes, so remove it from the known failures", path.display());
        }
        (Some(_), Some(reason)) => {
            expected += 1;
            println!("known {} ({reason})", path.display());
        }
        (Some(diff), None) => {
            failed += 1;
            println!("FAIL  {}\n{diff}", path.display());
        }
    });
    println!("{expected} known failures");
    println!("{passed} passed, {failed} failed");
    Ok(failed)
}

/// Runs one file, with Kafka's own tools if their folder is given; `Ok(None)` if it passes, else a readable diff.
///
/// # Errors
/// The file can't be read or is no transcript.
pub fn check(path: &Path, masks: &Masks, tools: Option<&Path>, strict: bool) -> Result<Option<String>, ScriptError> {
    let text = files::read(path).map_err(|e| ScriptError { line: 0, reason: e.to_string() })?;
    let mut script = Script::parse(&text)?;
    if strict {
        script
            .steps
            .iter_mut()
            .for_each(|step| step.flags = Flags { quiet_ms: step.flags.quiet_ms, ..Flags::default() });
    }
    Ok(match tools {
        None => runner::run(&script, masks).err(),
        #[cfg(unix)]
        Some(tools) => tools::run(&script, masks, tools).err(),
        #[cfg(not(unix))]
        Some(_) => Some("real tools are run on Unix only\n".to_owned()),
    })
}

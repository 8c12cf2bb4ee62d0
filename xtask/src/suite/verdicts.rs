//! Checks that the code lessons' "Test under faults" (`ottla lesson test`) passes correct programs and fails wrong ones,
//! with more seeds than CI has time for.
use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use crate::process::{Result, executable, root, run, timed};

/// Each solution runs with this multiple of its lesson's number of seeds, to show that it does not pass by luck.
const SEED_FACTOR: u32 = 10;

/// Tests each lesson's solution, and its cases in `tests/fault-test`.
pub fn check() -> Result<()> {
    for folder in entries(&root().join("lessons/code"))? {
        let id = name(&folder);
        // A challenge has its own check.
        if id.starts_with("challenge-") {
            continue;
        }
        let test = || {
            let mut command = Command::new(executable("release", "ottla"));
            command.args(["lesson", "test", &id]);
            command
        };
        let lesson = fs::read_to_string(root().join(format!("lessons/{id}.md")))?;
        let runs = lesson.lines().find_map(|line| line.strip_prefix("runs = ")).ok_or(format!("{id} has no test"))?;
        run(&id, test().arg(format!("--runs={}", runs.parse::<u32>()? * SEED_FACTOR)))?;
        let cases = root().join("tests/fault-test").join(&id);
        for case in if cases.is_dir() { entries(&cases)? } else { Vec::new() } {
            let (label, expected) = (format!("{id}/{}", name(&case)), i32::from(name(&case).starts_with("fail-")));
            timed(&label, || match test().args(entries(&case)?).status()? {
                status if status.code() == Some(expected) => Ok(()),
                status => Err(format!("{label}: {status}, and {expected} was expected").into()),
            })?;
        }
    }
    Ok(())
}

fn name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

fn entries(folder: &Path) -> Result<Vec<PathBuf>> {
    let mut all = fs::read_dir(folder)?.map(|entry| Ok(entry?.path())).collect::<Result<Vec<_>>>()?;
    all.sort();
    Ok(all)
}

//! The scripts in `tests/shell` print the same and exit with the same status as in bash.
//!
//! `ONLY=TEXT` selects the scripts that contain this text. `examples/record_shell.rs` records new cases.
#![allow(clippy::disallowed_methods, reason = "the cases are read from files")]

mod table_file;

use ottla_bash::{
    SMALL_TOOLS,
    shell::{ShellOptions, shell_process},
};
use ottla_command::{catalogue::Catalogue, program::Environment};
use ottla_world::{Sink, Source, SpawnSpec, Stdio, TraceEvent, World, WorldConfig};
use std::fs;
use table_file::{Case, cases, difference, files, shown};

/// Marks an unsupported case, for which the shell must print an `[ottla]` message.
const REFUSED: &str = "#~ refused";

fn ours(case: &Case) -> Vec<String> {
    let mut world = World::new(WorldConfig::default());
    let host = world.add_host("laptop");
    world.watch();
    let [out, err] = [world.new_capture(), world.new_capture()];
    let stdin = Source::Bytes(case.stdin().into_bytes().into());
    let stdio = Stdio { stdin, stdout: Sink::Capture(out), stderr: Sink::Capture(err) };
    let env = Environment { catalogue: Catalogue(&[SMALL_TOOLS]), ..Environment::default() };
    let script = Some(case.script.join("\n"));
    let process = shell_process(ShellOptions { script, cwd: "home/you".into(), env, ..ShellOptions::default() });
    let command = "bash".to_owned();
    let pid = world.spawn(SpawnSpec { process, host, stdio, command, reads_stdin: true, delay_us: 0 });
    let end = world.now().plus_millis(60_000);
    world.run_until(end);
    let code = world.take_trace().into_iter().find_map(|event| match event {
        TraceEvent::Exited { pid: p, status: Some(status), .. } if p == pid => Some(status.shell_code()),
        _ => None,
    });
    shown("/home/you", &world.take_capture(out), &world.take_capture(err), code.unwrap_or(255))
}

#[test]
fn scripts_match_bash() {
    let (mut wrong, mut count) = (String::new(), 0);
    for file in files() {
        for case in cases(&fs::read_to_string(&file).unwrap()) {
            if !case.is_asked() {
                continue;
            }
            let seen = ours(&case);
            let right = match case.before.last().is_some_and(|line| line == REFUSED) {
                true => seen.iter().any(|line| line.contains("[ottla] ")),
                false => seen == case.seen,
            };
            if !right {
                (wrong, count) = (wrong + &difference(&file, &case, &seen), count + 1);
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong}{count} lines differ");
}

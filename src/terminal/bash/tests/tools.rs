//! Compares the Unix tools with recordings of the real ones in `tests/recordings/shell/tools`. The README there explains the format and
//! how to record.

use ottla_bash::{
    SMALL_TOOLS,
    shell::{ShellOptions, shell_process},
};
use ottla_command::{catalogue::Catalogue, program::Environment};
use ottla_world::{Sink, Source, SpawnSpec, Stdio, TraceEvent, World, WorldConfig};
use std::{
    fs,
    io::Write,
    path::{Path, PathBuf},
    process::{Command, Stdio as Streams},
};

/// A command line and its recorded result.
struct Case {
    command: String,
    stdin: String,
    /// The recorded stdout (`| `), stderr (`! `) and exit code (`? `) lines.
    recorded: Vec<String>,
}

/// A file of cases: the setup lines that run before each case, and the cases with their comments.
struct Table {
    path: PathBuf,
    preamble: Vec<String>,
    cases: Vec<(Vec<String>, Case)>,
}

fn tables() -> Vec<Table> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../tests/recordings/shell/tools");
    let wanted = std::env::var("TOOL").unwrap_or_default();
    let mut paths: Vec<PathBuf> = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    paths.retain(|path| path.extension().is_some_and(|e| e == "txt") && path.to_string_lossy().contains(&wanted));
    paths.sort();
    paths.into_iter().map(Table::read).collect()
}

impl Table {
    fn read(path: PathBuf) -> Table {
        let text = fs::read_to_string(&path).unwrap();
        let mut table = Table { path, preamble: Vec::new(), cases: Vec::new() };
        let mut comments = Vec::new();
        for line in text.trim_end_matches('\n').split('\n') {
            let (sign, rest) = line.split_at(line.len().min(2));
            match (sign, table.cases.last_mut()) {
                ("@ ", _) => table.preamble.push(rest.to_owned()),
                ("$ ", _) => {
                    let case = Case { command: rest.to_owned(), stdin: String::new(), recorded: Vec::new() };
                    table.cases.push((std::mem::take(&mut comments), case));
                }
                ("> ", Some((_, case))) => case.command += &format!("\n{rest}"),
                ("< ", Some((_, case))) => case.stdin += &format!("{rest}\n"),
                ("| " | "! " | "? ", Some((_, case))) => case.recorded.push(line.to_owned()),
                ("" | "# " | "#", _) => comments.push(line.to_owned()),
                _ => panic!("{}: {line}", table.path.display()),
            }
        }
        table
    }

    fn script(&self, case: &Case) -> String {
        self.preamble.iter().map(|line| format!("{line}\n")).collect::<String>() + &case.command
    }

    /// Rewrites the file with the real tools' output.
    fn record(&self) {
        let mut out: String = self.preamble.iter().map(|line| format!("@ {line}\n")).collect();
        for (comments, case) in &self.cases {
            comments.iter().for_each(|line| out += &format!("{line}\n"));
            out += &format!("$ {}\n", case.command.replace('\n', "\n> "));
            case.stdin.lines().for_each(|line| out += &format!("< {line}\n"));
            run_in_bash(&self.script(case), &case.stdin).iter().for_each(|line| out += &format!("{line}\n"));
        }
        fs::write(&self.path, out).unwrap();
    }
}

/// Prefixes each line with `sign`. An unterminated last line ends in a backslash.
fn lines(sign: char, data: &[u8]) -> Vec<String> {
    let text = String::from_utf8_lossy(data);
    let mut lines: Vec<String> = text.split('\n').map(|line| format!("{sign} {line}")).collect();
    match text.is_empty() || text.ends_with('\n') {
        true => drop(lines.pop()),
        false => lines.last_mut().unwrap().push('\\'),
    }
    lines
}

fn result(out: &[u8], err: &[u8], code: i32) -> Vec<String> {
    [lines('|', out), lines('!', err), vec![format!("? {code}")]].concat()
}

fn run_in_bash(script: &str, stdin: &str) -> Vec<String> {
    let folder = tempfile::tempdir().unwrap();
    let mut command = Command::new("bash");
    command.args(["-c", script]).current_dir(&folder).env("LC_ALL", "C.UTF-8").env("TZ", "UTC").env_remove("LANGUAGE");
    command.stdin(Streams::piped()).stdout(Streams::piped()).stderr(Streams::piped());
    let mut child = command.spawn().unwrap();
    // The write may fail, because a command can exit without reading its input.
    let _ = child.stdin.take().unwrap().write_all(stdin.as_bytes());
    let output = child.wait_with_output().unwrap();
    result(&output.stdout, &output.stderr, output.status.code().unwrap_or(255))
}

pub(crate) fn run_in_ottla(script: &str, stdin: &str) -> Vec<String> {
    let mut world = World::new(WorldConfig::default());
    let host = world.add_host("laptop");
    world.watch();
    let [out, err] = [world.new_capture(), world.new_capture()];
    let stdin = Source::Bytes(stdin.as_bytes().to_vec().into());
    let stdio = Stdio { stdin, stdout: Sink::Capture(out), stderr: Sink::Capture(err) };
    let env = Environment { catalogue: Catalogue(&[SMALL_TOOLS]), ..Environment::default() };
    let process = shell_process(ShellOptions {
        script: Some(script.to_owned()),
        cwd: "home/you".into(),
        env,
        ..ShellOptions::default()
    });
    let command = "bash".to_owned();
    let pid = world.spawn(SpawnSpec { process, host, stdio, command, reads_stdin: true, delay_us: 0 });
    let end = world.now().plus_millis(600_000);
    world.run_until(end);
    let code = world.take_trace().into_iter().find_map(|event| match event {
        TraceEvent::Exited { pid: p, status: Some(status), .. } if p == pid => Some(status.shell_code()),
        _ => None,
    });
    result(&world.take_capture(out), &world.take_capture(err), code.map_or(255, i32::from))
}

#[test]
fn output_matches_real_tools() {
    // `FILL=1` records this machine's tools instead.
    if std::env::var_os("FILL").is_some() {
        return tables().iter().for_each(Table::record);
    }
    let (mut count, mut failures) = (0, String::new());
    for table in tables() {
        for (_, case) in &table.cases {
            let actual = run_in_ottla(&table.script(case), &case.stdin);
            count += 1;
            if actual != case.recorded {
                let name = table.path.file_stem().unwrap().to_string_lossy().into_owned();
                failures += &format!("{name}$ {}\n  here:\n    {}\n", case.command, actual.join("\n    "));
                failures += &format!("  there:\n    {}\n", case.recorded.join("\n    "));
            }
        }
    }
    let failed = failures.matches("\n  here:\n").count();
    assert!(failures.is_empty(), "{failures}{failed} of {count} differ");
}

//! The small tools that command lines lean on: `grep`, `head`, `seq`, … as processes.
//!
//! Serves the shell. Invariant: what a tool does not know of its original it refuses with the original's words.
//!
//! To add one: a row in `TOOLS`, which says how it is started, and its page in `pages`.

mod args;
mod awk;
mod base64;
mod bc;
mod big;
mod columns;
mod curves;
mod cut;
mod dd;
pub mod device;
mod diff;
mod dump;
mod edit;
mod ends;
pub mod escape;
mod expr;
mod fault;
mod filter;
mod find;
mod format;
mod grep;
mod io;
mod jq;
mod launcher;
mod lines;
mod look;
mod make;
mod manage;
mod mode;
mod moment;
mod nc;
mod numfmt;
mod once;
mod pages;
mod printf;
mod processes;
mod real;
mod regex;
mod sed;
mod show;
mod shuf;
mod sleep;
mod sort;
mod split;
mod sums;
mod text;
mod timeout;
mod tr;
mod two;
mod uniq;
mod watch;
mod wc;
mod xargs;
mod xxd;
mod yes;

pub use find::FIND_TESTS;
pub use pages::flags_of;
use pages::page_of;
pub use printf::{echo, printf, quoted};
pub use regex::{Dialect, Flags, Regex};

use crate::shell::script_process;
use ottla_command::{
    catalogue::{CommandInfo, CommandKind, Section},
    program::{Invocation, Program},
};
use ottla_world::Process;

/// How long a small tool takes to come up, in microseconds.
const STARTUP_US: u64 = 1000;

/// A small tool.
struct Tool {
    info: CommandInfo,
    /// Makes its program for a call; it is told its own name.
    start: fn(&'static str, &Invocation) -> Program,
}

const fn tool(name: &'static str, summary: &'static str, start: fn(&'static str, &Invocation) -> Program) -> Tool {
    Tool { info: CommandInfo { name, summary, kind: CommandKind::Small }, start }
}

/// The small tools, by name.
const TOOLS: &[Tool] = &[
    tool("awk", "compute over the fields of each line", |_, call| awk::start(call)),
    tool("base64", "bytes as text, and back with -d", |name, call| filter::start(name, base64::base64, call)),
    tool("basename", "print the last part of a path", |name, call| once::start(name, show::basename, call)),
    tool("bash", "run a script in a shell of its own", |_, call| script(call)),
    tool("bc", "compute with numbers of any length", |name, call| filter::start(name, bc::bc, call)),
    tool("cat", "print files, or standard input", |name, call| filter::start(name, text::cat, call)),
    tool("chmod", "change who may read, write and run a file: chmod +x script.sh", |name, call| {
        once::start(name, mode::chmod, call)
    }),
    tool("cmp", "say where two files differ first", |name, call| filter::start(name, two::cmp, call)),
    tool("column", "make columns of words", |name, call| filter::start(name, lines::column, call)),
    tool("comm", "compare two sorted files line by line", |name, call| filter::start(name, two::comm, call)),
    tool("cp", "copy files", |name, call| once::start(name, manage::cp, call)),
    tool("cut", "print chosen columns of each line", |name, call| filter::start(name, cut::cut, call)),
    tool("date", "print the date of the lab", |name, call| once::start(name, show::date, call)),
    tool("dd", "copy so many blocks: dd if=/dev/urandom bs=1k count=4", |name, call| filter::start(name, dd::dd, call)),
    tool("diff", "show where two files differ", |name, call| filter::start(name, diff::diff, call)),
    tool("dirname", "print a path without its last part", |name, call| once::start(name, show::dirname, call)),
    tool("du", "show how much stands in directories", |name, call| once::start(name, look::du, call)),
    tool("edit", "edit a file, as nano", |_, call| edit::start(call)),
    tool("egrep", "the same as grep -E", |name, call| filter::start(name, grep::egrep, call)),
    tool("env", "print the exported variables, or run a command with more of them", |name, call| {
        launcher::start(name, launcher::env, call)
    }),
    tool("expand", "make blanks of tabs", |name, call| filter::start(name, columns::expand, call)),
    tool("expr", "compute from the words of a command line", |name, call| once::start(name, expr::expr, call)),
    tool("fault", "break something in the lab, or mend it; fault --help says what", |_, call| fault::start(call)),
    tool("fgrep", "the same as grep -F", |name, call| filter::start(name, grep::fgrep, call)),
    tool("find", "list files by name, kind and size", |_, call| find::start(call)),
    tool("fold", "break long lines", |name, call| filter::start(name, columns::fold, call)),
    tool("grep", "print the lines that match a pattern", |name, call| filter::start(name, grep::grep, call)),
    tool("hd", "show bytes as numbers and letters", |name, call| filter::start(name, dump::hd, call)),
    tool("head", "print the first lines", ends::start_head),
    tool("hexdump", "show bytes as numbers; -C with letters", |name, call| filter::start(name, dump::hexdump, call)),
    tool("join", "join the lines of two sorted files by a field", |name, call| filter::start(name, two::join, call)),
    tool("jps", "list the Java processes: brokers, controllers, tools", |name, call| {
        once::start(name, processes::jps, call)
    }),
    tool("jq", "pick from JSON: .a.b, .[], select(.x > 1)", |_, call| jq::start(call)),
    tool("less", "print files", |name, call| filter::start(name, text::cat, call)),
    tool("ls", "list files", |name, call| once::start(name, look::ls, call)),
    tool("man", "show what a command takes; of a Kafka tool with examples", |name, call| {
        once::start(name, show::man, call)
    }),
    tool("md5sum", "print or check MD5 sums", |name, call| filter::start(name, sums::md5sum, call)),
    tool("mkdir", "make a directory", |name, call| once::start(name, manage::mkdir, call)),
    tool("mktemp", "make a file or directory with a name of its own", |name, call| {
        once::start(name, make::mktemp, call)
    }),
    tool("mv", "rename or move files", |name, call| once::start(name, manage::mv, call)),
    tool("nano", "edit a file", |_, call| edit::start(call)),
    tool("nc", "say something to a port, and print what comes back", |_, call| nc::start(call)),
    tool("nl", "number lines", |name, call| filter::start(name, columns::nl, call)),
    tool("nohup", "run a command whose output goes to a file", |name, call| {
        launcher::start(name, launcher::nohup, call)
    }),
    tool("numfmt", "write numbers with units, and back", |name, call| filter::start(name, numfmt::numfmt, call)),
    tool("od", "show bytes as numbers; -c as letters", |name, call| filter::start(name, dump::od, call)),
    tool("paste", "join lines side by side", |name, call| filter::start(name, lines::paste, call)),
    tool("pgrep", "find processes by name, or with -f by their command line", |name, call| {
        once::start(name, processes::pgrep, call)
    }),
    tool("pkill", "signal processes by name: pkill -9 -f client.id=two", |name, call| {
        once::start(name, processes::pkill, call)
    }),
    tool("ps", "list processes", |name, call| once::start(name, processes::ps, call)),
    tool("readlink", "print a whole path with -f", |name, call| once::start(name, make::realpath, call)),
    tool("realpath", "print a whole path", |name, call| once::start(name, make::realpath, call)),
    tool("rev", "print each line backwards", |name, call| filter::start(name, lines::rev, call)),
    tool("rm", "remove files", |name, call| once::start(name, manage::rm, call)),
    tool("rmdir", "remove empty directories", |name, call| once::start(name, manage::rmdir, call)),
    tool("sed", "edit each line: s/old/new/, 5q, 2,3p, /x/d", |name, call| filter::start(name, sed::sed, call)),
    tool("seq", "print numbers in sequence", |name, call| once::start(name, show::seq, call)),
    tool("sh", "run a script in a shell of its own", |_, call| script(call)),
    tool("sha1sum", "print or check SHA-1 sums", |name, call| filter::start(name, sums::sha1sum, call)),
    tool("sha256sum", "print or check SHA-256 sums", |name, call| filter::start(name, sums::sha256sum, call)),
    tool("sha512sum", "print or check SHA-512 sums", |name, call| filter::start(name, sums::sha512sum, call)),
    tool("shuf", "put lines into a random order", |name, call| filter::start(name, shuf::shuf, call)),
    tool("sleep", "wait for some seconds", |_, call| sleep::start(call)),
    tool("sort", "sort lines", |name, call| filter::start(name, sort::sort, call)),
    tool("split", "cut a file into pieces", |name, call| filter::start(name, split::split, call)),
    tool("stat", "show what is known of a file", |name, call| once::start(name, make::stat, call)),
    tool("tac", "print the last line first", |name, call| filter::start(name, lines::tac, call)),
    tool("tail", "print the last lines; -f goes on as the file grows", ends::start_tail),
    tool("tee", "write standard input to a file and on", |name, call| filter::start(name, text::tee, call)),
    tool("timeout", "run a command and end it after some seconds", |_, call| timeout::start(call)),
    tool("touch", "make an empty file", |name, call| once::start(name, manage::touch, call)),
    tool("tr", "replace or delete characters", |name, call| filter::start(name, tr::tr, call)),
    tool("truncate", "cut a file to a length, or fill it up", |name, call| once::start(name, make::truncate, call)),
    tool("uname", "print the name of the system", |name, call| once::start(name, show::uname, call)),
    tool("uniq", "drop repeated lines", |name, call| filter::start(name, uniq::uniq, call)),
    tool("uuidgen", "print a random UUID", |name, call| once::start(name, device::uuidgen, call)),
    tool("vi", "edit a file, as nano", |_, call| edit::start(call)),
    tool("watch", "run a command every two seconds", |_, call| watch::start(call)),
    tool("wc", "count lines, words and bytes", |name, call| filter::start(name, wc::wc, call)),
    tool("which", "print where a command is", |name, call| once::start(name, show::which, call)),
    tool("whoami", "print who you are", |name, call| once::start(name, show::whoami, call)),
    tool("xargs", "run a command with arguments from standard input", |_, call| xargs::start(call)),
    tool("xxd", "show bytes as numbers", |name, call| filter::start(name, xxd::xxd, call)),
    tool("yes", "print a line again and again", |_, call| yes::start(call)),
];

/// What the shell does by itself and what other programs start, as in `xargs echo`.
const TWINS: &[Tool] = &[
    tool("echo", "", |name, call| once::start(name, printf::echo_program, call)),
    tool("false", "", |name, call| once::start(name, |_, _| 1, call)),
    tool("printf", "", |name, call| once::start(name, printf::printf_program, call)),
    tool("true", "", |name, call| once::start(name, |_, _| 0, call)),
];

const COMMANDS: &[CommandInfo] = &{
    let mut infos = [TOOLS[0].info; TOOLS.len()];
    let mut at = 0;
    while at < infos.len() {
        infos[at] = TOOLS[at].info;
        at += 1;
    }
    infos
};

/// The small tools with their pages.
pub const SMALL_TOOLS: Section = Section { commands: COMMANDS, program, page: manual, class: |_| None, release: None };

/// Tools that read the files they are called with in their order, each once and as it comes.
const IN_ORDER: &[&str] = &[
    "base64",
    "cat",
    "cmp",
    "comm",
    "cut",
    "diff",
    "egrep",
    "expand",
    "fgrep",
    "fold",
    "grep",
    "head",
    "join",
    "jq",
    "less",
    "md5sum",
    "nl",
    "od",
    "paste",
    "rev",
    "sed",
    "sha1sum",
    "sha256sum",
    "sha512sum",
    "sort",
    "tac",
    "tail",
    "uniq",
    "wc",
    "xxd",
];

/// Whether a file that still grows can be one of the arguments after these: another program writes it meanwhile.
pub fn reads_as_it_comes(words: &[String]) -> bool {
    let [name, rest @ ..] = words else { return false };
    // A script or a list of patterns is read whole.
    IN_ORDER.contains(&name.as_str()) && !rest.last().is_some_and(|word| word.starts_with('-') && word.ends_with('f'))
}

/// What `man` prints about a small tool.
fn manual(name: &str) -> Option<String> {
    let info = COMMANDS.iter().find(|info| info.name == name)?;
    Some(page_of(name)?.text(name, info.summary))
}

/// The program of a small tool; `None` if there is none of that name.
fn program(name: &str, call: &Invocation) -> Option<Program> {
    let tool = TOOLS.iter().chain(TWINS).find(|tool| tool.info.name == name)?;
    if call.args.first().is_some_and(|arg| arg == "--help") && page_of(name).is_some() {
        return Some(once::start("man", show::man, &Invocation { args: vec![name.to_owned()], ..call.clone() }));
    }
    Some((tool.start)(tool.info.name, call))
}

/// A program that is ready to start.
fn ready(process: impl Process + 'static, reads_stdin: bool) -> Program {
    Program { process: Box::new(process), reads_stdin, startup_us: STARTUP_US }
}

fn script(call: &Invocation) -> Program {
    let (process, reads_stdin) = script_process(call);
    Program { process, reads_stdin, startup_us: STARTUP_US }
}

/// What is said at a bound that the real tool has not: nothing is cut short in silence.
pub(crate) fn beyond(most: usize, what: &str) -> String {
    format!("[ottla] more than {most} {what}: there is no room for that here")
}

//! Checks parsing and exact error messages against the observed behaviour of argparse4j.

use super::*;
use ottla_java::options::{Kind, required_arg};

const DESCRIBE: CommandSpec = command(
    "describe",
    "Describe the metadata quorum info",
    &[
        HELP,
        flag("status", "A flag."),
        required_arg("id", Kind::Integer, "", "A number.").letter("i").required(),
        required_arg("props", Kind::String, "P=V", "Many.").one_or_more(),
    ],
);
const TOOL: CommandSpec = command(
    "kafka-metadata-quorum",
    "About.",
    &[
        HELP,
        required_arg("bootstrap-server", Kind::String, "", "Brokers."),
        required_arg("bootstrap-controller", Kind::String, "", "Controllers."),
    ],
)
.groups(&[exactly_one(&["bootstrap-server", "bootstrap-controller"])])
.commands(&[DESCRIBE, command("add-controller", "", &[HELP]), command("remove-controller", "", &[HELP])]);

fn read(line: &str) -> Result<Arguments, EarlyExit> {
    let words: Vec<String> = line.split_whitespace().map(str::to_owned).collect();
    parse(&TOOL, &words)
}

fn error_message(line: &str) -> String {
    match read(line) {
        Err(EarlyExit::Error { message, .. }) => message,
        other => panic!("{line}: {other:?}"),
    }
}

#[test]
fn parses_valid_arguments() {
    let parsed = read("--bootstrap-s a:1 describe --status -i1 --props a=b c=d --id=7").unwrap();
    assert_eq!(
        (parsed.command, parsed.text("bootstrap-server"), parsed.has("status")),
        ("describe", Some("a:1"), true)
    );
    assert_eq!((parsed.number("id"), parsed.all("props").join(" ")), (Some(7), "a=b c=d".to_owned()));
    assert_eq!(read("--bootstrap-server a des -i 1").unwrap().command, "describe");
    assert!(matches!(read("describe --help"), Err(EarlyExit::Help(text)) if text.contains("--id ID, -i ID")));
}

#[test]
fn rejects_invalid_arguments() {
    let cases = [
        ("", "too few arguments"),
        ("describe -i 1", "one of the arguments --bootstrap-server --bootstrap-controller is required"),
        ("--bootstrap-server a describe", "argument --id/-i is required"),
        ("describe", "one of the arguments --bootstrap-server --bootstrap-controller is required"),
        ("describe --id x", "argument --id/-i: could not convert 'x' to Integer (For input string: \"x\")"),
        ("describe --id", "argument --id/-i: expected one argument"),
        ("describe --props --status", "argument --props: expected 1 argument(s)"),
        ("describe --status=1", "argument --status: ignore implicit argument '1'"),
        ("describe more words", "unrecognized arguments: 'more words'"),
        ("--boot a describe", "ambiguous option: --boot could match --bootstrap-controller, --bootstrap-server"),
        (
            "--bootstrap-server a --bootstrap-controller b describe",
            "argument --bootstrap-controller: not allowed with argument --bootstrap-server",
        ),
    ];
    for (line, message) in cases {
        assert_eq!(error_message(line), message, "{line}");
    }
}

#[test]
fn errors_match_recordings() {
    let cases = [
        (
            "--bootstrap-server a status",
            "kafka-metadata-quorum:  error:  invalid   choice:   'status'  (choose  from\n\
             'describe', 'add-controller', 'remove-controller')\n",
        ),
        (
            "describe --id 1",
            "kafka-metadata-quorum: error: one  of  the  arguments --bootstrap-server --\nbootstrap-controller is required\n",
        ),
        (
            "--bootstrap-server a --bootstrap-controller b describe",
            "kafka-metadata-quorum: error: argument  --bootstrap-controller: not allowed\nwith argument --bootstrap-server\n",
        ),
        ("describe --stat-us", "unrecognized arguments: '--stat-us'\n\nDid you mean:\n\t--status\n"),
    ];
    for (line, expected) in cases {
        let Err(EarlyExit::Error { text, .. }) = read(line) else { panic!("{line}") };
        assert!(text.ends_with(expected), "{line}: {text}");
    }
}

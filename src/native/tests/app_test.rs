//! `ottla test` with commands that never consume. `tests/applications` checks its verdicts with real clients.

#![cfg(unix)]
#![allow(clippy::disallowed_methods, reason = "the commands run in real time")]

use rustix::process::{Pid, Signal, kill_process, test_kill_process};
use std::{
    fs,
    net::TcpListener,
    path::{Path, PathBuf},
    process::{Command, Stdio},
    thread,
    time::Duration,
};

fn folder(name: &str) -> PathBuf {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("app-test").join(name);
    fs::remove_dir_all(&path).ok();
    fs::create_dir_all(&path).unwrap();
    path
}

fn ottla(folder: &Path, options: &[&str], script: &str) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_ottla"));
    command.args(["test", "--input", "orders", "--output", "invoices", "--base-port", "0"]).args(options);
    command.args(["--", "sh", "-c", script]).current_dir(folder);
    command
}

fn assert_cannot_run(mut command: Command, reason: &str) {
    let output = command.output().unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert!(text.split_whitespace().collect::<Vec<_>>().join(" ").contains(reason), "{text}");
    assert_eq!(output.status.code(), Some(2), "{text}");
}

#[test]
fn nothing_runs_if_the_port_is_taken() {
    let (folder, other) = (folder("port"), TcpListener::bind("127.0.0.1:0").unwrap());
    let port = other.local_addr().unwrap().port().to_string();
    assert_cannot_run(
        ottla(&folder, &["--base-port", &port, "--reset", "touch reset"], "touch ran"),
        "Nothing was started",
    );
    assert_eq!(fs::read_dir(folder).unwrap().count(), 0);
}

#[test]
fn a_command_that_does_not_consume_is_reported_with_the_likely_cause() {
    let folder = folder("causes");
    for (options, script, reason) in [
        (&["--timeout", "1"][..], "sleep 100", "from the variable BOOTSTRAP_SERVERS"),
        (&["--timeout", "1"], "sleep 100", "the address of another cluster"),
        (&[], "sleep 100 &", "stay in the foreground"),
        (&[], "echo $SERVER_PORT ${SPRING_KAFKA_BOOTSTRAP_SERVERS%%:*}; exit 3", "| 0 localhost"),
        (&[], "echo ${SPRING_KAFKA_PRODUCER_BOOTSTRAP_SERVERS%%:*}; exit 3", "| localhost"),
        (&["--reset", "echo no such table >&2; false"], "sleep 100", "no such table"),
        (&["--reset", "sleep 100", "--timeout", "1"], "sleep 100", "did not finish within --timeout"),
    ] {
        assert_cannot_run(ottla(&folder, options, script), reason);
        let junit = fs::read_to_string(folder.join("ottla-report/junit.xml")).unwrap();
        assert!(junit.contains(r#"tests="10" failures="0" errors="1" skipped="9""#), "{junit}");
    }
}

#[test]
fn the_first_error_is_quoted_and_standard_input_stays_open() {
    let folder = folder("errors");
    let script = "echo ERROR no such key; seq 1000; exit 3";
    assert_cannot_run(ottla(&folder, &[], script), "| ERROR no such key");
    assert_cannot_run(ottla(&folder, &["--timeout", "2"], "read line"), "did not connect");
}

#[test]
fn a_request_that_kafka_4_has_removed_is_named() {
    // An empty CreateTopics request of version 1.
    let frame = r"\0\0\0\x13\0\x13\0\x01\0\0\0\x01\xff\xff\0\0\0\0\0\0\0\0\0";
    let script =
        format!("exec bash -c 'printf \"{frame}\" > /dev/tcp/127.0.0.1/${{BOOTSTRAP_SERVERS##*:}}; sleep 1; false'");
    assert_cannot_run(ottla(&folder("version"), &[], &script), "CreateTopics version 1, which Kafka 4.3 does not");
}

#[test]
fn a_missing_input_or_output_names_every_alternative() {
    for (option, reason) in [("--input", "or --results-from-log REGEX"), ("--output", "or --send COMMAND")] {
        let mut command = Command::new(env!("CARGO_BIN_EXE_ottla"));
        command.args(["test", option, "orders", "--", "true"]);
        assert_cannot_run(command, reason);
    }
}

#[test]
fn a_request_gets_its_record_as_text_and_the_applications_port() {
    let folder = folder("send");
    fs::write(folder.join("orders.tsv"), "$(touch ran){n}\t`touch ran` \"a\"\n").unwrap();
    let send = r#"printf '%s' "$OTTLA_KEY $OTTLA_VALUE $SERVER_PORT" > request; echo refused >&2; false"#;
    let mut command = Command::new(env!("CARGO_BIN_EXE_ottla"));
    command.args(["test", "--output", "orders", "--base-port", "0", "--timeout", "2", "--records", "orders.tsv"]);
    command.args(["--send", send, "--", "sh", "-c", "printf $SERVER_PORT > port; sleep 100"]).current_dir(&folder);
    assert_cannot_run(command, "It ended with exit status: 1. refused");
    let [request, port] = ["request", "port"].map(|name| fs::read_to_string(folder.join(name)).unwrap());
    assert_eq!(request, format!("$(touch ran)101 `touch ran` \"a\" {port}"));
    assert!(port != "0" && !folder.join("ran").exists());
}

#[test]
fn a_script_can_name_itself_as_the_command_to_repeat() {
    let folder = folder("repeat");
    ottla(&folder, &[], "true").env("OTTLA_TEST_REPEAT", "check producer").output().unwrap();
    let page = fs::read_to_string(folder.join("ottla-report/index.html")).unwrap();
    assert!(page.contains("<span>check producer</span> <span>--scenario sigterm</span>") && !page.contains("--input"));
}

#[test]
fn the_report_replaces_no_file_of_the_user() {
    let folder = folder("foreign");
    fs::write(folder.join("index.html"), "mine").unwrap();
    assert_cannot_run(ottla(&folder, &["--report", "."], "true"), "not from an earlier test");
    assert_eq!(fs::read_to_string(folder.join("index.html")).unwrap(), "mine");
    fs::rename(folder.join("index.html"), folder.join("sigterm.log")).unwrap();
    assert_cannot_run(ottla(&folder, &["--report", "."], "true"), "not from an earlier test");
    for _ in 0..2 {
        assert_cannot_run(ottla(&folder, &["--report", ".", "--scenario", "paused"], "true"), "foreground");
    }
    assert_eq!(fs::read_to_string(folder.join("sigterm.log")).unwrap(), "mine");
}

#[test]
fn no_secret_of_a_command_or_a_log_reaches_the_report() {
    let folder = folder("secrets");
    let reset = ["--reset", "echo postgres://app:hunter21@localhost/test"];
    let output = ottla(
        &folder,
        &reset,
        "API_TOKEN=hunter22; printf 'db.password\\033[0m=%s' $(echo uhagre23 | tr a-z n-za-m); exit 3",
    )
    .output()
    .unwrap();
    let files =
        fs::read_dir(folder.join("ottla-report")).unwrap().map(|entry| fs::read(entry.unwrap().path()).unwrap());
    let text = String::from_utf8(files.chain([output.stdout, output.stderr]).flatten().collect()).unwrap();
    assert!(
        text.contains("app:***@localhost") && text.contains("db.password=***") && !text.contains("hunter2"),
        "{text}"
    );
}

#[test]
fn a_curl_that_ignores_http_errors_is_refused() {
    let mut command = Command::new(env!("CARGO_BIN_EXE_ottla"));
    command.args(["test", "--output", "orders", "--send", "curl -s localhost:$SERVER_PORT", "--", "true"]);
    assert_cannot_run(command, "Add --fail");
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs setsid")]
fn an_interrupt_leaves_no_process_behind() {
    for signal in [Signal::INT, Signal::TERM] {
        let folder = folder("interrupt");
        let script = "trap '' INT TERM; sleep 100 & a=$!; setsid sh -c 'echo $0 $1 $$ > new; mv new pids; kill -STOP $$' $$ $a & wait";
        let mut child = ottla(&folder, &[], script).stdout(Stdio::null()).spawn().unwrap();
        while !folder.join("pids").exists() && child.try_wait().unwrap().is_none() {
            thread::sleep(Duration::from_millis(20));
        }
        kill_process(Pid::from_child(&child), signal).unwrap();
        assert_eq!(child.wait().unwrap().code(), Some(130));
        let pids = fs::read_to_string(folder.join("pids")).unwrap();
        let is_alive = |pid: &str| test_kill_process(Pid::from_raw(pid.parse().unwrap()).unwrap()).is_ok();
        assert_eq!(pids.split_whitespace().map(is_alive).collect::<Vec<_>>(), [false; 3]);
    }
}

#[test]
fn the_application_ends_even_if_the_test_is_killed() {
    let folder = folder("killed");
    assert!(Command::new("mkfifo").arg(folder.join("pipe")).status().unwrap().success());
    let mut child =
        ottla(&folder, &[], "sleep 2; exec > pipe; sleep 100; echo survived").stdout(Stdio::null()).spawn().unwrap();
    let pipe = fs::File::open(folder.join("pipe")).unwrap();
    child.kill().and_then(|()| child.wait()).unwrap();
    assert_eq!(std::io::read_to_string(pipe).unwrap(), "");
}

#[test]
fn a_running_reset_command_ends_even_if_the_test_is_killed() {
    let folder = folder("killed-reset");
    assert!(Command::new("mkfifo").arg(folder.join("pipe")).status().unwrap().success());
    let reset = ["--reset", "sleep 1; exec > pipe; sleep 20; echo survived"];
    let mut child = ottla(&folder, &reset, "sleep 100").stdout(Stdio::null()).spawn().unwrap();
    let pipe = fs::File::open(folder.join("pipe")).unwrap();
    child.kill().and_then(|()| child.wait()).unwrap();
    assert_eq!(std::io::read_to_string(pipe).unwrap(), "");
}

//! Compose files: running them with `docker compose`, and their diagnosis.

mod check;
mod fuzz;
mod ordinary_labs;
mod shell;
mod volumes;

use ottla_lab::{Lab, LabConfig, protocol::LabInput};

const APACHE: &str = include_str!("../../../../../tests/compose/apache.yaml");
const BITNAMI: &str = include_str!("../../../../../tests/compose/bitnami.yaml");
const CONFLUENT: &str = include_str!("../../../../../tests/compose/confluent.yaml");
const CONFLUENT_LOCAL: &str = include_str!("../../../../../tests/compose/confluent-local.yaml");
const WURSTMEISTER: &str = include_str!("../../../../../tests/compose/wurstmeister.yaml");

/// Runs a script for at most a minute, and returns its standard output and standard error together.
fn run(lab: &mut Lab, script: &str) -> String {
    run_with(lab, script, None)
}

fn run_with(lab: &mut Lab, script: &str, stdin: Option<&str>) -> String {
    let spawned = lab.apply(&LabInput::Run { script: script.to_owned(), stdin: stdin.map(str::to_owned) }).unwrap();
    let limit = lab.now().plus_millis(60_000);
    while lab.exit_code(&spawned).is_none() && lab.step(limit) {}
    lab.run_until(lab.now());
    let (out, err) = lab.take_output(&spawned);
    out + &err
}

#[track_caller]
fn sees(lab: &mut Lab, script: &str, wanted: &str) {
    let output = run(lab, script);
    assert!(output.contains(wanted), "{script}\nwanted: {wanted}\n{output}");
}

/// An empty machine that has this `compose.yaml`.
fn machine(file: &str) -> Lab {
    let mut lab = Lab::new(LabConfig { brokers: 0, controllers: 0, ..LabConfig::default() }).unwrap();
    run_with(&mut lab, "cat > compose.yaml", Some(file));
    lab
}

/// Replaces text that the file must have.
#[track_caller]
fn changed(file: &str, changes: &[(&str, &str)]) -> String {
    changes.iter().fold(file.to_owned(), |file, (old, new)| {
        assert!(file.contains(old), "{old}");
        file.replace(old, new)
    })
}

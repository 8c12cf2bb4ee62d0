//! Starts workers for `connect-standalone.sh` and `connect-distributed.sh`.

mod process;

pub(crate) use process::ConnectMain;

use crate::config::Mode;
use ottla_command::{
    catalogue::Section,
    program::{Invocation, Program},
};
use ottla_java::{JavaProcess, STARTUP_US};

/// The catalogue section that runs the two scripts. It must come before Kafka's tools, which have their names and manual pages.
pub const CONNECT: Section = Section { commands: &[], program, page: |_| None, class: |_| None, release: None };

/// The names and contents of Connect's files in Kafka's `config` directory.
pub const CONFIG_FILES: [(&str, &str); 6] = [
    ("connect-console-sink.properties", include_str!("../../config/connect-console-sink.properties")),
    ("connect-console-source.properties", include_str!("../../config/connect-console-source.properties")),
    ("connect-distributed.properties", include_str!("../../config/connect-distributed.properties")),
    ("connect-file-sink.properties", include_str!("../../config/connect-file-sink.properties")),
    ("connect-file-source.properties", include_str!("../../config/connect-file-source.properties")),
    ("connect-standalone.properties", include_str!("../../config/connect-standalone.properties")),
];

fn program(name: &str, invocation: &Invocation) -> Option<Program> {
    let mode = match name.strip_suffix(".sh").unwrap_or(name) {
        "connect-standalone" => Mode::Standalone,
        "connect-distributed" => Mode::Distributed,
        _ => return None,
    };
    let process = JavaProcess::boxed(ConnectMain::new(mode), invocation);
    Some(Program { process, reads_stdin: false, startup_us: STARTUP_US })
}

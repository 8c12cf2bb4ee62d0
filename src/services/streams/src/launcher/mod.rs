//! Starts Streams applications for `kafka-run-class.sh`.

mod arguments;
mod process;

pub(crate) use process::StreamsMain;

use crate::{messages::msg, samples};
use ottla_command::{
    catalogue::Section,
    program::{Invocation, Program},
};
use ottla_java::{JavaProcess, STARTUP_US, Tool};

const STREAMS_PACKAGE: &str = "org.apache.kafka.streams.";

/// The catalogue section that runs Streams classes. It must come before Kafka's tools, which handle all other classes.
pub const STREAMS: Section = Section {
    commands: &[],
    program,
    page: |_| None,
    class: |name| classes().find(|class| simple_name(class) == name).map(str::to_owned),
    release: None,
};

/// The fully qualified main classes of all applications.
pub fn classes() -> impl Iterator<Item = &'static str> {
    samples::all().iter().map(|application| application.class)
}

fn simple_name(class: &str) -> &str {
    class.rsplit('.').next().unwrap_or(class)
}

/// The application whose class differs from `typed` only in case, package or a `.java` suffix.
fn similar_class(typed: &str) -> Option<&'static str> {
    let name = simple_name(typed.strip_suffix(".java").unwrap_or(typed));
    classes().find(|class| simple_name(class).eq_ignore_ascii_case(name))
}

fn program(name: &str, invocation: &Invocation) -> Option<Program> {
    let class = invocation.args.first().filter(|_| matches!(name, "kafka-run-class" | "kafka-run-class.sh"))?;
    if !class.starts_with("samples.") && !class.starts_with(STREAMS_PACKAGE) && similar_class(class).is_none() {
        return None;
    }
    let process = JavaProcess::boxed(StreamsMain::new(samples::find(class)), invocation);
    Some(Program { process, reads_stdin: false, startup_us: STARTUP_US })
}

/// Reports a class that the lab does not have, and names the alternatives.
fn report_unknown_class(tool: &mut Tool<'_, '_>, class: &str) {
    let classes = classes().collect::<Vec<_>>().join(", ");
    let similar = similar_class(class);
    if similar.is_none() && class.starts_with(STREAMS_PACKAGE) {
        return tool.error_line(msg!(launcher_unsupported_class, class, classes));
    }
    tool.error_line(format!("Error: Could not find or load main class {class}"));
    tool.error_line(format!("Caused by: java.lang.ClassNotFoundException: {class}"));
    tool.hint(match similar {
        Some(class) => msg!(launcher_similar_class, class),
        None => msg!(launcher_classes, classes),
    });
}

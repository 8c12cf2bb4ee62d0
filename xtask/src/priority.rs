//! Runs a program only on processor time that nothing else wants.
use std::{ffi::OsStr, process::Command};

use crate::process::{has, root};

/// Linux divides processor time between sessions before it looks at a process's nice value (see "autogroup" in sched(7)), and each
/// browser has its own session. So the program's session must be nice too. The write fails harmlessly where autogroups are off.
const RENICE: &str = r#"echo 19 2>/dev/null >/proc/self/autogroup; exec nice -n 19 "$@""#;

/// A command that runs `program` in the project's folder, at the lowest priority if the machine has util-linux.
pub fn at_lowest_priority(program: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new(&program);
    if has("setpriv") && has("setsid") {
        // Ctrl-C does not reach another session, so the program is stopped when xtask ends.
        command = Command::new("setpriv");
        command.args(["--pdeathsig", "TERM", "setsid", "sh", "-c", RENICE, "sh"]).arg(program);
    }
    command.current_dir(root());
    command
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use super::at_lowest_priority;

    #[test]
    fn the_program_is_nice_and_keeps_its_arguments_and_exit_status() {
        let output = at_lowest_priority("sh").args(["-c", r#"echo "$(nice) $0"; exit 3"#, "a $b"]).output().unwrap();
        assert_eq!(String::from_utf8_lossy(&output.stdout), "19 a $b\n");
        assert_eq!(output.status.code(), Some(3));
    }
}

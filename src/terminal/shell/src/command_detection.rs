//! Distinguishes shell commands from input for the running program, for lines that are typed on the user's behalf.

use crate::{program, shell::BUILTINS};

/// Whether a line begins with a command, a shell keyword or an assignment.
pub fn is_command(line: &str) -> bool {
    ottla_view::is_command(line, |name| BUILTINS.iter().any(|info| info.name == name) || program::exists(name))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn records_are_not_commands() {
        let commands = [
            "kafka-topics.sh --list",
            "bin/kafka-topics --list",
            "for n in 1 2; do echo $n; done",
            "T=$(date +%s%3N)",
            "kill %1",
            "(sleep 1) & wait",
            "echo '{}' > a.json",
            "[[ -f a ]] && cat a",
            "$EDITOR a",
        ];
        let records = ["one euro", "alice:hello", "{\"n\":1}", "two-2=1", "", "42", "é=1"];
        assert_eq!(commands.map(is_command), [true; 9]);
        assert_eq!(records.map(is_command), [false; 7]);
    }
}

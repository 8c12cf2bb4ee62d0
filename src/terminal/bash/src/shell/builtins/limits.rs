//! The `ulimit`, `umask`, `times` and `hash` builtins. They report typical defaults. New limits are stored but not enforced.

use super::super::state::Shell;
use ottla_command::catalogue::path_of;
use ottla_world::{Context, Fd};

/// Each limit's option letter, label and default.
const LIMITS: &[(char, &str, &str)] = &[
    ('c', "core file size              (blocks, -c)", "0"),
    ('d', "data seg size               (kbytes, -d)", "unlimited"),
    ('f', "file size                   (blocks, -f)", "unlimited"),
    ('l', "max locked memory           (kbytes, -l)", "unlimited"),
    ('m', "max memory size             (kbytes, -m)", "unlimited"),
    ('n', "open files                          (-n)", "1048576"),
    ('s', "stack size                  (kbytes, -s)", "8192"),
    ('t', "cpu time                   (seconds, -t)", "unlimited"),
    ('u', "max user processes                  (-u)", "unlimited"),
    ('v', "virtual memory              (kbytes, -v)", "unlimited"),
];

impl Shell {
    pub(super) fn limits(&mut self, cx: &mut Context<'_>, name: &str, args: &[String]) -> u8 {
        let text = match (name, args) {
            ("times", _) => "0m0.000s 0m0.000s\n0m0.000s 0m0.000s\n".to_owned(),
            ("umask", []) => format!("{}\n", self.limits.get(&'M').map_or("0022", String::as_str)),
            ("umask", [mask, ..]) if mask.bytes().all(|b| (b'0'..=b'7').contains(&b)) && mask.len() < 5 => {
                self.limits.insert('M', format!("{mask:0>4}"));
                String::new()
            }
            ("umask", [mask, ..]) => {
                self.print_error(cx, crate::unsupported(&format!("umask {mask}")));
                return 2;
            }
            _ => return self.ulimit(cx, args),
        };
        self.print(cx, Fd::Stdout, text);
        0
    }

    fn ulimit(&mut self, cx: &mut Context<'_>, args: &[String]) -> u8 {
        let letters = args.first().and_then(|arg| arg.strip_prefix('-')).unwrap_or("f");
        let value = args.iter().find(|arg| !arg.starts_with('-'));
        let letter = letters.chars().find(|letter| !"SH".contains(*letter)).unwrap_or('f');
        let current_limit = |shell: &Shell, letter: char, value: &str| {
            shell.limits.get(&letter).cloned().unwrap_or_else(|| value.to_owned())
        };
        if letter == 'a' {
            let rows = LIMITS
                .iter()
                .map(|(letter, label, value)| format!("{label} {}\n", current_limit(self, *letter, value)));
            let rows: String = rows.collect();
            self.print(cx, Fd::Stdout, rows);
            return 0;
        }
        let Some((_, _, limit)) = LIMITS.iter().find(|(known, ..)| *known == letter) else {
            self.print_error(cx, crate::unsupported(&format!("ulimit -{letter}")));
            return 2;
        };
        match value {
            Some(value) if value == "unlimited" || value.parse::<u64>().is_ok() => {
                self.limits.insert(letter, value.clone());
            }
            Some(value) => {
                self.print_error(cx, format!("ulimit: {value}: invalid number"));
                return 1;
            }
            None => self.print(cx, Fd::Stdout, format!("{}\n", current_limit(self, letter, limit))),
        }
        0
    }

    /// Implements `hash`. This shell does not cache command paths.
    pub(super) fn hash(&mut self, cx: &mut Context<'_>, args: &[String]) -> u8 {
        let names: Vec<&String> = args.iter().filter(|arg| !arg.starts_with('-')).collect();
        if args.is_empty() {
            self.print(cx, Fd::Stdout, "hash: hash table empty\n");
        }
        let mut code = 0;
        for name in names {
            if !self.catalogue().has(name) {
                self.print_error(cx, format!("hash: {name}: not found"));
                code = 1;
            } else if args.iter().any(|arg| arg == "-t") {
                self.print(cx, Fd::Stdout, format!("{}\n", path_of(name)));
            }
        }
        code
    }
}

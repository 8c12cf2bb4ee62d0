//! The options of `set` and `shopt`. Unsupported bash options are rejected.

use ottla_collections::StableSort;

/// The shell's options.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Options {
    /// `-e`: exits when a command fails outside a condition.
    pub(super) exit_on_error: bool,
    /// `-u`: treats expanding an unset variable as an error.
    pub(super) unset_is_error: bool,
    /// `-x`: prints commands before running them.
    pub(super) trace: bool,
    /// `-f`: disables globbing.
    pub(super) no_glob: bool,
    /// `-a`: exports every assigned variable.
    pub(super) export_all: bool,
    /// `-C`: `>` does not overwrite files.
    pub(super) no_clobber: bool,
    /// `-E`: functions and subshells inherit the `ERR` trap.
    pub(super) error_trace: bool,
    /// `-n`: parses a script's commands without running them.
    pub(super) no_exec: bool,
    /// A pipeline's status is that of its last failing command.
    pub(super) pipefail: bool,
    /// Disables suggestions and hints after errors.
    pub(super) no_hints: bool,
    /// The enabled `shopt` options.
    pub(super) shopts: Vec<&'static str>,
}

/// `set` options that have no effect here, with their letters and fixed values.
const NO_OP_OPTIONS: &[(&str, Option<char>, bool)] = &[
    ("braceexpand", Some('B'), true),
    ("hashall", Some('h'), true),
    ("interactive-comments", None, true),
    ("notify", Some('b'), false),
    ("physical", Some('P'), false),
];

/// The supported `shopt` options and their defaults.
const SHOPTS: &[(&str, bool)] = &[
    ("checkwinsize", true),
    ("dotglob", false),
    ("expand_aliases", false),
    ("extglob", false),
    ("failglob", false),
    ("globstar", false),
    ("histappend", false),
    ("inherit_errexit", false),
    ("nocaseglob", false),
    ("nocasematch", false),
    ("nullglob", false),
    ("sourcepath", true),
];

/// Bash options that are not supported.
const UNSUPPORTED: &[&str] = &[
    "emacs",
    "functrace",
    "history",
    "histexpand",
    "ignoreeof",
    "keyword",
    "monitor",
    "nolog",
    "onecmd",
    "posix",
    "privileged",
    "verbose",
    "vi",
    "autocd",
    "cdable_vars",
    "cdspell",
    "checkhash",
    "checkjobs",
    "cmdhist",
    "compat31",
    "direxpand",
    "dirspell",
    "execfail",
    "extdebug",
    "extquote",
    "force_fignore",
    "gnu_errfmt",
    "histreedit",
    "histverify",
    "hostcomplete",
    "huponexit",
    "lastpipe",
    "lithist",
    "localvar_inherit",
    "localvar_unset",
    "login_shell",
    "mailwarn",
    "no_empty_cmd_completion",
    "progcomp",
    "promptvars",
    "restricted_shell",
    "shift_verbose",
    "xpg_echo",
];

/// The result of setting an option.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SetOutcome {
    Done,
    /// Bash has no such option.
    Unknown,
    /// A bash option that this shell does not support.
    Unsupported,
}

impl Options {
    /// The bash `set` options that can be changed, sorted by name, each with its letter (if any) and its value.
    fn table(&mut self) -> [(&'static str, Option<char>, &mut bool); 9] {
        [
            ("allexport", Some('a'), &mut self.export_all),
            ("errexit", Some('e'), &mut self.exit_on_error),
            ("errtrace", Some('E'), &mut self.error_trace),
            ("noclobber", Some('C'), &mut self.no_clobber),
            ("noexec", Some('n'), &mut self.no_exec),
            ("noglob", Some('f'), &mut self.no_glob),
            ("nounset", Some('u'), &mut self.unset_is_error),
            ("pipefail", None, &mut self.pipefail),
            ("xtrace", Some('x'), &mut self.trace),
        ]
    }

    /// Turns an option on or off by its long name.
    pub(super) fn set_name(&mut self, name: &str, on: bool) -> SetOutcome {
        if name == "hints" {
            self.no_hints = !on;
            return SetOutcome::Done;
        }
        let mut table = self.table();
        if let Some((_, _, value)) = table.iter_mut().find(|(long, ..)| *long == name) {
            **value = on;
            return SetOutcome::Done;
        }
        match NO_OP_OPTIONS.iter().find(|(long, ..)| *long == name) {
            Some((_, _, is_on)) if *is_on == on => SetOutcome::Done,
            None if !UNSUPPORTED.contains(&name) => SetOutcome::Unknown,
            _ => SetOutcome::Unsupported,
        }
    }

    /// Turns an option on or off by its letter.
    pub(super) fn set_letter(&mut self, letter: char, on: bool) -> SetOutcome {
        let found =
            self.table().iter().map(|(name, short, _)| (*name, *short)).find(|(_, short)| *short == Some(letter));
        let no_op =
            NO_OP_OPTIONS.iter().map(|(name, short, _)| (*name, *short)).find(|(_, short)| *short == Some(letter));
        match found.or(no_op) {
            Some((name, _)) => self.set_name(name, on),
            None if "kmptvHT".contains(letter) => SetOutcome::Unsupported,
            None => SetOutcome::Unknown,
        }
    }

    /// Whether a `shopt` option is enabled.
    pub(super) fn has(&self, name: &str) -> bool {
        self.shopts.contains(&name)
    }

    /// Turns one of `shopt`'s options on or off.
    pub(super) fn set_shopt(&mut self, name: &str, on: bool) -> SetOutcome {
        match SHOPTS.iter().find(|(known, _)| *known == name) {
            Some((known, _)) => {
                self.shopts.retain(|other| other != known);
                self.shopts.extend(on.then_some(*known));
                SetOutcome::Done
            }
            None if UNSUPPORTED.contains(&name) => SetOutcome::Unsupported,
            None => SetOutcome::Unknown,
        }
    }

    /// The names of the supported `shopt` options, in alphabetical order.
    pub(super) fn shopt_names() -> impl Iterator<Item = &'static str> {
        SHOPTS.iter().map(|(name, _)| *name)
    }

    /// The options of a new shell.
    pub(super) fn initial() -> Options {
        Options { shopts: SHOPTS.iter().filter(|(_, on)| *on).map(|(name, _)| *name).collect(), ..Options::default() }
    }

    /// The output of `set -o`.
    pub(super) fn rows(&self) -> String {
        let state = |on| if on { "on" } else { "off" };
        let mut options = self.clone();
        let mut rows: Vec<(&str, bool)> = options.table().iter().map(|(name, _, value)| (*name, **value)).collect();
        rows.extend(NO_OP_OPTIONS.iter().map(|(name, _, on)| (*name, *on)));
        rows.push(("hints", !self.no_hints));
        rows.stable_sort();
        rows.into_iter().map(|(name, on)| format!("{name:<15}\t{}\n", state(on))).collect()
    }

    /// The value of `$-`: the letters of the enabled options.
    pub(super) fn letters(&self, interactive: bool, from_stdin: bool) -> String {
        let mut options = self.clone();
        let on = |(_, letter, value): &(&str, Option<char>, &mut bool)| letter.filter(|_| **value);
        let mut set: Vec<char> = options.table().iter().filter_map(on).chain(['h', 'B']).collect();
        set.extend(if interactive { "imH".chars() } else { "".chars() });
        let end = if interactive || from_stdin { "s" } else { "c" };
        // Sort lowercase before uppercase.
        set.stable_sort_by_key(|letter| (letter.is_uppercase(), *letter));
        set.into_iter().chain(end.chars()).collect()
    }
}

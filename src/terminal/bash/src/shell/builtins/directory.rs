//! `cd`, `pushd`, `popd` and `dirs`. Every directory change updates `PWD`.

use super::super::state::Shell;
use ottla_command::files::{Files, normalize, resolve};
use ottla_world::{Context, Fd};

impl Shell {
    pub(super) fn cd(&mut self, cx: &mut Context<'_>, args: &[String]) -> u8 {
        // There are no symlinks, so `-L` and `-P` are equivalent.
        let args = args.iter().skip_while(|arg| matches!(arg.as_str(), "-L" | "-P" | "--")).collect::<Vec<_>>();
        let old = self.variables.get("OLDPWD").unwrap_or_default().to_owned();
        let target = match args.first().map(|arg| arg.as_str()) {
            None => self.variables.get("HOME").unwrap_or("/").to_owned(),
            Some("-") if old.is_empty() => {
                self.print_error(cx, "cd: OLDPWD not set");
                return 1;
            }
            Some("-") => old,
            Some(path) => path.to_owned(),
        };
        if args.len() > 1 {
            self.print_error(cx, "cd: too many arguments");
            return 1;
        }
        if !self.change_directory(cx, "cd", &target) {
            return 1;
        }
        if args.first().is_some_and(|arg| *arg == "-") {
            self.print(cx, Fd::Stdout, format!("/{}\n", self.cwd));
        }
        0
    }

    /// Changes the working directory or prints an error.
    fn change_directory(&mut self, cx: &mut Context<'_>, name: &str, target: &str) -> bool {
        let path = resolve(&self.cwd, target);
        let home = resolve("", self.variables.get("HOME").unwrap_or("/"));
        let is_known_directory = path == self.cwd || path == home || home.starts_with(&format!("{path}/"));
        if !is_known_directory && !Files::new(cx).is_directory(&path) {
            let reason = if Files::new(cx).exists(&path) { "Not a directory" } else { "No such file or directory" };
            let target =
                if target.contains(char::is_control) { crate::lang::escaped(target) } else { target.to_owned() };
            self.print_error(cx, format!("{name}: {target}: {reason}"));
            return false;
        }
        self.variables.set("OLDPWD", format!("/{}", self.cwd));
        self.cwd = normalize(&self.cwd, target);
        self.variables.set("PWD", format!("/{}", self.cwd));
        true
    }

    pub(super) fn directories(&mut self, cx: &mut Context<'_>, name: &str, args: &[String]) -> u8 {
        let current = format!("/{}", self.cwd);
        match (name, args) {
            (_, [arg, ..]) if name != "pushd" || arg.starts_with(['-', '+']) => {
                self.print_error(cx, crate::unsupported(&format!("{name} {arg}")));
                return 2;
            }
            ("popd", _) => {
                let Some(directory) = self.directories.pop() else {
                    self.print_error(cx, "popd: directory stack empty");
                    return 1;
                };
                if !self.change_directory(cx, name, &directory) {
                    return 1;
                }
            }
            ("pushd", []) => {
                let Some(directory) = self.directories.pop() else {
                    self.print_error(cx, "pushd: no other directory");
                    return 1;
                };
                if !self.change_directory(cx, name, &directory) {
                    return 1;
                }
                self.directories.push(current);
            }
            ("pushd", [target, ..]) => {
                if !self.change_directory(cx, name, target) {
                    return 1;
                }
                self.directories.push(current);
            }
            _ => {}
        }
        let home = self.variables.get("HOME").unwrap_or_default().to_owned();
        let abbreviate = |path: &str| match path.strip_prefix(&home).filter(|_| !home.is_empty()) {
            Some(rest) if rest.is_empty() || rest.starts_with('/') => format!("~{rest}"),
            _ => path.to_owned(),
        };
        let stack = [format!("/{}", self.cwd)].into_iter().chain(self.directories.iter().rev().cloned());
        let row: Vec<String> = stack.map(|path| abbreviate(&path)).collect();
        self.print(cx, Fd::Stdout, format!("{}\n", row.join(" ")));
        0
    }
}

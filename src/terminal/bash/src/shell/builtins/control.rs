//! The `exit`, `exec`, `return` and `shift` builtins. `exit` and `return` default to the last command's status.

use super::super::{
    frames::Frame,
    state::{Shell, Waiting},
    streams::Streams,
    traps::Traps,
};
use ottla_world::{Context, Fd};

impl Shell {
    pub(super) fn return_from(&mut self, cx: &mut Context<'_>, args: &[String]) -> u8 {
        let code = match args.first().map(|code| code.parse::<i64>()) {
            None => self.status,
            Some(Ok(code)) => code.rem_euclid(256) as u8,
            Some(Err(_)) => {
                self.print_error(cx, format!("return: {}: numeric argument required", args[0]));
                2
            }
        };
        if !self.unwind(|frame| matches!(frame, Frame::Call(_) | Frame::Sourced(_))) {
            self.print_error(cx, "return: can only `return' from a function or sourced script");
            return 2;
        }
        code
    }

    pub(super) fn shift(&mut self, args: &[String]) -> u8 {
        let count = args.first().map_or(Some(1), |count| count.parse().ok()).unwrap_or(usize::MAX);
        let enough = count <= self.variables.positional.len();
        if enough {
            self.variables.positional.drain(..count);
        }
        u8::from(!enough)
    }

    pub(super) fn exit_builtin(&mut self, cx: &mut Context<'_>, args: &[String]) -> u8 {
        let code = match args.first() {
            None => self.status,
            Some(text) if args.len() > 1 && text.parse::<i64>().is_ok() => {
                self.print_error(cx, "exit: too many arguments");
                return 1;
            }
            Some(text) => match text.parse::<i64>() {
                Ok(number) => number.rem_euclid(256) as u8,
                Err(_) => {
                    self.print_error(cx, format!("exit: {text}: numeric argument required"));
                    2
                }
            },
        };
        if self.interactive {
            self.print(cx, Fd::Stderr, "exit\n");
        }
        self.exiting = Some(code);
        code
    }

    pub(super) fn exec_builtin(
        &mut self,
        cx: &mut Context<'_>,
        mut args: Vec<String>,
        assignments: Vec<(String, String)>,
        streams: Streams,
    ) {
        if args.is_empty() {
            self.streams = streams;
            self.status = 0;
            return;
        }
        let invocation = self.invocation(args.remove(0), args, assignments);
        if let Some((code, reason)) = self.launch_error(cx, &invocation) {
            let old = std::mem::replace(&mut self.streams, streams);
            self.print_error(cx, format!("exec: {}", reason.replace(": command not found", ": not found")));
            self.streams = old;
            self.exiting = (!self.interactive).then_some(code);
            self.status = code;
            return;
        }
        if !self.has_waited && streams.stdin == self.initial_stdin && !self.has_read {
            return self.exec(cx, &invocation, &streams);
        }
        self.frames.clear();
        self.traps = Traps::default();
        if let Some(pid) = self.spawn(cx, &invocation, &streams) {
            self.wait_for(cx, vec![pid], None);
            debug_assert!(self.waiting != Waiting::Idle);
        }
    }
}

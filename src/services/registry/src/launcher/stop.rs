//! `schema-registry-stop`, which terminates every registry and waits for it to exit.

use super::RegistryMain;
use ottla_java::{Main, Tool};
use ottla_world::{Input, Pid, Signal, Time};

const CHECK_INTERVAL_MS: u64 = 250;
const MAX_CHECKS: u32 = 20;

#[derive(Clone, Debug, Default)]
pub(super) struct StopScript {
    targets: Vec<Pid>,
    checks: u32,
    next_check: Option<Time>,
}

impl Main for StopScript {
    const CLASS: &'static str = "schema-registry-stop";

    fn input(&mut self, tool: &mut Tool<'_, '_>, input: &Input) {
        match input {
            Input::Start => {
                let registries = tool.cx.processes().values().filter(|info| info.name == RegistryMain::CLASS);
                self.targets = registries.map(|info| info.pid).collect();
                if self.targets.is_empty() {
                    tool.error_line("No running instance found.");
                    return tool.exit(1);
                }
                self.targets.iter().for_each(|pid| tool.cx.signal(*pid, Signal::Terminate));
            }
            Input::Wake => {
                self.checks += 1;
                self.targets.retain(|pid| tool.cx.processes().contains_key(pid));
                match self.targets.first() {
                    None => tool.exit(0),
                    Some(pid) if self.checks == MAX_CHECKS => {
                        tool.error_line(format!("Tried to kill {} but never saw it die", pid.0));
                        tool.exit(1);
                    }
                    Some(_) => {}
                }
            }
            Input::Signal(signal) => tool.exit(128 + signal.number()),
            _ => return,
        }
        self.next_check = Some(tool.cx.now().plus_millis(CHECK_INTERVAL_MS));
    }

    fn next_wakeup(&self) -> Option<Time> {
        self.next_check
    }
}

//! Handles the terminal actions for [`State::apply`]. All typed input goes through a terminal's queue.

use super::{Effect, State, action::Action, attempts::Retry, layout::Pane, runs, terminal::Keys};
use crate::{
    protocol::InputRequest,
    state::terminal::{Turn, elsewhere},
};
use ottla_view::LabInput;

impl State {
    pub(super) fn terminal(&mut self, action: Action) -> Vec<Effect> {
        match action {
            Action::Line { terminal, text } | Action::Paste { terminal, text }
                if self.is_at_prompt(terminal) && self.is_retry(&text) =>
            {
                return self.undo_unasked(Retry::Run(terminal, text));
            }
            Action::Line { terminal, text } | Action::Paste { terminal, text }
                if let Some(own) = self.terminal_for_misplaced(terminal, &text) =>
            {
                return if self.is_retry(&text) {
                    self.undo_unasked(Retry::Run(own, text))
                } else {
                    self.run(own, &text)
                };
            }
            Action::Line { terminal, text } => return self.say(terminal, [text]),
            Action::Paste { terminal, text } => return self.say(terminal, text.lines().map(str::to_owned)),
            Action::EndOfInput(terminal) => {
                let out = self.terminals.at(terminal).queue.say(Keys::End);
                return typed(terminal, out);
            }
            Action::Interrupt(terminal) => {
                let passes = self.terminals.at(terminal).queue.interrupt();
                let terminal = u32::try_from(terminal).unwrap_or(0);
                return passes.then(|| lab(LabInput::Interrupt { terminal })).into_iter().collect();
            }
            Action::Run { terminal, command } => return self.run(terminal, &command),
            Action::Feed { terminal, line } => {
                self.attempts.undone_in = None;
                self.terminals.at(terminal).queue.command(&line, |_| false);
                self.terminals.current = terminal;
                self.layout.full = None;
            }
            Action::Typed { terminal } => {
                let Some((line, out)) = self.terminals.at(terminal).queue.typed() else { return Vec::new() };
                let kept = self.terminals.remember(terminal, &line);
                return typed(terminal, out).into_iter().chain(kept.then_some(Effect::KeepHistory)).collect();
            }
            Action::Withdraw { terminal, run_elsewhere } => return self.withdraw(terminal, run_elsewhere),
            Action::Clear(terminal) => self.terminals.at(terminal).buffer.clear(),
            Action::Terminal(terminal) => {
                let effects = self.open_terminals(terminal);
                self.terminals.current = terminal.min(self.terminals.all.len() - 1);
                self.page_keys = false;
                return effects;
            }
            Action::PageKeys(page_keys) => self.page_keys = page_keys,
            Action::OpenTerminal => {
                // A lab starts with terminals that have no tab yet.
                let tabs = self.terminal_tabs();
                let number = (self.first_terminal()..).find(|index| !tabs.contains(index)).unwrap_or(0);
                let effects = self.terminal(Action::Terminal(number));
                for index in tabs.into_iter().chain([self.terminals.current]) {
                    self.terminals
                        .all
                        .get_mut(index)
                        .into_iter()
                        .for_each(|terminal| terminal.make_mut().has_tab = true);
                }
                return effects;
            }
            _ => {}
        }
        Vec::new()
    }

    pub(super) fn is_at_prompt(&self, terminal: usize) -> bool {
        self.terminals.all.get(terminal).is_some_and(|terminal| terminal.queue.is_idle())
    }

    /// Handles lines typed by the user.
    fn say(&mut self, terminal: usize, lines: impl IntoIterator<Item = String>) -> Vec<Effect> {
        let (mut effects, mut kept) = (Vec::new(), false);
        self.forget_feedback();
        for line in lines {
            kept |= self.terminals.remember(terminal, &line);
            effects.extend(typed(terminal, self.terminals.at(terminal).queue.say(Keys::Line(line))));
        }
        effects.extend(kept.then_some(Effect::KeepHistory));
        effects
    }

    /// Queues a command in a terminal, and selects it. Missing terminals are opened.
    fn run(&mut self, terminal: usize, command: &str) -> Vec<Effect> {
        let is_from_dock = self.dialog.is_none() && self.open_step().is_some() && !self.all_steps;
        let mut effects = self.apply(Action::Dialog(None));
        self.forget_feedback();
        effects.extend(self.open_terminals(terminal));
        let terminal = terminal.min(self.terminals.all.len() - 1);
        if is_from_dock {
            // The dock has one command at a time, so a corrected one replaces the one that is waiting.
            effects.extend(typed(terminal, self.terminals.at(terminal).queue.withdraw().1));
        }
        self.terminals.at(terminal).queue.command(command, |line| runs(&self.commands, line));
        self.terminals.current = terminal;
        if self.layout.full.is_some_and(|pane| pane != Pane::Terminals) {
            self.layout.full = None;
        }
        // The dock's button keeps the focus, and typed text finds the terminal anyway.
        if !is_from_dock {
            self.layout.current = Pane::Terminals;
            effects.push(Effect::FocusTerminal(terminal));
        }
        effects
    }

    /// Feedback is about the last attempt at a task. The next one may correct it.
    fn forget_feedback(&mut self) {
        if self.open_step().is_some() {
            self.said.clear();
            self.attempts.undone_in = None;
        }
    }

    /// Withdraws a command that is waiting for a busy terminal, and optionally runs it in another one.
    fn withdraw(&mut self, terminal: usize, run_elsewhere: bool) -> Vec<Effect> {
        let other = elsewhere(&self.terminals.all, terminal).filter(|_| run_elsewhere);
        let queue = &mut self.terminals.at(terminal).queue;
        if run_elsewhere && (other.is_none() || !matches!(queue.turn(), Turn::Waits { .. })) {
            return Vec::new();
        }
        let (command, out) = queue.withdraw();
        let mut effects = typed(terminal, out);
        effects.extend(other.map(|other| self.run(other, &command)).unwrap_or_default());
        // The button that was pressed disappears.
        let focus = Effect::FocusTerminal(other.unwrap_or(terminal));
        if !effects.contains(&focus) {
            effects.push(focus);
        }
        effects
    }

    /// Opens terminals up to index `last`, within the limit.
    pub(super) fn open_terminals(&mut self, last: usize) -> Vec<Effect> {
        let mut effects = Vec::new();
        while self.terminals.all.len() <= last && self.terminals.has_room() {
            // If no lab is open yet, the terminal opens together with it.
            let is_open = self.terminals.is_open();
            self.terminals.at(self.terminals.all.len()).is_new = !is_open;
            effects.extend(is_open.then(|| lab(LabInput::OpenTerminal)));
        }
        effects
    }
}

/// The element id of a terminal.
pub fn terminal_id(terminal: usize) -> String {
    format!("terminal-{terminal}")
}

/// The element id of a terminal's input.
pub fn input_id(terminal: usize) -> String {
    format!("terminal-input-{terminal}")
}

pub(super) fn lab(input: LabInput) -> Effect {
    Effect::Engine(InputRequest::Apply(input).into())
}

pub(super) fn typed(terminal: usize, keys: Vec<Keys>) -> Vec<Effect> {
    keys.into_iter().map(|keys| lab(keys.input(terminal))).collect()
}

//! The terminals: what they show and what was typed in them. Serves the terminals' pane; invariant: the text is the engine's,
//! the history is the person's.

mod buffer;
mod history;
mod queue;

pub use self::{
    buffer::{Block, Buffer},
    history::{History, Lines},
    queue::{Keys, Queue, Turn},
};
use crate::{shared::Shared, text::terminal as words};
use ottla_view::{CommandMark, LabInput, Offers, Running, TerminalChunk, TerminalStream};

/// One terminal.
#[derive(Clone, Debug, Default)]
pub struct Terminal {
    /// What it shows.
    pub buffer: Buffer,
    /// What stands in line to be typed.
    pub queue: Queue,
    /// It was opened while there was no lab.
    pub is_new: bool,
    /// What Tab offered last.
    pub offers: Shared<Offers>,
    /// Somebody waits here for an answer, and no time passes.
    pub in_vain: bool,
    /// It shows what stood there in the past.
    pub is_past: bool,
}

/// All terminals.
#[derive(Clone, Debug)]
pub struct Terminals {
    /// The terminals, by number.
    pub all: Vec<Shared<Terminal>>,
    /// The one that is seen where one is.
    pub current: usize,
    /// What was typed in any.
    pub history: Shared<Lines>,
    /// The one that was used last.
    last: Option<usize>,
    /// The lab that they belong to is there.
    is_open: bool,
    /// Lines that an earlier lab did not run, with their terminals: the next one tells.
    lost: Vec<(usize, String)>,
}

impl Terminals {
    /// Two terminals, empty, with the lines of an earlier visit.
    pub fn new(history: Vec<String>) -> Self {
        let all = vec![Shared::default(), Shared::default()];
        let history = Shared::new(Lines::new(history));
        Self { all, current: 0, history, is_open: false, lost: Vec::new(), last: None }
    }

    /// The lab is there and has so many; they are empty. Gives what was typed meanwhile, for the lab.
    pub fn open(&mut self, count: u32) -> Vec<LabInput> {
        let there = usize::try_from(count).unwrap_or(0).clamp(1, MOST);
        let is_wanted = |terminal: &Shared<Terminal>| terminal.is_new || !terminal.queue.is_empty();
        let wanted = self.all.iter().rposition(is_wanted).map_or(0, |last| last + 1);
        let count = there.max(wanted);
        self.is_open = true;
        self.all.resize_with(count, Shared::default);
        self.current = self.current.min(count - 1);
        self.last = None;
        let mut inputs = vec![LabInput::OpenTerminal; count - there];
        for (index, terminal) in self.all.iter_mut().enumerate() {
            let mut queue = terminal.queue.clone();
            inputs.extend(queue.open().into_iter().map(|keys| keys.input(index)));
            *terminal = Shared::new(Terminal { queue, ..Terminal::default() });
        }
        for (index, line) in std::mem::take(&mut self.lost) {
            let buffer = &mut self.all[index.min(count - 1)].make_mut().buffer;
            buffer.write(TerminalStream::Stdout, &words::not_run(&line));
        }
        inputs
    }

    /// The lab goes: what was typed for it is never typed in another one.
    pub fn close(&mut self) {
        self.is_open = false;
        for (index, terminal) in self.all.iter_mut().enumerate() {
            let terminal = terminal.make_mut();
            terminal.is_new = false;
            self.lost.extend(terminal.queue.close().into_iter().map(|line| (index, line)));
        }
        self.lost.drain(..self.lost.len().saturating_sub(MOST_LOST));
    }

    /// Whether the lab that they belong to is there.
    pub fn is_open(&self) -> bool {
        self.is_open
    }

    /// Whether a program runs in one of them.
    pub fn is_busy(&self) -> bool {
        self.all.iter().any(|terminal| terminal.queue.running().is_some())
    }

    /// A line or a key was sent to a terminal; without time it waits there.
    pub fn used(&mut self, index: usize, playing: bool) {
        self.last = Some(index);
        if !playing {
            self.time_runs(false);
        }
    }

    /// Time runs, or it stands: then whoever used a terminal last waits there.
    pub fn time_runs(&mut self, runs: bool) {
        for (index, terminal) in self.all.iter_mut().enumerate() {
            let in_vain = !runs && (terminal.in_vain || self.last == Some(index));
            if terminal.in_vain != in_vain {
                terminal.make_mut().in_vain = in_vain;
            }
        }
    }

    /// Takes what the engine says about what runs.
    pub fn run(&mut self, running: Vec<Option<Running>>) {
        for (terminal, running) in self.all.iter_mut().zip(running) {
            if terminal.queue.running() != running.as_ref() {
                terminal.make_mut().queue.runs(running);
            }
        }
    }

    /// Takes the text from before a reload. Unlike new output, its typed lines are no echo of lines that were just sent.
    pub fn restore(&mut self, chunks: Vec<TerminalChunk>) {
        for chunk in chunks {
            if let Some(index) = usize::try_from(chunk.terminal).ok().filter(|index| *index < MOST) {
                let buffer = &mut self.at(index).buffer;
                buffer.write_chunk(&chunk);
            }
        }
    }

    /// Takes what was seen before the cluster started again; `note` stands between that and what follows.
    pub fn recall(&mut self, chunks: Vec<TerminalChunk>, note: &str) {
        self.restore(chunks);
        for terminal in &mut self.all {
            terminal.make_mut().buffer.pass(note);
        }
    }

    /// Takes what the engine printed.
    pub fn print(&mut self, chunks: Vec<TerminalChunk>) {
        for chunk in chunks {
            let index = usize::try_from(chunk.terminal).unwrap_or(MOST);
            if index < MOST {
                let Terminal { buffer, queue, .. } = self.at(index);
                if chunk.stream == TerminalStream::Typed {
                    queue.heard(&chunk.text);
                }
                buffer.write_chunk(&chunk);
            }
        }
    }

    /// They show another moment of the lab from now on, and its text follows. Gives them as they were.
    pub fn turn_back(&mut self, count: u32) -> Terminals {
        let left = self.clone();
        let queue = Queue::new(true);
        let count = usize::try_from(count).unwrap_or(0).clamp(1, MOST);
        self.all = vec![Shared::new(Terminal { queue, is_past: true, ..Terminal::default() }); count];
        self.current = self.current.min(count - 1);
        self.last = None;
        left
    }

    /// The past is looked at, or not any more.
    pub fn look_back(&mut self, is_past: bool) {
        for terminal in self.all.iter_mut().filter(|terminal| terminal.is_past != is_past) {
            terminal.make_mut().is_past = is_past;
        }
    }

    /// Takes what may stand behind what was typed.
    pub fn offer(&mut self, offers: Offers) {
        let index = usize::try_from(offers.terminal).unwrap_or(0).min(self.all.len() - 1);
        self.at(index).offers = Shared::new(offers);
    }

    /// Marks the typed lines whose commands can be looked through.
    pub fn mark(&mut self, marks: &[CommandMark]) {
        for mark in marks {
            if let Some(terminal) = self.all.get_mut(usize::try_from(mark.terminal).unwrap_or(MOST)) {
                terminal.make_mut().buffer.mark(mark.line);
            }
        }
    }

    /// The terminal of a number, for changing; it and those before it come to be.
    pub fn at(&mut self, index: usize) -> &mut Terminal {
        while self.all.len() <= index {
            let (queue, is_new) = (Queue::new(self.is_open), !self.is_open);
            self.all.push(Shared::new(Terminal { queue, is_new, ..Terminal::default() }));
        }
        self.all[index].make_mut()
    }

    /// Whether one more can be opened.
    pub fn has_room(&self) -> bool {
        self.all.len() < MOST
    }
}

/// Another terminal than this one where a command can run at once: one that is there, or the next that can be opened.
pub fn elsewhere(all: &[Shared<Terminal>], from: usize) -> Option<usize> {
    let idle = all.iter().enumerate().position(|(index, terminal)| index != from && terminal.queue.is_idle());
    idle.or((all.len() < MOST).then_some(all.len()))
}

/// The most terminals.
const MOST: usize = 8;
/// The most lines of an earlier lab that are told.
const MOST_LOST: usize = 20;

#[cfg(test)]
mod tests {
    use super::*;
    use ottla_view::TerminalStream;

    #[test]
    fn printing_opens_terminals_within_reason() {
        let mut terminals = Terminals::new(Vec::new());
        let chunk = |terminal| TerminalChunk {
            terminal,
            stream: TerminalStream::Stdout,
            text: "a\n".into(),
            line: None,
            severity: None,
        };
        terminals.print(vec![chunk(0), chunk(2), chunk(4_000_000_000)]);
        assert_eq!(terminals.all.len(), 3);
        assert_eq!((terminals.all[0].buffer.lines(), terminals.all[1].buffer.lines()), (1, 0));
        terminals.current = 2;
        terminals.open(2);
        terminals.close();
        terminals.open(2);
        assert_eq!((terminals.all.len(), terminals.current, terminals.all[0].buffer.lines()), (2, 1, 0));
    }

    #[test]
    fn a_busy_terminal_has_a_neighbour() {
        let mut terminals = Terminals::new(Vec::new());
        terminals.open(2);
        let busy = || Some(Running { command: "cat".into(), reads: true });
        terminals.run(vec![busy(), None]);
        assert_eq!((elsewhere(&terminals.all, 0), terminals.is_busy()), (Some(1), true));
        terminals.run(vec![busy(), busy()]);
        assert_eq!(elsewhere(&terminals.all, 0), Some(2));
        terminals.at(MOST - 1);
        terminals.run((0..MOST).map(|_| busy()).collect());
        assert_eq!(elsewhere(&terminals.all, 0), None);
    }
}

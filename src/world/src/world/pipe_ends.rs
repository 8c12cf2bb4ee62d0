//! Pipe ends that a process has open beside its three streams, as a shell's descriptors are. Serves shells; invariant: a pipe's reader
//! learns of its end once nobody has a writing end open any more, and what a process gives back is read before all that came later.

use super::{
    World,
    streams::{Pipe, PipeReader},
};
use crate::{Pid, PipeId, Source};
use bytes::Bytes;

/// The ends of pipes that a process holds.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ends {
    /// Those that it can read from.
    pub readers: Vec<PipeId>,
    /// Those that it can write to.
    pub writers: Vec<PipeId>,
}

impl World {
    /// Lets a process hold these ends and none else.
    pub(super) fn hold(&mut self, pid: Pid, ends: Ends) {
        let Some(slot) = self.slots.get_mut(&pid) else { return };
        let before = std::mem::replace(&mut slot.ends, ends.clone());
        for id in &ends.writers {
            let pipe = self.pipes.entry(*id).or_default();
            (pipe.writers, pipe.had_writer) = (pipe.writers + 1, true);
        }
        for id in &ends.readers {
            let pipe = self.pipes.entry(*id).or_default();
            (pipe.holders, pipe.had_holder) = (pipe.holders + 1, true);
        }
        self.let_go(pid, before, &ends.readers);
    }

    /// The process has these ends no more; of `retained` it holds others.
    pub(super) fn let_go(&mut self, pid: Pid, ends: Ends, retained: &[PipeId]) {
        ends.writers.into_iter().for_each(|id| self.writer_left(id));
        for id in ends.readers {
            let Some(pipe) = self.pipes.get_mut(&id) else { continue };
            pipe.holders -= 1;
            if !retained.contains(&id) && pipe.reader == Some(PipeReader { pid, as_stdin: false }) {
                pipe.reader = None;
            }
            if pipe.holders == 0 && pipe.writers == 0 {
                self.pipes.remove(&id);
            }
        }
    }

    /// Makes a process the reader of a pipe that it holds: its standard input, or another.
    pub(super) fn claim_pipe(&mut self, pid: Pid, id: PipeId) {
        let Some(slot) = self.slots.get(&pid) else { return };
        let reader = PipeReader { pid, as_stdin: slot.stdio.stdin == Source::Pipe(id) };
        let pipe = self.pipes.entry(id).or_default();
        if pipe.reader != Some(reader) {
            // It is counted already.
            pipe.holders = pipe.holders.saturating_sub(1);
            self.hold_pipe(id, Some(reader));
        }
    }

    /// Puts back what a process has read of a pipe and is for another.
    pub(super) fn unread(&mut self, pid: Pid, id: PipeId, data: Bytes) {
        let Some(pipe) = self.pipes.get_mut(&id) else { return };
        if let Some(reader) = pipe.reader.filter(|reader| reader.pid != pid) {
            return self.schedule(self.now, super::Event::Input { pid: reader.pid, input: reader.data(id, data) });
        }
        pipe.reader = None;
        if !data.is_empty() {
            pipe.waiting.insert(pipe.returned, data);
            pipe.returned += 1;
        }
    }

    /// Puts a file into a pipe.
    pub(super) fn fill(&mut self, id: PipeId, data: Bytes) {
        let Some(pipe) = self.pipes.get_mut(&id) else { return };
        pipe.is_file = true;
        pipe.waiting.push(data);
    }

    /// Puts back what a process leaves of its standard input.
    pub(super) fn rewind(&mut self, pid: Pid, data: Bytes) {
        let Some(slot) = self.slots.get(&pid) else { return };
        let Source::Pipe(id) = slot.stdio.stdin else { return };
        if let Some(pipe) = self.pipes.get_mut(&id).filter(|pipe| pipe.is_file && !data.is_empty()) {
            pipe.waiting.insert(pipe.returned, data);
            pipe.returned += 1;
        }
    }
}

impl Pipe {
    /// All that waits for a reader.
    pub(super) fn take_waiting(&mut self) -> Vec<Bytes> {
        self.returned = 0;
        std::mem::take(&mut self.waiting)
    }
}

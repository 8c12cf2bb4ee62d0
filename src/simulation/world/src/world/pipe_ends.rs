//! Pipe ends that a process holds in addition to its standard streams, such as a shell's extra file descriptors.
//!
//! A reader gets EOF when the last write end closes. Data that is pushed back is read before any later data.

use super::{
    World,
    streams::{Pipe, PipeReader},
};
use crate::{Pid, PipeId, Source};
use bytes::Bytes;

/// The ends of pipes that a process holds.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ends {
    /// The read ends.
    pub readers: Vec<PipeId>,
    /// The write ends.
    pub writers: Vec<PipeId>,
}

impl World {
    /// Replaces the set of pipe ends that a process holds.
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
        self.close_ends(pid, before, &ends.readers);
    }

    /// Closes `ends`. The process remains the reader of pipes in `retained`, for which it still holds a read end.
    pub(super) fn close_ends(&mut self, pid: Pid, ends: Ends, retained: &[PipeId]) {
        ends.writers.into_iter().for_each(|id| self.close_writer(id));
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

    /// Makes a process the reader of a pipe that it holds. The pipe may be the process's standard input.
    pub(super) fn claim_pipe(&mut self, pid: Pid, id: PipeId) {
        let Some(slot) = self.slots.get(&pid) else { return };
        let reader = PipeReader { pid, as_stdin: slot.stdio.stdin == Source::Pipe(id) };
        let pipe = self.pipes.entry(id).or_default();
        if pipe.reader != Some(reader) {
            // The process already counts as a holder, and `hold_pipe` will count it again.
            pipe.holders = pipe.holders.saturating_sub(1);
            self.hold_pipe(id, Some(reader));
        }
    }

    /// Pushes data back into a pipe for the next reader.
    pub(super) fn unread(&mut self, pid: Pid, id: PipeId, data: Bytes) {
        let Some(pipe) = self.pipes.get_mut(&id) else { return };
        if let Some(reader) = pipe.reader.filter(|reader| reader.pid != pid) {
            return self.schedule(self.now, super::Event::Input { pid: reader.pid, input: reader.data(id, data) });
        }
        pipe.reader = None;
        if !data.is_empty() {
            pipe.buffered.insert(pipe.pushed_back, data);
            pipe.pushed_back += 1;
        }
    }

    /// Fills a pipe with a file's contents.
    pub(super) fn fill(&mut self, id: PipeId, data: Bytes) {
        let Some(pipe) = self.pipes.get_mut(&id) else { return };
        pipe.is_file = true;
        pipe.buffered.push(data);
    }

    /// Pushes back unused standard input, if it comes from a file.
    pub(super) fn rewind(&mut self, pid: Pid, data: Bytes) {
        let Some(slot) = self.slots.get(&pid) else { return };
        let Source::Pipe(id) = slot.stdio.stdin else { return };
        if let Some(pipe) = self.pipes.get_mut(&id).filter(|pipe| pipe.is_file && !data.is_empty()) {
            pipe.buffered.insert(pipe.pushed_back, data);
            pipe.pushed_back += 1;
        }
    }
}

impl Pipe {
    /// Takes all buffered data.
    pub(super) fn take_buffered(&mut self) -> Vec<Bytes> {
        self.pushed_back = 0;
        std::mem::take(&mut self.buffered)
    }
}

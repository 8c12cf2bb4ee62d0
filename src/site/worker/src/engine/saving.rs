//! Turns the changes of the open run into batches for the store.

use super::{Engine, run::recovery_key};
use crate::store::{Batch, LabWriter, Meta, StorageSlot, StoreOp};
use ottla_lab::{Lab, protocol::LabInput};

impl Engine {
    /// Stores the lab at `slot` from now on.
    pub fn start_saving(&mut self, slot: StorageSlot) {
        if !self.restored {
            self.recovery_op = Some(StoreOp::Delete { key: recovery_key(&slot.lab) });
        }
        self.stored_lab().track_disks();
        self.lab_writer = Some(LabWriter::new(slot));
    }

    /// Stops storing the lab.
    pub fn stop_saving(&mut self) {
        self.stored_lab().stop_tracking_disks();
        self.lab_writer = None;
    }

    /// The tracker of the lab's stored state, if the lab is stored.
    pub fn lab_writer(&mut self) -> Option<&mut LabWriter> {
        self.lab_writer.as_mut()
    }

    /// Reports operations that will never be applied, so that the next batch stores everything. `emptied` means that
    /// earlier writes are lost too.
    pub fn writes_failed<'a>(&mut self, lost: impl Iterator<Item = &'a StoreOp>, emptied: bool) {
        if let Some(lab_writer) = &mut self.lab_writer {
            lab_writer.start_over(lost, emptied);
            self.run_writer.start_over();
            self.history.store_branches_again();
            self.code.store_again();
        }
    }

    /// The writes after which a reload finds the run as it is now. `saved_ms` is the wall clock's time.
    pub fn take_batch(&mut self, saved_ms: i64) -> Option<Batch> {
        self.lab_writer.as_ref()?;
        let (progress, paused) = (self.newest_progress(), !self.is_newest_playing());
        let (code, revision) = (self.take_code_op(), self.revision_entry());
        let lab_writer = self.lab_writer.as_mut()?;
        let branches = self.history.take_op(lab_writer.slot());
        // While the history is shown, it is still the newest moment that is stored.
        let (lab, session, screen, terminals) = match self.history.newest() {
            Some(newest) => (&mut newest.lab, &newest.session, &mut newest.screen, newest.terminals),
            None => (&mut self.lab, &self.session, &mut self.screen, self.terminals),
        };
        let meta = Meta {
            config: lab.config().clone(),
            now_us: lab.now().as_micros(),
            terminals,
            goals: session.iter().flat_map(|session| session.done()).cloned().chain(revision).collect(),
        };
        let mut values = self.run_writer.take_ops(lab, lab_writer.slot(), paused, progress, self.saved_check.clone());
        values.extend(branches.into_iter().chain(code).chain(screen.take_op(lab_writer.slot(), saved_ms)));
        let mut lists = lab_writer.batch(lab, meta, saved_ms).map(|batch| batch.lists).unwrap_or_default();
        // The last list has the lab's record: disks, journal and progress change in one transaction.
        match lists.last_mut() {
            Some(last) => last.append(&mut values),
            None => lists.push(values),
        }
        // The recovery data can be large. It has its own transaction, so that the lab is stored even if there is no
        // room for that data.
        lists.extend(self.recovery_op.take().map(|op| vec![op]));
        lists.retain(|list| !list.is_empty());
        (!lists.is_empty()).then(|| Batch { number: lab_writer.slot().number, lists })
    }

    /// Makes the next batch include the terminals' text, which is otherwise stored at most once a second.
    pub fn include_screen_in_next_batch(&mut self) {
        self.history.newest().map_or(&mut self.screen, |newest| &mut newest.screen).skip_write_interval();
    }

    /// The lab at the newest moment of the open run, whichever moment is shown.
    fn stored_lab(&mut self) -> &mut Lab {
        self.history.newest().map_or(&mut self.lab, |newest| &mut newest.lab)
    }

    /// Flushes all page caches, so that a recovery from the stored disks loses nothing.
    pub fn sync(&mut self) {
        let lab = self.stored_lab();
        if lab.is_dirty() {
            lab.apply(&LabInput::Sync);
        }
    }
}

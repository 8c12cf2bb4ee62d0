//! Deprecated names, for code that was written against earlier releases.
#![allow(deprecated)]

#[cfg(target_arch = "wasm32")]
use crate::store::{Store, StoreError};
use crate::{
    engine::{Clock, Engine, LinkTarget, branches_key},
    store::{
        Batch, LabWriter, StorageSlot, StoreOp,
        file::{Piece, from_format_1},
        format_1::Format1File,
        memory::MemoryStore,
    },
};
use ottla_view::messages::{FromEngine, ToEngine, Update};

impl Engine {
    /// Like [`Engine::initial_updates`], with ungrouped messages.
    #[deprecated(note = "use `Engine::initial_updates`")]
    pub fn greeting(&mut self) -> Vec<FromEngine> {
        ungrouped(&self.initial_updates())
    }

    /// Like [`Engine::journal_update`], with ungrouped messages.
    #[deprecated(note = "use `Engine::journal_update`")]
    pub fn beginning(&mut self) -> FromEngine {
        FromEngine::from_grouped(&self.journal_update()).expect("the journal has an ungrouped form")
    }

    /// Like [`Engine::before_request`], with ungrouped messages.
    #[deprecated(note = "use `Engine::before_request`")]
    pub fn foretell(&mut self, message: &ToEngine) -> Vec<FromEngine> {
        ungrouped(&self.before_request(&message.into()))
    }

    /// Like [`Engine::handle_request`], with ungrouped messages.
    #[deprecated(note = "use `Engine::handle_request`")]
    pub fn handle(&mut self, message: &ToEngine) -> Vec<FromEngine> {
        ungrouped(&self.handle_request(&message.into()))
    }

    /// Like [`Engine::advance`], with ungrouped messages.
    #[deprecated(note = "use `Engine::advance`")]
    pub fn tick(&mut self, elapsed_us: u64) -> Vec<FromEngine> {
        ungrouped(&self.advance(elapsed_us))
    }

    /// Like [`Engine::link_updates`], with ungrouped messages.
    #[deprecated(note = "use `Engine::link_updates`")]
    pub fn arrive_by_link(&mut self, arrival: LinkTarget) -> Vec<FromEngine> {
        ungrouped(&self.link_updates(arrival))
    }
}

fn ungrouped(updates: &[Update]) -> Vec<FromEngine> {
    updates.iter().filter_map(FromEngine::from_grouped).collect()
}

/// The former name of [`Format1File`].
#[deprecated(note = "renamed to `Format1File`")]
pub type FirstFile = crate::store::format_1::Format1File;

/// The former name of [`LabAssembler`](crate::store::LabAssembler).
#[deprecated(note = "renamed to `LabAssembler`")]
pub type Assembly = crate::store::LabAssembler;

/// The former name of [`LabWriter`].
#[deprecated(note = "renamed to `LabWriter`")]
pub type Keeper = crate::store::LabWriter;

/// The former name of [`LinkTarget`](crate::engine::LinkTarget).
#[deprecated(note = "renamed to `LinkTarget`")]
pub type Arrival = crate::engine::LinkTarget;

/// The former name of [`SavePoint`](crate::store::SavePoint).
#[deprecated(note = "renamed to `SavePoint`")]
pub type Moment = crate::store::SavePoint;

/// The former name of [`StorageSlot`].
#[deprecated(note = "renamed to `StorageSlot`")]
pub type Place = crate::store::StorageSlot;

/// The former name of [`StoredLab`](crate::store::StoredLab).
#[deprecated(note = "renamed to `StoredLab`")]
pub type Kept = crate::store::StoredLab;

/// The former name of [`format_1`](crate::store::format_1).
#[deprecated(note = "renamed to `format_1`")]
pub mod first {
    pub use crate::store::format_1::*;
}

impl crate::store::Summary {
    /// The former name of [`Summary::parse`](crate::store::Summary::parse()).
    #[deprecated(note = "renamed to `Summary::parse`")]
    pub fn of(text: &str) -> crate::store::Summary {
        Self::parse(text)
    }
}

impl Engine {
    /// The former name of [`Engine::start_saving`].
    #[deprecated(note = "renamed to `Engine::start_saving`")]
    pub fn keep_at(&mut self, slot: StorageSlot) {
        self.start_saving(slot);
    }

    /// The former name of [`Engine::stop_saving`].
    #[deprecated(note = "renamed to `Engine::stop_saving`")]
    pub fn keep_no_more(&mut self) {
        self.stop_saving();
    }

    /// The former name of [`Engine::lab_writer`].
    #[deprecated(note = "renamed to `Engine::lab_writer`")]
    pub fn keeper(&mut self) -> Option<&mut LabWriter> {
        self.lab_writer()
    }

    /// The former name of [`Engine::report_memory`].
    #[deprecated(note = "renamed to `Engine::report_memory`")]
    pub fn takes(&mut self, memory_bytes: usize) {
        self.report_memory(memory_bytes);
    }

    /// The former name of [`Engine::set_startup_delay`].
    #[deprecated(note = "renamed to `Engine::set_startup_delay`")]
    pub fn make_up_for(&mut self, waited_us: u64) {
        self.set_startup_delay(waited_us);
    }

    /// The former name of [`Engine::restore_screen_and_journal`].
    #[deprecated(note = "renamed to `Engine::restore_screen_and_journal`")]
    pub fn recall(&mut self, screen: Option<&str>, run: Option<&str>) {
        self.restore_screen_and_journal(screen, run);
    }

    /// The former name of [`Engine::restore_branches`].
    #[deprecated(note = "renamed to `Engine::restore_branches`")]
    pub fn recall_left(&mut self, text: &str) {
        self.restore_branches(text);
    }
}

impl Clock {
    /// The former name of [`Clock::is_hidden`].
    #[deprecated(note = "renamed to `Clock::is_hidden`")]
    pub fn is_resting(&self) -> bool {
        self.is_hidden()
    }

    /// The former name of [`Clock::set_hidden`].
    #[deprecated(note = "renamed to `Clock::set_hidden`")]
    pub fn rest(&mut self, is_hidden: bool) {
        self.set_hidden(is_hidden);
    }
}

impl LabWriter {
    /// The former name of [`LabWriter::slot`].
    #[deprecated(note = "renamed to `LabWriter::slot`")]
    pub fn place(&self) -> &StorageSlot {
        self.slot()
    }
}

impl MemoryStore {
    /// The former name of [`MemoryStore::apply_batch`].
    #[deprecated(note = "renamed to `MemoryStore::apply_batch`")]
    pub fn take(&mut self, batch: Option<Batch>) {
        self.apply_batch(batch);
    }

    /// The former name of [`MemoryStore::apply_op`].
    #[deprecated(note = "renamed to `MemoryStore::apply_op`")]
    pub fn carry_out(&mut self, lab: u32, op: &StoreOp) {
        self.apply_op(lab, op);
    }
}

#[cfg(target_arch = "wasm32")]
impl Store {
    /// The former name of [`Store::format_1_files`].
    #[deprecated(note = "renamed to `Store::format_1_files`")]
    pub async fn first_files(&self, lab: &str) -> Result<Vec<Format1File>, StoreError> {
        self.format_1_files(lab).await
    }
}

/// The former name of [`branches_key`].
#[deprecated(note = "renamed to `branches_key`")]
pub fn left_key(lab: &str) -> String {
    branches_key(lab)
}

/// The former name of [`from_format_1`].
#[deprecated(note = "renamed to `from_format_1`")]
pub fn of_first(lab: &str, meta: &str, files: &[Format1File]) -> Vec<(Piece, Vec<u8>)> {
    from_format_1(lab, meta, files)
}

#[cfg(test)]
mod tests {
    use super::*;
    use ottla_view::LabInput;

    #[test]
    fn ungrouped_messages_still_drive_the_engine() {
        let mut engine = Engine::open(None, None).unwrap();
        let greeting = engine.greeting();
        assert!(matches!(greeting[0], FromEngine::Opened { lesson: None, .. }));
        assert!(greeting.iter().any(|message| matches!(message, FromEngine::View(_))));
        assert!(matches!(engine.beginning(), FromEngine::Run(_)));
        let mut messages =
            engine.handle(&ToEngine::Input(LabInput::Type { terminal: 0, text: "echo $((6*7))".into() }));
        messages.extend(engine.tick(100_000));
        let is_answer = |message: &FromEngine| matches!(message, FromEngine::Terminal(chunks) if chunks.iter().any(|chunk| chunk.text.contains("42")));
        assert!(messages.iter().any(is_answer));
        assert!(matches!(engine.handle(&ToEngine::Pause)[..], [FromEngine::Clock { playing: false, .. }]));
    }
}

//! Deprecated names, for code that was written against earlier releases.
#![allow(deprecated)]

use crate::engine::{Engine, LinkTarget};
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

/// The former name of [`Format1File`](crate::store::format_1::Format1File).
#[deprecated(note = "renamed to `Format1File`")]
pub type FirstFile = crate::store::format_1::Format1File;

/// The former name of [`LabAssembler`](crate::store::LabAssembler).
#[deprecated(note = "renamed to `LabAssembler`")]
pub type Assembly = crate::store::LabAssembler;

/// The former name of [`LabWriter`](crate::store::LabWriter).
#[deprecated(note = "renamed to `LabWriter`")]
pub type Keeper = crate::store::LabWriter;

/// The former name of [`LinkTarget`](crate::engine::LinkTarget).
#[deprecated(note = "renamed to `LinkTarget`")]
pub type Arrival = crate::engine::LinkTarget;

/// The former name of [`SavePoint`](crate::store::SavePoint).
#[deprecated(note = "renamed to `SavePoint`")]
pub type Moment = crate::store::SavePoint;

/// The former name of [`StorageSlot`](crate::store::StorageSlot).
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

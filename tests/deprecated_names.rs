//! Renamed public items are still available under their former names.
#![cfg(not(target_arch = "wasm32"))]
#![allow(deprecated)]

use ottla_lab::{KafkaVersion, Lab, LabConfig, protocol};
use std::any::TypeId;

fn is_same<Old: 'static, New: 'static>() -> bool {
    TypeId::of::<Old>() == TypeId::of::<New>()
}

#[test]
fn former_types_and_constants_are_aliases() {
    assert!(is_same::<ottla_view::Bill, ottla_view::RunOutcome>());
    assert!(is_same::<protocol::Trouble, protocol::Symptom>());
    assert!(is_same::<ottla_lab::Dealings, ottla_lab::ClientHistory>());
    assert!(is_same::<ottla_lab::Book, ottla_lab::OrderLedger>());
    assert!(is_same::<ottla_lesson::Patience, ottla_lesson::AutoPause>());
    assert_eq!(ottla_view::Deed::Polled, ottla_view::ClientEvent::Polled);
    assert_eq!(ottla_lab::MOST_EXPORTED_BYTES, ottla_lab::MAX_EXPORTED_BYTES);
}

#[test]
fn former_functions_call_the_renamed_ones() {
    let version = KafkaVersion::default();
    assert_eq!(LabConfig::of(version), LabConfig::for_version(version));
    let lab = Lab::new(LabConfig::of(version)).unwrap();
    assert_eq!(lab.troubles(), lab.symptoms());
}

//! Checks that an idle cluster is stable in the browser. `worker.rs` includes this module.

use ottla_lab::{Lab, LabConfig};
use wasm_bindgen_test::wasm_bindgen_test;

#[wasm_bindgen_test]
fn an_idle_cluster_has_no_elections_and_no_fenced_brokers() {
    let mut lab = Lab::new(LabConfig::default()).expect("a lab");
    assert!(lab.settle());
    lab.run_for_ms(5_000);
    let epochs = |lab: &Lab| lab.view().controllers.iter().map(|card| card.epoch).collect::<Vec<_>>();
    let before = epochs(&lab);
    lab.run_for_ms(60_000);
    assert_eq!(epochs(&lab), before);
    assert!(lab.view().brokers.iter().all(|card| card.unfenced));
}

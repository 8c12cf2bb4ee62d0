//! Checks that an idle cluster is stable in the browser, and prints its simulation speed.
//! `cargo xtask bench-wasm` measures an optimized build. `worker.rs` includes this module.

use ottla_lab::{Lab, LabConfig};
use wasm_bindgen::JsCast;
use wasm_bindgen_test::{console_log, wasm_bindgen_test};

fn now_ms() -> f64 {
    let scope: web_sys::WorkerGlobalScope = js_sys::global().unchecked_into();
    scope.performance().expect("workers have a clock").now()
}

#[wasm_bindgen_test]
fn an_idle_cluster_has_no_elections_and_no_fenced_brokers() {
    let mut lab = Lab::new(LabConfig::default()).expect("a lab");
    assert!(lab.settle());
    lab.run_for_ms(5_000);
    let epochs = |lab: &Lab| lab.view().controllers.iter().map(|card| card.epoch).collect::<Vec<_>>();
    let before = epochs(&lab);
    let seconds = if cfg!(debug_assertions) { 30 } else { 3_600 };
    // The browser optimizes hot code while it runs, so the second measurement is faster.
    for when in ["just loaded", "warm"] {
        let started = now_ms();
        lab.run_for_ms(seconds * 1000);
        let took_ms = now_ms() - started;
        console_log!("idle, 3 brokers + 3 controllers, {when}: {:.0} x real time", seconds as f64 * 1000.0 / took_ms);
    }
    assert_eq!(epochs(&lab), before);
    assert!(lab.view().brokers.iter().all(|card| card.unfenced));
}

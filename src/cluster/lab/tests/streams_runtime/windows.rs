//! Changes of the window type, and records that fall into many windows.

use super::Fixture;

const HOPPING: &str = "SurgePricing window.type=hopping window.advance.seconds=1";

#[test]
fn sessions_and_time_windows_share_no_state() {
    let mut lab = Fixture::new("ride-requests surge-prices", 1);
    for (kind, requests) in [("session", "a:1 a:2"), ("tumbling", "a:3 a:4 a:20"), ("session", "a:40")] {
        let pid = lab.start("one", &format!("SurgePricing suppress=true window.type={kind}"));
        lab.produce("ride-requests", requests);
        lab.0.run_for_ms(2000);
        lab.stop("TERM", pid);
    }
    assert_eq!(lab.consume("surge-prices"), "a [0,10):count=2 price=1.1x a [1,2]:count=2 price=1.1x");
}

#[test]
fn more_than_100_windows_per_record_are_refused() {
    let output = Fixture::new("ride-requests", 1)
        .run(&format!("kafka-run-class.sh samples.{HOPPING} window.size.seconds=101 --describe"));
    assert!(output.contains("more than 100 windows"), "{output}");
}

#[test]
fn many_outputs_end_a_batch_early() {
    let mut lab = Fixture::new("ride-requests surge-prices", 1);
    lab.produce("ride-requests", "a:{201..220}");
    let pid = lab.spawn("one", &format!("{HOPPING} window.size.seconds=100"));
    lab.until(|lab| lab.task(pid).processed > 0);
    // Each record has 300 outputs: a changelog record, a printed line and a result for each of its 100 windows. A batch
    // ends once it has 5,000 outputs.
    assert_eq!(lab.task(pid).processed, 17);
    lab.0.run_for_ms(2000);
    assert_eq!(lab.task(pid).processed, 20);
}

//! Two runs side by side, in words. Serves the comparison; invariant: numbers are those of the two bills.

use ottla_view::{Bill, Comparison};

/// The run that goes on.
pub const THIS: &str = "This run";
/// The other one.
pub const OTHER: &str = "One thing changed";
/// Before the choice.
pub const ONCE_MORE: &str = "The same run once more";
/// The choice.
pub const CHOOSE: &str = "What should be different?";
/// Of all nodes, and of chance.
pub const ALL: &str = "everywhere";
/// Opens the choice.
pub const CHANGE: &str = "Change one thing";
/// What the key does.
pub const CHANGE_KEY: &str = "Plays the run once more with one thing changed (D)";
/// Shows another run beside this one.
pub const COMPARE: &str = "Compare";
/// Leaves the choice.
pub const NOT_NOW: &str = "Not now";
/// Leaves the comparison.
pub const BACK: &str = "Back to one";
/// To where both begin to differ.
pub const FIRST: &str = "First difference";
/// To the end.
pub const BILL: &str = "The bill";
/// While the run is played again.
pub const PLAYS: &str = "The run is played once more…";
/// Before both differ.
pub const SAME: &str = "No difference yet.";
/// To their end.
pub const ALWAYS_SAME: &str = "In the end both cost their writers and readers the same.";
/// Longer waits are told, in milliseconds.
const LONG_MS: u64 = 1_000;

/// What stands on a bill beside losses: how many, in short, and in a sentence of one and of several (`#`).
type Item = (fn(&Bill) -> u64, &'static str, [&'static str; 2]);
const ITEMS: [Item; 4] = [
    (|bill| bill.refused, "refused", ["refused a write", "refused # writes"]),
    (|bill| bill.duplicated, "twice", ["has a record twice", "has # records twice"]),
    (|bill| bill.out_of_order, "out of order", ["has a record out of order", "has # records out of order"]),
    (
        |bill| bill.fetched_again,
        "fetched again",
        ["gave its readers a record again", "gave its readers # records again"],
    ),
];

/// What a run costs, each with its class: confirmed, lost, whatever else there is, waited.
pub fn costs(bill: &Bill) -> Vec<(&'static str, String)> {
    let mut all = vec![
        ("is-good", format!("\u{2713} {} confirmed", bill.acknowledged)),
        (if bill.lost > 0 { "is-bad" } else { "" }, super::moments::lost(bill.lost)),
    ];
    for (count, words, _) in ITEMS.iter().filter(|(count, ..)| count(bill) > 0) {
        all.push(("is-waiting", format!("{} {words}", count(bill))));
    }
    if bill.waited_ms >= LONG_MS {
        all.push(("is-waiting", format!("waited {} s", bill.waited_ms / 1000)));
    }
    all
}

/// The bill of both: what they differ in.
pub fn verdict(both: &Comparison) -> String {
    let (left, right) = (against(&both.this, &both.other), against(&both.other, &both.this));
    if left == right { ALWAYS_SAME.to_owned() } else { format!("Left {left}; right {right}.") }
}

/// What is said of one run beside the other.
fn against(bill: &Bill, other: &Bill) -> String {
    let counted = |count: u64, words: [&str; 2]| words[usize::from(count != 1)].replace('#', &count.to_string());
    let mut said = Vec::new();
    match (bill.lost, other.lost) {
        (0, 0) if bill.acknowledged == other.acknowledged => {}
        (0, 0) => said.push(counted(bill.acknowledged, ["confirmed one record", "confirmed # records"])),
        (0, _) => said.push("lost none".to_owned()),
        (lost, _) => said.push(counted(lost, ["lost a confirmed record", "lost # confirmed records"])),
    }
    for (count, _, words) in ITEMS.iter().filter(|(count, ..)| ![0, count(other)].contains(&count(bill))) {
        said.push(counted(count(bill), *words));
    }
    if ![0, other.revoked].contains(&bill.revoked) {
        said.push(counted(bill.revoked, ["took a partition from its reader", "took # partitions from their readers"]));
    }
    if bill.waited_ms >= LONG_MS && bill.waited_ms.abs_diff(other.waited_ms) >= LONG_MS {
        said.push(format!("let a writer wait {} s", bill.waited_ms / 1000));
    }
    if said.is_empty() { "cost less".to_owned() } else { said.join(" and ") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_bill_is_one_sentence_about_what_differs() {
        let well = Bill { acknowledged: 4, waited_ms: 900, ..Bill::default() };
        let refuses = Bill { acknowledged: 1, refused: 3, ..well };
        let table = [
            (well, Bill { waited_ms: 1_100, ..well }, ALWAYS_SAME),
            (
                Bill { lost: 1, ..well },
                Bill { waited_ms: 12_345, ..well },
                "Left lost a confirmed record; right lost none and let a writer wait 12 s.",
            ),
            (Bill { lost: 3, ..well }, refuses, "Left lost 3 confirmed records; right lost none and refused 3 writes."),
            (refuses, well, "Left confirmed one record and refused 3 writes; right confirmed 4 records."),
            (Bill { duplicated: 2, ..well }, well, "Left has 2 records twice; right cost less."),
            (well, Bill { fetched_again: 1, ..well }, "Left cost less; right gave its readers a record again."),
            (
                Bill { revoked: 6, ..well },
                Bill { revoked: 1, ..well },
                "Left took 6 partitions from their readers; right took a partition from its reader.",
            ),
        ];
        for (this, other, sentence) in table {
            assert_eq!(verdict(&Comparison { run: 1, differs_us: Some(3), this, other }), sentence);
        }
        let words: Vec<_> = costs(&Bill { waited_ms: 12_345, ..refuses }).into_iter().map(|(_, words)| words).collect();
        assert_eq!(words, ["\u{2713} 1 confirmed", "none lost", "3 refused", "waited 12 s"]);
    }
}

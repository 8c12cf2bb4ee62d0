//! Adds, archives and deletes labs. Each function computes one transaction from the records that it finds.

use super::{Claim, LabKey, StoreOp, Summary, current, keys, set_aside};
use crate::messages::msg;
use serde_json::{Value, json};

/// The key and record of every stored lab.
pub type Labs = [(LabKey, String)];
/// Operations, each with the number of the lab that it applies to.
pub type Changes = Vec<(u32, StoreOp)>;

/// Reserves the next number for a new lab, which is listed as archived until its first save. With `replaces`, it becomes the lab
/// that its lesson opens, and the previous one is archived for that reason.
pub fn reserve(labs: &Labs, lab: &str, replaces: Option<&str>, epoch: u64, token: String) -> (Changes, Claim) {
    let number = numbered(labs).map(|(number, _)| number).max().map_or(1, |last| last + 1);
    let record = json!({ "lab": lab, "aside": msg!(archived_incomplete), "reserved": token }).to_string();
    let mut changes = Changes::new();
    if let Some(reason) = replaces {
        let abandoned = numbered(labs).filter(|(_, text)| is_reserved(text) && Summary::parse(text).lab == lab);
        changes.extend(abandoned.map(|(number, _)| (number, StoreOp::DropLab(LabKey::Number(number)))));
        changes.extend(archive_others(labs, lab, number, reason));
        changes.extend(keys::of_runs(lab).map(|key| (number, StoreOp::Delete { key })));
    }
    changes.push((number, StoreOp::Record(record.clone())));
    (changes, Claim { number, lab: lab.to_owned(), is_archived: replaces.is_none(), epoch, token, record })
}

/// Makes an archived lab the one that its lesson opens, and archives the previous one for this reason.
pub fn make_current(labs: &Labs, claim: &Claim, reason: &str) -> Changes {
    let Claim { number, lab, .. } = claim;
    let mut changes = archive_others(labs, lab, *number, reason);
    for key in keys::all(lab) {
        let from = keys::numbered(*number, &key);
        changes.push((*number, StoreOp::CopyValue { from: from.clone(), to: key }));
        changes.push((*number, StoreOp::Delete { key: from }));
    }
    let own = numbered(labs).filter(|(other, text)| other == number && !is_reserved(text));
    changes.extend(own.map(|(_, text)| (*number, StoreOp::Record(set_aside(text, lab, None)))));
    changes.extend(claim.changes(&[]));
    changes
}

/// Deletes a lab with all its values. It stores nothing, so it works in a full storage.
pub fn delete(labs: &Labs, key: &LabKey) -> Changes {
    let lab = labs.iter().find(|(other, _)| other == key).map(|(_, text)| lab_of(key, text));
    let current_lab = lab.filter(|lab| current(labs, lab).is_some_and(|(newest, _)| newest == key));
    let values = current_lab.iter().flat_map(|lab| keys::all(lab)).map(|key| StoreOp::Delete { key });
    values.chain([StoreOp::DropLab(key.clone())]).map(|op| (0, op)).collect()
}

/// Deletes a second tab's copy, unless another tab has made it the lab that its lesson opens.
pub fn delete_copy(labs: &Labs, number: u32) -> Changes {
    let is_archived = numbered(labs).any(|(other, text)| other == number && Summary::parse(text).aside.is_some());
    if is_archived { delete(labs, &LabKey::Number(number)) } else { Changes::new() }
}

/// Deletes the lab that a lesson opens, except for the editor's files. It works in a full storage too.
pub fn reset(labs: &Labs, lab: &str) -> Changes {
    let mut changes = current(labs, lab).map(|(key, _)| delete(labs, key)).unwrap_or_default();
    changes.retain(|(_, op)| *op != StoreOp::Delete { key: keys::code(lab) });
    changes
}

/// The id of a lab's lesson, or `sandbox`.
pub fn lab_of(key: &LabKey, record: &str) -> String {
    match key {
        LabKey::First(lab) => lab.clone(),
        LabKey::Number(_) => Summary::parse(record).lab,
    }
}

/// Archives a lesson's labs with their values, and ends the claims on them. A format 1 lab needs no mark, because any newer lab
/// takes precedence.
fn archive_others(labs: &Labs, lab: &str, except: u32, reason: &str) -> Changes {
    let mut changes = Changes::new();
    for (number, text) in numbered(labs).filter(|(number, _)| *number != except) {
        let summary = Summary::parse(text);
        if summary.lab != lab || summary.aside.is_some() {
            continue;
        }
        if current(labs, lab).is_some_and(|(key, _)| *key == LabKey::Number(number)) {
            let copy = |from: String| StoreOp::CopyValue { to: keys::numbered(number, &from), from };
            changes.extend(keys::all(lab).map(|key| (number, copy(key))));
        }
        changes.push((number, StoreOp::Record(set_aside(text, lab, Some(reason)))));
        changes.push((number, StoreOp::Delete { key: keys::token(number) }));
    }
    changes
}

fn numbered(labs: &Labs) -> impl Iterator<Item = (u32, &str)> {
    labs.iter().filter_map(|(key, text)| match key {
        LabKey::Number(number) => Some((*number, text.as_str())),
        LabKey::First(_) => None,
    })
}

/// Whether a lab has only its number, because its first save has not ended.
pub fn is_reserved(record: &str) -> bool {
    serde_json::from_str::<Value>(record).is_ok_and(|record| record.get("reserved").is_some())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::memory::MemoryStore;

    const LAB: &str = "acks";

    fn apply(store: &mut MemoryStore, changes: &Changes) {
        changes.iter().for_each(|(number, op)| store.apply_op(*number, op));
    }

    fn holds(store: &MemoryStore, claim: &Claim) -> bool {
        let token = store.values.get(&keys::token(claim.number)).map(String::as_str);
        claim.holds(1, token, store.labs.get(&claim.number).map(String::as_str))
    }

    /// Adds a lab whose journal and code are `name`.
    fn add(store: &mut MemoryStore, name: &str, replaces: Option<&str>) -> Claim {
        let (changes, claim) = reserve(&store.records(), LAB, replaces, 1, name.to_owned());
        apply(store, &changes);
        let put = |key| StoreOp::Put { key, value: name.to_owned() };
        let record = StoreOp::Record(json!({ "lab": LAB }).to_string());
        apply(store, &claim.changes(&[record, put(keys::run(LAB)), put(keys::code(LAB))]));
        claim
    }

    /// The number, journal and code of the lab that the lesson opens.
    fn opened(store: &MemoryStore) -> (Option<LabKey>, [Option<&str>; 2]) {
        let values = [keys::run(LAB), keys::code(LAB)].map(|key| store.values.get(&key).map(String::as_str));
        (current(&store.records(), LAB).map(|(key, _)| key.clone()), values)
    }

    #[test]
    fn a_replaced_lab_comes_back_with_its_journal_and_code() {
        let mut store = MemoryStore::default();
        let first = add(&mut store, "first", Some("none"));
        let second = add(&mut store, "second", Some("replaced"));
        assert_eq!(opened(&store), (Some(LabKey::Number(2)), [Some("second"); 2]));
        assert!(!holds(&store, &first) && holds(&store, &second));
        for (claim, name) in [(first, "first"), (second, "second")] {
            let changes = make_current(&store.records(), &claim, "replaced");
            apply(&mut store, &changes);
            assert_eq!(opened(&store), (Some(LabKey::Number(claim.number)), [Some(name); 2]));
            assert!(holds(&store, &claim));
        }
    }

    #[test]
    fn a_copy_does_not_change_the_lab_that_the_lesson_opens() {
        let mut store = MemoryStore::default();
        let own = add(&mut store, "own", Some("none"));
        let before = store.values.clone();
        let copy = add(&mut store, "copy", None);
        assert_eq!(opened(&store), (Some(LabKey::Number(1)), [Some("own"); 2]));
        let changes = delete(&store.records(), &LabKey::Number(copy.number));
        apply(&mut store, &changes);
        assert_eq!((&store.values, holds(&store, &own), holds(&store, &copy)), (&before, true, false));
    }

    #[test]
    fn a_reserved_number_is_not_given_out_again() {
        let mut store = MemoryStore::default();
        let claims = [None, None, Some("replaced")].map(|replaces| {
            let (changes, claim) = reserve(&store.records(), LAB, replaces, 1, store.labs.len().to_string());
            apply(&mut store, &changes);
            claim
        });
        assert_eq!(claims.map(|claim| (claim.number, holds(&store, &claim))), [(1, false), (2, false), (3, true)]);
    }

    #[test]
    fn a_reset_leaves_the_code_and_needs_no_room() {
        let mut store = MemoryStore::default();
        add(&mut store, "own", Some("none"));
        let changes = reset(&store.records(), LAB);
        assert!(!changes.iter().any(|(_, op)| op.needs_room()));
        apply(&mut store, &changes);
        assert_eq!(opened(&store), (None, [None, Some("own")]));
    }
}

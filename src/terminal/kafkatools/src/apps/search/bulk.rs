//! The `_bulk` endpoint. An invalid document does not fail the other items.

use super::documents::{Change, Documents};
use crate::messages::msg;
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;

/// The maximum number of items per request.
const MAX_CHANGES: usize = 10_000;

/// Parses a bulk request and returns the response and the changes to apply.
///
/// # Errors
/// The request is malformed or too large.
pub(super) fn bulk(documents: &Documents, index: Option<&str>, body: &str) -> Result<(Value, Vec<Change>), String> {
    if !body.ends_with('\n') {
        return Err("The bulk request must be terminated by a newline [\\n]".to_owned());
    }
    let mut lines = (1..).zip(body.lines()).filter(|(_, line)| !line.trim().is_empty());
    let (mut items, mut changes, mut errors) = (Vec::new(), Vec::new(), false);
    // Whether each document that this request has changed so far exists.
    let mut changed: BTreeMap<(String, String), bool> = BTreeMap::new();
    while let Some((number, line)) = lines.next() {
        let (action, meta) = action(line).ok_or_else(|| {
            format!("Malformed action/metadata line [{number}], expected {{\"index\":{{}}}}, create or delete")
        })?;
        let meta_field = |name: &str| meta.get(name).and_then(|value| value.as_str().map(str::to_owned));
        let name = meta_field("_index").or_else(|| index.map(str::to_owned)).ok_or(msg!(app_bulk_no_index))?;
        let id = meta_field("_id").unwrap_or_else(|| documents.new_id(number));
        let key = (name.clone(), id.clone());
        let exists = changed.get(&key).copied().unwrap_or_else(|| documents.document(&name, &id).is_some());
        let (status, result) = if action == "delete" {
            changes.push(Change::Delete { index: name.clone(), id: id.clone() });
            changed.insert(key, false);
            if exists { (200, "deleted") } else { (404, "not_found") }
        } else {
            let (_, line) = lines.next().ok_or(msg!(app_bulk_no_document))?;
            match serde_json::from_str::<Map<String, Value>>(line) {
                Ok(_) if action == "create" && exists => (409, "version_conflict_engine_exception"),
                Ok(source) => {
                    changes.push(Change::Put { index: name.clone(), id: id.clone(), source });
                    changed.insert(key, true);
                    if exists { (200, "updated") } else { (201, "created") }
                }
                Err(_) => (400, "document_parsing_exception"),
            }
        };
        errors |= status >= 400 && action != "delete";
        let outcome = if status == 400 || status == 409 { "error" } else { "result" };
        items.push(json!({ action: { "_index": name, "_id": id, outcome: result, "status": status } }));
        if items.len() > MAX_CHANGES {
            return Err(msg!(app_bulk_too_large, limit = MAX_CHANGES));
        }
    }
    Ok((json!({ "took": 1, "errors": errors, "items": items }), changes))
}

fn action(line: &str) -> Option<(&'static str, Map<String, Value>)> {
    let object: Map<String, Value> = serde_json::from_str(line).ok()?;
    let (name, meta) = object.iter().next()?;
    let known = ["index", "create", "delete"].into_iter().find(|known| known == name)?;
    Some((known, meta.as_object()?.clone()))
}

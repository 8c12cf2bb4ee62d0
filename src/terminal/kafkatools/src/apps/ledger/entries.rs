//! The order ledger and its REST API.

use crate::{
    apps::http::{Request, Resource, Response},
    messages::msg,
};
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};

/// A booked order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Entry {
    /// The order ID.
    pub order: String,
    /// The customer's name.
    pub customer: String,
    /// The amount charged.
    pub amount: i64,
    /// The topic, partition and offset of the source record, such as `orders-0@3`.
    pub record: String,
    /// The consumer group of the processor that booked the order.
    pub by: String,
}

/// The ledger's entries, in booking order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OrderLedger {
    entries: Vec<Entry>,
    /// The number of entries per order.
    times: BTreeMap<String, u32>,
    /// The number of ignored duplicates per order.
    ignored: BTreeMap<String, u32>,
    /// The idempotency keys that have been used.
    keys: BTreeSet<String>,
}

/// A line of the change log.
#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Line {
    /// An entry without an idempotency key.
    Add(Entry),
    /// An ignored duplicate of this order.
    Ignore(String),
    /// Empties the ledger.
    Clear,
    /// An entry with its idempotency key, on one line so that a power cut cannot separate them.
    AddOnce(String, Entry),
}

/// The ledger's capacity.
const MAX_ENTRIES: usize = 100_000;

impl OrderLedger {
    /// The entries.
    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// The number of distinct orders.
    pub fn orders(&self) -> u64 {
        self.times.len() as u64
    }

    /// The orders that are booked more than once, each with its number of entries.
    pub fn repeated(&self) -> impl Iterator<Item = (&str, u32)> {
        self.times.iter().filter(|(_, times)| **times > 1).map(|(order, times)| (order.as_str(), *times))
    }

    /// The number of ignored duplicates per order.
    pub fn ignored(&self) -> &BTreeMap<String, u32> {
        &self.ignored
    }

    /// Creates a ledger with these entries.
    pub fn from_entries(entries: Vec<Entry>) -> OrderLedger {
        let mut ledger = OrderLedger::default();
        entries.into_iter().for_each(|entry| ledger.add(entry));
        ledger
    }

    fn add(&mut self, entry: Entry) {
        *self.times.entry(entry.order.clone()).or_default() += 1;
        self.entries.push(entry);
    }

    fn handle_add(&self, entry: Entry, key: Option<String>) -> (Response, Vec<String>) {
        if key.as_ref().is_some_and(|key| self.keys.contains(key)) {
            return ignored(entry.order);
        }
        if self.entries.len() >= MAX_ENTRIES {
            return (error(409, msg!(app_ledger_full)), Vec::new());
        }
        let line = match key {
            Some(key) => Line::AddOnce(key, entry),
            None => Line::Add(entry),
        };
        let line = serde_json::to_string(&line).expect("a log line serializes to JSON");
        (Response::json(201, json!({ "entry": self.entries.len() + 1, "new": true }).to_string()), vec![line])
    }
}

fn ignored(order: String) -> (Response, Vec<String>) {
    let line = serde_json::to_string(&Line::Ignore(order)).expect("a log line serializes to JSON");
    (Response::json(200, r#"{"new":false}"#), vec![line])
}

fn error(status: u16, text: &str) -> Response {
    Response::json(status, json!({ "error": text }).to_string())
}

impl Resource for OrderLedger {
    const NAME: &'static str = "Ledger";
    const FILE: &'static str = "var/ledger.jsonl";

    fn handle_request(&self, request: &Request) -> (Response, Vec<String>) {
        let path = request.path();
        let path: Vec<&str> = path.iter().map(String::as_str).collect();
        let entry = || serde_json::from_slice::<Entry>(&request.body).map_err(|reason| error(400, &reason.to_string()));
        match (request.method.as_str(), &path[..]) {
            ("GET", ["entries"]) => (Response::json(200, json!(self.entries).to_string()), Vec::new()),
            ("DELETE", ["entries"]) => {
                let line = serde_json::to_string(&Line::Clear).expect("a log line serializes to JSON");
                (Response::json(200, r#"{"cleared":true}"#), vec![line])
            }
            ("POST", ["entries"]) => entry().map_or_else(
                |rejection| (rejection, Vec::new()),
                |entry| self.handle_add(entry, request.parameter("idempotency_key")),
            ),
            ("PUT", ["entries", order]) => match entry() {
                Err(rejection) => (rejection, Vec::new()),
                Ok(_) if self.times.contains_key(*order) => ignored((*order).to_owned()),
                Ok(entry) => self.handle_add(Entry { order: (*order).to_owned(), ..entry }, None),
            },
            (_, ["entries", ..]) => (error(405, msg!(app_ledger_methods)), Vec::new()),
            _ => (error(404, msg!(app_ledger_not_found)), Vec::new()),
        }
    }

    fn replay(&mut self, line: &str) {
        match serde_json::from_str(line) {
            Ok(Line::Add(entry)) => self.add(entry),
            Ok(Line::AddOnce(key, entry)) => {
                self.keys.insert(key);
                self.add(entry);
            }
            Ok(Line::Ignore(order)) => *self.ignored.entry(order).or_default() += 1,
            Ok(Line::Clear) => *self = OrderLedger::default(),
            // Ignore a partial last line left by a power failure.
            Err(_) => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn send(ledger: &mut OrderLedger, method: &str, target: &str, body: &'static str) -> (u16, String) {
        let (response, lines) = ledger.handle_request(&Request::json(method, target, body));
        lines.iter().for_each(|line| ledger.replay(line));
        (response.status, String::from_utf8_lossy(&response.body).into_owned())
    }

    #[test]
    fn put_is_idempotent_and_post_is_not() {
        let mut ledger = OrderLedger::default();
        let body_json = r#"{"order":"3","customer":"ada","amount":20,"record":"orders-0@2"}"#;
        assert_eq!(send(&mut ledger, "POST", "/entries", body_json).0, 201);
        assert_eq!(send(&mut ledger, "POST", "/entries", body_json), (201, r#"{"entry":2,"new":true}"#.into()));
        assert_eq!(send(&mut ledger, "PUT", "/entries/3", body_json), (200, r#"{"new":false}"#.into()));
        assert_eq!(send(&mut ledger, "PUT", "/entries/4", body_json).0, 201);
        assert_eq!((ledger.orders(), ledger.repeated().collect::<Vec<_>>()), (2, vec![("3", 2)]));
        assert_eq!(std::mem::take(&mut ledger.ignored), BTreeMap::from([("3".into(), 1)]));
        let listing = send(&mut ledger, "GET", "/entries", "").1;
        assert_eq!(OrderLedger::from_entries(serde_json::from_str(&listing).unwrap()), ledger);
        assert_eq!(send(&mut ledger, "DELETE", "/entries", "").0, 200);
        assert_eq!(ledger, OrderLedger::default());
    }

    #[test]
    fn invalid_requests_get_error_statuses() {
        let cases = [("POST", "/entries", "{"), ("PATCH", "/entries", ""), ("GET", "/", ""), ("PUT", "/entries/1", "")];
        let status = |(method, target, body)| send(&mut OrderLedger::default(), method, target, body).0;
        assert_eq!(cases.map(status), [400, 405, 404, 400]);
    }
}

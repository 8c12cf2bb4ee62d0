//! The queries of the console, the web UI for the cluster. They are read-only, and both the worker and `ottla serve` answer them.
//!
//! Requests and responses are JSON, because the console is written in JavaScript. `www/types/lab.d.ts` is generated from their types.

mod avro;
mod cluster;
mod config;
mod cursor;
mod filter;
mod groups;
mod logs;
mod messages;
mod metrics;
mod security;
mod services;
mod topics;
#[cfg(test)]
mod typescript;

use crate::{lab::Lab, messages::msg, observers::history::ActionId};
use ottla_view::NodeState;
use serde::{Deserialize, Serialize};
use thiserror::Error;

/// A request of the console.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
enum Query {
    /// Nodes, quotas, connectors and a summary of each topic and group.
    Cluster {
        /// The route of the view that is open.
        #[serde(default)]
        view: Vec<String>,
    },
    /// The partitions of a topic.
    Topic { name: String },
    /// The first offset at or after a timestamp, for each partition.
    Offsets { topic: String, timestamp: i64 },
    /// The partition that the Java producer chooses for a key.
    PartitionForKey { topic: String, key: String },
    /// The members and offsets of a group.
    Group { id: String },
    /// The configuration of a topic.
    TopicConfig { name: String },
    /// The configuration of a broker.
    BrokerConfig { id: i32 },
    /// One bounded slice of a scan.
    Messages(messages::Scan),
    /// One whole record.
    Message { topic: String, partition: i32, offset: i64 },
    /// All metrics with their history, and the recent faults.
    Metrics {},
    /// The newest matching entries of the nodes' `server.log`.
    Logs(logs::LogSearch),
    /// The Schema Registry's subjects.
    Subjects {},
    /// The versions of a subject.
    Subject { name: String },
    /// The authorizer's settings and the matching ACLs.
    Acls(security::AclSearch),
    /// The users, without their secrets.
    Users {},
}

/// Why a query has no result.
#[derive(Debug, Error)]
enum QueryError {
    #[error("{}", msg!(console_invalid_query, reason = _0))]
    Invalid(#[from] serde_json::Error),
    #[error("{}", msg!(console_unknown_topic, topic = _0))]
    UnknownTopic(String),
    #[error("{}", msg!(console_unknown_group, group = _0))]
    UnknownGroup(String),
    #[error("{}", msg!(console_unknown_record, offset = _0))]
    UnknownRecord(i64),
    #[error("{}", msg!(console_broker_down, id = _0))]
    BrokerDown(i32),
    #[error("{}", msg!(console_no_broker))]
    NoBroker,
    #[error("{}", msg!(console_unreadable_log, log = _0, reason = _1))]
    UnreadableLog(String, String),
    #[error("{}", msg!(console_invalid_jq, reason = _0))]
    Jq(String),
}

#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
enum Response<T> {
    Ok(T),
    Error(String),
}

impl Lab {
    /// Remembers the view that a query of the console refreshes, so that a lesson can tell what the learner has seen.
    pub fn note_console_view(&mut self, request: &str) {
        if let Ok(Query::Cluster { view }) = serde_json::from_str(request) {
            self.history.console_view = Some((self.action_cursor(), view));
        }
    }

    /// The route of the console's latest view, if it was refreshed at or after `since`.
    pub fn console_view(&self, since: ActionId) -> Option<&[String]> {
        self.history.console_view.as_ref().filter(|(at, _)| *at >= since).map(|(_, route)| &route[..])
    }

    /// Answers a query of the console with `{"ok": RESULT}` or `{"error": MESSAGE}`.
    #[inline(never)] // `split` cannot move an inlined function to a lazily loaded chunk.
    pub fn console_query(&self, request: &str) -> String {
        answer(self, request).unwrap_or_else(|error| encode(&Response::<()>::Error(error.to_string())))
    }
}

fn answer(lab: &Lab, request: &str) -> Result<String, QueryError> {
    Ok(match serde_json::from_str(request)? {
        Query::Cluster { .. } => ok(cluster::describe(lab)),
        Query::Topic { name } => ok(topics::describe(lab, &name)?),
        Query::Offsets { topic, timestamp } => ok(topics::offsets_at(lab, &topic, timestamp)?),
        Query::PartitionForKey { topic, key } => ok(topics::partition_for_key(lab, &topic, &key)?),
        Query::Group { id } => ok(groups::describe(lab, &id)?),
        Query::TopicConfig { name } => ok(config::of_topic(lab, &name)?),
        Query::BrokerConfig { id }
            if lab.is_concealed() && lab.cluster().state(lab.world(), id) == NodeState::Paused =>
        {
            return Err(QueryError::BrokerDown(id));
        }
        Query::BrokerConfig { id } => ok(config::of_broker(lab, id)?),
        Query::Messages(scan) => ok(messages::scan(lab, &scan)?),
        Query::Message { topic, partition, offset } => ok(messages::read(lab, &topic, partition, offset)?),
        Query::Metrics {} => ok(metrics::describe(lab)),
        Query::Logs(search) => ok(logs::search(lab, &search)),
        Query::Subjects {} => ok(services::subjects(lab)),
        Query::Subject { name } => ok(services::subject(lab, &name)),
        Query::Acls(search) => ok(security::acls(lab, &search)?),
        Query::Users {} => ok(security::users(lab)),
    })
}

fn ok(result: impl Serialize) -> String {
    encode(&Response::Ok(result))
}

fn encode(response: &impl Serialize) -> String {
    serde_json::to_string(response).expect("responses have string keys only")
}

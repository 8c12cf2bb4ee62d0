//! The methods that choose what is fetched: `subscribe`, `assign` and its variants, `seek`, `pause` and `resume`.

use super::{PyConsumer, convert};
use crate::Outcome;
use crate::call::{Exception, Progress, Request};
use crate::error::KafkaError;
use crate::log::ClientLog;
use ottla_client::{AssignError, PartitionOffset, TopicPartition};
use ottla_interpreter::Value;
use ottla_world::Context;

impl PyConsumer {
    /// `subscribe(topics)`.
    pub(super) fn subscribe(&mut self, cx: &mut Context<'_>, request: &Request<'_>) -> Result<Progress, Exception> {
        let names = request.args.list(0)?.iter().filter_map(|name| match name {
            Value::Str(name) => Some(name.clone()),
            _ => None,
        });
        let result = self.client.subscribe(cx, &names.collect::<Vec<_>>());
        result.map(|()| Progress::RETURNED).map_err(|error| convert::failure("Failed to set subscription", error))
    }

    /// `assign(partitions)`, `unassign()`, `incremental_assign(partitions)` and `incremental_unassign(partitions)`.
    pub(super) fn assign(
        &mut self,
        cx: &mut Context<'_>,
        request: &Request<'_>,
        log: &mut ClientLog,
    ) -> Result<Progress, Exception> {
        let offsets = convert::start_offsets(request)?;
        let (result, prefix) = match request.method {
            "assign" => (self.client.assign(cx, &offsets), Some("Failed to set assignment")),
            "unassign" => (self.client.assign(cx, &[]), Some("Failed to remove assignment")),
            "incremental_assign" => (self.client.incremental_assign(cx, &offsets), None),
            _ => (self.client.incremental_unassign(cx, &convert::partitions(request)?), None),
        };
        let Err(AssignError { error, reason }) = result else {
            let adds = !request.method.ends_with("unassign");
            let outcome = if adds { Outcome::Assigned(convert::positions(&offsets)) } else { Outcome::Returned };
            return Ok(Progress::Done(Value::None, outcome));
        };
        let text = format!("[thrd:main]: Group \"{}\": application *assign() call failed: {reason}", self.group);
        log.line(cx, 4, "ASSIGN", &text);
        Err(match prefix {
            Some(prefix) => convert::failure(prefix, error),
            None => KafkaError { reason, ..convert::kafka_error(error) }.into(),
        })
    }

    /// `seek(partition)`, whose argument arrives as a list of one.
    pub(super) fn seek(&mut self, cx: &mut Context<'_>, request: &Request<'_>) -> Result<Progress, Exception> {
        for to in convert::start_offsets(request)? {
            let failure = |error| convert::failure(&format!("Failed to seek to offset {}", to.offset), error);
            self.client.seek(cx, &to).map_err(failure)?;
        }
        Ok(Progress::RETURNED)
    }

    /// `pause(partitions)` and `resume(partitions)`.
    pub(super) fn pause(&mut self, cx: &mut Context<'_>, request: &Request<'_>) -> Result<Progress, Exception> {
        self.client.set_paused(cx, &convert::partitions(request)?, request.method == "pause");
        Ok(Progress::RETURNED)
    }

    /// `position(partitions)`.
    pub(super) fn position(&self, request: &Request<'_>) -> Result<Progress, Exception> {
        let partitions: Vec<TopicPartition> = convert::partitions(request)?;
        let positions: Vec<PartitionOffset> =
            partitions.iter().map(|partition| self.client.position(partition)).collect();
        Ok(Progress::Idle(convert::partitions_value(&positions)))
    }
}

//! The methods that run callbacks: `poll`, `consume` and `close`.

use super::{PyConsumer, convert};
use crate::call::{Exception, Progress, Request, is_due};
use crate::{Outcome, Position};
use ottla_client::{PartitionOffset, RdCallback, RdMessage, RebalanceKind};
use ottla_interpreter::Value;
use ottla_world::{Context, Time};

/// The largest `num_messages`.
const MAX_BATCH: usize = 1_000_000;

impl PyConsumer {
    /// `poll(timeout)`.
    pub(super) fn poll(&mut self, cx: &mut Context<'_>, request: &Request<'_>) -> Result<Progress, Exception> {
        let deadline = request.deadline(0)?;
        let progress = self.receive(cx, 1, deadline, |mut messages| messages.pop().unwrap_or_default());
        if let Progress::Done(_, Outcome::Received(records)) = &progress {
            self.marks.polled(&records[0]);
        }
        Ok(progress)
    }

    /// `consume(num_messages, timeout)`.
    pub(super) fn consume(&mut self, cx: &mut Context<'_>, request: &Request<'_>) -> Result<Progress, Exception> {
        let Some(wanted) = usize::try_from(request.args.int(0)?).ok().filter(|wanted| *wanted <= MAX_BATCH) else {
            return Err(Exception::Builtin("ValueError", "num_messages must be between 0 and 1000000 (1M)".to_owned()));
        };
        let deadline = request.deadline(1)?;
        Ok(self.receive(cx, wanted, deadline, Value::List))
    }

    /// `close()`.
    pub(super) fn close(&mut self, cx: &mut Context<'_>) -> Progress {
        self.client.finish_rebalance(cx);
        self.client.close(cx);
        match self.next_callback(cx) {
            Some(callback) => callback,
            None if self.client.is_closed() => Progress::RETURNED,
            None => Progress::Wait(None),
        }
    }

    /// Waits until there are `wanted` messages or the deadline has passed.
    fn receive(
        &mut self,
        cx: &mut Context<'_>,
        wanted: usize,
        deadline: Option<Time>,
        to_result: fn(Vec<Value>) -> Value,
    ) -> Progress {
        // The call is repeated after each callback.
        self.client.finish_rebalance(cx);
        if let Some(callback) = self.next_callback(cx) {
            return callback;
        }
        let available = self.client.fill(cx, wanted);
        let must_return = is_due(deadline, cx.now()) || (available > 0 && self.client.is_rebalancing());
        if available < wanted && !must_return {
            // Each attempt counts as a poll, so a blocked call cannot exceed `max.poll.interval.ms`.
            let next_attempt = cx.now().plus_millis(self.client.inner().max_poll_interval_ms().div_ceil(2));
            return Progress::WaitInterruptibly(Some(deadline.map_or(next_attempt, |at| at.min(next_attempt))));
        }
        let messages = self.client.take(cx, available);
        let received: Vec<Position> = messages.iter().filter_map(position).collect();
        let values = messages.into_iter().map(|message| convert::message_value(self.client.inner(), message));
        let result = to_result(values.collect());
        match available {
            0 => Progress::Idle(result),
            _ if received.is_empty() => Progress::Done(result, Outcome::Returned),
            _ => Progress::Done(result, Outcome::Received(received)),
        }
    }

    fn next_callback(&mut self, cx: &mut Context<'_>) -> Option<Progress> {
        Some(match self.client.next_callback(cx)? {
            RdCallback::Commit(result) => {
                let error = result.error.map_or(Value::None, |error| convert::kafka_error(error).to_value());
                let arguments = Value::List(vec![error, convert::partitions_value(&result.offsets)]);
                Progress::Callback("on_commit", arguments, Outcome::Returned)
            }
            RdCallback::Rebalance(rebalance) => {
                self.marks.clear();
                let without_offset = |partition| PartitionOffset::new(partition, PartitionOffset::INVALID);
                let partitions: Vec<PartitionOffset> = rebalance.partitions.iter().map(without_offset).collect();
                let current: Vec<PartitionOffset> =
                    rebalance.partitions.iter().map(|p| self.client.position(p)).collect();
                let (name, outcome) = match rebalance.kind {
                    RebalanceKind::Assign => ("on_assign", Outcome::Assigned(convert::positions(&partitions))),
                    RebalanceKind::Revoke => ("on_revoke", Outcome::Revoked(convert::positions(&current))),
                    RebalanceKind::Lost => ("on_lost", Outcome::Revoked(convert::positions(&current))),
                };
                Progress::Callback(name, convert::partitions_value(&partitions), outcome)
            }
        })
    }
}

fn position(message: &RdMessage) -> Option<Position> {
    let RdMessage::Record(record) = message else { return None };
    Some(Position { topic: record.topic.clone(), partition: record.partition, offset: record.offset })
}

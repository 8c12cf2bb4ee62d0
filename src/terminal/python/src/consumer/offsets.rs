//! The methods that store, commit and look up offsets.

use super::{PyConsumer, convert};
use crate::call::{Exception, Progress, Request, is_due};
use crate::error::{KafkaError, Local};
use crate::{Outcome, Position};
use ottla_client::{PartitionOffset, RdError};
use ottla_interpreter::Value;
use ottla_world::{Context, Time};

impl PyConsumer {
    /// `commit(offsets, asynchronous)`. Python has converted a message to its offset; `None` stands for the stored offsets.
    pub(super) fn commit(&mut self, cx: &mut Context<'_>, request: &Request<'_>) -> Result<Progress, Exception> {
        let is_asynchronous = request.args.flag(1);
        if request.is_new {
            let offsets = if *request.args.get(0) == Value::None { None } else { Some(convert::offsets(request)?) };
            if let Some(offsets) = &offsets {
                self.marks.mark(cx, offsets);
            }
            if is_asynchronous && offsets.is_none() {
                self.has_late_commit = true;
                return Ok(Progress::Idle(Value::None));
            }
            let sent = self.client.commit(cx, offsets, !is_asynchronous);
            if is_asynchronous && sent.is_empty() {
                return Ok(Progress::Idle(Value::None));
            } else if is_asynchronous {
                return Ok(Progress::Done(Value::None, Outcome::Committed(convert::positions(&sent))));
            }
        }
        let Some(result) = self.client.take_commit_result() else { return Ok(Progress::Wait(None)) };
        if let Some(error) = result.error {
            return Err(convert::failure("Commit failed", error));
        }
        let committed = convert::positions(result.offsets.iter().filter(|offset| offset.offset >= 0));
        Ok(Progress::Done(convert::partitions_value(&result.offsets), Outcome::Committed(committed)))
    }

    /// Sends an asynchronous commit of the stored offsets, if the program has asked for one. Returns those offsets.
    pub(crate) fn send_late_commit(&mut self, cx: &mut Context<'_>) -> Vec<Position> {
        match std::mem::take(&mut self.has_late_commit) {
            true => convert::positions(&self.client.commit(cx, None, false)),
            false => Vec::new(),
        }
    }

    /// `store_offsets(offsets)`.
    pub(super) fn store_offsets(&mut self, cx: &mut Context<'_>, request: &Request<'_>) -> Result<Progress, Exception> {
        let stored = self.client.store_offsets(convert::offsets(request)?);
        let stored = stored.map_err(|error| convert::failure("StoreOffsets failed", error))?;
        self.marks.mark(cx, &stored);
        Ok(Progress::Done(Value::None, Outcome::Stored(convert::positions(&stored))))
    }

    /// `committed(partitions, timeout)`.
    pub(super) fn committed(&mut self, cx: &mut Context<'_>, request: &Request<'_>) -> Result<Progress, Exception> {
        let deadline = request.deadline(1)?;
        if request.is_new {
            self.client.query_committed(cx, &convert::partitions(request)?);
        }
        self.await_query(cx.now(), deadline, "Failed to get committed offsets", convert::partitions_value)
    }

    /// `get_watermark_offsets(partition, timeout, cached)`, whose first argument arrives as a list of one.
    pub(super) fn watermark_offsets(
        &mut self,
        cx: &mut Context<'_>,
        request: &Request<'_>,
    ) -> Result<Progress, Exception> {
        let deadline = request.deadline(1)?;
        let partitions = convert::partitions(request)?;
        if request.args.flag(2) {
            let cached = partitions.first().and_then(|partition| self.client.cached_watermarks(partition));
            let (low, high) = cached.unwrap_or((PartitionOffset::INVALID, PartitionOffset::INVALID));
            return Ok(Progress::Idle(Value::List(vec![Value::Int(low), Value::Int(high)])));
        }
        if request.is_new {
            let ends = [PartitionOffset::BEGINNING, PartitionOffset::END];
            let queries = partitions.iter().flat_map(|partition| ends.map(|end| PartitionOffset::new(partition, end)));
            self.client.query_offsets(cx, queries.collect());
        }
        let to_value = |ends: &[PartitionOffset]| Value::List(ends.iter().map(|end| Value::Int(end.offset)).collect());
        self.await_query(cx.now(), deadline, "Failed to get watermark offsets", to_value)
    }

    /// `offsets_for_times(partitions, timeout)`.
    pub(super) fn offsets_for_times(
        &mut self,
        cx: &mut Context<'_>,
        request: &Request<'_>,
    ) -> Result<Progress, Exception> {
        const PREFIX: &str = "Failed to get offsets";
        let deadline = request.deadline(1)?;
        if request.is_new {
            let timestamps = convert::offsets(request)?;
            if timestamps.is_empty() {
                return Err(convert::failure(PREFIX, RdError::InvalidArgument));
            }
            self.client.query_offsets(cx, timestamps);
        }
        self.await_query(cx.now(), deadline, PREFIX, convert::partitions_value)
    }

    fn await_query(
        &mut self,
        now: Time,
        deadline: Option<Time>,
        prefix: &str,
        to_value: fn(&[PartitionOffset]) -> Value,
    ) -> Result<Progress, Exception> {
        match self.client.take_query_result() {
            Some(Ok(offsets)) => Ok(Progress::Done(to_value(&offsets), Outcome::Returned)),
            Some(Err(error)) => Err(convert::failure(prefix, error)),
            None if is_due(deadline, now) => {
                self.client.cancel_query();
                Err(KafkaError::new(Local::TimedOut).prefixed(prefix).into())
            }
            None => Ok(Progress::Wait(deadline)),
        }
    }
}

//! Synchronous, asynchronous and automatic commits of a consumer's positions.

use super::{KafkaConsumer, replace_offsets, request_error};
use crate::{
    Outcome, Position,
    call::{Exception, Progress, Request, is_due},
    kafka_python::convert::{self, Error, int},
    values::optional,
};
use ottla_client::{CommitResult, PartitionOffset};
use ottla_interpreter::Value;
use ottla_wire::ErrorCode;
use ottla_world::{Context, Time};
use std::collections::VecDeque;

/// The shortest auto-commit interval. The library's loop is paced by the network, but a timer of zero would stop virtual time.
const MIN_INTERVAL_MS: u64 = 10;

/// The recipient of a commit's result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Recipient {
    Nobody,
    /// The `commit()` in progress.
    Caller,
    /// The future with this number.
    Future(i64),
}

/// The commits in progress, and the auto-commit timer.
#[derive(Clone, Debug, Default)]
pub(super) struct Commits {
    interval_ms: Option<u64>,
    pub(super) next_auto_commit: Option<Time>,
    /// Retries can reorder commits, so a result is matched by its offsets.
    pending: Vec<(Vec<Position>, Recipient)>,
    /// The result for `commit()`.
    result: Option<(Vec<PartitionOffset>, Option<Error>)>,
    /// The future, offsets and error of each finished `commit_async()`.
    callbacks: VecDeque<Value>,
}

impl Commits {
    pub(super) fn new(now: Time, interval_ms: Option<u64>) -> Commits {
        let mut commits = Commits { interval_ms, ..Commits::default() };
        commits.restart_timer(now);
        commits
    }

    pub(super) fn restart_timer(&mut self, now: Time) {
        self.next_auto_commit = self.interval_ms.map(|ms| now.plus_millis(ms.max(MIN_INTERVAL_MS)));
    }

    pub(super) fn finish(&mut self, result: &CommitResult) {
        let positions = convert::positions(&result.offsets);
        let Some(index) = self.pending.iter().position(|(sent, _)| *sent == positions) else { return };
        let error = result.error.map(|error| match request_error(error) {
            cause @ Error::Broker(
                ErrorCode::UnknownMemberId | ErrorCode::IllegalGeneration | ErrorCode::RebalanceInProgress,
                _,
            ) => Error::Caused("CommitFailedError", "", Box::new(cause)),
            other => other,
        });
        let (_, recipient) = self.pending.remove(index);
        self.deliver(recipient, &result.offsets, error);
    }

    fn deliver(&mut self, recipient: Recipient, offsets: &[PartitionOffset], error: Option<Error>) {
        match recipient {
            Recipient::Nobody => {}
            Recipient::Caller => self.result = Some((offsets.to_vec(), error)),
            Recipient::Future(number) => {
                let error = optional(error.as_ref(), Error::to_value);
                self.callbacks.push_back(Value::List(vec![int(number), convert::offsets_value(offsets), error]));
            }
        }
    }
}

impl KafkaConsumer {
    /// The arguments are the timeout, offsets, whether to merge them into the current positions, and the future's id.
    pub(super) fn commit(&mut self, cx: &mut Context<'_>, request: &Request<'_>) -> Result<Progress, Exception> {
        let (args, deadline) = (request.args, request.deadline(0)?);
        if request.is_new {
            if let Some(callback) = self.commit_callback() {
                return Ok(callback);
            }
            let mut offsets = convert::offsets(args.get(1))?;
            if args.flag(2) {
                let unread = std::mem::replace(&mut offsets, self.positions());
                replace_offsets(&mut offsets, &unread);
            }
            let recipient = args.int(3).map_or(Recipient::Caller, Recipient::Future);
            let is_sent = self.send_commit(cx, &offsets, recipient);
            if recipient != Recipient::Caller {
                return Ok(committed(if is_sent { &offsets } else { &[] }));
            }
        }
        self.collect_commits();
        match self.commits.result.take() {
            Some((offsets, None)) => return Ok(committed(&offsets)),
            Some((offsets, Some(Error::Broker(code, _)))) if code.is_retriable() => {
                self.send_commit(cx, &offsets, Recipient::Caller);
                return self.commit(cx, &Request { is_new: false, ..*request });
            }
            Some((_, Some(error))) => return Ok(error.raise()),
            None if !is_due(deadline, cx.now()) && self.client.group_refusal().is_none() => {
                return Ok(Progress::Wait(deadline));
            }
            None => {}
        }
        self.commits.pending.retain(|(_, recipient)| *recipient != Recipient::Caller);
        Ok(self.client.group_refusal().map_or_else(|| Error::timeout("None"), Error::from_java).raise())
    }

    /// Returns false if the commit has ended without a request.
    fn send_commit(&mut self, cx: &mut Context<'_>, offsets: &[PartitionOffset], recipient: Recipient) -> bool {
        let error = self.membership_error().filter(|_| !offsets.is_empty());
        if offsets.is_empty() || error.is_some() {
            self.commits.deliver(recipient, offsets, error);
            return false;
        }
        self.commits.pending.push((convert::positions(offsets), recipient));
        self.client.commit(cx, Some(offsets.to_vec()), false);
        true
    }

    fn membership_error(&self) -> Option<Error> {
        let consumer = Some(self.client.inner()).filter(|consumer| !consumer.is_stable())?;
        Some(if consumer.group_metadata()?.generation_id < 0 {
            let text = "Offset commit cannot be completed since the consumer is not part of an active group for auto \
                        partition assignment; it is likely that the consumer was kicked out of the group.";
            Error::Client("CommitFailedError", text.to_owned())
        } else {
            let text = "Offset commit cannot be completed since the consumer is undergoing a rebalance for auto partition \
                        assignment. You can try completing the rebalance by calling poll() and then retry the operation.";
            Error::Broker(ErrorCode::RebalanceInProgress, Some(text.to_owned()))
        })
    }

    fn collect_commits(&mut self) {
        while let Some(result) = self.client.take_commit_report() {
            self.commits.finish(&result);
        }
    }

    pub(super) fn commit_callback(&mut self) -> Option<Progress> {
        self.collect_commits();
        self.commits.callbacks.pop_front().map(|value| Progress::Callback("committed", value, Outcome::Returned))
    }

    pub(super) fn auto_commit(&mut self, cx: &mut Context<'_>) {
        if self.commits.interval_ms.is_some() {
            self.send_commit(cx, &self.client.fetch_positions(), Recipient::Nobody);
        }
    }

    pub(super) fn auto_commit_if_due(&mut self, cx: &mut Context<'_>) {
        if is_due(self.commits.next_auto_commit, cx.now()) {
            self.commits.restart_timer(cx.now());
            // Commits must not pile up while the coordinator is unreachable.
            if self.commits.pending.is_empty() {
                self.auto_commit(cx);
            }
        }
    }
}

fn committed(offsets: &[PartitionOffset]) -> Progress {
    if offsets.is_empty() {
        return Progress::Idle(Value::None);
    }
    Progress::Done(Value::None, Outcome::Committed(convert::positions(offsets)))
}

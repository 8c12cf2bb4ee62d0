//! `KafkaConsumer`. [`RdConsumer`] provides rebalances that wait for a listener; its stored offsets and commit timer are not used.

mod commit;
mod poll;

use super::convert::{self, Error, int, table, text};
use crate::{
    call::{Args, Exception, Progress, Request, is_due},
    config::client_config_error,
    values::{count, group_metadata_value, optional},
};
use commit::Commits;
use ottla_client::{PartitionOffset, RdConsumer, RdError, RdOptions};
use ottla_interpreter::Value;
use ottla_security::ClientSecurity;
use ottla_wire::ErrorCode;
use ottla_world::{Context, Input, Time};
use std::collections::BTreeMap;

/// The state behind one `KafkaConsumer` object.
#[derive(Clone, Debug)]
pub(super) struct KafkaConsumer {
    client: RdConsumer,
    commits: Commits,
    is_cooperative: bool,
    /// The positions before the eager rebalance in progress. A partition that is assigned again keeps its position.
    retained: Vec<PartitionOffset>,
    /// The partition counts that the program knows, if it matches topics itself: with a pattern, or without a group.
    watched: Option<BTreeMap<String, usize>>,
    /// What the next poll raises.
    error: Option<Error>,
}

impl KafkaConsumer {
    /// The arguments after the settings are the auto-commit interval or `None`, and whether rebalances are cooperative.
    pub(super) fn new(
        cx: &mut Context<'_>,
        settings: &BTreeMap<String, String>,
        security: Option<ClientSecurity>,
        args: Args<'_>,
    ) -> Result<KafkaConsumer, Exception> {
        let options = RdOptions {
            auto_commit: false,
            auto_commit_interval_ms: 0,
            auto_offset_store: false,
            partition_eof: false,
        };
        let mut client = RdConsumer::with_optional_group(cx, settings, options)
            .map_err(|error| client_config_error(&error))?
            .with_security(security)
            .with_repeated_refusals();
        client.enable_commit_callback();
        let commits = Commits::new(cx.now(), args.int(1).ok().map(i64::unsigned_abs));
        Ok(KafkaConsumer {
            client,
            commits,
            is_cooperative: args.flag(2),
            retained: Vec::new(),
            watched: None,
            error: None,
        })
    }

    pub(super) fn client(&self) -> &RdConsumer {
        &self.client
    }

    pub(super) fn handle(&mut self, cx: &mut Context<'_>, input: &Input) {
        self.client.handle(cx, input);
        self.client.take_log();
        self.client.take_warnings();
    }

    /// Attempts a call. Its first argument is the timeout, and its second the topics, partitions or offsets.
    pub(super) fn call(&mut self, cx: &mut Context<'_>, request: &Request<'_>) -> Result<Progress, Exception> {
        let (deadline, items) = (request.deadline(0)?, request.args.get(1));
        match request.method {
            "poll" => return self.poll(cx, request),
            "commit" | "commit_async" => return self.commit(cx, request),
            "close" | "unsubscribe" => return Ok(self.leave(cx, request, deadline)),
            "watch" => {
                self.client.watch_topics(cx, convert::names(items)?.as_deref());
                self.watched = request.args.flag(2).then(BTreeMap::new);
            }
            "subscribe" => {
                if let Err(error) = self.client.subscribe(cx, &convert::names(items)?.unwrap_or_default()) {
                    return Ok(request_error(error).raise());
                }
            }
            "assign" => self.client.set_assignment(cx, &convert::partitions(items)?),
            "seek" => {
                let offsets = convert::offsets(items)?;
                replace_offsets(&mut self.retained, &offsets);
                self.client.set_positions(cx, &offsets);
                self.error = None;
            }
            "pause" | "resume" => self.client.set_paused(cx, &convert::partitions(items)?, request.method == "pause"),
            _ => return self.look_up(cx, request),
        }
        Ok(Progress::RETURNED)
    }

    /// The methods that change nothing. They return `None` after their timeout.
    fn look_up(&mut self, cx: &mut Context<'_>, request: &Request<'_>) -> Result<Progress, Exception> {
        let (deadline, partitions) = (request.deadline(0)?, convert::partitions(request.args.get(1))?);
        let value = match request.method {
            "topics" => Some(self.changed_topics().unwrap_or_default()),
            "group_metadata" => {
                let consumer = self.client.inner();
                let group = optional(self.client.group_metadata().as_ref(), group_metadata_value);
                Some(Value::List(vec![group, Value::Bool(consumer.is_stable())]))
            }
            "highwater" => {
                let watermarks = partitions.first().and_then(|partition| self.client.cached_watermarks(partition));
                Some(optional(watermarks, |(_, high)| int(high)))
            }
            "position" => {
                let position = self.positions().into_iter().find(|at| partitions.contains(&at.partition));
                position.map(|at| int(at.offset))
            }
            _ => {
                if request.is_new {
                    self.client.query_committed(cx, &partitions);
                }
                if let Some(error) = self.client.group_refusal().map(Error::from_java) {
                    self.client.cancel_query();
                    return Ok(error.raise());
                }
                match self.client.take_query_result().transpose() {
                    Ok(offsets) => offsets.as_deref().map(convert::offsets_value),
                    Err(error) => return Ok(request_error(error).raise()),
                }
            }
        };
        Ok(match value {
            None if !is_due(deadline, cx.now()) => Progress::WaitInterruptibly(deadline),
            value => {
                self.client.cancel_query();
                Progress::Idle(value.unwrap_or_default())
            }
        })
    }

    fn positions(&self) -> Vec<PartitionOffset> {
        if self.retained.is_empty() { self.client.fetch_positions() } else { self.retained.clone() }
    }

    /// Rows of topic and partition count, if the program watches them and they have changed.
    fn changed_topics(&mut self) -> Option<Value> {
        let (known, current) = (self.watched.as_mut()?, self.client.partition_counts());
        (*known != current).then(|| {
            *known = current;
            table(known.iter(), |(name, partitions)| vec![text(name), count(*partitions)])
        })
    }

    /// `close()` and `unsubscribe()`. The program has already committed and called its listener.
    fn leave(&mut self, cx: &mut Context<'_>, request: &Request<'_>, deadline: Option<Time>) -> Progress {
        let is_closing = request.method == "close";
        if request.is_new {
            (self.retained, self.watched) = (Vec::new(), None);
            if is_closing { self.client.close(cx) } else { self.client.unsubscribe(cx) }
        }
        self.client.finish_rebalance(cx);
        while self.next_rebalance(cx).is_some() {
            self.client.finish_rebalance(cx);
        }
        let has_left = if is_closing { self.client.is_closed() } else { self.client.has_left() };
        if has_left || is_due(deadline, cx.now()) {
            return Progress::RETURNED;
        }
        Progress::Wait(deadline)
    }
}

/// Replaces the offsets of the partitions that are in both lists.
fn replace_offsets(offsets: &mut [PartitionOffset], replacements: &[PartitionOffset]) {
    for offset in offsets {
        if let Some(replacement) = replacements.iter().find(|other| other.partition == offset.partition) {
            offset.clone_from(replacement);
        }
    }
}

fn request_error(error: RdError) -> Error {
    match error {
        RdError::Broker(code) => Error::Broker(code, None),
        RdError::Fatal => Error::Broker(ErrorCode::FencedInstanceId, None),
        RdError::WaitCoordinator => Error::Broker(ErrorCode::CoordinatorNotAvailable, None),
        other => Error::Client("IllegalStateError", format!("{other:?}")),
    }
}

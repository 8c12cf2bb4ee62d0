//! Groups several share coordinator operations into a task, for the group coordinator and DescribeShareGroupOffsets. A task
//! completes once every operation has a result.

use super::{Purpose, RequestError, ShareKey, StateOp, StateResult, offsets::PendingDescribe};
use crate::{
    group::{Continuation, StateWork},
    node::Broker,
};
use ottla_collections::OrderedMap;
use ottla_wire::ErrorCode;
use ottla_world::Context;

/// The purpose of a task, which determines how its results are handled.
#[derive(Clone, Debug)]
pub(super) enum TaskPurpose {
    Group(Continuation),
    Describe(PendingDescribe),
}

/// A task in progress.
#[derive(Clone, Debug)]
struct StateTask {
    purpose: TaskPurpose,
    pending_ops: usize,
    results: Vec<(ShareKey, StateResult)>,
}

/// The pending tasks, by ID.
#[derive(Clone, Debug, Default)]
pub(super) struct StateTasks {
    tasks: OrderedMap<u64, StateTask>,
    last: u64,
}

impl Broker {
    /// Sends a group's operations once its records are committed, or fails them if the write failed.
    pub(crate) fn send_group_state_ops(
        &mut self,
        cx: &mut Context<'_>,
        work: StateWork,
        written: Result<(), ErrorCode>,
    ) {
        match written {
            Ok(()) => self.start_state_task(cx, work.ops, TaskPurpose::Group(work.then)),
            Err(error) => {
                let failed = work.ops.into_iter().map(|(key, _)| (key, Err(RequestError::from(error))));
                let failed = failed.collect();
                self.complete_state_task(cx, TaskPurpose::Group(work.then), failed);
            }
        }
    }

    pub(super) fn start_state_task(
        &mut self,
        cx: &mut Context<'_>,
        ops: Vec<(ShareKey, StateOp)>,
        purpose: TaskPurpose,
    ) {
        if ops.is_empty() {
            return self.complete_state_task(cx, purpose, Vec::new());
        }
        let state_tasks = &mut self.shares.state_tasks;
        state_tasks.last += 1;
        let id = state_tasks.last;
        state_tasks.tasks.insert(id, StateTask { purpose, pending_ops: ops.len(), results: Vec::new() });
        for (key, op) in ops {
            self.queue_state_op(cx.now(), key, op, Purpose::Task(id));
        }
    }

    pub(super) fn handle_task_result(&mut self, cx: &mut Context<'_>, id: u64, key: ShareKey, result: StateResult) {
        let Some(work) = self.shares.state_tasks.tasks.get_mut(&id) else { return };
        work.results.push((key, result));
        work.pending_ops -= 1;
        if work.pending_ops == 0
            && let Some(work) = self.shares.state_tasks.tasks.remove(&id)
        {
            self.complete_state_task(cx, work.purpose, work.results);
        }
    }

    fn complete_state_task(
        &mut self,
        cx: &mut Context<'_>,
        purpose: TaskPurpose,
        results: Vec<(ShareKey, StateResult)>,
    ) {
        match purpose {
            TaskPurpose::Describe(pending_describe) => self.handle_summaries(cx, pending_describe, results),
            TaskPurpose::Group(then) => {
                let results = results.into_iter().map(|(key, result)| (key, result.map(drop))).collect();
                let image = self.image.clone();
                let context = (cx.now(), cx.wall_ms(), image.as_ref() as &dyn crate::group::TopicLookup);
                for decision in self.groups.handle_state_results(context, then, results) {
                    self.apply_decision(cx, decision);
                }
            }
        }
    }
}

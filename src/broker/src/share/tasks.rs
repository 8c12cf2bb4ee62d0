//! What share groups' coordinator wants from share coordinators, and where share groups stand. Serves the group coordinator and tools;
//! invariant: each piece of work ends once, with an answer for each of its questions.

use super::{Purpose, Refusal, ShareKey, StateOp, StateResult, offsets::PendingDescribe};
use crate::{
    group::{Continuation, StateWork},
    node::Broker,
};
use ottla_wire::ErrorCode;
use ottla_world::Context;
use std::collections::BTreeMap;

/// What the answers are for.
#[derive(Clone, Debug)]
pub(super) enum TaskPurpose {
    Group(Continuation),
    Describe(PendingDescribe),
}

/// A piece of work.
#[derive(Clone, Debug)]
struct StateTask {
    goal: TaskPurpose,
    open: usize,
    answers: Vec<(ShareKey, StateResult)>,
}

/// All of it.
#[derive(Clone, Debug, Default)]
pub(super) struct Works {
    all: BTreeMap<u64, StateTask>,
    last: u64,
}

impl Broker {
    /// The group's records are committed, or could not be written: its share coordinators are asked, or it ends here.
    pub(crate) fn group_states(&mut self, cx: &mut Context<'_>, work: StateWork, written: Result<(), ErrorCode>) {
        match written {
            Ok(()) => self.ask_all(cx, work.ops, TaskPurpose::Group(work.then)),
            Err(error) => {
                let failed = work.ops.into_iter().map(|(key, _)| (key, Err(Refusal::from(error))));
                let failed = failed.collect();
                self.reached(cx, TaskPurpose::Group(work.then), failed);
            }
        }
    }

    pub(super) fn ask_all(&mut self, cx: &mut Context<'_>, ops: Vec<(ShareKey, StateOp)>, goal: TaskPurpose) {
        if ops.is_empty() {
            return self.reached(cx, goal, Vec::new());
        }
        let works = &mut self.shares.works;
        works.last += 1;
        let id = works.last;
        works.all.insert(id, StateTask { goal, open: ops.len(), answers: Vec::new() });
        for (key, op) in ops {
            self.ask_state(cx.now(), key, op, Purpose::Work(id));
        }
    }

    pub(super) fn work_goes_on(&mut self, cx: &mut Context<'_>, id: u64, key: ShareKey, result: StateResult) {
        let Some(work) = self.shares.works.all.get_mut(&id) else { return };
        work.answers.push((key, result));
        work.open -= 1;
        if work.open == 0
            && let Some(work) = self.shares.works.all.remove(&id)
        {
            self.reached(cx, work.goal, work.answers);
        }
    }

    fn reached(&mut self, cx: &mut Context<'_>, goal: TaskPurpose, answers: Vec<(ShareKey, StateResult)>) {
        match goal {
            TaskPurpose::Describe(described) => self.summaries_came(cx, described, answers),
            TaskPurpose::Group(then) => {
                let answers = answers.into_iter().map(|(key, result)| (key, result.map(drop))).collect();
                let image = self.image.clone();
                let scene = (cx.now(), cx.wall_ms(), image.as_ref() as &dyn crate::group::TopicLookup);
                for decision in self.groups.states_answered(scene, then, answers) {
                    self.decide(cx, decision);
                }
            }
        }
    }
}

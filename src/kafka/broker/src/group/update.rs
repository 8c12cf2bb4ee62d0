//! A pending update to a consumer group or a streams group. It collects records and applies them to a private copy; the
//! shard's group changes only when they are appended to the log.

use super::{
    RequestError, UpdateContext,
    decision::Outcome,
    record::GroupRecord,
    timers::{TimerChange, TimerKind},
};
use ottla_wire::ErrorCode;
use std::{borrow::Cow, ops::Deref};

/// A group whose stored state changes only through its records.
pub(super) trait RecordedGroup: Clone {
    type Record;
    /// The group type's name in error messages.
    const TYPE: &'static str;

    fn empty(id: &str) -> Self;
    fn id(&self) -> &str;
    /// Applies a record, and returns it in the form that the log stores.
    fn apply(&mut self, record: Self::Record) -> GroupRecord;
}

/// The records and timer changes of one operation. Dereferences to the updated group.
pub(super) struct Update<'a, G: RecordedGroup> {
    pub(super) env: UpdateContext<'a>,
    group: Cow<'a, G>,
    pub(super) out: Outcome,
    pub(super) timers: Vec<TimerChange>,
}

impl<G: RecordedGroup> Deref for Update<'_, G> {
    type Target = G;

    fn deref(&self) -> &G {
        &self.group
    }
}

impl<'a, G: RecordedGroup> Update<'a, G> {
    /// Starts an update of an existing group.
    pub(super) fn for_group(env: UpdateContext<'a>, group: &'a G) -> Self {
        Update { env, group: Cow::Borrowed(group), out: Outcome::default(), timers: Vec::new() }
    }

    /// Starts a new group. `before` holds the tombstones of any group that it replaces.
    pub(super) fn first(env: UpdateContext<'a>, id: &str, before: Vec<GroupRecord>) -> Self {
        let out = Outcome { records: before, ..Outcome::default() };
        Update { env, group: Cow::Owned(G::empty(id)), out, timers: Vec::new() }
    }

    pub(super) fn write(&mut self, record: G::Record) {
        self.out.records.push(self.group.to_mut().apply(record));
    }

    /// Adds a message about this group to `server.log`.
    pub(super) fn log(&mut self, message: &str) {
        self.out.log.push(format!("[GroupId {}] {message}", self.group.id()));
    }

    pub(super) fn start(&mut self, member: &str, timer: TimerKind, after_ms: i32) {
        self.timers.push(TimerChange::Start(member.to_owned(), timer, after_ms));
    }

    pub(super) fn unknown_member(&self, id: &str) -> RequestError {
        RequestError::new(ErrorCode::UnknownMemberId, format!("Member {id} is not a member of group {}.", self.id()))
    }

    pub(super) fn group_full(max: u64) -> RequestError {
        let text = format!("The {} group has reached its maximum capacity of {max} members.", G::TYPE);
        RequestError::new(ErrorCode::GroupMaxSizeReached, text)
    }

    /// Fences a heartbeat unless it has the member's current epoch, or is a retry with an earlier one.
    pub(super) fn check_member_epoch(epoch: i32, current: i32, is_retry: bool) -> Result<(), RequestError> {
        if epoch == current || (epoch < current && is_retry) {
            return Ok(());
        }
        let text = format!(
            "The {} group member has a {} member epoch ({epoch}) than the one known by the group coordinator \
             ({current}). The member must abandon all its partitions and rejoin.",
            G::TYPE,
            if epoch > current { "greater" } else { "smaller" },
        );
        Err(RequestError::new(ErrorCode::FencedMemberEpoch, text))
    }

    /// Returns the outcome and the timer changes to apply.
    pub(super) fn finish(self) -> (Outcome, Vec<TimerChange>) {
        (self.out, self.timers)
    }
}

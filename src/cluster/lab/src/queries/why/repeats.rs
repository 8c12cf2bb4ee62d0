//! Explains the records that a reader has processed more than once.

use super::{chain::Chain, losses::is_by_duration, verdict::Verdict};
use crate::{
    messages::msg,
    observers::{
        activity::{Behavior, PartitionKey},
        ledger::flow::{Jump, JumpKind, Repeat},
    },
};
use ottla_client::flow::Origin;
use ottla_view::{Diagnosis, EventKind, EventLine, LedgerEntryKind, Reader};
use ottla_wire::ApiKey;
use ottla_world::Pid;

/// The exit codes of a program that has closed its consumer: on its own, after Ctrl-C, and after SIGTERM.
pub(super) const CLEAN_EXITS: [u8; 3] = [0, 130, 143];
const DEFAULT_OFFSETS_RETENTION_MINUTES: u64 = 10_080;

impl Chain<'_> {
    pub(super) fn explain_repeats(&mut self, topic: &str, reader: Option<&Reader>) {
        let (Some(flow), now) = (self.lab.ledger().flow(topic), self.lab.now()) else { return };
        let mut unexplained = self.lab.count(topic, reader).map_or(0, |row| row.counts[ottla_view::CountKind::Twice]);
        for (partition, stored) in flow.logs() {
            let key = (topic.to_owned(), partition);
            for (repeat, offsets) in
                reader.and_then(|reader| stored.readers.get(reader)).iter().flat_map(|it| &it.repeats)
            {
                unexplained = unexplained.saturating_sub(offsets.len());
                self.explain_records(offsets.len(), now, |chain| chain.explain_repeat(&key, repeat));
            }
        }
        if unexplained > 0 {
            self.explain_records(unexplained, now, |_| None);
        }
    }

    fn explain_repeat(&mut self, key: &PartitionKey, repeat: &Repeat) -> Option<Verdict> {
        match repeat {
            Repeat::Copy(offset) => self
                .explain_ledger_entry(LedgerEntryKind::Duplicated, key, *offset)
                .or_else(|| Some(Verdict::new(Diagnosis::ProducerRetry))),
            Repeat::Resent => Some(Verdict::new(Diagnosis::ResentAfterLoss)),
            Repeat::Rewind(jump) => self.explain_rewind(key, jump),
            Repeat::Overlap(pid) => {
                self.explain_manual_assignment(*pid).or_else(|| self.explain_removal(*pid, u64::MAX))
            }
            Repeat::Again(pid) => self.calls_a_service(*pid).then(|| Verdict::new(Diagnosis::ServiceRetry)),
        }
    }

    fn explain_rewind(&mut self, key: &PartitionKey, jump: &Jump) -> Option<Verdict> {
        let JumpKind::Position(origin) = jump.kind else { return None };
        self.add_jump(key, jump);
        let policy = self.reset_policy(jump).filter(|policy| is_by_duration(policy)).unwrap_or("earliest");
        match (origin, jump.commit) {
            (Origin::Seek, _) => Some(Verdict::new(Diagnosis::Seek).detail(msg!(cause_moved_back))),
            (Origin::OutOfRange, _) => {
                Some(Verdict::new(Diagnosis::ResetToStart).detail(msg!(cause_reset_policy, policy)))
            }
            (Origin::Truncation, _) => Some(Verdict::new(Diagnosis::ResetToStart)),
            (_, Some(commit)) if commit.offset > jump.to && self.is_transactional(commit.pid) => {
                self.add_exit_or_pause(commit.pid);
                Some(Verdict::new(Diagnosis::AbortedOffsets))
            }
            (Origin::NoCommit, Some(_)) => {
                Some(self.explain_missing_offset(jump).detail(msg!(cause_reset_policy, policy)))
            }
            (Origin::Committed, Some(commit)) if commit.offset > jump.to => self.explain_lost_commit(jump),
            (Origin::Committed, Some(commit))
                if commit.is_reset && !commit.is_used && jump.from != Some(commit.offset) =>
            {
                Some(Verdict::new(Diagnosis::OffsetsReset).detail(msg!(cause_moved_back)))
            }
            (Origin::Committed, Some(commit)) if commit.is_one_short && jump.from == Some(commit.offset + 1) => {
                Some(Verdict::new(Diagnosis::CommittedOneShort))
            }
            _ => self.explain_missing_commit(jump),
        }
    }

    /// Explains why a group that had committed an offset has none.
    pub(super) fn explain_missing_offset(&mut self, jump: &Jump) -> Verdict {
        let deletions = [ApiKey::DeleteGroups, ApiKey::OffsetDelete].map(|key| key as i16);
        let deletes = |(_, behavior): (Pid, &Behavior)| deletions.iter().any(|key| behavior.apis.contains(key));
        let retention = self.lab.config().settings.get("offsets.retention.minutes");
        let retention_minutes = retention.and_then(|it| it.parse().ok()).unwrap_or(DEFAULT_OFFSETS_RETENTION_MINUTES);
        let is_old = jump.commit.is_some_and(|commit| jump.at.millis_since(commit.at) / 60_000 >= retention_minutes);
        let lost =
            if is_old || self.lab.activity.behaviors().any(deletes) { None } else { self.explain_lost_commit(jump) };
        lost.unwrap_or_else(|| Verdict::new(Diagnosis::OffsetsExpired))
    }

    /// Explains an acknowledged commit that the coordinator no longer had.
    fn explain_lost_commit(&mut self, jump: &Jump) -> Option<Verdict> {
        let since_us = jump.commit?.at.as_micros();
        let is_power_cut = |line: &EventLine| line.at_us >= since_us && line.what == EventKind::Exited { code: None };
        self.add_event(self.log.newest(jump.at.as_micros(), is_power_cut)?);
        Some(Verdict::new(Diagnosis::CommitLost))
    }

    /// Explains a partition that two consumers read at once, if one of them has never joined the group.
    fn explain_manual_assignment(&mut self, pid: Pid) -> Option<Verdict> {
        if self.lab.activity.members().get(pid).is_some() {
            return None;
        }
        self.add_start(pid);
        Some(Verdict::new(Diagnosis::ManualAssignment))
    }

    /// Explains why the previous consumer did not commit what it had processed.
    fn explain_missing_commit(&mut self, jump: &Jump) -> Option<Verdict> {
        let pid = jump.previous?;
        let exit = self.lab.exit_of(pid).filter(|(at, _)| *at <= jump.at);
        // A consumer that was killed times out too, but only afterwards.
        let until = exit.map_or(jump.at, |(at, _)| at);
        let is_recent = |at_us: u64| jump.commit.is_none_or(|commit| commit.at.as_micros() <= at_us);
        if self.last_timeout(pid, until.as_micros()).is_some_and(|line| is_recent(line.at_us)) {
            return self.explain_removal(pid, until.as_micros());
        }
        let Some((_, code)) = exit else {
            let Some(member) = self.lab.activity.members().get(pid) else { return self.explain_manual_assignment(pid) };
            self.add_last_rebalance(&member.group, jump.at.as_micros());
            return Some(Verdict::new(Diagnosis::RevokedBeforeCommit));
        };
        self.add_exit_or_pause(pid);
        self.suggestion = self.calls_a_service(pid).then_some("--idempotent");
        Some(match CLEAN_EXITS.contains(&code) {
            true => self.verdict_for(pid, Diagnosis::NotCommitted).detail(msg!(cause_exited)),
            false => Verdict::new(Diagnosis::CrashBeforeCommit),
        })
    }
}

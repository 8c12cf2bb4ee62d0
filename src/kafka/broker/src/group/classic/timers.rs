//! Session, join and sync timeouts of a classic group.

use super::{
    super::{Clock, Outcome},
    ClassicGroup, ClassicGroupState,
};
use ottla_fact::MissedDeadline;
use ottla_world::{
    Time,
    mutation::{self, Mutation},
};

impl ClassicGroup {
    pub(in crate::group) fn next_deadline(&self) -> Option<Time> {
        let sessions = self.members.values().filter_map(|m| m.session_deadline);
        let pending = self.pending_members.values().copied();
        let join = self.join_timer.map(|timer| timer.at);
        sessions.chain(pending).chain(join).chain(self.sync_deadline).min()
    }

    /// Handles all expired timeouts.
    pub(in crate::group) fn expire(&mut self, clock: Clock, delay_ms: u64, out: &mut Outcome) {
        let expired: Vec<String> = self
            .pending_members
            .iter()
            .filter(|(_, deadline)| **deadline <= clock.now)
            .map(|(id, _)| id.clone())
            .collect();
        for id in expired {
            self.remove(&id);
            self.on_member_removed(clock, delay_ms, None, out);
        }
        let is_expired = |deadline: Option<Time>| deadline.is_some_and(|at| at <= clock.now);
        let expired: Vec<String> =
            self.members.values().filter(|m| is_expired(m.session_deadline)).map(|m| m.id.clone()).collect();
        for id in expired {
            // Removing an earlier member may have completed the join phase, which renews this session.
            let Some(member) = self.members.get_mut(&id).filter(|m| is_expired(m.session_deadline)) else { continue };
            member.session_deadline = None;
            if !member.has_satisfied_heartbeat() && !mutation::is(Mutation::SessionsNeverEnd) {
                out.note_missed_deadline(&self.id, &id, MissedDeadline::Heartbeat, member.session_timeout_ms);
                out.log.push(format!("Member {id} in group {} has failed, removing it from the group.", self.id));
                self.remove_and_notify(&id, out);
                self.on_member_removed(clock, delay_ms, Some(&id), out);
            }
        }
        if self.join_timer.is_some_and(|timer| timer.at <= clock.now) {
            self.join_timer_fired(clock, delay_ms, out);
        }
        if self.sync_deadline.is_some_and(|at| at <= clock.now) {
            self.expire_syncs(clock, delay_ms, out);
        }
    }

    fn on_member_removed(&mut self, clock: Clock, delay_ms: u64, member: Option<&str>, out: &mut Outcome) {
        match (self.state, member) {
            (ClassicGroupState::PreparingRebalance, _) if self.all_joined() => self.complete_join(clock, out),
            (ClassicGroupState::CompletingRebalance | ClassicGroupState::Stable, Some(id)) => {
                self.rebalance(clock, delay_ms, &format!("removing member {id} on heartbeat expiration."), out);
            }
            _ => {}
        }
    }

    /// Removes members that joined but never sent SyncGroup (`expirePendingSync`).
    fn expire_syncs(&mut self, clock: Clock, delay_ms: u64, out: &mut Outcome) {
        self.sync_deadline = None;
        let is_active = matches!(self.state, ClassicGroupState::CompletingRebalance | ClassicGroupState::Stable);
        if !is_active || self.pending_syncs.is_empty() {
            return;
        }
        let allowed_ms = self.rebalance_timeout_ms() as i32;
        let ids: Vec<&str> = self.pending_syncs.iter().map(String::as_str).collect();
        let reason = format!("Removing [{}] on pending sync request expiration", ids.join(", "));
        for id in std::mem::take(&mut self.pending_syncs) {
            out.note_missed_deadline(&self.id, &id, MissedDeadline::Rebalance, allowed_ms);
            self.remove_and_notify(&id, out);
        }
        self.prepare_rebalance(clock, delay_ms, &reason, out);
    }
}

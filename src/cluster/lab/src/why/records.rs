//! Explains lost, duplicated and reordered records, starting from their ledger entry.

use super::chain::Chain;
use crate::{
    activity::Place,
    ledger::EntryDetails,
    protocol::{ClientEvent, EventKind, LedgerEntryKind},
};

impl Chain<'_> {
    pub(super) fn records(&mut self, kind: LedgerEntryKind, place: &Place, offset: i64) -> Option<()> {
        let known = self.lab.ledger().known(kind, place, offset)?;
        self.about = Some(place.clone());
        match kind {
            LedgerEntryKind::Lost => self.lost(place, known),
            LedgerEntryKind::Duplicated | LedgerEntryKind::OutOfOrder => self.sent_again(place, known),
        }
    }

    /// Explains a loss: the new leader does not have the records.
    fn lost(&mut self, place: &Place, known: EntryDetails) -> Option<()> {
        let (leader, epoch) = known.leader?;
        let is_election = |what: &EventKind| {
            let EventKind::Leads { topic, partition, epoch: of } = what else { return false };
            (topic, *partition, *of) == (&place.0, place.1, epoch)
        };
        let elected = self.past.newest(u64::MAX, |line| line.node == Some(leader) && is_election(&line.what))?;
        self.add_event(elected);
        self.instead = self.keeps_records(place, known, leader, elected.at_us);
        let (pid, node) = (known.pid?, known.node?);
        // The broker that acknowledged them may have exited since.
        let ended = |line: &crate::protocol::EventLine| {
            line.node == Some(node)
                && line.at_us >= known.then.as_micros()
                && matches!(line.what, EventKind::Ended { .. })
        };
        if let Some(ended) = self.past.newest(elected.at_us, ended) {
            self.add_event(ended);
        }
        if node == leader {
            // The same broker lost them, because they were not flushed yet.
            return Some(());
        }
        self.note(known.then, Some(node), pid, ClientEvent::Told, (&name(place), known.acks.into()));
        if let Some(line) = self.past.silence(leader, node, known.asked.as_micros(), elected.at_us) {
            self.add_event(line);
        }
        Some(())
    }

    /// Explains a retry after the producer received no response.
    fn sent_again(&mut self, place: &Place, known: EntryDetails) -> Option<()> {
        let (pid, node) = (known.pid?, known.node?);
        self.instead = Some("enable.idempotence=true");
        self.note(known.then, Some(node), pid, ClientEvent::SentAgain, (&name(place), 0));
        let mut hits = self.lab.activity.fault_hits().filter(|hit| (known.asked..known.then).contains(&hit.at));
        let hit = hits.find(|hit| (hit.api, hit.node, hit.client) == (ottla_wire::ApiKey::Produce, node, Some(pid)));
        let silence = || self.past.silence(node, 0, known.asked.as_micros(), known.then.as_micros());
        let line = hit.and_then(|hit| self.past.line(hit.line)).or_else(silence)?;
        self.add_event(line);
        Some(())
    }
}

fn name((topic, partition): &Place) -> String {
    format!("{topic}-{partition}")
}

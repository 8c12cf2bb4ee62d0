//! What a leader and its followers say to each other (`QuorumPacket`): a kind, a transaction's number, and what belongs to it.

use crate::acl::Id;
use crate::jute::{Malformed, Reader, Record, Writer};
use crate::message::Op;
use crate::server::Submission;
use crate::txn::Txn;
use bytes::Bytes;

/// A message between a leader and a follower.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the fields are named for what they are")]
pub(crate) enum Packet {
    /// A follower comes: who it is, and the last epoch it has heard of.
    FollowerInfo {
        epoch: i64,
        id: u32,
    },
    /// The leader's epoch.
    LeaderInfo {
        epoch: i64,
    },
    /// A follower will listen to no earlier one: how far its own log is, and in which epoch.
    AckEpoch {
        epoch: i64,
        zxid: i64,
    },
    /// The follower is to forget what is after this transaction.
    Trunc {
        zxid: i64,
    },
    /// The follower is to have this tree.
    Snap {
        zxid: i64,
        tree: Bytes,
    },
    Proposal(Txn),
    /// Flushed up to here.
    Ack {
        zxid: i64,
    },
    /// Committed up to here.
    Commit {
        zxid: i64,
    },
    /// The follower has been told all that was before the leader's epoch.
    NewLeader {
        epoch: i64,
    },
    /// It may serve clients.
    UpToDate {
        zxid: i64,
    },
    /// With the sessions whose clients were heard of.
    Ping(Vec<i64>),
    /// A client comes with a session; the answer says whether it goes on.
    Revalidate {
        session: i64,
        goes_on: bool,
    },
    /// A client's request that writes.
    Request(Submission),
    /// A client wants to see all that is committed by now.
    Sync {
        session: i64,
        cxid: i32,
    },
}

impl Packet {
    const fn code(&self) -> i32 {
        match self {
            Packet::Request(_) => 1,
            Packet::Proposal(_) => 2,
            Packet::Ack { .. } => 3,
            Packet::Commit { .. } => 4,
            Packet::Ping(_) => 5,
            Packet::Revalidate { .. } => 6,
            Packet::Sync { .. } => 7,
            Packet::NewLeader { .. } => 10,
            Packet::FollowerInfo { .. } => 11,
            Packet::UpToDate { .. } => 12,
            Packet::Trunc { .. } => 14,
            Packet::Snap { .. } => 15,
            Packet::LeaderInfo { .. } => 17,
            Packet::AckEpoch { .. } => 18,
        }
    }
}

impl Record for Packet {
    fn write(&self, to: &mut Writer) {
        to.int(self.code());
        match self {
            Packet::FollowerInfo { epoch, id } => to.long(*epoch).int(*id as i32),
            Packet::LeaderInfo { epoch } | Packet::NewLeader { epoch } => to.long(*epoch),
            Packet::AckEpoch { epoch, zxid } => to.long(*epoch).long(*zxid),
            Packet::Trunc { zxid } | Packet::Ack { zxid } | Packet::Commit { zxid } | Packet::UpToDate { zxid } => {
                to.long(*zxid)
            }
            Packet::Snap { zxid, tree } => to.long(*zxid).buffer(Some(tree)),
            Packet::Proposal(txn) => {
                txn.write(to);
                to
            }
            Packet::Ping(sessions) => to.list(sessions, |to, id| {
                to.long(*id);
            }),
            Packet::Revalidate { session, goes_on } => to.long(*session).bool(*goes_on),
            Packet::Request(Submission { server, session, cxid, op, body, ids }) => {
                to.int(*server as i32).long(*session).int(*cxid).int(op.code()).buffer(Some(body));
                to.list(ids, |to, id| id.write(to))
            }
            Packet::Sync { session, cxid } => to.long(*session).int(*cxid),
        };
    }

    fn read(from: &mut Reader) -> Result<Packet, Malformed> {
        Ok(match from.int()? {
            1 => Packet::Request(Submission {
                server: from.int()? as u32,
                session: from.long()?,
                cxid: from.int()?,
                op: Op::from_code(from.int()?).ok_or(Malformed)?,
                body: from.buffer()?.unwrap_or_default(),
                ids: from.list(Id::read)?,
            }),
            2 => Packet::Proposal(Txn::read(from)?),
            3 => Packet::Ack { zxid: from.long()? },
            4 => Packet::Commit { zxid: from.long()? },
            5 => Packet::Ping(from.list(Reader::long)?),
            6 => Packet::Revalidate { session: from.long()?, goes_on: from.bool()? },
            7 => Packet::Sync { session: from.long()?, cxid: from.int()? },
            10 => Packet::NewLeader { epoch: from.long()? },
            11 => Packet::FollowerInfo { epoch: from.long()?, id: from.int()? as u32 },
            12 => Packet::UpToDate { zxid: from.long()? },
            14 => Packet::Trunc { zxid: from.long()? },
            15 => Packet::Snap { zxid: from.long()?, tree: from.buffer()?.ok_or(Malformed)? },
            17 => Packet::LeaderInfo { epoch: from.long()? },
            18 => Packet::AckEpoch { epoch: from.long()?, zxid: from.long()? },
            _ => return Err(Malformed),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::txn::Change;

    #[test]
    fn every_packet_is_read_as_it_was_written() {
        let submission = Submission {
            server: 2,
            session: 7,
            cxid: 1,
            op: Op::Delete,
            body: "x".into(),
            ids: vec![Id::new("ip", "a")],
        };
        let txn = Txn { session: 1, cxid: 2, zxid: 3, time: 4, change: Change::CloseSession };
        let packets = [
            Packet::Request(submission),
            Packet::Proposal(txn),
            Packet::Ping(vec![1, 2]),
            Packet::Snap { zxid: 1, tree: "x".into() },
            Packet::FollowerInfo { epoch: 1, id: 2 },
            Packet::AckEpoch { epoch: 1, zxid: 2 },
            Packet::Revalidate { session: 1, goes_on: true },
            Packet::Sync { session: 1, cxid: 5 },
        ];
        for packet in packets {
            assert_eq!(Packet::read(&mut Reader::new(Writer::record(&packet))), Ok(packet));
        }
    }
}

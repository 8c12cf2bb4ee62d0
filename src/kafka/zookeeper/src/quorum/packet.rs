//! The messages between a leader and its followers (`QuorumPacket`).

use crate::acl::Id;
use crate::jute::{Malformed, Reader, Record, Writer};
use crate::message::Op;
use crate::server::Submission;
use crate::txn::Txn;
use bytes::Bytes;

/// A message between a leader and a follower.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the field names are self-explanatory")]
pub(crate) enum Packet {
    /// A follower's first packet, with its server ID and accepted epoch.
    FollowerInfo {
        epoch: i64,
        id: u32,
    },
    /// The leader's epoch.
    LeaderInfo {
        epoch: i64,
    },
    /// A follower accepts the new epoch, and reports its current epoch and last zxid.
    AckEpoch {
        epoch: i64,
        zxid: i64,
    },
    /// Tells a follower to discard the transactions after `zxid`.
    Trunc {
        zxid: i64,
    },
    /// Replaces a follower's tree with a snapshot.
    Snap {
        zxid: i64,
        tree: Bytes,
    },
    Proposal(Txn),
    /// The follower has flushed all transactions up to `zxid`.
    Ack {
        zxid: i64,
    },
    /// All transactions up to `zxid` are committed.
    Commit {
        zxid: i64,
    },
    /// Ends synchronization: the leader has sent all transactions of earlier epochs.
    NewLeader {
        epoch: i64,
    },
    /// The follower may start serving clients.
    UpToDate {
        zxid: i64,
    },
    /// A heartbeat. A follower's reply lists its recently active sessions.
    Ping(Vec<i64>),
    /// Checks whether a reconnecting client's session is valid. The leader's reply has the result.
    Revalidate {
        session: i64,
        is_valid: bool,
    },
    /// A write request forwarded to the leader.
    Request(Submission),
    /// A client's Sync request, which the leader echoes after all earlier commits.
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
            Packet::Revalidate { session, is_valid } => to.long(*session).bool(*is_valid),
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
            6 => Packet::Revalidate { session: from.long()?, is_valid: from.bool()? },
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
    fn packets_round_trip() {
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
            Packet::Revalidate { session: 1, is_valid: true },
            Packet::Sync { session: 1, cxid: 5 },
        ];
        for packet in packets {
            assert_eq!(Packet::read(&mut Reader::new(Writer::record(&packet))), Ok(packet));
        }
    }
}

//! The most recent transactions, without gaps, for synchronizing followers (`committedLog`).

use crate::txn::Txn;
use std::collections::VecDeque;

/// The number of transactions to retain. A follower that is further behind gets a snapshot.
const MAX_TRANSACTIONS: usize = 500;

/// The in-memory tail of the transaction log.
#[derive(Clone, Debug, Default)]
pub(crate) struct History {
    /// The zxid that precedes the first retained transaction.
    base: i64,
    txns: VecDeque<Txn>,
}

impl History {
    /// Creates an empty history that starts after `base`.
    pub(crate) fn after(base: i64) -> History {
        History { base, txns: VecDeque::new() }
    }

    /// The last logged zxid.
    pub(crate) fn last(&self) -> i64 {
        self.txns.back().map_or(self.base, |txn| txn.zxid)
    }

    pub(crate) fn push(&mut self, txn: Txn) {
        self.txns.push_back(txn);
        if self.txns.len() > MAX_TRANSACTIONS {
            self.base = self.txns.pop_front().map_or(self.base, |txn| txn.zxid);
        }
    }

    /// For a follower at `zxid`, returns the last common zxid and the transactions after it. Returns `None` if `zxid` is older
    /// than the history.
    pub(crate) fn since(&self, zxid: i64) -> Option<(i64, impl Iterator<Item = &Txn>)> {
        let common_len = self.txns.partition_point(|txn| txn.zxid <= zxid);
        let last = common_len.checked_sub(1).map_or(self.base, |at| self.txns[at].zxid);
        (zxid >= self.base).then(|| (last, self.txns.range(common_len..)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::txn::Change;

    #[test]
    fn finds_the_transactions_a_follower_is_missing() {
        let mut history = History::after(3);
        for zxid in [4, 5, 10] {
            history.push(Txn { session: 0, cxid: 0, zxid, time: 0, change: Change::CloseSession });
        }
        let since = |zxid| history.since(zxid).map(|(last, txns)| (last, txns.map(|txn| txn.zxid).collect::<Vec<_>>()));
        assert_eq!((since(2), since(3)), (None, Some((3, vec![4, 5, 10]))));
        assert_eq!((since(7), since(12)), (Some((5, vec![10])), Some((10, vec![]))));
    }
}

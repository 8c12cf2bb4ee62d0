//! The last transactions of a server's log, to tell a follower what it lacks (`committedLog`). Invariant: they follow each other without a gap.

use crate::txn::Txn;
use std::collections::VecDeque;

/// So many are kept; whoever lacks more gets the whole tree.
const MAX_TRANSACTIONS: usize = 500;

/// The last transactions.
#[derive(Clone, Debug, Default)]
pub(crate) struct History {
    /// The transaction before the first one here.
    base: i64,
    txns: VecDeque<Txn>,
}

impl History {
    /// None after this one.
    pub(crate) fn after(base: i64) -> History {
        History { base, txns: VecDeque::new() }
    }

    /// The last transaction.
    pub(crate) fn last(&self) -> i64 {
        self.txns.back().map_or(self.base, |txn| txn.zxid)
    }

    pub(crate) fn push(&mut self, txn: Txn) {
        self.txns.push_back(txn);
        if self.txns.len() > MAX_TRANSACTIONS {
            self.base = self.txns.pop_front().map_or(self.base, |txn| txn.zxid);
        }
    }

    /// For a server whose last transaction is `zxid`: the last one that both have, and those after it. None if that is too long ago.
    pub(crate) fn since(&self, zxid: i64) -> Option<(i64, impl Iterator<Item = &Txn>)> {
        let shared = self.txns.partition_point(|txn| txn.zxid <= zxid);
        let last = shared.checked_sub(1).map_or(self.base, |at| self.txns[at].zxid);
        (zxid >= self.base).then(|| (last, self.txns.range(shared..)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::txn::Change;

    #[test]
    fn what_a_follower_lacks_is_found() {
        let mut history = History::after(3);
        for zxid in [4, 5, 10] {
            history.push(Txn { session: 0, cxid: 0, zxid, time: 0, change: Change::CloseSession });
        }
        let since = |zxid| history.since(zxid).map(|(last, txns)| (last, txns.map(|txn| txn.zxid).collect::<Vec<_>>()));
        assert_eq!((since(2), since(3)), (None, Some((3, vec![4, 5, 10]))));
        assert_eq!((since(7), since(12)), (Some((5, vec![10])), Some((10, vec![]))));
    }
}

//! Tests of the tree: what is decided, what it leaves, and that deciding changes nothing.

use super::*;
use crate::ZkError;
use crate::message::{Answer, CreateMode, Request};
use crate::txn::{Change, Txn};

const ME: Requester<'_> = Requester { session: 7, ids: &[] };

fn number(tree: &Tree) -> Txn {
    Txn { session: 7, cxid: 1, zxid: tree.zxid() + 1, time: 5, change: Change::CloseSession }
}

/// Does a request; its answer.
fn done(tree: &mut Tree, request: &Request) -> Result<Answer, ZkError> {
    let numbered = number(tree);
    let change = match request {
        Request::Multi(parts) => tree.decide_multi(ME, parts, &numbered),
        _ => tree.decide(ME, request).unwrap_or_else(Change::Failed),
    };
    tree.apply(&Txn { change, ..numbered }).answer
}

#[test]
fn a_multi_is_decided_part_by_part_and_leaves_no_trace() {
    let mut tree = Tree::default();
    done(&mut tree, &Request::create("/a", None, CreateMode::Persistent)).unwrap();
    done(&mut tree, &Request::create("/a/b", None, CreateMode::Persistent)).unwrap();
    let before = tree.clone();
    let parts = [
        Request::delete("/a/b", -1),
        Request::delete("/a", -1),
        Request::create("/a", None, CreateMode::Ephemeral),
        Request::create("/c", None, CreateMode::Persistent),
        Request::set("/c", "x", 0),
    ];
    let numbered = number(&tree);
    let change = tree.decide_multi(ME, &parts, &numbered);
    assert!(matches!(&change, Change::Multi(parts) if parts.iter().all(|part| !matches!(part, Change::Failed(_)))));
    assert_eq!(tree, before);
    tree.apply(&Txn { change, ..numbered });
    assert_eq!(tree.ephemerals_of(7).collect::<Vec<_>>(), ["/a"]);
    assert_eq!(tree.node("/c").unwrap().stat().version, 1);
}

#[test]
fn a_multi_of_which_a_part_fails_says_which_and_does_nothing() {
    let mut tree = Tree::default();
    let parts = vec![
        Request::create("/a", None, CreateMode::Persistent),
        Request::Check { path: "/a".into(), version: 3 },
        Request::delete("/a", -1),
    ];
    let answer = done(&mut tree, &Request::Multi(parts)).unwrap();
    let wanted = vec![Err(ZkError::RolledBack), Err(ZkError::BadVersion), Err(ZkError::RuntimeInconsistency)];
    assert_eq!((answer, tree.node("/a")), (Answer::Multi(wanted), None));
}

#[test]
fn what_is_below_is_found_and_nothing_beside() {
    let mut tree = Tree::default();
    for path in ["/a", "/a/b", "/a/b/c", "/a-b", "/ab"] {
        done(&mut tree, &Request::create(path, None, CreateMode::Persistent)).unwrap();
    }
    assert_eq!(tree.below("/a").collect::<Vec<_>>(), ["/a/b", "/a/b/c"]);
    assert_eq!(tree.below("/").count(), 8);
}

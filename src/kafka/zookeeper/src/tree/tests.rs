//! Tests of multi validation, rollback and tree traversal.

use super::*;
use crate::ZkError;
use crate::message::{Answer, CreateMode, Request};
use crate::txn::{Change, Txn};

const REQUESTER: Requester<'_> = Requester { session: 7, ids: &[] };

fn next_txn(tree: &Tree) -> Txn {
    Txn { session: 7, cxid: 1, zxid: tree.zxid() + 1, time: 5, change: Change::CloseSession }
}

/// Validates and applies a request, and returns the response.
fn execute(tree: &mut Tree, request: &Request) -> Result<Answer, ZkError> {
    let header = next_txn(tree);
    let change = match request {
        Request::Multi(parts) => tree.decide_multi(REQUESTER, parts, &header),
        _ => tree.decide(REQUESTER, request).unwrap_or_else(Change::Failed),
    };
    tree.apply(&Txn { change, ..header }).answer
}

#[test]
fn validating_a_multi_leaves_the_tree_unchanged() {
    let mut tree = Tree::default();
    execute(&mut tree, &Request::create("/a", None, CreateMode::Persistent)).unwrap();
    execute(&mut tree, &Request::create("/a/b", None, CreateMode::Persistent)).unwrap();
    let before = tree.clone();
    let parts = [
        Request::delete("/a/b", -1),
        Request::delete("/a", -1),
        Request::create("/a", None, CreateMode::Ephemeral),
        Request::create("/c", None, CreateMode::Persistent),
        Request::set("/c", "x", 0),
    ];
    let header = next_txn(&tree);
    let change = tree.decide_multi(REQUESTER, &parts, &header);
    assert!(matches!(&change, Change::Multi(parts) if parts.iter().all(|part| !matches!(part, Change::Failed(_)))));
    assert_eq!(tree, before);
    tree.apply(&Txn { change, ..header });
    assert_eq!(tree.ephemerals_of(7).collect::<Vec<_>>(), ["/a"]);
    assert_eq!(tree.node("/c").unwrap().stat().version, 1);
}

#[test]
fn a_failed_multi_reports_each_result_and_changes_nothing() {
    let mut tree = Tree::default();
    let parts = vec![
        Request::create("/a", None, CreateMode::Persistent),
        Request::Check { path: "/a".into(), version: 3 },
        Request::delete("/a", -1),
    ];
    let answer = execute(&mut tree, &Request::Multi(parts)).unwrap();
    let expected = vec![Err(ZkError::RolledBack), Err(ZkError::BadVersion), Err(ZkError::RuntimeInconsistency)];
    assert_eq!((answer, tree.node("/a")), (Answer::Multi(expected), None));
}

#[test]
fn below_returns_only_descendants() {
    let mut tree = Tree::default();
    for path in ["/a", "/a/b", "/a/b/c", "/a-b", "/ab"] {
        execute(&mut tree, &Request::create(path, None, CreateMode::Persistent)).unwrap();
    }
    assert_eq!(tree.below("/a").collect::<Vec<_>>(), ["/a/b", "/a/b/c"]);
    assert_eq!(tree.below("/").count(), 8);
}

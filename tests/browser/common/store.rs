//! The store in IndexedDB. Each test has a database of its own.

use gloo_timers::future::TimeoutFuture;
use ottla::store::{LabKey, Store, StoreError, StoreOp};
use wasm_bindgen_test::wasm_bindgen_test;

async fn empty_store(name: &str) -> (Store, u64) {
    Store::delete_named(name).await.unwrap();
    let store = Store::open_named(name).await.unwrap();
    let writer = store.claim().await.unwrap();
    (store, writer)
}

fn chunk(hash: u128) -> StoreOp {
    StoreOp::Chunk { hash, data: vec![hash as u8; 9].into() }
}

fn block(number: u64) -> StoreOp {
    StoreOp::Block { number, data: vec![number as u8; 5] }
}

fn record(text: &str) -> StoreOp {
    StoreOp::Record(text.into())
}

async fn chunks(store: &Store, lab: u32) -> Vec<u8> {
    let mut first_bytes = Vec::new();
    store.chunks(lab, |chunk| first_bytes.push(chunk.get_index(0))).await.unwrap();
    first_bytes
}

async fn blocks(store: &Store, lab: u32) -> Vec<u8> {
    store.blocks(lab, (0, 100)).await.unwrap().iter().map(|block| block.get_index(0)).collect()
}

#[wasm_bindgen_test]
async fn labs_are_stored_separately_and_survive_reopening() {
    let (store, writer) = empty_store("reopen").await;
    // More chunks than are read at once.
    store.commit(writer, 1, &(0..300).map(|n| chunk(n % 250 + 1)).collect::<Vec<_>>()).await.unwrap();
    store.commit(writer, 1, &[block(1), block(2), block(3), record("one")]).await.unwrap();
    store.commit(writer, 2, &[chunk(7), block(9), record("two")]).await.unwrap();
    drop(store);
    let store = Store::open_named("reopen").await.unwrap();
    let labs = [(LabKey::Number(1), "one".to_owned()), (LabKey::Number(2), "two".to_owned())];
    assert_eq!(store.labs().await.unwrap(), labs);
    let all = chunks(&store, 1).await;
    assert_eq!((all.len(), all[0], all[249]), (250, 1, 250));
    assert_eq!((chunks(&store, 2).await, chunks(&store, 3).await), (vec![7], vec![]));
    assert_eq!(blocks(&store, 1).await, [1, 2, 3]);

    let writer = store.claim().await.unwrap();
    let ops = [StoreOp::DropBlocks { before: 3 }, StoreOp::DropChunks((2..=250).collect())];
    store.commit(writer, 1, &ops).await.unwrap();
    assert_eq!((blocks(&store, 1).await, chunks(&store, 1).await), (vec![3], vec![1]));
    store.commit(writer, 2, &[StoreOp::DropLab(LabKey::Number(1))]).await.unwrap();
    assert_eq!(store.labs().await.unwrap(), labs[1..]);
    assert_eq!((blocks(&store, 1).await, blocks(&store, 2).await, chunks(&store, 2).await), (vec![], vec![9], vec![7]));
}

#[wasm_bindgen_test]
async fn only_the_latest_claim_can_write() {
    let (one, first) = empty_store("writer").await;
    one.commit(first, 1, &[record("a")]).await.unwrap();
    let other = Store::open_named("writer").await.unwrap();
    let second = other.claim().await.unwrap();
    assert_eq!(one.commit(first, 1, &[record("b"), block(1)]).await, Err(StoreError::Lost));
    other.commit(second, 1, &[record("c")]).await.unwrap();
    assert_eq!(one.labs().await.unwrap()[0].1, "c");
    assert!(blocks(&one, 1).await.is_empty());
    other.commit(second, 1, &[StoreOp::Delete { key: "owner".into() }]).await.unwrap();
    assert_eq!(other.commit(second, 1, &[record("d")]).await, Err(StoreError::Emptied));
}

#[wasm_bindgen_test]
async fn named_values_are_stored_replaced_and_deleted() {
    let (store, writer) = empty_store("values").await;
    let put = |value: &str| StoreOp::Put { key: "theme".into(), value: value.into() };
    assert_eq!(store.value("theme").await.unwrap(), None);
    store.commit(writer, 0, &[put("dark"), put("light")]).await.unwrap();
    assert_eq!(store.value("theme").await.unwrap().as_deref(), Some("light"));
    store.commit(writer, 0, &[StoreOp::Delete { key: "theme".into() }]).await.unwrap();
    assert_eq!(store.value("theme").await.unwrap(), None);
}

#[wasm_bindgen_test]
async fn deleting_the_database_closes_its_connections() {
    let (old, writer) = empty_store("giveway").await;
    old.commit(writer, 1, &[record("x")]).await.unwrap();
    // Deleting needs every connection closed: `old` closes itself.
    Store::delete_named("giveway").await.unwrap();
    TimeoutFuture::new(1).await;
    assert_eq!(old.commit(writer, 1, &[record("y")]).await, Err(StoreError::Unavailable));
}

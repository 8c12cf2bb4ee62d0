//! Tests of leader election under faults, in quorums of one, three and five controllers.

use super::bench::TestBench;
use crate::view::RoleName;
use ottla_world::{Rng, Signal};

#[test]
fn single_controller_becomes_leader_and_bootstraps() {
    let mut bench = TestBench::new(1, 1);
    let elapsed_ms = bench.wait_until("active", |b| b.active().is_some());
    assert!(elapsed_ms < 20, "{elapsed_ms} ms");
    bench.run(1000);
    let view = bench.active().unwrap();
    assert_eq!((view.node_id, view.epoch, view.role), (11, 1, RoleName::Leader));
    assert!(view.committed.elr_enabled());
    assert_eq!(view.committed.controllers().len(), 1);
    assert_eq!(view.committed.effective_min_isr("any"), 1);
    assert!(view.log_end_offset >= 12, "{}", view.log_end_offset);
    // The first batches have the same sizes as in Kafka 4.3.1.
    let log = bench.disk(11).read_all("node-11/__cluster_metadata-0/00000000000000000000.log").unwrap();
    let sizes: Vec<usize> = ottla_records::Batches::new(log).take(4).map(|batch| batch.unwrap().bytes.len()).collect();
    assert_eq!(sizes, [91, 330, 286, 72]);
}

#[test]
fn quorum_elects_a_leader_and_all_controllers_register() {
    for n in [3, 5] {
        for seed in 1..6 {
            let mut bench = TestBench::new(n, seed);
            bench.wait_until("an active controller", TestBench::is_stable);
            bench.wait_until("all registered", |b| {
                b.views().iter().all(|v| v.committed.controllers().len() == usize::from(n))
            });
            bench.run(3000);
            assert!(bench.is_stable());
            bench.check_images();
        }
    }
}

#[test]
fn a_killed_leader_is_replaced_and_comes_back_as_follower() {
    for seed in 1..6 {
        let mut bench = TestBench::new(3, seed);
        bench.wait_until("an active controller", TestBench::is_stable);
        bench.run(1000);
        let old = bench.active().unwrap();
        bench.signal(old.node_id, Signal::Kill);
        let elapsed_ms = bench.wait_until("new leader", |b| b.active().is_some_and(|a| a.node_id != old.node_id));
        assert!((1000..10_000).contains(&elapsed_ms), "{elapsed_ms} ms");
        let new = bench.active().unwrap();
        assert!(new.epoch > old.epoch && new.committed.offset() >= old.committed.offset());
        bench.start(old.node_id);
        let follows =
            |b: &TestBench| b.view(old.node_id).is_some_and(|v| v.role == RoleName::Follower && v.high_watermark > 0);
        assert!(bench.wait_until("old leader rejoins", follows) < 2000);
        bench.run(2000);
        bench.check_images();
    }
}

#[test]
fn graceful_shutdown_transfers_leadership_quickly() {
    let mut bench = TestBench::new(3, 4);
    bench.wait_until("an active controller", TestBench::is_stable);
    bench.run(500);
    let old = bench.active().unwrap().node_id;
    bench.signal(old, Signal::Terminate);
    let elapsed_ms = bench.wait_until("new leader", |b| !b.is_alive(old) && b.active().is_some());
    assert!(elapsed_ms < 600, "{elapsed_ms} ms");
}

#[test]
fn follower_restart_keeps_leader_and_epoch() {
    let mut bench = TestBench::new(3, 9);
    bench.wait_until("an active controller", TestBench::is_stable);
    bench.run(500);
    let active = bench.active().unwrap();
    let follower = bench.voters.iter().map(|(id, _)| *id).find(|id| *id != active.node_id).unwrap();
    bench.signal(follower, Signal::Kill);
    bench.run(8000);
    bench.start(follower);
    bench.wait_until("follower rejoins", TestBench::is_stable);
    bench.run(3000);
    let current = bench.active().unwrap();
    assert_eq!((current.node_id, current.epoch), (active.node_id, active.epoch), "{}", bench.notes.join("\n"));
}

#[test]
fn no_leader_or_commits_without_a_majority() {
    let mut bench = TestBench::new(3, 2);
    bench.wait_until("an active controller", TestBench::is_stable);
    bench.run(500);
    let active = bench.active().unwrap().node_id;
    let others: Vec<i32> = bench.voters.iter().map(|(id, _)| *id).filter(|id| *id != active).collect();
    others.iter().for_each(|id| bench.signal(*id, Signal::Kill));
    bench.run(100);
    let before = bench.view(active).unwrap().high_watermark;
    bench.run(5000);
    let view = bench.view(active).unwrap();
    assert_ne!(view.role, RoleName::Leader, "the leader must resign");
    assert_eq!(view.high_watermark, before);
    bench.start(others[0]);
    bench.wait_until("active again", |b| b.active().is_some());
    bench.run(1000);
    bench.check_images();
}

#[test]
fn a_paused_leader_is_replaced() {
    let mut bench = TestBench::new(3, 5);
    bench.wait_until("an active controller", TestBench::is_stable);
    bench.run(500);
    let old = bench.active().unwrap();
    bench.signal(old.node_id, Signal::Stop);
    bench.wait_until("new leader", |b| b.views().iter().any(|v| v.active.is_some() && v.epoch > old.epoch));
    bench.signal(old.node_id, Signal::Continue);
    bench.wait_until("old leader rejoins", |b| b.view(old.node_id).is_some_and(|v| v.role == RoleName::Follower));
    bench.run(3000);
    assert!(bench.is_stable());
    bench.check_images();
}

#[test]
fn isolated_leader_resigns() {
    let mut bench = TestBench::new(3, 6);
    bench.wait_until("an active controller", TestBench::is_stable);
    bench.run(500);
    let old = bench.active().unwrap();
    let others: Vec<i32> = bench.voters.iter().map(|(id, _)| *id).filter(|id| *id != old.node_id).collect();
    others.iter().for_each(|id| bench.set_link(old.node_id, *id, false));
    bench.run(6000);
    assert_ne!(bench.view(old.node_id).unwrap().role, RoleName::Leader);
    assert!(bench.active().is_some_and(|a| a.node_id != old.node_id));
    others.iter().for_each(|id| bench.set_link(old.node_id, *id, true));
    bench.wait_until("stable quorum", TestBench::is_stable);
    bench.run(2000);
    bench.check_images();
}

#[test]
fn committed_records_survive_a_full_power_loss() {
    let mut bench = TestBench::new(3, 8);
    bench.wait_until("an active controller", TestBench::is_stable);
    bench.run(2345);
    let before = bench.views().iter().map(|v| v.high_watermark).max().unwrap();
    let ids: Vec<i32> = bench.voters.iter().map(|(id, _)| *id).collect();
    ids.iter().for_each(|id| bench.power_cut(*id));
    bench.run(1000);
    ids.iter().for_each(|id| bench.power_on(*id));
    bench.wait_until("active again", TestBench::is_stable);
    bench.run(1000);
    assert!(bench.views().iter().all(|v| v.high_watermark >= before));
    bench.check_images();
}

#[test]
fn same_seed_gives_same_state_hash() {
    let hash = || {
        let mut bench = TestBench::new(3, 3);
        bench.run(5000);
        bench.world.state_hash()
    };
    assert_eq!(hash(), hash());
}

/// Injects random faults, heals them and checks that the controllers converge. Half of the runs use such short retention that a
/// returning node must fetch a snapshot.
#[test]
fn quorum_converges_after_random_faults() {
    for seed in 1..9 {
        let settings = if seed > 4 { super::snapshots::SHORT_RETENTION } else { &[] };
        let mut bench = TestBench::with_settings(if seed % 2 == 0 { 5 } else { 3 }, seed, settings);
        let mut rng = Rng::stream(seed, "chaos", 0);
        let ids: Vec<i32> = bench.voters.iter().map(|(id, _)| *id).collect();
        let random_id = |rng: &mut Rng| ids[rng.below(ids.len() as u64) as usize];
        for _ in 0..12 {
            bench.run(rng.between(100, 4000));
            let (id, other) = (random_id(&mut rng), random_id(&mut rng));
            match rng.below(6) {
                0 if bench.is_alive(id) => bench.signal(id, Signal::Kill),
                1 if bench.is_alive(id) => bench.signal(id, Signal::Stop),
                2 if bench.is_alive(id) => bench.power_cut(id),
                3 if id != other => bench.set_link(id, other, false),
                4 if id != other => bench.set_link(id, other, true),
                _ if !bench.is_alive(id) => bench.power_on(id),
                _ => bench.signal(id, Signal::Continue),
            }
        }
        for id in &ids {
            ids.iter().filter(|other| *other != id).for_each(|other| bench.set_link(*id, *other, true));
            if bench.is_alive(*id) { bench.signal(*id, Signal::Continue) } else { bench.power_on(*id) }
        }
        bench.wait_until("stable quorum", TestBench::is_stable);
        bench.run(5000);
        assert!(bench.is_stable(), "seed {seed}");
        bench.check_images();
    }
}

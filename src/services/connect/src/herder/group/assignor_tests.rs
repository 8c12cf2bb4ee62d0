//! Tests of the assignors, with workers that follow each assignment.

use super::Job;
use super::assignor::{CooperativeAssignor, Loads, assign_eagerly};
use crate::worker::ConnectorTaskId;
use ottla_world::{Rng, Time};
use std::collections::BTreeSet;

const DELAY_MS: u64 = 300_000;

struct Cluster {
    assignor: CooperativeAssignor,
    now: Time,
    configured: BTreeSet<Job>,
    loads: Loads,
}

impl Cluster {
    fn new(max_delay_ms: u64, workers: &[&str], tasks: u32) -> Cluster {
        let loads = workers.iter().map(|name| ((*name).to_owned(), Vec::new())).collect();
        let assignor = CooperativeAssignor::new(max_delay_ms);
        let mut cluster = Cluster { assignor, now: Time::ZERO, configured: BTreeSet::new(), loads };
        cluster.configure("c", tasks);
        cluster.rebalance();
        cluster
    }

    fn configure(&mut self, name: &str, tasks: u32) {
        self.configured.retain(|job| job.connector() != name);
        self.configured.insert(Job::Connector(name.to_owned()));
        self.configured.extend((0..tasks).map(|task| Job::Task(ConnectorTaskId::new(name, task))));
    }

    /// Rebalances until nothing is revoked, and returns the delay. No job may start while another worker has it.
    fn rebalance(&mut self) -> u64 {
        for _ in 0..5 {
            let next = self.assignor.assign(self.now, &self.configured, &self.loads);
            let previous = std::mem::replace(&mut self.loads, next.loads);
            for (member, jobs) in &self.loads {
                let mut started = jobs.iter().filter(|job| !previous[member].contains(job));
                assert!(started.all(|job| !previous.values().flatten().any(|other| other == job)));
            }
            if previous.iter().all(|(member, jobs)| jobs.iter().all(|job| self.loads[member].contains(job))) {
                return next.delay_ms;
            }
        }
        panic!("the revocations do not end");
    }

    fn settle(&mut self) {
        for _ in 0..5 {
            match self.rebalance() {
                0 => return,
                delay_ms => self.now = self.now.plus_millis(delay_ms),
            }
        }
        panic!("the delays do not end");
    }

    fn counts(&self, is_task: bool) -> Vec<usize> {
        self.loads.values().map(|jobs| jobs.iter().filter(|job| job.is_task() == is_task).count()).collect()
    }
}

#[test]
fn a_joining_worker_gets_its_share() {
    let mut cluster = Cluster::new(DELAY_MS, &["a"], 4);
    cluster.loads.insert("b".into(), Vec::new());
    assert_eq!(cluster.rebalance(), 0);
    assert_eq!((cluster.counts(false), cluster.counts(true)), (vec![1, 0], vec![2, 2]));
}

#[test]
fn a_lost_workers_jobs_wait_and_go_to_the_worker_that_returns() {
    let mut cluster = Cluster::new(DELAY_MS, &["a", "b"], 4);
    let lost = cluster.loads.remove("b").unwrap();
    assert_eq!((cluster.rebalance(), cluster.counts(true)), (DELAY_MS, vec![2]));
    cluster.now = cluster.now.plus_millis(1000);
    cluster.loads.insert("returned".into(), Vec::new());
    assert_eq!((cluster.rebalance(), cluster.counts(true)), (DELAY_MS - 1000, vec![2, 0]));
    cluster.now = cluster.now.plus_millis(DELAY_MS - 1000);
    assert_eq!((cluster.rebalance(), &cluster.loads["returned"]), (0, &lost));
}

#[test]
fn a_new_leader_and_a_delay_of_zero_do_not_wait() {
    for (max_delay_ms, is_new_leader) in [(DELAY_MS, true), (0, false)] {
        let mut cluster = Cluster::new(max_delay_ms, &["a", "b"], 4);
        cluster.loads.remove("a");
        if is_new_leader {
            cluster.assignor = CooperativeAssignor::new(max_delay_ms);
        }
        assert_eq!((cluster.rebalance(), cluster.counts(true)), (0, vec![4]));
    }
}

#[test]
fn a_duplicated_job_is_revoked_everywhere_and_assigned_once() {
    let mut cluster = Cluster::new(DELAY_MS, &["a"], 1);
    cluster.loads.insert("b".into(), cluster.loads["a"].clone());
    cluster.rebalance();
    assert_eq!(cluster.loads.values().flatten().count(), 2);
}

#[test]
fn the_eager_assignor_continues_its_round_robin_from_connectors_to_tasks() {
    let mut cluster = Cluster::new(0, &["a", "b"], 1);
    cluster.loads = assign_eagerly(&cluster.configured, &cluster.loads).loads;
    assert_eq!((cluster.counts(false), cluster.counts(true)), (vec![1, 0], vec![0, 1]));
}

#[test]
fn random_changes_end_with_every_job_assigned_once_and_balanced() {
    for seed in 0..300 {
        let mut rng = Rng::new(seed);
        let mut cluster = Cluster::new(if seed % 4 == 0 { 0 } else { DELAY_MS }, &["leader"], 3);
        for step in 0..12 {
            let name = format!("c{}", rng.below(5));
            match rng.below(6) {
                0 | 1 => cluster.configure(&name, rng.below(6) as u32),
                2 => cluster.configured.retain(|job| job.connector() != name),
                3 => _ = cluster.loads.insert(format!("w{step}"), Vec::new()),
                4 if cluster.loads.len() > 1 => _ = cluster.loads.pop_last(),
                _ => cluster.assignor.forget_assignment(),
            }
            cluster.now = cluster.now.plus_millis(rng.below(DELAY_MS / 2));
            cluster.rebalance();
        }
        cluster.settle();
        let mut assigned: Vec<&Job> = cluster.loads.values().flatten().collect();
        assigned.sort();
        assert!(assigned.into_iter().eq(&cluster.configured), "seed {seed}: {:?}", cluster.loads);
        for counts in [cluster.counts(false), cluster.counts(true)] {
            assert!(counts.iter().max().unwrap() - counts.iter().min().unwrap() <= 1, "seed {seed}: {counts:?}");
        }
    }
}

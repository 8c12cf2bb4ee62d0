//! Decides which records to animate between two views.
//!
//! Only changes since the first view are animated, and none if records arrive too fast to follow.

use super::marks::is_reader;
use crate::state::cluster::ClusterSnapshot;
use ottla_view::{ClientCard, ReplicaStrip};

/// The maximum number of records animated at once per partition.
const MAX_MOVING: usize = 5;
/// The rate above which a partition is not animated, in records per second.
const FAST: i64 = 10;

/// One animated movement of a record.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Motion {
    /// The partition, as `orders-0`.
    pub lane: String,
    /// The record's offset.
    pub offset: i64,
    /// The leader's broker id.
    pub leader: Option<i32>,
    /// The process id of the producer it comes from.
    pub producer: Option<u32>,
    /// The broker id of the follower it goes to.
    pub to_copy: Option<i32>,
    /// The process id of the consumer it goes to.
    pub consumer: Option<u32>,
    /// The number of this record's movements that play before this one.
    pub stage: u32,
    /// Its index among the records that move together.
    pub place: u32,
}

fn strip<'a>(picture: &'a ClusterSnapshot, id: i32, topic: &str, partition: i32) -> Option<&'a ReplicaStrip> {
    let broker = picture.brokers.iter().find(|broker| broker.id == id)?;
    broker.replicas.iter().find(|strip| strip.topic == topic && strip.partition == partition)
}

/// The movements between two consecutive views.
pub fn journeys(before: &ClusterSnapshot, now: &ClusterSnapshot) -> Vec<Motion> {
    let mut all = Vec::new();
    let passed_us = now.now_us.saturating_sub(before.now_us);
    if passed_us == 0 || now.now_us < before.now_us {
        return all;
    }
    for topic in now.topics.iter().filter(|topic| !topic.internal) {
        for row in &topic.partitions {
            let Some(leader) = row.leader else { continue };
            let of = |picture| strip(picture, leader, &topic.name, row.partition);
            let (Some(old), Some(new)) = (of(before), of(now)) else { continue };
            // Allow the maximum rate for the elapsed time, or one small batch.
            let max = (FAST * i64::try_from(passed_us).unwrap_or(i64::MAX) / 1_000_000).max(MAX_MOVING as i64);
            if new.log_end_offset - old.log_end_offset > max {
                continue;
            }
            let lane = format!("{}-{}", topic.name, row.partition);
            let journey = |offset, place: usize| Motion {
                lane: lane.clone(),
                offset,
                leader: Some(leader),
                place: place as u32,
                ..Motion::default()
            };
            let written = new.cells.iter().filter(|cell| cell.offset >= old.log_end_offset);
            let mut fresh: Vec<i64> = written.clone().map(|cell| cell.offset).collect();
            fresh.drain(..fresh.len().saturating_sub(MAX_MOVING));
            let sole = sole_producer(now, &topic.name);
            for (place, cell) in written.filter(|cell| fresh.contains(&cell.offset)).enumerate() {
                let producer = cell.writer.or(sole);
                all.extend(producer.map(|producer| Motion { producer: Some(producer), ..journey(cell.offset, place) }));
            }
            let later = |offset: i64| u32::from(fresh.contains(&offset));
            for id in row.replicas.iter().copied().filter(|id| *id != leader) {
                let (Some(old), Some(new)) =
                    (strip(before, id, &topic.name, row.partition), strip(now, id, &topic.name, row.partition))
                else {
                    continue;
                };
                let copied =
                    new.cells.iter().filter(|cell| cell.offset >= old.log_end_offset).take(MAX_MOVING).enumerate();
                all.extend(copied.map(|(place, cell)| Motion {
                    to_copy: Some(id),
                    stage: later(cell.offset),
                    ..journey(cell.offset, place)
                }));
            }
            for client in now.clients.iter().filter(|client| is_reader(client)) {
                let at = |client: &ClientCard| {
                    client.positions.iter().find(|at| at.topic == topic.name && at.partition == row.partition)?.position
                };
                let earlier = before.clients.iter().find(|other| other.pid == client.pid);
                let Some((from, to)) = earlier.and_then(|earlier| at(earlier)).zip(at(client)) else { continue };
                let read =
                    new.cells.iter().filter(|cell| (from..to).contains(&cell.offset)).take(MAX_MOVING).enumerate();
                all.extend(read.map(|(place, cell)| Motion {
                    consumer: Some(client.pid),
                    stage: later(cell.offset),
                    ..journey(cell.offset, place)
                }));
            }
        }
    }
    all
}

fn sole_producer(picture: &ClusterSnapshot, topic: &str) -> Option<u32> {
    let mut producers = picture.clients.iter().filter(|client| client.writes.iter().any(|name| name == topic));
    let first = producers.next()?;
    producers.next().is_none().then_some(first.pid)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::sample;
    use ottla_view::{LabView, RecordCell};

    fn picture(view: LabView) -> ClusterSnapshot {
        let mut picture = ClusterSnapshot::default();
        picture.renew(view.into());
        picture
    }

    fn written(records: i64) -> ClusterSnapshot {
        let mut view = sample::view();
        view.now_us += 100_000 * u64::from(records > 0);
        let leader = view.topics.iter().find(|topic| topic.name == "orders").unwrap().partitions[0].leader.unwrap();
        let broker = view.brokers.iter_mut().find(|broker| broker.id == leader).unwrap();
        let strip = broker.replicas.iter_mut().find(|strip| strip.topic == "orders").unwrap();
        for _ in 0..records {
            strip.cells.push(RecordCell { offset: strip.log_end_offset, writer: Some(7), ..RecordCell::default() });
            strip.log_end_offset += 1;
        }
        picture(view)
    }

    #[test]
    fn only_what_is_new_and_can_be_followed_travels() {
        let before = written(0);
        let found = journeys(&before, &written(2));
        assert_eq!(found.iter().filter(|journey| journey.producer == Some(7)).count(), 2, "{found:?}");
        assert_eq!(journeys(&before, &before), []);
        assert_eq!(journeys(&before, &written(50)), []);
        assert_eq!(journeys(&written(2), &before), [], "a lab that went back");
    }
}

//! What must hold at every moment of a run. Serves the run and replays; invariant: watching only reads, what it remembers are
//! facts that were seen, and after an event only the processes that took part in it are looked at.

mod clients;
mod durability;
mod partition;
mod quorum;
mod replica;

pub(super) use clients::{Clients, ConsumerHistory, ProducerHistory};

use super::{
    inspect::{self, Partitions},
    risk::Dirty,
    violation::Violation,
};
use ottla_broker::BrokerNode;
use ottla_controller::{ControllerNode, MetadataImage, image::PartitionState};
use ottla_lab::{
    Lab, NodeKind,
    load::{LoadConsumer, LoadCopier, Membership},
    protocol::LabInput,
};
use ottla_wire::Uuid;
use ottla_world::Pid;
use partition::PartitionWatch;
use quorum::QuorumWatch;
use replica::BrokerMemo;
use std::{collections::BTreeMap, sync::Arc};

/// What a process is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ProcessRole {
    Broker(i32),
    Controller(i32),
    Producer,
    Transactor,
    Consumer,
    Copier,
    Other,
}

/// A partition: topic id and number.
type Key = (Uuid, i32);

/// The memory of a run.
#[derive(Debug, Default)]
pub(super) struct Watch {
    seats: BTreeMap<Pid, ProcessRole>,
    brokers: BTreeMap<i32, BrokerMemo>,
    places: BTreeMap<Key, PartitionWatch>,
    quorum: QuorumWatch,
    clients: Clients,
    /// The newest committed metadata that any node has replayed.
    image: Option<Arc<MetadataImage>>,
    /// Beside ZooKeeper: the epoch of the controller that had decided them.
    controller_epoch: i32,
    dirty: Dirty,
    /// With ZooKeeper: partitions whose leader lost power and resumed in the same epoch, possibly without the tail of its log.
    may_diverge: Partitions,
    /// More was asked for than Kafka promises to bear: acknowledged records may be lost.
    lax: bool,
}

impl Watch {
    /// Before an input takes effect.
    pub(super) fn input(&mut self, lab: &Lab, input: &LabInput) {
        if self.dirty.note(lab, input) {
            self.allow_data_loss();
        }
        let signals = |script: &str| script.starts_with("kill ");
        if matches!(input, LabInput::Node { .. } | LabInput::Link { .. } | LabInput::HealAll)
            || matches!(input, LabInput::Run { script, .. } if signals(script))
        {
            self.clients.endanger();
        }
    }

    fn allow_data_loss(&mut self) {
        self.lax = true;
        self.places.values_mut().for_each(PartitionWatch::allow_data_loss);
    }

    /// Whether acknowledged records of the topic may be lost.
    pub(super) fn may_lose(&self) -> bool {
        let unclean = self.image.as_ref().is_some_and(|image| allows_unclean(image, inspect::TOPIC));
        self.lax || unclean || self.places.values().any(|place| place.topic == inspect::TOPIC && place.lax)
    }

    /// Whether anything acknowledged may be lost, as offsets of groups or the ends of transactions.
    pub(super) fn may_lose_anything(&self) -> bool {
        self.may_lose() || self.places.values().any(|place| place.lax)
    }

    /// Whether a leader of the topic's partition did not know all of the last batches that a producer wrote in an epoch: one
    /// that is sent again it refuses as out of order, and the producer counts anew (`TransactionManager.canRetry`, KIP-360).
    pub(super) fn has_forgotten(&self, partition: i32, producer: (i64, i16)) -> bool {
        let mut places =
            self.places.values().filter(|place| place.topic == inspect::TOPIC && place.partition == partition);
        places.any(|place| place.forgotten.contains(&producer))
    }

    /// Whether a coordinator of transactions went by a decision that was lost with its log's end: it loads all there is, committed or
    /// not (`TransactionStateManager.loadTransactionMetadata`).
    pub(super) fn took_decision_back(&self) -> bool {
        self.places.values().any(|place| place.topic == inspect::TRANSACTIONS && place.taken_back)
    }

    /// Whether a transaction may stay open for ever: nobody knows any more that it has to end.
    pub(super) fn may_hang(&self) -> bool {
        self.may_lose_anything() || self.took_decision_back()
    }

    /// The newest committed metadata that any node has replayed.
    pub(super) fn image(&self) -> Option<&MetadataImage> {
        self.image.as_deref()
    }

    /// The partitions whose replicas may never converge: their logs can differ within one leader epoch, which followers cannot detect.
    pub(super) fn may_diverge(&self) -> &Partitions {
        &self.may_diverge
    }

    /// Brokers whose logs may lack what they had acknowledged.
    pub(super) fn dirty(&self) -> &Dirty {
        &self.dirty
    }

    /// What clients were told.
    pub(super) fn clients(&self) -> &Clients {
        &self.clients
    }

    /// After each event: whoever took part in it.
    pub(super) fn after_event(&mut self, lab: &Lab) -> Result<(), Violation> {
        for pid in lab.world().ran() {
            match self.seat(lab, *pid) {
                ProcessRole::Broker(id) => self.broker(lab, id, *pid)?,
                ProcessRole::Controller(id) => self.controller(lab, id, *pid)?,
                ProcessRole::Producer => {
                    if let Some(process) = lab.world().process(*pid) {
                        self.clients
                            .producer(*pid, process, |topic, n| committed(&self.image, &self.places, topic, n))?;
                    }
                }
                ProcessRole::Transactor => {
                    if let Some(process) = lab.world().process(*pid) {
                        self.clients
                            .transactor(*pid, process, |topic, n| committed(&self.image, &self.places, topic, n))?;
                    }
                }
                ProcessRole::Consumer => {
                    if let Some(process) = lab.world().process::<LoadConsumer>(*pid) {
                        let is_well = || inspect::why_not_in_sync(lab).is_none();
                        let committed = |topic: &str, n| committed(&self.image, &self.places, topic, n);
                        self.clients.consumer(*pid, process, is_well, committed)?;
                        self.member(*pid, process.load_name(), process.membership())?;
                    }
                }
                ProcessRole::Copier => {
                    if let Some(process) = lab.world().process::<LoadCopier>(*pid) {
                        self.member(*pid, process.load_name(), process.membership())?;
                    }
                }
                ProcessRole::Other => {}
            }
        }
        Ok(())
    }

    fn member(&mut self, pid: Pid, name: &str, membership: Option<Membership>) -> Result<(), Violation> {
        // What a group forgets it may do again.
        if self.may_lose_anything() { Ok(()) } else { self.clients.member(pid, name, membership) }
    }

    fn seat(&mut self, lab: &Lab, pid: Pid) -> ProcessRole {
        if let Some(seat) = self.seats.get(&pid) {
            return *seat;
        }
        let is = |id: &i32| lab.cluster().pid(lab.world(), *id) == Some(pid);
        let name = lab.world().process_info(pid).map(|info| info.name.as_str());
        let seat = match name {
            Some("LoadProducer") => ProcessRole::Producer,
            Some("LoadConsumer") => ProcessRole::Consumer,
            Some("LoadTransactor") => ProcessRole::Transactor,
            Some("LoadCopier") => ProcessRole::Copier,
            _ => {
                let broker = lab.cluster().ids(NodeKind::Broker).find(is).map(ProcessRole::Broker);
                let controller = || lab.cluster().ids(NodeKind::Controller).find(is).map(ProcessRole::Controller);
                broker.or_else(controller).unwrap_or(ProcessRole::Other)
            }
        };
        self.seats.insert(pid, seat);
        seat
    }

    fn controller(&mut self, lab: &Lab, id: i32, pid: Pid) -> Result<(), Violation> {
        let Some(node) = lab.world().process::<ControllerNode>(pid) else { return Ok(()) };
        let (Some(raft), Some(host)) = (node.raft(), lab.cluster().host(id)) else { return Ok(()) };
        self.quorum.look(lab, id, pid, raft, lab.world().disk(host))?;
        node.committed().map_or(Ok(()), |image| self.learn_if_new(image))
    }

    fn learn_if_new(&mut self, image: &Arc<MetadataImage>) -> Result<(), Violation> {
        let newest = self.image.as_ref().map_or(-1, |image| image.offset());
        if image.offset() > newest { self.learn(image.clone()) } else { Ok(()) }
    }

    /// Each controller beside ZooKeeper counts its decisions anew; one that another has followed decides nothing any more.
    fn learn_decided(&mut self, epoch: i32, image: &Arc<MetadataImage>) -> Result<(), Violation> {
        let is_known = self.image.as_ref().is_some_and(|known| Arc::ptr_eq(known, image));
        if epoch < self.controller_epoch || is_known {
            return Ok(());
        }
        if epoch > self.controller_epoch {
            self.pass_over_the_unseen(image);
        }
        self.controller_epoch = epoch;
        self.learn(image.clone())
    }

    /// What a controller begins with may have brokers in sync that lost power when nobody was controller.
    fn pass_over_the_unseen(&mut self, image: &MetadataImage) {
        for topic in image.topics() {
            for (partition, state) in &topic.partitions {
                let has_lost = state.isr.iter().any(|id| self.dirty.came_back_unseen(image, *id));
                let resumes = self.dirty.came_back_unseen(image, state.leader);
                if resumes {
                    self.may_diverge.insert((topic.id, *partition));
                }
                let Some(place) = self.places.get_mut(&(topic.id, *partition)) else { continue };
                if has_lost {
                    place.allow_data_loss();
                }
                if resumes {
                    place.resume(state.leader_epoch);
                }
            }
        }
    }

    /// The metadata says more than before.
    fn learn(&mut self, image: Arc<MetadataImage>) -> Result<(), Violation> {
        self.dirty.learn(&image);
        for topic in image.topics() {
            let unclean = allows_unclean(&image, &topic.name);
            for (partition, state) in &topic.partitions {
                let key = (topic.id, *partition);
                let Some(place) = self.places.get_mut(&key) else { continue };
                // Elected without being in sync: by the topic's setting, or the last known leader with ISR and ELR empty.
                if unclean || (state.leader_recovery_state == 1 && self.dirty.had(state.leader)) {
                    place.allow_data_loss();
                }
                if place.partition_epoch != state.partition_epoch {
                    place.partition_epoch = state.partition_epoch;
                    for member in members(state) {
                        caught_up(place, key, *member, &self.brokers, &self.dirty)?;
                    }
                }
            }
        }
        self.image = Some(image);
        Ok(())
    }

    fn broker(&mut self, lab: &Lab, id: i32, pid: Pid) -> Result<(), Violation> {
        let Some(node) = lab.world().process::<BrokerNode>(pid) else {
            let led = self.brokers.get_mut(&id).map(|memo| memo.end(pid)).unwrap_or_default();
            for key in led {
                if let Some(place) = self.places.get_mut(&key) {
                    place.unseen = true;
                }
            }
            return Ok(());
        };
        let Some(host) = lab.cluster().host(id) else { return Ok(()) };
        let disk = lab.world().disk(host);
        if let Some(raft) = node.raft() {
            self.quorum.look(lab, id, pid, raft, disk)?;
        }
        // A controller may die in the very event in which it commits; brokers act on what it told them.
        if lab.cluster().version().has_zookeeper() {
            node.decided().map_or(Ok(()), |(epoch, image)| self.learn_decided(epoch, image))?;
        } else if let Some(image) = node.metadata() {
            self.learn_if_new(image)?;
        }
        let memo = self.brokers.entry(id).or_default();
        if !memo.has_changed(pid, node) {
            return Ok(());
        }
        let changes = memo.take(pid, node, disk);
        for change in changes {
            let place = self.places.entry(change.key).or_insert_with(|| {
                let unclean = self.image.as_ref().is_some_and(|image| allows_unclean(image, &change.topic));
                PartitionWatch::new(&change.topic, change.key.1, self.lax || unclean)
            });
            place.forgotten.extend(&change.forgot);
            let moved = place.replica_changed(id, pid, &change, &self.brokers)?;
            let state = self.image.as_ref().and_then(|image| image.partition_by_id(change.key.0, change.key.1));
            let Some(state) = state else { continue };
            for member in members(state) {
                if moved || *member == id {
                    caught_up(place, change.key, *member, &self.brokers, &self.dirty)?;
                }
            }
        }
        Ok(())
    }
}

fn allows_unclean(image: &MetadataImage, topic: &str) -> bool {
    let resource = ottla_controller::image::ConfigResource::Topic(topic.to_owned());
    image.config(&resource, "unclean.leader.election.enable") == Some("true")
}

/// Who may be elected. A replica that a reassignment took away may stay in the ELR (`PartitionChangeBuilder` leaves it there), and
/// is no proof of anything when another adds it again.
fn members(state: &PartitionState) -> impl Iterator<Item = &i32> {
    let eligible = state.elr.iter().filter(|id| state.replicas.contains(id) && !state.adding.contains(id));
    state.isr.iter().chain(eligible)
}

/// How far a partition is committed, and whether that has to hold.
fn committed(
    image: &Option<Arc<MetadataImage>>,
    places: &BTreeMap<Key, PartitionWatch>,
    topic: &str,
    partition: i32,
) -> Option<i64> {
    let id = image.as_ref()?.topic(topic)?.id;
    places.get(&(id, partition)).filter(|place| !place.lax && !place.unseen).map(|place| place.high_watermark)
}

/// A member of ISR or ELR has everything that is committed.
fn caught_up(
    place: &PartitionWatch,
    key: Key,
    member: i32,
    brokers: &BTreeMap<i32, BrokerMemo>,
    dirty: &Dirty,
) -> Result<(), Violation> {
    let end = brokers.get(&member).and_then(|memo| memo.end_of(key));
    match end {
        Some(end) if end < place.high_watermark && !place.lax && !dirty.has(member) => {
            Err(Violation::IsrBehind(format!(
                "{}-{}: broker {member}'s log ends at {end}, committed is up to {}",
                place.topic, key.1, place.high_watermark
            )))
        }
        _ => Ok(()),
    }
}

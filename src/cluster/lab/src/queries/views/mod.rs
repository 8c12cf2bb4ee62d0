//! Read-only views of a lab, for the UI, lessons and tests. They show the nodes' state, the contents of their disks and
//! the frames that were sent.

mod batches;
mod clients;
mod detail;
mod groups;
mod log;
mod networks;
mod offline;
mod order_ledger;
mod removed;
mod replica;
mod schemas;
mod search;
mod services;
mod shares;
mod stored;
mod streams;
mod topics;
mod zookeeper;

pub use log::{LogRecord, LogSegment};

use crate::{lab::Lab, machines::NodeKind, observers::activity::CoordinatedGroup};
use detail::Detail;
use ottla_broker::{BrokerStateName, BrokerView, PartitionView, ReplicaRole};
use ottla_collections::{OrderedMap, StableSort};
use ottla_controller::{ControllerView, MetadataImage, ReplicaProgress};
use ottla_view::{BrokerCard, ControllerCard, InFlightFrame, LabView, LedgerRow, QuorumRow, TopicRow};
use ottla_world::Pid;
use std::collections::BTreeSet;

/// The groups that a view shows, by ID.
type Groups = OrderedMap<String, CoordinatedGroup>;

impl Lab {
    /// A full view of the lab's current state.
    pub fn view(&self) -> LabView {
        self.view_with(self.all_groups(), |_| Detail::full())
    }

    /// A view for the diagram. With more than [`ottla_view::MAX_STRIPS`] replicas, each has only its last record
    /// and divergence is not computed. The partitions in `focused`, such as `orders-7`, always have full detail.
    pub fn focused_view(&self, focused: &BTreeSet<String>) -> LabView {
        self.view_with(self.all_groups(), |topics| Detail::for_topics(topics, focused))
    }

    /// Like [`Lab::focused_view`], but without what the live page does not draw.
    pub(crate) fn live_view(&self, focused: &BTreeSet<String>, groups: Groups) -> LabView {
        let mut view = self.view_with(groups, |_| Detail::only(focused));
        view.topics.retain(|topic| !topic.internal);
        view.brokers
            .iter_mut()
            .for_each(|broker| broker.replicas.retain(|strip| !ottla_broker::is_internal_topic(&strip.topic)));
        view.clients.retain(|client| client.terminal.is_some());
        (view.flights, view.metrics, view.writers, view.schemas, view.security) = Default::default();
        view
    }

    fn all_groups(&self) -> Groups {
        self.activity.coordinated_groups(self.world(), self.cluster())
    }

    fn view_with<'a>(&self, groups: Groups, detail: impl Fn(&[TopicRow]) -> Detail<'a>) -> LabView {
        let image = self.metadata();
        let topics = image.as_deref().map(|image| topics::rows(self, image)).unwrap_or_default();
        let detail = detail(&topics);
        let ids = || self.cluster().ids(NodeKind::Broker);
        let views = ids().filter_map(|id| Some((id, self.cluster().broker(self.world(), id)?.view_without_groups())));
        let views: OrderedMap<i32, BrokerView> = views.collect();
        let cards = ids().map(|id| self.broker_card(image.as_deref(), id, views.get(&id), detail));
        let mut brokers: Vec<BrokerCard> = cards.collect();
        if let Some(image) = image.as_deref() {
            replica::mark_divergence(&mut brokers, image, detail);
        }
        let min_isr = |topic: &TopicRow| Some((topic.name.clone(), image.as_ref()?.effective_min_isr(&topic.name)));
        LabView {
            version: self.cluster().version().to_string(),
            min_isr: topics.iter().filter_map(min_isr).filter(|(_, size)| *size > 1).collect(),
            removed: removed::records(self, &brokers),
            changed: self.activity.changed_elements().map(str::to_owned).collect(),
            now_us: self.now().as_micros(),
            wall_ms: self.world().wall_ms(self.cluster().laptop()),
            brokers,
            controllers: self.controller_cards(),
            znodes: zookeeper::znodes(self),
            topics,
            clients: clients::cards(self, image.as_deref()),
            exited: clients::exited(self),
            groups: groups::rows(self, groups),
            writers: self.activity.producer_histories(),
            flights: self.flight_rows(),
            links: self.machines.link_rows(),
            ledger: self.ledger_row(&views, image.as_deref()),
            counts: self.counts(),
            book: order_ledger::card(self),
            search: search::card(self),
            network: networks::view(self),
            streams: streams::instances(self),
            connect: services::workers(self).into(),
            schemas: services::schemas(self, &schemas::Logs { image: image.as_deref(), brokers: &views }).into(),
            security: self.has_security().then(|| crate::queries::security::view::view(self)).into(),
            metrics: self.metric_history.cluster_series(),
            is_concealed: self.is_concealed(),
            ..LabView::default()
        }
    }

    fn has_security(&self) -> bool {
        self.security.is_some() || crate::observers::activity::has_secured_broker(self.world(), self.cluster())
    }

    fn ledger_row(&self, brokers: &OrderedMap<i32, BrokerView>, image: Option<&MetadataImage>) -> LedgerRow {
        self.ledger().row(|topic, partition| {
            let image = image?;
            let leader = image.partition(topic, partition).filter(|state| state.has_leader())?.leader;
            let is_partition = |p: &&PartitionView| (p.topic.as_str(), p.partition) == (topic, partition);
            let view = brokers.get(&leader)?.partitions.iter().find(is_partition)?;
            (view.role == ReplicaRole::Leader).then(|| (view, image.effective_min_isr(topic)))
        })
    }

    fn broker_card(
        &self,
        image: Option<&MetadataImage>,
        id: i32,
        view: Option<&BrokerView>,
        detail: Detail<'_>,
    ) -> BrokerCard {
        let unfenced = view.is_some_and(|v| v.state == BrokerStateName::Running);
        let mut replicas = view.map(|view| replica::strips(self, image, id, view, detail)).unwrap_or_default();
        if let Some(image) = image {
            // A broker that has just started has not loaded its logs yet.
            replicas.extend(offline::strips(self, image, id, &replicas, detail));
            replicas.stable_sort_by(|a, b| (&a.topic, a.partition).cmp(&(&b.topic, b.partition)));
        }
        BrokerCard {
            id,
            port: self.cluster().nodes[&id].address_port(NodeKind::Broker).unwrap_or_default(),
            pid: self.cluster().pid(self.world(), id).map(|pid| pid.0),
            state: self.cluster().state(self.world(), id),
            faults: self.machines.host_faults(id),
            unfenced,
            replicas,
            rack: image.and_then(|image| image.broker(id)?.rack.clone()),
            disk_bytes: self.cluster().host(id).map_or(0, |host| self.world().disk(host).used_bytes()),
            is_cordoned: image.is_some_and(|image| image.is_cordoned(id)),
            is_unregistered: view.is_none() && self.activity.unregistered.contains(&id),
        }
    }

    /// The cards of the controllers and ZooKeeper servers.
    pub(crate) fn controller_cards(&self) -> Vec<ControllerCard> {
        let controllers = self.cluster().ids(NodeKind::Controller).map(|id| self.controller_card(id));
        controllers.chain(self.cluster().ids(NodeKind::ZooKeeper).map(|id| zookeeper::card(self, id))).collect()
    }

    fn controller_card(&self, id: i32) -> ControllerCard {
        let view = self
            .cluster()
            .controller(self.world(), id)
            .and_then(|c| c.view(self.now(), self.world().wall_ms(self.cluster().laptop())));
        ControllerCard {
            id,
            port: self.cluster().nodes[&id].port_as(NodeKind::Controller).unwrap_or_default(),
            pid: self.cluster().pid(self.world(), id).map(|pid| pid.0),
            state: self.cluster().state(self.world(), id),
            faults: self.machines.host_faults(id),
            role: view.as_ref().map(|v| format!("{:?}", v.role)).unwrap_or_default(),
            epoch: view.as_ref().map_or(-1, |v| v.epoch),
            log_end_offset: view.as_ref().map_or_else(|| offline::metadata_end(self, id), |v| v.log_end_offset),
            high_watermark: view.as_ref().map_or(-1, |v| v.high_watermark),
            voted_for: view.as_ref().and_then(|v| v.voted_for),
            followers: view.as_ref().map(quorum_rows).unwrap_or_default(),
        }
    }

    /// The node a process runs on, or [`ottla_view::LAPTOP`].
    pub(crate) fn node_of(&self, pid: Pid) -> Option<i32> {
        self.world().process_info(pid).map(|info| self.cluster().node_of(info))
    }

    fn flight_rows(&self) -> Vec<InFlightFrame> {
        let row = |frame: &crate::observers::activity::FrameInFlight| {
            let api = match frame.api_key {
                crate::observers::activity::TLS_FRAME => "TLS",
                ..0 => "?",
                key => ottla_wire::api::api_name(key),
            };
            Some(InFlightFrame {
                from: self.node_of(frame.from)?,
                to: self.node_of(frame.to)?,
                api: api.to_owned(),
                is_response: frame.is_response,
                sent_us: frame.sent.as_micros(),
                arrives_us: frame.arrives.as_micros(),
            })
        };
        self.activity.frames_in_flight().in_flight_at(self.now()).filter_map(row).collect()
    }
}

/// The other replicas of the metadata log, voters first. Empty unless this controller is active.
fn quorum_rows(view: &ControllerView) -> Vec<QuorumRow> {
    if view.active.is_none() {
        return Vec::new();
    }
    let row = |is_voter| {
        move |replica: &ReplicaProgress| QuorumRow {
            id: replica.node_id,
            votes: is_voter,
            log_end_offset: replica.log_end_offset,
        }
    };
    let voters = view.voters.iter().filter(|replica| replica.node_id != view.node_id);
    voters.map(row(true)).chain(view.observers.iter().map(row(false))).collect()
}

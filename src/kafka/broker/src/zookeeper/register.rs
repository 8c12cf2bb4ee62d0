//! Broker registration and controller election. The first broker to create `/controller` wins
//! (`KafkaController.elect`).
//!
//! A broker acts as the controller only with a controller epoch that it wrote itself.

use super::{PendingRequest, ZkBroker, ZkController, acls};
use crate::{BrokerConfig, node::Broker};
use bytes::Bytes;
use ottla_controller::{
    ControllerAddress, MetadataImage, MetadataRecord,
    znodes::{
        BROKER_IDS, BrokerNode, CLUSTER_ID, CONFIGURED, CONTROLLER, CONTROLLER_EPOCH, FEATURE, PERSISTENT, Write,
        broker_of_controller, cluster_json, config_writes, controller_json, feature_json,
    },
};
use ottla_fact::{ControllerFact, Fact};
use ottla_world::Context;
use ottla_zookeeper::{Answer, CreateMode, Request, Session, Stat, ZkError};

impl ZkBroker {
    /// Queues the initial requests: creates the persistent znodes and reads all configs and ACLs.
    pub(super) fn begin(&mut self, config: &BrokerConfig) {
        for path in PERSISTENT {
            self.send(PendingRequest::Ignored, Request::create(path, None, CreateMode::Persistent));
        }
        let cluster = Bytes::from(cluster_json(&config.cluster_id));
        self.send(PendingRequest::Ignored, Request::create(CLUSTER_ID, Some(cluster), CreateMode::Persistent));
        self.watch_config_changes();
        for path in CONFIGURED {
            self.send(PendingRequest::ListConfigs(path.to_owned()), Request::children(path, false));
        }
        if self.acls.is_some() {
            acls::send_requests(self);
        }
    }

    /// Creates the config znodes for these records, except those that exist.
    pub(crate) fn create_configs(&mut self, records: &[MetadataRecord]) {
        for write in config_writes(&MetadataImage::default(), records, &[]) {
            let write =
                if let Write::Put { path, data } = write { Write::Create { path, data: Some(data) } } else { write };
            self.send(PendingRequest::Ignored, super::to_zk_request(write));
        }
    }

    /// Creates this broker's ephemeral znode.
    pub(super) fn register(&mut self, config: &BrokerConfig, cx: &Context<'_>) {
        let endpoints = config.advertised_listeners(cx.resolver().hostname());
        let rack = config.setting("broker.rack").map(str::to_owned);
        let data = BrokerNode { endpoints, rack }.to_json(cx.wall_ms());
        let path = format!("{BROKER_IDS}/{}", self.me);
        self.send(PendingRequest::Register, Request::create(path, Some(data.into()), CreateMode::Ephemeral));
    }
}

impl Broker {
    /// Registers this broker in ZooKeeper. The request is sent once there is a session. A broker with an authorizer
    /// registers, and so accepts clients, only after it has read the ACLs.
    pub(crate) fn register_in_zookeeper(&mut self, cx: &mut Context<'_>) {
        if let Some(zk) = self.observer.zookeeper_mut()
            && zk.acls.as_ref().is_none_or(|acls| acls.store.is_loaded())
        {
            zk.register(&self.config, cx);
        }
    }

    /// Handles session expiry, which deletes the broker's ephemeral znodes: resigns as controller and registers again
    /// (`reinitialize`).
    pub(super) fn on_session_expired(&mut self, cx: &mut Context<'_>) {
        self.resign(cx);
        let Some(zk) = self.observer.zookeeper_mut() else { return };
        cx.note("the session with ZooKeeper is over; another one begins");
        zk.pending.clear();
        zk.session = Session::from_connect_string(zk.connect.clone(), zk.session_ms);
        zk.retry_config_reads();
        zk.acls.iter_mut().for_each(|acls| acls.store.restart());
        zk.begin(&self.config);
        self.register_in_zookeeper(cx);
        self.fail_tasks(cx);
        self.restart_config_reads(cx);
    }

    pub(super) fn handle_registration_response(
        &mut self,
        cx: &mut Context<'_>,
        purpose: &PendingRequest,
        result: Result<Answer, ZkError>,
    ) {
        let Some(zk) = self.observer.zookeeper_mut() else { return };
        let (session, path) = (zk.session.id(), format!("{BROKER_IDS}/{}", zk.me));
        match (purpose, result) {
            (PendingRequest::Register, Ok(Answer::Created { stat: Some(stat), .. })) => {
                self.registered_in_zookeeper(cx, stat)
            }
            (PendingRequest::Register, Err(ZkError::NodeExists)) => {
                zk.send(PendingRequest::CheckRegistration, Request::get(path, false));
            }
            (PendingRequest::CheckRegistration, Ok(Answer::Data { stat, .. })) if stat.ephemeral_owner == session => {
                self.registered_in_zookeeper(cx, stat);
            }
            (PendingRequest::CheckRegistration, Err(ZkError::NoNode)) => self.register_in_zookeeper(cx),
            (PendingRequest::Register | PendingRequest::CheckRegistration, other) => {
                // Registration failed. Usually the znode belongs to another broker with this ID, or to a previous incarnation
                // whose session has not expired yet.
                if let Ok(Answer::Data { stat, .. }) = &other {
                    cx.note(crate::DuplicateBrokerId { owner: stat.ephemeral_owner, session });
                }
                let reason = other.err().unwrap_or(ZkError::NodeExists);
                cx.note(Fact::Fatal(format!("Fatal error during KafkaServer startup. Prepare to shutdown: {reason}")));
                self.halt(cx);
            }
            (PendingRequest::CurrentController, Ok(Answer::Data { data, stat })) => {
                let id = broker_of_controller(&data.unwrap_or_default());
                let is_me = id == Some(zk.me) && stat.ephemeral_owner == session;
                zk.controller_id = id;
                match (is_me, zk.zk_controller.is_some()) {
                    // This broker created the znode but the response was lost. Delete it and run the election again
                    // with a new epoch.
                    (true, false) => {
                        zk.send(PendingRequest::Ignored, Request::delete(CONTROLLER, stat.version));
                    }
                    (false, true) => self.resign(cx),
                    _ => {}
                }
            }
            (PendingRequest::CurrentController, Err(_)) => {
                zk.controller_id = None;
                zk.send(PendingRequest::Epoch, Request::get(CONTROLLER_EPOCH, false));
            }
            (PendingRequest::Epoch, Ok(Answer::Data { data, stat })) => {
                let epoch =
                    std::str::from_utf8(&data.unwrap_or_default()).ok().and_then(|text| text.trim().parse().ok());
                let epoch = epoch.unwrap_or(0) + 1;
                zk.run_for_controller(epoch, stat.version, cx.wall_ms());
            }
            (PendingRequest::Epoch, Err(_)) => {
                let first = Some(Bytes::from_static(b"0"));
                zk.send(PendingRequest::Ignored, Request::create(CONTROLLER_EPOCH, first, CreateMode::Persistent));
                zk.send(PendingRequest::Epoch, Request::get(CONTROLLER_EPOCH, false));
            }
            (PendingRequest::Elect(epoch), Ok(Answer::Multi(parts))) if parts.iter().all(Result::is_ok) => {
                let version = parts.iter().find_map(|part| match part {
                    Ok(Answer::Stat(stat)) => Some(stat.version),
                    _ => None,
                });
                self.on_elected(cx, *epoch, version.unwrap_or_default());
            }
            // The election failed, usually because another broker won it.
            _ => self.watch_controller(cx),
        }
    }

    fn registered_in_zookeeper(&mut self, cx: &mut Context<'_>, stat: Stat) {
        let is_first = self.lifecycle.epoch < 0;
        if let Some(zk) = self.observer.zookeeper_mut() {
            zk.broker_epoch = stat.czxid;
        }
        self.lifecycle.registered_in_zookeeper(cx, stat.czxid);
        if is_first {
            self.bind_listeners(cx);
        }
        self.watch_controller(cx);
        self.request_producer_ids(cx.now());
    }

    /// Reads and watches `/controller`. If it does not exist, this broker runs for controller.
    pub(super) fn watch_controller(&mut self, _: &mut Context<'_>) {
        let Some(zk) = self.observer.zookeeper_mut() else { return };
        // Only `exists` can set a watch on a znode that does not exist.
        zk.send(PendingRequest::Ignored, Request::exists(CONTROLLER, true));
        zk.send(PendingRequest::CurrentController, Request::get(CONTROLLER, false));
    }

    fn on_elected(&mut self, cx: &mut Context<'_>, epoch: i32, epoch_version: i32) {
        cx.note(Fact::Controller(self.config.node_id, ControllerFact::Active { epoch }));
        let Some(zk) = self.observer.zookeeper_mut() else { return };
        zk.controller_id = Some(zk.me);
        let feature = Some(Bytes::from(feature_json(zk.version)));
        zk.send(PendingRequest::Ignored, Request::create(FEATURE, feature, CreateMode::Persistent));
        let mut zk_controller = ZkController::new(&self.config, epoch, epoch_version, cx.now());
        let reads = zk_controller.cache.begin();
        zk.zk_controller = Some(Box::new(zk_controller));
        zk.send_all(&PendingRequest::CacheRead, reads);
        self.watch_controller(cx);
    }

    /// Updates the controller's address from the metadata.
    pub(super) fn find_controller(&mut self) {
        let Some(zk) = self.observer.zookeeper_mut() else { return };
        let port = zk.controller_id.and_then(|id| match id == zk.me {
            true => Some(self.config.port),
            false => self.image.address(id, self.config.inter_broker_listener()).map(|address| address.1),
        });
        zk.controller = zk.controller_id.zip(port).map(|(node_id, port)| {
            let epoch = zk.controller_epoch;
            ControllerAddress { node_id, port, epoch }
        });
    }
}

impl ZkBroker {
    /// Creates `/controller` and increments the controller epoch atomically
    /// (`registerControllerAndIncrementControllerEpoch`).
    fn run_for_controller(&mut self, epoch: i32, epoch_version: i32, wall_ms: i64) {
        let data = Bytes::from(controller_json(self.version, self.me, wall_ms));
        let operations = vec![
            Request::create(CONTROLLER, Some(data), CreateMode::Ephemeral),
            Request::set(CONTROLLER_EPOCH, epoch.to_string(), epoch_version),
        ];
        self.send(PendingRequest::Elect(epoch), Request::Multi(operations));
    }
}

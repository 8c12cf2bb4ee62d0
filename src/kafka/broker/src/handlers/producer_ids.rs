//! Allocates producer IDs from blocks obtained from the controller or ZooKeeper (`ProducerIdManager`). An ID is never reused in
//! a cluster.

use crate::{connections::RequestId, controller_channel::Purpose, node::Broker};
use ottla_wire::{
    BrokerId, ErrorCode, ProducerId, RequestKind, ResponseKind,
    messages::{
        AllocateProducerIdsRequest, AllocateProducerIdsResponse, InitProducerIdRequest, InitProducerIdResponse,
    },
};
use ottla_world::{Context, Time};

impl Broker {
    pub(crate) fn init_producer_id(&mut self, cx: &mut Context<'_>, id: RequestId, request: &InitProducerIdRequest) {
        // The producer ID and epoch must be set together.
        if (request.producer_id.0 == -1) != (request.producer_epoch == -1) {
            return self.respond(cx, id, init_response(ErrorCode::InvalidRequest, -1, -1));
        }
        if let Some(transactional_id) = &request.transactional_id {
            return self.init_transactional(cx, id, transactional_id, request);
        }
        // The client retries until a block is available.
        let (error, next_id) = match self.producer_ids.next() {
            Some(next_id) => (ErrorCode::None, next_id),
            None => (ErrorCode::CoordinatorLoadInProgress, -1),
        };
        self.request_producer_ids(cx.now());
        self.respond(cx, id, init_response(error, next_id, if error.is_none() { 0 } else { -1 }));
    }

    /// Requests a new block of producer IDs from the controller or ZooKeeper if the current block is used up.
    pub(crate) fn request_producer_ids(&mut self, now: Time) {
        if self.observer.zookeeper().is_some() {
            return if self.producer_ids.is_empty() {
                self.allocate_zk_producer_ids()
            };
        }
        if self.producer_ids.is_empty() && !self.controller_client.has(&Purpose::ProducerIds) {
            let request = AllocateProducerIdsRequest::default()
                .with_broker_id(BrokerId(self.config.node_id))
                .with_broker_epoch(self.lifecycle.epoch);
            self.controller_client.call(
                now,
                Purpose::ProducerIds,
                0,
                RequestKind::AllocateProducerIds(request),
                30_000,
            );
        }
    }

    pub(crate) fn handle_producer_id_block(&mut self, response: &AllocateProducerIdsResponse) {
        if response.error_code == 0 {
            let start = response.producer_id_start.0;
            self.producer_ids = start..start + i64::from(response.producer_id_len.max(0));
        }
    }
}

pub(super) fn init_response(error: ErrorCode, producer_id: i64, epoch: i16) -> ResponseKind {
    let response = InitProducerIdResponse::default()
        .with_error_code(error.code())
        .with_producer_id(ProducerId(producer_id))
        .with_producer_epoch(epoch);
    ResponseKind::InitProducerId(response)
}

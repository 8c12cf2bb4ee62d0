//! Simulated members of a streams group. Their topology reads `orders`, and `payments` is its changelog topic.

use super::bench::{GROUP, Harness};
use crate::{
    connections::RequestId,
    group::{AfterWrite, GroupCoordinator, RequestContext},
};
use ottla_wire::{ErrorCode, streams::*};
use ottla_world::Rng;

pub(super) fn join_request(id: &str) -> StreamsGroupHeartbeatRequest {
    let subtopology = Subtopology {
        subtopology_id: "0".into(),
        source_topics: vec!["orders".into()],
        state_changelog_topics: vec![TopicInfo { name: "payments".into(), ..Default::default() }],
        ..Default::default()
    };
    StreamsGroupHeartbeatRequest {
        group_id: GROUP.into(),
        member_id: id.into(),
        rebalance_timeout_ms: 20_000,
        topology: Some(Topology { epoch: 0, subtopologies: vec![subtopology] }),
        active_tasks: Some(Vec::new()),
        standby_tasks: Some(Vec::new()),
        warmup_tasks: Some(Vec::new()),
        // Members whose IDs start with the same letter are threads of one process.
        process_id: Some(id[..1].into()),
        ..Default::default()
    }
}

pub(super) fn partitions(tasks: &Option<Vec<TaskIds>>) -> Vec<i32> {
    tasks.iter().flatten().flat_map(|ids| ids.partitions.clone()).collect()
}

impl Harness {
    pub(super) fn with_context<T>(&mut self, call: impl FnOnce(&mut GroupCoordinator, &RequestContext<'_>) -> T) -> T {
        let (id, now, wall_ms, rng) = (RequestId(0), self.now, self.wall_ms(), &mut Rng::new(1));
        let (kafka, topics) = (Default::default(), &self.topics);
        call(
            &mut self.coordinator,
            &RequestContext { id, now, wall_ms, rng, client_id: "c", version: 0, kafka, topics },
        )
    }

    pub(super) fn streams_heartbeat(
        &mut self,
        request: &StreamsGroupHeartbeatRequest,
    ) -> Result<StreamsGroupHeartbeatResponse, ErrorCode> {
        let mut decision =
            self.with_context(|groups, ctx| groups.streams_heartbeat(ctx, request)).map_err(|e| e.error)?;
        let Some(AfterWrite::StreamsHeartbeat(_, result)) = decision.after_write.take() else { panic!("no response") };
        self.apply_decisions(vec![decision]);
        Ok(result.response)
    }

    /// Sends a member's heartbeat, and turns it into the next one by adopting the epoch and tasks of the response.
    pub(super) fn poll(&mut self, member: &mut StreamsGroupHeartbeatRequest) {
        let response = self.streams_heartbeat(member).unwrap();
        (member.member_epoch, member.topology) = (response.member_epoch, None);
        if response.active_tasks.is_some() {
            (member.active_tasks, member.standby_tasks) = (response.active_tasks, response.standby_tasks);
        }
    }

    /// Sends heartbeats once a second until the group is stable.
    pub(super) fn stabilize(&mut self, members: &mut [StreamsGroupHeartbeatRequest]) {
        for _ in 0..30 {
            members.iter_mut().for_each(|member| self.poll(member));
            if self.state() == "Stable" {
                return;
            }
            self.advance_ms(1000);
        }
        panic!("the group stays {}", self.state());
    }

    pub(super) fn describe_streams(&self) -> DescribedGroup {
        let request = StreamsGroupDescribeRequest { group_ids: vec![GROUP.into()], ..Default::default() };
        self.coordinator.describe_streams_groups(&request, &self.topics).remove(0)
    }
}

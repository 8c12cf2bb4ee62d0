//! Sends, retries and expires admin calls (Kafka's `AdminClientRunnable`). At most one call per node is in flight.

use super::call::{Call, CallError, CallKind, CallResult, Operation, Target};
use super::request::AdminRequest;
use super::response::{AdminEvent, AdminResponse};
use super::{Admin, body, cluster, configs, groups, leaders, manage, streams_groups, topics, transactions};
use crate::network::{Outcome, Outgoing};
use crate::{CallId, JavaError, Node};
use ottla_wire::{ErrorCode, KafkaVersion, ResponseKind, messages::MetadataResponse};
use ottla_world::{Context, Time};

const METADATA_LOGGER: &str = "org.apache.kafka.clients.admin.internals.AdminMetadataManager";

impl Admin {
    /// Starts an operation and queues its initial calls.
    pub(super) fn start(&mut self, cx: &Context<'_>, id: CallId, request: AdminRequest, timeout_ms: u64) {
        if self.uses_bootstrap_controllers && !super::call::supports_controllers(&request) {
            let text = "This Admin API is not yet supported when communicating directly with the controller quorum.";
            let error = JavaError::kafka("UnsupportedEndpointTypeException", text);
            return self.events.push(AdminEvent { call: id, result: Err(error) });
        }
        let (calls, pending_response) = super::call::plan(&request);
        let deadline = cx.now().plus_millis(timeout_ms);
        let deadline_ms = cx.wall_ms().saturating_add_unsigned(timeout_ms);
        let operation = Operation { request, pending_response, deadline, deadline_ms, pending_calls: 0, tries: 0 };
        self.operations.insert(id, operation);
        for (name, target, kind) in calls {
            self.add_call(id, name, target, kind, Time::ZERO);
        }
        self.finish_if_done(id);
    }

    /// Queues another call for an operation, to be sent no earlier than `next_try`.
    pub(super) fn add_call(&mut self, id: CallId, name: String, target: Target, kind: CallKind, next_try: Time) {
        let Some(operation) = self.operations.get_mut(&id) else { return };
        operation.pending_calls += 1;
        self.pending.push(Call {
            operation: Some(id),
            name,
            target,
            kind,
            deadline: operation.deadline,
            deadline_ms: operation.deadline_ms,
            tries: operation.tries,
            next_try,
            assigned: false,
        });
    }

    /// Handles responses, expires overdue calls and sends the calls that are ready.
    pub(super) fn advance(&mut self, cx: &mut Context<'_>) {
        if self.network.has_crashed {
            return self.fail_after_crash(cx);
        }
        if let Some(error) = self.network.take_fatal_error() {
            self.set_fatal_error(error);
        }
        self.handle_completions(cx);
        self.expire_calls(cx);
        self.maybe_refresh(cx);
        let now = cx.now();
        for mut call in std::mem::take(&mut self.pending) {
            if call.next_try > now || !self.try_send(cx, &mut call) {
                self.pending.push(call);
            }
        }
        self.network.poll(cx);
        self.wakeup = self.compute_wakeup(now);
    }

    fn try_send(&mut self, cx: &mut Context<'_>, call: &mut Call) -> bool {
        let node = match self.choose_node(cx, call.target) {
            Ok(Some(node)) => node,
            Ok(None) => {
                call.assigned = false;
                // Older clients wait for a broker that has left the cluster until the call times out.
                let has_left = !self.network.metadata.is_bootstrap && self.version == KafkaVersion::V4_3;
                return has_left && self.look_up_again(cx, call);
            }
            Err(error) => {
                self.call_failed(cx, call.clone(), CallError::fatal(error));
                return true;
            }
        };
        call.assigned = !self.network.has_failed(node.id);
        if self.network.in_flight(node.id) > 0 || !self.network.ready(cx, &node) {
            return false;
        }
        let remaining_ms = call.deadline.millis_since(cx.now()).max(1);
        // An unresponsive leader or coordinator may have been replaced, so its requests time out after `request.timeout.ms`.
        // Other requests wait until the call's deadline, as in Kafka.
        let target_can_change = matches!(call.kind, CallKind::OnLeader(_) | CallKind::OnCoordinator(..));
        let timeout_ms = match target_can_change && self.request_timeout_ms < remaining_ms {
            true => self.request_timeout_ms,
            // The extra second makes the call expire before its request times out.
            false => remaining_ms.saturating_add(1000),
        };
        if let Some(body) = streams_groups::build_request(self, call) {
            let tag = self.network.send_streams(cx, node.id, &body, None, timeout_ms);
            self.in_flight.insert(tag, (node.id, call.clone()));
            return true;
        }
        let (request, versions) = body::for_call(self, call, remaining_ms);
        let version = self.network.version(node.id, ottla_wire::request_api_key(&request), versions.0, versions.1);
        let Some(version) = version else {
            if let Some(fallback) = body::fallback_kind(&call.kind) {
                call.kind = fallback;
                return self.try_send(cx, call);
            }
            let name = api_constant_name(ottla_wire::request_api_key(&request) as i16);
            let error = JavaError::kafka("UnsupportedVersionException", format!("The node does not support {name}"));
            self.call_failed(cx, call.clone(), CallError::fatal(error));
            return true;
        };
        let body = body::downgrade(request, version);
        let outgoing = Outgoing { body, version, correlation_id: None, timeout_ms, expects_response: true };
        let tag = self.network.send(cx, node.id, outgoing);
        self.in_flight.insert(tag, (node.id, call.clone()));
        true
    }

    /// Replaces a call to a leader or coordinator with a new lookup (`AdminApiDriver.retryLookup`). Returns false if the call
    /// is not the result of a lookup.
    fn look_up_again(&mut self, cx: &mut Context<'_>, call: &Call) -> bool {
        let request = call.operation.and_then(|id| self.operations.get(&id)).map(|operation| &operation.request);
        match (&call.kind, request) {
            (_, Some(AdminRequest::DescribeProducers { broker: Some(_), .. })) => return false,
            (CallKind::OnLeader(partitions), _) => leaders::retry_lookup(self, cx, call, partitions.clone()),
            (CallKind::OnCoordinator(ids, _), _) => groups::retry_lookup(self, cx, call, ids.clone()),
            _ => return false,
        }
        self.call_done(call);
        true
    }

    /// Chooses the node for a call. Returns `None` if no node is available yet.
    fn choose_node(&mut self, cx: &mut Context<'_>, target: Target) -> Result<Option<Node>, JavaError> {
        if target == Target::Bootstrap {
            let node = self.network.least_loaded(cx);
            if node.is_none() && !self.network.metadata.is_bootstrap && !self.network.has_ready_node() {
                self.network.metadata.rebootstrap();
            }
            return Ok(node);
        }
        if let Some(error) = &self.refresh.fatal {
            return Err(error.clone());
        }
        if self.network.metadata.is_bootstrap {
            return Ok(None);
        }
        let metadata = &self.network.metadata;
        let node = match target {
            // With `bootstrap.controllers`, calls go to the active controller (`LeastLoadedBrokerOrActiveKController`).
            _ if self.uses_bootstrap_controllers => metadata.controller.and_then(|id| metadata.nodes.get(&id)),
            Target::Any | Target::Bootstrap => return Ok(self.network.least_loaded(cx)),
            Target::Controller => metadata.controller.and_then(|id| metadata.nodes.get(&id)),
            Target::Node(id) => metadata.nodes.get(&id),
        };
        let node = node.cloned();
        if node.is_none() {
            self.refresh.update_requested = true;
        }
        Ok(node)
    }

    fn handle_completions(&mut self, cx: &mut Context<'_>) {
        for completion in self.network.take_completions() {
            let Some((_, call)) = self.in_flight.remove(&completion.tag) else { continue };
            match completion.outcome {
                Outcome::Response(response) => {
                    if let Err(error) = self.handle_response(cx, &call, &response) {
                        self.call_failed(cx, call, error);
                    } else {
                        self.call_done(&call);
                    }
                }
                Outcome::Streams(response) => match streams_groups::handle_response(self, cx, &call, *response) {
                    Ok(()) => self.call_done(&call),
                    Err(error) => self.call_failed(cx, call, error),
                },
                Outcome::Unsupported => {
                    let text = format!("The node does not support a version of {}", call.name);
                    let error = JavaError::kafka("UnsupportedVersionException", text);
                    self.call_failed(cx, call, CallError::fatal(error));
                }
                Outcome::Disconnected | Outcome::TimedOut | Outcome::Sent => {
                    if self.is_legacy && call.kind == CallKind::Refresh {
                        self.give_up_after_last_server(&call);
                    }
                    let can_retry = call.deadline > cx.now() && i64::from(call.tries) < self.retries;
                    if can_retry && self.version != KafkaVersion::V2_8 && self.look_up_again(cx, &call) {
                        continue;
                    }
                    let text = format!(
                        "Cancelled {} request with correlation id {} due to node {} being disconnected",
                        call.name, completion.correlation_id, completion.node
                    );
                    let error = JavaError::kafka("DisconnectException", text);
                    self.call_failed(cx, call, CallError { error, retriable: true });
                }
            }
        }
        if std::mem::take(&mut self.network.saw_disconnect) {
            self.refresh.update_requested = true;
        }
    }

    fn handle_response(&mut self, cx: &mut Context<'_>, call: &Call, response: &ResponseKind) -> CallResult {
        match (&call.kind, response) {
            (CallKind::Refresh, ResponseKind::Metadata(response)) => {
                self.handle_metadata_response(cx.now(), response);
                Ok(())
            }
            (CallKind::Refresh, ResponseKind::DescribeCluster(response)) => {
                if response.error_code == ErrorCode::ClusterAuthorizationFailed.code() {
                    let message = response.error_message.as_deref();
                    return Err(CallError::from_code(ErrorCode::ClusterAuthorizationFailed, message));
                }
                let (nodes, active) = cluster::read_controllers(response);
                self.network.metadata.set_controllers(nodes, active);
                self.refresh_done(cx.now());
                Ok(())
            }
            (CallKind::SingleRequest, response) => {
                let id = call.operation.unwrap_or_default();
                let Some(operation) = self.operations.get_mut(&id) else { return Ok(()) };
                let result = topics::handle_response(operation, response)
                    .or_else(|| cluster::handle_response(operation, response));
                let result = result.or_else(|| manage::handle_response(operation, response));
                let result = result.unwrap_or(Ok(()));
                if let Err(error) = &result
                    && error.error.is("NotControllerException")
                {
                    self.network.metadata.controller = None;
                    self.refresh.update_requested = true;
                }
                result
            }
            (CallKind::TopicPage(_), ResponseKind::DescribeTopicPartitions(response)) => {
                topics::handle_page_response(self, call, response)
            }
            (CallKind::DescribeConfigs(_), ResponseKind::DescribeConfigs(response)) => {
                configs::handle_describe_response(self, call, response)
            }
            (CallKind::AlterConfigs(_), ResponseKind::IncrementalAlterConfigs(response)) => {
                configs::handle_alter_response(self, call, response)
            }
            (CallKind::FindLeaders(partitions), ResponseKind::Metadata(response)) => {
                leaders::handle_lookup_response(self, cx, call, partitions, response)
            }
            (CallKind::OnCoordinator(..) | CallKind::OnLeader(_) | CallKind::OnBroker(_), response)
                if !transactions::is_coordinator_moved(response)
                    && let Some(result) = transactions::handle_response(self, cx, call, response) =>
            {
                result
            }
            (CallKind::OnLeader(partitions), response) => {
                leaders::handle_response(self, cx, call, partitions, response)
            }
            (CallKind::FindCoordinators(requested), ResponseKind::FindCoordinator(response)) => {
                groups::handle_lookup_response(self, cx, call, requested, response)
            }
            (CallKind::OnCoordinator(requested, _), response) => {
                groups::handle_response(self, cx, call, requested, response)
            }
            (CallKind::FindBrokers, ResponseKind::Metadata(response)) => {
                groups::handle_broker_list(self, call, response)
            }
            (CallKind::OnBroker(id), response) => groups::handle_broker_response(self, call, *id, response),
            _ => Err(CallError::from_code(ErrorCode::UnknownServerError, None)),
        }
    }

    fn call_done(&mut self, call: &Call) {
        let Some(id) = call.operation else { return };
        if let Some(operation) = self.operations.get_mut(&id) {
            operation.pending_calls = operation.pending_calls.saturating_sub(1);
        }
        self.finish_if_done(id);
    }

    fn finish_if_done(&mut self, id: CallId) {
        if self.operations.get(&id).is_some_and(|operation| operation.pending_calls == 0)
            && let Some(operation) = self.operations.remove(&id)
        {
            self.events.push(AdminEvent { call: id, result: Ok(operation.pending_response) });
        }
    }

    /// Retries a failed call if possible, and otherwise fails it permanently (`Call.fail`).
    pub(super) fn call_failed(&mut self, cx: &mut Context<'_>, mut call: Call, failure: CallError) {
        let now = cx.now();
        let backoff_ms = self.retry.delay_ms(cx.rng(), call.tries);
        call.tries = call.tries.saturating_add(1);
        call.next_try = now.plus_millis(backoff_ms);
        call.assigned = false;
        let CallError { error, retriable } = failure;
        let is_past_deadline = call.deadline <= now;
        let retries_exhausted = i64::from(call.tries) > self.retries;
        if !is_past_deadline && retriable && !retries_exhausted {
            if let Some(operation) = call.operation.and_then(|id| self.operations.get_mut(&id)) {
                operation.tries = operation.tries.max(call.tries);
            }
            return self.pending.push(call);
        }
        let error = if (is_past_deadline || (retriable && retries_exhausted)) && !error.is("TimeoutException") {
            let next_try_ms = cx.wall_ms().saturating_add_unsigned(backoff_ms);
            self.timeout_error(cx.wall_ms(), &call, next_try_ms).caused_by(error)
        } else {
            error
        };
        self.fail_permanently(cx, &call, error);
    }

    fn timeout_error(&self, now_ms: i64, call: &Call, next_try_ms: i64) -> JavaError {
        let Call { name, deadline_ms, tries, .. } = call;
        JavaError::timeout(format!(
            "Call(callName={name}, deadlineMs={deadline_ms}, tries={tries}, nextAllowedTryMs={next_try_ms}) timed out at \
             {now_ms} after {tries} attempt(s)"
        ))
    }

    fn fail_permanently(&mut self, cx: &mut Context<'_>, call: &Call, error: JavaError) {
        let Some(id) = call.operation else { return self.refresh_failed(cx, error) };
        let Some(operation) = self.operations.get_mut(&id) else { return };
        let has_per_resource_errors = body::record_errors(operation, &call.kind, &error);
        if has_per_resource_errors {
            return self.call_done(call);
        }
        self.operations.remove(&id);
        self.pending.retain(|other| other.operation != Some(id));
        self.events.push(AdminEvent { call: id, result: Err(error) });
    }

    fn expire_calls(&mut self, cx: &mut Context<'_>) {
        let now = cx.now();
        let (expired, remaining) = std::mem::take(&mut self.pending).into_iter().partition(|call| call.is_expired(now));
        self.pending = remaining;
        let expired: Vec<Call> = expired;
        for call in expired {
            if matches!(call.kind, CallKind::FindLeaders(_)) && call.tries > 0 && !self.network.metadata.is_bootstrap {
                // Java retries the lookup without backoff, so it reaches the deadline in `enqueue`.
                let error = self.timeout_error(cx.wall_ms(), &call, cx.wall_ms());
                self.fail_permanently(cx, &call, error);
                continue;
            }
            let stage = if call.assigned { "to send the call." } else { "for a node assignment." };
            let error = JavaError::timeout(format!("Timed out waiting {stage} Call: {}", call.name));
            self.call_failed(cx, call, CallError { error, retriable: true });
        }
        let timed_out_nodes: Vec<i32> =
            self.in_flight.values().filter(|(_, call)| call.is_expired(now)).map(|(node, _)| *node).collect();
        if !timed_out_nodes.is_empty() {
            timed_out_nodes.into_iter().for_each(|node| self.network.disconnect(cx, node));
            self.handle_completions(cx);
        }
    }

    fn maybe_refresh(&mut self, cx: &Context<'_>) {
        let now = cx.now();
        if self.refresh.pending || self.refresh.next_at() > now || self.operations.is_empty() {
            return;
        }
        self.refresh.pending = true;
        self.refresh.update_requested = false;
        self.pending.insert(
            0,
            Call {
                operation: None,
                name: "fetchMetadata".to_owned(),
                target: Target::Bootstrap,
                kind: CallKind::Refresh,
                deadline: now.plus_millis(self.request_timeout_ms),
                deadline_ms: cx.wall_ms().saturating_add_unsigned(self.request_timeout_ms),
                tries: 0,
                next_try: Time::ZERO,
                assigned: false,
            },
        );
    }

    fn handle_metadata_response(&mut self, now: Time, response: &MetadataResponse) {
        self.network.metadata.set_cluster(response);
        self.refresh_done(now);
    }

    fn refresh_done(&mut self, now: Time) {
        self.refresh.pending = false;
        self.refresh.fatal = None;
        self.refresh.expires = now.plus_millis(self.metadata_max_age_ms);
        self.refresh.retry_at = now.plus_millis(self.retry.initial_ms);
    }

    fn refresh_failed(&mut self, cx: &Context<'_>, error: JavaError) {
        self.refresh.pending = false;
        self.refresh.retry_at = cx.now().plus_millis(self.retry.initial_ms);
        if error.is("UnsupportedVersionException") {
            let text = "The remote node is not a BROKER that supports the METADATA api.";
            // The logger prints the exception on the line after the message.
            self.network.log.warn(METADATA_LOGGER, format!("{text}\n{error}"));
            self.set_fatal_error(error);
        } else if error.is_authorization_error() {
            self.set_fatal_error(error);
        }
    }

    /// Fails the legacy client's calls once it has made as many Metadata attempts as it has bootstrap servers.
    fn give_up_after_last_server(&mut self, call: &Call) {
        let servers: Vec<String> = self.brokers().iter().map(ToString::to_string).collect();
        if call.tries as usize + 1 >= servers.len() {
            let text = format!("Request METADATA failed on brokers [{}]", servers.join(", "));
            self.set_fatal_error(JavaError::new("java.lang.RuntimeException", text));
        }
    }

    /// Fails all calls with `error` until a metadata refresh succeeds.
    fn set_fatal_error(&mut self, error: JavaError) {
        if !self.is_legacy {
            let text = format!("Fatal error during metadata update\n{}", error.with_causes());
            self.network.log.warn(METADATA_LOGGER, text);
        }
        self.refresh.fatal = Some(error);
    }

    /// Fails all calls, because the thread that would send them has died.
    fn fail_after_crash(&mut self, cx: &mut Context<'_>) {
        let in_flight = std::mem::take(&mut self.in_flight).into_values().map(|(_, call)| call);
        for call in std::mem::take(&mut self.pending).into_iter().chain(in_flight) {
            let error = JavaError::timeout(format!("The AdminClient thread has exited. Call: {}", call.name));
            self.fail_permanently(cx, &call, error);
        }
        self.network.close(cx);
        self.wakeup = None;
    }

    fn compute_wakeup(&self, now: Time) -> Option<Time> {
        let mut times: Vec<Time> = Vec::new();
        for call in &self.pending {
            // As in Java, calls that are waiting for a node are rechecked every `retry.backoff.ms`.
            let recheck_at = now.plus_millis(self.retry.initial_ms.max(1));
            times.push(if call.next_try > now { call.next_try } else { recheck_at });
            times.push(call.expires_at());
        }
        times.extend(self.in_flight.values().map(|(_, call)| call.expires_at()));
        if !self.operations.is_empty() && !self.refresh.pending {
            times.push(self.refresh.next_at());
        }
        times.extend(self.network.next_wakeup());
        times.into_iter().filter(|at| *at > now).min()
    }

    /// The request and partial response of a call's operation, if the operation is still in progress.
    pub(super) fn partial_response(&mut self, call: &Call) -> Option<(&AdminRequest, &mut AdminResponse)> {
        let operation = self.operations.get_mut(&call.operation?)?;
        Some((&operation.request, &mut operation.pending_response))
    }
}

/// Returns the name of an API's constant in Kafka's `ApiKeys`, such as `DESCRIBE_TOPIC_PARTITIONS`.
fn api_constant_name(key: i16) -> String {
    let mut text = String::new();
    for c in ottla_wire::api::api_name(key).chars() {
        if c.is_ascii_uppercase() && !text.is_empty() {
            text.push('_');
        }
        text.push(c.to_ascii_uppercase());
    }
    text
}

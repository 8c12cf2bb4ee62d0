//! What the standalone and the distributed herder share.

use super::storage::{ClusterConfigState, RestartRequest, Status, StatusStore};
use super::{Caller, ConfigMap, HerderResult, Job, Loggers, PutConnector, Reply, entities, not_found, validation};
use crate::config::WorkerConfig;
use crate::connectors::ConnectorPlugin;
use crate::errors::{bad_request, connect_exception};
use crate::worker::{
    ConnectorOffset, OffsetsRequestId, OffsetsResponse, Properties, StatusChange, TargetState, Worker, WorkerEvent,
};
use ottla_client::JavaError;
use ottla_java::{Tool, stack_trace};
use ottla_view::connect::ConnectState;
use std::collections::BTreeMap;

/// A worker, the cluster's configuration and statuses, and the replies that are ready.
#[derive(Clone)]
pub(crate) struct AbstractHerder {
    pub config: WorkerConfig,
    pub cluster_id: String,
    pub state: ClusterConfigState,
    pub statuses: StatusStore,
    pub loggers: Loggers,
    pub(super) worker: Worker,
    pub(super) worker_id: String,
    /// The generation to put in statuses.
    pub(super) generation: i32,
    pub(super) replies: Vec<(Caller, HerderResult)>,
    offsets_requests: BTreeMap<OffsetsRequestId, Caller>,
}

impl AbstractHerder {
    pub(super) fn new(worker: Worker, worker_id: String, cluster_id: String, statuses: StatusStore) -> AbstractHerder {
        AbstractHerder {
            config: worker.config().clone(),
            cluster_id,
            state: ClusterConfigState::new(),
            statuses,
            loggers: Loggers::new(),
            worker,
            worker_id,
            generation: 0,
            replies: Vec::new(),
            offsets_requests: BTreeMap::new(),
        }
    }

    pub(super) fn plugin(&self, config: &ConfigMap) -> Option<&'static ConnectorPlugin> {
        self.config.plugins().connector(config.get("connector.class")?.trim()).ok()
    }

    /// Turns the worker's events into statuses and replies.
    pub(super) fn handle_worker_events(&mut self, tool: &mut Tool<'_, '_>) {
        self.statuses.take_reset_connectors().iter().for_each(|name| self.worker.reset_active_topics(name));
        while let Some(event) = self.worker.poll_event() {
            match event {
                WorkerEvent::Connector { name, change } => self.change_status(Job::Connector(name), change),
                WorkerEvent::Task { id, change } => self.change_status(Job::Task(id), change),
                WorkerEvent::ActiveTopic { id, topic } if self.config.flag("topic.tracking.enable") => {
                    self.statuses.put_topic(&id, topic, tool.cx.wall_ms());
                }
                WorkerEvent::ActiveTopic { .. } => {}
                WorkerEvent::Offsets { request, result } => {
                    let entity = result.map(|response| match response {
                        OffsetsResponse::Offsets(offsets) => entities::offsets(&offsets),
                        OffsetsResponse::Message(text) => entities::object([("message", text.as_str().into())]),
                    });
                    let result = entity.map(Reply::Entity).map_err(Into::into);
                    self.replies.extend(self.offsets_requests.remove(&request).map(|caller| (caller, result)));
                }
            }
        }
    }

    fn change_status(&mut self, job: Job, change: StatusChange) {
        match change {
            StatusChange::Startup | StatusChange::Resume => self.put_status(job, ConnectState::Running, None),
            StatusChange::Pause => self.put_status(job, ConnectState::Paused, None),
            StatusChange::Stop => self.put_status(job, ConnectState::Stopped, None),
            StatusChange::Shutdown => self.put_status(job, ConnectState::Unassigned, None),
            StatusChange::Failure(trace) => self.put_status(job, ConnectState::Failed, Some(trace)),
        }
    }

    pub(super) fn put_status(&mut self, job: Job, state: ConnectState, trace: Option<String>) {
        let plugin = self.state.connector(job.connector()).and_then(|config| self.plugin(config));
        let version = plugin.filter(|_| state != ConnectState::Restarting).map(|plugin| plugin.version().to_owned());
        let status = Status { state, trace, worker_id: self.worker_id.clone(), generation: self.generation, version };
        self.statuses.put(job, &status);
    }

    /// Deletes the statuses of connectors and tasks that no longer exist.
    pub(super) fn delete_stale_statuses(&mut self) {
        let stale: Vec<Job> = self.statuses.jobs().into_iter().filter(|job| !self.state.contains(job)).collect();
        stale.into_iter().rev().for_each(|job| self.statuses.delete(job));
    }

    /// Replaces the placeholders of config providers.
    fn resolve(&self, tool: &Tool<'_, '_>, config: &ConfigMap) -> Result<Properties, JavaError> {
        self.config.resolve(tool, &config.to_properties())
    }

    /// Starts a connector or task in its target state, unless it has been deleted. A failure also becomes its status.
    pub(super) fn start(&mut self, tool: &mut Tool<'_, '_>, job: &Job) -> Result<(), JavaError> {
        let (name, target) = (job.connector(), self.state.target_state(job.connector()));
        let Some(config) = self.state.connector(name).filter(|_| self.state.contains(job)) else { return Ok(()) };
        let task = job.task().and_then(|id| self.state.task(id)).map(|task| self.resolve(tool, task)).transpose();
        let configs = self.resolve(tool, config).and_then(|config| Ok((config, task?)));
        let (config, task) = configs.inspect_err(|error| {
            self.put_status(job.clone(), ConnectState::Failed, Some(stack_trace(error)));
        })?;
        match job.task().zip(task) {
            Some((id, task)) => self.worker.start_task(tool, id, &config, &task, target),
            None => self.worker.start_connector(tool, name, &config, target)?,
        }
        Ok(())
    }

    /// Begins to stop connectors and tasks. The herder does nothing else until the tasks have stopped.
    pub(super) fn stop(&mut self, tool: &mut Tool<'_, '_>, jobs: &[Job]) {
        for job in jobs {
            match job {
                Job::Connector(name) => self.worker.stop_connector(name),
                Job::Task(id) => self.worker.stop_task(tool, id),
            }
        }
    }

    /// The task configurations of a running connector, if they differ from the stored ones.
    pub(super) fn changed_task_configs(&self, name: &str) -> Result<Option<Vec<ConfigMap>>, JavaError> {
        let is_started = self.worker.is_running(name) && self.state.target_state(name) == TargetState::Started;
        let Some(connector) = self.state.connector(name).filter(|_| is_started) else { return Ok(None) };
        let tasks = self.worker.connector_task_configs(name)?.into_iter().map(|task| connector.task_config(task));
        Ok(Some(tasks.collect::<Vec<_>>()).filter(|tasks| self.state.task_configs_changed(name, tasks)))
    }

    /// The connector and tasks that a restart request selects.
    pub(super) fn restart_plan(&self, name: &str, request: RestartRequest) -> Result<Vec<Job>, JavaError> {
        let job = Job::Connector(name.to_owned());
        let status =
            self.statuses.get(&job).ok_or_else(|| not_found(format!("Status for connector {name} not found")))?;
        let tasks = self.statuses.tasks(name).filter(|_| request.include_tasks);
        let all = [(job, status)].into_iter().chain(tasks.map(|(id, status)| (Job::Task(id.clone()), status)));
        Ok(all
            .filter(|(_, status)| !request.only_failed || status.state == ConnectState::Failed)
            .map(|(job, _)| job)
            .collect())
    }

    /// Turns a PATCH request into the configuration to store.
    pub(super) fn patch(&self, name: String, patch: super::RequestConfig) -> Result<PutConnector, JavaError> {
        let config = self.connector_config(&name)?.patched(patch).to_request();
        Ok(PutConnector { name, config, initial_state: None, allow_replace: true })
    }

    pub(super) fn check_valid(&self, tool: &Tool<'_, '_>, put: &PutConnector) -> Result<(), JavaError> {
        let infos = validation::validate(tool, &self.config, &put.config)?;
        let errors: Vec<&str> = infos.errors().collect();
        if errors.is_empty() {
            return Ok(());
        }
        Err(bad_request(format!(
            "Connector configuration is invalid and contains the following {} error(s):\n{}\nYou can also find the above \
             list of errors at the endpoint `/connector-plugins/{{connectorType}}/config/validate`",
            errors.len(),
            errors.join("\n")
        )))
    }

    /// Returns whether the connector is new. Fails if it exists and may not be replaced.
    pub(super) fn check_new(&self, put: &PutConnector) -> Result<bool, JavaError> {
        let is_new = self.state.connector(&put.name).is_none();
        if is_new || put.allow_replace {
            return Ok(is_new);
        }
        let message = format!("Connector {} already exists", put.name);
        Err(JavaError::new("org.apache.kafka.connect.errors.AlreadyExistsException", message))
    }

    pub(super) fn read_offsets(
        &mut self,
        tool: &mut Tool<'_, '_>,
        caller: Caller,
        name: &str,
    ) -> Result<(), JavaError> {
        let config = self.resolve(tool, self.connector_config(name)?)?;
        self.offsets_requests.insert(self.worker.connector_offsets(tool, name, &config), caller);
        Ok(())
    }

    pub(super) fn modify_offsets(
        &mut self,
        tool: &mut Tool<'_, '_>,
        caller: Caller,
        name: &str,
        offsets: Option<Vec<ConnectorOffset>>,
    ) -> Result<(), JavaError> {
        let config = self.resolve(tool, self.connector_config(name)?)?;
        if self.state.target_state(name) != TargetState::Stopped || !self.state.task_configs(name).is_empty() {
            return Err(bad_request(format!(
                "Connectors must be in the STOPPED state before their offsets can be modified. This can be done for the \
                 specified connector by issuing a 'PUT' request to the '/connectors/{name}/stop' endpoint"
            )));
        }
        self.offsets_requests.insert(self.worker.modify_connector_offsets(tool, name, &config, offsets), caller);
        Ok(())
    }
}

/// The error of a request to restart a connector or task that does not start.
pub(super) fn start_failure(job: &Job, cause: JavaError) -> JavaError {
    let message = match job {
        Job::Connector(name) => format!("Failed to start connector: {name}"),
        Job::Task(id) => format!("Failed to start task: {id}"),
    };
    connect_exception(message).caused_by(cause)
}

//! Queries on the lab's Connect workers, for predicates, measures and task verdicts.

use crate::Facts;
use ottla_view::connect::{ConnectState, ConnectTask, ConnectWorker, ConnectorRow, ConnectorType};

/// Whether a worker has joined its group. A standalone worker has no group, and always counts as joined.
pub(crate) fn has_joined(worker: &ConnectWorker) -> bool {
    worker.group.as_ref().is_none_or(|group| group.generation >= 0)
}

impl Facts<'_> {
    /// The workers whose processes are not suspended, oldest first.
    pub(crate) fn workers(&self) -> impl DoubleEndedIterator<Item = &ConnectWorker> + Clone {
        self.view.workers().iter().filter(|worker| !worker.is_paused)
    }

    /// Looks up a connector on the newest worker that knows of it.
    pub(crate) fn connector(&self, name: &str) -> Option<&ConnectorRow> {
        self.workers().rev().flat_map(|worker| &worker.connectors).find(|connector| connector.name == name)
    }

    /// A connector's tasks with their workers. Unlike the REST API, this leaves out a task whose worker has died.
    pub(crate) fn connect_tasks(&self, connector: &str) -> Vec<(&ConnectWorker, &ConnectTask)> {
        let all = self.workers().flat_map(|worker| worker.tasks.iter().map(move |task| (worker, task)));
        all.filter(|(_, task)| task.connector == connector).collect()
    }

    /// The state of a connector's tasks: failed if one has failed, and running only if all are.
    pub(crate) fn task_state(&self, name: &str) -> Option<ConnectState> {
        let connector = self.connector(name)?;
        let states: Vec<ConnectState> = self.connect_tasks(name).iter().map(|(_, task)| task.state).collect();
        Some(match connector.status.state {
            state @ (ConnectState::Stopped | ConnectState::Failed) if states.is_empty() => state,
            _ if states.contains(&ConnectState::Failed) => ConnectState::Failed,
            _ if states.len() < connector.tasks.len().max(1) => ConnectState::Unassigned,
            _ => states.into_iter().find(|state| *state != ConnectState::Running).unwrap_or(ConnectState::Running),
        })
    }

    /// Whether a worker is still starting, rebalancing, or about to deliver records.
    pub(crate) fn connect_is_busy(&self) -> bool {
        let is_rebalancing = |worker: &ConnectWorker| worker.group.as_ref().is_some_and(|group| group.is_rebalancing);
        let is_unfinished = |connector: &ConnectorRow| match self.task_state(&connector.name) {
            Some(ConnectState::Unassigned | ConnectState::Restarting) => true,
            Some(ConnectState::Running) => connector.kind == ConnectorType::Sink && self.is_behind(&connector.name),
            _ => false,
        };
        self.workers()
            .any(|worker| !has_joined(worker) || is_rebalancing(worker) || worker.connectors.iter().any(is_unfinished))
    }

    /// Whether a sink has no partitions yet, or has not reached the end of one.
    fn is_behind(&self, sink: &str) -> bool {
        let tasks = self.connect_tasks(sink);
        let mut offsets = tasks.iter().flat_map(|(_, task)| &task.offsets).peekable();
        let logs = self.view.brokers.iter().flat_map(|broker| &broker.replicas).filter(|log| log.is_leader);
        offsets.peek().is_none()
            || offsets.any(|offset| {
                let position = offset.position.as_ref().or(offset.committed.as_ref());
                let position = position.and_then(|text| text.parse().ok()).unwrap_or(0_i64);
                let mut partition_logs =
                    logs.clone().filter(|log| format!("{}-{}", log.topic, log.partition) == offset.partition);
                partition_logs.any(|log| position < log.high_watermark)
            })
    }

    /// The values of a topic's records as text, without tombstones.
    pub(crate) fn values_of(&self, topic: &str) -> Option<Vec<String>> {
        let values = self.records_of(topic)?.into_iter().filter_map(|(_, record)| record.value);
        Some(values.map(|value| String::from_utf8_lossy(&value).into_owned()).collect())
    }

    /// The lines of a file that end with a newline. A file source connector ignores an unterminated line.
    pub(crate) fn lines_of(&self, path: &str) -> Option<Vec<String>> {
        let bytes = self.lab.download(path).ok()?;
        let text = String::from_utf8_lossy(&bytes);
        Some(text[..text.rfind('\n').map_or(0, |end| end + 1)].lines().map(str::to_owned).collect())
    }
}

/// A state as the REST API spells it.
pub(crate) fn state_name(state: ConnectState) -> String {
    format!("{state:?}").to_uppercase()
}

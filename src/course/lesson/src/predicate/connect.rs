//! Predicates about Kafka Connect: the state of a connector's tasks, and the lines that they copied to a topic or a file.

use super::{Verdict, done_if, topics::no_topic};
use crate::{Facts, connect::state_name, messages::msg};
use ottla_view::connect::{
    ConnectError, ConnectState, ConnectTask,
    ConnectorType::{self, Sink, Source},
};
use serde::Deserialize;
use serde_json::Value;

/// How much of a line or an exception's message a sentence quotes.
const MAX_QUOTED_CHARS: usize = 160;

/// A predicate about Kafka Connect.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum ConnectPredicate {
    /// All tasks of the connector are running on live workers, and they use `topic` if it is given.
    ConnectorRunning {
        /// The connector's name.
        connector: String,
        /// A topic that it produces to or consumes.
        topic: Option<String>,
    },
    /// A task of the connector has failed, with the words `error` in its stack trace.
    TaskFailed {
        /// The connector's name.
        connector: String,
        /// A part of the stack trace.
        #[serde(default)]
        error: String,
    },
    /// The status topic shows that the connector's first task started while its previous run had not been stopped.
    TaskTakenOver {
        /// The connector's name.
        connector: String,
    },
    /// A source is reading the file. It has at least `at_least` lines, and each is the value of a record in the topic.
    LinesProduced {
        /// The file's path.
        file: String,
        /// The topic's name.
        topic: String,
        /// The minimum number of lines.
        at_least: u32,
    },
    /// A sink is writing the file `to`. The file `from` has at least `at_least` lines, and each is also in `to`.
    LinesCopied {
        /// The source's file.
        from: String,
        /// The sink's file.
        to: String,
        /// The minimum number of lines.
        at_least: u32,
    },
}

impl ConnectPredicate {
    /// Describes the predicate in a sentence, assuming that it holds.
    pub(super) fn describe(&self) -> String {
        use ConnectPredicate as P;
        match self {
            P::ConnectorRunning { connector, .. } => msg!(goal_holds_connector_running, connector),
            P::TaskFailed { connector, .. } => msg!(goal_holds_task_failed, connector),
            P::TaskTakenOver { connector } => msg!(goal_holds_task_taken_over, connector),
            P::LinesProduced { file, topic, .. } => msg!(goal_holds_lines_arrived, file, target = topic),
            P::LinesCopied { from, to, .. } => msg!(goal_holds_lines_arrived, file = from, target = to),
        }
    }

    pub(super) fn verdict(&self, facts: &Facts<'_>) -> Verdict {
        use ConnectPredicate as P;
        let problem = match self {
            P::ConnectorRunning { connector, topic } => {
                facts.why_not_running(connector).or_else(|| facts.why_topic_unused(connector, topic.as_ref()?))
            }
            P::TaskFailed { connector, error } => {
                let mut traces = facts.connector(connector).into_iter().flat_map(|row| &row.tasks);
                let has_error = traces.any(|task| task.trace.as_ref().is_some_and(|trace| trace.contains(error)));
                return done_if(has_error && facts.task_state(connector) == Some(ConnectState::Failed), || {
                    facts.why_not_running(connector).unwrap_or_else(|| msg!(goal_task_not_failed, connector))
                });
            }
            P::TaskTakenOver { connector } => {
                (!facts.was_taken_over(connector)).then(|| msg!(goal_task_not_taken_over, connector))
            }
            P::LinesProduced { file, topic, at_least } => {
                let values = facts.values_of(topic).ok_or_else(|| no_topic(topic));
                (facts.why_no_task(Source, |task| has_file(task, file), msg!(goal_no_file_source, file)))
                    .or_else(|| facts.missing_line(file, *at_least, topic, values))
            }
            P::LinesCopied { from, to, at_least } => {
                let lines = facts.lines_of(to).ok_or_else(|| msg!(measure_no_file, path = to));
                (facts.why_no_task(Sink, |task| has_file(task, to), msg!(goal_no_file_sink, file = to)))
                    .or_else(|| facts.missing_line(from, *at_least, to, lines))
            }
        };
        problem.map_or(Verdict::Done, Verdict::Missing)
    }
}

fn has_file(task: &ConnectTask, file: &str) -> bool {
    task.external.name.rsplit('/').next() == Some(file)
}

pub(super) fn quote(text: &str) -> String {
    let start: String = text.chars().take(MAX_QUOTED_CHARS).collect();
    let ellipsis = if start.len() < text.len() { "…" } else { "" };
    start.replace('`', "'").replace('\n', " ").trim_end_matches([' ', '.', ':']).to_owned() + ellipsis
}

impl Facts<'_> {
    /// Explains that no worker is running, and how to restart it if `worker.properties` configures a distributed worker.
    fn no_worker_message(&self) -> String {
        let settings = self.lines_of("worker.properties").unwrap_or_default();
        let is_distributed = settings.iter().any(|line| line.starts_with("config.storage.topic"));
        if is_distributed { msg!(goal_worker_stopped) } else { msg!(goal_no_worker) }.to_owned()
    }

    /// Why there is no such connector; `None` if there is.
    pub(crate) fn why_no_connector(&self, connector: &str) -> Option<String> {
        let Some(worker) = self.workers().next_back() else { return Some(self.no_worker_message()) };
        let names: Vec<&str> = worker.connectors.iter().map(|row| &*row.name).collect();
        self.connector(connector).is_none().then(|| match &names[..] {
            [] => msg!(goal_no_connector, connector),
            _ => msg!(goal_other_connectors, connector, others = quote(&names.join(", "))),
        })
    }

    /// Why no running connector of this type has a task that `fits`; `None` if one has. `absent` is the message if no
    /// stopped worker or connector explains it.
    pub(super) fn why_no_task(
        &self,
        kind: ConnectorType,
        fits: impl Fn(&ConnectTask) -> bool,
        absent: String,
    ) -> Option<String> {
        let Some(worker) = self.workers().next_back() else { return Some(self.no_worker_message()) };
        let tasks = self.workers().flat_map(|worker| &worker.tasks).filter(|task| task.kind == kind && fits(task));
        let problems: Option<Vec<String>> = tasks.map(|task| self.why_not_running(&task.connector)).collect();
        // A connector that is stopped, or has failed while starting, has no task that could fit.
        let mut others = worker.connectors.iter().filter(|row| row.kind == kind);
        problems?.pop().or_else(|| others.find_map(|row| self.why_not_running(&row.name))).or(Some(absent))
    }

    fn why_not_running(&self, connector: &str) -> Option<String> {
        let Some(state) = self.task_state(connector) else { return self.why_no_connector(connector) };
        let tasks = self.connect_tasks(connector);
        match tasks.iter().find_map(|(_, task)| task.error.as_ref().filter(|_| task.state == ConnectState::Failed)) {
            Some(ConnectError { message, cause: Some(cause), .. }) if !message.contains(cause) => {
                let error = quote(&format!("{}: {cause}", message.trim_end_matches([' ', '.', ':'])));
                Some(msg!(goal_task_has_failed, connector, error))
            }
            Some(error) => Some(msg!(goal_task_has_failed, connector, error = quote(&error.message))),
            None => {
                (state != ConnectState::Running).then(|| msg!(goal_task_state, connector, state = state_name(state)))
            }
        }
    }

    fn why_topic_unused(&self, connector: &str, topic: &str) -> Option<String> {
        let tasks = self.connect_tasks(connector);
        let uses_topic = tasks.iter().flat_map(|(_, task)| &task.topics).any(|name| name == topic);
        (!uses_topic).then(|| msg!(goal_connector_other_topic, connector, topic))
    }

    /// Whether the first task failed over. A task that is stopped reports UNASSIGNED, so two RUNNING states in a row
    /// mean that its worker was lost.
    fn was_taken_over(&self, connector: &str) -> bool {
        let key = format!("status-task-{connector}-0");
        let topic = self.workers().find_map(|worker| worker.group.as_ref()?.internal_topics.last());
        let records = topic.and_then(|topic| self.records_of(topic)).unwrap_or_default();
        let statuses = records.iter().filter(|(_, record)| record.key.as_deref() == Some(key.as_bytes()));
        let is_running =
            |value: &[u8]| serde_json::from_slice(value).is_ok_and(|status: Value| status["state"] == "RUNNING");
        let running: Vec<bool> = statuses.map(|(_, record)| record.value.as_deref().is_some_and(is_running)).collect();
        running.windows(2).any(|pair| pair == [true, true])
    }

    fn missing_line(
        &self,
        file: &str,
        at_least: u32,
        target: &str,
        found: Result<Vec<String>, String>,
    ) -> Option<String> {
        let Some(lines) = self.lines_of(file) else { return Some(msg!(measure_no_file, path = file)) };
        if lines.len() < at_least as usize {
            return Some(msg!(goal_too_few_lines, file, count = lines.len(), wanted = at_least));
        }
        let found: std::collections::BTreeSet<String> = match found {
            Ok(found) => found.into_iter().collect(),
            Err(problem) => return Some(problem),
        };
        let line = lines.iter().find(|line| !found.contains(*line))?;
        Some(msg!(goal_line_missing, file, target, line = quote(line)))
    }
}

//! Messages about an incident that asks for its cause: its dashboard, its outcome and its debrief. Code is between backticks.

use super::{CheckOutcome, CheckReport};
use serde::{Deserialize, Serialize};

/// A request about the open incident.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum IncidentRequest {
    /// The learner has stated the cause or was shown it. If the last check found the repair, this ends the incident.
    ResolveIncident,
}

/// An update about the open incident.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum IncidentUpdate {
    /// The correct statements of the variant's cause. The window judges them, because its attempts outlast the lab.
    AcceptedStatements(Vec<String>),
    /// The dashboard has changed.
    Dashboard(Box<Dashboard>),
    /// The incident has ended.
    Debrief(Box<Debrief>),
}

/// How far an incident is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum IncidentOutcome {
    /// The repair or the cause is missing.
    Open,
    /// Both are there, but an application was harmed.
    FixedWithHarm,
    /// Both are there, without harm.
    Solved,
}

impl CheckReport {
    /// The outcome of an incident that asks for its cause. Its last requirement is the one about harm.
    pub fn incident_outcome(&self, is_cause_known: bool) -> IncidentOutcome {
        let mut repair = self.requirements.iter().rev().skip(1).flat_map(|requirement| &requirement.runs);
        if !is_cause_known || !self.is_finished() || repair.any(|outcome| *outcome != CheckOutcome::Passed) {
            IncidentOutcome::Open
        } else if self.is_passed() {
            IncidentOutcome::Solved
        } else {
            IncidentOutcome::FixedWithHarm
        }
    }
}

/// The symptoms of an incident.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct Dashboard {
    /// The plots. The first is the one that the alert watches, if it watches any.
    pub panels: Vec<Panel>,
    /// The teams' applications.
    pub applications: Vec<ApplicationRow>,
    /// When the alert started to fire.
    pub alert_us: Option<u64>,
    /// The wall clock at virtual time 0, in milliseconds since the epoch.
    pub start_ms: i64,
}

/// One plot.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct Panel {
    /// What it shows.
    pub title: String,
    /// The unit of its values; empty for a count.
    pub unit: String,
    /// The current value.
    pub value: i64,
    /// Whether that is above the alert's threshold.
    pub is_firing: bool,
    /// The highest value in each of equally long periods.
    pub values: Vec<i64>,
    /// The start of the first period.
    pub from_us: u64,
    /// The end of the last period.
    pub until_us: u64,
}

/// A team's application.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct ApplicationRow {
    /// Its name.
    pub name: String,
    /// Its team.
    pub team: String,
    /// How it is doing.
    pub status: ApplicationStatus,
}

/// How an application is doing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ApplicationStatus {
    /// None of the others.
    #[default]
    Healthy,
    /// Records have waited long, but their number shrinks in every such partition.
    CatchingUp,
    /// Records have waited long.
    Late,
    /// It has recently missed records, or processed some twice.
    Mismatch,
    /// It has recently failed to produce records.
    Failing,
    /// Its process is not running.
    Down,
}

/// What happened in an incident. It is stored with the last check.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct Debrief {
    /// The cause, in one line.
    pub title: String,
    /// The ID of the lesson about it.
    pub lesson: Option<String>,
    /// What showed the cause when the learner took over.
    pub evidence: Vec<Evidence>,
    /// A sentence about what had nothing to do with the incident.
    pub unrelated: String,
    /// The dashboard a minute after the check, with its first panel only.
    pub dashboard: Dashboard,
    /// When the learner took over.
    pub started_us: u64,
    /// When the check started.
    pub checked_us: u64,
    /// What the learner did, in order.
    pub actions: Vec<ActionRow>,
    /// The harm that the learner caused, in order.
    pub harm: Vec<HarmRow>,
}

/// A command whose output points to the cause.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct Evidence {
    /// What it shows.
    pub text: String,
    /// The command.
    pub command: String,
    /// Lines of its output, each as the text before the telling part, that part, and the rest.
    pub lines: Vec<[String; 3]>,
}

/// One change that the learner made, or consecutive commands that only read.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct ActionRow {
    /// When it started.
    pub at_us: u64,
    /// Whether it may have changed something.
    pub is_change: bool,
    /// The commands, or a sentence about an action that is not a command.
    pub lines: Vec<String>,
}

/// A period in which an application was harmed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct HarmRow {
    /// The application.
    pub application: String,
    /// Its team.
    pub team: String,
    /// The harm in a few words, such as "14 records failed".
    pub text: String,
    /// Its start.
    pub from_us: u64,
    /// Its end.
    pub until_us: u64,
}

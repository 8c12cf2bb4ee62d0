//! The messages that window and worker exchange. New messages are added here, in new groups, because [`Request`], [`Update`]
//! and their groups cannot gain variants.

use super::{
    AttemptRequest, AttemptUpdate, ChallengeRequest, ChallengeUpdate, ClockRequest, ClusterUpdate, CodeRequest,
    CodeUpdate, EditorRequest, EditorUpdate, FilesRequest, FilesUpdate, HistoryRequest, HistoryUpdate, IncidentRequest,
    IncidentUpdate, InputRequest, InspectRequest, InspectUpdate, LessonRequest, LessonUpdate, MomentRequest, Request,
    ResumeRequest, ResumeUpdate, SessionRequest, SessionUpdate, TerminalUpdate, Update, WhyRequest, WhyUpdate, group,
    group::grouped,
};
use crate::DiagramView;
use serde::{Deserialize, Serialize};

grouped! {
    /// A message from the window to the worker.
    #[non_exhaustive]
    pub enum WorkerRequest {
        /// Opening and storing labs.
        Session(SessionRequest),
        /// Typed lines, faults and other input.
        Input(InputRequest),
        /// Play, pause and speed.
        Clock(ClockRequest),
        /// Steps, predictions and goals.
        Lesson(LessonRequest),
        /// Timeline, rewind, what-if runs and share links.
        History(HistoryRequest),
        /// Read-only queries.
        Inspect(InspectRequest),
        /// Directory listings, uploads and downloads.
        Files(FilesRequest),
        /// Source files and Test under faults.
        Code(CodeRequest),
        /// The editor's tabs for other text files.
        Editor(EditorRequest),
        /// Checking the solution of a challenge.
        Challenge(ChallengeRequest),
        /// Which problems can be explained.
        Why(WhyRequest),
        /// Reopening a saved lab.
        Resume(ResumeRequest),
        /// Recovering from the attempts at a step.
        Attempt(AttemptRequest),
        /// Ending an incident.
        Incident(IncidentRequest),
        /// Playing a step's events as moments.
        Moment(MomentRequest),
    }
}

grouped! {
    /// A message from the worker to the window.
    #[non_exhaustive]
    pub enum WorkerUpdate {
        /// Opening and storing labs.
        Session(SessionUpdate),
        /// Terminal output and state.
        Terminal(TerminalUpdate),
        /// The cluster's events and its clock.
        Cluster(ClusterUpdate),
        /// What the diagram draws.
        Diagram(DiagramUpdate),
        /// Steps, predictions and goals.
        Lesson(LessonUpdate),
        /// Timeline, rewind, what-if runs and share links.
        History(HistoryUpdate),
        /// Read-only queries.
        Inspect(InspectUpdate),
        /// Directory listings, uploads and downloads.
        Files(FilesUpdate),
        /// Source files and Test under faults.
        Code(CodeUpdate),
        /// The editor's tabs for other text files.
        Editor(EditorUpdate),
        /// The variant of a challenge, and its check.
        Challenge(ChallengeUpdate),
        /// Which problems can be explained.
        Why(WhyUpdate),
        /// Whether the saved lab matches its lesson's revision.
        Revision(RevisionUpdate),
        /// Reopening a saved lab.
        Resume(ResumeUpdate),
        /// The attempts at a step.
        Attempt(AttemptUpdate),
        /// An incident's dashboard and debrief.
        Incident(IncidentUpdate),
    }
}

/// A new view. The worker sends these in place of [`ClusterUpdate::View`] and [`HistoryUpdate::Beside`].
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum DiagramUpdate {
    /// The view of the run that is shown.
    #[serde(rename = "diagram")]
    Shown(Box<DiagramView>),
    /// The view of the run that it is compared with.
    #[serde(rename = "compared_diagram")]
    Compared(Box<DiagramView>),
}

/// An update about the revision of the open lab's lesson.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum RevisionUpdate {
    /// The lab that has opened was saved with another revision, so its goals and tasks are not checked.
    /// [`SessionRequest::Reset`] archives it and starts the current revision.
    OutdatedLab,
}

impl From<Request> for WorkerRequest {
    fn from(request: Request) -> Self {
        match request {
            Request::Session(request) => request.into(),
            Request::Input(request) => request.into(),
            Request::Clock(request) => request.into(),
            Request::Lesson(request) => request.into(),
            Request::History(request) => request.into(),
            Request::Inspect(request) => request.into(),
            Request::Files(request) => request.into(),
            Request::Code(request) => request.into(),
            Request::Challenge(request) => request.into(),
        }
    }
}

impl From<Update> for WorkerUpdate {
    fn from(update: Update) -> Self {
        match update {
            Update::Cluster(ClusterUpdate::View(view)) => DiagramUpdate::Shown(Box::new((*view).into())).into(),
            Update::History(HistoryUpdate::Beside(view)) => DiagramUpdate::Compared(Box::new((*view).into())).into(),
            Update::Session(update) => update.into(),
            Update::Terminal(update) => update.into(),
            Update::Cluster(update) => update.into(),
            Update::Lesson(update) => update.into(),
            Update::History(update) => update.into(),
            Update::Inspect(update) => update.into(),
            Update::Files(update) => update.into(),
            Update::Code(update) => update.into(),
            Update::Challenge(update) => update.into(),
        }
    }
}

impl WorkerRequest {
    /// The same message as a [`Request`], or `None` if that type has no form of it.
    pub fn into_request(self) -> Option<Request> {
        Some(match self {
            Self::Session(request) => request.into(),
            Self::Input(request) => request.into(),
            Self::Clock(request) => request.into(),
            Self::Lesson(request) => request.into(),
            Self::History(request) => request.into(),
            Self::Inspect(request) => request.into(),
            Self::Files(request) => request.into(),
            Self::Code(request) => request.into(),
            Self::Editor(_) => return None,
            Self::Challenge(request) => request.into(),
            Self::Why(_) | Self::Resume(_) | Self::Attempt(_) | Self::Incident(_) | Self::Moment(_) => return None,
        })
    }
}

impl WorkerUpdate {
    /// The same message as an [`Update`], or `None` if that type has no form of it. A view keeps only [`DiagramView::lab`].
    pub fn into_update(self) -> Option<Update> {
        Some(match self {
            Self::Diagram(DiagramUpdate::Shown(view)) => ClusterUpdate::View(Box::new(view.lab)).into(),
            Self::Diagram(DiagramUpdate::Compared(view)) => HistoryUpdate::Beside(Box::new(view.lab)).into(),
            Self::Session(update) => update.into(),
            Self::Terminal(update) => update.into(),
            Self::Cluster(update) => update.into(),
            Self::Lesson(update) => update.into(),
            Self::History(update) => update.into(),
            Self::Inspect(update) => update.into(),
            Self::Files(update) => update.into(),
            Self::Code(update) => update.into(),
            Self::Editor(_) => return None,
            Self::Challenge(update) => update.into(),
            Self::Why(_) => return None,
            Self::Revision(_) | Self::Resume(_) | Self::Attempt(_) | Self::Incident(_) => return None,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        LabInput, LabView,
        envelope::{decode, encode},
    };

    #[test]
    fn requests_convert_both_ways_and_have_the_same_json() {
        let requests: [Request; 3] = [
            ClockRequest::Speed(5).into(),
            InputRequest::Apply(LabInput::HealAll).into(),
            SessionRequest::Reset.into(),
        ];
        for request in requests {
            let converted = WorkerRequest::from(request.clone());
            assert_eq!(decode::<WorkerRequest>(&encode(&request)).unwrap(), converted);
            assert_eq!(converted.into_request(), Some(request));
        }
    }

    #[test]
    fn views_become_diagram_updates_and_back() {
        let view = || Box::new(LabView { now_us: 7, ..LabView::default() });
        let updates: [(Update, &str); 3] = [
            (ClusterUpdate::View(view()).into(), r#"{"diagram":{"lab":{"now_us":7,"#),
            (HistoryUpdate::Beside(view()).into(), r#"{"compared_diagram":{"lab":{"now_us":7,"#),
            (SessionUpdate::Ready.into(), r#""ready""#),
        ];
        for (update, start) in updates {
            let converted = WorkerUpdate::from(update.clone());
            let json = encode(&converted);
            assert!(json.starts_with(start), "{json}");
            assert_eq!(decode::<WorkerUpdate>(&json).unwrap(), converted);
            assert_eq!(converted.into_update(), Some(update));
        }
    }
}

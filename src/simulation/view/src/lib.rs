//! The messages between window and worker, and read-only views of a lab.
//!
//! Everything here is plain data with no engine types, so that the window can be built without the engine and stored
//! formats can stay frozen.

pub mod batches;
mod clients;
mod cluster;
mod command_detection;
mod compact_json;
pub mod connect;
mod contents;
mod counts;
pub mod envelope;
mod event;
mod fault_test;
mod files;
mod gaps;
mod groups;
mod input;
mod ledger;
mod lesson;
pub mod live;
mod load;
mod manual;
pub mod messages;
pub mod moments;
mod networks;
mod opaque;
mod prediction;
mod programs;
mod run;
pub mod schemas;
pub mod security;
mod services;
pub mod streams;
mod terminal;
mod why;
mod xray;

mod catalog {
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}

pub use clients::{
    ClientCard, ClientKind, MemberRow, PositionRow, ProducerHistory, ProducerPartitionRow, ProducerRow, Series,
};
pub use cluster::{
    BrokerCard, ControllerCard, EventLine, HostFaults, InFlightFrame, LAPTOP, LabView, LinkRow, MAX_CELLS, MAX_STRIPS,
    NodeState, PartitionRow, QuorumRow, RecordCell, ReplicaStrip, SegmentBar, TopicRow, TransactionOutcome, ZnodeRow,
    replicas,
};
pub use command_detection::is_command;
pub use contents::{RunContents, RunFile};
pub use counts::{CountKind, CountRow, CountedRecord, Counts, Reader};
pub use event::{
    Change, ClientEvent, EventKind, Fault, FaultKind, MissedDeadline, PartitionChange, QuorumRole, Reason,
    SecurityEvent, ServiceEvent, StreamsEvent,
};
pub use fault_test::{CodePlace, FailingRun, LineNote, TestProgress, TestReport, Violation};
pub use files::{
    DirectoryEntry, DirectoryListing, FileContent, FileError, MAX_DOWNLOAD_BYTES, MAX_RUN_UPLOAD_BYTES,
    MAX_UPLOAD_BYTES, UploadTarget, join_path,
};
pub use groups::{
    AssignmentSpanRow, GenerationRow, GroupMemberRow, GroupRow, OffsetHistory, OffsetsAt, ShareAcknowledgement,
    ShareDeliveryRow, ShareDeliveryState, SharePartitionRow, ShareRecordRange, UNAVAILABLE,
};
pub use input::{LabInput, LinkAction, NodeAction};
pub use ledger::{LedgerEntryKind, LedgerEntryRow, LedgerEventRow, LedgerPartitionRow, LedgerRow};
pub use lesson::{LessonStatus, Mistake, TaskStatus};
pub use load::Load;
pub use manual::{ManualExample, ManualOption, ManualPage, ManualSection};
pub use networks::{AddressRow, AddressStatus, ClientRoute, ContainerCard, ListenerRow, NetworkView};
pub use opaque::Opaque;
pub use ottla_causes::Diagnosis;
pub use prediction::ClusterState;
pub use programs::{ActorCard, ExitedProgram};
pub use run::{
    Branch, BranchDifference, Comparison, LastReader, PredictionKind, Question, RewindPosition, RunOutcome,
    TimelineEntry, TimelineEvent, Variation,
};
pub use services::{DocumentRow, IndexRow, OrderLedgerCard, OrderLedgerRow, SearchCard};
pub use terminal::{Completions, EditRequest, Running, Severity, TerminalChunk, TerminalStream};
pub use why::{Cause, Explanation, Finding, Symptom};
pub use xray::{ChangeKind, ChangeRow, CommandMark, ExchangeRow, FieldRow, OpenedExchange, OpenedFrame, XrayView};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn typescript_declarations_are_current() {
        type Shared = (ControllerCard, HostFaults, NodeState, Running, TerminalChunk, TestProgress, TestReport);
        type Scenes = (ExitedProgram, connect::ConnectWorker, schemas::SchemasView, security::SecurityView);
        type All = (Shared, RecordCell, Scenes);
        ottla_typescript::assert_current("www/types/view.d.ts", &ottla_typescript::declarations::<All>());
    }
}

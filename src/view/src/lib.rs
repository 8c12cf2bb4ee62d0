//! The messages between window and worker, and read-only views of a lab.
//!
//! Everything here is plain data with no engine types, so that the window can be built without the engine and stored
//! formats can stay frozen.

mod clients;
mod cluster;
mod compat;
pub mod envelope;
mod files;
mod groups;
mod guess;
mod happened;
mod input;
mod lean;
mod ledger;
mod lesson;
mod load;
mod manual;
mod meant;
pub mod messages;
mod networks;
mod run;
mod services;
mod terminal;
mod why;
mod xray;

pub use clients::{
    ClientCard, ClientKind, EndedClient, MemberRow, PositionRow, ProducerRow, Series, WriterPast, WritingRow,
};
pub use cluster::{
    BrokerCard, ControllerCard, EventLine, Fate, Flight, HostFaults, LAPTOP, LabView, LinkRow, MOST_CELLS, MOST_STRIPS,
    NodeState, PartitionRow, QuorumRow, RecordCell, ReplicaStrip, SegmentBar, TopicRow, ZnodeRow, replicas,
};
pub use files::{
    DirectoryEntry, DirectoryListing, FileContent, FileError, MAX_DOWNLOAD_BYTES, MAX_RUN_UPLOAD_BYTES,
    MAX_UPLOAD_BYTES, UploadTarget, join_path,
};
pub use groups::{
    DealtRow, GenerationRow, GroupMemberRow, GroupRow, HoldRow, OffsetsAt, OffsetsPast, SharedPartition, SharedRun,
    SharedState, SharedVerdict, UNAVAILABLE,
};
pub use guess::Seen;
pub use happened::{Change, Deed, Fault, FaultKind, Happened, Missed, PartitionChange, QuorumRole, Reason};
pub use input::{LabInput, LinkAction, NodeAction};
pub use ledger::{LedgerEntryKind, LedgerEntryRow, LedgerEventRow, LedgerPartitionRow, LedgerRow};
pub use lesson::{LessonStatus, Mistake, TaskStatus};
pub use load::Load;
pub use manual::{ManualExample, ManualOption, ManualPage, ManualSection};
pub use meant::is_command;
pub use networks::{AddressRow, AddressStatus, ClientRoute, ContainerCard, ListenerRow, NetworkView};
pub use run::{Bill, Comparison, Guess, LastReader, Moment, OtherRun, Question, Told, Unlike, Variation, Visit};
pub use services::{BookCard, BookRow, DocumentRow, IndexRow, SearchCard};
pub use terminal::{Editing, Offers, Running, Severity, TerminalChunk, TerminalStream};
pub use why::{Cause, Trouble, Why};
pub use xray::{ChangeRow, Changed, CommandMark, ExchangeRow, FieldRow, OpenedExchange, OpenedFrame, XrayView};

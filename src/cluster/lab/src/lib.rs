//! A simulated cluster for one learner, with terminals, faults, a journal and views.
//!
//! The web worker, the native binary, tests and lessons all use this crate. User actions are [`LabInput`]s, which are
//! recorded in the journal. Traffic from real clients and direct calls such as [`Lab::spawn_script`] are not recorded.
//! Views are read-only.
//!
//! The *laptop* is the simulated host that runs the terminals and their programs.
//!
//! The crate has five parts, and each uses only those before it: `machines`, `observers`, `lab`, `queries` and `trials`.

mod lab;
mod machines;
mod observers;
mod queries;
mod trials;

mod messages {
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}

pub use lab::faults::{FaultCommand, FaultTarget};
pub use lab::link::{Link, LinkError};
pub use lab::load;
pub use lab::replay::{ENGINE_VERSION, LabJournal, recorded_hash};
pub use lab::{DiskFiles, Lab, Spawned, journal_contents};
pub use machines::disks::{DISK_BUDGET_BYTES, DiskContents};
pub use machines::docker::DockerError;
pub use machines::networks::ExternalListener;
pub use machines::{Cluster, LabConfig, LabError, NodeKind, version_text};
pub use observers::activity::{
    AcknowledgeType, AcknowledgedRecord, AcquiredRecord, Activity, AssignmentSpan, Behavior, BoundedLog, ClientHistory,
    ClientSetup, Command, Deletion, EmptyFetch, FetchStart, FetchStats, Generation, HttpCall, LastDelivery,
    LoggedDiagnostic, Member, MemberEvent, MemberStep, Members, NodeFault, ObservedRecord, PartitionAt, PartitionStep,
    RecordHistory, Refusal, Sampled, Samples, SegmentDeletion, SegmentDeletionReason, SentRecord, ShareHistory,
    TimestampLookup, TopicCreation, Truncation,
};
pub use observers::delivery::Delivery;
pub use observers::history::{Action, ActionId, InjectedFault, ProgramRun, TypedLine};
pub use observers::ledger::{Acknowledged, FailoverBatch, Ledger};
pub use observers::monitor::{Harm, HarmKind};
pub use observers::{metrics, python_exits::MAX_EDITED_FILES};
pub use ottla_compose::{Inputs as ComposeInputs, reduce as reduce_compose};
pub use ottla_shell::parse_properties;
pub use ottla_shell::{
    Cause, CommandInfo, Document, Documents, Entry, OrderLedger, commands, is_command, lang, manual,
};
pub use ottla_shell::{edited_file, files::resolve as resolve_path};
pub use ottla_shell::{shell::BUILTINS, streams::StreamsMessage};
pub use ottla_text::shell::quoted;
pub use ottla_wire::KafkaVersion;
pub use queries::code::{MAX_EDITED_BYTES, PythonProgram, SourceError, SourceText};
pub use queries::export::{Export, ExportError, ExportedFile, MAX_EXPORTED_BYTES, archive};
pub use queries::health::HealthError;
pub use queries::moments;
pub use queries::security::Security;
pub use queries::views::{LogRecord, LogSegment};
pub use queries::xray::CommandLine;
pub use trials::cluster_spec::{MANAGED_SETTINGS, SpecError, check_spec, config_from_spec};
pub use trials::compose_check::{
    AttemptStep, ChangedLine, CheckedContainer, CheckedListener, ClientAttempt, ComposeFix, ComposeNote,
    ComposeProblem, ComposeReport, ComposeVerdict, ComposeWarning, ListenerPlace, SkippedService, check_compose,
    compose_starts,
};
pub use trials::fault_test;

//! Test under faults: runs a learner's programs with many seeds and faults, and checks delivery guarantees.
//!
//! Every run is an ordinary lab with a journal. It starts from one checkpoint ([`setup`]) and is reseeded. A [`supervisor`]
//! keeps the programs running while the random faults of the seed ([`schedule`]) are injected and healed ([`injector`]), or
//! the [`director`] plays its [`scenario`]. Once the run has drained ([`drain`]), the [`checker`] compares the input with the
//! [`effects`] for the [`verdict`]. The smallest failing run is shrunk by dropping faults ([`runner`]), and explained from the
//! calls that its programs made ([`timeline`]), which may show its [`cause`].

mod cause;
mod checker;
mod cluster_state;
mod conclusion;
mod director;
mod drain;
mod effects;
mod explain;
mod injector;
mod input;
mod report;
mod requirements;
mod run;
mod runner;
mod scenario;
mod schedule;
mod setup;
mod spec;
mod supervisor;
mod timeline;
mod verdict;

pub use cluster_state::{ClusterState, metadata};
pub use conclusion::{Conclusion, missing_record_verdict};
pub use effects::committed_records;
pub use input::{InputRecord, RecordKind, SpecialRecords, TestInput, identify};
pub use runner::{FaultTest, RunResult};
pub use scenario::Scenario;
pub use spec::{Guarantee, StopSignal, TestFault, TestOutput, TestPlan, TestProgram, TestSpec, TestSpecError};

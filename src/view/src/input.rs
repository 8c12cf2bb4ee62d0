//! What a person does to a lab. Serves page, lessons and journals; invariant: plain data with its own shape, no engine type: it
//! stands in journals, whose form is frozen.

use crate::{FileContent, Load};
use serde::{Deserialize, Serialize};

/// Something a person does to a lab. Stands in the journal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum LabInput {
    /// Opens one more terminal.
    OpenTerminal,
    /// Types a line and Enter.
    Type {
        /// Which terminal, from 0.
        terminal: u32,
        /// The line.
        text: String,
    },
    /// Ctrl-C.
    Interrupt {
        /// Which terminal, from 0.
        terminal: u32,
    },
    /// Ctrl-Z.
    Suspend {
        /// Which terminal, from 0.
        terminal: u32,
    },
    /// Ctrl-D.
    EndOfInput {
        /// Which terminal, from 0.
        terminal: u32,
    },
    /// A file that was being edited: its new text, or none if it stays as it is.
    Edited {
        /// The editor's process id.
        pid: u32,
        /// The text.
        text: Option<String>,
    },
    /// Does something to a node.
    Node {
        /// The node's id.
        node: i32,
        /// What.
        action: NodeAction,
    },
    /// Does something to the links between two nodes (or a node and the laptop, id 0), in one direction.
    Link {
        /// From this node; 0 is the laptop.
        from: i32,
        /// To this node; 0 is the laptop.
        to: i32,
        /// What.
        action: LinkAction,
    },
    /// Runs a script in a shell of its own, its output kept apart: how transcripts and lesson checks run commands.
    Run {
        /// The script, as for `bash -c`.
        script: String,
        /// Standard input; closed at once if absent.
        stdin: Option<String>,
    },
    /// Ends a client process.
    KillClient {
        /// Its process id.
        pid: u32,
    },
    /// The machine that runs the lab slept, or its clock was set: all wall clocks jump by so much, and nobody has waited.
    Slept {
        /// Milliseconds; less than zero if the clock was set back.
        ms: i64,
    },
    /// Ends every fault that is in effect: links, disks and clocks are well, paused nodes go on, nodes that are down start.
    HealAll,
    /// Starts a program of the simulator's on the laptop.
    Load(Load),
    /// From now on all random streams are those of another seed: runs with one past get different futures.
    Reseed {
        /// The seed.
        seed: u64,
    },
    /// All nodes lost power and started from what had reached their disks, as after a reload of the page.
    Reopened {
        /// A digest of that: a run that comes to something else here went another way.
        disks: u64,
    },
    /// Every machine brings to its disk what stands in its page cache, as `sync` does.
    Sync,
    /// Nothing: marks how far the run went.
    Mark,
    /// Nothing: the engine that ran this ended on the way here, with these last words.
    Died {
        /// The words.
        words: String,
    },
    /// Writes a file on the terminals' machine, replacing any file at that path.
    Upload {
        /// The path from the root, without a leading slash.
        path: String,
        /// The file's bytes.
        content: FileContent,
    },
}

/// What can be done to a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum NodeAction {
    /// SIGKILL.
    Kill,
    /// SIGTERM: a controlled shutdown.
    Stop,
    /// SIGSTOP.
    Pause,
    /// SIGCONT.
    Resume,
    /// Starts it (again), with power if it had none.
    Start,
    /// The host loses power.
    PowerCut,
    /// Flushes on its host's disk take so many milliseconds longer; 0 ends it.
    SlowDisk(u64),
    /// Not one byte more fits on its host's disk.
    FullDisk,
    /// Its host's disk refuses every write and every flush.
    FailDisk,
    /// Its host's disk is well again: not full, not failing, not slow.
    HealDisk,
    /// Its host's wall clock is off by so many milliseconds, ahead or behind; 0 ends it.
    SkewClock(i64),
}

/// What can be done to a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LinkAction {
    /// Nothing gets through.
    Cut,
    /// Everything gets through again, at normal speed.
    Heal,
    /// Every frame takes longer, by so many milliseconds; 0 ends it.
    Slow(u64),
    /// Of a hundred segments so many are lost, and sent again by TCP after a while; 0 ends it.
    Lossy(u8),
    /// The next so many segments are lost once each.
    LoseNext(u32),
}

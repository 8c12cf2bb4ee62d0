//! The inputs that can be applied to a lab.
//!
//! These types are stored in journals, so their serialized form is frozen and they contain no engine types.

use crate::{FileContent, Load};
use serde::{Deserialize, Serialize};

/// An input to a lab, as recorded in the journal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum LabInput {
    /// Opens another terminal.
    OpenTerminal,
    /// Types a line and presses Enter.
    Type {
        /// The zero-based terminal index.
        terminal: u32,
        /// The line.
        text: String,
    },
    /// Ctrl-C.
    Interrupt {
        /// The zero-based terminal index.
        terminal: u32,
    },
    /// Ctrl-Z.
    Suspend {
        /// The zero-based terminal index.
        terminal: u32,
    },
    /// Ctrl-D.
    EndOfInput {
        /// The zero-based terminal index.
        terminal: u32,
    },
    /// Closes the editor, saving or discarding the changes.
    Edited {
        /// The editor's process id.
        pid: u32,
        /// The file's new contents; `None` leaves it unchanged.
        text: Option<String>,
    },
    /// Applies an action to a node.
    Node {
        /// The node's id.
        node: i32,
        /// The action.
        action: NodeAction,
    },
    /// Applies an action to one direction of the link between two nodes, or between a node and the laptop.
    Link {
        /// The sending node; 0 is the laptop.
        from: i32,
        /// The receiving node; 0 is the laptop.
        to: i32,
        /// The action.
        action: LinkAction,
    },
    /// Runs a script in its own shell and captures its output. Transcripts and lesson checks run commands this way.
    Run {
        /// The script, as for `bash -c`.
        script: String,
        /// Standard input. If absent, it is closed immediately.
        stdin: Option<String>,
    },
    /// Kills a client process.
    KillClient {
        /// Its process id.
        pid: u32,
    },
    /// The real machine slept or its clock was set. All wall clocks jump, but no virtual time passes.
    Slept {
        /// The jump in milliseconds; negative if the clock was set back.
        ms: i64,
    },
    /// Heals all faults: restores links, disks and clocks, resumes paused nodes and starts nodes that are down.
    HealAll,
    /// Starts one of the simulator's workloads on the laptop.
    Load(Load),
    /// Reseeds all random streams, so that runs with the same history can diverge.
    Reseed {
        /// The seed.
        seed: u64,
    },
    /// All nodes lost power and restarted from their disks, as can happen after a page reload.
    Reopened {
        /// A digest of the disks. A replay that computes a different one has diverged.
        disks: u64,
    },
    /// Flushes every host's page cache to disk, like `sync`.
    Sync,
    /// Marks how far the run got. It has no effect.
    Mark,
    /// Records that the engine crashed before reaching this time. It has no effect.
    Died {
        /// The crash message.
        words: String,
    },
    /// Writes a file on the terminals' machine, replacing any file at that path.
    Upload {
        /// The path from the root, without a leading slash.
        path: String,
        /// The file's bytes.
        content: FileContent,
    },
    /// Ends a journal. It has no effect, but a replay that arrives here with another hash has diverged.
    End {
        /// The hash of all events of the recorded run, in hexadecimal.
        history_hash: String,
    },
    /// Starts or ends the concealment of an incident's cause. While it lasts, `fault list` and `fault heal` are refused.
    Conceal(bool),
}

/// An action on a node.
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
    /// Starts or restarts the node, restoring power if necessary.
    Start,
    /// The host loses power.
    PowerCut,
    /// Adds this many milliseconds to each flush on the host's disk; 0 removes the delay.
    SlowDisk(u64),
    /// Fills the host's disk.
    FullDisk,
    /// Makes every write and flush on the host's disk fail.
    FailDisk,
    /// Heals a full, failing or slow disk.
    HealDisk,
    /// Skews the host's wall clock by this many milliseconds, in either direction; 0 removes the skew.
    SkewClock(i64),
}

/// An action on a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LinkAction {
    /// Blocks all traffic.
    Cut,
    /// Restores normal delivery and latency.
    Heal,
    /// Delays every frame by this many milliseconds; 0 removes the delay.
    Slow(u64),
    /// Drops this percentage of segments, which TCP later retransmits; 0 stops the loss.
    Lossy(u8),
    /// Drops each of this many upcoming segments once.
    LoseNext(u32),
}

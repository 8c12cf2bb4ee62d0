//! Messages that carry the user's input and the terminals' output.

use crate::{CommandMark, Editing, LabInput, Offers, Running, TerminalChunk};
use serde::{Deserialize, Serialize};

/// Input from the user.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum InputRequest {
    /// Something a person does to the lab.
    #[serde(rename = "input")]
    Apply(LabInput),
    /// Tab was pressed: what fits?
    Complete {
        /// Which terminal, from 0.
        terminal: u32,
        /// The line up to the cursor.
        before: String,
    },
}

/// An update for the terminals.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TerminalUpdate {
    /// The lab goes on: what its terminals showed when it was left, and what is different.
    Past {
        /// The text.
        terminals: Vec<TerminalChunk>,
        /// Partitions that have another leader than then.
        others: Vec<OtherLeader>,
    },
    /// Text for terminals.
    #[serde(rename = "terminal")]
    Output(Vec<TerminalChunk>),
    /// What runs in each terminal, whenever that changes; `None` where a shell awaits a command.
    Running(Vec<Option<Running>>),
    /// Typed lines that can be looked through.
    Marks(Vec<CommandMark>),
    /// What Tab offers.
    Offers(Offers),
    /// A file is to be edited.
    Edit(Editing),
}

/// A partition that is led by another broker than before.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OtherLeader {
    /// The partition, as `orders-0`.
    pub partition: String,
    /// The broker that led it.
    pub before: i32,
    /// The one that does now, if one does.
    pub now: Option<i32>,
}

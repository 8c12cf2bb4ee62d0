//! Read-only queries about the lab, and their results.

use crate::{OpenedExchange, Trouble, Why, XrayView};
use serde::{Deserialize, Serialize};

/// A query that does not change the lab.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum InspectRequest {
    /// The page shows the records of these partitions, such as `orders-7`: pictures of this lab have them from now on, however many others
    /// there are. At most twelve; each list takes the place of the last one.
    Look(Vec<String>),
    /// Asks what a command did.
    Xray {
        /// The number of the typed line with which it begins.
        line: u64,
    },
    /// Asks for one of its requests and the answer, field by field.
    XrayExchange {
        /// The command's line.
        line: u64,
        /// The request's number within the command.
        number: u32,
    },
    /// Asks why something went wrong.
    Why(Trouble),
    /// Asks for what was typed as a bash script.
    Script {
        /// In which terminal, from 0; `None`: in all of them.
        terminal: Option<u32>,
    },
    /// Asks for the run as a file.
    DownloadJournal,
    /// A query of the console.
    Console {
        /// Matches the response to the query.
        id: u32,
        /// JSON that only the console and the lab read.
        query: String,
    },
}

/// The result of an [`InspectRequest`].
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum InspectUpdate {
    /// What a command did; `None` if that is not kept.
    Xray {
        /// Its line.
        line: u64,
        /// What it did.
        view: Option<Box<XrayView>>,
    },
    /// A request and its answer, field by field.
    XrayExchange(Box<OpenedExchange>),
    /// Why that went wrong which was asked about last; `None` if that is not known.
    Why(Option<Box<Why>>),
    /// What was typed as a bash script.
    Script {
        /// Of which terminal; `None`: of all.
        terminal: Option<u32>,
        /// The script.
        text: String,
    },
    /// The run as text.
    Journal(String),
    /// The response to a query of the console.
    Console {
        /// The query's id.
        id: u32,
        /// JSON, or `None` while no lab is open.
        response: Option<String>,
    },
}

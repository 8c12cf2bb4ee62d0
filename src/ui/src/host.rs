//! The messages between the UI and the window program that hosts it.
//!
//! Components never access the worker or the tab lock directly, so they can be rendered without either.

#[allow(deprecated)]
pub use crate::compat::{HostEvent, HostRequest};
use crate::protocol::{Request, Update};

/// An event from the host to the UI.
#[derive(Clone, Debug, PartialEq)]
pub enum WindowEvent {
    /// A message from the engine.
    Engine(Box<Update>),
    /// The engine crashed.
    Died {
        /// The crash message.
        words: String,
        /// Whether a new engine is reopening the lab. If not, no lab opens until the user asks.
        restarting: bool,
        /// The journal up to the crash, if a lab was open.
        run: Option<String>,
    },
    /// The result of fetching a lesson's text.
    Text {
        /// The lesson's id.
        lesson: String,
        /// The text as JSON; `None` if the fetch failed.
        text: Option<String>,
    },
    /// The browser will delete the site's data after seven days without a visit.
    ForgetsSoon,
    /// A newer build of the site is ready.
    Newer,
    /// Reports which tab owns the saved lab.
    Storage {
        /// Whether this tab owns it.
        owned: bool,
    },
}

/// A request from the UI to the host.
#[derive(Clone, Debug, PartialEq)]
pub enum WindowRequest {
    /// Opens a lesson (`None` for the sandbox) once ownership of the saved lab is known. This is the first request.
    Open {
        /// The lesson's id.
        lesson: Option<String>,
    },
    /// Fetches the text of a lesson.
    Text {
        /// The lesson's id.
        lesson: String,
    },
    /// Forwards a message to the engine.
    Engine(Request),
    /// Opens a lab from a file.
    OpenFile(web_sys::File),
    /// Takes over the saved lab from another tab and opens it here.
    TakeOver,
    /// Restarts the engine after automatic restarts have stopped.
    Restart,
    /// Saves the lab and reloads the page with the newer build.
    Renew,
}

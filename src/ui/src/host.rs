//! What travels between the page's components and the window that hosts them. Serves the root package; invariant: the
//! components touch no worker and no lock themselves, so that they can be shown without either.

#[allow(deprecated)]
pub use crate::compat::{HostEvent, HostRequest};
use crate::protocol::{Request, Update};

/// From the window to the components.
#[derive(Clone, Debug, PartialEq)]
pub enum WindowEvent {
    /// The engine said something.
    Engine(Box<Update>),
    /// The engine died; these are its last words.
    Died {
        /// The words.
        words: String,
        /// Another one was started in its place; otherwise none opens a lab before it is asked to.
        restarting: bool,
        /// What led to it, as a journal, if it had opened a lab.
        run: Option<String>,
    },
    /// A lesson's text, as JSON; nothing if it can't be had.
    Text {
        /// The lesson's id.
        lesson: String,
        /// The text.
        text: Option<String>,
    },
    /// The browser deletes what the page keeps after seven days without a visit.
    ForgetsSoon,
    /// The site has a newer build, which is ready.
    Newer,
    /// Whether this tab owns the kept lab.
    Storage {
        /// It does.
        owned: bool,
    },
}

/// From the components to the window.
#[derive(Clone, Debug, PartialEq)]
pub enum WindowRequest {
    /// Opens a lesson (`None`: the sandbox) as soon as it is known whether this tab owns the kept lab. The first request.
    Open {
        /// The lesson's id.
        lesson: Option<String>,
    },
    /// Fetches the text of a lesson.
    Text {
        /// The lesson's id.
        lesson: String,
    },
    /// Passes a message on.
    Engine(Request),
    /// Opens the lab in a file.
    OpenFile(web_sys::File),
    /// Takes the kept lab from the tab that owns it and opens it here.
    TakeOver,
    /// Starts the engine again after it was given up.
    Restart,
    /// Reloads the page with the newer build, once the lab is kept.
    Renew,
}

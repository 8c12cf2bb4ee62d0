//! Deprecated names, for code that was written against earlier releases.
#![allow(deprecated, missing_docs, reason = "the replacements are documented")]

use crate::{
    Page,
    host::{WindowEvent, WindowRequest},
    protocol::{FromEngine, ToEngine},
};
use web_sys::Element;

#[deprecated(note = "use `WindowEvent`")]
#[derive(Clone, Debug, PartialEq)]
pub enum HostEvent {
    Engine(Box<FromEngine>),
    Died { words: String, restarting: bool, run: Option<String> },
    Text { lesson: String, text: Option<String> },
    ForgetsSoon,
    Newer,
    Storage { owned: bool },
}

#[deprecated(note = "use `WindowRequest`")]
#[derive(Clone, Debug, PartialEq)]
pub enum HostRequest {
    Open { lesson: Option<String> },
    Text { lesson: String },
    Engine(ToEngine),
    OpenFile(web_sys::File),
    TakeOver,
    Restart,
    Renew,
}

impl Page {
    /// Like [`Page::start`]. Requests that [`HostRequest`] cannot express are dropped.
    #[deprecated(note = "use `Page::start`")]
    pub fn mount(root: Element, host: impl Fn(HostRequest) + 'static) -> Self {
        Self::start(root, move |request| host_request(request).into_iter().for_each(&host))
    }

    /// Like [`Page::notify`].
    #[deprecated(note = "use `Page::notify`")]
    pub fn tell(&self, event: HostEvent) {
        self.notify(match event {
            HostEvent::Engine(message) => WindowEvent::Engine(Box::new((&*message).into())),
            HostEvent::Died { words, restarting, run } => WindowEvent::Died { words, restarting, run },
            HostEvent::Text { lesson, text } => WindowEvent::Text { lesson, text },
            HostEvent::ForgetsSoon => WindowEvent::ForgetsSoon,
            HostEvent::Newer => WindowEvent::Newer,
            HostEvent::Storage { owned } => WindowEvent::Storage { owned },
        });
    }
}

fn host_request(request: WindowRequest) -> Option<HostRequest> {
    Some(match request {
        WindowRequest::Open { lesson } => HostRequest::Open { lesson },
        WindowRequest::Text { lesson } => HostRequest::Text { lesson },
        WindowRequest::Engine(request) => HostRequest::Engine(ToEngine::from_grouped(&request)?),
        WindowRequest::OpenFile(file) => HostRequest::OpenFile(file),
        WindowRequest::TakeOver => HostRequest::TakeOver,
        WindowRequest::Restart => HostRequest::Restart,
        WindowRequest::Renew => HostRequest::Renew,
        WindowRequest::ReportChallenge(_) => return None,
    })
}

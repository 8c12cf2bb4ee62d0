//! Enforces [`Requirement`]s, for both brokers and controllers. A server without an authorizer does not use this module.
//!
//! Authorization runs before the handler. It can reject the whole request, or remove the unauthorized items from it. The errors
//! for those items are added to the handler's response.

pub mod admin;
mod check;
mod errors;
mod screening;

pub use check::Check;
pub use errors::{authorization_error, error_response};
pub use screening::{Screening, refuse_items, request_resources, whole_request_error};

use crate::MetadataImage;
use check::Outcome;
use ottla_fact::{Fact, LogLine};
use ottla_security::{
    Denial, KafkaPrincipal,
    acl::Authorizer,
    authorization::{Requirement, Server},
};
use ottla_wire::KafkaVersion;
use ottla_world::{ConnectionId, Context, Time};
use std::collections::{BTreeMap, VecDeque};

/// How long a reported denial suppresses its repeats.
const REPEAT_MS: u64 = 10_000;
/// The maximum number of reports of the same denial within [`REPEAT_MS`], across connections and forwarded requests.
const MAX_REPEATS: usize = 8;
/// The maximum number of denials reported within [`REPEAT_MS`].
const MAX_RECENT: usize = 256;

/// The sender and the API of a request (`AuthorizableRequestContext`).
#[derive(Clone, Debug)]
pub struct Caller {
    /// The connection on which the request arrived.
    pub connection: ConnectionId,
    /// The client's principal, or `None` on a `PLAINTEXT` listener.
    pub principal: Option<KafkaPrincipal>,
    /// Whether the request came in an Envelope.
    pub is_forwarded: bool,
    /// The request's API key.
    pub api_key: i16,
}

/// A server's authorizer, and the denials that it has reported recently.
#[derive(Clone, Debug)]
pub struct Authorization {
    authorizer: Authorizer,
    server: Server,
    anonymous: KafkaPrincipal,
    recent: VecDeque<(Time, Denial)>,
}

impl Authorization {
    /// Creates the authorizer that the settings name, if any. If they are invalid, exits the process and returns `None`.
    pub fn start(cx: &mut Context<'_>, server: Server, settings: &BTreeMap<String, String>) -> Option<Authorization> {
        let version = match server {
            Server::Broker(version) => version,
            Server::Controller => KafkaVersion::V4_3,
        };
        match Authorizer::from_settings(version, &|key| settings.get(key).map(String::as_str)) {
            Ok(authorizer) => {
                let (anonymous, recent) = (KafkaPrincipal::anonymous(), VecDeque::new());
                Some(Authorization { authorizer: authorizer?, server, anonymous, recent })
            }
            Err(error) => {
                cx.note(Fact::Fatal(format!("Exiting Kafka due to fatal exception: {error}\n{}", error.hint())));
                cx.exit(1);
                None
            }
        }
    }

    /// The authorizer.
    pub fn authorizer(&self) -> &Authorizer {
        &self.authorizer
    }

    /// Creates a [`Check`] whose denials are not logged or reported. Returns `None` if the API has no [`Requirement`].
    pub fn unreported_check<'a>(&'a self, image: &'a MetadataImage, caller: &'a Caller) -> Option<Check<'a>> {
        Some(Check {
            authorizer: &self.authorizer,
            server: self.server,
            image,
            caller,
            principal: caller.principal.as_ref().unwrap_or(&self.anonymous),
            requirement: Requirement::of(self.server, caller.api_key)?,
            denials: Vec::new(),
        })
    }

    /// Runs `decide` with a [`Check`], then logs and reports the denials. Returns `None` if the API has no [`Requirement`].
    pub fn check<T>(
        &mut self,
        cx: &mut Context<'_>,
        image: &MetadataImage,
        caller: &Caller,
        decide: impl FnOnce(&mut Check<'_>) -> T,
    ) -> Option<T> {
        let mut check = self.unreported_check(image, caller)?;
        let result = decide(&mut check);
        for (denial, outcome) in check.denials {
            self.report(cx, denial, outcome);
        }
        Some(result)
    }

    fn report(&mut self, cx: &mut Context<'_>, denial: Denial, outcome: Outcome) {
        if outcome != Outcome::RefusedWithoutLog {
            cx.log(LogLine::info("kafka.authorizer.logger", denial.to_string()));
        }
        let now = cx.now();
        while self.recent.front().is_some_and(|(at, _)| now.millis_since(*at) >= REPEAT_MS) {
            self.recent.pop_front();
        }
        let is_same = |other: &&Denial| other.api_key == denial.api_key && other.access() == denial.access();
        let same = || self.recent.iter().map(|(_, other)| other).filter(is_same);
        let is_repeat = !denial.is_forwarded && same().any(|other| other.connection == denial.connection);
        if outcome != Outcome::Hidden && !is_repeat && same().count() < MAX_REPEATS && self.recent.len() < MAX_RECENT {
            self.recent.push_back((now, denial.clone()));
            cx.note(denial);
        }
    }
}

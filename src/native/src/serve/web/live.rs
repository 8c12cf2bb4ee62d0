//! The live page: the site's diagram, drawn from this server's cluster.

use super::{JSON, Reply, Shared, refusal, text};
use crate::{
    messages::msg,
    page::{self, embedded},
    serve::clock,
};
use axum::{
    Router,
    extract::{Request, State},
    http::{StatusCode, Uri},
    response::{IntoResponse as _, Response},
};
use ottla_lab::Lab;
use ottla_localhost::site;
use ottla_view::{
    LabInput,
    envelope::encode,
    live::{LiveFault, LivePoll},
};
use std::{
    path::PathBuf,
    time::{Duration, Instant},
};
use tokio::sync::Mutex;
use tower::ServiceExt as _;

const PAGE: &str = "/live.html";
/// The delay before the next poll, as a multiple of the last poll's duration. However many pages are open, they get about 3% of
/// the event loop's time.
const POLL_DELAY_FACTOR: u32 = 30;
/// Limits the delay, because a poll can seem slow if the process was suspended.
const MAX_POLL_DELAY: Duration = Duration::from_secs(5);

/// The live page's files and its share of the event loop.
pub(crate) struct LivePage {
    /// The files of `--site`, or else those of the embedded site, if there is one.
    site: Option<Router>,
    server: String,
    next_poll: Mutex<Instant>,
}

impl LivePage {
    /// Uses the site in `folder`, or else the embedded one.
    ///
    /// # Errors
    /// The folder has no built site.
    pub(crate) fn new(folder: Option<PathBuf>) -> Result<LivePage, String> {
        if let Some(folder) = folder.as_ref().filter(|folder| !folder.join(&PAGE[1..]).is_file()) {
            return Err(msg!(cli_serve_no_site, folder = folder.display()));
        }
        let embedded = || (!page::FILES.is_empty()).then(|| embedded::router(page::FILES));
        let site = folder.as_deref().map(site::folder).or_else(embedded);
        Ok(LivePage { site, server: clock::random_seed().to_string(), next_poll: Mutex::new(Instant::now()) })
    }

    pub(crate) fn has_site(&self) -> bool {
        self.site.is_some()
    }

    /// Responds with a file of the site.
    pub(super) async fn file(&self, request: Request) -> Response {
        match self.site.clone() {
            Some(site) => site.oneshot(request).await.into_response(),
            None => refusal(StatusCode::NOT_FOUND, msg!(cli_serve_live_missing)),
        }
    }
}

pub(super) async fn page(State(web): Shared, mut request: Request) -> Response {
    *request.uri_mut() = Uri::from_static(PAGE);
    web.live.file(request).await
}

/// Only the view is built on the event loop. Encoding and sending it are left to the web server's thread.
pub(super) async fn poll(State(web): Shared, body: String) -> Reply {
    let poll: LivePoll = serde_json::from_str(&body).map_err(|_| StatusCode::BAD_REQUEST)?;
    let mut next_poll = web.live.next_poll.lock().await;
    tokio::time::sleep_until((*next_poll).into()).await;
    let timed_state = move |lab: &mut Lab| {
        let start = Instant::now();
        (lab.live_state(&poll), start.elapsed())
    };
    let (mut state, took) = web.lab.call(timed_state).await?;
    *next_poll = Instant::now() + MAX_POLL_DELAY.min(took * POLL_DELAY_FACTOR);
    drop(next_poll);
    state.server.clone_from(&web.live.server);
    Ok(text(JSON, encode(&state)))
}

pub(super) async fn inject(State(web): Shared, body: String) -> Reply {
    let fault = serde_json::from_str(&body).map_err(|_| StatusCode::BAD_REQUEST)?;
    let reply = web.lab.call(move |lab| apply(lab, fault)).await?.ok_or(StatusCode::BAD_REQUEST)?;
    Ok(text(JSON, encode(&reply)))
}

fn apply(lab: &mut Lab, fault: LiveFault) -> Option<Result<String, String>> {
    use LabInput::{HealAll, KillClient, Link, Node};
    match fault {
        LiveFault::Line(line) => {
            // There is no shell, so what it would expand is ordinary text.
            let (words, rest) = ottla_text::shell::words(&line);
            let words = words.iter().map(String::as_str).chain(rest.split_whitespace());
            Some(lab.fault(&Vec::from_iter(words.skip_while(|word| *word == "fault"))))
        }
        LiveFault::Input(input @ (Node { .. } | Link { .. } | KillClient { .. } | HealAll)) => {
            lab.apply(&input);
            Some(Ok(String::new()))
        }
        _ => None,
    }
}

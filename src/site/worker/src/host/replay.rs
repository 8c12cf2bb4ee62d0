//! Replays a stored run in time slices, so that the page can show the progress and the user can skip the rest.

use super::{Shared, memory_bytes, now_ms, python};
use crate::engine::{Engine, Reopening};
use gloo_timers::future::TimeoutFuture;
use ottla_view::messages::SessionUpdate;

/// The page shows nothing about a replay that ends within this many milliseconds.
const FIRST_SLICE_MS: f64 = 700.0;
const SLICE_MS: f64 = 150.0;

/// Replays the run and returns its engine. Returns `None` if the replay needs Python, which has not arrived, or if
/// another lab has been requested.
pub(super) async fn run(shared: &Shared, mut reopening: Reopening<'_>) -> Option<Result<Engine, String>> {
    shared.borrow_mut().skips_replay = false;
    let (mut deadline_ms, mut used_bytes) = (now_ms() + FIRST_SLICE_MS, memory_bytes());
    while !python::without_download(|| reopening.run(&mut || now_ms() > deadline_ms))? {
        if memory_bytes() > used_bytes {
            used_bytes = memory_bytes();
            reopening.on_memory_growth(used_bytes);
        }
        shared.borrow().port.post(&SessionUpdate::Replaying(reopening.thousandths()).into());
        TimeoutFuture::new(0).await;
        if shared.borrow().next.is_some() {
            return None;
        }
        if shared.borrow().skips_replay {
            break;
        }
        deadline_ms = now_ms() + SLICE_MS;
    }
    python::without_download(|| reopening.finish())
}

//! Links the site's two programs, so that `tests/` can test them together.
//!
//! `ottla-window` runs in the window and `ottla-worker` hosts the engine. Neither depends on the other; both depend on
//! `ottla-view`.

pub use ottla_view::envelope as message;
#[cfg(target_arch = "wasm32")]
pub use ottla_window::{client, page, visibility};
pub use ottla_window::{failures, last_run};
pub use ottla_worker::{engine, store};
#[cfg(target_arch = "wasm32")]
pub use ottla_worker::{host, port as worker, tab_lock};

//! Combines all suites into one test binary to save link time. Each can also run alone, for example with `--test recorded`.

#![allow(clippy::duplicate_mod, reason = "several suites include the common module")]

#[path = "quorum.rs"]
mod quorum;
#[path = "recorded.rs"]
mod recorded;
#[path = "sessions.rs"]
mod sessions;

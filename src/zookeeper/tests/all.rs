//! Combines all suites into one test binary to save link time. Each can also run alone, for example with `--test recorded`.

#![allow(clippy::duplicate_mod, reason = "each suite brings what it shares with others")]

#[path = "quorum.rs"]
mod quorum;
#[path = "recorded.rs"]
mod recorded;
#[path = "sessions.rs"]
mod sessions;

//! All suites of this folder as one program, which is linked once; each runs alone by its own name: `--test last_run`.

#[path = "deprecated_names.rs"]
mod deprecated_names;
#[path = "last_run.rs"]
mod last_run;
#[path = "links.rs"]
mod links;
#[path = "replay.rs"]
mod replay;
#[path = "stored.rs"]
mod stored;
#[path = "stored_2.rs"]
mod stored_2;

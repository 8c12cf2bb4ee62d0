//! All test suites in this folder as one binary, so that they are linked once. `cargo test NAME::` runs one of them.

#[path = "scale.rs"]
mod scale;
#[path = "table.rs"]
mod table;
#[path = "tools.rs"]
mod tools;

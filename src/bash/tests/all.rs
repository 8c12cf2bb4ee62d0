//! Links all suites in this folder into one test binary. Run one alone by name: `--test table`.

#[path = "table.rs"]
mod table;
#[path = "tools.rs"]
mod tools;

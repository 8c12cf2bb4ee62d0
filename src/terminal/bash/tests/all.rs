//! Links all test suites in this directory into one binary. To run a single suite, name it, as in `--test table`.

#[path = "table.rs"]
mod table;
#[path = "tools.rs"]
mod tools;

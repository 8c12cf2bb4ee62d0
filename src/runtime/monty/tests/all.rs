//! All suites of this folder as one program.

mod session;

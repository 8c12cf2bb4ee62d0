//! The limits on a program. docs/reference/python.md states the same values.

/// The size of a source file, in bytes.
pub(crate) const MAX_SOURCE: usize = 128 * 1024;
/// How deeply statements and expressions may nest. Each operator of a chain such as `a + b + c` is a level.
pub(crate) const MAX_NESTING: usize = 100;
/// The depth of the call stack, including the runtime's own frames.
pub(crate) const MAX_RECURSION: usize = 1000;
/// The bytecode instructions between two calls to the engine.
pub(crate) const MAX_INSTRUCTIONS: u64 = 20_000_000;
/// The memory of a running program, in bytes.
pub const MAX_MEMORY: usize = 32 * 1024 * 1024;
/// The output between two calls to the engine, in bytes.
pub(crate) const MAX_OUTPUT: usize = 1024 * 1024;
/// The size of the arguments of one call to the engine, in bytes.
pub(crate) const MAX_CALL_SIZE: usize = 16 * 1024 * 1024;

/// A limit that ends a running program.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Limit {
    Instructions,
    Memory,
    Output,
}

impl Limit {
    /// What happened, for the user.
    pub(crate) fn message(self) -> String {
        match self {
            Self::Instructions => format!(
                "the program ran {} million instructions without waiting (the limit). Check for an endless loop.",
                MAX_INSTRUCTIONS / 1_000_000
            ),
            Self::Memory => format!("the program needs more than {} MiB of memory (the limit).", MAX_MEMORY >> 20),
            Self::Output => format!(
                "the program printed more than {} MiB without waiting (the limit). Check for an endless loop.",
                MAX_OUTPUT >> 20
            ),
        }
    }
}

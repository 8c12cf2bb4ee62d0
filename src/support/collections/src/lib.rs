//! An ordered map, an ordered set and a sort, with the order and the complexity of the standard ones.
//!
//! The compiler copies about 7 KB of `BTreeMap` and 5 KB of `slice::sort` for each type that they are used with, and the engine has
//! hundreds. Here the algorithms work on indices, so all types share one copy of everything but the search loop.
//!
//! Use them for private data. Public items keep the standard types.

pub mod map;
pub mod set;
mod sort;
mod tree;

pub use map::OrderedMap;
pub use set::OrderedSet;
pub use sort::StableSort;

#[cfg(test)]
mod tests;

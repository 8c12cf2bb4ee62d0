//! Deprecated aliases for public items that were renamed.

/// The former name of [`Candidates`](crate::complete::Candidates).
#[deprecated(note = "renamed to `Candidates`")]
pub type Known<'a> = crate::complete::Candidates<'a>;

/// The former name of [`Completions`](crate::complete::Completions).
#[deprecated(note = "renamed to `Completions`")]
pub type Offers = crate::complete::Completions;

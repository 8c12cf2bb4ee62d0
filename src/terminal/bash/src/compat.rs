//! Deprecated aliases for public items that were renamed.

/// The former name of [`CaseTerminator`](crate::lang::CaseTerminator).
#[deprecated(note = "renamed to `CaseTerminator`")]
pub type After = crate::lang::CaseTerminator;

/// The former name of [`Evaluation`](crate::lang::Evaluation).
#[deprecated(note = "renamed to `Evaluation`")]
pub type Sum = crate::lang::Evaluation;

/// The former name of [`ReplaceMode`](crate::lang::ReplaceMode).
#[deprecated(note = "renamed to `ReplaceMode`")]
pub type Place = crate::lang::ReplaceMode;

//! Deprecated aliases for public items that were renamed.

/// The former name of [`AutoPause`](crate::AutoPause).
#[deprecated(note = "renamed to `AutoPause`")]
pub type Patience = crate::AutoPause;

/// The former name of [`WrongSolution`](crate::WrongSolution).
#[deprecated(note = "renamed to `WrongSolution`")]
pub type Wrong = crate::WrongSolution;

impl<'a> crate::Facts<'a> {
    /// The former name of [`Facts::from_lab`](crate::Facts::from_lab()).
    #[deprecated(note = "renamed to `Facts::from_lab`")]
    pub fn of(lab: &'a ottla_lab::Lab) -> crate::Facts<'a> {
        Self::from_lab(lab)
    }
}

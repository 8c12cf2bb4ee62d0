//! Deprecated aliases for public items that were renamed.

impl<'a> crate::Clients<'a> {
    /// The former name of [`Clients::has_clients`](crate::Clients::has_clients()).
    #[deprecated(note = "renamed to `Clients::has_clients`")]
    pub fn are_there(&self) -> bool {
        self.has_clients()
    }
}

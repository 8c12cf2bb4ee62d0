//! Deprecated aliases for public items that were renamed.

/// The former name of [`ResultMap`](crate::ResultMap).
#[deprecated(note = "renamed to `ResultMap`")]
pub type Each<K, V> = crate::ResultMap<K, V>;

impl crate::JavaError {
    /// The former name of [`JavaError::from_error_code`](crate::JavaError::from_error_code()).
    #[deprecated(note = "renamed to `JavaError::from_error_code`")]
    pub fn of(code: ottla_wire::ErrorCode, message: Option<&str>) -> crate::JavaError {
        Self::from_error_code(code, message)
    }
}

impl crate::Producer {
    /// The former name of [`Producer::has_used_stale_leader`](crate::Producer::has_used_stale_leader()).
    #[deprecated(note = "renamed to `Producer::has_used_stale_leader`")]
    pub fn went_back(&self) -> bool {
        self.has_used_stale_leader()
    }
}

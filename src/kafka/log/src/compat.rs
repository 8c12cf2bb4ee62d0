//! Deprecated aliases for public items that were renamed.

impl crate::PartitionLog {
    /// The former name of [`PartitionLog::take_files_to_delete`](crate::PartitionLog::take_files_to_delete()).
    #[deprecated(note = "renamed to `PartitionLog::take_files_to_delete`")]
    pub fn take_doomed(&mut self) -> Vec<String> {
        self.take_files_to_delete()
    }

    /// The former name of [`PartitionLog::has_files_to_delete`](crate::PartitionLog::has_files_to_delete()).
    #[deprecated(note = "renamed to `PartitionLog::has_files_to_delete`")]
    #[must_use]
    pub fn has_doomed(&self) -> bool {
        self.has_files_to_delete()
    }
}

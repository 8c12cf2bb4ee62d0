//! What a processor does with its records. Serves the loop; invariant: a job only turns records into requests and answers into words.

use crate::{
    apps::{
        app::AppInfo,
        http::{Address, Failure, Request, Response},
    },
    java::Parsed,
};
use ottla_client::ConsumerRecord;
use std::fmt::Debug;

/// The work of one kind of processor.
pub trait Job: Clone + Debug + 'static {
    /// The main class.
    const CLASS: &'static str;
    /// How it is called.
    const ABOUT: &'static AppInfo;
    /// How many records one request may be for.
    const MAX_RECORDS: usize;
    /// Reads its own options, and where its service listens.
    ///
    /// # Errors
    /// What is wrong with them.
    fn read(parsed: &Parsed) -> Result<(Self, Address), String>;
    /// Whether a record is what it is for.
    ///
    /// # Errors
    /// Why not.
    fn check(&self, record: &ConsumerRecord) -> Result<(), String>;
    /// The request that has the effect of these records, which are all of the right kind.
    fn request(&self, records: &[ConsumerRecord]) -> Request;
    /// What to say when it was answered, a line each.
    ///
    /// # Errors
    /// The service refused.
    fn report(&self, records: &[ConsumerRecord], response: &Response) -> Result<Vec<String>, String>;
    /// What to say when there is no answer.
    fn no_answer(address: &Address, failure: Failure) -> String;
}

/// Where a record stands, as `orders-0@3`.
pub(super) fn place(record: &ConsumerRecord) -> String {
    format!("{}-{}@{}", record.topic, record.partition, record.offset)
}

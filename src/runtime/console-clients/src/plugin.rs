//! Line readers and message formatters that other crates add to the class path of the console producer and consumer.
//!
//! Where Java would block on a service, a method returns `Poll::Pending`, and the tool repeats the call after the next input.

use ottla_client::{ConsumerRecord, JavaError, ProducerRecord};
use ottla_java::Tool;
use ottla_world::{Context, Input, Time};
use std::{collections::BTreeMap, fmt::Debug, task::Poll};

type Configure<P> = fn(&mut Tool<'_, '_>, &BTreeMap<String, String>) -> Result<P, JavaError>;

/// A class that `--line-reader` or `--formatter` may name.
#[derive(Clone, Debug)]
pub struct PluginClass<P> {
    /// The fully qualified name.
    pub name: &'static str,
    /// Creates an instance from the reader's or formatter's properties.
    pub configure: Configure<P>,
}

/// Serializes the keys and values that the console producer reads as text. The tool then prints no prompt.
pub trait RecordReader: Debug {
    /// Finishes the configuration. The tool reads no line until this succeeds.
    fn prepare(&mut self, tool: &mut Tool<'_, '_>) -> Poll<Result<(), JavaError>>;
    /// Returns the record to send for a line that has been split into headers, key and value.
    fn serialize(&mut self, cx: &mut Context<'_>, line: &ProducerRecord) -> Poll<Result<ProducerRecord, JavaError>>;
    /// Handles a process input.
    fn handle(&mut self, cx: &mut Context<'_>, input: &Input);
    /// The next wakeup time.
    fn next_wakeup(&self) -> Option<Time>;
    /// Clones the reader.
    fn boxed_clone(&self) -> Box<dyn RecordReader>;
}

/// Prints the console consumer's records.
pub trait MessageFormatter: Debug {
    /// Writes a record to `out`, which the tool prints unless the result is pending.
    fn write(
        &mut self,
        cx: &mut Context<'_>,
        record: &ConsumerRecord,
        out: &mut Vec<u8>,
    ) -> Poll<Result<(), JavaError>>;
    /// Handles a process input.
    fn handle(&mut self, cx: &mut Context<'_>, input: &Input);
    /// The next wakeup time.
    fn next_wakeup(&self) -> Option<Time>;
    /// Clones the formatter.
    fn boxed_clone(&self) -> Box<dyn MessageFormatter>;
}

impl Clone for Box<dyn RecordReader> {
    fn clone(&self) -> Self {
        self.boxed_clone()
    }
}

impl Clone for Box<dyn MessageFormatter> {
    fn clone(&self) -> Self {
        self.boxed_clone()
    }
}

/// The class of a line reader.
pub type ReaderClass = PluginClass<Box<dyn RecordReader>>;
/// The class of a message formatter.
pub type FormatterClass = PluginClass<Box<dyn MessageFormatter>>;

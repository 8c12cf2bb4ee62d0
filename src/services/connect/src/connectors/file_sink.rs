//! `FileStreamSink`: appends the value of each record to a file or to standard output.

use super::{ConnectorPlugin, Put, SinkTask, Task};
use crate::{errors::connect_exception, files, messages::msg};
use ottla_client::JavaError;
use ottla_connect_data::{ConfigDef, ConfigKey, ConfigType, ConnectRecord, Importance};
use ottla_java::Tool;
use ottla_view::connect::{ConnectorType, ExternalKind, ExternalSystem};
use std::{mem, task::Poll};

pub(super) const PLUGIN: ConnectorPlugin = ConnectorPlugin {
    class: "org.apache.kafka.connect.file.FileStreamSinkConnector",
    kind: ConnectorType::Sink,
    definition,
    check_offset: |_, _| Ok(()),
    task: |config| Task::Sink(Box::new(FileSink { path: config.text("file").to_owned(), lines: String::new() })),
};

fn definition() -> ConfigDef {
    let doc = "Destination filename. If not specified, the standard output will be used";
    ConfigDef::new(vec![ConfigKey::optional("file", ConfigType::String, None, Importance::High, doc)])
}

#[derive(Clone)]
struct FileSink {
    /// Empty for standard output.
    path: String,
    lines: String,
}

impl SinkTask for FileSink {
    fn start(&mut self, tool: &mut Tool<'_, '_>) -> Result<(), JavaError> {
        if self.path.is_empty() {
            return Ok(());
        }
        files::append(tool, &self.path, b"").map_err(|error| {
            let message = format!("Couldn't find or create file '{}' for FileStreamSinkTask", self.path);
            connect_exception(message).caused_by(error)
        })
    }

    fn put(&mut self, record: &ConnectRecord) -> Result<Put<'_>, JavaError> {
        let start = self.lines.len();
        self.lines += &record.value.value.to_string();
        self.lines.push('\n');
        Ok(Put::Buffered(&self.lines.as_bytes()[start..self.lines.len() - 1]))
    }

    fn flush(&mut self, tool: &mut Tool<'_, '_>) -> Poll<Result<(), JavaError>> {
        let lines = mem::take(&mut self.lines);
        if self.path.is_empty() {
            tool.print(lines.as_bytes());
            return Poll::Ready(Ok(()));
        }
        // Java's `PrintStream` would hide the error, and the worker would commit records that were never written.
        let failed = |error| connect_exception(msg!(file_sink_write_failed, file = self.path)).caused_by(error);
        Poll::Ready(files::append(tool, &self.path, lines.as_bytes()).map_err(failed))
    }

    fn external(&self) -> ExternalSystem {
        ExternalSystem { kind: ExternalKind::File, name: self.path.clone() }
    }

    fn boxed_clone(&self) -> Box<dyn SinkTask> {
        Box::new(self.clone())
    }
}

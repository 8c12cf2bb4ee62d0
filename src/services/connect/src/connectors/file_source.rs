//! `FileStreamSource`: produces each line of a file or of standard input.

use super::{ConnectorPlugin, SourceRecord, SourceTask, Task};
use crate::{errors::connect_exception, log, messages::msg, worker::ConnectorOffset};
use ottla_client::JavaError;
use ottla_command::files::{Files, resolve};
use ottla_connect_data::{
    Config, ConfigDef, ConfigKey, ConfigType, ConnectRecord, Importance, SchemaAndValue, Validator,
};
use ottla_java::Tool;
use ottla_view::connect::{ConnectorType, ExternalKind, ExternalSystem};
use ottla_world::{Input, Time};
use serde_json::{Value, json};

const LOGGER: &str = "org.apache.kafka.connect.file.FileStreamSourceTask";

/// How long the task waits at the end of the file, or for a missing file.
const WAIT_MS: u64 = 1000;
/// The maximum size of one read from the file.
const READ_BYTES: u64 = 256 * 1024;

pub(super) const PLUGIN: ConnectorPlugin = ConnectorPlugin {
    class: "org.apache.kafka.connect.file.FileStreamSourceConnector",
    kind: ConnectorType::Source,
    definition,
    check_offset,
    task: |config| Task::Source(Box::new(FileSource::new(config))),
};

fn definition() -> ConfigDef {
    let file = "Source filename. If not specified, the standard input will be used";
    let batch_size = "The maximum number of records the source task can read from the file each time it is polled";
    ConfigDef::new(vec![
        ConfigKey::optional("file", ConfigType::String, None, Importance::High, file),
        ConfigKey::required("topic", ConfigType::String, Importance::High, "The topic to publish data to")
            .validator(Validator::NonEmptyString),
        ConfigKey::optional("batch.size", ConfigType::Int, Some("2000"), Importance::Low, batch_size),
    ])
}

fn check_offset(config: &Config, ConnectorOffset { partition, offset }: &ConnectorOffset) -> Result<(), JavaError> {
    let problem = match offset.get("position").map(Value::as_i64) {
        _ if config.text("file").is_empty() => {
            "Offsets cannot be modified if the 'file' configuration is unspecified. This is because stdin is used for \
             input and offsets are not tracked."
        }
        _ if offset.is_null() => return Ok(()),
        None => "Offset objects should either be null or contain the key 'position'",
        Some(None) => "The value for the 'position' key in the offset is expected to be a Long value",
        Some(Some(..0)) => "The value for the 'position' key in the offset should be a non-negative value",
        _ if partition.is_null() => "Partition objects cannot be null",
        _ if partition.get("filename").is_none() => "Partition objects should contain the key 'filename'",
        _ => return Ok(()),
    };
    Err(connect_exception(problem))
}

/// Splits bytes into lines that end in `\n`, `\r\n` or `\r`.
#[derive(Clone, Default)]
struct Lines {
    buffer: Vec<u8>,
    /// The start of the next line in the buffer.
    start: usize,
    /// The buffer has no line ending between `start` and here, so a long line is scanned only once.
    scanned: usize,
    /// The position of the next line in the file. As in Kafka, it counts Java's `char`s and not bytes.
    position: u64,
    /// The `char`s still to skip before the stored position.
    skip: u64,
    bytes_read: u64,
}

/// The number of Java `char`s that a byte of UTF-8 starts.
fn char_count(byte: u8) -> u64 {
    match byte {
        0x80..=0xbf => 0,
        0xf0.. => 2,
        _ => 1,
    }
}

impl Lines {
    /// Lines that start at `position`. The input is still pushed from its beginning.
    fn starting_at(position: u64) -> Lines {
        Lines { position, skip: position, ..Lines::default() }
    }

    fn push(&mut self, mut data: &[u8]) {
        self.bytes_read += data.len() as u64;
        while let ([byte, rest @ ..], 1..) = (data, self.skip) {
            (data, self.skip) = (rest, self.skip.saturating_sub(char_count(*byte)));
        }
        self.buffer.drain(..self.start);
        self.scanned -= std::mem::take(&mut self.start);
        self.buffer.extend_from_slice(data);
    }

    fn pop(&mut self) -> Option<String> {
        let rest = &self.buffer[self.scanned..];
        self.scanned += rest.iter().position(|byte| matches!(byte, b'\n' | b'\r')).unwrap_or(rest.len());
        let ending = match self.buffer[self.scanned..] {
            // A final `\r` may be followed by `\n`.
            [] | [b'\r'] => return None,
            [b'\r', b'\n', ..] => 2,
            _ => 1,
        };
        let line = String::from_utf8_lossy(&self.buffer[self.start..self.scanned]).into_owned();
        self.scanned += ending;
        self.position += self.buffer[self.start..self.scanned].iter().copied().map(char_count).sum::<u64>();
        self.start = self.scanned;
        Some(line)
    }
}

#[derive(Clone)]
struct FileSource {
    /// Empty for standard input.
    path: String,
    topic: String,
    batch_size: usize,
    lines: Lines,
    is_open: bool,
    next_poll: Option<Time>,
}

impl FileSource {
    fn new(config: &Config) -> FileSource {
        FileSource {
            path: config.text("file").to_owned(),
            topic: config.text("topic").to_owned(),
            batch_size: config.number("batch.size").max(1) as usize,
            lines: Lines::default(),
            is_open: false,
            next_poll: Some(Time::ZERO),
        }
    }

    /// Reads more of the input into `lines`. Returns false if there is no more.
    fn read(&mut self, tool: &mut Tool<'_, '_>) -> bool {
        if self.path.is_empty() {
            if !std::mem::replace(&mut self.is_open, true) {
                tool.cx.read_stdin();
            }
            return false;
        }
        let (files, name, end) =
            (Files::new(tool.cx), resolve(&tool.invocation.cwd, &self.path), self.lines.bytes_read);
        let Some(len) = files.len(&name) else {
            if !self.is_open {
                let text = "for FileStreamSourceTask, sleeping to wait for it to be created";
                log::warn(tool, format!("Couldn't find file {} {text}", self.path), LOGGER);
            }
            return false;
        };
        self.is_open = true;
        let wanted = len.saturating_sub(end).min(READ_BYTES);
        let Some(data) = (wanted > 0).then(|| files.disk(&name).read(&name, end, wanted)).flatten() else {
            return false;
        };
        if end == 0 && matches!(data[..], [0xff, 0xfe, ..] | [0xfe, 0xff, ..]) {
            log::warn(tool, msg!(file_source_utf16, file = self.path), LOGGER);
        }
        self.lines.push(&data);
        true
    }

    fn take_records(&mut self, timestamp_ms: i64) -> Vec<SourceRecord> {
        let records = std::iter::from_fn(|| {
            let (value, topic) = (SchemaAndValue::string(self.lines.pop()?), self.topic.clone());
            let record = ConnectRecord { topic, timestamp_ms: Some(timestamp_ms), value, ..ConnectRecord::default() };
            Some(SourceRecord { position: self.lines.position as i64, record })
        });
        records.take(self.batch_size).collect()
    }
}

impl SourceTask for FileSource {
    fn partition(&self) -> Value {
        json!({ "filename": (!self.path.is_empty()).then_some(&self.path) })
    }

    fn offset(&self, position: i64) -> Value {
        json!({ "position": (!self.path.is_empty()).then_some(position) })
    }

    fn seek(&mut self, _: Time, offset: &Value) -> Result<(), JavaError> {
        let position = &offset["position"];
        let number = if position.is_null() { Some(0) } else { position.as_i64() };
        let number = number.ok_or_else(|| connect_exception("Offset position is the incorrect type"))?;
        self.lines = Lines::starting_at(number.max(0).unsigned_abs());
        Ok(())
    }

    fn handle(&mut self, input: &Input) {
        let (Input::Stdin(data), "") = (input, self.path.as_str()) else { return };
        self.lines.push(data);
        self.next_poll = Some(Time::ZERO);
    }

    fn poll(&mut self, tool: &mut Tool<'_, '_>) -> Vec<SourceRecord> {
        let mut records = self.take_records(tool.cx.wall_ms());
        while records.is_empty() && self.read(tool) {
            records = self.take_records(tool.cx.wall_ms());
        }
        if records.is_empty() {
            self.next_poll = (!self.path.is_empty()).then(|| tool.cx.now().plus_millis(WAIT_MS));
        }
        records
    }

    fn next_poll(&self) -> Option<Time> {
        self.next_poll
    }

    fn external(&self) -> ExternalSystem {
        ExternalSystem { kind: ExternalKind::File, name: self.path.clone() }
    }

    fn boxed_clone(&self) -> Box<dyn SourceTask> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_and_positions_do_not_depend_on_how_the_bytes_arrive() {
        let text = "one\r\n\ntwö\rthree\nunfinished\r".as_bytes();
        for size in 1..=text.len() {
            let (mut lines, mut found) = (Lines::default(), Vec::new());
            for chunk in text.chunks(size) {
                lines.push(chunk);
                while let Some(line) = lines.pop() {
                    found.push(format!("{line}@{}", lines.position));
                }
            }
            assert_eq!(found, ["one@5", "@6", "twö@10", "three@16"]);
        }
    }

    #[test]
    fn every_position_resumes_at_the_next_line() {
        let text = b"\xef\xbb\xbfone\r\n\xf0\x9f\x98\x80\n\x80\xff\nlast\n";
        let read = |position| {
            let mut lines = Lines::starting_at(position);
            text.chunks(3).for_each(|chunk| lines.push(chunk));
            std::iter::from_fn(|| Some((lines.pop()?, lines.position))).collect::<Vec<_>>()
        };
        let all = read(0);
        assert_eq!(all[..2], [("\u{feff}one".to_owned(), 6), ("😀".to_owned(), 9)]);
        for (index, (_, position)) in all.iter().enumerate() {
            assert_eq!(read(*position), all[index + 1..]);
        }
    }
}

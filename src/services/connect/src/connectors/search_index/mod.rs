//! `SearchIndexSink`: writes each record as a document to the lab's search index. Its settings are named after those of
//! Confluent's Elasticsearch sink.

mod bulk;

use super::{ConnectorPlugin, Put, SinkTask, Task};
use crate::{errors::data_exception, messages::msg};
use bulk::BulkWriter;
use bytes::Bytes;
use ottla_client::JavaError;
use ottla_connect_data::{
    Config, ConfigDef, ConfigKey,
    ConfigType::{self, Boolean, Int},
    ConfigValue, ConnectRecord, Importance, JsonConverter, Props, Validator, Value, invalid_value,
};
use ottla_http::Url;
use ottla_java::Tool;
use ottla_view::connect::{ConnectorType, ExternalKind, ExternalSystem};
use ottla_world::{Context, Input, Time};
use serde_json::json;
use std::task::Poll;

pub(super) const PLUGIN: ConnectorPlugin = ConnectorPlugin {
    class: "io.ottla.connect.SearchIndexSinkConnector",
    kind: ConnectorType::Sink,
    definition,
    check_offset: |_, _| Ok(()),
    task: |config| Task::Sink(Box::new(SearchIndexSink::new(config))),
};

fn definition() -> ConfigDef {
    let key = |name, ty, default, doc| ConfigKey::optional(name, ty, Some(default), Importance::Medium, doc);
    ConfigDef::new(vec![
        key("connection.url", ConfigType::String, "http://localhost:9200", msg!(search_connection_url))
            .validator(Validator::Custom(check_url)),
        key("key.ignore", Boolean, "false", msg!(search_key_ignore)),
        key("behavior.on.null.values", ConfigType::String, "delete", msg!(search_null_values))
            .validator(Validator::OneOfIgnoreCase(&["DELETE", "IGNORE", "FAIL"])),
        key("drop.invalid.message", Boolean, "false", msg!(search_drop_invalid)),
        key("batch.size", Int, "2000", msg!(search_batch_size)).validator(Validator::Between(1, 10_000)),
        key("max.retries", Int, "2147483647", msg!(search_max_retries)).validator(Validator::AtLeast(0)),
        key("retry.backoff.ms", Int, "100", msg!(search_retry_backoff)).validator(Validator::AtLeast(1)),
        key("read.timeout.ms", Int, "3000", msg!(search_read_timeout)).validator(Validator::AtLeast(1)),
    ])
}

fn check_url(name: &str, value: Option<&ConfigValue>) -> Result<(), JavaError> {
    let url = value.map(ConfigValue::to_config_text).unwrap_or_default();
    Url::parse(&url).map(drop).map_err(|_| invalid_value(name, &url, msg!(search_invalid_url)))
}

#[derive(Clone)]
struct SearchIndexSink {
    ignores_key: bool,
    /// `behavior.on.null.values`, in lower case.
    on_null: String,
    drops_invalid: bool,
    json: JsonConverter,
    writer: BulkWriter,
    /// The index and the document of the last record.
    index: String,
    document: Bytes,
}

impl SearchIndexSink {
    fn new(config: &Config) -> SearchIndexSink {
        let without_schemas = Props::from([("schemas.enable".to_owned(), "false".to_owned())]);
        SearchIndexSink {
            ignores_key: config.boolean("key.ignore"),
            on_null: config.text("behavior.on.null.values").to_ascii_lowercase(),
            drops_invalid: config.boolean("drop.invalid.message"),
            json: JsonConverter::new(&without_schemas).expect("the setting is valid"),
            writer: BulkWriter::new(config),
            index: String::new(),
            document: Bytes::new(),
        }
    }

    fn document_id(&self, record: &ConnectRecord) -> Result<String, JavaError> {
        match &record.key.value {
            _ if self.ignores_key => Ok(coordinates(record)),
            Value::Null => Err(data_exception(msg!(search_null_key, record = coordinates(record)))),
            key if key.as_str().is_some() || key.as_i64().is_some() => Ok(key.to_string()),
            key => {
                Err(data_exception(msg!(search_invalid_key, record = coordinates(record), class = key.java_class())))
            }
        }
    }

    /// The action line for a record, and its document unless it is a deletion.
    fn change(&self, record: &ConnectRecord) -> Result<(String, Option<Bytes>), JavaError> {
        let target = json!({ "_index": self.index, "_id": self.document_id(record)? });
        match &record.value.value {
            Value::Null => Ok((json!({ "delete": target }).to_string(), None)),
            value => match self.json.serialize(&record.value)?.filter(|json| json.starts_with(b"{")) {
                Some(document) => Ok((json!({ "index": target }).to_string(), Some(document))),
                None => {
                    let (record, class) = (coordinates(record), value.java_class());
                    Err(data_exception(msg!(search_not_an_object, record, class)))
                }
            },
        }
    }
}

/// `TOPIC+PARTITION+OFFSET`.
fn coordinates(record: &ConnectRecord) -> String {
    format!("{}+{}+{}", record.topic, record.partition.unwrap_or_default(), record.offset.unwrap_or_default())
}

impl SinkTask for SearchIndexSink {
    fn start(&mut self, _: &mut Tool<'_, '_>) -> Result<(), JavaError> {
        Ok(())
    }

    fn put(&mut self, record: &ConnectRecord) -> Result<Put<'_>, JavaError> {
        if record.value.value.is_null() {
            match self.on_null.as_str() {
                "fail" => return Err(data_exception(msg!(search_tombstone, record = coordinates(record)))),
                "delete" if !self.ignores_key && !record.key.value.is_null() => {}
                _ => return Ok(Put::Ignored),
            }
        }
        self.index = record.topic.to_ascii_lowercase();
        match self.change(record) {
            Ok((action, document)) => {
                self.writer.push(&action, document.as_deref());
                self.document = document.unwrap_or_else(|| action.into());
                Ok(Put::Buffered(&self.document))
            }
            Err(error) if self.drops_invalid => Ok(Put::Errant(error)),
            Err(error) => Err(error),
        }
    }

    fn flush(&mut self, tool: &mut Tool<'_, '_>) -> Poll<Result<(), JavaError>> {
        self.writer.flush(tool)
    }

    fn is_retrying(&self) -> bool {
        self.writer.is_retrying()
    }

    fn handle(&mut self, cx: &mut Context<'_>, input: &Input) {
        self.writer.handle(cx, input);
    }

    fn next_wakeup(&self) -> Option<Time> {
        self.writer.next_wakeup()
    }

    fn stop(&mut self, cx: &mut Context<'_>) {
        self.writer.cancel(cx);
    }

    fn external(&self) -> ExternalSystem {
        ExternalSystem { kind: ExternalKind::SearchIndex, name: self.index.clone() }
    }

    fn boxed_clone(&self) -> Box<dyn SinkTask> {
        Box::new(self.clone())
    }
}

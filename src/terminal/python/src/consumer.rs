//! `confluent_kafka.Consumer`: answers the `consumer.*` calls with an [`RdConsumer`].

mod assignment;
mod convert;
mod marks;
mod offsets;
mod poll;

pub use marks::OffsetMarked;

use crate::call::{Exception, Progress, Request};
use crate::config::{Config, client_config_error};
use crate::log::ClientLog;
use crate::values::group_metadata_value;
use ottla_client::{ConnectionFailure, Consumer, RdConsumer, RdWarning};
use ottla_interpreter::Value;
use ottla_kafkatools::librdkafka::consumer_settings;
use ottla_world::{Context, Input, Time};

/// The state behind one `Consumer` object.
#[derive(Clone, Debug)]
pub(crate) struct PyConsumer {
    client: RdConsumer,
    /// `group.id`.
    group: String,
    /// Whether `auto.offset.reset` is `earliest`.
    resets_to_beginning: bool,
    /// Whether an asynchronous `commit()` has yet to read the stored offsets.
    has_late_commit: bool,
    marks: marks::Marks,
}

impl PyConsumer {
    /// Creates the consumer, which starts connecting at once.
    pub(crate) fn new(cx: &mut Context<'_>, config: &Config) -> Result<PyConsumer, Exception> {
        Ok(PyConsumer {
            client: create_client(cx, config)?,
            group: config.text("group.id").unwrap_or_default().to_owned(),
            resets_to_beginning: config.text("auto.offset.reset") == Some("smallest"),
            has_late_commit: false,
            marks: marks::Marks::default(),
        })
    }

    /// Removes and returns the latest connections that failed.
    pub(crate) fn take_connection_failures(&mut self) -> Vec<ConnectionFailure> {
        self.client.take_connection_failures()
    }

    /// Does the work of librdkafka's background threads.
    pub(crate) fn handle(&mut self, cx: &mut Context<'_>, input: &Input, log: &mut ClientLog) {
        self.client.handle(cx, input);
        self.write_log(cx, log);
    }

    /// Runs a method as far as it can without blocking.
    pub(crate) fn call(
        &mut self,
        cx: &mut Context<'_>,
        request: &Request<'_>,
        log: &mut ClientLog,
    ) -> Result<Progress, Exception> {
        if self.client.is_closed() && !matches!(request.method, "close" | "finish_rebalance") {
            return Err(Exception::Builtin("RuntimeError", "Consumer closed".to_owned()));
        }
        let progress = match request.method {
            "poll" => self.poll(cx, request),
            "consume" => self.consume(cx, request),
            "close" => Ok(self.close(cx)),
            "subscribe" => self.subscribe(cx, request),
            "assign" | "unassign" | "incremental_assign" | "incremental_unassign" => self.assign(cx, request, log),
            "seek" => self.seek(cx, request),
            "pause" | "resume" => self.pause(cx, request),
            "position" => self.position(request),
            "commit" => self.commit(cx, request),
            "store_offsets" => self.store_offsets(cx, request),
            "committed" => self.committed(cx, request),
            "get_watermark_offsets" => self.watermark_offsets(cx, request),
            "offsets_for_times" => self.offsets_for_times(cx, request),
            method => self.call_without_arguments(cx, method),
        };
        self.write_log(cx, log);
        progress
    }

    fn call_without_arguments(&mut self, cx: &mut Context<'_>, method: &str) -> Result<Progress, Exception> {
        let value = match method {
            "assignment" => convert::partitions_value(&self.client.assignment()),
            "memberid" => match self.client.inner().member_id() {
                "" => Value::None,
                id => Value::Str(id.to_owned()),
            },
            "consumer_group_metadata" => {
                self.client.group_metadata().as_ref().map_or(Value::None, group_metadata_value)
            }
            "unsubscribe" => {
                self.client.unsubscribe(cx);
                return Ok(Progress::RETURNED);
            }
            "enable_on_commit" => {
                self.client.enable_commit_callback();
                Value::None
            }
            "finish_rebalance" => {
                self.client.finish_rebalance(cx);
                Value::None
            }
            _ => return Err(Exception::unsupported(format!("Consumer.{method}()"))),
        };
        Ok(Progress::Idle(value))
    }

    /// When background work is due.
    pub(crate) fn next_wakeup(&self) -> Option<Time> {
        self.client.next_wakeup()
    }

    /// The underlying consumer, until it is closed.
    pub(crate) fn client(&self) -> Option<&Consumer> {
        Some(self.client.inner()).filter(|client| !client.is_closed())
    }

    fn write_log(&mut self, cx: &mut Context<'_>, log: &ClientLog) {
        // Java's log lines have no counterpart in librdkafka.
        self.client.take_log();
        for warning in self.client.take_warnings() {
            let (level, facility, text) = self.describe(&warning);
            log.line(cx, level, facility, &format!("[thrd:main]: {text}"));
        }
    }

    /// The level, facility and text of librdkafka's log line.
    fn describe(&self, warning: &RdWarning) -> (u8, &'static str, String) {
        match warning {
            RdWarning::MaxPollExceeded(by_ms) => {
                let exceeded = convert::max_poll_text(self.client.inner(), *by_ms);
                let advice = "adjust max.poll.interval.ms for long-running message processing";
                (4, "MAXPOLL", format!("{exceeded} ({advice}): leaving group"))
            }
            RdWarning::SessionTimedOut { after_ms, coordinator } => {
                let text = format!(
                    "Consumer group session timed out (in join-state steady) after {after_ms} ms without a successful response \
                     from the group coordinator (broker {coordinator}, last error was Success): revoking assignment and \
                     rejoining group"
                );
                (4, "SESSTMOUT", text)
            }
            RdWarning::OffsetReset(at, broker) => {
                let text = format!(
                    "{} [{}]: offset reset (at offset {} (leader epoch -1), broker {broker}) to offset {} (leader epoch -1): {}",
                    at.partition.topic,
                    at.partition.partition,
                    at.offset,
                    if self.resets_to_beginning { "BEGINNING" } else { "END" },
                    ottla_kafkatools::librdkafka::OUT_OF_RANGE,
                );
                (4, "OFFSET", text)
            }
            RdWarning::Fatal(error) => (0, "FATAL", convert::fatal_text(*error)),
        }
    }
}

fn create_client(cx: &mut Context<'_>, config: &Config) -> Result<RdConsumer, Exception> {
    if config.text("group.id").is_none_or(str::is_empty) {
        return Err(Exception::Builtin("ValueError", "Failed to create consumer: group.id must be set".to_owned()));
    }
    let (settings, options) = consumer_settings(config, &config.addresses())?;
    let client = RdConsumer::new(cx, &settings, options).map_err(|error| client_config_error(&error))?;
    Ok(client.with_security(config.security()))
}

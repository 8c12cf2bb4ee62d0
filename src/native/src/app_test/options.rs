//! The command line of `ottla test`.

use super::{
    input::{Format, Partitioner},
    scenario::Scenario,
};
use crate::{messages::msg, passwords::mask_secrets};
use clap::ValueEnum;
use fancy_regex::Regex;
use ottla_lab::KafkaVersion;
use std::{path::PathBuf, time::Duration};

const DEFAULT_PORT: u16 = 9092;
const DEFAULT_TIMEOUT_S: u64 = 60;
const MAX_SLOWDOWN: u64 = 5;
/// The default of `--idle-timeout`. It is longer than the default `auto.commit.interval.ms`.
const DEFAULT_IDLE_S: u64 = 8;

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum Guarantee {
    AtLeastOnce,
    ExactlyOnce,
}

impl Guarantee {
    pub(crate) fn name(self) -> &'static str {
        match self {
            Guarantee::AtLeastOnce => "at-least-once",
            Guarantee::ExactlyOnce => "exactly-once",
        }
    }
}

/// What a scenario's output is compared by.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum Compare {
    Records,
    Final,
}

#[derive(Clone, Debug, clap::Args)]
#[command(after_help = msg!(test_help))]
pub(crate) struct Options {
    #[arg(long, value_name = "TOPIC", value_parser = topic, help = msg!(test_help_input))]
    pub input: Vec<String>,
    #[arg(long, value_name = "COMMAND", conflicts_with_all = ["input", "compare", "value_schema", "partitioner"], help = msg!(test_help_send))]
    pub send: Option<String>,
    #[arg(long = "output", value_name = "TOPIC", value_parser = topic, help = msg!(test_help_output))]
    pub outputs: Vec<String>,
    #[arg(long = "dead-letter-topic", value_name = "TOPIC", value_parser = topic, help = msg!(test_help_dead_letter_topic))]
    pub dead_letter_topics: Vec<String>,
    #[arg(long, conflicts_with = "send", help = msg!(test_help_filters))]
    pub filters: bool,
    #[arg(long, help = msg!(test_help_retries_forever))]
    pub retries_forever: bool,
    #[arg(long, default_value = "at-least-once", ignore_case = true, help = msg!(test_help_guarantee))]
    pub guarantee: Guarantee,
    #[arg(long = "scenario", value_name = "NAME", value_delimiter = ',', ignore_case = true, help = msg!(test_help_scenario))]
    pub scenarios: Vec<Scenario>,
    #[arg(long, value_name = "FILE", help = msg!(test_help_records))]
    pub records: Option<PathBuf>,
    #[arg(long, value_name = "FORMAT", default_value = "text", ignore_case = true, help = msg!(test_help_key_format))]
    pub key_format: Format,
    #[arg(long, value_name = "FORMAT", default_value = "text", ignore_case = true, conflicts_with = "value_schema", help = msg!(test_help_value_format))]
    pub value_format: Format,
    #[arg(long, value_name = "HASH", ignore_case = true, help = msg!(test_help_partitioner))]
    pub partitioner: Option<Partitioner>,
    #[arg(long, value_name = "WHAT", ignore_case = true, help = msg!(test_help_compare))]
    pub compare: Option<Compare>,
    #[arg(long, value_name = "NAME", help = msg!(test_help_match_field))]
    pub match_field: Option<String>,
    #[arg(long, value_name = "COMMAND", help = msg!(test_help_results))]
    pub results: Option<String>,
    #[arg(long, value_name = "REGEX", conflicts_with = "results", help = msg!(test_help_results_from_log))]
    pub results_from_log: Option<Regex>,
    #[arg(long, value_name = "COMMAND", requires = "restore", help = msg!(test_help_outage))]
    pub outage: Option<String>,
    #[arg(long, value_name = "COMMAND", requires = "outage", help = msg!(test_help_restore))]
    pub restore: Option<String>,
    #[arg(long, conflicts_with = "outage", help = msg!(test_help_no_outage))]
    pub no_outage: bool,
    #[arg(long, value_name = "COMMAND", help = msg!(test_help_reset))]
    pub reset: Option<String>,
    #[arg(long, overrides_with = "no_strict", help = msg!(test_help_strict))]
    strict: bool,
    #[arg(long, help = msg!(test_help_no_strict))]
    no_strict: bool,
    #[arg(long, value_name = "V", default_value_t, help = msg!(test_help_kafka_version))]
    pub kafka_version: KafkaVersion,
    #[arg(long, value_name = "PORT", default_value_t = DEFAULT_PORT, help = msg!(test_help_base_port))]
    pub base_port: u16,
    #[arg(long, help = msg!(test_help_schema_registry))]
    pub schema_registry: bool,
    #[arg(long, value_name = "PORT", requires = "schema_registry", help = msg!(cli_serve_schema_registry_port))]
    pub schema_registry_port: Option<u16>,
    #[arg(long, value_name = "FILE", requires = "schema_registry", help = msg!(test_help_value_schema))]
    pub value_schema: Option<PathBuf>,
    #[arg(long = "timeout", value_name = "SECONDS", value_parser = clap::value_parser!(u64).range(1..=3600), help = msg!(test_help_timeout))]
    timeout_s: Option<u64>,
    #[arg(long = "idle-timeout", value_name = "SECONDS", default_value_t = DEFAULT_IDLE_S, value_parser = clap::value_parser!(u64).range(1..=3600), help = msg!(test_help_idle))]
    pub idle_s: u64,
    #[arg(long, value_name = "DIR", default_value = "ottla-report", help = msg!(test_help_report))]
    pub report: PathBuf,
    #[arg(last = true, required = true, value_name = "COMMAND", help = msg!(test_help_command))]
    pub command: Vec<String>,
}

fn topic(name: &str) -> Result<String, String> {
    ottla_wire::invalid_topic_name_message(name).map_or_else(|| Ok(name.to_owned()), Err)
}

impl Options {
    pub(crate) fn check(&self) -> Result<(), String> {
        let has_other_role = |topic: &&String| self.input.contains(topic) || self.outputs.contains(topic);
        match self.input.as_slice() {
            _ if cfg!(not(unix)) => Err(msg!(test_needs_unix).to_owned()),
            [] if self.send.is_none() => Err(msg!(test_no_input).to_owned()),
            [_, _, ..] => Err(msg!(test_one_input).to_owned()),
            _ if self.outputs.is_empty() && self.send.is_some() => Err(msg!(test_send_without_output).to_owned()),
            _ if self.outputs.is_empty() && !self.has_results() => Err(msg!(test_no_output).to_owned()),
            [topic] if self.outputs.contains(topic) => Err(msg!(test_same_topic, topic)),
            _ if self.compares_totals() && self.match_field.is_some() => Err(msg!(test_field_and_final).to_owned()),
            _ if let Some(topic) = self.dead_letter_topics.iter().find(has_other_role) => {
                Err(msg!(test_same_dead_letter_topic, topic))
            }
            _ if self.send.as_deref().is_some_and(ignores_http_errors) => Err(msg!(test_curl_without_fail).to_owned()),
            _ => Ok(()),
        }
    }

    /// Whether a stuck application fails, and anything that was not tested prevents a pass.
    pub(crate) fn is_strict(&self) -> bool {
        !self.no_strict
    }

    /// The input topic. It is empty with `--send`.
    pub(crate) fn input(&self) -> &str {
        self.input.first().map_or("", String::as_str)
    }

    /// Whether the application has output outside Kafka.
    pub(crate) fn has_results(&self) -> bool {
        self.results.is_some() || self.results_from_log.is_some()
    }

    /// Whether the store of those results can fail, and the options neither make it fail nor decline that.
    pub(crate) fn lacks_outage(&self) -> bool {
        self.has_results() && self.outage.is_none() && !self.no_outage
    }

    /// The commands of `--outage` and `--restore`.
    pub(crate) fn outage_commands(&self) -> Option<(&str, &str)> {
        self.outage.as_deref().zip(self.restore.as_deref())
    }

    /// Whether only each output key's last value is compared, and no output is matched to an input record.
    pub(crate) fn compares_totals(&self) -> bool {
        self.compare == Some(Compare::Final)
    }

    pub(crate) fn timeout(&self) -> Duration {
        Duration::from_secs(self.timeout_s.unwrap_or_else(|| {
            let load = std::fs::read_to_string("/proc/loadavg").unwrap_or_default();
            default_timeout_s(&load, ottla_files::processors())
        }))
    }

    pub(crate) fn log_path(&self, scenario: Scenario) -> PathBuf {
        self.report.join(format!("{}.log", scenario.name()))
    }

    /// The application's command for the report, quoted for a shell and without secrets.
    pub(crate) fn command_line(&self) -> String {
        self.command_parts().join(" ")
    }

    fn command_parts(&self) -> Vec<String> {
        let words: Vec<String> = self.command.iter().map(|word| quote(&mask_secrets(word))).collect();
        // An option and its secret value can be two words.
        let (line, masked) = (words.join(" "), mask_secrets(&words.join(" ")));
        if masked == line { words } else { vec![masked] }
    }

    /// The command that repeats a scenario, without secrets, in parts between which a line may break.
    pub(crate) fn repeat(&self, scenario: Scenario) -> Vec<String> {
        // A script that builds the application first must be repeated as a whole, or a fix would not be tested.
        if let Some(script) = std::env::var("OTTLA_TEST_REPEAT").ok().filter(|script| !script.is_empty()) {
            return vec![mask_secrets(&script), format!("--scenario {}", scenario.name())];
        }
        let path = |path: &Option<PathBuf>| path.as_ref().map(|path| path.display().to_string());
        let format = |format: Format| (format != Format::Text).then(|| value_name(&format));
        let version = (self.kafka_version != KafkaVersion::default()).then(|| self.kafka_version.to_string());
        let mut options = vec![("input", self.input.first().cloned()), ("send", self.send.clone())];
        options.extend(self.outputs.iter().map(|topic| ("output", Some(topic.clone()))));
        options.extend(self.dead_letter_topics.iter().map(|topic| ("dead-letter-topic", Some(topic.clone()))));
        options.extend([
            ("guarantee", (self.guarantee == Guarantee::ExactlyOnce).then(|| self.guarantee.name().to_owned())),
            ("records", path(&self.records)),
            ("key-format", format(self.key_format)),
            ("value-format", format(self.value_format)),
            ("partitioner", self.partitioner.as_ref().map(value_name)),
            ("compare", self.compare.as_ref().map(value_name)),
            ("match-field", self.match_field.clone()),
            ("results", self.results.clone()),
            ("results-from-log", self.results_from_log.as_ref().map(Regex::to_string)),
            ("outage", self.outage.clone()),
            ("restore", self.restore.clone()),
            ("kafka-version", version),
            ("reset", self.reset.clone()),
            ("base-port", (self.base_port != DEFAULT_PORT).then(|| self.base_port.to_string())),
            ("schema-registry-port", self.schema_registry_port.map(|port| port.to_string())),
            ("value-schema", path(&self.value_schema)),
            ("timeout", self.timeout_s.map(|seconds| seconds.to_string())),
            ("idle-timeout", (self.idle_s != DEFAULT_IDLE_S).then(|| self.idle_s.to_string())),
            ("scenario", Some(scenario.name().to_owned())),
        ]);
        let mut parts = vec!["ottla test".to_owned()];
        let part = |(name, value): (_, Option<String>)| Some(format!("--{name} {}", quote(&mask_secrets(&value?))));
        parts.extend(options.into_iter().filter_map(part));
        let switches = [
            ("--schema-registry", self.schema_registry),
            ("--filters", self.filters),
            ("--retries-forever", self.retries_forever),
            ("--no-outage", self.no_outage),
            ("--no-strict", self.no_strict),
            ("--", true),
        ];
        parts.extend(switches.into_iter().filter(|(_, is_set)| *is_set).map(|(name, _)| name.to_owned()));
        parts.extend(self.command_parts());
        parts
    }
}

/// Whether a command ends with a `curl` that exits with 0 for an HTTP error.
fn ignores_http_errors(command: &str) -> bool {
    let last = command.rsplit(['|', ';', '&']).next().unwrap_or_default();
    let is_fail_option = |word: &str| {
        word.starts_with("--fail") || (word.starts_with('-') && !word.starts_with("--") && word.contains('f'))
    };
    last.trim_start().starts_with("curl ") && !last.split_whitespace().any(is_fail_option)
}

/// An option's value as it is written on the command line.
pub(super) fn value_name(value: &impl ValueEnum) -> String {
    value.to_possible_value().map(|value| value.get_name().to_owned()).unwrap_or_default()
}

/// The default of `--timeout`. It grows with the load per processor, because a JVM starts slowly on an overloaded machine. `load`
/// is the text of Linux's `/proc/loadavg`.
pub(super) fn default_timeout_s(load: &str, processors: usize) -> u64 {
    let load = load.split('.').next().and_then(|whole| whole.parse::<u64>().ok()).unwrap_or(0);
    DEFAULT_TIMEOUT_S * (load / processors as u64).clamp(1, MAX_SLOWDOWN)
}

fn quote(word: &str) -> String {
    let is_plain = |part: &str| shlex::try_quote(part).is_ok_and(|quoted| quoted == part);
    let is_plain_option = word.starts_with('-') && word.split('=').all(is_plain);
    // Single quotes keep a shell command readable, whatever other quotes it has.
    if is_plain(word) || is_plain_option { word.to_owned() } else { format!("'{}'", word.replace('\'', r"'\''")) }
}

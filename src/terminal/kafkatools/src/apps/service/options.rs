//! A service's command line and its properties file.

use crate::{
    apps::{
        app::{AppInfo, CONFIG, HELP, number, text},
        settings::ClientSettings,
    },
    messages::msg,
};
use ottla_java::{
    Tool,
    options::{Kind, Parsed, flag, required_arg},
};
use std::collections::BTreeMap;

pub(super) const ABOUT: AppInfo = AppInfo {
    name: "sample-service",
    description: msg!(service_about),
    options: &[
        required_arg("name", Kind::String, "NAME", msg!(service_name)).or("service"),
        required_arg("team", Kind::String, "NAME", msg!(service_team)),
        required_arg("from", Kind::String, "TOPIC", msg!(service_from)),
        required_arg("to", Kind::String, "TOPIC", msg!(service_to)),
        required_arg("per-minute", Kind::Long, "N", msg!(service_per_minute)).or("60"),
        required_arg("every", Kind::Long, "SECONDS", msg!(service_every)),
        required_arg("count", Kind::Long, "N", msg!(service_count)),
        required_arg("size", Kind::Long, "BYTES", msg!(service_size)),
        required_arg("malformed", Kind::Long, "N", msg!(service_malformed)),
        required_arg("abort", Kind::Long, "N", msg!(service_abort)),
        required_arg("work-ms", Kind::Long, "MS", msg!(service_work_ms)),
        flag("idempotent", msg!(service_idempotent)),
        CONFIG,
        HELP,
    ],
    operands: &[],
};

const MAX_CONCURRENCY: u64 = 12;
const MAX_PER_MINUTE: u64 = 6_000;
const MAX_BYTES: u64 = 100_000;
const MAX_INTERVAL_S: u64 = 300;
const MAX_MS: u64 = 7 * 86_400_000;

/// Everything that configures a service.
#[derive(Clone, Debug)]
pub(super) struct Options {
    pub(super) name: String,
    pub(super) team: String,
    pub(super) from: Option<String>,
    pub(super) to: Option<String>,
    pub(super) per_minute: u64,
    pub(super) interval_ms: u64,
    pub(super) count: Option<u64>,
    pub(super) size_bytes: u64,
    pub(super) malformed_every: u64,
    pub(super) abort_every: u64,
    pub(super) work_ms: u64,
    pub(super) is_idempotent: bool,
    pub(super) concurrency: u64,
    pub(super) key_field: String,
    pub(super) timestamp_field: Option<String>,
    pub(super) skips_malformed: bool,
    pub(super) transaction_ms: u64,
    pub(super) clients: ClientSettings,
    /// The whole file, for the log.
    pub(super) properties: BTreeMap<String, String>,
    /// The keys that neither the service nor a Kafka client has.
    pub(super) unknown_keys: Vec<String>,
}

impl Options {
    pub(super) fn read(tool: &mut Tool<'_, '_>, parsed: &Parsed) -> Result<Options, String> {
        let optional = |name| text(parsed, name).map(|value| Some(value).filter(|value| !value.is_empty()));
        let option = |name, default, limit| at_most(&format!("--{name}"), number(parsed, name, default)?, limit);
        let properties = match optional("config")? {
            Some(path) => tool.load_properties(&path).map_err(|_| msg!(app_no_file, path))?,
            None => BTreeMap::new(),
        };
        let mut rest = properties.clone();
        let mut setting = |key: &str| rest.remove(key).map(|value| value.trim().to_owned());
        let mut integer_setting = |key: &str, default: u64, limit| match setting(key) {
            Some(value) => at_most(key, value.parse().map_err(|_| msg!(service_invalid, key, value))?, limit),
            None => Ok(default),
        };
        let concurrency = integer_setting("app.concurrency", 1, MAX_CONCURRENCY)?.max(1);
        let transaction_ms = integer_setting("app.transaction.ms", 0, MAX_MS)?;
        let (key_field, timestamp_field) = (setting("app.key.field"), setting("app.timestamp.field"));
        let skips_malformed = match setting("app.on.malformed").as_deref() {
            None | Some("stop") => false,
            Some("skip") => true,
            Some(value) => return Err(msg!(service_invalid_policy, value)),
        };
        let (from, to) = (optional("from")?, optional("to")?);
        if from.is_none() && to.is_none() {
            return Err(msg!(service_no_topic).to_owned());
        }
        let (clients, unknown_keys) = ClientSettings::from_properties(rest);
        Ok(Options {
            name: text(parsed, "name")?,
            team: text(parsed, "team")?,
            per_minute: option("per-minute", 60, MAX_PER_MINUTE)?,
            interval_ms: option("every", 0, MAX_INTERVAL_S)? * 1000,
            count: parsed.has("count").then(|| number(parsed, "count", 0)).transpose()?,
            size_bytes: option("size", 0, MAX_BYTES)?,
            malformed_every: number(parsed, "malformed", 0)?,
            abort_every: number(parsed, "abort", 0)?,
            work_ms: option("work-ms", 0, MAX_MS)?,
            is_idempotent: parsed.has("idempotent"),
            key_field: key_field.unwrap_or_else(|| "customer".to_owned()),
            timestamp_field,
            from,
            to,
            concurrency,
            skips_malformed,
            transaction_ms,
            clients,
            properties,
            unknown_keys,
        })
    }
}

fn at_most(name: &str, value: u64, limit: u64) -> Result<u64, String> {
    if value > limit { Err(msg!(service_too_large, name, limit)) } else { Ok(value) }
}

//! Every setting does something, has nothing to act on, or is refused: `tests/settings` says which, and this holds it to that.
//!
//! A setting that acts either has a test of its own, which is named, or a value with which a small cluster's life (`settings/life.rs`) goes
//! another way.
//! `SETTING=linger.ms` looks at one alone.

#[path = "settings/life.rs"]
mod life;
#[path = "settings/versions.rs"]
mod versions;

use life::{CALM, Story, TROUBLES};
use ottla_client::{Admin, Consumer, JavaError, Producer};
use ottla_controller::{ControllerConfig, MetadataImage, controller::Controller};
use ottla_wire::{
    api::{Role, advertised, api_name},
    config::{
        ConfigKey, ConfigKind, ConfigType, Validator, absence, config_keys, group_absence, group_configs, validate,
    },
    messages::{
        IncrementalAlterConfigsRequest,
        incremental_alter_configs_request::{AlterConfigsResource, AlterableConfig},
    },
    str_bytes,
};
use ottla_world::Time;
use serde::Deserialize;
use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::PathBuf,
    process::Command,
    sync::Mutex,
    thread,
};

type Names = Vec<String>;

/// What a file says of a kind of settings.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Sheet {
    /// By the test that shows it: `path::name`, or a recording.
    #[serde(default)]
    acts: BTreeMap<String, Names>,
    /// By the value with which things go another way.
    #[serde(default)]
    changes: BTreeMap<String, String>,
    /// The same while nodes die.
    #[serde(default)]
    troubles: BTreeMap<String, String>,
    /// By the reason.
    #[serde(default)]
    idle: BTreeMap<String, Names>,
    /// By the sentence.
    #[serde(default)]
    refused: BTreeMap<String, Names>,
}

fn root() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../..")
}

impl Sheet {
    fn read(name: &str) -> Sheet {
        let path = root().join("tests/settings").join(name).with_extension("toml");
        let text = fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
        toml::from_str(&text).unwrap_or_else(|error| panic!("{name}: {error}"))
    }

    /// All names, each as often as it stands there.
    fn names(&self) -> impl Iterator<Item = &str> {
        let lists = self.acts.values().chain(self.idle.values()).chain(self.refused.values()).flatten();
        lists.chain(self.changes.keys()).chain(self.troubles.keys()).map(String::as_str)
    }

    /// What is missing, unknown, there twice, or shown by a test that is not there.
    fn complaints(&self, known: &BTreeSet<String>) -> Vec<String> {
        let mut seen = BTreeSet::new();
        let twice =
            self.names().filter(|name| !seen.insert(name.to_string())).map(|name| format!("{name}: there twice"));
        let mut all: Vec<String> = twice.collect();
        all.extend(known.difference(&seen).map(|name| format!("{name}: not in the table")));
        all.extend(seen.difference(known).map(|name| format!("{name}: nobody knows it")));
        all.extend(self.acts.keys().filter(|test| !is_test(test)).map(|test| format!("{test}: no such test")));
        all
    }
}

fn is_test(name: &str) -> bool {
    let (path, function) = name.split_once("::").unwrap_or((name, ""));
    let text = fs::read_to_string(root().join(path)).unwrap_or_default();
    match function {
        "" => (path.ends_with(".transcript") || path.starts_with("tests/requests/")) && !text.is_empty(),
        function => text.split("#[test]").skip(1).any(|test| test.trim_start().starts_with(&format!("fn {function}("))),
    }
}

/// A value that is right and not the default.
fn another(key: &ConfigKey) -> String {
    let default = key.default.unwrap_or_default();
    let number = default.parse::<i64>().unwrap_or(0);
    let near = [number.saturating_add(1), number.saturating_sub(1), number / 2].map(|number| number.to_string());
    let words = match key.validator {
        Validator::OneOf(words) | Validator::OneOfIgnoringCase(words) | Validator::ListOf(words) => words,
        _ => &[],
    };
    let candidates = words
        .iter()
        .map(|word| (*word).to_owned())
        .chain(near)
        .chain(["1", "true", "false", "0.6", "earliest", "x"].map(String::from));
    let is_text = matches!(key.ty, ConfigType::String | ConfigType::Class | ConfigType::List | ConfigType::Password);
    let is_other = |value: &String| {
        validate(key, value).is_ok()
            && !value.eq_ignore_ascii_case(default)
            && (!is_text || value.parse::<f64>().is_err())
    };
    candidates.into_iter().find(is_other).unwrap_or_else(|| panic!("no other value for {}", key.name))
}

const CLIENTS: [(&str, ConfigKind); 3] =
    [("producer", ConfigKind::Producer), ("consumer", ConfigKind::Consumer), ("admin", ConfigKind::Admin)];

/// What a client of this kind says to a setting.
fn client_says(kind: ConfigKind, name: &str, value: &str) -> Option<String> {
    let mut config = BTreeMap::from([("bootstrap.servers".to_owned(), "localhost:9092".to_owned())]);
    config.insert(name.to_owned(), value.to_owned());
    let error: Option<JavaError> = match kind {
        ConfigKind::Producer => Producer::new(&config).err(),
        ConfigKind::Consumer => Consumer::new(&config).err(),
        _ => Admin::new(&config).err(),
    };
    error.map(|error| format!("{error:?}"))
}

#[test]
fn every_setting_of_clients_is_in_the_table() {
    let mut report = Vec::new();
    for (file, kind) in CLIENTS {
        let sheet = Sheet::read(file);
        let known = config_keys(kind).iter().map(|key| key.name.to_owned()).collect();
        report.extend(sheet.complaints(&known));
        for (sentence, names) in &sheet.refused {
            for key in config_keys(kind).iter().filter(|key| names.iter().any(|name| name == key.name)) {
                let said = client_says(kind, key.name, &another(key)).unwrap_or_default();
                if !said.contains(sentence) {
                    report.push(format!("{file} {}: {said:?}, not {sentence:?}", key.name));
                }
            }
        }
    }
    assert!(report.is_empty(), "\n{}", report.join("\n"));
}

/// What the active controller says to a change of a setting.
fn controller_says(resource_type: i8, name: &str, value: &str) -> String {
    let (node_id, cluster_id, log_dir) = (11, "MkU3OEVBNTcwNTJENDM2Qk".to_owned(), "node-11".to_owned());
    let config = ControllerConfig { node_id, cluster_id, voters: vec![(11, 9192)], log_dir, settings: BTreeMap::new() };
    let controller = Controller::new(&config, MetadataImage::default().into(), Time::ZERO);
    let change = AlterableConfig::default().with_name(str_bytes(name)).with_value(Some(str_bytes(value)));
    let resource = AlterConfigsResource::default().with_resource_type(resource_type).with_configs(vec![change]);
    let resource = resource.with_resource_name(str_bytes(if resource_type == 4 { "" } else { "t" }));
    let request = IncrementalAlterConfigsRequest::default().with_resources(vec![resource]);
    let response = controller.incremental_alter_configs(&request).response;
    response.responses[0].error_message.as_ref().map(ToString::to_string).unwrap_or_default()
}

#[test]
fn every_setting_of_servers_topics_and_groups_is_in_the_table() {
    let (servers, topics, groups) = (Sheet::read("server"), Sheet::read("topic"), Sheet::read("group"));
    let names = |kind| config_keys(kind).iter().map(|key| key.name.to_owned()).collect();
    let mut report = servers.complaints(&names(ConfigKind::Broker));
    report.extend(topics.complaints(&names(ConfigKind::Topic)));
    report.extend(groups.complaints(&group_configs().iter().map(|config| config.key.name.to_owned()).collect()));
    let refused = |sheet: &Sheet, name: &str| {
        sheet.refused.iter().find(|(_, names)| names.iter().any(|other| other == name)).map(|(why, _)| why.clone())
    };
    for key in config_keys(ConfigKind::Broker) {
        let (value, said) = (another(key), refused(&servers, key.name));
        let expected = said.map(|why| format!("[ottla] {}: {why}", key.name));
        // While servers run, and on the command line.
        let changed = controller_says(4, key.name, &value);
        let reported = absence(ConfigKind::Broker, key.name, &value);
        if reported != expected || expected.as_ref().is_some_and(|expected| changed != *expected) {
            report.push(format!("{}={value}: {reported:?} and {changed:?}, not {expected:?}", key.name));
        }
    }
    for (sentence, names) in &topics.refused {
        let said = names.iter().map(|name| (name, controller_says(2, name, "true")));
        report.extend(said.filter(|(_, said)| !said.contains(sentence)).map(|(name, said)| format!("{name}: {said}")));
    }
    for config in group_configs() {
        let value = another(&config.key);
        let expected = refused(&groups, config.key.name).map(|why| format!("[ottla] {}: {why}", config.key.name));
        let reported = group_absence(config.key.name, &value);
        if reported != expected
            || expected.is_some_and(|expected| controller_says(32, config.key.name, &value) != expected)
        {
            report.push(format!("{}={value}: {reported:?}", config.key.name));
        }
    }
    assert!(report.is_empty(), "\n{}", report.join("\n"));
}

#[test]
fn serve_refuses_what_servers_do_not_have() {
    for (sentence, names) in Sheet::read("server").refused {
        // One for each reason; the table above holds the others to the same words.
        let key = config_keys(ConfigKind::Broker).iter().find(|key| names.iter().any(|name| name == key.name)).unwrap();
        let setting = format!("{}={}", key.name, another(key));
        // Without brokers nothing would start, whatever is said.
        let line = ["serve", "--brokers", "0", "--config", &setting];
        let output = Command::new(env!("CARGO_BIN_EXE_ottla")).args(line).output().unwrap();
        let said = String::from_utf8_lossy(&output.stderr);
        assert!(
            !output.status.success() && said.contains(&format!("[ottla] {}: {sentence}", key.name)),
            "{setting}: {said}"
        );
    }
}

#[test]
fn every_request_is_in_the_table() {
    for (file, role) in [("requests-broker", Role::Broker), ("requests-controller", Role::Controller)] {
        let row = |(key, min, max): (i16, i16, i16)| format!("{} {min}-{max}", api_name(key));
        let report = Sheet::read(file).complaints(&advertised(role).map(row).collect());
        assert!(report.is_empty(), "{file}\n{}", report.join("\n"));
    }
}

#[test]
fn settings_that_act_change_what_happens() {
    let wanted = std::env::var("SETTING").ok();
    let mut cases: Vec<(Option<ConfigKind>, &Story, String, String)> = Vec::new();
    let files = CLIENTS.iter().map(|(file, kind)| (*file, Some(*kind)));
    for (file, kind) in files.chain([("server", None)]) {
        let sheet = Sheet::read(file);
        for (story, changes) in [(&CALM, sheet.changes), (&TROUBLES, sheet.troubles)] {
            cases.extend(changes.into_iter().map(|(name, value)| (kind, story, name, value)));
        }
    }
    cases.retain(|(_, _, name, _)| wanted.as_ref().is_none_or(|wanted| wanted == name));
    let usual = [&CALM, &TROUBLES].map(|story| story.life(None, None));
    assert_eq!(usual[0], CALM.life(None, None), "the same twice");
    let (open, idle) = (Mutex::new(cases), Mutex::new(Vec::new()));
    let work = || {
        while let Some((kind, story, name, value)) = { open.lock().unwrap().pop() } {
            let other = match kind {
                None => story.life(Some((&name, &value)), None),
                Some(kind) => story.life(None, Some((kind, &name, &value))),
            };
            if usual.contains(&other) {
                idle.lock().unwrap().push(format!("{kind:?} {name}={value}"));
            }
        }
    };
    thread::scope(|scope| (0..4).for_each(|_| drop(scope.spawn(work))));
    let mut idle = idle.into_inner().unwrap();
    idle.sort();
    assert!(idle.is_empty(), "nothing changes with\n{}", idle.join("\n"));
}

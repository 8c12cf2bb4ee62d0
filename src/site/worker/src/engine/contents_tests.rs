//! A link or a downloaded run contains only what its dialog lists. Seeded runs put a unique mark into every kind of input.

use super::*;
use crate::store::memory::MemoryStore;
use base64::{
    Engine as _,
    engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD},
};
use ottla_lab::LabConfig;
use ottla_view::{
    LabInput, Load, RunContents,
    messages::{
        CodeRequest, HistoryRequest, HistoryUpdate, InputRequest, InspectRequest, InspectUpdate, Request,
        TerminalUpdate, Update,
    },
};
use ottla_world::Rng;
use serde_json::{Value, json};
use std::io::Read;

const LAB: &str = "sandbox";

/// A sandbox and the marks that it has been given.
struct Sandbox {
    engine: Engine,
    store: MemoryStore,
    random: Rng,
    marks: Vec<String>,
}

/// Each kind of input, and what the user does with the history.
const ACTIONS: [fn(&mut Sandbox, &str); 15] = [
    |sandbox, mark| drop(sandbox.type_line(&format!("echo {mark} > typed.txt"))),
    |sandbox, mark| sandbox.upload(".env", format!("KEY={mark}").as_bytes()),
    |sandbox, mark| sandbox.upload(&format!("{mark}.bin"), &[b"\xff\0", mark.as_bytes()].concat()),
    |sandbox, mark| sandbox.edit("a.py", mark),
    |sandbox, mark| {
        if let Some(pid) = sandbox.open_nano() {
            sandbox.apply(LabInput::Edited { pid, text: Some(mark.to_owned()) });
        }
    },
    |sandbox, mark| {
        sandbox.open_nano();
        sandbox.edit("notes.txt", mark);
    },
    |sandbox, mark| drop(sandbox.apply(LabInput::Run { script: format!("true {mark}"), stdin: None })),
    |sandbox, mark| drop(sandbox.apply(LabInput::Run { script: "cat".to_owned(), stdin: Some(mark.to_owned()) })),
    |sandbox, mark| {
        let (name, topic, settings) = ("load".to_owned(), mark.to_owned(), Default::default());
        sandbox.apply(LabInput::Load(Load::Produce { name, settings, topic, keys: 1, interval_us: 1, until_us: 0 }));
    },
    |sandbox, _| drop(sandbox.type_line("rm -f .env *.txt *.bin *.py")),
    |sandbox, _| drop(sandbox.send(HistoryRequest::Undo)),
    |sandbox, _| {
        let at_us = sandbox.random.below(sandbox.engine.newest().now().as_micros());
        sandbox.send(HistoryRequest::Rewind { at_us });
    },
    |sandbox, _| drop(sandbox.send(HistoryRequest::Compare { run: Some(1) })),
    |sandbox, _| sandbox.recover(true),
    |sandbox, _| sandbox.recover(false),
];

impl Sandbox {
    fn new(seed: u64) -> Sandbox {
        let marks = ["mark-setting-end", "mark-rack-end"].map(str::to_owned);
        let settings = [("ssl.key.password".to_owned(), marks[0].clone())].into();
        let config =
            LabConfig { brokers: 1, controllers: 1, settings, racks: marks[1..].into(), ..LabConfig::default() };
        let (mut engine, store) = (Engine::open(None, None, config).unwrap(), MemoryStore::default());
        engine.restore_code(LAB, None);
        engine.start_saving(store.fresh(LAB));
        engine.first_messages();
        Sandbox { engine, store, random: Rng::new(seed), marks: marks.into() }
    }

    fn send(&mut self, request: impl Into<Request>) -> Vec<Update> {
        let request = request.into();
        self.engine.announce(&request);
        self.engine.respond(&request)
    }

    fn apply(&mut self, input: LabInput) -> Vec<Update> {
        let mut updates = self.send(InputRequest::Apply(input));
        updates.extend((0..3).flat_map(|_| self.engine.advance_time(100_000)));
        updates
    }

    fn type_line(&mut self, text: &str) -> Vec<Update> {
        self.apply(LabInput::Type { terminal: 0, text: text.to_owned() })
    }

    fn upload(&mut self, path: &str, bytes: &[u8]) {
        self.apply(LabInput::Upload { path: path.to_owned(), content: bytes.into() });
    }

    fn edit(&mut self, path: &str, text: &str) {
        let query = json!({ "edit": { "lab": LAB, "path": path, "text": text } }).to_string();
        self.send(CodeRequest::CodeQuery { id: 1, query });
    }

    fn open_nano(&mut self) -> Option<u32> {
        self.type_line("nano notes.txt").into_iter().find_map(|update| match update {
            Update::Terminal(TerminalUpdate::Edit(editing)) => Some(editing.pid),
            _ => None,
        })
    }

    fn recover(&mut self, has_journal: bool) {
        self.engine.sync();
        self.store.apply_batch(self.engine.take_batch(self.marks.len() as i64 * 10_000));
        let (slot, stored) = self.store.open(LAB).unwrap();
        let values = RunValues::read(LAB, |key| self.store.values.get(&key).cloned().filter(|_| has_journal));
        self.engine = Engine::reopen(None, &stored, slot, &values, Replay::AfterCrash).unwrap();
        self.engine.restore_code(LAB, None);
        self.engine.first_messages();
    }

    fn act(&mut self) {
        let mark = format!("mark-{}-end", self.marks.len());
        self.marks.push(mark.clone());
        ACTIONS[self.random.below(ACTIONS.len() as u64) as usize](self, &mark);
    }

    /// The text of the link, if the run fits in one, and the list in the Share dialog.
    fn share(&mut self) -> (Option<String>, RunContents) {
        match self.send(HistoryRequest::Share { says: String::new(), with_lesson: false, at_us: None }).pop() {
            Some(Update::History(HistoryUpdate::Link { link, contents })) => (link.ok().map(unpack), contents),
            other => panic!("{other:?}"),
        }
    }

    fn download(&mut self, request: InspectRequest) -> String {
        match self.send(request).pop() {
            Some(Update::Inspect(InspectUpdate::Journal(text))) => text,
            other => panic!("{other:?}"),
        }
    }

    fn listed_in_settings(&mut self) -> RunContents {
        match self.send(InspectRequest::ListRunContents).pop() {
            Some(Update::Inspect(InspectUpdate::RunContents(contents))) => contents,
            other => panic!("{other:?}"),
        }
    }

    /// Asserts that each mark in these JSON lines is listed, and returns their number.
    #[track_caller]
    fn assert_listed(&self, lines: &str, contents: &RunContents) -> usize {
        let (text, listed) = (decode(lines), serde_json::to_string(contents).unwrap());
        let found: Vec<&String> = self.marks.iter().filter(|mark| text.contains(*mark)).collect();
        let hidden: Vec<_> = found.iter().filter(|mark| !listed.contains(**mark)).collect();
        assert!(hidden.is_empty(), "{hidden:?} are not in {listed}");
        found.len()
    }
}

fn unpack(link: String) -> String {
    let (compressed, mut text) = (URL_SAFE_NO_PAD.decode(&link[2..]).unwrap(), String::new());
    flate2::read::GzDecoder::new(compressed.as_slice()).read_to_string(&mut text).unwrap();
    text
}

/// JSON lines, followed by the decoded form of every string in them that is base64.
fn decode(lines: &str) -> String {
    fn decoded(value: &Value) -> String {
        match value {
            Value::String(text) => String::from_utf8_lossy(&STANDARD.decode(text).unwrap_or_default()).into_owned(),
            Value::Array(items) => items.iter().map(decoded).collect(),
            Value::Object(fields) => fields.values().map(decoded).collect(),
            _ => String::new(),
        }
    }
    lines.lines().map(|line| line.to_owned() + &decoded(&line.parse().unwrap())).collect()
}

#[test]
fn every_value_in_a_link_or_a_download_is_listed() {
    let (mut in_links, mut in_downloads) = (0, 0);
    for seed in 0..24 {
        let mut sandbox = Sandbox::new(seed);
        for _ in 0..4 {
            (0..4).for_each(|_| sandbox.act());
            let (link, contents) = sandbox.share();
            in_links += link.map_or(0, |link| sandbox.assert_listed(&link, &contents));
            let shared = sandbox.download(InspectRequest::DownloadSharedRun);
            sandbox.assert_listed(&shared, &contents);
            let contents = sandbox.listed_in_settings();
            let whole = sandbox.download(InspectRequest::DownloadJournal);
            in_downloads += sandbox.assert_listed(&whole, &contents);
        }
    }
    assert!(in_links > 200 && in_downloads > 400, "{in_links} and {in_downloads} marks were found");
}

#[test]
fn a_link_contains_nothing_after_the_moment_that_is_shown() {
    for (index, action) in ACTIONS[..9].iter().enumerate() {
        let mut sandbox = Sandbox::new(0);
        sandbox.type_line("echo mark-early-end");
        let at_us = sandbox.engine.lab().now().as_micros() - 1;
        action(&mut sandbox, "mark-late-end");
        assert!(decode(&sandbox.share().0.unwrap()).contains("mark-late-end"), "action {index}");
        sandbox.send(HistoryRequest::Rewind { at_us });
        for text in [sandbox.share().0.unwrap(), sandbox.download(InspectRequest::DownloadSharedRun)] {
            let text = decode(&text);
            assert!(text.contains("mark-early-end") && !text.contains("mark-late-end"), "action {index}: {text}");
        }
    }
}

#[test]
fn a_link_lacks_an_undone_line() {
    let mut sandbox = Sandbox::new(0);
    sandbox.type_line("echo mark-early-end");
    sandbox.type_line("echo mark-late-end");
    sandbox.send(HistoryRequest::Undo);
    let (link, contents) = sandbox.share();
    assert!(!link.unwrap().contains("mark-late-end"));
    assert_eq!(contents.lines, ["echo mark-early-end"]);
}

#[test]
fn a_deleted_file_is_listed_with_each_version() {
    let mut sandbox = Sandbox::new(0);
    sandbox.upload(".env", b"A=1");
    sandbox.upload(".env", b"A=2");
    sandbox.type_line("rm .env");
    let [file] = sandbox.share().1.files.try_into().unwrap();
    assert_eq!((file.path.as_deref(), file.is_deleted), (Some(".env"), true));
    assert_eq!(file.versions, ["A=1", "A=2"]);
}

#[test]
fn only_files_that_were_saved_count_as_saved() {
    let mut sandbox = Sandbox::new(1);
    let pid = sandbox.open_nano().unwrap();
    sandbox.apply(LabInput::Edited { pid, text: None });
    assert_eq!(sandbox.engine.lab().saved_paths().count(), 0);

    let pid = sandbox.open_nano().unwrap();
    sandbox.apply(LabInput::Edited { pid, text: Some("mine".to_owned()) });
    sandbox.upload("a.txt", b"a");
    let names = Vec::from_iter(sandbox.engine.lab().saved_paths().filter_map(|path| path.rsplit('/').next()));
    assert_eq!(names, ["a.txt", "notes.txt"]);
}

//! What the Code view displays, as JSON. Lines are counted from 1.

use super::{Engine, check_write, nano, tabs::Selection, text_file, workspace::Workspace};
use ottla_lab::{Lab, MAX_EDITED_BYTES, SourceError, SourceText};
use ottla_view::{TestProgress, TestReport};
use serde::Serialize;
use std::hash::{DefaultHasher, Hash, Hasher};

#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct State<'a> {
    /// The lesson's id or `sandbox`. A shared or recorded run has none.
    lab: Option<&'a str>,
    lesson: Option<&'a str>,
    /// Changes when the files of another saved lab replace these.
    generation: u32,
    /// The number under which this tab saves the lab, if it does.
    number: Option<u32>,
    /// The size limit of a source file.
    max_bytes: usize,
    /// The size limit of a file in `tabs`.
    max_tab_bytes: usize,
    /// The other text files that are open, in the order in which they were opened.
    tabs: Vec<&'a str>,
    /// The file to switch to. It is sent once.
    selection: Option<Selection>,
    /// The files whose latest text is not on the disk.
    unsaved: Vec<&'a str>,
    /// The files that `nano` waits for.
    awaited: Vec<AwaitedFile<'a>>,
    /// Identifies `files`.
    digest: String,
    /// Sent only if they have changed.
    files: Option<Vec<LabFile<'a>>>,
    /// The files whose latest text the lab's disk would refuse.
    unwritable: Vec<&'a str>,
    /// Whether all terminals are in the home directory.
    is_at_home: bool,
    is_paused: bool,
    now_us: u64,
    programs: Vec<Program<'a>>,
    exits: Vec<Exit<'a>>,
    has_test: bool,
    #[cfg_attr(test, ts(type = "import('./view.js').TestProgress | null"))]
    progress: Option<TestProgress>,
    #[cfg_attr(test, ts(type = "import('./view.js').TestReport | null"))]
    report: Option<TestReport>,
    /// Whether the report is about the current code.
    is_report_current: bool,
    /// Whether the failing run is shown instead of the learner's own.
    is_test_run: bool,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct AwaitedFile<'a> {
    path: &'a str,
    /// Whether other commands run once it is saved.
    has_followers: bool,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct LabFile<'a> {
    path: &'a str,
    text: Option<&'a str>,
    /// Why there is no text.
    #[cfg_attr(test, ts(type = "import('./lab.js').SourceError | null"))]
    error: Option<&'a SourceError>,
    /// Changes when the file is changed outside the editor.
    version: u32,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct Program<'a> {
    path: &'a str,
    pid: u32,
    /// A background program has none.
    terminal: Option<u32>,
    /// Whether it runs the file's current text.
    is_current: bool,
    blocked: Option<BlockedCall<'a>>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct BlockedCall<'a> {
    call: &'a str,
    line: u32,
    since_us: u64,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct Exit<'a> {
    path: &'a str,
    code: u8,
    line: Option<u32>,
    error: Option<&'a str>,
}

/// The state of the Code view. `known_digest` identifies the files that it already has.
pub(super) fn to_json(engine: &mut Engine, known_digest: &str) -> String {
    engine.share_drafts();
    let selection = engine.code.selection.take();
    let (code, workspace) = (&engine.code, &engine.code.workspace);
    let shown = code.test_run.as_ref().map_or(&*engine, |run| &run.engine);
    let newest = engine.newest();
    let on_disk: Vec<SourceText> = workspace.tabs.open.iter().map(|tab| text_file::read(newest, &tab.path)).collect();
    let files = files(workspace, &on_disk);
    let digest = hash(&serde_json::to_string(&files).expect("files have no maps")).to_string();
    let files = (digest != known_digest).then_some(files);
    let awaited = nano::waiting(newest)
        .map(|nano| AwaitedFile { path: nano.path, has_followers: nano.has_queued_commands(newest) });
    let unwritable = workspace.drafts().filter(|(path, text)| check_write(newest, path, text).is_err());
    let session = engine.session.as_ref();
    let is_current =
        |report: &TestReport| session.is_some_and(|session| session.code_digest(&engine.lab) == report.code);
    let state = State {
        lab: code.lab.as_deref(),
        generation: code.generation,
        lesson: session.map(|session| session.lesson().id.as_str()),
        number: engine.lab_writer.as_ref().map(|lab_writer| lab_writer.slot().number),
        max_bytes: MAX_EDITED_BYTES,
        max_tab_bytes: text_file::MAX_TAB_BYTES,
        tabs: workspace.tabs.open.iter().map(|tab| tab.path.as_str()).collect(),
        selection,
        unsaved: workspace.drafts().map(|(path, _)| path).collect(),
        awaited: awaited.collect(),
        digest,
        files,
        unwritable: unwritable.map(|(path, _)| path).collect(),
        is_at_home: (0..engine.terminals).all(|terminal| engine.lab.working_directory(terminal).is_empty()),
        is_paused: !shown.clock.is_playing() || shown.pause_reason.is_some(),
        now_us: shown.lab.now().as_micros(),
        programs: programs(&shown.lab, workspace),
        exits: exits(&shown.lab, workspace),
        has_test: session.is_some_and(|session| session.lesson().test.is_some()),
        progress: code.test.as_ref().map(|test| test.progress()),
        report: code.report.as_ref().map(without_journal),
        is_report_current: code.report.as_ref().is_some_and(is_current),
        is_test_run: code.test_run.is_some(),
    };
    serde_json::to_string(&state).expect("the state has no maps")
}

fn hash(text: &str) -> u64 {
    let mut hasher = DefaultHasher::new();
    text.hash(&mut hasher);
    hasher.finish()
}

/// The source files, and then the tabs. `on_disk` has the text of each tab's file.
fn files<'a>(workspace: &'a Workspace, on_disk: &'a [SourceText]) -> Vec<LabFile<'a>> {
    let sources = workspace.files().iter().filter(|(path, _)| !workspace.tabs.has(path)).map(|(path, file)| LabFile {
        path,
        text: file.text.as_deref().ok(),
        error: file.text.as_ref().err(),
        version: file.version,
    });
    let tabs = workspace.tabs.open.iter().zip(on_disk).map(|(tab, text)| LabFile {
        path: &tab.path,
        text: tab.draft.as_deref().or(text.as_deref().ok()),
        error: text.as_ref().err().filter(|_| tab.draft.is_none()),
        // A file that the view does not know has version 0.
        version: hash(text.as_deref().unwrap_or_default()) as u32 | 1,
    });
    sources.chain(tabs).collect()
}

fn programs<'a>(lab: &'a Lab, workspace: &Workspace) -> Vec<Program<'a>> {
    let rows = lab.python_programs().map(|program| {
        let (status, blocked) = (program.status, program.status.blocked.as_ref());
        Program {
            path: &status.path,
            pid: program.pid,
            terminal: program.terminal,
            is_current: workspace.text(&status.path) == Some(&status.source),
            blocked: blocked.map(|call| BlockedCall {
                call: &call.name,
                line: call.line,
                since_us: call.since.as_micros(),
            }),
        }
    });
    rows.collect()
}

/// How the last run of each file ended, unless the file has changed since.
fn exits<'a>(lab: &'a Lab, workspace: &Workspace) -> Vec<Exit<'a>> {
    let current = lab.python_exits().filter(|status| workspace.text(&status.path) == Some(&status.source));
    let rows = current.filter_map(|status| {
        let ending = status.ending.as_ref()?;
        Some(Exit { path: &status.path, code: ending.code, line: ending.line, error: ending.error.as_deref() })
    });
    rows.collect()
}

fn without_journal(report: &TestReport) -> TestReport {
    let mut report = report.clone();
    report.failure.iter_mut().for_each(|failure| failure.journal.clear());
    report
}

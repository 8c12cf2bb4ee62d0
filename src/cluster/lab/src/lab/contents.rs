//! Lists the text in a run's journal, so that the user can see what a link or a download gives away.

use super::{
    Lab,
    replay::{LabJournal, Origin},
};
use ottla_shell::files::resolve;
use ottla_view::{LabInput, RunContents, RunFile};
use ottla_world::JournalEntry;

/// What a journal contains. It is not replayed, so this works for the run of a crash.
pub fn journal_contents(journal: &LabJournal) -> Option<RunContents> {
    let mut contents = RunContents::default();
    Run { origin: &Origin::of_journal(journal).ok()?, entries: &journal.entries, lab: None }.add_to(&mut contents);
    Some(contents)
}

impl Lab {
    /// What the journal contains, together with that of a second run.
    pub fn contents(&self, compared: Option<&Lab>) -> RunContents {
        let mut contents = RunContents { is_comparison: compared.is_some(), ..RunContents::default() };
        Run { origin: &self.origin, entries: &self.entries, lab: Some(self) }.add_to(&mut contents);
        if let Some(other) = compared {
            let common = self.entries.iter().zip(&other.entries).take_while(|(own, other)| own == other).count();
            Run { origin: &other.origin, entries: &other.entries[common..], lab: Some(other) }.add_to(&mut contents);
        }
        contents
    }

    /// The paths of the files that the user has uploaded, or saved in an editor.
    pub fn saved_paths(&self) -> impl Iterator<Item = &str> {
        let uploaded = self.entries.iter().filter_map(|entry| match &entry.input {
            LabInput::Upload { path, .. } => Some(path.as_str()),
            _ => None,
        });
        uploaded.chain(self.edited_paths.iter().map(|(_, _, path)| path.as_str()))
    }
}

/// An initial state and inputs.
struct Run<'a> {
    origin: &'a Origin,
    entries: &'a [JournalEntry<LabInput>],
    /// The state after them, which knows the deleted files and those that `nano` saved.
    lab: Option<&'a Lab>,
}

impl Run<'_> {
    fn add_to(&self, contents: &mut RunContents) {
        let config = &self.origin.config;
        let settings = config.settings.iter().map(|(key, value)| format!("{key}={value}"));
        for setting in settings.chain(config.racks.iter().map(|rack| format!("broker.rack={rack}"))) {
            if !contents.settings.contains(&setting) {
                contents.settings.push(setting);
            }
        }
        contents.has_disks |= self.origin.has_disks();
        for (path, content) in self.origin.laptop_files() {
            self.add_file(contents, Some(path), &content.read(0, u64::MAX));
        }
        for entry in self.entries {
            match &entry.input {
                LabInput::Type { text, .. } | LabInput::Died { words: text } => contents.lines.push(text.clone()),
                LabInput::Run { script, stdin } => contents.setup.extend([script].into_iter().chain(stdin).cloned()),
                LabInput::Load(load) => contents.setup.extend(serde_json::to_string(load)),
                LabInput::Upload { path, content } => self.add_file(contents, Some(path), content.bytes()),
                LabInput::Edited { pid, text: Some(text) } => {
                    let mut edits = self.lab.iter().flat_map(|lab| &lab.edited_paths);
                    let edit = edits.find(|(at, editor, _)| (at, editor) == (&entry.at, pid));
                    self.add_file(contents, edit.map(|(_, _, path)| path.as_str()), text.as_bytes());
                }
                // There is no wildcard, so that a new kind of input cannot be forgotten here.
                LabInput::Edited { text: None, .. }
                | LabInput::OpenTerminal
                | LabInput::Interrupt { .. }
                | LabInput::Suspend { .. }
                | LabInput::EndOfInput { .. }
                | LabInput::Node { .. }
                | LabInput::Link { .. }
                | LabInput::KillClient { .. }
                | LabInput::Slept { .. }
                | LabInput::HealAll
                | LabInput::Reseed { .. }
                | LabInput::Reopened { .. }
                | LabInput::Sync
                | LabInput::Mark
                | LabInput::End { .. }
                | LabInput::Conceal(_) => {}
            }
        }
    }

    fn add_file(&self, contents: &mut RunContents, path: Option<&str>, bytes: &[u8]) {
        let path = path.map(|path| resolve("", path));
        let text = String::from_utf8_lossy(bytes).into_owned();
        match contents.files.iter_mut().find(|file| file.path == path) {
            Some(file) if file.versions.contains(&text) => {}
            Some(file) => file.versions.push(text),
            None => {
                let is_deleted = path
                    .as_ref()
                    .zip(self.lab)
                    .is_some_and(|(path, lab)| lab.machines.laptop_files().len(path).is_none());
                contents.files.push(RunFile { path, is_deleted, versions: vec![text] });
            }
        }
    }
}

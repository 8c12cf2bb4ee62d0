//! The learner's latest version of each source file.
//!
//! The workspace outlives runs, so rewinding or restarting never discards code. It follows changes that a terminal makes
//! to the disk. Typing in the editor changes only the workspace, until something is about to read the disk.

use super::tabs::Tabs;
use ottla_lab::{Lab, SourceText};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A file of the workspace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct SourceFile {
    pub(super) text: SourceText,
    /// Counts the changes that did not come from the editor.
    pub(super) version: u32,
}

/// The stored form of a workspace. It is frozen; see docs/reference/stored-formats.md.
#[derive(Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct StoredWorkspace {
    files: BTreeMap<String, StoredFile>,
    #[serde(default, skip_serializing_if = "Tabs::is_empty")]
    tabs: Tabs,
    /// An earlier value that could not be read.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    unreadable: Option<String>,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct StoredFile {
    text: String,
    version: u32,
}

/// The source files of a lab.
#[derive(Debug, Default)]
pub(super) struct Workspace {
    files: BTreeMap<String, SourceFile>,
    /// The files as they were last seen on the disk of the open run.
    on_disk: BTreeMap<String, SourceText>,
    /// The other text files that are open.
    pub(super) tabs: Tabs,
    /// Whether `files` or `tabs` has changed since it was stored.
    pub(super) is_changed: bool,
    /// A stored value that could not be read. It is stored again with the files, so that saving does not destroy it.
    unreadable: Option<String>,
}

impl Workspace {
    /// Reads a stored workspace. An unreadable one has no files.
    pub(super) fn parse(json: &str) -> Workspace {
        let StoredWorkspace { files, tabs, unreadable } = serde_json::from_str(json)
            .unwrap_or_else(|_| StoredWorkspace { unreadable: Some(json.to_owned()), ..StoredWorkspace::default() });
        let mut workspace = Workspace { tabs, unreadable, ..Workspace::default() };
        for (path, StoredFile { text, version }) in files {
            workspace.files.insert(path, SourceFile { text: Ok(text), version });
        }
        workspace
    }

    /// The stored form. It omits files that the editor cannot open; they remain on the lab's disk.
    pub(super) fn to_stored(&self) -> String {
        let (tabs, unreadable) = (self.tabs.clone(), self.unreadable.clone());
        let mut stored = StoredWorkspace { files: BTreeMap::new(), tabs, unreadable };
        for (path, file) in &self.files {
            if let Ok(text) = &file.text {
                stored.files.insert(path.clone(), StoredFile { text: text.clone(), version: file.version });
            }
        }
        serde_json::to_string(&stored).expect("paths are strings")
    }

    pub(super) fn files(&self) -> &BTreeMap<String, SourceFile> {
        &self.files
    }

    /// The text of a file that can be edited.
    pub(super) fn text(&self, path: &str) -> Option<&str> {
        self.files.get(path)?.text.as_deref().ok()
    }

    /// Creates or replaces a file.
    pub(super) fn edit(&mut self, path: &str, text: String) {
        let version = self.files.get(path).map_or(0, |file| file.version);
        self.files.insert(path.to_owned(), SourceFile { text: Ok(text), version });
        self.is_changed = true;
    }

    /// Adopts what has changed on the disk since the last call.
    pub(super) fn sync_with_disk(&mut self, lab: &Lab, lesson_files: &[String]) {
        self.is_changed |= self.tabs.sync_with_disk(lab);
        let before = self.read_disk(lab, lesson_files);
        if before == self.on_disk {
            return;
        }
        self.is_changed = true;
        self.files.retain(|path, _| self.on_disk.contains_key(path) || !before.contains_key(path));
        for (path, text) in self.on_disk.iter().filter(|(path, text)| before.get(*path) != Some(text)) {
            match self.files.get_mut(path) {
                Some(file) if file.text == *text => {}
                Some(file) => *file = SourceFile { text: text.clone(), version: file.version + 1 },
                None => drop(self.files.insert(path.clone(), SourceFile { text: text.clone(), version: 0 })),
            }
        }
    }

    /// Switches to another run. Its disk only contributes files for which the workspace has no text.
    pub(super) fn switch_to(&mut self, lab: &Lab, lesson_files: &[String]) {
        self.files.retain(|_, file| file.text.is_ok());
        self.read_disk(lab, lesson_files);
        for (path, text) in &self.on_disk {
            if !self.files.contains_key(path) {
                self.files.insert(path.clone(), SourceFile { text: text.clone(), version: 0 });
                self.is_changed = true;
            }
        }
    }

    /// Takes the disk's text for each file whose own text a recovery has copied to `previous/`. Otherwise the next command
    /// would write the file that spoiled the step again.
    pub(super) fn restore_copied(&mut self, lab: &Lab) {
        for (path, file) in &mut self.files {
            let copy = lab.download(&format!("{}{path}", ottla_lesson::PREVIOUS_FOLDER));
            let is_copied = file.text.as_ref().is_ok_and(|text| copy.is_ok_and(|copy| copy == text.as_bytes()));
            if let Some(text) = self.on_disk.get(path).filter(|text| is_copied && **text != file.text) {
                *file = SourceFile { text: text.clone(), version: file.version + 1 };
                self.is_changed = true;
            }
        }
    }

    /// Updates `on_disk` and returns its previous value.
    fn read_disk(&mut self, lab: &Lab, lesson_files: &[String]) -> BTreeMap<String, SourceText> {
        let files =
            lab.source_files(|path| self.files.contains_key(path) || lesson_files.iter().any(|name| name == path));
        std::mem::replace(&mut self.on_disk, files)
    }

    /// The path and text of each file that differs from the disk.
    pub(super) fn drafts(&self) -> impl Iterator<Item = (&str, &str)> {
        let differing = self.files.iter().filter(|(path, file)| self.on_disk.get(*path) != Some(&file.text));
        let sources = differing.filter_map(|(path, file)| Some((path.as_str(), file.text.as_deref().ok()?)));
        let tabs = self.tabs.open.iter().filter_map(|tab| Some((tab.path.as_str(), tab.draft.as_deref()?)));
        // A source file that was too large for the workspace is edited in a tab until that is closed.
        sources.filter(|(path, _)| !self.tabs.has(path)).chain(tabs)
    }

    /// Drops a source file.
    pub(super) fn forget(&mut self, path: &str) {
        self.is_changed |= self.files.remove(path).is_some();
    }

    /// The text of a file, if it differs from the disk.
    pub(super) fn draft(&self, path: &str) -> Option<&str> {
        self.drafts().find_map(|(other, text)| (other == path).then_some(text))
    }

    /// The text of each file that can be edited.
    pub(super) fn texts(&self) -> BTreeMap<String, String> {
        let mut texts = BTreeMap::new();
        for (path, file) in &self.files {
            texts.extend(file.text.iter().map(|text| (path.clone(), text.clone())));
        }
        texts
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_stored_form_is_frozen() {
        let stored = r#"{"files":{"a.py":{"text":"pass","version":2}}}"#;
        let workspace = Workspace::parse(stored);
        assert_eq!((workspace.text("a.py"), workspace.to_stored().as_str()), (Some("pass"), stored));
    }

    #[test]
    fn the_stored_form_of_tabs_is_frozen() {
        let stored = r#"{"files":{},"tabs":{"open":[{"path":"a","draft":"x"}],"shown":{"path":"a","step":1}}}"#;
        let workspace = Workspace::parse(stored);
        assert_eq!((workspace.draft("a"), workspace.to_stored().as_str()), (Some("x"), stored));
    }

    #[test]
    fn an_unreadable_value_survives_later_saves() {
        let mut workspace = Workspace::parse("print('damaged')");
        workspace.edit("a.py", "pass".to_owned());
        let reopened = Workspace::parse(&workspace.to_stored());
        assert_eq!((reopened.text("a.py"), reopened.unreadable.as_deref()), (Some("pass"), Some("print('damaged')")));
    }
}

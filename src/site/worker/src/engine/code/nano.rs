//! The `nano` processes that wait for the editor.

use super::text_file;
use ottla_lab::Lab;
use ottla_view::LabInput;
use ottla_world::ProcessState;

/// A `nano` that waits for [`LabInput::Edited`].
pub(super) struct Nano<'a> {
    pub(super) pid: u32,
    pub(super) path: &'a str,
    /// The contents that it opened.
    original: &'a [u8],
    /// The terminal that it runs in; `None` for a background process.
    pub(super) terminal: Option<u32>,
}

/// Why `nano` exits.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Exit {
    /// The learner saved the file.
    Saved,
    /// The learner closed its tab, or entered another command.
    Closed,
}

/// The waiting `nano` processes, oldest first. Suspended ones are left out, because they cannot receive the edited text.
pub(super) fn waiting(lab: &Lab) -> impl Iterator<Item = Nano<'_>> {
    lab.world().processes().filter(|info| info.state != ProcessState::Stopped).filter_map(|info| {
        let (path, original) = ottla_lab::edited_file(lab.world(), info.pid)?;
        Some(Nano { pid: info.pid.0, path, original, terminal: lab.foreground_terminal(info.pid) })
    })
}

impl Nano<'_> {
    /// Whether other commands wait for it: the rest of its line or script, or lines that were pasted after it.
    pub(super) fn has_queued_commands(&self, lab: &Lab) -> bool {
        let Some(terminal) = self.terminal else { return false };
        let running = lab.running().into_iter().nth(terminal as usize).flatten();
        let last_line = lab.entries().iter().rev().find_map(|entry| match &entry.input {
            LabInput::Type { terminal: typed_in, text } if *typed_in == terminal => Some(text.trim()),
            _ => None,
        });
        let is_alone = |line: &str| {
            matches!(line.split_whitespace().next(), Some("nano" | "vi" | "edit")) && !line.contains([';', '&', '|'])
        };
        !running.zip(last_line).is_some_and(|(running, line)| running.command.trim() == line && is_alone(line))
    }

    /// The lab input that makes this `nano` exit. `draft` is the editor's text, if that differs from the disk.
    pub(super) fn exit_input(&self, lab: &Lab, draft: Option<&str>, exit: Exit) -> LabInput {
        let text = match draft {
            Some(draft) => Some(text_file::encode(lab, self.path, draft)),
            None => text_file::raw(lab, self.path),
        };
        let is_changed = text.as_ref().is_some_and(|text| text.as_bytes() != self.original);
        let is_new = text_file::is_missing(lab, self.path);
        match (exit, self.terminal) {
            _ if is_changed => LabInput::Edited { pid: self.pid, text },
            (Exit::Saved, _) if is_new => LabInput::Edited { pid: self.pid, text: Some(String::new()) },
            // The commands that follow expect an edited file, so they are cancelled.
            (Exit::Closed, Some(terminal)) if self.has_queued_commands(lab) => LabInput::Interrupt { terminal },
            _ => LabInput::Edited { pid: self.pid, text: None },
        }
    }
}

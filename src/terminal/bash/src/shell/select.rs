//! The `select` loop. The menu is printed again only after an empty reply.

use super::{frames::Frame, read::ReadRequest, state::Shell};
use crate::lang::List;
use ottla_world::{Context, Fd};
use std::sync::Arc;

/// The terminal width.
const WIDTH: usize = 80;

/// The state of a running `select`.
#[derive(Clone, Debug)]
pub(super) struct Selection {
    pub(super) name: String,
    pub(super) values: Arc<Vec<String>>,
    pub(super) body: Arc<List>,
    /// Whether the prompt has been printed.
    pub(super) prompted: bool,
    /// Whether the menu has been printed.
    pub(super) menu_printed: bool,
}

impl Shell {
    /// Prompts, or runs the body for the reply.
    pub(super) fn step_select(&mut self, cx: &mut Context<'_>, mut selection: Selection) {
        if !std::mem::replace(&mut selection.prompted, true) {
            if !std::mem::replace(&mut selection.menu_printed, true) {
                self.print(cx, Fd::Stderr, menu(&selection.values));
            }
            let prompt = self.variables.get("PS3").unwrap_or("#? ").to_owned();
            self.print(cx, Fd::Stderr, prompt);
            self.frames.push(Frame::Select(selection));
            let request = ReadRequest { from: self.streams.stdin.clone(), end: Some(b'\n'), ..ReadRequest::default() };
            return self.start_read(cx, request, None);
        }
        if self.status != 0 {
            return self.print(cx, Fd::Stdout, "\n");
        }
        selection.prompted = false;
        let reply = self.variables.get("REPLY").unwrap_or_default().to_owned();
        if reply.is_empty() {
            selection.menu_printed = false;
            return self.frames.push(Frame::Select(selection));
        }
        let number = reply.trim().parse::<usize>().ok().and_then(|number| number.checked_sub(1));
        let value = number.and_then(|at| selection.values.get(at)).cloned().unwrap_or_default();
        if let Err(message) = self.assign(&selection.name, value) {
            self.print_error(cx, message);
            return self.abort_line(1);
        }
        let body = Frame::list(&selection.body);
        self.frames.extend([Frame::Select(selection), body]);
    }
}

fn digits(number: usize) -> usize {
    number.to_string().len()
}

/// Formats the numbered menu in columns. A menu that would fit on one row is printed as a single column.
fn menu(values: &[String]) -> String {
    let count = values.len();
    let longest = values.iter().map(|value| value.chars().count()).max().unwrap_or(0);
    let width = longest + digits(count) + 4;
    let columns = (WIDTH / width).max(1);
    let mut rows = count.div_ceil(columns).max(1);
    if rows == 1 {
        rows = count.max(1);
    }
    let mut text = String::new();
    for row in 0..rows {
        let mut column = 0;
        for at in (row..count).step_by(rows) {
            let number = if column == 0 { digits(rows) } else { digits(count) };
            text += &format!("{:>number$}) {}", at + 1, values[at]);
            if at + rows < count {
                let end = column + number + 2 + values[at].chars().count();
                text += &padding(end, column + width);
            }
            column += width;
        }
        text.push('\n');
    }
    text
}

/// Returns the tabs and spaces that advance from column `from` to column `to`.
fn padding(mut from: usize, to: usize) -> String {
    let mut text = String::new();
    while from < to {
        if to / 8 > from / 8 {
            text.push('\t');
            from += 8 - from % 8;
        } else {
            text.push(' ');
            from += 1;
        }
    }
    text
}

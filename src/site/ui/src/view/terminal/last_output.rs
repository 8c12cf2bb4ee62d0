//! Shows the output that the learner has to read: measures it for the pane's height, and scrolls to the start of a usage text.

use super::{TerminalViewProps, tail::Tail};
use crate::{dom, state::space::OutputToRead};
use std::rc::Rc;
use web_sys::{DomRect, Element};
use yew::prelude::*;

/// The space above the first visible row, in CSS pixels.
const MARGIN_PX: i32 = 4;

/// Follows a terminal's output to read. Selecting another terminal and returning keeps the learner's place in it.
#[hook]
pub(super) fn use_last_output(screen: &NodeRef, tail: &Rc<Tail>, props: &TerminalViewProps) {
    let lines = props.terminal.buffer.completed_lines();
    let is_measured = props.current && props.output_to_read.is_some();
    use_effect_with(is_measured.then(|| (screen.clone(), lines)), |measured| {
        if let Some((screen, _)) = measured {
            publish_height(screen);
        }
    });
    let is_usage = props.output_to_read == Some(OutputToRead::Usage);
    let tail = tail.clone();
    use_effect_with(is_usage.then(|| (screen.clone(), lines)), move |usage| {
        if let Some(start_px) = usage.as_ref().and_then(|(screen, _)| output_start_px(screen)) {
            tail.hold_at(start_px - MARGIN_PX);
        }
        move || {
            if is_usage {
                tail.resume();
            }
        }
    });
}

fn last_command(screen: &Element) -> Option<DomRect> {
    let row = dom::query_all(screen, ".terminal-row > .terminal-command").pop()?.parent_element()?;
    Some(row.get_bounding_client_rect())
}

/// Gives `screen.css` the height from the last command to the prompt.
fn publish_height(screen: &NodeRef) -> Option<()> {
    let screen: Element = screen.cast()?;
    let prompt = screen.query_selector(".terminal-line").ok()??.get_bounding_client_rect();
    let height = format!("{}px", (prompt.bottom() - last_command(&screen)?.top()) as i32);
    dom::document()?.body()?.style().set_property("--output-height", &height).ok()
}

/// The scroll position at which the last command's output starts.
fn output_start_px(screen: &NodeRef) -> Option<i32> {
    let screen: Element = screen.cast()?;
    Some(screen.scroll_top() + (last_command(&screen)?.bottom() - screen.get_bounding_client_rect().top()) as i32)
}

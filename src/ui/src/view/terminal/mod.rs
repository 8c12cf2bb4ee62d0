//! The terminals pane. A wide page shows two terminals side by side, including the selected one.

mod input;
mod output;
mod queued;
mod tail;

use self::{input::InputLine, output::Output, tail::Tail};
use super::{
    kit::{Button, Glyph, time_stands, use_act},
    panes::PaneFrame,
};
use crate::{
    dom::{self, resize::SizeObserver},
    messages::msg,
    model::vocabulary::Vocabulary,
    shared::Shared,
    state::{
        Engine,
        action::Action,
        files::FileAction,
        input_id,
        layout::Pane,
        terminal::{Lines, Terminal, elsewhere},
        terminal_id,
    },
    text::{terminal as words, xray::script},
};
use ottla_view::messages::PauseReason;
use web_sys::Element;
use yew::prelude::*;

/// The inputs of the terminals pane.
pub struct TerminalsPane {
    /// The terminals.
    pub terminals: Vec<Shared<Terminal>>,
    /// The first terminal that is shown.
    pub first: usize,
    /// The selected terminal.
    pub current: usize,
    /// The command history.
    pub history: Shared<Lines>,
    /// The lab's names, for word suggestions.
    pub vocabulary: Shared<Vocabulary>,
    /// Whether the pane is maximized.
    pub full: bool,
    /// Whether another terminal can be opened.
    pub has_room: bool,
    /// What the automatic pause is waiting for, if time is paused.
    pub waits: Option<PauseReason>,
    /// The engine's status.
    pub engine: Engine,
}

/// Whether a terminal is one of the two shown on a wide page.
fn is_beside(index: usize, current: usize, count: usize) -> bool {
    let first = current.saturating_sub(current % 2).min(count.saturating_sub(2));
    (first..first + 2).contains(&index)
}

/// The terminals pane.
pub fn terminals_pane(props: &TerminalsPane, act: &Callback<Action>) -> Html {
    let (count, first, current) = (props.terminals.len(), props.first, props.current.max(props.first));
    let tab = |index: usize| {
        let pressed = index == current;
        html! {
            <button type="button" key={index} class="button terminal-tab" aria-label={words::name(index)} title={words::name(index)}
                aria-pressed={pressed.to_string()} data-number={(index + 1).to_string()}
                onclick={act.reform(move |_: MouseEvent| Action::Terminal(index))}><span>{ words::name(index) }</span></button>
        }
    };
    let head = html! {
        <>
            <div class="terminal-tabs" role="group" aria-label={words::CHOOSE}>
                { for (first..count).map(tab) }
                <Button label={words::OPEN} glyph={Glyph::Plus} disabled={!props.has_room}
                    on={act.reform(|_| Action::OpenTerminal)} />
            </div>
            <Button label={msg!(files_open)} glyph={Glyph::Folder} class="terminal-files" on={act.reform(|_| Action::Files(FileAction::Open))} />
        </>
    };
    html! {
        <PaneFrame pane={Pane::Terminals} full={props.full} {head}>
            <div class="terminals">
                { for props.terminals.iter().enumerate().skip(first).map(|(index, terminal)| html! {
                    <TerminalView key={index} {index} terminal={terminal.clone()} history={props.history.clone()}
                        vocabulary={props.vocabulary.clone()} current={index == current}
                        beside={is_beside(index - first, current - first, count - first)} waits={props.waits} engine={props.engine}
                        elsewhere={elsewhere(&props.terminals, index)} />
                }) }
            </div>
        </PaneFrame>
    }
}

#[derive(Properties, PartialEq)]
struct TerminalViewProps {
    index: usize,
    terminal: Shared<Terminal>,
    history: Shared<Lines>,
    vocabulary: Shared<Vocabulary>,
    current: bool,
    beside: bool,
    waits: Option<PauseReason>,
    engine: Engine,
    elsewhere: Option<usize>,
}

/// One terminal: its output, its input line, and buttons for the keys that a touch screen lacks.
#[component]
fn TerminalView(props: &TerminalViewProps) -> Html {
    let act = use_act();
    let index = props.index;
    let screen = use_node_ref();
    let tail = use_memo((), |()| Tail::new(screen.clone()));
    use_effect_with(props.terminal.clone(), {
        let tail = tail.clone();
        move |_| tail.follow()
    });
    use_effect_with((), {
        let (screen, tail) = (screen.clone(), tail.clone());
        move |()| {
            let observer =
                screen.cast::<Element>().and_then(|element| SizeObserver::new(&element, move || tail.follow()));
            move || drop(observer)
        }
    });
    let onscroll = {
        let tail = tail.clone();
        Callback::from(move |_: Event| tail.scrolled())
    };
    let onclick = Callback::from(move |_: MouseEvent| {
        if !dom::has_selection() {
            dom::focus(&input_id(index));
        }
    });
    let (onfocusin, onmouseup) = selection(&act, index);
    let sent = Callback::from(move |()| tail.resume());
    let key = |label: &'static str, action: fn(usize) -> Action| {
        html! { <Button {label} class="terminal-key" on={act.reform(move |_| action(index))} /> }
    };
    let class = classes!(
        "terminal",
        props.current.then_some("is-current"),
        props.beside.then_some("is-beside"),
        props.terminal.buffer.has_wide_table().then_some("has-table")
    );
    html! {
        <div {class} id={terminal_id(index)} tabindex="-1" role="group" aria-label={words::name(index)}
            data-state={props.terminal.queue.state_name()} {onfocusin} {onmouseup}>
            <div class="terminal-head">
                <span class="terminal-name">{ words::name(index) }</span>
                <span class="terminal-status">{ status(&props.terminal) }</span>
                { key(words::CTRL_C, Action::Interrupt) }
                { key(words::CTRL_D, Action::EndOfInput) }
                { key(words::CLEAR, Action::Clear) }
                { key(script::TITLE, |index| Action::Script(u32::try_from(index).ok())) }
            </div>
            <div class="terminal-screen" ref={screen.clone()} {onscroll} {onclick}>
                <Output {index} terminal={props.terminal.clone()} />
                <InputLine {index} terminal={props.terminal.clone()} history={props.history.clone()}
                    vocabulary={props.vocabulary.clone()} engine={props.engine} elsewhere={props.elsewhere} {sent}
                    screen={screen.clone()} />
                <p class="terminal-stands" role="status">
                    if props.terminal.in_vain { { time_stands(props.waits, &act) } }
                </p>
            </div>
        </div>
    }
}

/// Selects a terminal when it gets the focus. That can widen it and move a button away from the pointer, so during a press
/// it waits for the release.
fn selection(act: &Callback<Action>, index: usize) -> (Callback<FocusEvent>, Callback<MouseEvent>) {
    let select_if = |selector: &'static str| {
        let act = act.clone();
        move |event: &Event| {
            if event.target_dyn_into::<Element>().is_some_and(|target| matches!(target.closest(selector), Ok(Some(_))))
            {
                act.emit(Action::Terminal(index));
            }
        }
    };
    let (focused, released) = (select_if(".terminal:not(:active)"), select_if(".terminal:focus-within"));
    (
        Callback::from(move |event: FocusEvent| focused(&event)),
        Callback::from(move |event: MouseEvent| released(&event)),
    )
}

/// The command that runs in a terminal, for its header.
fn status(terminal: &Terminal) -> String {
    match terminal.queue.running() {
        Some(running) => crate::text::streams::main_class(&running.command)
            .unwrap_or_else(|| ottla_prose::tool(&running.command).trim_start_matches("kafka-"))
            .to_owned(),
        None => msg!(terminal_status_idle).to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::is_beside;

    #[test]
    fn two_are_seen() {
        let seen = |current, count| (0..count).filter(|index| is_beside(*index, current, count)).collect::<Vec<_>>();
        assert_eq!(seen(0, 2), [0, 1]);
        assert_eq!(seen(1, 2), [0, 1]);
        assert_eq!(seen(2, 3), [1, 2]);
        assert_eq!(seen(2, 4), [2, 3]);
        assert_eq!(seen(0, 1), [0]);
    }
}

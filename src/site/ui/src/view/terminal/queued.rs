//! Shows a terminal's queued input below its input line, along with what it is waiting for.

use crate::{
    shared::Shared,
    state::{
        Engine,
        action::Action,
        terminal::{Terminal, Turn},
    },
    text::terminal as words,
    view::kit::{Button, use_act},
};
use yew::prelude::*;

/// The properties of the queued input.
#[derive(Properties, PartialEq)]
pub struct QueuedInputProps {
    /// The zero-based terminal index.
    pub index: usize,
    /// The terminal.
    pub terminal: Shared<Terminal>,
    /// The engine's status.
    pub engine: Engine,
    /// Another terminal in which a waiting command could run.
    pub elsewhere: Option<usize>,
    /// Called when the number of waiting lines changes and is not zero.
    pub came: Callback<()>,
}

/// A terminal's queued input.
#[component]
pub fn QueuedInput(props: &QueuedInputProps) -> Html {
    let act = use_act();
    let queue = &props.terminal.queue;
    let turn = queue.turn();
    let waiting: Vec<&str> = queue.waiting().collect();
    {
        let came = props.came.clone();
        let count = waiting.len() + usize::from(matches!(turn, Turn::Waits { .. }));
        use_effect_with(count, move |count| {
            if *count > 0 {
                came.emit(());
            }
        });
    }
    let head = match turn {
        Turn::Closed if props.engine == Engine::Stopped => Some(words::WAITS_FOR_ENGINE),
        Turn::Closed => Some(words::WAITS_FOR_LAB),
        _ => None,
    };
    let offer = match turn {
        Turn::Waits { command, running } => offer(props, &act, command, &running.command),
        _ => Html::default(),
    };
    html! {
        <>
            { offer }
            <div class="terminal-waits" role="status">
                if let Some(head) = head { <p>{ head }</p> }
                { for waiting.iter().map(|line| html! {
                    <p><code>{ *line }</code>{ " " }<span>{ words::WAITS }</span></p>
                }) }
            </div>
        </>
    }
}

/// The options for a command that is waiting for the foreground program to exit.
fn offer(props: &QueuedInputProps, act: &Callback<Action>, command: &str, running: &str) -> Html {
    let terminal = props.index;
    let withdraw = |run_elsewhere: bool| {
        act.reform(move |event: MouseEvent| {
            // Otherwise the click would focus this terminal, although the command may move to another.
            event.stop_propagation();
            Action::Withdraw { terminal, run_elsewhere }
        })
    };
    html! {
        <div class="terminal-offer" role="group" aria-label={words::OFFER}>
            <p role="status">{ words::RUNS_HERE }<code title={running.to_owned()}>{ running }</code></p>
            <p>{ words::WAITS_FOR_END }<code title={command.to_owned()}>{ command }</code></p>
            <Button label={words::END_IT} class="is-main" on={act.reform(move |_: MouseEvent| Action::Interrupt(terminal))} />
            if let Some(other) = props.elsewhere { <Button label={words::run_in(other)} on={withdraw(true)} /> }
            <Button label={words::DO_NOT_RUN} on={withdraw(false)} />
        </div>
    }
}

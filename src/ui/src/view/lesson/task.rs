//! A task of a step: a command to run, a line to type, or a command to work out.

use super::feedback::with_code;
use super::run::{RunCommand, box_attributes, highlighted, highlighted_rest, run_button};
use crate::{
    state::action::Action,
    text::{lesson as lesson_words, steps as words},
    view::kit::{Button, Glyph, use_act},
};
use ottla_prose::{Block, CommandHint};
use ottla_view::TaskStatus;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// A task; `status` is the engine's verdict if it is the next one.
pub fn task(key: &str, block: &Block, done: bool, status: Option<&TaskStatus>, act: &Callback<Action>) -> Html {
    match block {
        block if done => did(key, block, act),
        Block::Run { terminal, command } => {
            html! { <RunCommand key={key} terminal={*terminal} command={command.clone()} /> }
        }
        Block::Type { terminal, line } => match status.and_then(|status| status.start_first.clone()) {
            Some(command) => html! {
                <div key={key} class="task-restart"><p>{ words::ENDED }</p><RunCommand terminal={*terminal} {command} /></div>
            },
            None => type_line(key, status.and_then(|status| status.terminal).unwrap_or(*terminal), line, act),
        },
        Block::Find { terminal, command, given } => {
            html! { <Find key={key} terminal={*terminal} command={command.clone()} given={given.clone()} /> }
        }
        _ => Html::default(),
    }
}

/// A completed task, on one line. Only commands that are safe to repeat get a button to run them again.
fn did(key: &str, block: &Block, act: &Callback<Action>) -> Html {
    let (terminal, text) = match block {
        Block::Run { terminal, command } | Block::Find { terminal, command, .. } => (*terminal, command),
        Block::Type { terminal, line } => (*terminal, line),
        _ => return Html::default(),
    };
    let is_harmless = !matches!(block, Block::Type { .. })
        && ["--describe", "--list", "--verify", "fault heal"].iter().any(|word| text.contains(word));
    let run = {
        let (terminal, command) = (usize::try_from(terminal).unwrap_or(0), text.clone());
        act.reform(move |_: MouseEvent| Action::Run { terminal, command: command.clone() })
    };
    html! {
        <p key={key} class="deed-done">
            <span class="deed-told">{ Glyph::Check }{ words::DID }</span>
            if !text.is_empty() { <code title={text.clone()}>{ short(text) }</code> }
            if is_harmless { <Button label={words::AGAIN} class="is-quiet" on={run} /> }
        </p>
    }
}

/// Shortens a command by removing `--bootstrap-server` and its value.
fn short(command: &str) -> String {
    let mut words = command.split(' ');
    let mut kept = Vec::new();
    while let Some(word) = words.next() {
        if word == "--bootstrap-server" {
            words.next();
        } else {
            kept.push(word);
        }
    }
    kept.join(" ")
}

/// A line of input for the running program.
fn type_line(key: &str, terminal: u32, line: &str, act: &Callback<Action>) -> Html {
    let feed = {
        let (terminal, line) = (usize::try_from(terminal).unwrap_or(0), line.to_owned());
        act.reform(move |_: MouseEvent| Action::Feed { terminal, line: line.clone() })
    };
    html! {
        <div key={key} class="command is-input" data-terminal={terminal.to_string()}>
            <pre tabindex="0" role="group" aria-label={lesson_words::COMMAND}><code>{ line }</code></pre>
            <div class="command-foot">
                <button type="button" class="command-run is-type" onclick={feed} aria-label={words::type_line(line, terminal)}>{ words::TYPE }</button>
                <span class="command-terminal">{ words::in_terminal(terminal) }</span>
            </div>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct FindProps {
    terminal: u32,
    command: String,
    given: CommandHint,
}

/// A command that the learner works out, by filling in a blank or by typing it from a description.
#[component]
fn Find(props: &FindProps) -> Html {
    let act = use_act();
    let shown = use_state(|| false);
    let gap = use_node_ref();
    let terminal = usize::try_from(props.terminal).unwrap_or(0);
    let show = {
        let shown = shown.clone();
        Callback::from(move |_: MouseEvent| shown.set(true))
    };
    if *shown {
        return answer(props);
    }
    let (before, behind) = match &props.given {
        CommandHint::AllBut(before, behind) | CommandHint::Blank { before, after: behind, .. } => {
            (before.clone(), behind.clone())
        }
        CommandHint::Words(words) => {
            return html! {
                <div class="command is-find" data-terminal={props.terminal.to_string()}>
                    <p><b>{ with_code(words) }</b>{ " " }<span class="muted">{ words::in_terminal(props.terminal) }</span></p>
                    <Button label={words::SHOW} class="is-quiet" on={show} />
                </div>
            };
        }
    };
    let onsubmit = {
        let (gap, before, behind) = (gap.clone(), before.clone(), behind.clone());
        act.reform(move |event: SubmitEvent| {
            event.prevent_default();
            let found = gap.cast::<HtmlInputElement>().map(|input| input.value()).unwrap_or_default();
            Action::Run { terminal, command: format!("{before}{}{behind}", found.trim()) }
        })
    };
    let (class, style) = box_attributes(&props.command);
    html! {
        <form class={classes!(class, "is-gap")} ~style={style} data-terminal={props.terminal.to_string()} {onsubmit}>
            if let CommandHint::Blank { instruction, .. } = &props.given { <p>{ with_code(instruction) }</p> }
            <div class="command-gap">
                <code>{ highlighted(&before) }</code>
                <input ref={gap} type="text" class="mono" aria-label={words::GAP} placeholder={words::GAP} autocapitalize="off"
                    autocomplete="off" spellcheck="false" />
                <code>{ highlighted_rest(&behind) }</code>
            </div>
            <div class="command-foot">
                { run_button(props.terminal, lesson_words::run_title(props.terminal), None) }
                <Button label={words::SHOW} class="is-quiet" on={show} />
            </div>
        </form>
    }
}

/// The complete command below its instruction. The learner still has to run it.
fn answer(props: &FindProps) -> Html {
    let instruction = match &props.given {
        CommandHint::Words(instruction) | CommandHint::Blank { instruction, .. } => {
            Some(AttrValue::from(instruction.clone()))
        }
        CommandHint::AllBut(..) => None,
    };
    html! { <RunCommand terminal={props.terminal} command={props.command.clone()} {instruction} takes_focus=true /> }
}

#[cfg(test)]
mod tests {
    use super::short;

    #[test]
    fn the_address_is_left_out() {
        assert_eq!(short("kafka-topics.sh --bootstrap-server localhost:9092 --list"), "kafka-topics.sh --list");
        assert_eq!(short("fault kill 1"), "fault kill 1");
    }
}

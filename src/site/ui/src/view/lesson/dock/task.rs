//! The open task in the dock: a command to run or to work out, a line to send, or work in the editor.

use super::{
    Offer, Primary, Purpose,
    advice::mistake,
    command::{BLANK, card, input_card, with_blank},
    instruction,
};
use crate::{
    dom,
    messages::msg,
    model::steps::Piece,
    state::{
        State, action::Action, attempts::Retry, challenge::ChallengeAction, console::ConsoleAction, input_id,
        layout::Pane, terminal::Turn, turn::TurnAction,
    },
    text::{lesson as lesson_words, steps as words},
    view::{
        kit::{Button, ConfirmButton},
        lazy_view::perform_code_task,
        lesson::{raw, rich},
    },
};
use ottla_prose::{Block, CommandHint, Show, TestTask, counts_as_challenge};
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The dock's offer for a task.
pub fn task(state: &State, piece: &Piece, act: &Callback<Action>) -> Offer {
    let caption = state.staging.tasks.get(piece.number as usize).cloned().unwrap_or_default();
    let told = |usual: &str| {
        instruction(rich(state, if caption.instruction.is_empty() { usual } else { &caption.instruction }))
    };
    let status = state.status.task.as_ref().filter(|task| task.number == piece.number);
    let moved = |terminal: u32| status.and_then(|status| status.terminal).unwrap_or(terminal);
    let whole = |told: Html, terminal: u32, command: &str, notes: &[(String, String)]| {
        let (terminal, text) = (moved(terminal), command.to_owned());
        let mut primary = run(state, terminal, move || text.clone(), act);
        primary.name = (primary.label == msg!(command_run)).then(|| lesson_words::run(command, terminal));
        Offer::new(html! { <>{ told }{ card(command, notes) }</> }, primary)
    };
    let mut offer = match (&piece.block, status.and_then(|status| status.start_first.as_ref())) {
        (Block::Run { terminal, command }, _) => whole(told(msg!(dock_run)), *terminal, command, &caption.notes),
        (Block::Type { terminal, .. }, Some(command)) => {
            whole(instruction(words::ENDED.into()), *terminal, command, &[])
        }
        (Block::Type { terminal, line }, None) => {
            let terminal = moved(*terminal);
            let (text, name) = (line.clone(), Some(words::type_line(line, terminal)));
            let primary = if state.can_undo_attempts() {
                after_undo(msg!(dock_undo_and_send), move || Retry::Feed(terminal as usize, text.clone()), act)
            } else {
                let feed = act.reform(move |()| Action::Feed { terminal: terminal as usize, line: text.clone() });
                Primary { name, ..Primary::new(Purpose::Run, words::TYPE, feed) }
            };
            Offer::new(html! { <>{ told(msg!(dock_type)) }{ input_card(line) }</> }, primary)
        }
        (Block::Find { terminal, command, given }, _) => {
            let told = told(match given {
                CommandHint::Words(text) | CommandHint::Blank { instruction: text, .. } => text,
                CommandHint::AllBut(..) => msg!(dock_fill_blank),
            });
            match state.turn.solution == Some(piece.number) {
                true => whole(told, *terminal, command, &caption.notes),
                false => match command_after_edit(state, command, given) {
                    Some(command) => save_and_run(whole(told, *terminal, command, &[]), piece.number, act),
                    None => find(state, told, (piece.number, moved(*terminal)), given, act),
                },
            }
        }
        (block, _) => code(block, act),
    };
    follow_terminal(state, piece, &mut offer, act);
    offer.assists.extend(
        last_edit(state, piece)
            .filter(|_| !matches!(piece.block, Block::Find { .. }))
            .map(|edit| solution_button(state, edit, act)),
    );
    offer
}

/// A button that undoes the refused attempts before it does the task.
fn after_undo(label: &'static str, next: impl Fn() -> Retry + 'static, act: &Callback<Action>) -> Primary {
    Primary::new(Purpose::Run, label, act.reform(move |()| Action::UndoAttempts(Some(next()))))
}

/// The button that runs a command. After a wrong attempt, it first undoes that, or stops the program that is still running.
fn run(state: &State, terminal: u32, command: impl Fn() -> String + 'static, act: &Callback<Action>) -> Primary {
    let terminal = terminal as usize;
    if state.can_undo_attempts() {
        return after_undo(msg!(dock_undo_and_run), move || Retry::Run(terminal, command()), act);
    }
    let is_busy = state.terminals.all.get(terminal).is_some_and(|terminal| terminal.queue.running().is_some());
    let (stops, act) = (is_busy && mistake(state).is_some(), act.clone());
    let on = Callback::from(move |()| {
        if stops {
            act.emit(Action::Interrupt(terminal));
        }
        act.emit(Action::Run { terminal, command: command() });
    });
    Primary::new(Purpose::Run, if stops { msg!(dock_stop_and_run_again) } else { msg!(command_run) }, on)
}

/// The button waits while the task's terminal has input to send, and offers to stop a program that is in its way.
fn follow_terminal(state: &State, piece: &Piece, offer: &mut Offer, act: &Callback<Action>) {
    let Some((index, terminal)) =
        state.task_terminal().and_then(|index| Some((index, state.terminals.all.get(index)?)))
    else {
        return;
    };
    let is_running = state.status.task.as_ref().is_some_and(|task| task.is_running);
    match terminal.queue.turn() {
        Turn::Waits { command, .. } if !is_running => {
            // The learner may have changed the blank since its command was queued.
            let around =
                around_blank(piece).filter(|(before, after)| command.starts_with(before) && command.ends_with(after));
            let act = act.clone();
            let on = Callback::from(move |()| {
                if let Some(((before, after), answer)) = around.as_ref().zip(blank().filter(|it| !it.is_empty())) {
                    act.emit(Action::Run { terminal: index, command: format!("{before}{answer}{after}") });
                }
                act.emit(Action::Interrupt(index));
            });
            offer.primary = Primary::new(Purpose::Stop, msg!(dock_stop_and_run), on);
        }
        Turn::Waits { .. } => {}
        _ => offer.primary.is_busy = terminal.queue.is_sending(),
    }
}

/// The command before and after a task's blank.
fn around_blank(piece: &Piece) -> Option<(String, String)> {
    match &piece.block {
        Block::Find {
            given: CommandHint::AllBut(before, after) | CommandHint::Blank { before, after, .. }, ..
        } => Some((before.clone(), after.clone())),
        _ => None,
    }
}

/// What the learner has entered in the blank, if one is shown.
fn blank() -> Option<String> {
    Some(dom::element(BLANK)?.dyn_into::<HtmlInputElement>().ok()?.value().trim().to_owned())
}

/// A command that the learner works out, by filling in a blank or by typing it.
fn find(
    state: &State,
    told: Html,
    (number, terminal): (u32, u32),
    given: &CommandHint,
    act: &Callback<Action>,
) -> Offer {
    let mut offer = match given {
        CommandHint::AllBut(before, after) | CommandHint::Blank { before, after, .. } => {
            let around = (before.clone(), after.clone());
            let command = move || format!("{}{}{}", around.0, blank().unwrap_or_default(), around.1);
            let primary = run(state, terminal, command, act);
            Offer::new(html! { <>{ told }{ with_blank(number, (before, after), primary.on.clone()) }</> }, primary)
        }
        CommandHint::Words(_) if state.can_undo_attempts() => {
            let undo = act.reform(|()| Action::UndoAttempts(None));
            Offer::new(told, Primary::new(Purpose::Undo, msg!(dock_undo), undo))
        }
        CommandHint::Words(_) => {
            let act = act.clone();
            let go = move |()| {
                act.emit(Action::Terminal(terminal as usize));
                // Elsewhere a touch screen's keyboard stays closed, but this button asks for it.
                match dom::element(&input_id(terminal as usize))
                    .filter(|input| dom::is_touched() && dom::is_seen(input))
                {
                    Some(input) => drop(input.focus()),
                    None => act.emit(Action::Go(Pane::Terminals)),
                }
            };
            let is_in_console = state.scene().is_some_and(|scene| scene.show == Show::Console);
            let label = if is_in_console { msg!(dock_type_instead) } else { msg!(dock_type_command) };
            Offer::new(told, Primary::new(Purpose::Type, label, go.into()))
        }
    };
    offer.assists.push(show_solution(number, act));
    offer
}

fn show_solution(number: u32, act: &Callback<Action>) -> Html {
    let show = act.reform(move |_| {
        dom::focus(crate::state::DOCK_BUTTON);
        Action::Turn(TurnAction::ShowSolution(number))
    });
    html! { <Button label={msg!(dock_show_solution)} class="is-quiet" on={show} /> }
}

/// In a step that opens a file, the solution `EDIT; COMMAND` stands for an edit by hand, followed by the command.
fn command_after_edit<'c>(state: &State, solution: &'c str, given: &CommandHint) -> Option<&'c str> {
    let is_edit = matches!(given, CommandHint::Words(_)) && state.drawing().edit.is_some();
    solution.rsplit_once("; ").filter(|_| is_edit).map(|(_, command)| command)
}

fn save_and_run(mut offer: Offer, number: u32, act: &Callback<Action>) -> Offer {
    offer.primary = Primary::new(Purpose::Save, msg!(dock_save_and_run), offer.primary.on);
    offer.assists.push(show_solution(number, act));
    offer
}

/// Makes the editor perform a task.
fn perform(task: &'static str, file: &str, version: &str, act: &Callback<Action>) -> Callback<()> {
    let (file, version) = (file.to_owned(), version.to_owned());
    act.reform(move |()| {
        perform_code_task(task, &file, &version);
        if task == "solution" {
            Action::Challenge(ChallengeAction::CodeSolution)
        } else {
            Action::Console(ConsoleAction::ShowCode)
        }
    })
}

/// The last edit up to a task. An edit counts as done after the first keystroke, so its solution stays available.
fn last_edit<'s>(state: &'s State, piece: &Piece) -> Option<&'s Block> {
    let tasks = state.open_step()?.pieces.iter().filter(|other| other.is_task() && other.number <= piece.number);
    tasks.map(|task| &task.block).rfind(|block| matches!(block, Block::Edit { .. }))
}

/// In a project, showing the solution decides the result, so it needs a second click.
fn solution_button(state: &State, edit: &Block, act: &Callback<Action>) -> Html {
    let Block::Edit { file, version, .. } = edit else { return Html::default() };
    let (label, on) = (msg!(dock_show_solution), perform("solution", file, version, act));
    match state.lesson.as_deref().is_some_and(counts_as_challenge) {
        true => html! { <ConfirmButton {label} sure={msg!(challenge_project_confirm)} class="is-quiet" {on} /> },
        false => html! { <Button {label} class="is-quiet" on={on.reform(|_| ())} /> },
    }
}

/// A task in the editor: an edit, whose instruction is in the step's text, or Test under faults.
fn code(block: &Block, act: &Callback<Action>) -> Offer {
    let (text, task, label) = match block {
        Block::Edit { file, version, .. } => {
            let primary = Primary::new(Purpose::Type, msg!(code_task_edit, file), perform("edit", file, version, act));
            return Offer::new(Html::default(), primary);
        }
        Block::Test { instruction, expect: TestTask::Open } => {
            (instruction.as_str(), "open-run", msg!(code_task_open_run))
        }
        Block::Test { instruction, .. } => (instruction.as_str(), "test", msg!(code_task_test)),
        _ => ("", "test", msg!(code_task_test)),
    };
    let body = html! { if !text.is_empty() { <div class="dock-task">{ raw(text) }</div> } };
    Offer::new(body, Primary::new(Purpose::Run, label, perform(task, "", "", act)))
}

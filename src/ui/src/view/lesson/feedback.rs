//! Feedback on the open step: an attempt in progress, what went wrong, and buttons to restart or go back.

use crate::{
    dom,
    messages::msg,
    model::steps::StepRow,
    state::action::Action,
    text::steps as words,
    view::kit::{Button, Glyph},
};
use ottla_view::{LessonStatus, Mistake};
use web_sys::Element;
use yew::prelude::*;

/// The feedback, in a live region that stays in place so that screen readers announce each change.
pub fn feedback(status: &LessonStatus, steps: &StepRow, act: &Callback<Action>) -> Html {
    let task = status.task.as_ref();
    let mistake = task.and_then(|task| task.mistake.as_ref()).map(sentence);
    let problem = mistake.or_else(|| status.is_stuck.then(|| html! { msg!(steps_stuck) }));
    let earlier = status.go_back_to.and_then(|step| Some((step, &steps.steps.get(step as usize)?.head.name)));
    html! {
        <div class="task-feedback" aria-live="polite">
            if let Some(problem) = problem {
                <InView class="task-error">
                    <p>{ Glyph::Warn }<span>{ problem }</span></p>
                    <Button label={words::TRY_AGAIN} class="is-quiet" on={act.reform(|_| Action::TryAgain)} />
                    if let Some((step, name)) = earlier {
                        <Button label={msg!(steps_go_back, number = step + 1, name)} class="is-quiet task-go-back"
                            on={act.reform(move |_| Action::GoBackTo(step))} />
                    }
                </InView>
            } else if task.is_some_and(|task| task.is_running) {
                <p class="task-running">{ msg!(task_running) }</p>
            }
        </div>
    }
}

/// The sentence about a mistake, with the argument that it quotes set as code.
fn sentence(mistake: &Mistake) -> Html {
    use Mistake::{ExtraArgument, MissingArgument, NameInUse, Unreachable, WrongArgument, WrongKey};
    let text = words::mistake(mistake);
    let (ExtraArgument(code)
    | MissingArgument(code)
    | NameInUse(code)
    | Unreachable(code)
    | WrongArgument(code)
    | WrongKey(code)) = mistake
    else {
        return html! { text };
    };
    match text.rsplit_once(code.as_str()) {
        Some((before, after)) => html! { <>{ before }<code>{ code }</code>{ after }</> },
        None => html! { text.clone() },
    }
}

#[derive(Properties, PartialEq)]
struct InViewProps {
    class: &'static str,
    children: Html,
}

/// A box that scrolls into view when it appears.
#[component]
fn InView(props: &InViewProps) -> Html {
    let element = use_node_ref();
    use_effect_with(element.clone(), |element| element.cast::<Element>().iter().for_each(dom::show));
    html! { <div ref={element} class={props.class}>{ props.children.clone() }</div> }
}

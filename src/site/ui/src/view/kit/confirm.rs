//! A button for irreversible actions. The first click only asks for confirmation, and the prompt times out.

use super::Button;
use gloo_timers::callback::Timeout;
use yew::prelude::*;

/// How long the confirmation prompt is shown, in milliseconds.
const ASKING_MS: u32 = 4_000;

/// The properties of a confirmation button.
#[derive(Properties, PartialEq)]
pub struct ConfirmButtonProps {
    /// Its normal label.
    pub label: &'static str,
    /// Its label while it asks for confirmation.
    pub sure: &'static str,
    /// Additional classes.
    #[prop_or_default]
    pub class: Classes,
    /// Called on the second click.
    pub on: Callback<()>,
}

/// A button that requires a second click to confirm.
#[component]
pub fn ConfirmButton(props: &ConfirmButtonProps) -> Html {
    let asking = use_state(|| false);
    {
        let asking = asking.clone();
        use_effect_with(*asking, move |now| {
            let timeout = now.then(|| Timeout::new(ASKING_MS, move || asking.set(false)));
            move || drop(timeout)
        });
    }
    let on = {
        let (asking, on) = (asking.clone(), props.on.clone());
        Callback::from(move |_: MouseEvent| {
            if *asking {
                on.emit(());
            }
            asking.set(!*asking);
        })
    };
    html! { <Button label={if *asking { props.sure } else { props.label }} {on} class={classes!(props.class.clone(), asking.then_some("is-danger"))} /> }
}

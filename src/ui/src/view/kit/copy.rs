//! A button that copies a text. Serves lessons and scripts; invariant: it says that the text was copied only if it was.

use super::{Button, Glyph};
use crate::{dom, text::copy as words};
use gloo_timers::callback::Timeout;
use yew::{platform::spawn_local, prelude::*};

/// How long the button says what came of it, in milliseconds.
const SAID_MS: u32 = 1_500;

/// The button's properties.
#[derive(Properties, PartialEq)]
pub struct CopyButtonProps {
    /// The text.
    pub text: AttrValue,
    /// The button's name.
    pub label: &'static str,
    /// The name is read beside the picture.
    #[prop_or_default]
    pub in_words: bool,
    /// A shorter name to show beside the icon.
    #[prop_or_default]
    pub short: Option<&'static str>,
    /// There is nothing to copy yet.
    #[prop_or_default]
    pub disabled: bool,
    /// More classes.
    #[prop_or_default]
    pub class: Classes,
}

/// A button that copies a text.
#[component]
pub fn CopyButton(props: &CopyButtonProps) -> Html {
    let copied = use_state(|| None::<bool>);
    {
        let copied = copied.clone();
        use_effect_with(*copied, move |now| {
            let timeout = now.map(|_| Timeout::new(SAID_MS, move || copied.set(None)));
            move || drop(timeout)
        });
    }
    let on = {
        let (text, copied) = (props.text.clone(), copied.clone());
        Callback::from(move |_: MouseEvent| {
            let (text, copied) = (text.clone(), copied.clone());
            spawn_local(async move { copied.set(Some(dom::copy(&text).await)) });
        })
    };
    let (glyph, label) = match *copied {
        None => (Glyph::Copy, props.label),
        Some(true) => (Glyph::Check, words::COPIED),
        Some(false) => (Glyph::Warn, words::REFUSED),
    };
    html! {
        <Button {label} {glyph} words={props.in_words.then_some(label).or(props.short)} {on} disabled={props.disabled} class={props.class.clone()} />
    }
}

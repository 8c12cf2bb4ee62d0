//! A button that copies text to the clipboard and reports whether that succeeded.

use super::{Button, Glyph};
use crate::{dom, text::copy as words};
use gloo_timers::callback::Timeout;
use yew::{platform::spawn_local, prelude::*};

/// How long the button shows the result, in milliseconds.
const SAID_MS: u32 = 1_500;

/// The properties of a copy button.
#[derive(Properties, PartialEq)]
pub struct CopyButtonProps {
    /// The text to copy.
    pub text: AttrValue,
    /// The button's label.
    pub label: &'static str,
    /// Whether to show the label beside the icon.
    #[prop_or_default]
    pub in_words: bool,
    /// A shorter label to show beside the icon.
    #[prop_or_default]
    pub short: Option<&'static str>,
    /// Whether the button is disabled, because there is nothing to copy yet.
    #[prop_or_default]
    pub disabled: bool,
    /// Additional CSS classes.
    #[prop_or_default]
    pub class: Classes,
}

/// A button that copies text to the clipboard.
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
    let short = props.short.map(|short| if *copied == Some(true) { label } else { short });
    html! {
        <Button {label} {glyph} words={props.in_words.then_some(label).or(short)} {on} disabled={props.disabled} class={props.class.clone()} />
    }
}

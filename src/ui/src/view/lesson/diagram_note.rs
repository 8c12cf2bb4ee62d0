//! A sentence in a step that refers to an element of the diagram. While that element is drawn, the sentence is shown
//! and the element is highlighted.

use crate::{dom, state::STAGE, view::kit::Glyph};
use gloo_timers::callback::{Interval, Timeout};
use ottla_prose::Place;
use yew::prelude::*;

/// The interval at which the diagram is polled, in milliseconds. It changes at most ten times a second.
const LOOK_MS: u32 = 200;
/// For this many polls, the element is scrolled back into view if it grows or is pushed down.
const GROWS_LOOKS: i32 = 25;
/// The delay after which a sentence about an element that must exist is shown even if the element is not drawn, in
/// milliseconds.
const LATE_MS: u32 = 3000;
/// The attribute that highlights an element. The diagram's own rendering never sets it.
const MEANT: &str = "data-meant";

/// The properties of a sentence about the diagram.
#[derive(Properties, PartialEq)]
pub struct DiagramNoteProps {
    /// The diagram element it refers to.
    pub place: Place,
    /// The sentence, as HTML from our own Markdown renderer.
    pub text: String,
}

/// A sentence about an element of the diagram.
#[component]
pub fn DiagramNote(props: &DiagramNoteProps) -> Html {
    let there = use_state_eq(Drawn::default);
    use_effect_with((*there, props.place.clone()), |(there, place)| {
        // Scroll the element into view. If it does not fit, show its beginning.
        if let Some(stage) = dom::element(STAGE).filter(|_| there.times > 0) {
            dom::all(&stage, &selector(place)).iter().rev().for_each(dom::show);
        }
    });
    {
        let there = there.clone();
        use_effect_with(props.place.clone(), move |place| {
            let (place, looked) = (place.clone(), place.clone());
            let (mut looks, mut last) = (0, Drawn::default());
            let mut look = move || {
                let found = mark(&looked, true);
                // After a while, leave scrolling to the user.
                if found == 0 || last.times == 0 || looks < GROWS_LOOKS {
                    last = Drawn { times: found, end: end(&looked) };
                }
                looks += i32::from(found > 0);
                there.set(last);
            };
            look();
            let timer = Interval::new(LOOK_MS, look);
            move || {
                drop(timer);
                mark(&place, false);
            }
        });
    }
    let late = use_state_eq(|| false);
    {
        let late = late.clone();
        use_effect_with((), move |()| {
            let timer = Timeout::new(LATE_MS, move || late.set(true));
            move || drop(timer)
        });
    }
    // Show the sentence anyway if its element must exist but does not fit in the diagram.
    let kind = props.place.as_str().split(':').next().unwrap_or_default();
    let is_sure = matches!(kind, "record" | "end" | "lane" | "topic" | "copy" | "rack" | "disk" | "metric");
    let is_said = there.times > 0 || (*late && is_sure);
    html! {
        <div class="hint" data-look={props.place.as_str().to_owned()} hidden={!is_said}>
            { Glyph::Look }<div class="prose">{ super::raw(&props.text) }</div>
        </div>
    }
}

/// The rendered state of a diagram element.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Drawn {
    /// The number of matching DOM elements.
    times: usize,
    /// The bottom edge of the last one, in pixels from the top of the diagram's content, regardless of scrolling.
    end: i32,
}

/// The CSS selector for a place. Place names contain no characters that need escaping.
fn selector(place: &Place) -> String {
    format!("[data-place~=\"{}\"]", place.as_str())
}

/// The bottom edge of a place in the diagram. This forces a layout.
fn end(place: &Place) -> i32 {
    let Some(stage) = dom::element(STAGE) else { return 0 };
    let bottom = dom::all(&stage, &selector(place)).last().map_or(0.0, |last| last.get_bounding_client_rect().bottom());
    (bottom - stage.get_bounding_client_rect().top()) as i32 + stage.scroll_top()
}

/// Adds or removes a place's highlight and returns the number of matches. An element that has been reused for something
/// else loses its highlight.
fn mark(place: &Place, meant: bool) -> usize {
    let Some(stage) = dom::element(STAGE) else { return 0 };
    let here = selector(place);
    let marked = format!("[{MEANT}=\"{}\"]", place.as_str());
    for element in dom::all(&stage, &if meant { format!("{marked}:not({here})") } else { marked }) {
        drop(element.remove_attribute(MEANT));
    }
    let found = dom::all(&stage, &here);
    for element in found.iter().filter(|element| meant && !element.has_attribute(MEANT)) {
        drop(element.set_attribute(MEANT, place.as_str()));
    }
    found.len()
}

//! A sentence about a place in the picture. Serves steps; invariant: it is said while that place is there, and the place is marked then.

use crate::{dom, state::STAGE, view::kit::Glyph};
use gloo_timers::callback::{Interval, Timeout};
use ottla_prose::Place;
use yew::prelude::*;

/// How often the picture is asked, in milliseconds: it changes ten times a second at most.
const LOOK_MS: u32 = 200;
/// So many looks long a place is brought into sight again when more of it comes, or when something above it pushes it away.
const GROWS_LOOKS: i32 = 25;
/// After so long a sentence about what must be there is said although it is not drawn, in milliseconds.
const LATE_MS: u32 = 3000;
/// The attribute by which a place is marked; the picture's own drawing never sets it.
const MEANT: &str = "data-meant";

/// The sentence's properties.
#[derive(Properties, PartialEq)]
pub struct LookProps {
    /// The place.
    pub place: Place,
    /// The sentence, as HTML from our own markdown writer.
    pub text: String,
}

/// A sentence about a place in the picture.
#[component]
pub fn Look(props: &LookProps) -> Html {
    let there = use_state_eq(Drawn::default);
    use_effect_with((*there, props.place.clone()), |(there, place)| {
        // What the text speaks of is in sight without scrolling: all of it, or else its beginning.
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
                // After a while people scroll by themselves.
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
    // What was there for certain, and has no room in the picture, is spoken of all the same.
    let kind = props.place.as_str().split(':').next().unwrap_or_default();
    let is_sure = matches!(kind, "record" | "end" | "lane" | "topic" | "copy");
    let is_said = there.times > 0 || (*late && is_sure);
    html! {
        <div class="hint" data-look={props.place.as_str().to_owned()} hidden={!is_said}>
            { Glyph::Look }<div class="prose">{ super::raw(&props.text) }</div>
        </div>
    }
}

/// What is in the picture of a place.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Drawn {
    /// How often it is there.
    times: usize,
    /// Where the last of it ends, in pixels from the picture's beginning, however far that is scrolled.
    end: i32,
}

/// Where a place is drawn. Its letters mean nothing to a selector.
fn selector(place: &Place) -> String {
    format!("[data-place~=\"{}\"]", place.as_str())
}

/// Where a place ends in the picture. The browser has to lay out the page for that.
fn end(place: &Place) -> i32 {
    let Some(stage) = dom::element(STAGE) else { return 0 };
    let bottom = dom::all(&stage, &selector(place)).last().map_or(0.0, |last| last.get_bounding_client_rect().bottom());
    (bottom - stage.get_bounding_client_rect().top()) as i32 + stage.scroll_top()
}

/// Marks a place, or no longer; how often it is there. An element that another thing has taken over since loses its mark.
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

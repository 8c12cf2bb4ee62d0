//! A sentence about a place in the diagram or a line of output. An eye links it to the ring around that place.

use crate::{dom, messages::msg, model::decimal::whole, state::STAGE, view::kit::Glyph};
use gloo_timers::callback::{Interval, Timeout};
use ottla_prose::Place;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The interval at which the diagram is polled, in milliseconds. It changes at most ten times a second.
const LOOK_MS: u32 = 100;
/// For this many polls, the element is scrolled back into view if it grows or is pushed down.
const GROWS_LOOKS: i32 = 50;
/// The delay after which a sentence about an element that must exist is shown even if the element is not drawn, in
/// milliseconds.
const LATE_MS: u32 = 3000;
/// The attribute that highlights an element. The diagram's own rendering never sets it.
const MEANT: &str = "data-meant";
/// Half the width of the eye, in CSS pixels.
const EYE_RADIUS: f64 = 13.0;
/// An element that is narrower than this has the eye beside it, in CSS pixels.
const SMALL_WIDTH: i32 = 60;

/// The properties of [`Sentence`].
#[derive(Properties, PartialEq)]
pub struct SentenceProps {
    /// The place that it refers to.
    pub place: Place,
    /// The sentence, as HTML from our own Markdown renderer.
    pub text: String,
    /// A button that asks for the cause, or nothing.
    pub why: Html,
    /// Whether its place gets the ring.
    pub is_marked: bool,
    /// Whether a condition has proved it. Otherwise it is shown only while its place is drawn.
    pub is_true: bool,
    /// Called when the learner asks to see its place.
    pub choose: Callback<()>,
}

/// A sentence about a place.
#[component]
pub fn Sentence(props: &SentenceProps) -> Html {
    let (node, is_late) = (use_node_ref(), use_state_eq(|| false));
    let is_drawn = use_ring(props.place.clone(), props.is_marked);
    let late = is_late.setter();
    use_effect_with((), move |()| {
        let timer = Timeout::new(LATE_MS, move || late.set(true));
        move || drop(timer)
    });
    let kind = props.place.as_str().split(':').next().unwrap_or_default();
    let must_exist = matches!(kind, "record" | "end" | "lane" | "topic" | "copy" | "rack" | "disk" | "metric");
    let is_said = is_drawn || props.is_true || kind == "output" || (*is_late && must_exist);
    use_effect_with((is_said && props.is_marked, node.clone()), |(is_new, node)| {
        let has_begun = |node: &Element| *is_new && matches!(node.closest(".has-begun"), Ok(Some(_)));
        node.cast::<Element>().filter(has_begun).iter().for_each(dom::show);
    });
    let choose = props.choose.reform(|_: MouseEvent| ());
    html! {
        <div ref={node} class={classes!("sentence", props.is_marked.then_some("is-marked"), (kind == "output").then_some("is-quote"))}
            data-look={props.place.as_str().to_owned()} hidden={!is_said} onclick={choose}>
            <button type="button" class="eye" aria-label={if kind == "output" { msg!(look_show_line) } else { msg!(look_show_place) }}>{ Html::from(Glyph::Eye) }</button>
            <div class="prose">{ super::raw(&props.text) }{ props.why.clone() }</div>
        </div>
    }
}

/// The properties of [`Ring`].
#[derive(Properties, PartialEq)]
pub struct RingProps {
    /// The place.
    pub place: Place,
}

/// Draws a ring around a place for as long as it is mounted.
#[component]
pub fn Ring(props: &RingProps) -> Html {
    use_ring(props.place.clone(), true);
    Html::default()
}

/// Returns whether a place is drawn. While another view replaces the diagram, the last answer holds.
#[hook]
fn use_ring(place: Place, is_marked: bool) -> bool {
    let is_drawn = use_state_eq(|| false);
    let drawn = is_drawn.setter();
    use_effect_with((place, is_marked), move |(place, is_marked)| {
        let (place, looked, is_marked) = (place.clone(), place.clone(), *is_marked);
        let (mut looks, mut last_bottom) = (0, None);
        let mut look = move || {
            let Some(stage) = dom::element(STAGE) else { return };
            let found = dom::all(&stage, &selector(&looked));
            drawn.set(!found.is_empty());
            if !is_marked {
                return;
            }
            mark(&stage, &looked, &found);
            let bottom = found.last().map(|last| (position(&stage, last).2 as i32, stage.client_height()));
            // After a while, leave scrolling to the user. If the place does not fit, its beginning is shown.
            if std::mem::replace(&mut last_bottom, bottom) != bottom && looks < GROWS_LOOKS {
                found.iter().rev().for_each(dom::show);
            }
            looks = if found.is_empty() { 0 } else { looks + 1 };
        };
        look();
        let timer = Interval::new(LOOK_MS, look);
        move || {
            drop(timer);
            dom::element(STAGE).filter(|_| is_marked).iter().for_each(|stage| mark(stage, &place, &[]));
        }
    });
    *is_drawn
}

/// The CSS selector for a place. Place names contain no characters that need escaping.
fn selector(place: &Place) -> String {
    format!("[data-place~=\"{}\"]", place.as_str())
}

/// The right, top and bottom edge of an element, measured from the corner of the diagram's content.
fn position(stage: &HtmlElement, element: &Element) -> (f64, f64, f64) {
    let (frame, area) = (stage.get_bounding_client_rect(), element.get_bounding_client_rect());
    let top = frame.top() - f64::from(stage.scroll_top());
    (area.right() - frame.left(), area.top() - top, area.bottom() - top)
}

/// Gives the ring to `found`, and the eye to the last of the widest. An element that has been reused loses its ring.
fn mark(stage: &HtmlElement, place: &Place, found: &[Element]) {
    for element in
        dom::all(stage, &format!("[{MEANT}=\"{}\"]", place.as_str())).iter().filter(|old| !found.contains(old))
    {
        drop(element.remove_attribute(MEANT));
    }
    for element in found.iter().filter(|element| !element.has_attribute(MEANT)) {
        drop(element.set_attribute(MEANT, place.as_str()));
    }
    drop(stage.toggle_attribute_with_force("data-eye", !found.is_empty()));
    let widest = found.iter().max_by_key(|element| element.client_width());
    if let Some(element) = widest {
        let (right, top, _) = position(stage, element);
        // On its corner, the eye would cover much of a small element.
        let away = if element.client_width() < SMALL_WIDTH { EYE_RADIUS - 2.0 } else { 3.0 };
        let (x, y) = ((right + away).min(f64::from(stage.client_width()) - EYE_RADIUS), (top - 3.0).max(EYE_RADIUS));
        drop(stage.style().set_property("--eye", &format!("{}px auto auto {}px", whole(y), whole(x))));
    }
}

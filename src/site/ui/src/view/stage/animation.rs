//! Animates records from producer to leader, and from there to followers and consumers.
//!
//! Only records that were really sent are animated, and none if they arrive too fast to follow.

use crate::model::decimal::whole;
use crate::{
    dom::{self, all},
    model::animation::{Motion, journeys},
    state::cluster::ClusterSnapshot,
};
use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The duration of one movement, in milliseconds. It must match `stage.css`.
const LASTS_MS: u32 = 420;
/// The delay between records that move together, in milliseconds.
const APART_MS: u32 = 60;

/// The properties of the animation layer.
#[derive(Properties, PartialEq)]
pub struct AnimationProps {
    /// The latest view.
    pub picture: ClusterSnapshot,
    /// Whether to animate records.
    pub moves: bool,
}

/// The overlay in which records are animated.
#[component]
pub fn Animation(props: &AnimationProps) -> Html {
    let air = use_node_ref();
    let before = use_mut_ref(|| None::<ClusterSnapshot>);
    {
        let air = air.clone();
        use_effect_with((props.picture.clone(), props.moves), move |(picture, moves)| {
            let last = before.borrow_mut().replace(picture.clone());
            if let (Some(last), true, false) = (last, *moves, dom::reduced_motion()) {
                for journey in journeys(&last, picture) {
                    fly(&air, &journey);
                }
            }
        });
    }
    html! { <div class="air" ref={air} aria-hidden="true" inert={true}></div> }
}

/// A clone of a record's element that no selector for the original finds.
fn travelling_clone(record: &Element) -> Option<HtmlElement> {
    let clone: HtmlElement = record.clone_node_with_deep(true).ok()?.dyn_into().ok()?;
    for attribute in ["data-record", "data-place", "data-coming", "data-meant"] {
        clone.remove_attribute(attribute).ok()?;
    }
    clone.class_list().add_1("is-travelling").ok()?;
    // Outside its log, the clone needs the class that puts its key above its value.
    let is_stacked = matches!(record.closest(".is-stacked"), Ok(Some(_)));
    clone.class_list().toggle_with_force("is-stacked", is_stacked).ok()?;
    Some(clone)
}

/// Animates a clone of a record's element. The record at the destination is hidden until the clone arrives.
fn fly(air: &NodeRef, journey: &Motion) -> Option<()> {
    let air: Element = air.cast()?;
    let stage = air.parent_element()?;
    let record = |copy: Option<i32>| {
        let all = all(&stage, &format!("[data-lane='{}'] [data-record='{}']", journey.lane, journey.offset));
        // A scene without a row per replica shows only the leader's log.
        let holder = |element: &Element| {
            element
                .closest("[data-copy]")
                .ok()
                .flatten()
                .and_then(|row| row.get_attribute("data-copy")?.parse::<i32>().ok())
        };
        all.iter().find(|element| holder(element).is_none_or(|holder| Some(holder) == copy)).cloned()
    };
    let program = |pid: u32| stage.query_selector(&format!("[data-pid='{pid}']")).ok().flatten();
    let (from, to, arrives) = match *journey {
        Motion { producer: Some(producer), to_copy: None, .. } => (program(producer)?, record(journey.leader)?, true),
        Motion { to_copy: Some(copy), .. } => (
            record(journey.leader)?,
            record(Some(copy)).filter(|to| to.closest("[data-copy]").ok().flatten().is_some())?,
            true,
        ),
        Motion { consumer: Some(consumer), .. } => (record(journey.leader)?, program(consumer)?, false),
        _ => return None,
    };
    let (corner, from, goal) =
        (air.get_bounding_client_rect(), from.get_bounding_client_rect(), to.get_bounding_client_rect());
    let likeness = travelling_clone(&record(journey.leader).or_else(|| arrives.then(|| to.clone()))?)?;
    let size = (if arrives { &goal } else { &from }).clone();
    let place = |area: &web_sys::DomRect| {
        (
            area.left() + (area.width() - size.width()) / 2.0 - corner.left(),
            area.top() + (area.height() - size.height()) / 2.0 - corner.top(),
        )
    };
    let delay = LASTS_MS * journey.stage + APART_MS * journey.place;
    let style = likeness.style();
    let ((x, y), (to_x, to_y)) = (place(&from), place(&goal));
    for (name, value) in [
        ("--from", format!("translate({}px, {}px)", whole(x), whole(y))),
        ("--to", format!("translate({}px, {}px)", whole(to_x), whole(to_y))),
        ("--delay", format!("{delay}ms")),
        ("inline-size", format!("{}px", whole(size.width()))),
        ("block-size", format!("{}px", whole(size.height()))),
    ] {
        style.set_property(name, &value).ok()?;
    }
    air.append_child(&likeness).ok()?;
    if arrives {
        to.set_attribute("data-coming", "").ok()?;
    }
    Timeout::new(delay + LASTS_MS, move || {
        likeness.remove();
        drop(to.remove_attribute("data-coming"));
    })
    .forget();
    Some(())
}

//! The arrows from producers into the log, and from each consumer's position to its card. They are measured from the
//! rendered elements.

use crate::model::decimal::whole;
use crate::{dom::all, messages::msg};
use web_sys::Element;
use yew::prelude::*;

/// The minimum length of an arrow, in CSS pixels.
const SHORTEST: f64 = 10.0;

/// The properties of the arrow layer.
#[derive(Properties, PartialEq)]
pub struct ArrowsProps {
    /// Counts the renders of the diagram. Each one can move its boxes, also while time is paused.
    pub render: u64,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Arrow {
    pub(super) path: String,
    pub(super) class: Option<&'static str>,
}

/// The overlay with the arrows.
#[component]
pub fn Arrows(props: &ArrowsProps) -> Html {
    let layer = use_node_ref();
    let ways = use_state_eq(Vec::<Arrow>::new);
    {
        let (layer, ways) = (layer.clone(), ways.clone());
        use_effect_with(props.render, move |_| ways.set(find(&layer).unwrap_or_default()));
    }
    html! {
        <svg class="ways" ref={layer} aria-hidden="true"><title>{ msg!(diagram_arrows) }</title>
            { for ways.iter().map(|way| html! { <path class={way.class} d={way.path.clone()} /> }) }
        </svg>
    }
}

fn find(layer: &NodeRef) -> Option<Vec<Arrow>> {
    let layer: Element = layer.cast()?;
    let stage = layer.parent_element()?;
    let corner = layer.get_bounding_client_rect();
    // An element's horizontal centre, top and bottom, relative to the layer's corner.
    let spot = |element: &Element| {
        let area = element.get_bounding_client_rect();
        (area.left() + area.width() / 2.0 - corner.left(), area.top() - corner.top(), area.bottom() - corner.top())
    };
    let mut ways = super::connections::arrows(&stage, &layer);
    let mut draw = |(x, y): (f64, f64), (to_x, to_y): (f64, f64), waits: bool| {
        if to_y - y > SHORTEST {
            let half = (to_y - y) / 2.0;
            let [x, from, bend, to_x, unbend, to] = [x, y, y + half, to_x, to_y - half, to_y - 3.0].map(whole);
            let path = format!("M{x} {from}C{x} {bend} {to_x} {unbend} {to_x} {to}m-4 -5l4 5l4 -5");
            ways.push(Arrow { path, class: waits.then_some("is-waiting") });
        }
    };
    let large = stage.query_selector(".is-large").ok().flatten();
    for part in all(&stage, ".part") {
        let boards = all(&part, ".topic");
        let (Some(first), Some(last)) = (boards.first(), boards.last()) else { continue };
        let slot = large.as_ref().and_then(|_| part.query_selector(".slot").ok()?);
        for writer in all(&part, ".writers > .is-writer") {
            let (x, _, bottom) = spot(&writer);
            let to = slot.as_ref().map_or((x, spot(first).1), |slot| (spot(slot).0, spot(slot).1));
            draw((x, bottom), to, writer.class_list().contains("is-waiting"));
        }
        for between in all(&part, ".is-between") {
            let (x, top, bottom) = spot(&between);
            let above =
                boards.iter().map(&spot).filter(|board| board.2 <= top).map(|board| board.2).fold(0.0, f64::max);
            let below = boards
                .iter()
                .map(&spot)
                .filter(|board| board.1 >= bottom)
                .map(|board| board.1)
                .fold(f64::INFINITY, f64::min);
            draw((x, above), (x, top), false);
            if below.is_finite() {
                draw((x, bottom), (x, below), between.class_list().contains("is-open"));
            }
        }
        let readers = all(&part, ".readers .is-reader:not(.is-idle)");
        // An arrow to a later row of cards would cross the first row.
        let first_row_end = readers.first().map_or(0.0, |first| spot(first).2);
        for reader in readers {
            let (x, top, _) = spot(&reader);
            let pid = reader.get_attribute("data-pid").unwrap_or_default();
            let place = slot.as_ref().and_then(|_| part.query_selector(&format!(".log [data-reader='{pid}']")).ok()?);
            match place {
                Some(place) => draw((spot(&place).0, spot(&place).2), (x, top), false),
                None if top < first_row_end && reader.closest(".squad").ok().flatten().is_none() => {
                    draw((x, spot(last).2), (x, top), false)
                }
                None => {}
            }
        }
    }
    Some(ways)
}

//! The arrows from producers into a topic, and from the topic to its consumers. They are measured from the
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
    // Consumers branch from one point, so that none seems to feed another or to belong to the producer above it.
    let mut draw = |(x, y): (f64, f64), (to_x, to_y): (f64, f64), waits: bool| {
        if to_y - y > SHORTEST {
            let [x, from, bend, to_x, to] = [x, y, y + (to_y - y) * 0.4, to_x, to_y - 3.0].map(whole);
            let path = format!("M{x} {from}V{bend}H{to_x}V{to}m-4 -5l4 5l4 -5");
            ways.push(Arrow { path, class: waits.then_some("is-waiting") });
        }
    };
    let frame = all(&stage, ".topic-frame").first().map(&spot);
    for producer in all(&stage, ".cluster-actors .is-writer:not(.is-absent)") {
        let (x, _, bottom) = spot(&producer);
        draw((x, bottom), (x, frame.map_or(bottom, |frame| frame.1)), false);
    }
    for part in all(&stage, ".part") {
        let boards: Vec<_> = all(&part, ".topic").iter().map(&spot).collect();
        let (Some(first), Some(last)) = (boards.first(), boards.last()) else { continue };
        for producer in all(&part, ".writers > .is-writer:not(.is-absent)") {
            let (x, _, bottom) = spot(&producer);
            draw((x, bottom), (x, first.1), producer.class_list().contains("is-waiting"));
        }
        for between in all(&part, ".side:not(.readers, .writers, .squad > *) > .is-reader:not(.is-absent)") {
            let (x, top, bottom) = spot(&between);
            if let Some(above) = boards.iter().rfind(|board| board.2 <= top) {
                draw((x, above.2), (x, top), false);
            }
            if let Some(below) = boards.iter().find(|board| board.1 >= bottom) {
                draw((x, bottom), (x, below.1), between.class_list().contains("is-open"));
            }
        }
        let consumers = all(&part, ".readers > .squad, .readers > .is-reader, .loose > .is-reader:not(.is-absent)");
        // An arrow to a later row of cards would cross the first row.
        let first_row_end = consumers.first().map_or(0.0, |first| spot(first).2);
        for (x, top, _) in consumers.iter().map(&spot).filter(|(_, top, _)| *top < first_row_end) {
            draw((last.0, last.2), (x, top), false);
        }
    }
    Some(ways)
}

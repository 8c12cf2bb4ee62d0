//! Scales a scene to the diagram's size: larger on a large screen, and a little smaller if it would otherwise scroll.

use crate::dom::{self, resize::SizeObserver};
use ottla_prose::{Scene, StepStaging};
use web_sys::HtmlElement;
use yew::prelude::*;

/// The diagram's size on the reference screen, at which scenes have their natural size, in CSS pixels.
const NATURAL: (f64, f64) = (920.0, 410.0);
/// The limits of the scale, in percent. Below the lower one, the smallest labels would be hard to read.
const MIN_PERCENT: u32 = 80;
const MAX_PERCENT: u32 = 140;
/// The largest width of a step that chooses its terms, with its insets, as in `actors.css`.
pub const MAX_STAGED_WIDTH: f64 = 988.0;
/// The assumed width until the diagram is measured.
const FIRST_WIDTH: i32 = 900;

/// Scales the scene in `stage`, and returns the width that it has. Within one step the scale only shrinks, so that it
/// does not oscillate.
#[hook]
pub fn use_fit(stage: &NodeRef, step: (Option<Scene>, StepStaging, usize), scales: bool) -> f64 {
    let size = use_state_eq(|| (FIRST_WIDTH, 0));
    let redraw = use_force_update();
    let (resize, again) = (size.setter(), redraw.clone());
    use_effect_with(stage.clone(), move |stage| {
        let observer = stage.cast::<HtmlElement>().and_then(|element| {
            let measured = element.clone();
            let measure = move || {
                // A hidden tab has no width. A scroll bar must not count, or it would reset the scale that removes it.
                if measured.offset_width() > 0 {
                    resize.set((measured.offset_width(), measured.offset_height()));
                }
                again.force_update();
            };
            measure();
            SizeObserver::new(&element, measure)
        });
        move || drop(observer)
    });
    let scales = scales && has_zoom();
    let scale = use_memo((step, *size, scales), |(_, (width, height), scales)| {
        let room = (f64::from(*width) / NATURAL.0).min(f64::from(*height) / NATURAL.1);
        std::cell::Cell::new(if *scales { ((room * 100.0) as u32).clamp(100, MAX_PERCENT) } else { 100 })
    });
    let (percent, stage) = (scale.get(), stage.clone());
    use_effect(move || {
        let Some(stage) = stage.cast::<HtmlElement>().filter(|_| scales) else { return };
        let zoom = format!("{percent}%");
        let is_new = stage.style().get_property_value("--zoom").is_ok_and(|before| before != zoom);
        drop(stage.style().set_property("--zoom", &zoom));
        let (room, needed) = (f64::from(stage.client_height()), f64::from(stage.scroll_height()));
        if needed > room + 1.0 && percent > MIN_PERCENT && !dom::all(&stage, ".parts").is_empty() {
            scale.set(((f64::from(percent) * room / needed) as u32).clamp(MIN_PERCENT, percent - 1));
            redraw.force_update();
        } else if is_new {
            // The arrows were measured at the previous scale.
            redraw.force_update();
        }
    });
    f64::from(size.0) * 100.0 / f64::from(percent)
}

/// Whether the browser has the CSS property `zoom`.
fn has_zoom() -> bool {
    let style = dom::document().and_then(|document| document.body()).map(|body| body.style());
    style.is_some_and(|style| js_sys::Reflect::has(&style, &"zoom".into()) == Ok(true))
}

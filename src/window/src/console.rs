//! Relays the console's queries between `www/console/embedded.js` and the worker. They bypass the components, so polling
//! renders nothing.

use ottla_view::messages::InspectRequest;
use wasm_bindgen::{JsCast, closure::Closure, prelude::wasm_bindgen};
use web_sys::Event;

/// The event's `detail` is the query's id, a space, and the query.
const QUERY_EVENT: &str = "ottla-console-query";

#[wasm_bindgen]
extern "C" {
    /// Gives the console the response to a query.
    #[wasm_bindgen(js_name = ottlaConsoleAnswer)]
    pub fn answer(id: u32, response: Option<&str>);
}

/// Passes each query to `send`, for as long as the document lives.
pub fn relay_queries(send: impl Fn(InspectRequest) + 'static) {
    let listener = Closure::<dyn Fn(Event)>::new(move |event: Event| parse(&event).into_iter().for_each(&send));
    if let Some(window) = web_sys::window() {
        // A listener can always be added.
        drop(window.add_event_listener_with_callback(QUERY_EVENT, listener.as_ref().unchecked_ref()));
    }
    listener.forget();
}

fn parse(event: &Event) -> Option<InspectRequest> {
    let detail = js_sys::Reflect::get(event, &"detail".into()).ok()?.as_string()?;
    let (id, query) = detail.split_once(' ')?;
    Some(InspectRequest::Console { id: id.parse().ok()?, query: query.to_owned() })
}

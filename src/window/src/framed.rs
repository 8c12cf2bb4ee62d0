//! What a page that shows this one in a frame hears of it: `www/lab.js` makes events of it. Invariant: goals, their texts and how many are
//! reached, which any page may know; nothing that was typed, and nothing that was seen.

use ottla_view::messages::GoalRow;
use serde_json::{Value, json};

/// The message for a lesson's goals as they stand.
pub fn goals(lesson: Option<&str>, goals: &[GoalRow]) -> Value {
    let rows: Vec<Value> =
        goals.iter().map(|GoalRow { id, text, done, .. }| json!({ "id": id, "text": text, "done": done })).collect();
    json!({ "ottla": "goals", "lesson": lesson, "done": goals.iter().filter(|goal| goal.done).count(), "goals": rows })
}

/// Says it to the page around this one, if there is one.
#[cfg(target_arch = "wasm32")]
pub fn tell(message: &Value) {
    let Some(window) = web_sys::window() else { return };
    let around = window.parent().ok().flatten().filter(|parent| !js_sys::Object::is(parent, &window));
    // The default serializer would produce `Map`s, and `undefined` for `null`.
    let message = serde::Serialize::serialize(message, &serde_wasm_bindgen::Serializer::json_compatible());
    if let (Some(around), Ok(message)) = (around, message) {
        // Whoever frames the page may know this: `*` is any site.
        drop(around.post_message(&message, "*"));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn goals_are_told_and_nothing_else_of_them() {
        let goal = |id: &str, done| GoalRow {
            id: id.into(),
            text: format!("The goal {id}"),
            done,
            missing: "`secret` is not there".into(),
            hints: vec!["secret".into()],
            more_hints: 1,
        };
        let told = goals(Some("acks"), &[goal("tip", true), goal("payment", false)]).to_string();
        let wanted = json!({ "ottla": "goals", "lesson": "acks", "done": 1, "goals": [
            { "id": "tip", "text": "The goal tip", "done": true },
            { "id": "payment", "text": "The goal payment", "done": false },
        ] });
        assert_eq!(told, wanted.to_string());
    }
}

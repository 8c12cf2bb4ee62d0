//! The playback controls.

use crate::{
    state::{Engine, State, action::Action, prediction::PredictionAction},
    text,
    view::kit::{Button, Glyph, on_some},
};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// The selectable speeds, in thousandths of real time.
const SPEEDS: &[u32] = &[100, 250, 500, 1_000, 2_000, 5_000, 10_000, 100_000, 1_000_000, 10_000_000];

/// Play or Pause, and with `is_complete` the controls for stepping and speed.
pub fn run_controls(state: &State, is_complete: bool, act: &Callback<Action>) -> Html {
    let (playing, speed) = (state.clock.runs(), state.clock.speed);
    let disabled = state.engine != Engine::Running;
    let onchange = on_some(act, |event: Event| {
        let select: HtmlSelectElement = event.target_dyn_into()?;
        select.value().parse().ok().map(Action::Speed)
    });
    let (label, glyph) = if playing { (text::PAUSE, Glyph::Pause) } else { (text::PLAY, Glyph::Play) };
    let offered = SPEEDS.iter().copied();
    let other = (!SPEEDS.contains(&speed)).then_some(speed);
    html! {
        <div class="run" role="group" aria-label={text::TIME}>
            if state.can_guess() {
                <Button label={text::prediction::ASK} class="run-guess" on={act.reform(|_| Action::Guess(PredictionAction::Ask))} />
            }
            <Button {label} {glyph} words={label} key_name="p" {disabled} on={act.reform(move |_| Action::Play(!playing))}
                class={classes!("run-play", playing.then_some("is-playing"))} />
            if is_complete {
                <Button label={text::STEP} glyph={Glyph::Step} words={text::STEP} key_name="." {disabled}
                    on={act.reform(|_| Action::step(false))} />
                <Button label={text::NEXT} glyph={Glyph::Next} key_name="n" {disabled}
                    on={act.reform(|_| Action::step(true))} />
                <select class="select" aria-label={text::SPEED} title={text::SPEED} {disabled} {onchange}>
                    { for offered.chain(other).map(|offered| html! {
                        <option value={offered.to_string()} selected={offered == speed}>{ text::speed(offered) }</option>
                    }) }
                </select>
            }
        </div>
    }
}

//! The figure of a Streams application's windows, with one column per record in the order of arrival.

use super::{Figure, FigureCell, FigureInput, FigureRow, MAX_COLUMNS, Tone, count};
use crate::{measure::seconds_since_midnight, messages::msg};
use ottla_view::streams::{ArrivalRow, WindowRow};

/// The records of one key, each in the row of its window: counted or dropped.
pub(super) fn windows(input: FigureInput<'_>) -> Option<Figure> {
    let view = input.facts.view.streams.last()?.tasks.iter().find_map(|task| task.windows.as_ref())?;
    let arrivals = view.arrivals.iter().filter(|arrival| arrival.key.as_deref() == Some(input.name));
    let arrivals: Vec<(u32, &ArrivalRow)> = (0..MAX_COLUMNS).zip(arrivals).collect();
    let label = |timestamp_ms| seconds_since_midnight(timestamp_ms).to_string();
    let row = |window: &WindowRow| {
        let in_window =
            arrivals.iter().filter(|(_, arrival)| (window.start_ms..window.end_ms).contains(&arrival.timestamp_ms));
        let cells = in_window.map(|(column, arrival)| {
            let cell = |tone| FigureCell::column(*column, tone, label(arrival.timestamp_ms));
            if window.closed_by.is_some_and(|closing| closing < arrival.number) {
                cell(Tone::Harm).with_note(msg!(experiment_dropped))
            } else if arrival.stream_time_ms >= window.end_ms {
                cell(Tone::Notable).with_note(msg!(experiment_in_grace))
            } else {
                cell(Tone::Solid)
            }
        });
        let (start, end) = (seconds_since_midnight(window.start_ms), seconds_since_midnight(window.end_ms));
        let note = match window.closed_by {
            Some(_) => msg!(experiment_window_closed, seconds = seconds_since_midnight(window.end_ms + view.grace_ms)),
            None => msg!(experiment_window_open).to_owned(),
        };
        FigureRow { note, ..FigureRow::new(msg!(experiment_window, start, end), cells) }
    };
    let stream_time = arrivals
        .iter()
        .map(|(column, arrival)| FigureCell::column(*column, Tone::Success, label(arrival.stream_time_ms)));
    let windows: Vec<&WindowRow> = view.windows.iter().filter(|window| window.key == input.name).collect();
    let stream_time = FigureRow::new(msg!(experiment_stream_time), stream_time);
    let rows: Vec<FigureRow> = [stream_time].into_iter().chain(windows.iter().copied().map(row)).collect();
    let closing =
        windows.first()?.closed_by.and_then(|number| arrivals.iter().find(|(_, arrival)| arrival.number == number));
    Some(Figure {
        caption: msg!(experiment_windows).to_owned(),
        length: arrivals.len() as u32,
        totals: vec![
            ("dropped", count(rows.iter().flat_map(|row| row.starts_with_tone(Tone::Harm)))),
            ("in_grace", count(rows.iter().flat_map(|row| row.starts_with_tone(Tone::Notable)))),
            ("final_at_s", closing.map(|(_, arrival)| seconds_since_midnight(arrival.stream_time_ms))),
        ],
        rows,
        ..Figure::default()
    })
}

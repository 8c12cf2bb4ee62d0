//! Positions the markers for frames in flight.
//!
//! A marker lies on the line between its two nodes, and is omitted if either node is not drawn.

use ottla_view::InFlightFrame;

/// A point, in CSS pixels.
pub type Point = (f64, f64);

/// The endpoints of a line.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Ends {
    /// The sender's position.
    pub from: Point,
    /// The receiver's position.
    pub to: Point,
}

/// A frame's marker.
#[derive(Clone, Debug, PartialEq)]
pub struct FrameMark {
    /// The line it moves along.
    pub ends: Ends,
    /// Its current position.
    pub at: Point,
    /// The API name.
    pub api: String,
    /// Whether it is a response.
    pub is_response: bool,
}

/// The maximum number of markers drawn.
const MAX_MARKS: usize = 24;

/// The markers at a given time. `place` returns the centre of a node.
pub fn marks(flights: &[InFlightFrame], now_us: u64, place: &dyn Fn(i32) -> Option<Point>) -> Vec<FrameMark> {
    let mark = |flight: &InFlightFrame| {
        let ends = Ends { from: place(flight.from)?, to: place(flight.to)? };
        let share = share(flight, now_us);
        let between = |from: f64, to: f64| (from + (to - from) * share).round();
        let at = (between(ends.from.0, ends.to.0), between(ends.from.1, ends.to.1));
        Some(FrameMark { ends, at, api: flight.api.clone(), is_response: flight.is_response })
    };
    flights.iter().filter_map(mark).take(MAX_MARKS).collect()
}

/// A frame's progress, from 0 to 1. This is only for drawing, so floating point cannot affect the simulation.
fn share(flight: &InFlightFrame, now_us: u64) -> f64 {
    let whole = flight.arrives_us.saturating_sub(flight.sent_us).max(1);
    let gone = now_us.saturating_sub(flight.sent_us).min(whole);
    gone as f64 / whole as f64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn marks_lie_on_their_lines() {
        let flight = |from, to| InFlightFrame {
            from,
            to,
            api: "Fetch".into(),
            is_response: false,
            sent_us: 100,
            arrives_us: 300,
        };
        let place = |node: i32| (node < 3).then(|| (f64::from(node) * 100.0, 10.0));
        let flights = [flight(0, 1), flight(2, 1), flight(1, 9)];
        let at = |now| marks(&flights, now, &place).iter().map(|spot| spot.at).collect::<Vec<_>>();
        assert_eq!(at(150), [(25.0, 10.0), (175.0, 10.0)]);
        assert_eq!(at(0), [(0.0, 10.0), (200.0, 10.0)]);
        assert_eq!(at(999), [(100.0, 10.0), (100.0, 10.0)]);
    }
}

//! The line on which a message travels between two boxes of the diagram.

use super::decimal::round;

/// The space between a line's end and its box, in CSS pixels.
const MARGIN: f64 = 3.0;
/// How far from a box's corner a line ends at least, in CSS pixels.
const CORNER: f64 = 14.0;
/// The length of an arrowhead, in CSS pixels.
const HEAD: f64 = 6.0;

type Point = (f64, f64);

/// A box, in CSS pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
#[allow(missing_docs, reason = "the field names are self-explanatory")]
pub struct Area {
    pub left: f64,
    pub top: f64,
    pub right: f64,
    pub bottom: f64,
}

impl Area {
    fn middle(self) -> f64 {
        self.top.midpoint(self.bottom)
    }
}

/// A line of horizontal and vertical segments.
#[derive(Clone, Debug, PartialEq)]
pub struct Wire {
    points: Vec<Point>,
    /// The index of the point at which the message rests.
    rest: usize,
}

impl Wire {
    /// A line from the right side of `near` to `far`, which turns at `turn_x` if it has to. The message rests beside `near`.
    pub fn new(near: Area, far: Area, turn_x: f64) -> Wire {
        let (x, y) = (near.right + MARGIN, near.middle());
        let rest_of_line = if far.left > near.right {
            let end = (far.left - MARGIN, y.min(far.bottom - CORNER).max(far.top + CORNER));
            if end.1 == y { vec![end] } else { vec![(end.0 - CORNER, y), (end.0 - CORNER, end.1), end] }
        } else if far.right > turn_x {
            vec![(turn_x, y), (turn_x, if far.middle() > y { far.top - MARGIN } else { far.bottom + MARGIN })]
        } else {
            vec![(turn_x, y), (turn_x, far.middle()), (far.right + MARGIN, far.middle())]
        };
        let start = vec![(x, y), (x.midpoint(rest_of_line[0].0), y)];
        Wire { points: [start, rest_of_line].concat(), rest: 1 }
    }

    /// The same line in the other direction.
    pub fn reversed(mut self) -> Wire {
        self.points.reverse();
        Wire { rest: self.points.len() - 1 - self.rest, ..self }
    }

    /// The SVG path up to the point at which the message rests.
    pub fn path_to_rest(&self) -> String {
        path(&self.points[..=self.rest])
    }

    /// The SVG path of the whole line, with its arrowhead.
    pub fn arrow(&self) -> String {
        let [.., before, (x, y)] = self.points[..] else { return String::new() };
        let step = |from: f64, to: f64| if from == to { 0.0 } else { HEAD.copysign(to - from) };
        let (dx, dy) = (step(before.0, x), step(before.1, y));
        path(&[&self.points[..], &[(x - dx + dy, y - dy + dx), (x, y), (x - dx - dy, y - dy - dx)]].concat())
    }
}

fn path(points: &[Point]) -> String {
    format!("M{}", Vec::from_iter(points.iter().map(|(x, y)| format!("{} {}", round(*x), round(*y)))).join("L"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn area(left: f64, top: f64, width: f64) -> Area {
        Area { left, top, right: left + width, bottom: top + 40.0 }
    }

    #[test]
    fn a_line_ends_on_the_nearest_free_side() {
        let cases = [
            (area(206.0, 0.0, 50.0), "M203 20L153 20"),
            (area(0.0, 100.0, 400.0), "M203 97L203 20L153 20"),
            (area(0.0, 100.0, 100.0), "M103 120L203 120L203 20L153 20"),
        ];
        for (far, expected) in cases {
            let wire = Wire::new(area(0.0, 0.0, 100.0), far, 203.0).reversed();
            assert_eq!(wire.path_to_rest(), expected);
            assert!(wire.arrow().ends_with("L103 20L109 14L103 20L109 26"), "{}", wire.arrow());
        }
    }
}

//! The timeline's markers and its time scale.
//!
//! Of simultaneous markers, the one with the higher priority is shown. Nothing is placed after the present.

/// The kind of a marker, in ascending order of priority.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// A user input.
    Typed,
    /// Any other event.
    Other,
    /// A controller is requesting votes.
    Vote,
    /// A group rebalanced.
    Shares,
    /// Replicas are in sync, or a broker was unfenced.
    In,
    /// A broker removed records.
    CutOff,
    /// Links were healed.
    Joined,
    /// A node was healed.
    Mended,
    /// A leader was elected.
    Leads,
    /// A replica fell out of sync, or a broker was fenced.
    Out,
    /// A request was rejected, or a program logged an error.
    Error,
    /// A node is degraded or paused.
    Paused,
    /// Links are cut, slow or lossy.
    Cut,
    /// A process is down.
    Down,
    /// Acknowledged records were lost.
    Lost,
}

/// A row of the expanded timeline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Row {
    /// Input in the terminal with this zero-based index.
    Terminal(u32),
    /// Faults injected and healed.
    Faults,
    /// Cluster events.
    Cluster,
}

/// A marker on the timeline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    /// Its time, in microseconds.
    pub at_us: u64,
    /// Its kind.
    pub kind: Kind,
    /// The short label drawn on the marker.
    pub on: String,
    /// Its description.
    pub words: String,
    /// Its row.
    pub row: Row,
    /// A description of the user input behind it, if any. Such a marker can be undone.
    pub user_input: Option<String>,
}

/// The maximum delay between a command and the fault that it causes, in microseconds.
const CAUSED_US: u64 = 700_000;
/// Markers in the same row are merged if they are closer than this, in microseconds.
const TOGETHER_US: u64 = 150_000;
/// On the collapsed timeline, markers closer than this count as simultaneous.
const AT_ONCE_US: u64 = 60_000;
/// Identical messages within this period, such as from several brokers, are shown once.
const SAID_US: u64 = 5_000_000;

/// Appends a marker, merging it with a related one. `several` gives the description for several markers of one kind.
pub fn add(marks: &mut Vec<Mark>, mut mark: Mark, several: fn(Kind) -> Option<&'static str>) {
    let within = |other: &Mark, us: u64| mark.at_us.saturating_sub(other.at_us) < us;
    if mark.user_input.is_none() {
        let is_said = |other: &Mark| other.words == mark.words;
        if marks.iter().rev().take_while(|other| within(other, SAID_US)).any(is_said) {
            return;
        }
        let together = if mark.row == Row::Faults { CAUSED_US } else { TOGETHER_US };
        let near = marks.iter().rposition(|other| other.row == mark.row).filter(|at| within(&marks[*at], together));
        // A typed line is merged only with a fault that it caused.
        if let Some(at) = near.filter(|at| mark.row == Row::Faults || marks[*at].user_input.is_none()) {
            let other = &mut marks[at];
            if mark.kind <= other.kind {
                if let Some(words) = several(mark.kind).filter(|_| mark.kind == other.kind) {
                    words.clone_into(&mut other.words);
                }
                return;
            }
            mark.user_input = other.user_input.take();
            marks.remove(at);
        }
    }
    marks.push(mark);
}

/// The latest marker up to a time. Of simultaneous markers, the one with the highest priority wins.
pub fn last(marks: &[Mark], until_us: u64) -> Option<&Mark> {
    let past = &marks[..marks.partition_point(|mark| mark.at_us <= until_us)];
    let newest = past.last()?;
    let mut found = newest;
    for mark in past.iter().rev().take_while(|mark| newest.at_us - mark.at_us < AT_ONCE_US) {
        if mark.kind > found.kind {
            found = mark;
        }
    }
    Some(found)
}

/// Idle periods longer than this are drawn collapsed, in microseconds.
const QUIET_US: u64 = 4_000_000;
/// The space reserved for the latest label before the present, in units of the smallest gap.
const LAST: f64 = 4.0;

/// The width of the gap between two markers. It is logarithmic, so that a network hop and seven idle days fit on one
/// timeline.
fn room(us: u64) -> f64 {
    /// Gaps up to this length have roughly the same width.
    const SHORT_US: u64 = 100_000;
    /// The binary logarithm of `SHORT_US`, and the factor that converts binary to decimal logarithms.
    const SHORT: f64 = 16.61;
    const PLACES: f64 = 0.301;
    // Interpolate linearly between powers of two. The standard logarithm is not worth its code size here.
    let us = us.saturating_add(SHORT_US);
    let power = us.ilog2();
    1.0 + (f64::from(power) + us as f64 / (1_u64 << power) as f64 - 1.0 - SHORT) * PLACES
}

/// Maps times to positions on the timeline, from 0 to 1, and back.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Scale {
    /// The times whose positions are known, in ascending order.
    times: Vec<u64>,
    /// Their positions, in units of the smallest gap.
    ends: Vec<f64>,
}

impl Scale {
    /// Builds the scale for a run, from its start to its latest time.
    pub fn new(marks: &[Mark], from_us: u64, to_us: u64) -> Self {
        let mut scale = Self { times: vec![from_us], ends: vec![0.0] };
        let mut end = 0.0;
        let mut last_us = from_us;
        for at_us in marks.iter().map(|mark| mark.at_us).chain([to_us]) {
            if at_us > last_us && at_us <= to_us {
                end += if at_us == to_us { room(at_us - last_us).max(LAST) } else { room(at_us - last_us) };
                last_us = at_us;
                scale.times.push(at_us);
                scale.ends.push(end);
            }
        }
        scale
    }

    /// The position of a time.
    pub fn place(&self, at_us: u64) -> f64 {
        let next = self.times.partition_point(|time| *time <= at_us);
        let (Some(to), Some(end)) = (self.times.get(next), self.ends.last()) else { return 1.0 };
        let Some(before) = next.checked_sub(1) else { return 0.0 };
        let (from, left) = (self.times[before], self.ends[before]);
        (left + (at_us - from) as f64 / (to - from) as f64 * (self.ends[next] - left)) / end
    }

    /// The time at a position.
    pub fn when(&self, place: f64) -> u64 {
        let (Some(to), Some(end)) = (self.times.last(), self.ends.last()) else { return 0 };
        let place = place * end;
        let next = self.ends.partition_point(|end| *end <= place);
        let Some(before) = next.checked_sub(1).filter(|_| next < self.ends.len()) else {
            return if next == 0 { self.times[0] } else { *to };
        };
        let (from, left) = (self.times[before], self.ends[before]);
        from + ((place - left) / (self.ends[next] - left) * (self.times[next] - from) as f64) as u64
    }

    /// The start and end of each idle period.
    pub fn folds(&self) -> impl Iterator<Item = (u64, u64)> {
        self.times.windows(2).map(|pair| (pair[0], pair[1])).filter(|(from, to)| to - from > QUIET_US)
    }

    /// The markers to draw and their positions, for one row or all rows. Of two markers closer than `apart`, only the
    /// one with the higher priority is drawn.
    pub fn thin<'m>(&self, marks: &'m [Mark], row: Option<Row>, apart: f64) -> Vec<(f64, &'m Mark)> {
        let mut kept: Vec<(f64, &Mark)> = Vec::new();
        'marks: for mark in marks.iter().filter(|mark| row.is_none_or(|row| mark.row == row)) {
            let place = self.place(mark.at_us);
            while let Some((_, near)) = kept.last().filter(|(other, _)| place - other < apart) {
                if mark.kind <= near.kind {
                    continue 'marks;
                }
                kept.pop();
            }
            kept.push((place, mark));
        }
        kept
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn mark(at_us: u64, kind: Kind, row: Row) -> Mark {
        Mark { at_us, kind, on: String::new(), words: format!("{kind:?}"), row, user_input: None }
    }

    fn all(marks: impl IntoIterator<Item = Mark>) -> Vec<Mark> {
        let mut kept = Vec::new();
        for mark in marks {
            add(&mut kept, mark, |kind| (kind == Kind::Cut).then_some("links are cut"));
        }
        kept
    }

    #[test]
    fn a_fault_and_its_command_are_one() {
        let typed = Mark { user_input: Some("fault link 1 2 cut".into()), ..mark(1_000_000, Kind::Typed, Row::Faults) };
        let line = Mark { user_input: Some("ls".into()), ..mark(1_000_100, Kind::Typed, Row::Terminal(0)) };
        let cut = |at_us, words: &str| Mark { words: words.into(), ..mark(at_us, Kind::Cut, Row::Faults) };
        let marks = all([typed, line, cut(1_200_000, "1 and 2 are cut off"), cut(1_400_000, "1 and 3 are cut off")]);
        let found: Vec<_> =
            marks.iter().map(|mark| (mark.at_us, mark.words.as_str(), mark.user_input.as_deref())).collect();
        assert_eq!(found, [(1_000_100, "Typed", Some("ls")), (1_200_000, "links are cut", Some("fault link 1 2 cut"))]);
    }

    #[test]
    fn what_happens_at_once_is_told_once_by_its_weight() {
        let marks = all([
            mark(10, Kind::In, Row::Cluster),
            mark(20, Kind::Leads, Row::Cluster),
            mark(30, Kind::In, Row::Cluster),
            // The same message shortly afterwards comes from the other brokers.
            mark(3_000_000, Kind::Leads, Row::Cluster),
            mark(9_000_000, Kind::Leads, Row::Cluster),
        ]);
        assert_eq!(marks.iter().map(|mark| mark.at_us).collect::<Vec<_>>(), [20, 9_000_000]);
        assert_eq!(last(&marks, 8_000_000).map(|mark| mark.at_us), Some(20));
        assert_eq!(last(&marks, 5), None);
    }

    #[test]
    fn a_hop_and_seven_days_stand_on_one_line() {
        let day = 86_400_000_000;
        let marks = [1_000, 2_000, 1_000_000, 7 * day].map(|at_us| mark(at_us, Kind::Other, Row::Cluster));
        let scale = Scale::new(&marks, 0, 7 * day + 1_000_000);
        let places: Vec<f64> = marks.iter().map(|mark| scale.place(mark.at_us)).collect();
        assert!(places.is_sorted_by(|one, next| next - one > 0.05), "{places:?}");
        assert!(places[3] - places[2] < 0.5, "{places:?}");
        assert_eq!((scale.place(0), scale.place(8 * day)), (0.0, 1.0));
        assert_eq!(scale.folds().collect::<Vec<_>>(), [(1_000_000, 7 * day)]);
        for at_us in [0, 500, 1_000, 700_000, 3 * day, 7 * day] {
            assert!(scale.when(scale.place(at_us)).abs_diff(at_us) <= at_us / 1000 + 1, "{at_us}");
        }
        assert_eq!((scale.when(0.0), scale.when(1.0)), (0, 7 * day + 1_000_000));
        assert_eq!((Scale::new(&[], 5, 5).place(5), Scale::new(&[], 5, 5).when(0.5)), (1.0, 5));
    }

    #[test]
    fn where_two_do_not_fit_the_heavier_one_stays() {
        let marks = [
            mark(1_000_000, Kind::Typed, Row::Cluster),
            mark(1_000_001, Kind::Lost, Row::Faults),
            mark(1_000_002, Kind::Typed, Row::Cluster),
            mark(9_000_000, Kind::Typed, Row::Cluster),
        ];
        let scale = Scale::new(&marks, 0, 10_000_000);
        let at = |row| scale.thin(&marks, row, 0.2).iter().map(|(_, mark)| mark.at_us).collect::<Vec<_>>();
        assert_eq!((at(None), at(Some(Row::Cluster))), (vec![1_000_001, 9_000_000], vec![1_000_000, 9_000_000]));
    }
}

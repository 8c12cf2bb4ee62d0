//! Moments in words, with their marks. Serves the line of time; invariant: made of what was done and of facts, and what a mark shows its words say, too.

use super::{events::in_words, faults, node_name};
use crate::model::{
    density::is_internal,
    moments::{Kind, Mark, Row, add},
};
use ottla_view::{Change, EventLine, Fault, FaultKind, Happened, LabInput, Moment, OtherRun, QuorumRole, Told, Unlike};

/// The line of time.
pub const MOMENT: &str = "Moment";
/// Before the first event.
pub const BEGINS: &str = "The run begins";
/// The newest moment, spoken.
pub const NOW: &str = "Now";
/// Takes the last thing back.
pub const UNDO: &str = "Undo";
/// The key that does.
pub const UNDO_KEY: &str = "Takes back what was done last (Ctrl-Z at an idle prompt)";
/// To the event before.
pub const PREVIOUS: &str = "Previous event";
/// To the next one.
pub const NEXT: &str = "Next event";
/// While the engine plays the run up to a moment of long ago.
pub const GOING: &str = "Playing the run up to that moment\u{2026}";
/// The bar over the past.
pub const PAST: &str = "The past";
/// Something was taken back.
pub const UNDONE: &str = "Taken back";
/// Before what comes next.
pub const COMES: &str = "Next: ";
/// What comes of doing something there.
pub const SECOND_RUN: &str = "Do something else, and a second run begins here.";
/// The same in a terminal.
pub const TYPED_HERE: &str = "what you do here begins a second run";
/// Lets the recorded run pass.
pub const WATCH: &str = "Watch";
/// Lets it stand.
pub const STOP: &str = "Stop";
/// To the newest moment.
pub const BACK: &str = "Back to now";

/// Opens the timeline.
pub const OPEN: &str = "Open \u{25b4}";
/// Closes it.
pub const CLOSE: &str = "Close \u{25be}";
/// What opens and closes.
pub const OPEN_KEY: &str = "All rows and runs (H)";
/// How to go along the line.
pub const HOW: &str = "Drag, or go with \u{2190} and \u{2192} from event to event. Home begins, End is now.";
/// The open timeline.
pub const RUNS: &str = "Rows and runs";
/// The row of what was broken and mended.
pub const FAULTS: &str = "Faults";
/// The row of what the cluster did.
pub const CLUSTER: &str = "Cluster";
/// The run that goes on.
pub const THIS_RUN: &str = "This run";
/// Goes on with another run.
pub const GO_ON: &str = "Open";
/// Forgets another run.
pub const DROP: &str = "Forget this run";

/// How many runs there are.
pub fn runs(count: usize) -> String {
    format!("{count} runs \u{25b4}")
}

/// A run's name: what is different about it.
pub fn run(run: &OtherRun, marks: &[Mark]) -> String {
    match (&run.unlike, run.did.as_ref().map(|input| did(input).1)) {
        (Unlike::Setting(setting), _) => setting.clone(),
        (Unlike::Default(key), _) => format!("{key} as it was"),
        (Unlike::Chance, _) => "another chance".to_owned(),
        (_, None) => "as this one, so far".to_owned(),
        (Unlike::Without, Some(name)) => format!("without {name}"),
        (Unlike::Moved(by_ms), Some(name)) => {
            let way = if *by_ms < 0 { "earlier" } else { "later" };
            match (by_ms.unsigned_abs() + 500) / 1000 {
                0 => format!("{name}, a moment {way}"),
                seconds => format!("{name}, {seconds} s {way}"),
            }
        }
        (Unlike::Did, Some(name)) => own_deed(name, run, marks),
    }
}

/// Of a command that differs in a setting alone the name is that setting.
fn own_deed(name: String, run: &OtherRun, marks: &[Mark]) -> String {
    let here = marks.iter().filter(|mark| mark.at_us >= run.from_us).find_map(|mark| mark.deed.as_deref());
    let here = here.filter(|here| here.split(' ').next() == name.split(' ').next()).unwrap_or_default();
    if here.is_empty() {
        return name;
    }
    let is_option = |word: &str| word.starts_with("--");
    let known: Vec<&str> = here.split(' ').collect();
    let words: Vec<&str> = name.split(' ').collect();
    let new = (0..words.len()).find(|at| !known.contains(&words[*at]));
    // Of an option that was added, its value says more.
    let new =
        new.map(|at| at + usize::from(is_option(words[at]) && words.get(at + 1).is_some_and(|next| !is_option(next))));
    match new.map(|at| {
        (at.checked_sub(1).and_then(|before| words[before].strip_prefix("--")), words[at].trim_end_matches(';'))
    }) {
        Some((_, word)) if word.ends_with("Assignor") => word.rsplit('.').next().unwrap_or(word).to_owned(),
        Some((_, word)) if word.contains('=') => word.to_owned(),
        Some((Some("request-required-acks"), word)) => ["acks=", word].concat(),
        Some((Some(option), word)) => [option, "=", word].concat(),
        _ => name,
    }
}

/// Opens a run, spoken.
pub fn open(name: &str) -> String {
    format!("Open the run: {name}")
}

/// Forgets a run, spoken.
pub fn drop(name: &str) -> String {
    format!("Forget the run: {name}")
}

/// How many confirmed records are lost.
pub fn lost(records: u64) -> String {
    if records == 0 { "none lost".to_owned() } else { format!("{records} lost") }
}

/// Words as a sentence.
pub fn sentence(words: &str) -> String {
    let mut letters = words.chars();
    letters.next().map_or_else(String::new, |first| format!("{}{}.", first.to_ascii_uppercase(), letters.as_str()))
}

/// The marks of a run, oldest first, without those that `is_told` keeps back.
pub fn marks(moments: &[Moment], is_told: &dyn Fn(&Moment) -> bool) -> Vec<Mark> {
    let mut marks = Vec::new();
    for (at, moment) in moments.iter().enumerate().filter(|(_, moment)| is_told(moment)) {
        if let Some(mark) = mark(moment, &moments[..=at], &moments[at + 1..]) {
            add(&mut marks, mark, several);
        }
    }
    marks
}

/// Many things of a kind at once.
fn several(kind: Kind) -> Option<&'static str> {
    match kind {
        Kind::Cut => Some("links are cut"),
        Kind::Joined => Some("links are mended"),
        _ => None,
    }
}

fn mark(moment: &Moment, before: &[Moment], after: &[Moment]) -> Option<Mark> {
    let (kind, on, words, row) = match &moment.what {
        Told::Did { input, reads } => {
            let (row, words) = did(input);
            let on = if *reads { ">" } else { "$" }.to_owned();
            return Some(Mark { at_us: moment.at_us, kind: Kind::Typed, on, deed: Some(words.clone()), words, row });
        }
        Told::Happened(event) if !event.interesting => return None,
        Told::Happened(event) => {
            let is_fault = matches!(event.what, Happened::Fault(_));
            let words = if is_fault {
                // What is said of a link depends on what else was done to it.
                let same = |moment: &&Moment| moment.at_us == event.at_us;
                let then = before.iter().rev().take_while(same).chain(after.iter().take_while(same));
                let then: Vec<EventLine> = then.filter_map(line).cloned().collect();
                in_words(event, &then, false)
            } else {
                in_words(event, std::slice::from_ref(event), false)
            }?;
            let (kind, on) = kind(event);
            (kind, on, words, if is_fault { Row::Faults } else { Row::Cluster })
        }
        Told::Complained { terminal, text } => (Kind::Error, "!".to_owned(), complaint(text), Row::Terminal(*terminal)),
        Told::Lost { topic, records, .. } => {
            let words = match records {
                1 => format!("a confirmed record is lost from {topic}"),
                more => format!("{more} confirmed records are lost from {topic}"),
            };
            (Kind::Lost, String::new(), words, Row::Cluster)
        }
    };
    Some(Mark { at_us: moment.at_us, kind, on, words, row, deed: None })
}

/// The first sentence of a line that a program has logged, without the time, who says it, and what stands in brackets.
fn complaint(line: &str) -> String {
    let said = ["] WARN ", "] ERROR "].iter().find_map(|level| line.split_once(level)).map_or(line, |(_, said)| said);
    let said = said.split_once("] ").filter(|_| said.starts_with('[')).map_or(said, |(_, said)| said);
    let mut out = String::new();
    for part in said.split(" (") {
        // What stands behind the bracket goes on.
        out.push_str(if out.is_empty() { part } else { part.split_once(')').map_or("", |(_, rest)| rest) });
    }
    out.split(". ").next().unwrap_or_default().trim_end_matches('.').to_owned()
}

/// The line of a moment, if it is one of the event log.
fn line(moment: &Moment) -> Option<&EventLine> {
    if let Told::Happened(event) = &moment.what { Some(event) } else { None }
}

/// What a person did, in words, and its row.
pub fn did(input: &LabInput) -> (Row, String) {
    let key = |terminal: &u32, key: &str| (Row::Terminal(*terminal), key.to_owned());
    let fault = |words: String| (Row::Faults, words);
    match input {
        LabInput::Type { terminal, text } if text.trim().is_empty() => key(terminal, "Enter"),
        LabInput::Type { text, .. } if text.starts_with("fault ") => fault(text.clone()),
        LabInput::Type { terminal, text } => (Row::Terminal(*terminal), brief(text)),
        LabInput::Interrupt { terminal } => key(terminal, "Ctrl-C"),
        LabInput::Suspend { terminal } => key(terminal, "Ctrl-Z"),
        LabInput::EndOfInput { terminal } => key(terminal, "Ctrl-D"),
        LabInput::Node { node, action } => fault(format!("{}: {}", node_name(*node), faults::action(*action))),
        LabInput::Link { from, to, .. } => fault(faults::link_label(faults::LINKS, *from, *to)),
        LabInput::HealAll => fault(faults::HEAL_ALL.to_owned()),
        LabInput::KillClient { pid } => fault(format!("kill {pid}")),
        LabInput::Edited { .. } => (Row::Terminal(0), "a file is edited".to_owned()),
        _ => (Row::Cluster, String::new()),
    }
}

/// A command without what every command has.
fn brief(line: &str) -> String {
    let mut out = String::new();
    let mut words = line.split(' ');
    while let Some(word) = words.next() {
        if word == "--bootstrap-server" {
            words.next();
            continue;
        }
        if !out.is_empty() {
            out.push(' ');
        }
        out.push_str(word.strip_prefix("kafka-").and_then(|word| word.strip_suffix(".sh")).unwrap_or(word));
    }
    out
}

/// What kind of mark an event has, and what stands on it.
fn kind(event: &EventLine) -> (Kind, String) {
    let (kind, id) = match &event.what {
        Happened::Fault(fault) => return fault_kind(fault),
        Happened::Decided { changes, .. } => decided(changes),
        Happened::TooFewInSync { .. } | Happened::WriteRefused { .. } => return (Kind::Error, "!".to_owned()),
        Happened::Rebalanced { .. } | Happened::MemberLate { .. } => return (Kind::Shares, "\u{21c4}".to_owned()),
        Happened::Truncated { .. } | Happened::SegmentsDeleted { .. } => (Kind::CutOff, None),
        Happened::ControllerActive { .. } => (Kind::Leads, event.node),
        Happened::Quorum { role: QuorumRole::Candidate, .. } => (Kind::Vote, event.node),
        Happened::SessionOver { broker, .. } => (Kind::Out, Some(*broker)),
        Happened::FollowerLate { follower, .. } => (Kind::Out, Some(*follower)),
        Happened::Ended { .. } => (Kind::Down, event.node),
        _ => (Kind::Other, event.node),
    };
    let other = || if kind == Kind::Other { "\u{2022}" } else { "" }.to_owned();
    (kind, id.map_or_else(other, |id| id.to_string()))
}

fn fault_kind(fault: &Fault) -> (Kind, String) {
    let kind = match fault.what {
        FaultKind::Killed | FaultKind::ToldToStop | FaultKind::PowerLost => Kind::Down,
        FaultKind::LinkHealed { .. }
        | FaultKind::LinkSlowed { ms: 0, .. }
        | FaultKind::LinkLoses { percent: 0, .. } => Kind::Joined,
        what if what.is_of_link() => Kind::Cut,
        FaultKind::Resumed
        | FaultKind::PowerBack
        | FaultKind::DiskWell
        | FaultKind::DiskSlowed { ms: 0 }
        | FaultKind::ClockOff { ms: 0 } => Kind::Mended,
        _ => Kind::Paused,
    };
    let is_of_node = fault.pid.is_none() && !matches!(kind, Kind::Cut | Kind::Joined);
    (kind, if is_of_node { fault.node.to_string() } else { String::new() })
}

/// The change that the words begin with: who leads, then who is in sync, then everything else.
fn decided(changes: &[Change]) -> (Kind, Option<i32>) {
    let (mut found, mut rank) = ((Kind::Other, None), 0);
    for change in changes {
        let (here, mark) = match change {
            Change::Partition(change) if is_internal(&change.topic) => continue,
            Change::Partition(change) if change.leader != change.leader_before => {
                (4, if change.leader.is_some() { (Kind::Leads, change.leader) } else { (Kind::Error, None) })
            }
            Change::Partition(change) => match change.isr_before.iter().find(|id| !change.isr.contains(id)) {
                Some(id) => (3, (Kind::Out, Some(*id))),
                None => (2, (Kind::In, None)),
            },
            Change::BrokerFenced(id) | Change::BrokerStopping(id) | Change::BrokerGone(id) => {
                (1, (Kind::Out, Some(*id)))
            }
            Change::BrokerUnfenced(id) => (1, (Kind::In, Some(*id))),
            _ => continue,
        };
        if here > rank {
            (found, rank) = (mark, here);
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;
    use ottla_view::{NodeAction, PartitionChange, Reason};

    fn happened(at_us: u64, node: Option<i32>, what: Happened) -> Moment {
        let interesting = what.is_interesting();
        let event = EventLine { id: 0, at_us, node, text: String::new(), what, because: None, interesting };
        Moment { at_us, what: Told::Happened(Box::new(event)) }
    }

    fn typed(at_us: u64, terminal: u32, text: &str, reads: bool) -> Moment {
        let input = LabInput::Type { terminal, text: text.into() };
        Moment { at_us, what: Told::Did { input, reads } }
    }

    /// Kind, sign and words of all marks.
    fn told(moments: &[Moment]) -> Vec<(Kind, String, String)> {
        marks(moments, &|_| true).into_iter().map(|mark| (mark.kind, mark.on, mark.words)).collect()
    }

    #[test]
    fn a_run_in_marks() {
        let fault = |node, what| Happened::Fault(Fault { node, pid: None, what });
        let led = Change::Partition(PartitionChange {
            topic: "tips".into(),
            partition: 0,
            leader_before: Some(1),
            leader: Some(2),
            epoch: 1,
            isr_before: vec![1, 2],
            isr: vec![2],
        });
        let second = 1_000_000;
        let acks = "kafka-console-producer.sh --bootstrap-server localhost:9092 --topic tips";
        let chosen = LabInput::Node { node: 1, action: NodeAction::Kill };
        let moments = [
            typed(second, 0, acks, false),
            typed(2 * second, 0, "one euro", true),
            typed(3 * second, 2, "fault link 1 2 cut", false),
            happened(3 * second + 9, None, fault(1, FaultKind::LinkCut { to: 2 })),
            happened(3 * second + 9, None, fault(2, FaultKind::LinkCut { to: 1 })),
            Moment { at_us: 5 * second, what: Told::Did { input: chosen, reads: false } },
            happened(5 * second, None, fault(1, FaultKind::Killed)),
            happened(6 * second, Some(11), Happened::Decided { reason: Reason::SessionOver, changes: vec![led] }),
            happened(7 * second, Some(2), Happened::Committed { group: "billing".into() }),
            Moment { at_us: 8 * second, what: Told::Lost { topic: "tips".into(), partition: 0, records: 1 } },
        ];
        let expected = [
            (Kind::Typed, "$", "console-producer --topic tips"),
            (Kind::Typed, ">", "one euro"),
            (Kind::Cut, "", "brokers 1 and 2 are cut off from each other"),
            (Kind::Down, "1", "broker 1 is killed"),
            (Kind::Leads, "2", "broker 2 leads tips now"),
            (Kind::Lost, "", "a confirmed record is lost from tips"),
        ];
        assert_eq!(told(&moments), expected.map(|(kind, on, words)| (kind, on.to_owned(), words.to_owned())));
        let deeds: Vec<_> = marks(&moments, &|_| true).into_iter().filter_map(|mark| mark.deed).collect();
        let expected = ["console-producer --topic tips", "one euro", "fault link 1 2 cut", "broker 1: Kill (kill -9)"];
        assert_eq!(deeds, expected);
        assert_eq!(marks(&moments, &|moment| moment.at_us < 2 * second).len(), 1);
    }

    #[test]
    fn a_complaint_is_its_first_sentence() {
        let table = [
            (
                "[2026-01-01 00:00:16,021] WARN [Producer clientId=p] Connection to node 1 (localhost/127.0.0.1:9092) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)",
                "Connection to node 1 could not be established",
            ),
            ("[2026-01-01 00:00:16,021] ERROR Error when sending message (org.apache.K)", "Error when sending message"),
            ("as it is", "as it is"),
        ];
        for (line, words) in table {
            assert_eq!(complaint(line), words);
        }
    }

    #[test]
    fn the_same_is_told_once() {
        let cut = |from, to| Happened::Fault(Fault { node: from, pid: None, what: FaultKind::LinkCut { to } });
        let deleted = |partition| Happened::SegmentsDeleted {
            topic: "clicks".into(),
            partition,
            segments: 1,
            log_start_offset: 3,
        };
        let moments = [
            happened(1, None, cut(1, 2)),
            happened(1, None, cut(2, 1)),
            happened(1_000_000, None, cut(3, 0)),
            happened(2_000_000, Some(1), deleted(0)),
            happened(3_000_000, Some(2), deleted(0)),
            happened(4_000_000, Some(2), Happened::Committed { group: "billing".into() }),
        ];
        let told: Vec<(u64, String)> =
            marks(&moments, &|_| true).into_iter().map(|mark| (mark.at_us, mark.words)).collect();
        let expected = [
            (1, "brokers 1 and 2 are cut off from each other"),
            (1_000_000, "broker 3 can\u{2019}t reach the laptop"),
            (2_000_000, "old records of clicks are deleted"),
        ];
        assert!(told.iter().map(|(at, words)| (*at, words.as_str())).eq(expected), "{told:?}");
    }
}

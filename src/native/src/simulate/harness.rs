//! A lab that is watched. Serves runs and replays; invariant: every event is looked at, and what is done to the lab goes through
//! its journal.

use super::{violation::Violation, watch::Watch};
use ottla_lab::{
    Lab,
    protocol::{EventLine, LabInput},
};
use ottla_world::Time;
use std::{cell::RefCell, collections::VecDeque};

/// The last lines of the event log; all of them go to standard error if it is verbose.
#[derive(Debug, Default)]
pub(super) struct Tail {
    pub(super) lines: VecDeque<String>,
    /// The causes of what went wrong with records and partitions.
    pub(super) causes: Vec<String>,
    pub(super) verbose: bool,
}

/// How much of the event log is kept.
const TAIL_LINES: usize = 40;
/// So many troubles are explained.
const MAX_SYMPTOMS: usize = 4;
/// How often it is looked whether something has come about, in milliseconds.
const LOOK_MS: u64 = 40;
/// What goes on, but slowly, may take so many times as long as what stands still.
const MAX_TIMEOUT_FACTOR: u64 = 10;

/// A lab with its watch.
pub(super) struct Harness<'a> {
    pub(super) lab: Lab,
    pub(super) watch: Watch,
    pub(super) events: u64,
    tail: Option<&'a RefCell<Tail>>,
}

impl<'a> Harness<'a> {
    /// A stage; with a tail the event log is kept, which makes it slower.
    pub(super) fn new(mut lab: Lab, tail: Option<&'a RefCell<Tail>>) -> Harness<'a> {
        if tail.is_some() {
            lab.be_loud();
        }
        Harness { lab, watch: Watch::default(), events: 0, tail }
    }

    /// Does something to the lab.
    pub(super) fn apply(&mut self, input: LabInput) -> Result<(), Violation> {
        // What the last input at this moment has led to comes first, and has to be seen: who was woken may do nothing later.
        self.advance(self.lab.now())?;
        if let Some(tail) = self.tail {
            let line = format!("{:>11.6} > {input:?}", self.lab.now().as_micros() as f64 / 1e6);
            tail.borrow_mut().push(line);
        }
        self.watch.input(&self.lab, &input);
        self.lab.apply(&input);
        // A process that goes on takes at once what it was sent meanwhile.
        self.watch.after_event(&self.lab)
    }

    /// Lets everything happen up to `until`, watching.
    pub(super) fn advance(&mut self, until: Time) -> Result<(), Violation> {
        while self.step(until)? {}
        self.lab.run_until(until);
        Ok(())
    }

    /// Runs and checks the next event if it is due by `limit`. Returns `false` if none was.
    pub(super) fn step(&mut self, limit: Time) -> Result<bool, Violation> {
        if !self.lab.step(limit) {
            return Ok(false);
        }
        self.events += 1;
        self.take_lines();
        self.watch.after_event(&self.lab).map(|()| true)
    }

    /// Notes why records and partitions are in trouble, if the event log is kept.
    pub(super) fn explain(&self) {
        let Some(tail) = self.tail else { return };
        let mut reported = Vec::new();
        for symptom in self.lab.symptoms() {
            let Some(why) = self.lab.why(&symptom) else { continue };
            // Partitions whose copies stand on the same brokers have the same troubles.
            let root = why.chain.last().map(|cause| cause.event.id);
            if reported.len() == MAX_SYMPTOMS || reported.contains(&root) {
                continue;
            }
            reported.push(root);
            let causes = &mut tail.borrow_mut().causes;
            causes.push(format!("{symptom:?}"));
            causes.extend(why.chain.iter().map(|cause| format!("  {}", line(&cause.event))));
        }
    }

    fn take_lines(&mut self) {
        let Some(tail) = self.tail else { return };
        for event in self.lab.take_events() {
            tail.borrow_mut().push(line(&event));
        }
    }

    /// Advances until `why_not` gives nothing more to wait for; a reason that stays too long breaks progress, and so do reasons without
    /// end.
    pub(super) fn wait(
        &mut self,
        limit_ms: u64,
        mut why_not: impl FnMut(&mut Harness<'a>) -> Result<Option<String>, Violation>,
    ) -> Result<u64, Violation> {
        let start = self.lab.now();
        let (mut last, mut since) = (String::new(), start);
        while let Some(reason) = why_not(self)? {
            let now = self.lab.now();
            if reason != last {
                (last, since) = (reason, now);
            }
            let waited_ms = now.millis_since(since);
            if waited_ms >= limit_ms || now.millis_since(start) >= limit_ms * MAX_TIMEOUT_FACTOR {
                return Err(Violation::Liveness(format!("after {waited_ms} ms {last}")));
            }
            self.advance(self.lab.now().plus_millis(LOOK_MS))?;
        }
        Ok(self.lab.now().millis_since(start))
    }
}

fn line(event: &EventLine) -> String {
    let node = event.node.map(|id| format!("[{id}] ")).unwrap_or_default();
    format!("{:>11.6} {node}{}", event.at_us as f64 / 1e6, event.text)
}

impl Tail {
    fn push(&mut self, line: String) {
        if self.verbose {
            eprintln!("{line}");
        }
        self.lines.push_back(line);
        if self.lines.len() > TAIL_LINES {
            self.lines.pop_front();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ottla_lab::{
        LabConfig,
        load::{Load, LoadProducer},
    };

    #[test]
    fn what_an_input_leads_to_is_seen_before_the_next_one_at_the_same_moment() {
        let mut stage = Harness::new(Lab::new(LabConfig::default()).unwrap(), None);
        let until = stage.lab.now().plus_millis(100);
        let settings = [("bootstrap.servers", "localhost:9092"), ("acks", "0")];
        let load = Load::Produce {
            name: "p".to_owned(),
            settings: settings.map(|(name, value)| (name.to_owned(), value.to_owned())).into(),
            topic: "orders".to_owned(),
            keys: 0,
            interval_us: 10_000,
            until_us: until.as_micros(),
        };
        stage.apply(LabInput::Load(load)).unwrap();
        stage.advance(stage.lab.now().plus_millis(50)).unwrap();
        let (pid, seen) = stage.watch.clients().producers.iter().next().map(|(pid, seen)| (*pid, seen.sent)).unwrap();
        let signal = |name: &str| LabInput::Run { script: format!("kill -{name} {}", pid.0), stdin: None };
        stage.apply(signal("STOP")).unwrap();
        stage.advance(until.plus_millis(50)).unwrap();
        // It sends what it had not the time for, and nothing wakes it afterwards.
        stage.apply(signal("CONT")).unwrap();
        stage.apply(LabInput::HealAll).unwrap();
        let sent = stage.lab.world().process::<LoadProducer>(pid).unwrap().sent();
        assert!(sent > seen, "{sent} and {seen}");
        assert_eq!(stage.watch.clients().producers[&pid].sent, sent);
    }
}

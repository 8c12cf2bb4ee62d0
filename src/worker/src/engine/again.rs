//! A kept lab as its person left it. Serves the engine; invariant: what is put right is put right by a command that anybody could type, and
//! what is different is told.

use super::{Engine, run, screen::Screen};
use ottla_lab::{
    Lab,
    protocol::{LabInput, LabView, PartitionRow},
};
use ottla_view::messages::{OtherLeader, TerminalUpdate, Update};

/// How long replicas may take to be in sync again, and a command to end, in milliseconds of virtual time.
const PATIENCE_MS: u64 = 20_000;
const LOOK_MS: u64 = 500;

impl Engine {
    /// Goes on from what the lab showed when it was left, and from its run, as far as they are known. All nodes have started at once, and whoever came
    /// first leads everything: the preferred leaders get back what they had.
    pub fn recall(&mut self, screen: Option<&str>, run: Option<&str>) {
        let place = self.keeper.as_ref().map(|keeper| keeper.place().clone());
        if let Some(run) = run.zip(place.as_ref()).and_then(|(text, place)| run::read(text, place)) {
            self.lab.went_on_from(run);
        }
        let screen = screen.zip(place).and_then(|(text, place)| Screen::read(text, &place)).unwrap_or_default();
        lead_again(&mut self.lab, &screen);
        self.past = Some(screen.clone());
        self.screen = screen;
    }

    /// What the terminals showed, and who leads now that did not.
    pub(super) fn past(&mut self) -> Option<Update> {
        let screen = self.past.take()?;
        let view = self.lab.view();
        let now =
            |topic: &str, partition: i32| rows(&view).find(|(name, row)| *name == topic && row.partition == partition);
        let others = screen.moved.iter().filter_map(|moved| {
            let leader = now(&moved.topic, moved.partition)?.1.leader;
            let partition = format!("{}-{}", moved.topic, moved.partition);
            (leader != Some(moved.leader)).then_some(OtherLeader { partition, before: moved.leader, now: leader })
        });
        Some(TerminalUpdate::Past { terminals: screen.chunks(), others: others.collect() }.into())
    }
}

fn rows(view: &LabView) -> impl Iterator<Item = (&str, &PartitionRow)> {
    view.topics.iter().flat_map(|topic| topic.partitions.iter().map(move |row| (topic.name.as_str(), row)))
}

/// Has the preferred leaders elected, but for partitions that the person had given to others.
fn lead_again(lab: &mut Lab, screen: &Screen) {
    let limit = lab.now().plus_millis(PATIENCE_MS);
    let mut view = lab.view();
    while lab.now() < limit && rows(&view).any(|(_, row)| row.isr.len() < row.replicas.len()) {
        lab.run_for_ms(LOOK_MS);
        view = lab.view();
    }
    let moved = |topic: &str, partition| screen.moved.iter().any(|m| m.topic == topic && m.partition == partition);
    let wanted =
        rows(&view).filter(|(topic, row)| row.leader != row.replicas.first().copied() && !moved(topic, row.partition));
    let wanted: Vec<String> =
        wanted.map(|(topic, row)| format!(r#"{{"topic":"{topic}","partition":{}}}"#, row.partition)).collect();
    let Some(broker) = view.brokers.first().filter(|_| !wanted.is_empty()) else { return };
    let (file, list) = (".preferred-leaders.json", wanted.join(","));
    let script = format!(
        "echo '{{\"partitions\":[{list}]}}' > {file}; kafka-leader-election.sh --bootstrap-server localhost:{} \
         --election-type preferred --path-to-json-file {file}; rm {file}",
        broker.port
    );
    let Some(spawned) = lab.apply(&LabInput::Run { script, stdin: None }) else { return };
    let limit = lab.now().plus_millis(PATIENCE_MS);
    while lab.exit_code(&spawned).is_none() && lab.step(limit) {}
    lab.run_for_ms(LOOK_MS);
}

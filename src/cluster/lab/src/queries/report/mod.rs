//! A run's settings, faults, counts and causes, as Markdown for a post-mortem. It quotes no command that could hold a password.

mod clients;

use crate::{
    lab::Lab,
    machines::NodeKind,
    messages::msg,
    observers::history::{Action, ActionId, Intervention},
};
use ottla_collections::{OrderedMap, OrderedSet, StableSort};
use ottla_text::markdown::{self, code};
use ottla_view::{CountKind, CountRow, LabInput, LinkAction, Reader, Symptom};
use ottla_world::Time;
use std::fmt::Write as _;

const HARMS: [CountKind; 3] = [CountKind::Lost, CountKind::Twice, CountKind::Refused];
const MAX_RECORDS: usize = 50;

/// A time as minutes and seconds.
fn clock(at: Time) -> String {
    let seconds = at.as_millis() / 1000;
    format!("{}:{:02}", seconds / 60, seconds % 60)
}

impl Lab {
    /// The report on this run, followed by that on a what-if run.
    pub fn comparison_report(&self, other: &Lab) -> String {
        format!("# {}\n\n{}\n# {}\n\n{}", msg!(report_original), self.report(), msg!(report_what_if), other.report())
    }

    /// The report on the run so far.
    pub fn report(&self) -> String {
        let (rows, clients) = (self.counts(), self.report_clients());
        let sections = [
            (msg!(report_settings), self.report_settings(&rows) + &clients::list(&clients)),
            (msg!(report_faults), self.report_faults(&clients)),
            (msg!(report_counts), count_table(&rows)),
            (msg!(report_causes), self.report_causes(&rows)),
            (msg!(report_records), self.report_records(&rows)),
        ];
        let section = |(title, text): (&str, String)| {
            format!("## {title}\n\n{}\n", if text.is_empty() { msg!(report_none) } else { text.trim_end() })
        };
        sections.map(section).join("\n")
    }

    /// What caused the lost, repeated and refused records, one cause on each line.
    pub fn causes_of_harm(&self) -> String {
        let questions = self
            .counts()
            .into_iter()
            .flat_map(|row| HARMS.map(|kind| Symptom::Count(row.topic.clone(), row.reader.clone(), kind)));
        let mut causes: Vec<String> = Vec::new();
        for finding in questions.filter_map(|question| self.why(&question)).flat_map(|why| why.findings) {
            causes.extend(Some(finding.text).filter(|text| !causes.contains(text)));
        }
        causes.join("\n")
    }

    /// The first records of each count that means harm.
    fn report_records(&self, rows: &[CountRow]) -> String {
        let mut text = String::new();
        for (row, kind) in rows.iter().flat_map(|row| HARMS.map(|kind| (row, kind))) {
            let records = self.counted_records(&row.topic, row.reader.as_ref(), kind);
            let values =
                Vec::from_iter(records.iter().take(MAX_RECORDS).map(|it| code(it.value.as_deref().unwrap_or("null"))));
            if !values.is_empty() {
                let (name, what, shown, count) = (row_name(row), label(kind), values.len(), row.counts[kind]);
                _ = writeln!(text, "- {} {}", msg!(report_some_records, name, what, shown, count), values.join(", "));
            }
        }
        text
    }

    fn report_settings(&self, rows: &[CountRow]) -> String {
        let brokers = self.cluster().ids(NodeKind::Broker).count();
        let mut text = format!("- {}\n", msg!(report_cluster, version = self.cluster().version(), brokers));
        let image = self.metadata();
        for topic in
            image.iter().flat_map(|it| it.topics_by_name()).filter(|it| rows.iter().any(|row| row.topic == it.name))
        {
            let replicas = topic.partitions.values().map(|state| state.replicas.len()).min().unwrap_or(0);
            let min_isr = image.as_ref().map_or(1, |image| image.effective_min_isr(&topic.name));
            let mut settings = OrderedMap::from_iter(self.topic_settings(&topic.name));
            settings.entry("min.insync.replicas".to_owned()).or_insert(min_isr.to_string());
            let settings =
                Vec::from_iter(settings.iter().map(|(name, value)| code(&format!("{name}={value}")))).join(", ");
            _ = writeln!(
                text,
                "- {}",
                msg!(report_topic, topic = code(&topic.name), partitions = topic.partitions.len(), replicas, settings)
            );
        }
        text
    }

    /// The faults of nodes and links, each with its time. Links that change together are one.
    fn cluster_faults(&self) -> Vec<(Time, String)> {
        let inputs = self.actions_after(ActionId::default()).filter_map(|(id, action)| match action {
            Action::Fault(fault) => Some((id.at(), &fault.input)),
            _ => None,
        });
        let (inputs, mut faults) = (Vec::from_iter(inputs), Vec::new());
        let link = |(at, input): &(Time, &LabInput)| {
            if let LabInput::Link { action, .. } = input { Some((*at, *action)) } else { None }
        };
        for same in inputs.chunk_by(|a, b| link(a).is_some() && link(a) == link(b)) {
            // Both directions of a link have the same text.
            let texts = OrderedSet::from_iter(same.iter().filter_map(|(_, input)| self.describe_fault(input)));
            faults.extend(
                texts.iter().next().map(|text| (same[0].0, msg!(report_links, text, others = texts.len() - 1))),
            );
        }
        faults
    }

    fn describe_fault(&self, input: &LabInput) -> Option<String> {
        match input {
            LabInput::Link { action: LinkAction::Slow(0), .. } => Some(msg!(report_no_latency).to_owned()),
            _ => self.machines.describe_fault(input),
        }
    }

    fn report_faults(&self, clients: &[clients::Client<'_>]) -> String {
        let mut faults = Vec::new();
        for (at, intervention) in self.history.interventions() {
            if let Intervention::Command(text) = intervention {
                faults.push((*at, one_line(text)));
            }
        }
        faults.extend(self.cluster_faults().into_iter().chain(clients::faults(clients)));
        faults.stable_sort_by_key(|(at, _)| *at);
        let line = |(at, text): &(Time, String)| format!("- {} {text}\n", clock(*at));
        faults.iter().map(line).collect()
    }

    fn report_causes(&self, rows: &[CountRow]) -> String {
        let mut text = String::new();
        for row in rows {
            for kind in [CountKind::Lost, CountKind::Twice, CountKind::Refused, CountKind::Waiting] {
                let why = self.why(&Symptom::Count(row.topic.clone(), row.reader.clone(), kind));
                for finding in why.into_iter().flat_map(|why| why.findings) {
                    let cause = one_line(&format!("{} {}", finding.text, finding.advice));
                    _ = writeln!(text, "- **{}: {} {}.** {cause}", row_name(row), finding.records, label(kind));
                }
            }
        }
        text
    }
}

/// A sentence, which may quote any name, as part of a list item.
fn one_line(sentence: &str) -> String {
    markdown::text(&sentence.replace(char::is_control, " "))
}

fn row_name(row: &CountRow) -> String {
    match &row.reader {
        Some(Reader::Group(group)) => msg!(report_group, topic = code(&row.topic), group = code(group)),
        Some(Reader::Program(_)) => msg!(report_no_group, topic = code(&row.topic)),
        None => code(&row.topic),
    }
}

fn label(kind: CountKind) -> String {
    msg!(report_count, kind = format!("{kind:?}"))
}

fn count_table(rows: &[CountRow]) -> String {
    let line = |first: String, cells: [String; 7]| format!("| {first} | {} |\n", cells.join(" | "));
    let head =
        line(String::new(), CountKind::ALL.map(label)) + &line("---".into(), CountKind::ALL.map(|_| "---:".into()));
    let cell = |row: &CountRow, kind| match kind {
        CountKind::Processed | CountKind::Twice if row.reader.is_none() => "-".to_owned(),
        CountKind::Processed if !row.sees_processing => msg!(report_received, count = row.counts[kind]),
        _ => row.counts[kind].to_string(),
    };
    let name = |row| row_name(row).replace('|', r"\|");
    let body: String = rows.iter().map(|row| line(name(row), CountKind::ALL.map(|kind| cell(row, kind)))).collect();
    if rows.is_empty() { body } else { head + &body }
}

//! A cause that the run shows, and the findings into which equal causes are added up.

use crate::messages::msg;
use ottla_causes::Client;
use ottla_collections::StableSort;
use ottla_view::{Diagnosis, Finding};

/// How many findings of one diagnosis are listed in full. Further ones are added up.
const MAX_VARIANTS: usize = 3;

/// A cause, and what this run adds to its sentence. An explainer returns `None` if the run does not show its cause.
#[derive(Clone, Debug)]
pub(super) struct Verdict {
    diagnosis: Diagnosis,
    /// Whom the advice is for.
    client: Client,
    detail: String,
    /// What tells this cause from others of its diagnosis.
    variant: String,
}

impl Verdict {
    pub(super) fn new(diagnosis: Diagnosis) -> Verdict {
        Verdict { diagnosis, client: Client::default(), detail: String::new(), variant: String::new() }
    }

    /// Adds a sentence. Causes with different ones are listed separately.
    pub(super) fn detail(self, sentence: impl AsRef<str>) -> Verdict {
        self.variant(sentence.as_ref()).example(sentence)
    }

    /// Lists this cause separately from those with another name.
    pub(super) fn variant(mut self, name: &str) -> Verdict {
        self.variant += name;
        self
    }

    /// Adds a sentence with a measurement or an example, which can vary although the cause is the same.
    pub(super) fn example(mut self, sentence: impl AsRef<str>) -> Verdict {
        self.detail = format!("{} {}", self.detail, sentence.as_ref());
        self
    }

    pub(super) fn for_client(self, client: Client) -> Verdict {
        Verdict { client, ..self }
    }

    pub(super) fn is_same_cause(&self, other: &Verdict) -> bool {
        let has_same_advice = self.diagnosis.advice(self.client) == other.diagnosis.advice(other.client);
        self.diagnosis == other.diagnosis && self.variant == other.variant && has_same_advice
    }

    pub(super) fn into_finding(self, records: u64) -> Finding {
        let Verdict { diagnosis, client, detail, .. } = self;
        Finding {
            diagnosis,
            records,
            text: diagnosis.sentence().to_owned() + &detail,
            advice: diagnosis.advice(client),
        }
    }
}

/// Groups the findings by diagnosis, with the most records first. A group gives each piece of advice once.
pub(super) fn arrange(mut findings: Vec<Finding>) -> Vec<Finding> {
    findings.stable_sort_by_key(|finding| std::cmp::Reverse(finding.records));
    let mut groups: Vec<Vec<Finding>> = Vec::new();
    for mut finding in findings {
        let Some(group) = groups.iter_mut().find(|group| group[0].diagnosis == finding.diagnosis) else {
            groups.push(vec![finding]);
            continue;
        };
        if group.iter().any(|earlier| earlier.advice == finding.advice) {
            finding.advice.clear();
        }
        group.push(finding);
    }
    let total = |group: &[Finding]| group.iter().map(|finding| finding.records).sum::<u64>();
    for group in groups.iter_mut().filter(|group| group.len() > MAX_VARIANTS + 1) {
        let rest = group.split_off(MAX_VARIANTS);
        let text = msg!(cause_more_variants, count = rest.len());
        group.push(Finding { diagnosis: rest[0].diagnosis, records: total(&rest), text, advice: String::new() });
    }
    groups.stable_sort_by_key(|group| std::cmp::Reverse(total(group)));
    groups.into_iter().flatten().collect()
}

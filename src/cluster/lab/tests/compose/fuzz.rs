//! Diagnoses Compose files with random mistakes. Set `OTTLA_COMPOSE_CASES` for a longer run.

use super::{APACHE, BITNAMI, CONFLUENT, WURSTMEISTER};
use ottla_lab::{ComposeInputs, ComposeVerdict, check_compose};
use ottla_world::Rng;

/// Groups of words that are easily confused. A mutation replaces a word with one from its group.
const GROUPS: [&[&str]; 4] = [
    &["localhost", "kafka-1", "kafka", "broker", "zookeeper", "0.0.0.0", "host.docker.internal"],
    &["19092", "29092", "9092", "9093", "9193", "2181", "0", "65535"],
    &["CONTROLLER", "PLAINTEXT", "DOCKER", "HOST", "INSIDE", "OUTSIDE", "EXTERNAL"],
    &[": 1", ": 0", ": 2", ": -1", ": 21", ": 1001"],
];

fn pick<T: Copy>(rng: &mut Rng, items: &[T]) -> Option<T> {
    items.get(rng.below(items.len().max(1) as u64) as usize).copied()
}

fn mutate(rng: &mut Rng, file: &str) -> Option<String> {
    if rng.chance(1, 4) {
        let line = pick(rng, &file.lines().filter(|line| line.contains("KAFKA_")).collect::<Vec<_>>())?;
        return Some(file.replacen(&format!("{line}\n"), "", 1));
    }
    let group = pick(rng, &GROUPS)?;
    let occurrences = group
        .iter()
        .flat_map(|word| file.match_indices(word))
        .filter(|(at, _)| !file[..*at].ends_with(['_', '/']) || file[..*at].ends_with("//"));
    let (at, old) = pick(rng, &occurrences.collect::<Vec<_>>())?;
    Some(format!("{}{}{}", &file[..at], pick(rng, group)?, &file[at + old.len()..]))
}

#[test]
fn every_failure_has_a_line_and_every_fix_passes() {
    let cases = std::env::var("OTTLA_COMPOSE_CASES").map_or(12, |cases| cases.parse().unwrap());
    let mut untraced = Vec::new();
    for seed in 0..cases {
        let mut rng = Rng::new(seed);
        let base = [APACHE, CONFLUENT, WURSTMEISTER, BITNAMI][seed as usize % 4];
        let Some(file) = mutate(&mut rng, base) else { continue };
        let report = check_compose(file.as_bytes(), &ComposeInputs::default());
        assert_eq!(report.problem.is_none(), report.verdict == ComposeVerdict::Works, "{file}");
        if let Some(problem) = report.problem.filter(|it| {
            it.line.is_none_or(|line| line as usize > file.lines().count())
                || it.explanation.contains("could not trace")
        }) {
            let changed = file.lines().zip(base.lines()).find(|(new, old)| new != old);
            untraced.push(format!("seed {seed}: {changed:?}: {}", problem.summary));
        }
        if let Some(fix) = report.fix {
            assert!(check_compose(fix.text.as_bytes(), &ComposeInputs::default()).works_on_host, "{file}");
        }
    }
    assert!(untraced.is_empty(), "{}", untraced.join("\n"));
}

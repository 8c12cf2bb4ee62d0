//! Asks Why? at random moments of random runs. Each cause must be possible in its run, and each prediction must come true.

mod common;

use common::{ALL_SERVERS, SERVER, Shell, Wait, ready_lab, spawn};
use ottla_lab::{Lab, LabConfig};
use ottla_view::{CountKind, Diagnosis, Finding, Reader, Symptom};
use ottla_world::Rng;

const SHELL: Shell = Shell::new(Wait::PollMs(20), 100_000);
const SESSION_MS: u64 = 6_000;

fn pick<T: Copy>(rng: &mut Rng, choices: &[T]) -> T {
    choices[rng.below(choices.len() as u64) as usize]
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Fault {
    KillBroker,
    PauseBroker,
    CutFollower,
    KillConsumer,
    PauseConsumer,
    PauseLedger,
    LoseResponse,
    Burst,
}
use Fault::{Burst, CutFollower, KillBroker, KillConsumer, LoseResponse, PauseBroker, PauseConsumer, PauseLedger};

/// What the test has done, which is all that it knows about the run.
#[derive(Debug)]
struct Run {
    rate: u64,
    work_ms: u64,
    partitions: u64,
    consumers: u64,
    has_one_key: bool,
    acks: &'static str,
    commit: &'static str,
    /// Every fault so far, and the one that has not been healed.
    faults: Vec<Fault>,
    active: Option<Fault>,
}

impl Run {
    fn draw(rng: &mut Rng) -> Run {
        let (rate, consumers) = (pick(rng, &[5, 10, 20]), pick(rng, &[1, 2, 3]));
        let load_percent = pick(rng, &[10, 40, 75, 140, 200]);
        Run {
            rate,
            work_ms: load_percent * 10 * consumers / rate,
            partitions: consumers * pick(rng, &[1, 2]),
            consumers,
            has_one_key: rng.below(5) == 0,
            acks: pick(rng, &["1", "all"]),
            commit: pick(rng, &["auto", "after", "each"]),
            faults: Vec::new(),
            active: None,
        }
    }

    fn start_consumer(&self, lab: &mut Lab, id: u64) {
        let Run { work_ms, commit, .. } = self;
        let settings = format!("--property client.id=c{id} --property max.poll.records=10");
        spawn(lab, &format!("order-processor {ALL_SERVERS} --quiet --work-ms {work_ms} --commit {commit} {settings}"));
    }

    fn start(&self, lab: &mut Lab) {
        let Run { partitions, rate, acks, .. } = self;
        SHELL.ok(
            lab,
            &format!(
                "kafka-topics.sh {SERVER} --create --topic orders --partitions {partitions} --replication-factor 3"
            ),
        );
        spawn(lab, "ledger serve");
        for id in 0..self.consumers {
            self.start_consumer(lab, id);
        }
        lab.run_for_ms(8_000);
        let keys = if self.has_one_key { "store" } else { "random:1000" };
        spawn(lab, &format!("order-producer {ALL_SERVERS} --quiet --rate {rate} --keys {keys} --property acks={acks}"));
    }

    fn inject(&mut self, lab: &mut Lab, fault: Fault, broker: u64) {
        let command = match fault {
            KillBroker => format!("fault kill {broker}"),
            PauseBroker => format!("fault pause {broker}"),
            CutFollower => format!("fault link {broker} {} cut", broker % 3 + 1),
            KillConsumer => "pkill -9 -f '^order-processor.*id=c0'".to_owned(),
            PauseConsumer => "pkill -STOP -f '^order-processor.*id=c0'".to_owned(),
            PauseLedger => "pkill -STOP -f '^ledger serve'".to_owned(),
            LoseResponse => "fault request Produce lose-response".to_owned(),
            Burst => {
                format!("order-producer {ALL_SERVERS} --quiet --first 100000 --count 150 --rate 0 --keys random:1000")
            }
        };
        SHELL.ok(lab, &command);
        self.faults.push(fault);
        self.active = Some(fault);
    }

    fn heal(&mut self, lab: &mut Lab) {
        SHELL.run(lab, "fault heal; pkill -CONT -f '^(order-processor|ledger serve)'");
        if self.active.take() == Some(KillConsumer) {
            self.start_consumer(lab, 0);
        }
    }

    /// Whether some consumer gets about as much work as it can do, or more.
    fn is_overloaded(&self) -> bool {
        let is_one_missing = matches!(self.active, Some(KillConsumer | PauseConsumer));
        let working = if self.has_one_key { 1 } else { (self.consumers - u64::from(is_one_missing)).max(1) };
        let share = if self.has_one_key { self.partitions } else { self.partitions.div_ceil(working) };
        self.rate * self.work_ms * share >= 900 * self.partitions
    }

    fn allows(&self, diagnosis: Diagnosis) -> bool {
        use Diagnosis as D;
        let had = |faults: &[Fault]| self.faults.iter().any(|fault| faults.contains(fault));
        let has = |faults: &[Fault]| self.active.is_some_and(|fault| faults.contains(&fault));
        let had_broker_fault = had(&[KillBroker, PauseBroker, CutFollower]);
        match diagnosis {
            D::Normal | D::Working | D::CatchingUp => true,
            D::TooSlow => self.is_overloaded(),
            D::HotPartition => self.is_overloaded() && self.has_one_key,
            D::AfterOutage => self.faults.iter().any(|fault| !matches!(fault, Burst | LoseResponse)),
            D::BrokerUnreachable | D::FollowerDown => has(&[KillBroker, PauseBroker]),
            D::FollowerStalled => has(&[CutFollower]),
            D::Suspended => has(&[PauseConsumer]),
            D::ServiceDown => had(&[PauseLedger]),
            D::ServiceRetry => had(&[PauseLedger, PauseConsumer]),
            D::Injected => had(&[LoseResponse]),
            D::NoConsumer => has(&[KillConsumer]) && self.consumers == 1,
            D::AwaitsSession | D::CrashBeforeCommit => had(&[KillConsumer]),
            D::Rebalancing | D::SessionTimeout | D::RevokedBeforeCommit => {
                had(&[KillConsumer, PauseConsumer]) || had_broker_fault
            }
            D::AcksOne | D::StaleLeader => self.acks == "1" && had_broker_fault,
            D::ProducerRetry => self.acks == "1" && (had_broker_fault || had(&[LoseResponse])),
            _ => false,
        }
    }
}

fn billing() -> Option<Reader> {
    Some(Reader::Group("billing".into()))
}

fn count(lab: &Lab, kind: CountKind) -> u64 {
    lab.count("orders", billing().as_ref()).map_or(0, |row| row.counts[kind])
}

fn why(lab: &Lab, kind: CountKind) -> Vec<Finding> {
    lab.why(&Symptom::Count("orders".into(), billing(), kind)).unwrap().findings
}

/// Whether a condition holds within some seconds, if nobody touches the run.
fn comes_true(lab: &Lab, seconds: u64, condition: impl Fn(&Lab) -> bool) -> bool {
    let mut clone = lab.clone();
    (0..seconds).any(|_| {
        clone.run_for_ms(1_000);
        condition(&clone)
    })
}

/// Whether what a finding says about the future is true. `None` if it says nothing.
fn keeps_its_promise(lab: &Lab, run: &Run, finding: &Finding) -> Option<bool> {
    let waiting = count(lab, CountKind::Waiting);
    let has_ended = |later: &Lab| why(later, CountKind::Waiting).iter().all(|it| it.diagnosis != finding.diagnosis);
    Some(match finding.diagnosis {
        Diagnosis::TooSlow | Diagnosis::HotPartition => {
            !comes_true(lab, 30, |later| count(later, CountKind::Waiting) < waiting / 2)
        }
        Diagnosis::CatchingUp => comes_true(lab, 15, |later| count(later, CountKind::Waiting) < waiting),
        Diagnosis::FollowerDown => comes_true(lab, 12, has_ended),
        Diagnosis::AwaitsSession => comes_true(lab, SESSION_MS / 1000 + 2, has_ended),
        Diagnosis::Normal if run.faults.is_empty() => {
            let processed = count(lab, CountKind::Processed) + finding.records;
            comes_true(lab, 3 + finding.records * run.work_ms / 1000, |later| {
                count(later, CountKind::Processed) >= processed
            })
        }
        _ => return None,
    })
}

/// Returns the causes that were named, and the complaints.
fn check(seed: u64) -> (Vec<Diagnosis>, Vec<String>) {
    let (mut rng, mut lab) = (Rng::new(seed), ready_lab(LabConfig { seed, ..LabConfig::default() }));
    let (mut run, mut named, mut complaints) = (Run::draw(&mut rng), Vec::new(), Vec::new());
    run.start(&mut lab);
    let faults = [KillBroker, PauseBroker, CutFollower, KillConsumer, PauseConsumer, PauseLedger, LoseResponse, Burst];
    for phase in 0..5 {
        // Each promise is checked once in a phase, because it takes a run of its own.
        let mut checked = Vec::new();
        for _ in 0..4 + rng.below(8) {
            lab.run_for_ms(200 + rng.below(4_000));
            for kind in [CountKind::Waiting, CountKind::Lost, CountKind::Twice] {
                let findings = why(&lab, kind);
                let mut complain = |what: &str| {
                    complaints.push(format!(
                        "seed {seed}, {} ms, {kind:?}: {what}\n  {findings:?}\n  {run:?}",
                        lab.now().as_millis()
                    ))
                };
                if findings.iter().map(|it| it.records).sum::<u64>() != count(&lab, kind) {
                    complain("the findings do not add up to the count");
                }
                for finding in &findings {
                    if !run.allows(finding.diagnosis) {
                        complain(&format!("{:?} is impossible", finding.diagnosis));
                    } else if !checked.contains(&finding.diagnosis)
                        && keeps_its_promise(&lab, &run, finding) == Some(false)
                    {
                        complain(&format!("{:?} does not come true", finding.diagnosis));
                    }
                    checked.push(finding.diagnosis);
                }
            }
        }
        named.extend(checked);
        match phase {
            // The first seeds have every fault once.
            0 => run.inject(&mut lab, faults[(seed as usize - 1) % faults.len()], 1 + rng.below(3)),
            2 => run.inject(&mut lab, pick(&mut rng, &faults), 1 + rng.below(3)),
            _ => run.heal(&mut lab),
        }
    }
    (named, complaints)
}

/// In 69, a group has removed its only consumer, which still works on the records of its last poll.
const REGRESSION_SEEDS: [u64; 1] = [69];

/// `OTTLA_PROPERTY_RUNS` sets the number of seeds.
#[test]
fn each_cause_is_possible_and_each_prediction_comes_true() {
    let seeds = std::env::var("OTTLA_PROPERTY_RUNS").map_or(8, |runs| runs.parse().unwrap());
    let (named, complaints): (Vec<_>, Vec<_>) =
        (1..=seeds).chain(REGRESSION_SEEDS.into_iter().filter(|seed| *seed > seeds)).map(check).unzip();
    let first_complaints = Vec::from_iter(complaints.iter().filter_map(|all| all.first().cloned()));
    assert!(first_complaints.is_empty(), "{}", first_complaints.join("\n"));
    for diagnosis in [Diagnosis::TooSlow, Diagnosis::AfterOutage, Diagnosis::FollowerDown] {
        assert!(named.iter().flatten().any(|it| *it == diagnosis), "no run has {diagnosis:?}");
    }
}

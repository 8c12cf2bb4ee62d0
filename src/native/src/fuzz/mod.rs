//! `ottla fuzz-lines`: random command lines against the shell and every tool. Serves those who change a parser; invariant: a line is made
//! from the seed and its number alone, so that one that does harm can be run again by itself.

mod lines;
mod run;
mod words;

use crate::messages::msg;
use run::Bench;
use std::{
    panic::{AssertUnwindSafe, catch_unwind},
    process::ExitCode,
    sync::{
        Arc,
        atomic::{AtomicU64, Ordering},
    },
    time::Duration,
};

/// The stack that lines are run on: about what a browser's worker has.
const STACK_BYTES: usize = if cfg!(debug_assertions) { 8 << 20 } else { 1 << 20 };
/// A line for which a processor works longer has no end. How long that takes is no matter: the machine may have other things to do.
const LONGEST: Duration = Duration::from_secs(30);
/// Letters of a harmful line that are printed; `--verbose` prints all.
const MAX_SHOWN_CHARS: usize = 1500;
/// Lines after which a sign of life is printed.
const SIGN_EVERY: u64 = 100_000;

/// What was asked for.
#[derive(Clone, Copy, Debug, clap::Args)]
pub struct Options {
    #[arg(long, value_name = "N", default_value_t = 10_000, value_parser = crate::positive_count, help = msg!(cli_fuzz_runs))]
    pub runs: u64,
    #[arg(long, value_name = "S", default_value_t = 1, help = msg!(cli_fuzz_seed))]
    pub seed: u64,
    #[arg(long, value_name = "N", default_value_t = 0, help = msg!(cli_fuzz_from))]
    pub from: u64,
    #[arg(long, value_name = "N", default_value_t = 100, help = msg!(cli_fuzz_lab_every))]
    pub lab_every: u64,
    #[arg(long, help = msg!(cli_fuzz_verbose))]
    pub verbose: bool,
}

pub fn main(order: Options) -> ExitCode {
    #[allow(
        clippy::disallowed_methods,
        clippy::disallowed_types,
        reason = "a tool for developers may look at the clock"
    )]
    let start = std::time::Instant::now();
    let harm = on_a_stack_of_its_own(order);
    println!("{} lines, seed {}, {} s: {harm} failed", order.runs, order.seed, start.elapsed().as_secs());
    if harm == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

/// Runs the lines and returns how many failed.
fn on_a_stack_of_its_own(order: Options) -> u64 {
    let at = Arc::new(AtomicU64::new(order.from));
    let seen = at.clone();
    #[allow(clippy::disallowed_methods, reason = "somebody must notice a line that never ends")]
    std::thread::spawn(move || {
        loop {
            let (before, worked) = (seen.load(Ordering::Relaxed), worked());
            let is_same = || seen.load(Ordering::Relaxed) == before;
            std::thread::sleep(LONGEST);
            while is_same()
                && self::worked().is_some_and(|now| now.saturating_sub(worked.unwrap_or_default()) < LONGEST)
            {
                std::thread::sleep(LONGEST / 10);
            }
            if is_same() {
                eprintln!(
                    "line {before} never ends: ottla fuzz-lines --seed {} --from {before} --runs 1 --verbose",
                    order.seed
                );
                std::process::exit(3);
            }
        }
    });
    let worker = std::thread::Builder::new().stack_size(STACK_BYTES).spawn(move || run(order, &at));
    worker.ok().and_then(|worker| worker.join().ok()).unwrap_or(u64::MAX)
}

/// How long processors have worked for this program, where the system tells it.
fn worked() -> Option<Duration> {
    let stat = std::fs::read_to_string("/proc/self/stat").ok()?;
    let fields: Vec<&str> = stat.rsplit_once(')')?.1.split_whitespace().collect();
    let hundredths = [11, 12].iter().map(|at| fields.get(*at)?.parse::<u64>().ok()).sum::<Option<u64>>()?;
    Some(Duration::from_millis(hundredths * 10))
}

fn run(order: Options, at: &AtomicU64) -> u64 {
    let mut bench = Bench::new();
    let mut harm = 0;
    for number in order.from..order.from.saturating_add(order.runs) {
        at.store(number, Ordering::Relaxed);
        let case = lines::case(order.seed, number, number % order.lab_every.max(1) == 0);
        if order.verbose {
            eprintln!("line {number}: {case:?}");
        }
        let outcome = catch_unwind(AssertUnwindSafe(|| bench.run(&case, order.verbose)));
        let problem = match outcome {
            Ok(Ok(())) => None,
            Ok(Err(problem)) => Some(problem),
            Err(_) => Some("it panicked".to_owned()),
        };
        if let Some(problem) = problem {
            harm += 1;
            let text: String = format!("{case:?}").chars().take(MAX_SHOWN_CHARS).collect();
            eprintln!("line {number}: {problem}\n  {text}");
            bench = Bench::new();
        }
        if (number + 1) % SIGN_EVERY == 0 {
            eprintln!("{} lines", number + 1);
        }
    }
    harm
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_do_no_harm() {
        let order = Options { seed: 7, from: 0, runs: 3000, lab_every: 150, verbose: false };
        assert_eq!(on_a_stack_of_its_own(order), 0);
    }
}

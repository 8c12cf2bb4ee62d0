//! `ottla simulate --connect`: distributed workers copy a file through Kafka under random faults, and every line must arrive.

mod check;
mod plan;

use super::deployment::{Deployment, LINE_INTERVAL_MS, TIMEOUT_MS};
use super::{run::RunStats, violation::Violation};
use plan::{CURL, FIRST_PORT, LINES, Plan};

const CHECK_INTERVAL_MS: u64 = 1000;

/// Runs one seed.
pub(super) fn execute(seed: u64, verbose: bool) -> Result<RunStats, Violation> {
    let plan = Plan::draw(seed);
    let mut deployment = Deployment::new(plan.cluster.clone(), |_| false, verbose)?;
    deployment.trace(&format!(
        "{} partitions, {}, {:?}\n{}",
        plan.partitions, plan.properties, plan.connectors, plan.requests
    ));
    start(&mut deployment, &plan)?;
    // Each line is written in two parts, to check that the source connector waits for the newline.
    let writer = format!(
        "for n in $(seq 2 {}); do printf line- >> in.txt; sleep 0.{LINE_INTERVAL_MS:03}; echo $n >> in.txt; done",
        LINES - 1
    );
    deployment.inject_faults(&plan.actions, &[writer, plan.requests.clone()])?;
    deployment.command(&format!("echo line-{LINES} >> in.txt"))?;
    let written = await_output(&mut deployment)?;
    Ok(RunStats { sent: LINES, has_duplicates: written > LINES, ..deployment.stats() })
}

/// Starts the workers and the connectors, and waits for the first line to reach the sink.
fn start(deployment: &mut Deployment, plan: &Plan) -> Result<(), Violation> {
    deployment.create_topics(&[("lines", plan.partitions)])?;
    for port in (FIRST_PORT..).take(plan.workers) {
        let properties = &plan.properties;
        deployment
            .command(&format!("printf '%s\\n' listeners=http://localhost:{port} {properties} > {port}.properties"))?;
        deployment.add_instance(format!("connect-distributed.sh {port}.properties"))?;
    }
    for (name, config) in &plan.connectors {
        let url = format!("localhost:{FIRST_PORT}/connectors/{name}/config");
        deployment.command(&format!("until {CURL} -f -X PUT {url} -d '{config}'; do sleep 0.5; done"))?;
    }
    deployment.command("echo line-1 >> in.txt; until test -s out.txt; do sleep 0.5; done").map(drop)
}

/// Waits until the sink has every line and each task runs on exactly one worker. Returns the number of lines that the sink wrote.
fn await_output(deployment: &mut Deployment) -> Result<u64, Violation> {
    let deadline = deployment.lab.now().plus_millis(TIMEOUT_MS);
    loop {
        // A request to pause or stop can take effect long after it has timed out.
        deployment.command(&format!(
            "for name in in out; do {CURL} -X PUT localhost:{FIRST_PORT}/connectors/$name/resume; done; true"
        ))?;
        deployment.sleep(CHECK_INTERVAL_MS)?;
        let output = deployment.command("cat out.txt")?;
        let world = deployment.lab.world();
        let workers: Vec<_> = deployment.pids().filter_map(|pid| ottla_shell::connect::worker_of(world, pid)).collect();
        match check::lines(&output, LINES).and_then(|()| check::tasks(&workers)) {
            Err(Violation::Skipped(_) | Violation::Liveness(_)) if deployment.lab.now() < deadline => {}
            result => return result.map(|()| output.lines().count() as u64),
        }
    }
}

//! The tests with which clients' own makers test them, against a cluster of ours.
//!
//! Serves `cargo xtask test --suites`. Each client has a folder in `tests/clients` whose `suite.sh` prints a verdict for each test.
use std::{
    io::{BufRead as _, BufReader},
    process::{Command, Stdio},
};

use super::{build_server, server::Server, suite};
use crate::{
    process::{Result, target_dir, timed},
    suite::needs::{self, Need},
};

/// The tests of a client's makers, and the cluster that they expect.
struct Makers {
    name: &'static str,
    port: u16,
    brokers: u32,
    settings: &'static [&'static str],
}

const MAKERS: &[Makers] = &[
    Makers {
        name: "librdkafka",
        port: 24_092,
        brokers: 3,
        settings: &[
            "num.partitions=4",
            "group.initial.rebalance.delay.ms=3000",
            "group.share.min.record.lock.duration.ms=1000",
        ],
    },
    Makers { name: "franz-go", port: 24_692, brokers: 3, settings: &[] },
    Makers {
        name: "kafka-python",
        port: 24_292,
        brokers: 1,
        settings: &["num.partitions=4", "group.min.session.timeout.ms=1000"],
    },
    Makers {
        name: "kafka-go",
        port: 24_492,
        brokers: 1,
        settings: &["message.max.bytes=200000000", "group.initial.rebalance.delay.ms=0"],
    },
];

impl Makers {
    /// Runs them and prints their verdicts: how many passed, how many failed.
    fn run(&self) -> Result<(usize, usize)> {
        let server = Server::start(&target_dir().join("quick/ottla"), "4.3", self.port, self.brokers, self.settings)?;
        let mut suite = Command::new(suite(self.name).join("suite.sh"));
        suite.arg(server.address()).stdin(Stdio::null()).stdout(Stdio::piped());
        let mut child = suite.spawn()?;
        let (mut passed, mut failed) = (0, 0);
        for line in BufReader::new(child.stdout.take().expect("it is piped")).lines() {
            let line = line?;
            println!("{line}");
            passed += usize::from(line.starts_with("ok "));
            failed += usize::from(line.starts_with("FAIL "));
        }
        let status = child.wait()?;
        if failed == 0 && !status.success() {
            println!("FAIL all: the suite ended with {status}");
            failed = 1;
        }
        println!("{}: {passed} tests passed, {failed} failed", self.name);
        Ok((passed, failed))
    }
}

/// Runs the tests with which clients' own makers test them, but for what our brokers have not (each folder's `not-run.txt`); `SUITE` runs
/// those of one client.
///
/// # Errors
/// Something can't be installed or built, or a test fails.
pub fn suites() -> Result<()> {
    needs::provide_all(&[Need::Clients, Need::CppToolchain])?;
    // These tests move millions of records, and look at the clock.
    build_server("quick")?;
    let wanted = std::env::var("SUITE").ok();
    let (mut run, mut failed) = (0, 0);
    for makers in MAKERS.iter().filter(|makers| wanted.as_ref().is_none_or(|name| name == makers.name)) {
        let counts = timed(makers.name, || makers.run())?;
        run += counts.0 + counts.1;
        failed += counts.1;
    }
    match (run, failed) {
        (0, _) => Err("no test was run".into()),
        (_, 0) => Ok(()),
        _ => Err("clients' own tests fail".into()),
    }
}

//! The scenarios, in the order in which they run.

use crate::messages::msg;

#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum Scenario {
    NoFaults,
    WritesRefused,
    BadRecord,
    KilledBeforeCommit,
    KilledAfterCommit,
    Sigterm,
    Paused,
    SecondInstance,
    AcknowledgementLost,
    LeaderKilled,
}

impl Scenario {
    /// The value of `--scenario`.
    pub fn name(self) -> &'static str {
        self.texts().0
    }

    pub fn title(self) -> &'static str {
        self.texts().1
    }

    pub fn description(self) -> &'static str {
        self.texts().2
    }

    fn texts(self) -> (&'static str, &'static str, &'static str) {
        use Scenario::*;
        match self {
            NoFaults => ("no-faults", msg!(test_no_faults), msg!(test_no_faults_about)),
            WritesRefused => ("writes-refused", msg!(test_writes_refused), msg!(test_writes_refused_about)),
            BadRecord => ("bad-record", msg!(test_bad_record), msg!(test_bad_record_about)),
            KilledBeforeCommit => ("killed-before-commit", msg!(test_killed_before), msg!(test_killed_before_about)),
            KilledAfterCommit => ("killed-after-commit", msg!(test_killed_after), msg!(test_killed_after_about)),
            Sigterm => ("sigterm", msg!(test_sigterm), msg!(test_sigterm_about)),
            Paused => ("paused", msg!(test_paused), msg!(test_paused_about)),
            SecondInstance => ("second-instance", msg!(test_second), msg!(test_second_about)),
            AcknowledgementLost => ("acknowledgement-lost", msg!(test_ack_lost), msg!(test_ack_lost_about)),
            LeaderKilled => ("leader-killed", msg!(test_leader_killed), msg!(test_leader_killed_about)),
        }
    }
}

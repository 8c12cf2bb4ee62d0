//! The scenarios, in the order in which they run.

use super::Options;
use crate::messages::msg;

#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub(crate) enum Scenario {
    NoFaults,
    WritesRefused,
    BadRecord,
    KilledBeforeCommit,
    KilledAfterCommit,
    KilledBeforeWrite,
    KilledAfterWrite,
    Sigterm,
    Paused,
    SecondInstance,
    AcknowledgementLost,
    LeaderKilled,
    Outage,
}

impl Scenario {
    /// The value of `--scenario`.
    pub(crate) fn name(self) -> &'static str {
        self.texts().0
    }

    /// Why the scenario is not run with these options unless it is named, or `None` if it is.
    pub(crate) fn why_left_out(self, options: &Options) -> Option<&'static str> {
        use Scenario::*;
        let sends = options.send.is_some();
        match self {
            BadRecord | KilledBeforeCommit | KilledAfterCommit | Paused | SecondInstance if sends => {
                Some(msg!(test_missed_needs_input))
            }
            KilledBeforeWrite | KilledAfterWrite if !sends => Some(msg!(test_missed_needs_send)),
            Outage if options.outage.is_none() && !options.lacks_outage() => Some(msg!(test_missed_needs_outage)),
            _ => None,
        }
    }

    pub(crate) fn title(self) -> &'static str {
        self.texts().1
    }

    pub(crate) fn description(self) -> &'static str {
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
            KilledBeforeWrite => ("killed-before-write", msg!(test_before_write), msg!(test_before_write_about)),
            KilledAfterWrite => ("killed-after-write", msg!(test_after_write), msg!(test_after_write_about)),
            Outage => ("outage", msg!(test_outage), msg!(test_outage_about)),
            Sigterm => ("sigterm", msg!(test_sigterm), msg!(test_sigterm_about)),
            Paused => ("paused", msg!(test_paused), msg!(test_paused_about)),
            SecondInstance => ("second-instance", msg!(test_second), msg!(test_second_about)),
            AcknowledgementLost => ("acknowledgement-lost", msg!(test_ack_lost), msg!(test_ack_lost_about)),
            LeaderKilled => ("leader-killed", msg!(test_leader_killed), msg!(test_leader_killed_about)),
        }
    }
}

//! Links: one direction from host to host. Serves the network; invariant: latency and loss are drawn from the link's own
//! stream, and frames of one connection never overtake each other.
//!
//! Loss is what TCP makes of it. A frame counts as one segment. A lost segment is sent again after a retransmission timeout,
//! which doubles each time, over the link as it is then. So a lossy link shows as delay; and as the connection delivers in order, what was sent later
//! waits as well (head-of-line blocking). Fast retransmission is left out: Kafka's requests and answers mostly travel alone,
//! with nothing behind them that would provoke duplicate acknowledgements. After [`MAX_RETRANSMISSIONS`] the sender gives the
//! connection up, as Linux does (`tcp_retries2`); the other end learns it when it sends next.

use crate::Rng;

/// How often a segment is sent again before the connection is given up: Linux's `tcp_retries2`.
pub const MAX_RETRANSMISSIONS: u32 = 15;
/// How often a request for a connection is sent again: Linux's `tcp_syn_retries`.
pub const MAX_SYN_RETRANSMISSIONS: u32 = 6;
/// The shortest retransmission timeout, in microseconds: Linux's `TCP_RTO_MIN`.
const RTO_MIN_US: u64 = 200_000;
/// The first retransmission timeout of a request for a connection, in microseconds: Linux's `TCP_TIMEOUT_INIT`.
const RTO_SYN_US: u64 = 1_000_000;
/// The longest, in microseconds: Linux's `TCP_RTO_MAX`.
const RTO_MAX_US: u64 = 120_000_000;

/// One direction between two hosts.
#[derive(Clone, Debug)]
pub struct Link {
    /// Shortest time a frame takes, in microseconds.
    pub latency_us: u64,
    /// Up to this much more, drawn anew for each frame, in microseconds.
    pub jitter_us: u64,
    /// What a fault adds, in microseconds.
    pub extra_us: u64,
    /// Of a hundred segments, so many are lost.
    pub loss_percent: u8,
    /// So many of the next segments are lost, once each.
    pub lose_next: u32,
    /// Nothing gets through; senders are not told.
    pub cut: bool,
    pub(crate) rng: Rng,
}

/// What becomes of a segment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Delivery {
    /// It arrives after so many microseconds.
    Arrives(u64),
    /// It is lost. What becomes of it next depends on the link as it is then.
    Lost(Retransmission),
}

/// What a sender does about a segment that is lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Retransmission {
    /// So long it waits.
    pub(crate) timeout_us: u64,
    /// So often it will send it again, at most.
    left: u32,
}

impl Link {
    /// Draws what becomes of a segment; `syn` asks for a connection.
    pub(crate) fn draw(&mut self, syn: bool) -> Delivery {
        let travel_us = self.travel_us();
        if self.lose_next == 0 && !self.is_lost() {
            return Delivery::Arrives(travel_us);
        }
        self.lose_next = self.lose_next.saturating_sub(1);
        let (timeout_us, left) = match syn {
            true => (RTO_SYN_US, MAX_SYN_RETRANSMISSIONS),
            false => ((RTO_MIN_US + 2 * (self.latency_us + self.extra_us)).min(RTO_MAX_US), MAX_RETRANSMISSIONS),
        };
        match self.loss_percent {
            0 => Delivery::Arrives(timeout_us + travel_us),
            _ => Delivery::Lost(Retransmission { timeout_us, left }),
        }
    }

    /// Draws what becomes of a segment whose timeout is over; `None` if its sender gives up.
    pub(crate) fn draw_again(&mut self, last: Retransmission) -> Option<Delivery> {
        let next =
            Retransmission { timeout_us: (2 * last.timeout_us).min(RTO_MAX_US), left: last.left.checked_sub(1)? };
        Some(if self.cut || self.is_lost() { Delivery::Lost(next) } else { Delivery::Arrives(self.travel_us()) })
    }

    fn travel_us(&mut self) -> u64 {
        self.latency_us + self.extra_us + self.rng.below(self.jitter_us + 1)
    }

    fn is_lost(&mut self) -> bool {
        self.loss_percent > 0 && self.rng.below(100) < u64::from(self.loss_percent)
    }
}

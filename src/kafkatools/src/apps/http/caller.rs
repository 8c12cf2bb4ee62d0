//! Calls a service until it answers, as a program does that must not lose an effect. Serves the processors; invariant: one request at a
//! time, repeated until there is an answer, so that it may take effect more than once.

use super::{Address, Exchange, Failure, Request, Response};
use ottla_world::{Context, Input, Time};

/// How long an answer may take, and how long it waits before it asks again, in milliseconds.
const TIMEOUT_MS: u64 = 5000;
const AGAIN_MS: u64 = 1000;

/// How far a call is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CallStatus {
    /// The service answered.
    Answered(Response),
    /// It did not; it is asked again in a second.
    Failed(Failure),
}

/// A client of one service.
#[derive(Clone, Debug)]
pub struct Caller {
    address: Address,
    request: Option<Request>,
    exchange: Option<Exchange>,
    again_at: Time,
}

impl Caller {
    /// A client that has not asked anything yet.
    pub fn new(address: Address) -> Caller {
        Caller { address, request: None, exchange: None, again_at: Time::MAX }
    }

    /// Whom it calls.
    pub fn address(&self) -> &Address {
        &self.address
    }

    /// Sends a request; one that was not answered is forgotten.
    pub fn call(&mut self, cx: &mut Context<'_>, request: Request) {
        self.exchange = Some(Exchange::begin(cx, &self.address, &request, TIMEOUT_MS));
        self.request = Some(request);
        self.again_at = Time::MAX;
    }

    /// Takes any input of the process.
    pub fn handle(&mut self, cx: &mut Context<'_>, input: &Input) -> Option<CallStatus> {
        if self.again_at <= cx.now()
            && let Some(request) = self.request.take()
        {
            self.call(cx, request);
            return None;
        }
        match self.exchange.as_mut()?.handle(cx, input)? {
            Ok(response) => {
                (self.exchange, self.request) = (None, None);
                Some(CallStatus::Answered(response))
            }
            Err(failure) => {
                self.exchange = None;
                self.again_at = cx.now().plus_millis(AGAIN_MS);
                Some(CallStatus::Failed(failure))
            }
        }
    }

    /// When it wants to be woken.
    pub fn next_wakeup(&self) -> Option<Time> {
        let again = Some(self.again_at).filter(|at| *at < Time::MAX);
        self.exchange.as_ref().map(Exchange::next_wakeup).into_iter().chain(again).min()
    }
}

//! Runs request scripts against our brokers or Apache Kafka. It has its own message codec, so that the brokers' codec is tested
//! too.

pub mod compare;
pub mod layout;
pub mod place;
pub mod read;
pub mod records;
pub mod script;
pub mod value;
pub mod write;

use place::{Outcome, Target, To};
use script::{Ask, Script, Step};
use std::collections::BTreeMap;
use value::Value;

/// The response timeout in milliseconds.
const TIMEOUT_MS: u64 = 7_000;
/// How long to wait after an `acks=0` produce request, which is enough to detect a disconnect.
const NO_ANSWER_MS: u64 = 300;

/// Sends a script's requests in their order.
pub struct Session<'a> {
    place: &'a mut dyn Target,
    names: BTreeMap<String, String>,
    correlation_id: i32,
}

/// An in-flight request: its step, destination, correlation ID and timeout.
type Sent = (usize, To, i32, u64);

impl Session<'_> {
    /// Runs the script and returns each response with its step index.
    pub fn run(place: &mut dyn Target, script: &Script) -> Vec<(usize, Value)> {
        let mut session = Session { place, names: BTreeMap::new(), correlation_id: 0 };
        let (mut answers, mut waiting) = (Vec::new(), Vec::new());
        for (at, step) in script.steps.iter().enumerate() {
            match step {
                Step::Sleep(ms) => session.place.sleep(*ms),
                Step::Close => session.place.close(),
                Step::Other(_) => {}
                Step::Ask(ask) => {
                    let sent = session.send(at, ask).unwrap_or_else(|error| panic!("{}\n{error}", ask.line));
                    if ask.later {
                        waiting.push(sent);
                        session.place.sleep(60);
                    } else {
                        answers.push(session.receive(ask, &sent));
                    }
                }
                Step::Wait => {
                    for sent in waiting.drain(..) {
                        let Step::Ask(ask) = &script.steps[sent.0] else { continue };
                        answers.push(session.receive(ask, &sent));
                    }
                }
            }
        }
        answers.sort_by_key(|(at, _)| *at);
        answers
    }

    fn named(&self, text: &str) -> String {
        self.names.iter().fold(text.to_owned(), |text, (name, value)| text.replace(&format!("${name}$"), value))
    }

    fn send(&mut self, at: usize, ask: &Ask) -> Result<Sent, String> {
        let node = self.named(&ask.node);
        let to = (node.parse().map_err(|_| format!("no node {node}"))?, ask.label.clone());
        let body = Value::parse(&self.named(&ask.body))?;
        self.correlation_id += 1;
        let frame = write::request(&ask.api, ask.version, self.correlation_id, &body, self.place.now_ms())?;
        self.place.send(&to, frame);
        let no_answer = ask.api == "Produce" && body.whole("acks", 0) == 0;
        Ok((at, to, self.correlation_id, if no_answer { NO_ANSWER_MS } else { TIMEOUT_MS }))
    }

    fn receive(&mut self, ask: &Ask, (at, to, correlation_id, limit_ms): &Sent) -> (usize, Value) {
        let answer = match self.place.answer(to, *limit_ms) {
            Outcome::Frame(frame) => read::response(&ask.api, ask.version, *correlation_id, &frame)
                .unwrap_or_else(|error| Value::Text(format!("unreadable: {error}"))),
            Outcome::Closed => Value::Text("closed".to_owned()),
            Outcome::Nothing => {
                // The broker reads nothing more from a connection with a pending request, so drop it.
                if *limit_ms == TIMEOUT_MS {
                    self.place.forget(to);
                }
                Value::Text("no answer".to_owned())
            }
        };
        for (name, path) in &ask.names {
            self.names.insert(name.clone(), answer.at(path).map_or("?".to_owned(), Value::plain));
        }
        (*at, answer)
    }
}

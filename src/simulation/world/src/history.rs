//! Encodes inputs and faults for the history hash.
//!
//! Saved labs, journals and links store that hash, so this encoding is a stored format. Do not change its strings when a
//! variant or field is renamed. Encode a new field only when it has a value that earlier releases could not produce.

use crate::{ConnectError, Digest, ExitStatus, Fault, HostId, Input, Pid, Signal};

impl Digest {
    /// Adds an input that a process receives.
    pub(crate) fn input(&mut self, receiver: Pid, input: &Input) {
        self.number(u64::from(receiver.0));
        let text = match input {
            Input::Frame { connection, frame } => {
                self.number(connection.0);
                return self.bytes(frame);
            }
            Input::Stdin(data) => return self.bytes(data),
            Input::Wake => return self.number(1),
            Input::Start => "Start".to_owned(),
            Input::Accepted { connection, port, peer: HostId(peer) } => {
                format!("Accepted {{ connection: ConnectionId({}), port: {port}, peer: HostId({peer}) }}", connection.0)
            }
            Input::Connected { connection } => format!("Connected {{ connection: ConnectionId({}) }}", connection.0),
            Input::ConnectFailed { connection, error } => {
                let error = match error {
                    ConnectError::Refused => "Refused",
                    ConnectError::UnknownHost => "UnknownHost",
                };
                format!("ConnectFailed {{ connection: ConnectionId({}), error: {error} }}", connection.0)
            }
            Input::Closed { connection } => format!("Closed {{ connection: ConnectionId({}) }}", connection.0),
            Input::StdinClosed => "StdinClosed".to_owned(),
            Input::Piped { pipe, data } => {
                format!("Piped {{ pipe: PipeId({}), data: b\"{}\" }}", pipe.0, escape_bytes(data))
            }
            Input::PipeClosed { pipe } => format!("PipeClosed {{ pipe: PipeId({}) }}", pipe.0),
            Input::Signal(signal) => format!("Signal({})", signal_name(*signal)),
            Input::Flushed(flush) => format!("Flushed(FlushId({}))", flush.0),
            Input::FlushFailed(flush) => format!("FlushFailed(FlushId({}))", flush.0),
            Input::HostAnswered { code, text } => {
                format!("HostAnswered {{ code: {code}, text: \"{}\" }}", escape_text(text))
            }
            Input::ChildExited { pid, status: ExitStatus::Code(code) } => {
                format!("ChildExited {{ pid: Pid({}), status: Code({code}) }}", pid.0)
            }
            Input::ChildExited { pid, status: ExitStatus::Signal(signal) } => {
                format!("ChildExited {{ pid: Pid({}), status: Signal({}) }}", pid.0, signal_name(*signal))
            }
            Input::ChildStopped { pid } => format!("ChildStopped {{ pid: Pid({}) }}", pid.0),
        };
        self.bytes(text.as_bytes());
    }

    /// Adds an injected fault.
    pub(crate) fn fault(&mut self, fault: &Fault) {
        let on = |HostId(host)| format!("host: HostId({host})");
        let link = |HostId(from), HostId(to)| format!("from: HostId({from}), to: HostId({to})");
        let (name, fields) = match *fault {
            Fault::Signal { pid, signal } => {
                ("Signal", format!("pid: Pid({}), signal: {}", pid.0, signal_name(signal)))
            }
            Fault::PowerCut { host } => ("PowerCut", on(host)),
            Fault::PowerOn { host } => ("PowerOn", on(host)),
            Fault::CutLink { from, to } => ("CutLink", link(from, to)),
            Fault::HealLink { from, to } => ("HealLink", link(from, to)),
            Fault::SlowLink { from, to, extra_us } => ("SlowLink", format!("{}, extra_us: {extra_us}", link(from, to))),
            Fault::LossyLink { from, to, percent } => ("LossyLink", format!("{}, percent: {percent}", link(from, to))),
            Fault::LoseNext { from, to, segments } => ("LoseNext", format!("{}, segments: {segments}", link(from, to))),
            Fault::FullDisk { host } => ("FullDisk", on(host)),
            Fault::FailDisk { host } => ("FailDisk", on(host)),
            Fault::HealDisk { host } => ("HealDisk", on(host)),
            Fault::SlowDisk { host, extra_us } => ("SlowDisk", format!("{}, extra_us: {extra_us}", on(host))),
            Fault::SkewClock { host, skew_ms } => ("SkewClock", format!("{}, skew_ms: {skew_ms}", on(host))),
        };
        self.bytes(format!("{name} {{ {fields} }}").as_bytes());
    }
}

fn signal_name(signal: Signal) -> &'static str {
    match signal {
        Signal::HangUp => "HangUp",
        Signal::Interrupt => "Interrupt",
        Signal::Kill => "Kill",
        Signal::Pipe => "Pipe",
        Signal::Terminate => "Terminate",
        Signal::Continue => "Continue",
        Signal::Stop => "Stop",
    }
}

fn escape_bytes(data: &[u8]) -> String {
    let mut escaped = String::with_capacity(data.len());
    for byte in data {
        match byte {
            0 => escaped.push_str("\\0"),
            b'\'' => escaped.push('\''),
            _ => escaped.extend(byte.escape_ascii().map(char::from)),
        }
    }
    escaped
}

fn escape_text(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for character in text.chars() {
        match character {
            '\'' => escaped.push('\''),
            _ => escaped.extend(character.escape_debug()),
        }
    }
    escaped
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{ConnectionId, FlushId, PipeId};

    #[test]
    fn every_input_has_its_stored_encoding() {
        let (connection, pipe, pid) = (ConnectionId(3), PipeId(4), Pid(5));
        let inputs = [
            Input::Start,
            Input::Wake,
            Input::Accepted { connection, port: 9092, peer: HostId(6) },
            Input::Connected { connection },
            Input::ConnectFailed { connection, error: ConnectError::Refused },
            Input::ConnectFailed { connection, error: ConnectError::UnknownHost },
            Input::Frame { connection, frame: "frame".into() },
            Input::Closed { connection },
            Input::Stdin("line\n".into()),
            Input::StdinClosed,
            Input::Piped { pipe, data: (0..=u8::MAX).collect() },
            Input::PipeClosed { pipe },
            Input::Flushed(FlushId(7)),
            Input::FlushFailed(FlushId(8)),
            Input::HostAnswered {
                code: 1, text: ('\0'..='\u{36f}').chain("日本\u{200d}🦦\u{feff}".chars()).collect()
            },
            Input::ChildExited { pid, status: ExitStatus::Code(2) },
            Input::ChildExited { pid, status: ExitStatus::Signal(Signal::Kill) },
            Input::ChildStopped { pid },
        ];
        let signals = ["HUP", "INT", "KILL", "PIPE", "TERM", "CONT", "STOP"].map(|name| Signal::parse(name).unwrap());
        let mut digest = Digest::default();
        inputs.iter().chain(&signals.map(Input::Signal)).for_each(|input| digest.input(Pid(101), input));
        assert_eq!(digest.value(), 9_391_129_073_697_029_398);
    }

    #[test]
    fn every_fault_has_its_stored_encoding() {
        let (host, from, to) = (HostId(1), HostId(2), HostId(3));
        let faults = [
            Fault::Signal { pid: Pid(101), signal: Signal::Stop },
            Fault::PowerCut { host },
            Fault::PowerOn { host },
            Fault::CutLink { from, to },
            Fault::HealLink { from, to },
            Fault::SlowLink { from, to, extra_us: 4 },
            Fault::LossyLink { from, to, percent: 5 },
            Fault::LoseNext { from, to, segments: 6 },
            Fault::FullDisk { host },
            Fault::FailDisk { host },
            Fault::HealDisk { host },
            Fault::SlowDisk { host, extra_us: 7 },
            Fault::SkewClock { host, skew_ms: -8 },
        ];
        let mut digest = Digest::default();
        faults.iter().for_each(|fault| digest.fault(fault));
        assert_eq!(digest.value(), 1_983_741_040_071_876_460);
    }
}

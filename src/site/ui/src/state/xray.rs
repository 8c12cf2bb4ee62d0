//! The state of the trace and script dialogs. Responses to outdated requests are ignored.

use ottla_view::{OpenedExchange, XrayView};
use std::collections::BTreeMap;

/// The open command trace.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct OpenXray {
    /// The number of the command's typed line.
    pub line: u64,
    /// The trace; `None` until the engine responds.
    pub view: Option<XrayView>,
    /// Whether the engine no longer has the trace.
    pub gone: bool,
    /// The expanded exchanges, by number.
    pub opened: BTreeMap<u32, OpenedExchange>,
}

impl OpenXray {
    /// The initial state for the command at this line.
    pub fn at(line: u64) -> Self {
        Self { line, ..Self::default() }
    }

    /// Stores a trace from the engine.
    pub fn receive(&mut self, line: u64, view: Option<XrayView>) {
        if line == self.line {
            (self.gone, self.view) = (view.is_none(), view);
        }
    }

    /// Stores a decoded exchange from the engine.
    pub fn hear_exchange(&mut self, exchange: OpenedExchange) {
        if exchange.line == self.line {
            self.opened.insert(exchange.number, exchange);
        }
    }
}

/// The typed commands as a script.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Script {
    /// The zero-based terminal index; `None` for all terminals.
    pub terminal: Option<u32>,
    /// The script; `None` until the engine responds.
    pub text: Option<String>,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn old_answers_are_passed_over() {
        let mut looked = OpenXray::at(5);
        looked.receive(4, Some(XrayView::default()));
        looked.hear_exchange(OpenedExchange { line: 4, ..OpenedExchange::default() });
        assert_eq!(looked, OpenXray::at(5));
        looked.receive(5, None);
        looked.hear_exchange(OpenedExchange { line: 5, ..OpenedExchange::default() });
        assert!(looked.gone && looked.opened.len() == 1);
    }
}

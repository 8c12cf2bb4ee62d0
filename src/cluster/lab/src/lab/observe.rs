//! Turns the world's trace into terminal output, event log lines and command traces, and answers processes' requests to the lab.

use super::{Lab, Stream};
use crate::observers::{
    activity::Activity,
    history::History,
    programs::Programs,
    security::{SecurityHistory, Sources},
    severity,
    xray::Xray,
};
use ottla_view::{CommandMark, EditRequest, EventLine, TerminalChunk, TerminalStream};
use ottla_world::{Fd, Note, Pid, Sink, TraceEvent};

impl Lab {
    /// Disables tracing, and with it the event log, the ledger and terminal output. The simulation behaves the same but
    /// runs faster.
    pub fn disable_tracing(&mut self) {
        self.machines.world.unwatch();
        self.activity = Activity::default();
        self.xray = Xray::default();
        self.programs = Programs::default();
        (self.security, self.monitor) = (None, None);
        self.history = History::default();
        self.events.clear();
    }

    /// Enables tracing again. A new lab has it enabled.
    pub fn enable_tracing(&mut self) {
        self.machines.world.watch();
    }

    /// From now on, collects the trace for [`Lab::take_tapped`] and builds no views from it. The simulation behaves the same.
    pub(crate) fn start_tap(&mut self) {
        self.disable_tracing();
        self.machines.world.watch();
        self.chunks.clear();
        self.tap = Some(Vec::new());
    }

    /// Takes the trace events since the last call.
    pub(crate) fn take_tapped(&mut self) -> Vec<TraceEvent> {
        self.tap.as_mut().map(std::mem::take).unwrap_or_default()
    }

    /// Takes the terminal output since the last call.
    pub fn take_chunks(&mut self) -> Vec<TerminalChunk> {
        std::mem::take(&mut self.chunks)
    }

    /// Takes the commands whose traces have become available since the last call.
    pub fn take_marks(&mut self) -> Vec<CommandMark> {
        self.xray.take_marks()
    }

    /// Takes the edit requests since the last call. Each editor waits for [`LabInput::Edited`].
    pub fn take_editing(&mut self) -> Vec<EditRequest> {
        std::mem::take(&mut self.edit_requests)
    }

    /// Takes the event log lines since the last call.
    pub fn take_events(&mut self) -> Vec<EventLine> {
        std::mem::take(&mut self.events)
    }

    pub(crate) fn drain(&mut self) {
        self.stopped_at_interesting = false;
        loop {
            self.machines.write_node_logs();
            self.record_faults();
            self.drain_trace();
            if self.machines.supervise() || !self.restarts.is_empty() && self.poll_restarts() {
                continue;
            }
            if !self.hit_waits.is_empty() {
                crate::lab::faults::requests::poll_waits(self);
            }
            let requests = self.machines.world.take_host_requests();
            if requests.is_empty() && !self.machines.restart_healed_node() {
                return;
            }
            for (pid, request) in requests {
                self.handle_host_request(pid, request);
            }
        }
    }

    fn drain_trace(&mut self) {
        let edited = self.machines.world.disk_mut(self.machines.cluster.laptop()).take_changed_paths();
        if !edited.is_empty() {
            self.history.observe_edits(&self.machines.world, &self.shells, edited);
        }
        let mut trace = std::mem::take(&mut self.trace);
        self.machines.world.swap_trace(&mut trace);
        if let Some(tap) = &mut self.tap {
            tap.append(&mut trace);
            self.trace = trace;
            return;
        }
        self.xray.detect_commands(&self.machines.world, &self.machines.cluster, &self.shells, &trace);
        let (mut last_note, has_events) = (None, !trace.is_empty());
        for event in trace.drain(..) {
            if let TraceEvent::Note { at, pid, note } = &event
                && let Some(fact) = note.fact::<ottla_shell::ServiceFact>()
            {
                self.monitor.get_or_insert_default().observe(*at, *pid, fact, self.machines.is_concealed);
                continue;
            }
            if let TraceEvent::Note { at, pid, note } = &event
                && let Some(fact) = note.fact()
            {
                self.activity.observe_flow(&self.machines.world, &self.machines.cluster, (*at, *pid), fact);
                self.copy_to_trace(&event);
                continue;
            }
            if let TraceEvent::Note { note, .. } = &event
                && let Some(fact) = note.fact()
            {
                self.activity.observe_append(fact);
                continue;
            }
            self.xray.observe(&self.machines.world, &self.machines.cluster, &self.shells, &event);
            self.history.observe(&self.machines.world, &self.shells, &self.xray, &event);
            self.programs.observe(&self.machines.world, &self.machines.cluster, &self.shells, &event);
            self.python_exits.observe(&event);
            self.observe_security(&event);
            self.handle_trace_event(&event, &mut last_note);
            let event = self.signal_as_fault(&event).unwrap_or(event);
            self.copy_to_trace(&event);
            let lines = self.activity.observe(&self.machines.world, &self.machines.cluster, &event);
            self.stopped_at_interesting |= lines.iter().any(|line| line.interesting);
            self.events.extend(lines);
        }
        if has_events {
            self.activity.settle(&self.machines.world, &self.machines.cluster);
        }
        self.trace = trace;
    }

    fn observe_security(&mut self, event: &TraceEvent) {
        let lab = Sources { world: &self.machines.world, cluster: &self.machines.cluster, shells: &self.shells };
        if self.security.is_none()
            && self.activity.involves_security(&self.machines.world, &self.machines.cluster, event)
        {
            self.security = Some(SecurityHistory::start(lab, &self.activity));
        }
        if let Some(report) = self.security.as_mut().and_then(|history| history.observe(lab, event)) {
            self.activity.report(report);
        }
    }

    /// Records exit codes and printed output. `last_note` holds the previous event if that was a note, which may
    /// describe the text printed next.
    fn handle_trace_event(&mut self, event: &TraceEvent, last_note: &mut Option<(Pid, Note)>) {
        let previous = last_note.take();
        match event {
            TraceEvent::Note { pid, note, .. } => *last_note = Some((*pid, note.clone())),
            TraceEvent::Printed { pid, fd, sink, data, .. } => {
                let note = previous.as_ref().filter(|(author, _)| author == pid).map(|(_, note)| note);
                self.printed(*fd, sink, data, note);
            }
            TraceEvent::Exited { pid, status, .. } => {
                self.exits.insert(*pid, status.map_or(137, ottla_world::ExitStatus::shell_code));
            }
            _ => {}
        }
    }

    fn printed(&mut self, fd: Fd, sink: &Sink, data: &[u8], note: Option<&Note>) {
        let stream = match sink {
            Sink::Terminal(id) => Stream::Terminal(*id),
            Sink::Capture(id) => {
                self.machines.world.take_capture(*id);
                Stream::Capture(*id)
            }
            Sink::Null | Sink::Pipe(_) | Sink::File(_) => return,
        };
        *self.printed_bytes.entry(stream).or_default() += data.len() as u64;
        if let Sink::Terminal(id) = sink
            && let Some(n) = self.terminals.iter().position(|t| t == id)
        {
            let stream = if fd == Fd::Stdout { TerminalStream::Stdout } else { TerminalStream::Stderr };
            for (part, severity) in severity::split(data, fd, note) {
                let text = String::from_utf8_lossy(part).into_owned();
                self.chunks.push(TerminalChunk { terminal: n as u32, stream, text, line: None, severity });
            }
            return;
        }
        self.script_output.entry(stream).or_default().extend_from_slice(data);
    }
}

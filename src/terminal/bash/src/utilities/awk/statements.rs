//! Executes `awk` statements and their I/O. `>` truncates a file on the first write, and output stays in order.

use super::{
    functions,
    growing::GrowingText,
    io::{IoRequest, IoResult, Output},
    run::{Machine, Result},
    tree::{Expression, Lvalue, Source, Statement, Target},
    value::{Value, bytes_of, text_of},
};
use bytes::{Buf, Bytes};

/// The control flow after a statement.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Flow {
    /// Continue with the next statement.
    Normal,
    /// `next`.
    Next,
    /// `nextfile`.
    NextFile,
    /// `break`.
    Break,
    /// `continue`.
    Continue,
    /// `return`.
    Return,
    /// `exit`. `None` leaves the exit code unchanged.
    Exit(Option<u8>),
}

/// The flow that ends a loop, or `None` to keep iterating.
fn after_iteration(flow: Flow) -> Option<Flow> {
    match flow {
        Flow::Normal | Flow::Continue => None,
        Flow::Break => Some(Flow::Normal),
        other => Some(other),
    }
}

/// Removes and returns the first line.
fn take_line(data: &mut Bytes) -> Option<String> {
    if data.is_empty() {
        return None;
    }
    let end = data.iter().position(|byte| *byte == b'\n');
    let line = text_of(&data[..end.unwrap_or(data.len())]);
    data.advance(end.map_or(data.len(), |end| end + 1));
    Some(line)
}

impl Machine {
    /// Runs a statement.
    pub(super) fn run(&mut self, statement: &Statement) -> Result<Flow> {
        self.charge(0)?;
        match statement {
            Statement::Block(list) => {
                for statement in list {
                    match self.run(statement)? {
                        Flow::Normal => {}
                        other => return Ok(other),
                    }
                }
            }
            Statement::Print { values, format, to } => self.print(values, *format, to.as_ref())?,
            Statement::If(condition, yes, no) => {
                if self.is_true(condition)? {
                    return self.run(yes);
                } else if let Some(no) = no {
                    return self.run(no);
                }
            }
            Statement::While { condition, body, body_first } => {
                let mut skip = *body_first;
                while std::mem::take(&mut skip) || self.is_true(condition)? {
                    if let Some(flow) = after_iteration(self.run(body)?) {
                        return Ok(flow);
                    }
                }
            }
            Statement::For { first, condition, step, body } => {
                self.optional_value(first)?;
                while condition.as_ref().map_or(Ok(true), |c| self.is_true(c))? {
                    if let Some(flow) = after_iteration(self.run(body)?) {
                        return Ok(flow);
                    }
                    self.optional_value(step)?;
                }
            }
            Statement::ForIn { variable, array, body } => {
                for key in self.array(array).keys() {
                    self.store(&Lvalue::Variable(variable.clone()), Value::Input(key))?;
                    if let Some(flow) = after_iteration(self.run(body)?) {
                        return Ok(flow);
                    }
                }
            }
            Statement::Delete(array, Some(keys)) => {
                let (key, _) = self.key(keys)?;
                self.array(array).remove(&key);
            }
            Statement::Delete(array, None) => self.array(array).clear(),
            Statement::Run(expression) => drop(self.value(expression)?),
            Statement::Next => return Ok(Flow::Next),
            Statement::NextFile => return Ok(Flow::NextFile),
            Statement::Break => return Ok(Flow::Break),
            Statement::Continue => return Ok(Flow::Continue),
            Statement::Return(value) => {
                self.return_value = value.as_ref().map_or(Ok(Value::Unset), |value| self.value(value))?;
                return Ok(Flow::Return);
            }
            Statement::Exit(code) => {
                let code = code.as_ref().map(|code| self.value(code)).transpose()?;
                return Ok(Flow::Exit(code.map(|code| code.to_integer().rem_euclid(256) as u8)));
            }
        }
        Ok(Flow::Normal)
    }

    fn optional_value(&mut self, expression: &Option<Expression>) -> Result<()> {
        expression.as_ref().map_or(Ok(()), |expression| self.value(expression).map(drop))
    }

    fn print(&mut self, values: &[Expression], format: bool, to: Option<&(Target, Expression)>) -> Result<()> {
        let values = values.iter().map(|value| self.value(value)).collect::<Result<Vec<_>>>()?;
        let mut error = None;
        let text = if format {
            let (format, rest) = values.split_first().ok_or("printf without a format")?;
            let format = self.text(format);
            let (text, format_error) = functions::format(self, &format, rest);
            let problem = format_error.map(|what| functions::format_problem(what, &format!("printf(\"{format}\")")));
            error = problem.map(|problem| self.runtime_error(problem));
            text
        } else if values.is_empty() {
            self.record.clone() + &self.global_string("ORS")
        } else {
            let format = self.global_string("OFMT");
            error = crate::utilities::format::format_limit_error(&format).map(|text| self.runtime_error(text));
            let texts: Vec<String> = values.iter().map(|value| value.to_text(&format)).collect();
            texts.join(&self.global_string("OFS")) + &self.global_string("ORS")
        };
        self.charge(text.len())?;
        match to {
            None => self.streams.printed.push((Output::Stdout, bytes_of(&text))),
            Some((target, to)) => {
                let to = self.value(to)?;
                let name = self.text(&to);
                self.print_to(*target, name, &text);
            }
        }
        error.map_or(Ok(()), Err)
    }

    fn print_to(&mut self, target: Target, name: String, text: &str) {
        let streams = &mut self.streams;
        match (target, name.as_str()) {
            (Target::Command, _) => match streams.output_commands.iter_mut().find(|(command, _)| *command == name) {
                Some((_, data)) => data.push_str(text),
                None => {
                    let mut data = GrowingText::default();
                    data.push_str(text);
                    streams.output_commands.push((name, data));
                }
            },
            (_, "/dev/stdout" | "-") => streams.printed.push((Output::Stdout, bytes_of(text))),
            (_, "/dev/stderr") => streams.printed.push((Output::Stderr, bytes_of(text))),
            (_, "/dev/null") => {}
            (target, _) => {
                let is_open = streams.opened.contains(&name);
                if !is_open {
                    streams.opened.push(name.clone());
                }
                streams.printed.push((Output::File(name, !is_open && target == Target::File), bytes_of(text)));
            }
        }
    }

    /// `getline`: returns 1 on success, 0 at EOF and -1 on error.
    pub(super) fn getline(&mut self, place: Option<&Lvalue>, source: &Source) -> Result<Value> {
        let updates_nr = !matches!(source, Source::File(_));
        let line = match source {
            Source::Input => match self.request(IoRequest::Line)? {
                IoResult::Data(data) => Ok(data.map(|data| text_of(&data))),
                IoResult::Code(_) => Err(()),
            },
            Source::File(name) => {
                let name = self.value(name)?;
                let name = self.text(&name);
                self.read_line(name.clone(), IoRequest::File(name))?
            }
            Source::Command(command) => {
                let command = self.value(command)?;
                let command = self.text(&command);
                self.read_line(command.clone(), IoRequest::Command(command))?
            }
        };
        let line = match line {
            Ok(Some(line)) => line,
            Ok(None) => return Ok(Value::Number(0.0)),
            Err(()) => return Ok(Value::Number(-1.0)),
        };
        self.records += u64::from(matches!(source, Source::Input));
        if updates_nr {
            self.count_line();
        }
        match place {
            Some(place) => self.store(place, Value::Input(line))?,
            None => self.set_record(line)?,
        }
        Ok(Value::Number(1.0))
    }

    fn read_line(&mut self, name: String, request: IoRequest) -> Result<std::result::Result<Option<String>, ()>> {
        if !self.streams.read.contains_key(&name) {
            let IoResult::Data(data) = self.request(request)? else { return Ok(Err(())) };
            self.streams.read.insert(name.clone(), data);
        }
        Ok(match self.streams.read.get_mut(&name) {
            Some(Some(data)) => Ok(take_line(data)),
            _ => Err(()),
        })
    }

    /// Implements `close`. An output command runs at this point, with its buffered input.
    pub(super) fn close(&mut self, name: &str) -> Result<f64> {
        let was_read = self.streams.read.remove(name).is_some();
        let was_open = self.streams.opened.contains(&name.to_owned());
        self.streams.opened.retain(|open| open != name);
        if let Some(at) = self.streams.output_commands.iter().position(|(command, _)| command == name) {
            let (command, data) = self.streams.output_commands.remove(at);
            return match self.request(IoRequest::PipeTo(command, bytes_of(&data.text())))? {
                IoResult::Code(code) => Ok(f64::from(code)),
                IoResult::Data(_) => Ok(0.0),
            };
        }
        Ok(if was_read || was_open { 0.0 } else { -1.0 })
    }
}

//! The engine's handle to a running Python program.

use crate::{Failure, Launch, Next, Project, Reply, Request, Turn, pool::Program, protocol};
use std::{cell::RefCell, fmt, rc::Rc};

/// A Python program that is blocked on a call. Dropping the handle kills the program.
///
/// A clone is an independent program. Cloning dumps the interpreter at most once between two resumes, and a clone gets an instance
/// at its first resume.
pub struct Interpreter {
    program: Rc<RefCell<Program>>,
    /// How the program ended, if it has.
    exit: Option<Next>,
}

impl Interpreter {
    /// Starts a program and runs it until its first call or its end.
    pub fn start(launch: Launch) -> (Interpreter, Turn) {
        Interpreter::start_in(launch, &Project::default())
    }

    /// Like [`Interpreter::start`], for a program that can import other files.
    pub fn start_in(launch: Launch, project: &Project) -> (Interpreter, Turn) {
        let mut interpreter = Interpreter { program: Rc::default(), exit: None };
        let turn = interpreter.run(&protocol::encode_start(launch, project));
        (interpreter, turn)
    }

    /// Answers the program's call and runs it until its next call or its end. A program that has ended repeats its exit.
    pub fn resume(&mut self, reply: Reply) -> Turn {
        match &self.exit {
            Some(exit) => Turn { output: Vec::new(), next: exit.clone() },
            None => self.run(&Request::Resume(reply).encode()),
        }
    }

    fn run(&mut self, request: &[u8]) -> Turn {
        let response = Program::run(&self.program, request);
        let turn = response.and_then(|bytes| protocol::decode_turn(&bytes).ok_or(Failure::Crashed));
        let turn = turn.unwrap_or_else(|failure| {
            let turn = failure.turn();
            self.program.borrow_mut().fail(failure);
            turn
        });
        if matches!(turn.next, Next::Exit { .. }) {
            self.program.borrow_mut().release();
            self.exit = Some(turn.next.clone());
        }
        turn
    }
}

impl Clone for Interpreter {
    fn clone(&self) -> Interpreter {
        let program = Rc::new(RefCell::new(self.program.borrow_mut().fork()));
        Interpreter { program, exit: self.exit.clone() }
    }
}

impl fmt::Debug for Interpreter {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Interpreter").field("exit", &self.exit).finish_non_exhaustive()
    }
}

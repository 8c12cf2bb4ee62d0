//! The instances of a thread: those that hold a program, and idle ones for the next program.

use crate::{Failure, Instance, Request, backend};
use std::{
    cell::RefCell,
    rc::{Rc, Weak},
};

/// The maximum number of instances that hold a program. Beyond it, the least recently resumed program is dumped. Refusing a
/// program instead would make a run depend on the other labs of its thread.
pub(crate) const MAX_LIVE: usize = 16;
/// The maximum number of idle instances.
const MAX_IDLE: usize = 4;

thread_local! {
    static IDLE: RefCell<Vec<Box<dyn Instance>>> = const { RefCell::new(Vec::new()) };
    /// The programs that may have an instance, least recently resumed first.
    static LIVE: RefCell<Vec<Weak<RefCell<Program>>>> = const { RefCell::new(Vec::new()) };
}

/// The state of a program: in an instance, in a dump, or in both. It has neither once it has ended.
#[derive(Default)]
pub(crate) struct Program {
    instance: Option<Box<dyn Instance>>,
    /// Valid until the next resume.
    dump: Option<Rc<[u8]>>,
    failure: Option<Failure>,
}

impl Program {
    /// Sends a request that runs the program, loading the program first if it has no instance.
    pub(crate) fn run(this: &Rc<RefCell<Program>>, request: &[u8]) -> Result<Vec<u8>, Failure> {
        make_room_for(this);
        let mut program = this.borrow_mut();
        if let Some(failure) = &program.failure {
            return Err(failure.clone());
        }
        let dump = program.dump.take();
        if program.instance.is_none() {
            program.instance = Some(IDLE.with_borrow_mut(Vec::pop).map_or_else(backend::spawn, Ok)?);
            if let Some(dump) = dump {
                program.exchange(&Request::Load(&dump).encode())?;
            }
        }
        program.exchange(request)
    }

    /// A copy that shares this program's dump.
    pub(crate) fn fork(&mut self) -> Program {
        if self.dump.is_none() && self.instance.is_some() {
            self.dump = self.exchange(&Request::Dump.encode()).ok().map(Rc::from);
        }
        Program { instance: None, dump: self.dump.clone(), failure: self.failure.clone() }
    }

    /// Returns the instance to the pool.
    pub(crate) fn release(&mut self) {
        let Some(instance) = self.instance.take().filter(|instance| instance.is_reusable()) else { return };
        // The pool no longer exists if the thread is ending.
        let _ = IDLE.try_with(|idle| {
            let mut idle = idle.borrow_mut();
            if idle.len() < MAX_IDLE {
                idle.push(instance);
            }
        });
    }

    /// Ends the program and discards its instance.
    pub(crate) fn fail(&mut self, failure: Failure) {
        (self.instance, self.dump, self.failure) = (None, None, Some(failure));
    }

    fn exchange(&mut self, request: &[u8]) -> Result<Vec<u8>, Failure> {
        let instance = self.instance.as_mut().expect("the caller provides an instance");
        instance.exchange(request).inspect_err(|failure| self.fail(failure.clone()))
    }
}

impl Drop for Program {
    fn drop(&mut self) {
        self.release();
    }
}

/// Marks a program as the most recently resumed, and takes the instance of the least recent one if there are too many.
fn make_room_for(program: &Rc<RefCell<Program>>) {
    let evicted = LIVE.with_borrow_mut(|live| {
        let is_live_other =
            |other: Rc<RefCell<Program>>| !Rc::ptr_eq(&other, program) && other.borrow().instance.is_some();
        live.retain(|other| other.upgrade().is_some_and(is_live_other));
        live.push(Rc::downgrade(program));
        if live.len() > MAX_LIVE { live.remove(0).upgrade() } else { None }
    });
    if let Some(evicted) = evicted {
        let dumped = evicted.borrow_mut().fork();
        evicted.replace(dumped);
    }
}

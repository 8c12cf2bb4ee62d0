//! Tests of the handle and the pool, with a backend whose programs add up the numbers that they are given.

use crate::{pool::MAX_LIVE, *};
use std::cell::Cell;

/// What the backend has done on this thread.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Counts {
    spawns: usize,
    dumps: usize,
    loads: usize,
}

thread_local!(static COUNTS: Cell<Counts> = Cell::default());

fn count(change: impl FnOnce(&mut Counts)) {
    let mut counts = COUNTS.get();
    change(&mut counts);
    COUNTS.set(counts);
}

struct Adder(i64);

impl Backend for Adder {
    fn spawn(&self) -> Result<Box<dyn Instance>, Failure> {
        count(|counts| counts.spawns += 1);
        Ok(Box::new(Adder(0)))
    }
}

impl Instance for Adder {
    fn exchange(&mut self, request: &[u8]) -> Result<Vec<u8>, Failure> {
        match Request::decode(request).unwrap() {
            Request::Start(_) => self.0 = 0,
            Request::Resume(Reply::Return(Value::Int(number))) => self.0 += number,
            Request::Resume(Reply::Signal(_)) => return Err(Failure::Crashed),
            Request::Resume(_) => return Ok(encode_turn(&Turn { output: Vec::new(), next: EXIT })),
            Request::Dump => {
                count(|counts| counts.dumps += 1);
                return Ok(self.0.to_le_bytes().to_vec());
            }
            Request::Load(dump) => {
                count(|counts| counts.loads += 1);
                self.0 = i64::from_le_bytes(dump.try_into().unwrap());
                return Ok(Vec::new());
            }
        }
        let call = Call { name: "sum".into(), args: vec![Value::Int(self.0)], line: 1 };
        Ok(encode_turn(&Turn { output: Vec::new(), next: Next::Call(call) }))
    }
}

const EXIT: Next = Next::Exit { code: 0, line: None };

fn start(source: &str) -> Interpreter {
    register(&Adder(0));
    Interpreter::start(Launch { source: source.into(), ..Launch::default() }).0
}

fn add(program: &mut Interpreter, number: i64) -> Value {
    let Next::Call(mut call) = program.resume(Reply::Return(Value::Int(number))).next else { panic!("it ended") };
    call.args.remove(0)
}

#[test]
fn clones_share_one_dump_and_load_it_when_resumed() {
    let mut program = start("");
    add(&mut program, 1);
    let (mut first, second) = (program.clone(), program.clone());
    let mut third = second.clone();
    assert_eq!(COUNTS.get(), Counts { spawns: 1, dumps: 1, loads: 0 });
    assert_eq!([add(&mut program, 1), add(&mut first, 10), add(&mut third, 20)], [2, 11, 21].map(Value::Int));
    assert_eq!(COUNTS.get(), Counts { spawns: 3, dumps: 1, loads: 2 });
    assert_eq!(add(&mut program.clone(), 1), Value::Int(3));
}

#[test]
fn an_instance_is_reused_after_an_exit_or_a_kill_but_not_after_a_trap() {
    drop(start(""));
    let mut ended = start("");
    assert_eq!(ended.resume(Reply::Return(Value::None)).next, EXIT);
    assert_eq!(ended.clone().resume(Reply::Return(Value::Int(1))).next, EXIT);
    let mut trapped = start("");
    assert_eq!(trapped.resume(Reply::Signal(2)), Failure::Crashed.turn());
    assert_eq!(COUNTS.get().spawns, 1);
    assert_eq!(add(&mut start(""), 5), Value::Int(5));
    assert_eq!(COUNTS.get().spawns, 2);
}

#[test]
fn more_programs_than_instances_keep_their_state() {
    let mut programs: Vec<_> = (0..3 * MAX_LIVE).map(|_| start("")).collect();
    for round in 1..=2 {
        for (number, program) in (0..).zip(&mut programs) {
            assert_eq!(add(program, number), Value::Int(round * number));
        }
    }
    assert_eq!(COUNTS.get().spawns, MAX_LIVE);
}

#[test]
fn the_version_is_the_pinned_one() {
    let pin = VERSION.replace(' ', " = \"=") + "\"";
    assert!(include_str!("../../../../Cargo.toml").contains(&pin), "{pin}");
}

//! Evaluates a jq filter as a predicate on JSON text, for use outside the shell.

use super::{
    json::Json,
    parse,
    reader::Reader,
    run::{Interpreter, Item, Scope, Stop, ValuePath},
    tree::Program,
};

/// A compiled jq condition, such as `.amount > 50`.
#[derive(Clone, Debug)]
pub struct JqPredicate {
    program: Program,
    now_ms: i64,
}

impl JqPredicate {
    /// Compiles a filter. `now_ms` is the time that jq's `now` returns.
    ///
    /// # Errors
    /// Returns jq's error message if the filter does not compile.
    pub fn new(filter: &str, now_ms: i64) -> Result<JqPredicate, String> {
        Ok(JqPredicate { program: parse::program(filter, &[])?, now_ms })
    }

    /// Whether `text` is a single JSON value for which the filter produces a truthy result. A runtime error ends the
    /// evaluation, and only the results before it count.
    ///
    /// # Errors
    /// Returns an error message if the filter exceeds a limit, for example in an infinite loop.
    pub fn matches(&self, text: &str) -> Result<bool, String> {
        self.evaluate(text).map(|(is_match, _)| is_match)
    }

    /// Like [`JqPredicate::matches`], but also returns the cost in steps, so that a caller can limit the total across many
    /// inputs.
    ///
    /// # Errors
    /// Returns an error message if the filter exceeds a limit.
    pub fn evaluate(&self, text: &str) -> Result<(bool, u64), String> {
        let Ok(Ok([value])) = Reader::parse_all(text).map(<[Json; 1]>::try_from) else { return Ok((false, 0)) };
        let mut run = Interpreter::new(&self.program, Json::Null, self.now_ms);
        run.budget.begin(value.size());
        run.budget.work = Some(0);
        let mut is_match = false;
        let item = Item { value, location: ValuePath::Untracked };
        let outcome = run.run(&self.program.main, &Scope::default(), item, &mut |_, item| {
            is_match |= item.value.is_true();
            Ok(())
        });
        match outcome {
            Err(Stop::Fatal(message)) => Err(message.to_owned()),
            _ => Ok((is_match, run.budget.work.unwrap_or(0))),
        }
    }
}

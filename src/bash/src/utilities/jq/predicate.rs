//! A jq filter as a condition on JSON text, for use outside a shell.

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
    /// jq's message, if the filter does not compile.
    pub fn new(filter: &str, now_ms: i64) -> Result<JqPredicate, String> {
        Ok(JqPredicate { program: parse::program(filter, &[])?, now_ms })
    }

    /// Whether the text is one JSON value for which the filter gives a true result. A runtime error counts as false.
    ///
    /// # Errors
    /// jq's message, if the filter exceeds a limit, as an endless loop does.
    pub fn matches(&self, text: &str) -> Result<bool, String> {
        self.evaluate(text).map(|(is_match, _)| is_match)
    }

    /// Like [`JqPredicate::matches`], and also returns the work in steps, so that a caller can bound it over many texts.
    ///
    /// # Errors
    /// jq's message, if the filter exceeds a limit.
    pub fn evaluate(&self, text: &str) -> Result<(bool, u64), String> {
        let Ok(Ok([value])) = Reader::parse_all(text).map(<[Json; 1]>::try_from) else { return Ok((false, 0)) };
        let mut run = Interpreter::new(&self.program, Json::Null, self.now_ms);
        run.work = Some(0);
        let mut is_match = false;
        let item = Item { value, location: ValuePath::Untracked };
        let outcome = run.run(&self.program.main, &Scope::default(), item, &mut |_, item| {
            is_match |= item.value.is_true();
            Ok(())
        });
        match outcome {
            Err(Stop::Fatal(message)) => Err(message.to_owned()),
            _ => Ok((is_match, run.work.unwrap_or(0))),
        }
    }
}

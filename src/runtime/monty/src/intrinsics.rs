//! Calls whose names start with `$`. The session answers them itself, without the engine.

use monty_types::ObjectRef;
use ottla_interpreter::{Reply, Value};

pub(crate) fn call(name: &str, args: &[ObjectRef<'_>]) -> Reply {
    let result = match (name, args) {
        ("$attributes", [object]) => Some(attribute_names(*object)),
        _ => math(name, &args.iter().filter_map(ObjectRef::as_float).collect::<Vec<_>>()).map(Value::Float),
    };
    result.map_or_else(
        || Reply::Raise { class: "Unsupported".into(), args: vec![Value::Str(name.into())] },
        Reply::Return,
    )
}

/// The names in an instance's `__dict__`, which Monty does not expose to Python code.
fn attribute_names(object: ObjectRef<'_>) -> Value {
    let names = object.pairs().unwrap_or_default().into_iter().filter_map(|(name, _)| name.as_str());
    Value::List(names.map(|name| Value::Str(name.to_owned())).collect())
}

/// Monty uses the platform's mathematics, whose last digit differs between wasm and native code. `libm` is the same everywhere.
fn math(name: &str, args: &[f64]) -> Option<f64> {
    Some(match (name, args) {
        ("$exp", &[x]) => libm::exp(x),
        ("$log", &[x]) => libm::log(x),
        ("$log2", &[x]) => libm::log2(x),
        ("$log10", &[x]) => libm::log10(x),
        ("$sin", &[x]) => libm::sin(x),
        ("$cos", &[x]) => libm::cos(x),
        ("$tan", &[x]) => libm::tan(x),
        ("$asin", &[x]) => libm::asin(x),
        ("$acos", &[x]) => libm::acos(x),
        ("$atan", &[x]) => libm::atan(x),
        ("$atan2", &[y, x]) => libm::atan2(y, x),
        ("$hypot", &[x, y]) => libm::hypot(x, y),
        ("$pow", &[x, y]) => libm::pow(x, y),
        _ => return None,
    })
}

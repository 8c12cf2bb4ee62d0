//! The hierarchy of Python's built-in exceptions, from which the runtime creates their classes.

/// Each class with its direct subclasses. Dotted names are raised by Monty's own modules.
const HIERARCHY: &[(&str, &[&str])] = &[
    ("BaseException", &["Exception", "GeneratorExit", "KeyboardInterrupt", "SystemExit"]),
    ("Exception", &["ArithmeticError", "AssertionError", "AttributeError", "BufferError", "EOFError", "ImportError"]),
    ("Exception", &["LookupError", "MemoryError", "NameError", "OSError", "RuntimeError", "StopIteration"]),
    ("Exception", &["SyntaxError", "SystemError", "TypeError", "ValueError", "Warning"]),
    ("ArithmeticError", &["FloatingPointError", "OverflowError", "ZeroDivisionError", "decimal.DecimalException"]),
    ("AttributeError", &["FrozenInstanceError"]),
    ("ImportError", &["ModuleNotFoundError"]),
    ("LookupError", &["IndexError", "KeyError"]),
    ("NameError", &["UnboundLocalError"]),
    ("OSError", &["BlockingIOError", "ConnectionError", "FileExistsError", "FileNotFoundError", "InterruptedError"]),
    ("OSError", &["IsADirectoryError", "NotADirectoryError", "PermissionError", "TimeoutError"]),
    ("OSError", &["io.UnsupportedOperation"]),
    (
        "ConnectionError",
        &["BrokenPipeError", "ConnectionAbortedError", "ConnectionRefusedError", "ConnectionResetError"],
    ),
    ("SyntaxError", &["IndentationError"]),
    ("IndentationError", &["TabError"]),
    ("RuntimeError", &["NotImplementedError", "RecursionError"]),
    ("ValueError", &["UnicodeError", "binascii.Error", "json.JSONDecodeError", "tomllib.TOMLDecodeError"]),
    ("UnicodeError", &["UnicodeDecodeError", "UnicodeEncodeError"]),
    ("Warning", &["DeprecationWarning", "FutureWarning", "RuntimeWarning", "UserWarning"]),
    ("decimal.DecimalException", &["decimal.DivisionByZero", "decimal.Inexact", "decimal.InvalidOperation"]),
];

/// The built-in exception class that a global name refers to.
pub(crate) fn builtin(name: &str) -> Option<&str> {
    match name {
        "IOError" | "EnvironmentError" => Some("OSError"),
        "BaseException" => Some(name),
        "FrozenInstanceError" => None,
        _ => HIERARCHY.iter().any(|(_, children)| children.contains(&name)).then_some(name),
    }
}

/// The hierarchy as ` CLASS:PARENT` entries. One string is much cheaper to dump than a dict.
pub(crate) fn parents() -> String {
    let entries = HIERARCHY.iter().flat_map(|(parent, children)| children.iter().map(move |child| (child, parent)));
    entries.flat_map(|(child, parent)| [" ", child, ":", parent]).collect()
}

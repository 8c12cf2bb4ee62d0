//! Formats exceptions and their causes like `Throwable.printStackTrace`, without stack frames.

use ottla_client::JavaError;

/// The output of `printStackTrace`, without frames.
pub fn stack_trace(error: &JavaError) -> String {
    let mut text = format!("{error}\n");
    let mut cause = error.cause.as_deref();
    while let Some(error) = cause {
        text.push_str(&format!("Caused by: {error}\n"));
        cause = error.cause.as_deref();
    }
    text
}

/// Wraps an error as `Future.get` does.
pub fn execution(error: JavaError) -> JavaError {
    JavaError::new("java.util.concurrent.ExecutionException", error.to_string()).caused_by(error)
}

/// Creates an exception from a fully qualified class name.
pub fn throwable(class: &str, message: impl Into<String>) -> JavaError {
    JavaError::new(class, message)
}

//! The exceptions of Connect's API.

use ottla_client::JavaError;

pub(crate) type Result<T> = std::result::Result<T, JavaError>;

/// An exception in the package `org.apache.kafka.connect.errors`.
pub(crate) fn connect_error(name: &str, message: impl Into<String>) -> JavaError {
    JavaError::new(format!("org.apache.kafka.connect.errors.{name}"), message)
}

/// A `ConnectException` with a message.
pub fn connect_exception(message: impl Into<String>) -> JavaError {
    connect_error("ConnectException", message)
}

/// A `DataException` with a message.
pub fn data_exception(message: impl Into<String>) -> JavaError {
    connect_error("DataException", message)
}

/// `new ConnectException(cause)`, whose message is the cause's class and message.
pub fn wrapped(cause: JavaError) -> JavaError {
    connect_exception(cause.to_string()).caused_by(cause)
}

/// An exception in the package `java.lang`.
pub(crate) fn lang_error(name: &str, message: impl Into<String>) -> JavaError {
    JavaError::new(format!("java.lang.{name}"), message)
}

pub(crate) fn illegal_argument(message: impl Into<String>) -> JavaError {
    lang_error("IllegalArgumentException", message)
}

/// The JVM's exception for a call of `method` on `what`, which is null.
pub(crate) fn null_pointer(method: &str, what: &str) -> JavaError {
    lang_error("NullPointerException", format!("Cannot invoke \"{method}\" because {what} is null"))
}

/// The JVM's exception for a failed cast between two classes.
pub(crate) fn class_cast(from: &str, to: &str) -> JavaError {
    let module = |class: &str| match class.starts_with("org.") {
        true => "unnamed module of loader 'app'",
        false => "module java.base of loader 'bootstrap'",
    };
    let modules = match (module(from), module(to)) {
        (first, second) if first == second => format!("{from} and {to} are in {first}"),
        (first, second) => format!("{from} is in {first}; {to} is in {second}"),
    };
    lang_error("ClassCastException", format!("class {from} cannot be cast to class {to} ({modules})"))
}

//! Connect's exceptions.

use ottla_client::JavaError;

pub(crate) use ottla_connect_data::{connect_exception, data_exception, wrapped};

/// Creates a `BadRequestException`, which the REST API reports with status 400.
pub(crate) fn bad_request(message: impl Into<String>) -> JavaError {
    JavaError::new("org.apache.kafka.connect.runtime.rest.errors.BadRequestException", message)
}

/// Wraps the failure of a future, as `Future.get` does.
pub(crate) fn execution_exception(cause: JavaError) -> JavaError {
    JavaError::new("java.util.concurrent.ExecutionException", cause.to_string()).caused_by(cause)
}

//! Kafka's error codes, with each one's name, exception, message and whether it is retriable.
//!
//! Servers put the codes in responses, and tools print the names, exceptions and messages verbatim. Every Kafka 4.3 code has
//! exactly one row in the table.

mod table;

pub use table::ErrorCode;

/// How a client handles an error, determined by the base class of its exception.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Kind {
    /// The error is not retriable.
    Fatal,
    /// The request can be retried (`RetriableException`).
    Retriable,
    /// The request can be retried after a metadata refresh (`InvalidMetadataException`).
    InvalidMetadata,
}

macro_rules! define_error_codes {
    ($($code:literal, $variant:ident, $name:literal, $exception:literal, $kind:ident, $message:literal;)*) => {
        /// An error code of the protocol (Kafka: `Errors`).
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[repr(i16)]
        pub enum ErrorCode {
            $(
                #[doc = $message]
                $variant = $code,
            )*
        }

        impl ErrorCode {
            /// All error codes, in numeric order.
            pub const ALL: &[ErrorCode] = &[$(ErrorCode::$variant),*];

            /// Looks up an error by code. Returns UNKNOWN_SERVER_ERROR for a code that Kafka 4.3 does not define.
            pub fn from_code(code: i16) -> ErrorCode {
                match code {
                    $($code => ErrorCode::$variant,)*
                    _ => ErrorCode::UnknownServerError,
                }
            }

            pub(super) fn row(self) -> (&'static str, &'static str, Kind, &'static str) {
                match self {
                    $(ErrorCode::$variant => ($name, $exception, Kind::$kind, $message),)*
                }
            }
        }
    };
}

use define_error_codes;

impl ErrorCode {
    /// Returns the numeric code used in responses.
    pub fn code(self) -> i16 {
        self as i16
    }

    /// Whether this is NONE.
    pub fn is_none(self) -> bool {
        self == ErrorCode::None
    }

    /// Returns the error's name, such as `NOT_LEADER_OR_FOLLOWER`.
    pub fn name(self) -> &'static str {
        self.row().0
    }

    /// The simple name of the exception, such as `NotLeaderOrFollowerException`. Empty for NONE.
    pub fn exception(self) -> &'static str {
        self.row().1
    }

    /// Returns the exception's fully qualified class name, as printed in stack traces. Empty for NONE.
    pub fn exception_class(self) -> String {
        match self {
            ErrorCode::None => String::new(),
            ErrorCode::InvalidRecord => format!("org.apache.kafka.common.{}", self.exception()),
            _ => format!("org.apache.kafka.common.errors.{}", self.exception()),
        }
    }

    /// The Java client's default message. For NONE, this is the name.
    pub fn message(self) -> &'static str {
        self.row().3
    }

    /// Whether a client may send the same request again (RetriableException).
    pub fn is_retriable(self) -> bool {
        self.row().2 != Kind::Fatal
    }

    /// Whether a client refreshes its metadata before it tries again (InvalidMetadataException).
    pub fn is_invalid_metadata(self) -> bool {
        self.row().2 == Kind::InvalidMetadata
    }
}

impl std::fmt::Display for ErrorCode {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str(self.name())
    }
}

#[cfg(test)]
mod tests;

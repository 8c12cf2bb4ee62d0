//! Whether one schema can read another's data, and the Schema Registry's compatibility levels.

mod check;
mod level;

pub use check::can_read;
pub use level::{CompatibilityLevel, Direction, Violation};

/// One reason why a reader schema cannot read all data of a writer schema.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Incompatibility {
    /// The kind of problem.
    pub kind: IncompatibilityType,
    /// Where the problem is in the reader schema, such as `/fields/1/type`.
    pub path: String,
    /// Java's message, which the registry calls `additionalInfo`. For a missing default it is the field's name.
    pub message: String,
}

/// Java's `SchemaIncompatibilityType`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum IncompatibilityType {
    /// A named type has another name, and no alias for the writer's.
    NameMismatch,
    /// A fixed has another size.
    FixedSizeMismatch,
    /// The reader's enum lacks some of the writer's symbols, and has no default.
    MissingEnumSymbols,
    /// The reader has a field that the writer lacks, without a default.
    ReaderFieldMissingDefaultValue,
    /// The writer's type cannot be promoted to the reader's.
    TypeMismatch,
    /// No branch of the reader's union can read one of the writer's types.
    MissingUnionBranch,
}

impl IncompatibilityType {
    /// The name that the registry reports as `errorType`.
    pub fn name(self) -> &'static str {
        match self {
            Self::NameMismatch => "NAME_MISMATCH",
            Self::FixedSizeMismatch => "FIXED_SIZE_MISMATCH",
            Self::MissingEnumSymbols => "MISSING_ENUM_SYMBOLS",
            Self::ReaderFieldMissingDefaultValue => "READER_FIELD_MISSING_DEFAULT_VALUE",
            Self::TypeMismatch => "TYPE_MISMATCH",
            Self::MissingUnionBranch => "MISSING_UNION_BRANCH",
        }
    }
}

impl Incompatibility {
    /// The registry's `description`, which calls the two schemas new and old.
    pub fn description(&self, direction: Direction) -> String {
        let Self { kind, path, message } = self;
        let (reader, writer) = if direction == Direction::Backward { ("new", "old") } else { ("old", "new") };
        match kind {
            IncompatibilityType::NameMismatch => format!("The name of the schema has changed (path '{path}')"),
            IncompatibilityType::FixedSizeMismatch => format!(
                "The size of FIXED type field at path '{path}' in the {reader} schema does not match with the {writer} schema"
            ),
            IncompatibilityType::MissingEnumSymbols => {
                format!(
                    "The {reader} schema is missing enum symbols '{message}' at path '{path}' in the {writer} schema"
                )
            }
            IncompatibilityType::ReaderFieldMissingDefaultValue => format!(
                "The field '{message}' at path '{path}' in the {reader} schema has no default value and is missing in the \
                 {writer} schema"
            ),
            IncompatibilityType::TypeMismatch => {
                format!(
                    "The type (path '{path}') of a field in the {reader} schema does not match with the {writer} schema"
                )
            }
            IncompatibilityType::MissingUnionBranch => {
                format!(
                    "The {reader} schema is missing a type inside a union field at path '{path}' in the {writer} schema"
                )
            }
        }
    }
}

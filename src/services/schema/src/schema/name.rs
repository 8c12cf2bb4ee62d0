//! The names of types.

/// Avro's types.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
#[expect(missing_docs, reason = "each variant is the Avro type of that name")]
pub enum Type {
    #[default]
    Null,
    Boolean,
    Int,
    Long,
    Float,
    Double,
    Bytes,
    String,
    Record,
    Enum,
    Array,
    Map,
    Union,
    Fixed,
}

impl Type {
    /// The type's name in a schema, such as `long`.
    pub fn name(self) -> &'static str {
        match self {
            Self::Null => "null",
            Self::Boolean => "boolean",
            Self::Int => "int",
            Self::Long => "long",
            Self::Float => "float",
            Self::Double => "double",
            Self::Bytes => "bytes",
            Self::String => "string",
            Self::Record => "record",
            Self::Enum => "enum",
            Self::Array => "array",
            Self::Map => "map",
            Self::Union => "union",
            Self::Fixed => "fixed",
        }
    }

    /// The name of Java's constant, which its messages use.
    pub(crate) fn java_name(self) -> String {
        self.name().to_ascii_uppercase()
    }

    pub(super) fn primitive(name: &str) -> Option<Self> {
        [Self::Null, Self::Boolean, Self::Int, Self::Long, Self::Float, Self::Double, Self::Bytes, Self::String]
            .into_iter()
            .find(|kind| kind.name() == name)
    }

    /// Whether a reader of this type can read the other type `writer`.
    pub(crate) fn promotes(self, writer: Self) -> bool {
        matches!(
            (writer, self),
            (Self::Int, Self::Long | Self::Float | Self::Double)
                | (Self::Long, Self::Float | Self::Double)
                | (Self::Float, Self::Double)
                | (Self::String, Self::Bytes)
                | (Self::Bytes, Self::String)
        )
    }
}

/// The name of a record, enum or fixed, with its namespace.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Name(String);

impl Name {
    /// The name `name` in `namespace`. A name with a dot has its own namespace.
    pub(super) fn new(name: &str, namespace: Option<&str>) -> Self {
        match (name.rsplit_once('.'), namespace) {
            (Some(("", simple)), _) => Self(simple.to_owned()),
            (None, Some(namespace)) if !namespace.is_empty() => Self(format!("{namespace}.{name}")),
            _ => Self(name.to_owned()),
        }
    }

    /// How a schema in `namespace` refers to this name.
    pub(super) fn relative_to(&self, namespace: Option<&str>) -> &str {
        let is_keyword = Type::primitive(self.simple()).is_some()
            || ["record", "enum", "array", "map", "union", "fixed"].contains(&self.simple());
        if self.namespace() == namespace && !is_keyword { self.simple() } else { self.full() }
    }

    /// The name with its namespace: `com.example.Parcel`.
    pub fn full(&self) -> &str {
        &self.0
    }

    /// The name without its namespace: `Parcel`.
    pub fn simple(&self) -> &str {
        self.0.rsplit_once('.').map_or(&self.0, |(_, simple)| simple)
    }

    /// The namespace: `com.example`.
    pub fn namespace(&self) -> Option<&str> {
        self.0.rsplit_once('.').map(|(namespace, _)| namespace)
    }
}

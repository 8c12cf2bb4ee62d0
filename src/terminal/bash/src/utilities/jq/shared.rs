//! The strings, arrays and objects of `jq`. Copies share their contents until one of them changes.
//!
//! Sharing lets a few steps build a value that is far too large to print or compare. Each container therefore knows its size and
//! depth, which the interpreter checks before it reads the value.

use super::json::Json;
use indexmap::IndexMap;
use std::{borrow::Borrow, fmt, ops::Deref, sync::Arc};

/// The number of bytes of text that count as one value.
pub(super) const VALUE_BYTES: u64 = 16;

/// A string.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Text(Arc<String>);

impl Text {
    /// The size beyond that of an empty string.
    pub(super) fn size(&self) -> u64 {
        self.len() as u64 / VALUE_BYTES
    }

    /// Whether a change has to copy the string first.
    pub(super) fn is_shared(&self) -> bool {
        Arc::strong_count(&self.0) > 1
    }

    pub(super) fn push_str(&mut self, text: &str) {
        Arc::make_mut(&mut self.0).push_str(text);
    }
}

impl Deref for Text {
    type Target = str;

    fn deref(&self) -> &str {
        &self.0
    }
}

impl Borrow<str> for Text {
    fn borrow(&self) -> &str {
        self
    }
}

impl fmt::Display for Text {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl From<String> for Text {
    fn from(text: String) -> Text {
        Text(Arc::new(text))
    }
}

impl From<&str> for Text {
    fn from(text: &str) -> Text {
        Text::from(text.to_owned())
    }
}

/// The size and depth of a container's values.
#[derive(Clone, Copy, Debug, Default)]
struct Extent {
    size: u64,
    /// An upper bound, because replacing the deepest value does not lower it.
    depth: usize,
}

impl Extent {
    fn add(&mut self, value: &Json) {
        self.size += value.size();
        self.depth = self.depth.max(value.depth());
    }
}

/// An array or an object.
#[derive(Clone, Debug, Default)]
pub(super) struct Container<T>(Arc<(T, Extent)>);

/// The entries of an object, in insertion order.
pub(super) type Entries = IndexMap<Text, Json>;
/// An array.
pub(super) type Array = Container<Vec<Json>>;
/// An object.
pub(super) type Object = Container<Entries>;

impl<T: Clone> Container<T> {
    /// The total size of the keys and values.
    pub(super) fn size(&self) -> u64 {
        self.0.1.size
    }

    /// At least the depth of the deepest value.
    pub(super) fn depth(&self) -> usize {
        self.0.1.depth
    }

    /// Whether a change has to copy the container first.
    pub(super) fn is_shared(&self) -> bool {
        Arc::strong_count(&self.0) > 1
    }

    /// Takes the contents, or copies them if they are shared.
    pub(super) fn into_inner(self) -> T {
        Arc::unwrap_or_clone(self.0).0
    }
}

impl<T> Deref for Container<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0.0
    }
}

impl<T: PartialEq> PartialEq for Container<T> {
    fn eq(&self, other: &Container<T>) -> bool {
        **self == **other
    }
}

impl Array {
    pub(super) fn push(&mut self, value: Json) {
        let (values, extent) = Arc::make_mut(&mut self.0);
        extent.add(&value);
        values.push(value);
    }

    /// Sets an element. A shorter array is padded with nulls.
    pub(super) fn set(&mut self, at: usize, value: Json) {
        while self.len() <= at {
            self.push(Json::Null);
        }
        let (values, extent) = Arc::make_mut(&mut self.0);
        extent.add(&value);
        extent.size -= std::mem::replace(&mut values[at], value).size();
    }
}

impl From<Vec<Json>> for Array {
    fn from(values: Vec<Json>) -> Array {
        let mut extent = Extent::default();
        values.iter().for_each(|value| extent.add(value));
        Container(Arc::new((values, extent)))
    }
}

impl FromIterator<Json> for Array {
    fn from_iter<I: IntoIterator<Item = Json>>(values: I) -> Array {
        Vec::from_iter(values).into()
    }
}

impl Object {
    /// Sets a key's value. An existing key keeps its position.
    pub(super) fn insert(&mut self, key: Text, value: Json) {
        let (entries, extent) = Arc::make_mut(&mut self.0);
        let key_size = key.size();
        extent.add(&value);
        match entries.insert(key, value) {
            Some(old) => extent.size -= old.size(),
            None => extent.size += key_size,
        }
    }
}

impl From<Entries> for Object {
    fn from(entries: Entries) -> Object {
        let mut extent = Extent::default();
        for (key, value) in &entries {
            extent.size += key.size();
            extent.add(value);
        }
        Container(Arc::new((entries, extent)))
    }
}

impl<K: Into<Text>> FromIterator<(K, Json)> for Object {
    fn from_iter<I: IntoIterator<Item = (K, Json)>>(entries: I) -> Object {
        let mut object = Object::default();
        for (key, value) in entries {
            object.insert(key.into(), value);
        }
        object
    }
}

//! The iterators of a map. All run in the order of the keys.

use super::OrderedMap;
use crate::tree::Indices;
use std::{slice, vec};

/// The entries in a range of keys.
pub struct Range<'a, K, V> {
    pub(super) entries: &'a [(K, V)],
    pub(super) indices: Indices<'a>,
}

impl<'a, K, V> Iterator for Range<'a, K, V> {
    type Item = (&'a K, &'a V);

    fn next(&mut self) -> Option<Self::Item> {
        let (key, value) = &self.entries[self.indices.next()?];
        Some((key, value))
    }

    fn last(mut self) -> Option<Self::Item> {
        self.next_back()
    }
}

impl<K, V> DoubleEndedIterator for Range<'_, K, V> {
    fn next_back(&mut self) -> Option<Self::Item> {
        let (key, value) = &self.entries[self.indices.next_back()?];
        Some((key, value))
    }
}

impl<K, V> Clone for Range<'_, K, V> {
    fn clone(&self) -> Self {
        Self { entries: self.entries, indices: self.indices.clone() }
    }
}

/// An iterator over all entries that tracks how many remain.
struct Counted<'a, K, V> {
    range: Range<'a, K, V>,
    len: usize,
}

impl<'a, K, V> Counted<'a, K, V> {
    fn next(&mut self) -> Option<(&'a K, &'a V)> {
        self.len = self.len.saturating_sub(1);
        self.range.next()
    }

    fn next_back(&mut self) -> Option<(&'a K, &'a V)> {
        self.len = self.len.saturating_sub(1);
        self.range.next_back()
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        (self.len, Some(self.len))
    }
}

/// Defines an iterator that returns a part of each entry of another.
macro_rules! projection {
    ($doc:literal, $name:ident $(<$life:lifetime>)?, $inner:ty, $item:ty, |$entry:pat_param| $part:expr $(, $method:item)*) => {
        #[doc = $doc]
        pub struct $name<$($life,)? K, V>($inner);

        impl<$($life,)? K, V> Iterator for $name<$($life,)? K, V> {
            type Item = $item;

            fn next(&mut self) -> Option<$item> {
                let $entry = self.0.next()?;
                Some($part)
            }

            fn size_hint(&self) -> (usize, Option<usize>) {
                self.0.size_hint()
            }

            fn last(mut self) -> Option<$item> {
                self.next_back()
            }

            $($method)*
        }

        impl<$($life,)? K, V> DoubleEndedIterator for $name<$($life,)? K, V> {
            fn next_back(&mut self) -> Option<$item> {
                let $entry = self.0.next_back()?;
                Some($part)
            }
        }

        impl<$($life,)? K, V> ExactSizeIterator for $name<$($life,)? K, V> {}
    };
}

projection!("The entries.", Iter<'a>, Counted<'a, K, V>, (&'a K, &'a V), |entry| entry);
projection!(
    "The keys.",
    Keys<'a>,
    Counted<'a, K, V>,
    &'a K,
    |(key, _)| key,
    fn min(mut self) -> Option<&'a K> {
        self.next()
    },
    fn max(mut self) -> Option<&'a K> {
        self.next_back()
    }
);
projection!("The values.", Values<'a>, Counted<'a, K, V>, &'a V, |(_, value)| value);
projection!("The entries, with mutable values.", IterMut<'a>, slice::IterMut<'a, (K, V)>, (&'a K, &'a mut V), |(
    key,
    value,
)| (
    key, value
));
projection!("The mutable values.", ValuesMut<'a>, slice::IterMut<'a, (K, V)>, &'a mut V, |(_, value)| value);
projection!("The owned keys.", IntoKeys, vec::IntoIter<(K, V)>, K, |(key, _)| key);
projection!("The owned values.", IntoValues, vec::IntoIter<(K, V)>, V, |(_, value)| value);

/// Implements `Clone` without the bounds on `K` and `V` that a derive would add.
macro_rules! cloneable {
    ($($name:ident),+) => {$(
        impl<K, V> Clone for $name<'_, K, V> {
            fn clone(&self) -> Self {
                Self(Counted { range: self.0.range.clone(), len: self.0.len })
            }
        }
    )+};
}

cloneable!(Iter, Keys, Values);

impl<K, V> OrderedMap<K, V> {
    /// The entries.
    pub fn iter(&self) -> Iter<'_, K, V> {
        Iter(Counted { range: Range { entries: &self.entries, indices: self.tree.indices() }, len: self.len() })
    }

    /// The keys.
    pub fn keys(&self) -> Keys<'_, K, V> {
        Keys(self.iter().0)
    }

    /// The values.
    pub fn values(&self) -> Values<'_, K, V> {
        Values(self.iter().0)
    }

    /// The entries, with mutable values.
    pub fn iter_mut(&mut self) -> IterMut<'_, K, V> {
        IterMut(self.sorted().iter_mut())
    }

    /// The mutable values.
    pub fn values_mut(&mut self) -> ValuesMut<'_, K, V> {
        ValuesMut(self.sorted().iter_mut())
    }

    /// The owned keys.
    pub fn into_keys(self) -> IntoKeys<K, V> {
        IntoKeys(self.into_iter())
    }

    /// The owned values.
    pub fn into_values(self) -> IntoValues<K, V> {
        IntoValues(self.into_iter())
    }
}

impl<K, V> IntoIterator for OrderedMap<K, V> {
    type Item = (K, V);
    type IntoIter = vec::IntoIter<(K, V)>;

    fn into_iter(mut self) -> Self::IntoIter {
        self.sorted();
        self.entries.into_iter()
    }
}

impl<'a, K, V> IntoIterator for &'a OrderedMap<K, V> {
    type Item = (&'a K, &'a V);
    type IntoIter = Iter<'a, K, V>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

impl<'a, K, V> IntoIterator for &'a mut OrderedMap<K, V> {
    type Item = (&'a K, &'a mut V);
    type IntoIter = IterMut<'a, K, V>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter_mut()
    }
}

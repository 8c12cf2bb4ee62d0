//! Gets the names of an enum's variants from serde, so that each predicate's name is defined only by its variant.

use serde::{
    Deserialize, Deserializer,
    de::{Visitor, value::Error},
    forward_to_deserialize_any,
};

/// The variants' names, as serde knows them.
pub(super) fn variants<'de, T: Deserialize<'de>>() -> &'static [&'static str] {
    let mut names: &'static [&'static str] = &[];
    // This always fails: the deserializer has no data and only captures the names.
    let _ = T::deserialize(VariantCollector { names: &mut names }).is_err();
    names
}

struct VariantCollector<'a> {
    names: &'a mut &'static [&'static str],
}

impl<'de> Deserializer<'de> for VariantCollector<'_> {
    type Error = Error;

    fn deserialize_any<V: Visitor<'de>>(self, _: V) -> Result<V::Value, Error> {
        Err(serde::de::Error::custom("an enum was expected"))
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        variants: &'static [&'static str],
        _: V,
    ) -> Result<V::Value, Error> {
        *self.names = variants;
        Err(serde::de::Error::custom("this deserializer only collects variant names"))
    }

    forward_to_deserialize_any! {
        bool i8 i16 i32 i64 i128 u8 u16 u32 u64 u128 f32 f64 char str string bytes byte_buf option unit unit_struct
        newtype_struct seq tuple tuple_struct map struct identifier ignored_any
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "snake_case")]
    enum Fruit {
        RedApple,
        Pear,
    }

    #[test]
    fn returns_the_serde_names_of_the_variants() {
        assert_eq!(variants::<Fruit>(), ["red_apple", "pear"]);
        assert!(variants::<String>().is_empty());
        assert!(matches!([Fruit::RedApple, Fruit::Pear], [Fruit::RedApple, Fruit::Pear]));
    }
}

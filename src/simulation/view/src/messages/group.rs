//! Defines message enums that are grouped by feature in Rust and flat in JSON.
//!
//! `Request::Clock(ClockRequest::Play)` is encoded as `"play"`, so variant names must be unique across the groups of one enum.
//! `#[serde(untagged)]` could decode that too, but it buffers every message and compiles a second decoder for every type.

use serde::de::{
    DeserializeOwned, DeserializeSeed, Deserializer, EnumAccess, Error, VariantAccess, Visitor,
    value::{self, EnumAccessDeserializer, StrDeserializer},
};

/// Defines an enum with one variant per group, a conversion from each group, and the flat encoding.
macro_rules! grouped {
    ($(#[$doc:meta])* pub enum $name:ident { $($(#[$variant_doc:meta])* $variant:ident($group:ty),)+ }) => {
        $(#[$doc])*
        #[derive(Clone, Debug, PartialEq, serde::Serialize)]
        #[serde(untagged)]
        pub enum $name {
            $($(#[$variant_doc])* $variant($group),)+
        }

        $(impl From<$group> for $name {
            fn from(message: $group) -> Self {
                Self::$variant(message)
            }
        })+

        impl<'de> serde::Deserialize<'de> for $name {
            fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                struct ByName;

                impl<'de> serde::de::Visitor<'de> for ByName {
                    type Value = $name;

                    fn expecting(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                        formatter.write_str(stringify!($name))
                    }

                    fn visit_enum<A: serde::de::EnumAccess<'de>>(self, data: A) -> Result<$name, A::Error> {
                        let (name, content) = data.variant::<String>()?;
                        $(if group::variant_names::<$group>().contains(&name.as_str()) {
                            return group::decode_variant(&name, content).map($name::$variant);
                        })+
                        Err(serde::de::Error::custom(format_args!("unknown message `{name}`")))
                    }
                }

                deserializer.deserialize_enum(stringify!($name), &[], ByName)
            }
        }
    };
}
pub(super) use grouped;

/// The JSON names of an enum's variants.
pub(super) fn variant_names<T: DeserializeOwned>() -> &'static [&'static str] {
    let mut names: &'static [&'static str] = &[];
    drop(T::deserialize(NameProbe(&mut names)));
    names
}

/// Decodes a variant of `T` whose name has already been read.
pub(super) fn decode_variant<'de, T: DeserializeOwned, A: VariantAccess<'de>>(
    name: &str,
    content: A,
) -> Result<T, A::Error> {
    T::deserialize(EnumAccessDeserializer::new(Variant { name, content }))
}

/// A deserializer that records the variant names which a derived `Deserialize` passes to it, and then fails.
struct NameProbe<'a>(&'a mut &'static [&'static str]);

impl<'de> Deserializer<'de> for NameProbe<'_> {
    type Error = value::Error;

    fn deserialize_any<V: Visitor<'de>>(self, _: V) -> Result<V::Value, value::Error> {
        Err(Error::custom(""))
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        names: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, value::Error> {
        *self.0 = names;
        self.deserialize_any(visitor)
    }

    serde::forward_to_deserialize_any! {
        bool i8 i16 i32 i64 u8 u16 u32 u64 f32 f64 char str string bytes byte_buf option unit unit_struct newtype_struct seq tuple
        tuple_struct map struct identifier ignored_any
    }
}

/// A variant's name, and its content that is still to be read.
struct Variant<'a, A> {
    name: &'a str,
    content: A,
}

impl<'de, A: VariantAccess<'de>> EnumAccess<'de> for Variant<'_, A> {
    type Error = A::Error;
    type Variant = A;

    fn variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<(S::Value, A), A::Error> {
        Ok((seed.deserialize(StrDeserializer::<A::Error>::new(self.name))?, self.content))
    }
}

#[cfg(test)]
mod tests {
    use super::variant_names;
    use crate::{
        LabInput,
        envelope::{decode, encode},
        messages::*,
    };
    use std::collections::BTreeSet;

    #[test]
    fn groups_do_not_appear_in_json() {
        let requests: [(Request, &str); 4] = [
            (ClockRequest::Play.into(), r#""play""#),
            (ClockRequest::Speed(5).into(), r#"{"speed":5}"#),
            (HistoryRequest::Visit { at_us: u64::MAX }.into(), r#"{"visit":{"at_us":18446744073709551615}}"#),
            (InputRequest::Apply(LabInput::HealAll).into(), r#"{"input":"heal_all"}"#),
        ];
        for (request, json) in requests {
            assert_eq!(encode(&request), json);
            assert_eq!(decode::<Request>(json).unwrap(), request);
        }
        assert_eq!(decode::<Update>(r#"{"terminal":[]}"#).unwrap(), TerminalUpdate::Output(Vec::new()).into());
        for json in [r#""nothing""#, r#"{"clock":"play"}"#, r#"{"speed":"fast"}"#, r#""speed""#, "{}"] {
            assert!(decode::<Request>(json).is_err(), "{json}");
        }
    }

    #[test]
    fn variant_names_are_unique_across_groups() {
        let requests = [
            variant_names::<SessionRequest>(),
            variant_names::<InputRequest>(),
            variant_names::<ClockRequest>(),
            variant_names::<LessonRequest>(),
            variant_names::<HistoryRequest>(),
            variant_names::<InspectRequest>(),
            variant_names::<FilesRequest>(),
            variant_names::<CodeRequest>(),
            variant_names::<EditorRequest>(),
            variant_names::<ChallengeRequest>(),
            variant_names::<WhyRequest>(),
            variant_names::<ResumeRequest>(),
            variant_names::<AttemptRequest>(),
            variant_names::<IncidentRequest>(),
        ];
        let updates = [
            variant_names::<SessionUpdate>(),
            variant_names::<TerminalUpdate>(),
            variant_names::<ClusterUpdate>(),
            variant_names::<LessonUpdate>(),
            variant_names::<HistoryUpdate>(),
            variant_names::<InspectUpdate>(),
            variant_names::<FilesUpdate>(),
            variant_names::<CodeUpdate>(),
            variant_names::<EditorUpdate>(),
            variant_names::<ChallengeUpdate>(),
            variant_names::<WhyUpdate>(),
            variant_names::<DiagramUpdate>(),
            variant_names::<RevisionUpdate>(),
            variant_names::<ResumeUpdate>(),
            variant_names::<AttemptUpdate>(),
            variant_names::<IncidentUpdate>(),
        ];
        for groups in [&requests[..], &updates] {
            let names = groups.concat();
            assert!(groups.iter().all(|group| !group.is_empty()));
            assert_eq!(names.iter().collect::<BTreeSet<_>>().len(), names.len(), "{names:?}");
        }
    }
}

//! Parses `--mutation` for `simulate` and `replay`. A mutation is a deliberate bug that the simulator must detect. An unknown
//! name is rejected with the list of valid ones.

use clap::builder::{PossibleValuesParser, TypedValueParser};
use ottla_world::mutation::{MUTATIONS, Mutation};

/// The name that selects every mutation.
const ALL: &str = "all";

/// The mutations that a `--mutation` value selects.
#[derive(Clone, Debug)]
pub(crate) struct MutationSet(pub(super) Vec<(&'static str, Mutation)>);

impl MutationSet {
    /// A parser for the name of one mutation.
    pub(crate) fn one() -> impl TypedValueParser<Value = Self> {
        PossibleValuesParser::new(names()).map(|name| Self::named(&name))
    }

    /// A parser for the name of one mutation, or `all`.
    pub(crate) fn all() -> impl TypedValueParser<Value = Self> {
        PossibleValuesParser::new([ALL].into_iter().chain(names())).map(|name| Self::named(&name))
    }

    fn named(wanted: &str) -> Self {
        Self(MUTATIONS.into_iter().filter(|(name, _)| [ALL, name].contains(&wanted)).collect())
    }

    /// The first mutation, for commands that accept only one.
    pub(crate) fn first(&self) -> Option<Mutation> {
        self.0.first().map(|(_, mutation)| *mutation)
    }
}

fn names() -> impl Iterator<Item = &'static str> {
    MUTATIONS.into_iter().map(|(name, _)| name)
}

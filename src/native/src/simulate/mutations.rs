//! Rules that are wrong on purpose, as command lines name them. Serves `simulate` and `replay`; invariant: a name that is none is
//! refused, with those that are.

use clap::builder::{PossibleValuesParser, TypedValueParser};
use ottla_world::mutation::{MUTATIONS, Mutation};

/// All of them.
const ALL: &str = "all";

/// What one name stands for.
#[derive(Clone, Debug)]
pub(crate) struct MutationSet(pub(super) Vec<(&'static str, Mutation)>);

impl MutationSet {
    /// Reads the name of one.
    pub(crate) fn one() -> impl TypedValueParser<Value = Self> {
        PossibleValuesParser::new(names()).map(|name| Self::named(&name))
    }

    /// Reads the name of one, or `all`.
    pub(crate) fn all() -> impl TypedValueParser<Value = Self> {
        PossibleValuesParser::new([ALL].into_iter().chain(names())).map(|name| Self::named(&name))
    }

    fn named(wanted: &str) -> Self {
        Self(MUTATIONS.into_iter().filter(|(name, _)| [ALL, name].contains(&wanted)).collect())
    }

    /// The one that is meant where there can be only one.
    pub(crate) fn first(&self) -> Option<Mutation> {
        self.0.first().map(|(_, mutation)| *mutation)
    }
}

fn names() -> impl Iterator<Item = &'static str> {
    MUTATIONS.into_iter().map(|(name, _)| name)
}

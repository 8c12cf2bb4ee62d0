//! The compatibility levels.

use super::{Incompatibility, can_read};
use crate::{Error, Schema};

/// Which earlier versions a new schema must be compatible with, and in which direction.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum CompatibilityLevel {
    /// Nothing is checked.
    None,
    /// The new schema can read the data of the latest version.
    #[default]
    Backward,
    /// The new schema can read the data of all versions.
    BackwardTransitive,
    /// The latest version can read the data of the new schema.
    Forward,
    /// All versions can read the data of the new schema.
    ForwardTransitive,
    /// Both `Backward` and `Forward`.
    Full,
    /// Both `BackwardTransitive` and `ForwardTransitive`.
    FullTransitive,
}

/// Which of two schemas is the reader.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Direction {
    /// The new schema reads data of the old one.
    Backward,
    /// The old schema reads data of the new one.
    Forward,
}

/// Why a new schema fails a compatibility level.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Violation {
    /// The position of the earlier schema that it conflicts with.
    pub index: usize,
    /// The direction that fails. If both do, it is `Forward`, which the registry checks first.
    pub direction: Direction,
    /// The problems in that direction.
    pub incompatibilities: Vec<Incompatibility>,
    /// The problems in the backward direction, if both fail.
    pub also_backward: Vec<Incompatibility>,
}

impl CompatibilityLevel {
    /// Every level.
    pub const ALL: [Self; 7] = [
        Self::None,
        Self::Backward,
        Self::BackwardTransitive,
        Self::Forward,
        Self::ForwardTransitive,
        Self::Full,
        Self::FullTransitive,
    ];

    /// The level `name`, in any case.
    pub fn parse(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|level| level.name().eq_ignore_ascii_case(name))
    }

    /// The registry's name, such as `BACKWARD_TRANSITIVE`.
    pub fn name(self) -> &'static str {
        match self {
            Self::None => "NONE",
            Self::Backward => "BACKWARD",
            Self::BackwardTransitive => "BACKWARD_TRANSITIVE",
            Self::Forward => "FORWARD",
            Self::ForwardTransitive => "FORWARD_TRANSITIVE",
            Self::Full => "FULL",
            Self::FullTransitive => "FULL_TRANSITIVE",
        }
    }

    /// Whether the level checks all earlier versions, and not only the latest.
    pub fn is_transitive(self) -> bool {
        matches!(self, Self::BackwardTransitive | Self::ForwardTransitive | Self::FullTransitive)
    }

    /// Whether the level checks `direction`.
    pub fn checks(self, direction: Direction) -> bool {
        match self {
            Self::None => false,
            Self::Backward | Self::BackwardTransitive => direction == Direction::Backward,
            Self::Forward | Self::ForwardTransitive => direction == Direction::Forward,
            Self::Full | Self::FullTransitive => true,
        }
    }

    /// Checks `new` against the `earlier` versions, which start with the oldest. It reports the latest that conflicts.
    pub fn check(self, new: &Schema, earlier: &[Schema]) -> Result<Option<Violation>, Error> {
        let count = if self.is_transitive() { earlier.len() } else { 1 };
        for (index, old) in earlier.iter().enumerate().rev().take(count) {
            let forward = if self.checks(Direction::Forward) { can_read(old, new)? } else { Vec::new() };
            let backward = if self.checks(Direction::Backward) { can_read(new, old)? } else { Vec::new() };
            let (direction, incompatibilities, also_backward) = if forward.is_empty() {
                (Direction::Backward, backward, forward)
            } else {
                (Direction::Forward, forward, backward)
            };
            if !incompatibilities.is_empty() {
                return Ok(Some(Violation { index, direction, incompatibilities, also_backward }));
            }
        }
        Ok(None)
    }
}

impl Violation {
    /// The registry's message for each problem: `{errorType:'…', description:'…', additionalInfo:'…'}`.
    pub fn messages(&self) -> Vec<String> {
        let first = self.incompatibilities.iter().map(|problem| (problem, self.direction));
        let all = first.chain(self.also_backward.iter().map(|problem| (problem, Direction::Backward)));
        all.map(|(problem, direction)| {
            let (kind, description) = (problem.kind.name(), problem.description(direction));
            format!("{{errorType:'{kind}', description:'{description}', additionalInfo:'{}'}}", problem.message)
        })
        .collect()
    }
}

//! Asks which problems the engine can explain, so that the page offers "Why?" only for those.

use crate::Symptom;
use serde::{Deserialize, Serialize};

/// A query about problems. It does not change the lab.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum WhyRequest {
    /// Asks whether the causes of each problem are known.
    CheckCauses(Vec<Symptom>),
}

/// The result of a [`WhyRequest`].
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum WhyUpdate {
    /// Each problem of the request, and whether its causes are known.
    CausesKnown(Vec<(Symptom, bool)>),
}

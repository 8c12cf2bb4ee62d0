//! The view of a lab that the page receives.

use crate::LabView;
use serde::{Deserialize, Serialize};
use std::ops::Deref;

/// Everything that the diagram draws. New parts are added here, because [`LabView`] cannot gain fields.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct DiagramView {
    /// The cluster and its clients.
    pub lab: LabView,
}

impl From<LabView> for DiagramView {
    fn from(lab: LabView) -> Self {
        Self { lab }
    }
}

impl Deref for DiagramView {
    type Target = LabView;

    fn deref(&self) -> &LabView {
        &self.lab
    }
}

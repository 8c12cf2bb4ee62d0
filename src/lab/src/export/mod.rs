//! A lab as a folder for a real cluster: `docker-compose.yml`, a script that fills the cluster with Kafka's own tools, the records, and
//! what differs. Serves `ottla export` and the page; invariant: the same lab gives the same bytes, and what is read of it is read only.

mod archive;
mod brokers;
mod compose;
mod readme;
mod records;
mod script;
mod text;
mod topics;
mod upgrade;

pub use archive::archive;

use crate::{Lab, messages::msg, views::metadata};
use readme::Differences;
use thiserror::Error;

/// The most bytes of records in a folder: all that a learner types, and a file that an editor still opens.
pub const MOST_EXPORTED_BYTES: usize = 64 << 20;

/// A file of the folder.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExportedFile {
    /// Its name.
    pub name: &'static str,
    /// What it holds.
    pub data: Vec<u8>,
}

/// Why there is nothing to take along.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum ExportError {
    /// Nobody lives who knows the topics.
    #[error("{}", msg!(export_nothing_runs))]
    NothingRuns,
}

impl Lab {
    /// The folder: brokers, settings, topics, records and committed offsets, for a cluster of real Kafka. Of a lab with more than
    /// [`MOST_EXPORTED_BYTES`] of records the newest of each partition.
    ///
    /// # Errors
    /// [`ExportError::NothingRuns`].
    pub fn export(&self) -> Result<Vec<ExportedFile>, ExportError> {
        self.export_within(MOST_EXPORTED_BYTES)
    }

    /// The same with room for so many bytes of records.
    ///
    /// # Errors
    /// [`ExportError::NothingRuns`].
    pub fn export_within(&self, bytes: usize) -> Result<Vec<ExportedFile>, ExportError> {
        let image = metadata(self).ok_or(ExportError::NothingRuns)?;
        let mut differences = Differences::default();
        let version = self.cluster.version();
        if version.has_zookeeper() {
            differences.say(msg!(export_zookeeper, version));
        }
        let nodes = brokers::nodes(self, &mut differences);
        let topics = topics::all(self, &image, bytes, &mut differences);
        let script = script::write(self, &image, &nodes, &topics, &mut differences);
        let file = |name, data| ExportedFile { name, data };
        Ok(vec![
            file("README.txt", readme::write(&nodes, &topics, &differences).into_bytes()),
            file("docker-compose.yml", compose::write(self.cluster(), &nodes).into_bytes()),
            file("load.sh", script.into_bytes()),
            file("records.tsv", topics::lines(topics)),
            file("Load.java", include_bytes!("java/Load.java").to_vec()),
            file("Load.class", include_bytes!("java/Load.class").to_vec()),
        ])
    }
}

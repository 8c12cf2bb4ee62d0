//! Moves of replicas to directories that a plan names. Serves kafka-reassign-partitions; invariant: brokers are asked in rounds, and what
//! a round began is told once it is over.

use super::plan::{execution, failed};
use ottla_client::{AdminRequest, JavaError, ResultMap, TopicPartition};
use std::collections::{BTreeMap, BTreeSet};

/// A replica: its broker and its partition. Listed in this order.
pub type Replica = (i32, TopicPartition);
/// Directories by replica.
pub type Dirs = BTreeMap<Replica, String>;

/// What is still to be begun.
#[derive(Clone, Debug, Default)]
pub struct Moves {
    /// The directories that replicas are to have.
    pub wanted: Dirs,
    /// The brokers still to ask in this round.
    round: BTreeSet<i32>,
    begun: BTreeSet<Replica>,
    asked: i32,
}

impl Moves {
    /// The next question; none at the end of a round.
    pub fn ask(&mut self) -> Option<AdminRequest> {
        self.asked = self.round.pop_first()?;
        let of_broker = self.wanted.iter().filter(|((broker, _), _)| *broker == self.asked);
        let dirs = of_broker.map(|((_, partition), dir)| (partition.clone(), dir.clone())).collect();
        Some(AdminRequest::AlterReplicaLogDirs { broker: self.asked, dirs })
    }

    /// Begins a round with all that is left.
    pub fn begin_round(&mut self) {
        self.round = self.wanted.keys().map(|(broker, _)| *broker).collect();
    }

    /// Takes a broker's answer. A replica that is not there yet has to wait.
    ///
    /// # Errors
    /// What the broker refuses for another reason.
    pub fn answered(&mut self, each: ResultMap<TopicPartition, ()>) -> Result<(), JavaError> {
        for (partition, result) in each {
            match result {
                Ok(()) => drop(self.begun.insert((self.asked, partition))),
                Err(error) if error.is("ReplicaNotAvailableException") => {}
                Err(error) => {
                    let message = format!("Failed to alter dir for {partition}-{}", self.asked);
                    return Err(failed(message).caused_by(execution(error)));
                }
            }
        }
        Ok(())
    }

    /// The lines about what a round began, which is left out of the next.
    pub fn end_round(&mut self) -> Vec<String> {
        let begun = std::mem::take(&mut self.begun);
        let row = |replica: Replica| {
            let dir = self.wanted.remove(&replica)?;
            let (broker, partition) = replica;
            Some(format!(
                "Successfully started moving log directory to {dir} for replica {partition} with broker {broker} "
            ))
        };
        begun.into_iter().filter_map(row).collect()
    }

    /// The complaint about what could not be begun in time.
    pub fn too_late(&self) -> String {
        let plural = if self.wanted.len() == 1 { "" } else { "s" };
        let names: Vec<String> =
            self.wanted.keys().map(|(broker, partition)| format!("{partition}-{broker}")).collect();
        format!("Timed out before log directory move{plural} could be started for: {}", names.join(","))
    }
}

/// How moves stand, given where the replicas are.
pub fn states(wanted: &Dirs, found: &Dirs) -> Vec<String> {
    let row = |(replica, target): (&Replica, &String)| {
        let (broker, partition) = replica;
        match found.get(replica) {
            None => format!(
                "Partition {partition} is not found in any live log dir on broker {broker}. There is likely an offline \
                 log directory on the broker."
            ),
            Some(dir) if dir == target => {
                format!("Reassignment of replica {partition}-{broker} completed successfully.")
            }
            Some(dir) => {
                format!("Partition {partition} on broker {broker} is not being moved from log dir {dir} to {target}.")
            }
        }
    };
    wanted.iter().map(row).collect()
}

//! The view of the sample search service, which runs outside Kafka. It shows that process's own state and is not
//! derived from Kafka's records.

use crate::{
    Lab,
    protocol::{DocumentRow, IndexRow, SearchCard},
};
use ottla_shell::{Documents, Index, SearchServer};
use ottla_world::Pid;
use std::collections::BTreeMap;

/// The number of most recent documents to show per index.
const SHOWN: usize = 12;
/// The maximum length of a displayed document, in characters.
const TEXT: usize = 160;

impl Lab {
    /// The contents of the search service, if it is running.
    pub fn documents(&self) -> Option<&Documents> {
        self.search_server().map(|(_, server)| server.resource())
    }

    fn search_server(&self) -> Option<(Pid, &SearchServer)> {
        let on_laptop = self.world.processes().filter(|info| info.host == self.cluster.laptop());
        on_laptop.filter_map(|info| Some((info.pid, self.world.process::<SearchServer>(info.pid)?))).next()
    }
}

pub(super) fn card(lab: &Lab) -> Option<SearchCard> {
    let (pid, server) = lab.search_server()?;
    let indices = server.resource().indices().iter().map(|(name, index)| row(name, index));
    Some(SearchCard { pid: pid.0, port: server.port(), indices: indices.collect() })
}

fn row(name: &str, index: &Index) -> IndexRow {
    let mut times: BTreeMap<&str, u32> = BTreeMap::new();
    index.values().for_each(|document| *times.entry(&document.text).or_default() += 1);
    let mut newest: Vec<_> = index.iter().collect();
    newest.sort_by_key(|(_, document)| std::cmp::Reverse(document.sequence));
    let document = |(id, document): &(&String, &ottla_shell::Document)| DocumentRow {
        id: (*id).clone(),
        text: document.text.chars().take(TEXT).collect(),
        version: document.version,
        times: times.get(document.text.as_str()).copied().unwrap_or(1),
    };
    IndexRow {
        name: name.to_owned(),
        documents: index.len() as u64,
        repeated: times.values().map(|times| u64::from(times - 1)).sum(),
        newest: newest.iter().take(SHOWN).map(document).collect(),
    }
}

//! The cluster as tables: a text alternative to the diagram, for screen readers and for copying. It contains everything
//! that the diagram shows.

use super::{density, time};
use crate::text::cluster::assigned;
use crate::{
    state::cluster::ClusterSnapshot,
    text::{
        external as outside_words, host_name, ledger as ledger_words, node_name, node_state, shares as share_words,
        table as words,
    },
};
use ottla_view::{HostFaults, PartitionRow, TopicRow};

/// A table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Table {
    /// Its caption.
    pub caption: &'static str,
    /// Its column headers.
    pub head: &'static [&'static str],
    /// Its rows. The first cell is the row header.
    pub rows: Vec<Vec<String>>,
}

/// All tables for a view.
pub fn tables(picture: &ClusterSnapshot, internal: bool) -> Vec<Table> {
    vec![
        partitions(picture, internal),
        brokers(picture),
        replicas(picture, internal),
        controllers(picture),
        clients(picture),
        groups(picture),
        book(picture),
        shares(picture),
        documents(picture),
        links(picture),
        ledger(picture),
        ledger_entries(picture),
        flights(picture),
    ]
}

fn partitions(picture: &ClusterSnapshot, internal: bool) -> Table {
    let shown = picture.topics.iter().filter(|topic| internal || !topic.internal);
    let row = |topic: &TopicRow, row: &PartitionRow| {
        let leader_log = row.leader.and_then(|leader| {
            let broker = picture.brokers.iter().find(|broker| broker.id == leader)?;
            broker.replicas.iter().find(|replica| replica.topic == topic.name && replica.partition == row.partition)
        });
        let offset = |of: Option<i64>| of.map_or_else(|| words::UNKNOWN.to_owned(), |offset| offset.to_string());
        vec![
            format!("{}-{}", topic.name, row.partition),
            row.leader.map_or_else(|| words::NONE.to_owned(), |leader| leader.to_string()),
            row.leader_epoch.to_string(),
            ids(&row.replicas),
            ids(&row.isr),
            ids(&row.elr),
            offset(leader_log.map(|log| log.log_start_offset)),
            offset(leader_log.map(|log| log.high_watermark)),
            offset(leader_log.map(|log| log.log_end_offset)),
        ]
    };
    let rows = shown.flat_map(|topic| topic.partitions.iter().map(move |partition| row(topic, partition)));
    Table { caption: words::PARTITIONS, head: words::PARTITION_HEAD, rows: rows.collect() }
}

fn brokers(picture: &ClusterSnapshot) -> Table {
    let rows = picture.brokers.iter().map(|broker| {
        vec![
            node_name(broker.id),
            format!("localhost:{}", broker.port),
            broker.pid.map_or_else(|| words::NONE.to_owned(), |pid| pid.to_string()),
            node_state(broker.state).to_owned(),
            host(broker.faults),
            if broker.unfenced { words::YES } else { words::NO }.to_owned(),
            broker.replicas.iter().filter(|replica| replica.is_leader).count().to_string(),
            broker.replicas.len().to_string(),
        ]
    });
    Table { caption: words::BROKERS, head: words::BROKER_HEAD, rows: rows.collect() }
}

fn replicas(picture: &ClusterSnapshot, internal: bool) -> Table {
    let of = |broker: &ottla_view::BrokerCard| {
        let name = node_name(broker.id);
        let row = |replica: &ottla_view::ReplicaStrip| {
            let last = replica.cells.last().map_or_else(String::new, |cell| {
                format!("{}: {}", cell.offset, cell.value.as_deref().unwrap_or("null"))
            });
            vec![
                format!("{}-{}", replica.topic, replica.partition),
                name.clone(),
                crate::text::cluster::replica(replica),
                last,
            ]
        };
        density::shown(broker, internal).map(row).collect::<Vec<_>>()
    };
    let rows = picture.brokers.iter().flat_map(|broker| of(broker));
    Table { caption: words::REPLICAS, head: words::REPLICA_HEAD, rows: rows.collect() }
}

fn host(faults: HostFaults) -> String {
    let notes = crate::text::faults::host_notes(faults);
    if notes.is_empty() { words::WELL.to_owned() } else { notes.join(", ") }
}

fn controllers(picture: &ClusterSnapshot) -> Table {
    let rows = picture.controllers.iter().map(|controller| {
        vec![
            node_name(controller.id),
            node_state(controller.state).to_owned(),
            host(controller.faults),
            controller.role.clone(),
            controller.epoch.to_string(),
            controller.log_end_offset.to_string(),
            controller.high_watermark.to_string(),
        ]
    });
    Table { caption: words::CONTROLLERS, head: words::CONTROLLER_HEAD, rows: rows.collect() }
}

fn clients(picture: &ClusterSnapshot) -> Table {
    let rows = picture.clients.iter().map(|client| {
        let offset =
            |offset: Option<i64>| offset.map_or_else(|| words::UNKNOWN.to_owned(), |offset| offset.to_string());
        let position = client
            .positions
            .iter()
            .map(|at| words::position(&at.topic, at.partition, &offset(at.position), &offset(at.end)));
        vec![
            client.pid.to_string(),
            client.command.clone(),
            crate::text::client_kind(client.kind).to_owned(),
            client.group.clone().unwrap_or_default(),
            position.collect::<Vec<_>>().join(", "),
            client.records.to_string(),
        ]
    });
    Table { caption: words::CLIENTS, head: words::CLIENT_HEAD, rows: rows.collect() }
}

fn groups(picture: &ClusterSnapshot) -> Table {
    let rows = picture.groups.iter().map(|group| {
        let members = group.members.iter().map(|member| format!("{} ({})", member.client, assigned(member)));
        let committed =
            group.committed.iter().map(|(topic, partition, offset)| format!("{topic}-{partition} @ {offset}"));
        vec![
            group.id.clone(),
            group.state.clone(),
            group.generation.to_string(),
            node_name(group.coordinator),
            members.collect::<Vec<_>>().join("; "),
            committed.collect::<Vec<_>>().join(", "),
        ]
    });
    Table { caption: words::GROUPS, head: words::GROUP_HEAD, rows: rows.collect() }
}

fn book(picture: &ClusterSnapshot) -> Table {
    let entries = picture.book.iter().flat_map(|book| &book.entries);
    let rows = entries.map(|row| outside_words::cells(row).into_iter().chain([outside_words::note(row)]).collect());
    Table { caption: outside_words::CAPTION, head: outside_words::HEAD, rows: rows.collect() }
}

fn documents(picture: &ClusterSnapshot) -> Table {
    let indices = picture.search.iter().flat_map(|search| &search.indices);
    let rows = indices.flat_map(|index| {
        index.newest.iter().map(|row| {
            vec![row.id.clone(), outside_words::index(index), row.text.clone(), outside_words::document_note(row)]
        })
    });
    Table { caption: outside_words::SEARCH_CAPTION, head: outside_words::SEARCH_HEAD, rows: rows.collect() }
}

fn shares(picture: &ClusterSnapshot) -> Table {
    let mut rows = Vec::new();
    for group in picture.groups.iter() {
        for partition in &group.shared {
            let place = [
                group.id.clone(),
                format!("{}-{}", partition.topic, partition.partition),
                partition.start_offset.to_string(),
            ];
            rows.extend(partition.runs.iter().map(|run| {
                let state = share_words::state(run.state).to_owned();
                let member = run.member.clone().unwrap_or_else(|| words::NONE.to_owned());
                let fate = [share_words::offsets(run), state, run.deliveries.to_string(), member];
                place.iter().cloned().chain(fate).collect()
            }));
        }
    }
    Table { caption: share_words::CAPTION, head: share_words::HEAD, rows }
}

fn links(picture: &ClusterSnapshot) -> Table {
    let rows =
        picture.links.iter().map(|link| vec![host_name(link.from), host_name(link.to), crate::text::link_words(link)]);
    Table { caption: words::LINKS, head: words::LINK_HEAD, rows: rows.collect() }
}

fn ledger(picture: &ClusterSnapshot) -> Table {
    let rows = picture.ledger.partitions.iter().map(|row| {
        let mut cells = vec![ledger_words::partition(row)];
        cells.extend(ledger_words::cells(row));
        cells
    });
    Table { caption: ledger_words::LEDGER, head: ledger_words::HEAD, rows: rows.collect() }
}

fn ledger_entries(picture: &ClusterSnapshot) -> Table {
    let rows = picture.ledger.entries.iter().map(|entry| {
        let events: Vec<String> = entry.events.iter().map(ledger_words::event).collect();
        let what = ledger_words::kind(entry).to_owned();
        vec![ledger_words::records(entry), what, entry.reason.clone(), events.join("; ")]
    });
    Table { caption: ledger_words::ENTRIES, head: ledger_words::ENTRY_HEAD, rows: rows.collect() }
}

fn flights(picture: &ClusterSnapshot) -> Table {
    let rows = picture.flights.iter().map(|flight| {
        vec![
            crate::text::frame_name(flight),
            node_name(flight.from),
            node_name(flight.to),
            time::elapsed(flight.sent_us),
            time::elapsed(flight.arrives_us),
        ]
    });
    Table { caption: words::FLIGHTS, head: words::FLIGHT_HEAD, rows: rows.collect() }
}

fn ids(ids: &[i32]) -> String {
    ids.iter().map(i32::to_string).collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::sample;

    #[test]
    fn tables_say_what_the_picture_says() {
        let picture = sample::picture();
        for table in tables(&picture, true) {
            assert!(table.rows.iter().all(|row| row.len() == table.head.len()), "{}", table.caption);
        }
        let topics = &tables(&picture, false)[0];
        assert_eq!(topics.rows[0][..5], ["orders-0", "1", "0", "1, 2, 3", "1, 2, 3"]);
        assert_eq!(topics.rows.len(), 1);
        assert_eq!(tables(&picture, true)[0].rows.len(), 2);
    }
}

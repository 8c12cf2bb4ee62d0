//! The details panel for a real client: an external application that is connected to `ottla serve`.

use super::{Message, faults::inject};
use crate::{
    messages::msg,
    state::cluster::ClusterSnapshot,
    text::units::list,
    view::{kit::Button, stage::definition_list},
};
use yew::prelude::*;

/// The client's properties and its Disconnect button. Returns `None` if `pid` is not a known real client, such as a
/// program in the console's terminal.
pub(super) fn details(snapshot: &ClusterSnapshot, pid: u32, send: &Callback<Message>) -> Option<Html> {
    let (client, card) = (snapshot.real_client(pid)?, snapshot.clients.iter().find(|card| card.pid == pid)?);
    let producer = card.producer.as_ref();
    let group = snapshot.groups.iter().find(|group| Some(&group.id) == card.group.as_ref());
    let partitions = Vec::from_iter(card.positions.iter().map(|row| format!("{}-{}", row.topic, row.partition)));
    let rows = [
        (msg!(live_client_id), Some(card.command.clone())),
        (msg!(live_library), Some(client.software.clone())),
        (
            msg!(live_producer_id_label),
            producer.and_then(|row| row.producer).map(|(id, epoch)| msg!(live_id_and_epoch, id, epoch)),
        ),
        (msg!(live_transactional_id), producer.and_then(|row| row.transaction.clone()).map(|(id, _)| id)),
        (msg!(live_topics), Some(card.writes.join(", "))),
        (msg!(live_connected_to), producer.map(|_| list(&card.connected_to))),
        (msg!(live_group), group.map(|group| msg!(live_group_and_protocol, group = group.id, protocol = group.kind))),
        (msg!(live_coordinator), group.map(|group| crate::text::node_name(group.coordinator))),
        (msg!(live_member_id), client.member_id.clone()),
        (msg!(live_partitions), Some(partitions.join(", "))),
        (msg!(live_isolation), card.reads_committed.then(|| "read_committed".to_owned())),
    ];
    let rows =
        rows.into_iter().filter_map(|(name, value)| Some((name, Html::from(value.filter(|text| !text.is_empty())?))));
    Some(html! {
        <>
            { definition_list(rows) }
            if !card.connected_to.is_empty() && !card.command.is_empty() {
                <Button label={msg!(live_disconnect)} on={inject(send, format!("disconnect {}", card.command))} />
                <p class="muted">{ msg!(live_disconnect_about) }</p>
            }
        </>
    })
}

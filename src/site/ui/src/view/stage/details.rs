//! The details panel for the selected element. It narrows the diagram instead of covering it.

use super::{SceneContext, kit::token};
use crate::{
    messages::msg,
    model::stage::is_alone,
    shared::Shared,
    state::{Inspected, action::Action, cluster::ClusterSnapshot},
    text::stage as words,
    view::{
        cluster::{BrokerView, ClientView, ControllerView, GroupView, LedgerView, ends},
        kit::{Button, Glyph, use_act},
        why::{answer, ask_about, question},
    },
};
use ottla_prose::{Scene, StepStaging};
use ottla_view::{PartitionRow, RecordCell};
use yew::prelude::*;

/// The properties of the details panel.
#[derive(Properties, PartialEq)]
pub struct DetailsProps {
    /// The latest view.
    pub picture: ClusterSnapshot,
    /// The selected element.
    pub what: Inspected,
    /// Whether internal topics are shown.
    pub internal: bool,
    /// Replaces the usual content.
    #[prop_or_default]
    pub content: Option<Html>,
}

/// The details panel.
#[component]
pub fn Details(props: &DetailsProps) -> Html {
    let act = use_act();
    let scene = Scene::default();
    let s = SceneContext {
        events: &[],
        picture: &props.picture,
        scene: &scene,
        act: &act,
        width: 0.0,
        drawing: &StepStaging::default(),
        actors: &[],
        is_narrow: false,
        hidden: &[],
        mentioned: &[],
        hides_solution: false,
        is_overview: false,
        open: None,
    };
    let program =
        |pid: u32| props.picture.clients.iter().find(|card| card.pid == pid).map(|card| super::kit::name(card));
    let title = match &props.what {
        Inspected::Why(symptom, _) => question(&props.picture, symptom),
        Inspected::Program(pid) => program(*pid).unwrap_or_else(|| words::details(&props.what)),
        what => words::details(what),
    };
    html! {
        <aside class="details" aria-label={title.clone()}>
            <header><h3>{ title }</h3>
                <Button label={msg!(details_close)} glyph={Glyph::Close} on={act.reform(|_| Action::Inspect(None))} />
            </header>
            <div class="details-scroll" tabindex="0" role="group" aria-label={msg!(details)}>{ ask_about(&act, &props.picture, &props.what) }{ props.content.clone().unwrap_or_else(|| content(props, &s)) }</div>
        </aside>
    }
}

fn content(props: &DetailsProps, s: &SceneContext<'_>) -> Html {
    let picture = &props.picture;
    let nodes: Vec<i32> =
        picture.brokers.iter().map(|card| card.id).chain(picture.controllers.iter().map(|card| card.id)).collect();
    let found = match &props.what {
        Inspected::Node(id) => {
            let broker = picture.brokers.iter().find(|card| card.id == *id).map(|card| html! {
                <BrokerView card={card.clone()} links={picture.links.clone()} nodes={nodes.clone()} internal={props.internal} density={crate::model::density::Density::Strips} />
            });
            let controller = picture.controllers.iter().find(|card| card.id == *id).map(|card| html! {
                <ControllerView card={card.clone()} links={picture.links.clone()} nodes={nodes.clone()} />
            });
            Some(html! { <>{ for broker }{ for controller }</> })
        }
        Inspected::Program(pid) => picture.clients.iter().find(|card| card.pid == *pid).map(|card| {
            let group = picture.groups.iter().find(|group| Some(&group.id) == card.group.as_ref()).filter(|group| !is_alone(Some(&group.id)));
            html! { <><ClientView card={card.clone()} now_us={picture.now_us} />{ for group.map(|group| group_card(props, group)) }</> }
        }),
        Inspected::Lane(lane) => lane_facts(props, s, lane),
        Inspected::Record(lane, offset) => record_facts(s, lane, *offset),
        Inspected::Why(symptom, causes) => {
            causes.as_ref().map(|causes| answer(s.act, picture, symptom, causes)).or_else(|| Some(Html::default()))
        }
        Inspected::Ledger => Some(html! { <LedgerView ledger={picture.ledger.clone()} /> }),
    };
    found.unwrap_or_else(|| html! { <p class="muted">{ msg!(details_gone) }</p> })
}

fn group_card(props: &DetailsProps, group: &Shared<ottla_view::GroupRow>) -> Html {
    html! { <GroupView key={group.id.clone()} group={group.clone()} internal={props.internal} ends={ends(&props.picture)} now_us={props.picture.now_us} /> }
}

/// A list of labelled values.
pub fn facts(rows: impl IntoIterator<Item = (&'static str, Html)>) -> Html {
    html! { <dl class="facts">{ for rows.into_iter().map(|(name, value)| html! { <div><dt>{ name }</dt><dd>{ value }</dd></div> }) }</dl> }
}

fn partition<'a>(s: &SceneContext<'a>, lane: &str) -> Option<(&'a str, &'a PartitionRow)> {
    let (topic, number) = lane.rsplit_once('-')?;
    let topic = s.picture.topics.iter().find(|row| row.name == topic)?;
    let row = topic.partitions.iter().find(|row| row.partition.to_string() == number)?;
    Some((topic.name.as_str(), row))
}

fn tokens(s: &SceneContext<'_>, ids: impl Iterator<Item = i32>, leader: Option<i32>) -> Html {
    ids.map(|id| token(s, id, if Some(id) == leader { "is-leader" } else { "" })).collect()
}

fn lane_facts(props: &DetailsProps, s: &SceneContext<'_>, lane: &str) -> Option<Html> {
    let (topic, row) = partition(s, lane)?;
    let strip = s.leader(topic, row);
    let outside = row.replicas.iter().copied().filter(|id| !row.isr.contains(id));
    let mut rows = vec![
        (
            msg!(diagram_leader),
            row.leader.map_or_else(|| html! { msg!(diagram_no_leader) }, |leader| token(s, leader, "is-leader")),
        ),
        (msg!(details_leader_epoch), html! { row.leader_epoch }),
        (msg!(details_isr), tokens(s, row.isr.iter().copied(), row.leader)),
    ];
    if row.isr.len() < row.replicas.len() {
        rows.push((msg!(legend_out_of_sync), tokens(s, outside, None)));
    }
    if let Some(strip) = strip {
        rows.push((msg!(details_log_start_offset), html! { strip.log_start_offset }));
        rows.extend(strip.last_stable_offset.map(|offset| (msg!(legend_last_stable_offset), html! { offset })));
        rows.push((msg!(legend_high_watermark), html! { strip.high_watermark }));
        rows.push((msg!(legend_log_end_offset), html! { strip.log_end_offset }));
    }
    let groups = props
        .picture
        .groups
        .iter()
        .filter(|group| !is_alone(Some(&group.id)) && group.past.iter().any(|past| past.topic == topic));
    Some(html! { <>{ facts(rows) }{ for groups.map(|group| group_card(props, group)) }</> })
}

fn record_facts(s: &SceneContext<'_>, lane: &str, offset: i64) -> Option<Html> {
    let (topic, row) = partition(s, lane)?;
    let at = |id: i32| s.copy(id, topic, row.partition)?.cells.iter().find(|cell| cell.offset == offset);
    let found: &RecordCell = row.leader.and_then(at).or_else(|| row.replicas.iter().copied().find_map(at))?;
    let same = |id: &i32| at(*id).is_some_and(|cell| cell.value == found.value && cell.key == found.key);
    let strip = s.leader(topic, row);
    let others: Vec<i32> = row.replicas.iter().copied().filter(|id| at(*id).is_some() && !same(id)).collect();
    let writer = found.writer.and_then(|pid| s.clients().find(|client| client.pid == pid)).map(super::kit::name);
    let mut rows = vec![
        (msg!(details_value), html! { <code>{ found.value.as_deref().unwrap_or(msg!(details_null)) }</code> }),
        (msg!(details_value_size), html! { words::size(found.value_bytes) }),
        (msg!(details_key), html! { <code>{ found.key.as_deref().unwrap_or(msg!(details_null)) }</code> }),
        (
            msg!(details_partition_and_offset),
            html! { msg!(details_location, topic, partition = row.partition, offset) },
        ),
        (msg!(details_replicas), tokens(s, row.replicas.iter().copied().filter(same), row.leader)),
        (
            msg!(details_acknowledged),
            html! { if found.confirmed { { msg!(details_yes) } } else { { msg!(details_no) } } },
        ),
        (msg!(details_visibility), html! { may_read(strip, offset) }),
        (msg!(details_leader_epoch), html! { found.leader_epoch }),
        (msg!(details_timestamp), html! { words::time(found.timestamp_ms) }),
    ];
    rows.extend(writer.map(|name| (msg!(details_producer), html! { name })));
    if !others.is_empty() {
        rows.insert(5, (msg!(details_diverged), tokens(s, others.into_iter(), None)));
    }
    // A server remembers only recent acknowledgements, and none from before a restart.
    rows.retain(|(name, _)| *name != msg!(details_acknowledged) || !s.is_live() || found.writer.is_some());
    let console =
        s.is_live().then(|| html! { <a href={format!("./#/topic/{topic}")}>{ msg!(live_open_in_console) }</a> });
    Some(html! { <>{ facts(rows) }{ console }</> })
}

fn may_read(leader: Option<&ottla_view::ReplicaStrip>, offset: i64) -> &'static str {
    if leader.is_some_and(|strip| offset < strip.high_watermark) {
        msg!(details_visible)
    } else {
        msg!(details_not_visible)
    }
}

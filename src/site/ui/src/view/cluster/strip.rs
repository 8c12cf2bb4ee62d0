//! Renders replicas as a strip of records, a compact row or a per-topic summary. Leadership and ISR status have both a
//! label and an icon.

use crate::{
    model::{
        density::TopicCount,
        strip::{Cell, Piece, pieces},
        time::grouped,
    },
    text::cluster as says,
    view::kit::Glyph,
};
use ottla_view::{ReplicaStrip, TransactionOutcome};
use yew::prelude::*;

/// The properties of a replica's strip or row.
#[derive(Properties, PartialEq)]
pub struct ReplicaProps {
    /// The replica.
    pub replica: ReplicaStrip,
}

/// A replica with its latest records.
#[component]
pub fn StripView(props: &ReplicaProps) -> Html {
    let replica = &props.replica;
    let name = format!("{}-{}", replica.topic, replica.partition);
    html! {
        <li class={classes!("strip", role_class(replica))}>
            <div class="strip-head">
                <span class="strip-name" title={name.clone()}>{ &name }</span>
                { role(replica) }
                <span class="strip-epoch" title={says::LEADER_EPOCH}>{ says::epoch(replica.leader_epoch) }</span>
            </div>
            <div class="cells" role="img" aria-label={says::replica(replica)}>
                { for pieces(replica).iter().map(|piece| piece_html(piece, replica)) }
            </div>
            <p class="strip-offsets mono" aria-hidden="true">{ says::offsets(replica) }</p>
            { segments(replica) }
        </li>
    }
}

/// The log's segments, if it has more than one. Each is sized by its bytes and labelled with its base offset.
fn segments(replica: &ReplicaStrip) -> Html {
    if replica.segments.len() < 2 {
        return Html::default();
    }
    let bars = replica.segments.iter().enumerate().map(|(nth, segment)| {
        let active = nth + 1 == replica.segments.len();
        let words = says::segment(segment, active);
        let style = format!("flex-grow: {}", segment.size_bytes.clamp(1, u64::from(u32::MAX)));
        html! {
            <li class={classes!("segment", active.then_some("is-active"))} title={words.clone()} ~style={style}>
                <span aria-hidden="true">{ segment.base_offset }</span><span class="sr">{ words }</span>
            </li>
        }
    });
    html! {
        <ul class="segments" aria-label={says::segments(replica)}>
            if replica.older_segments > 0 { <li class="more">{ format!("+{}", replica.older_segments) }</li> }
            { for bars }
        </ul>
    }
}

fn piece_html(piece: &Piece, replica: &ReplicaStrip) -> Html {
    match piece {
        Piece::Start(offset) => html! {
            <span class="mark mark-start" title={says::log_start(*offset)}>{ "⟦" }<small>{ offset }</small></span>
        },
        Piece::More(count) => {
            html! { <span class="more" title={says::more(*count)}>{ format!("+{}", grouped(*count)) }</span> }
        }
        Piece::Epoch(epoch) => html! {
            <span class="mark mark-epoch" title={says::epoch_begins(*epoch)}><small>{ format!("e{epoch}") }</small></span>
        },
        Piece::HighWatermark => html! {
            <span class="mark mark-hw" title={says::high_watermark(replica.high_watermark)}><small>{ says::HIGH_WATERMARK_MARK }</small></span>
        },
        Piece::LastStable => {
            let words = says::last_stable(replica.last_stable_offset.unwrap_or_default());
            html! { <span class="mark mark-lso" title={words}><small>{ "LSO" }</small></span> }
        }
        Piece::Marker(offset, committed) => {
            let (class, sign) = if *committed { ("is-commit", "\u{2713}") } else { ("is-abort", "\u{2717}") };
            html! {
                <span class={classes!("marker", class)} title={says::marker(*offset, *committed)}>
                    <b>{ sign }</b><small>{ offset }</small>
                </span>
            }
        }
        Piece::Gap(count) => html! { <span class="gap" title={says::gap(*count)}>{ "\u{b7}\u{b7}" }</span> },
        Piece::Diverges(offset) => html! {
            <span class="mark mark-diverges" title={says::diverges(*offset)}><small>{ "\u{2260}" }</small></span>
        },
        Piece::Cell(cell) => cell_html(cell),
        Piece::End => html! {
            <span class="mark mark-end" title={says::log_end(replica.log_end_offset)}><small>{ says::LOG_END_MARK }</small></span>
        },
    }
}

fn cell_html(cell: &Cell) -> Html {
    html! {
        <span class={classes!("cell", cell.class, (!cell.committed).then_some("is-open"),
            cell.tombstone.then_some("is-tombstone"), cell.fate.map(fate_class), cell.divergent.then_some("is-divergent"))} title={cell.words.clone()}>
            <b>{ &cell.sign }</b><small>{ cell.offset }</small>
        </span>
    }
}

/// The CSS class for a transactional record: a dashed underline while open, a solid one once committed, and struck
/// through if aborted.
fn fate_class(fate: TransactionOutcome) -> &'static str {
    match fate {
        TransactionOutcome::Open => "in-open",
        TransactionOutcome::Committed => "in-committed",
        TransactionOutcome::Aborted => "in-aborted",
    }
}

/// Badges for a replica's leadership and ISR status.
fn role(replica: &ReplicaStrip) -> Html {
    let leader =
        replica.is_leader.then(|| html! { <span class="badge is-leader">{ Glyph::Crown }{ says::LEADER }</span> });
    let sync = match (replica.in_sync, replica.is_leader) {
        (true, true) => Html::default(),
        (true, false) => html! { <span class="badge">{ Glyph::Link }{ says::IN_SYNC }</span> },
        (false, _) if replica.eligible => html! {
            <span class="badge is-warn" title={says::ELIGIBLE_MEANS}>{ Glyph::Link }{ says::ELIGIBLE }</span>
        },
        (false, _) => html! { <span class="badge is-bad">{ Glyph::Broken }{ says::OUT_OF_SYNC }</span> },
    };
    let rest =
        replica.at_rest.then(|| html! { <span class="badge" title={says::AT_REST_MEANS}>{ says::AT_REST }</span> });
    html! { <>{ leader }{ sync }{ rest }</> }
}

fn role_class(replica: &ReplicaStrip) -> &'static str {
    match (replica.is_leader, replica.in_sync) {
        (true, _) => "is-leader",
        (false, true) => "is-follower",
        (false, false) => "is-behind",
    }
}

/// A replica as a compact row.
#[component]
pub fn RowView(props: &ReplicaProps) -> Html {
    let replica = &props.replica;
    let mark = match (replica.is_leader, replica.in_sync) {
        (true, _) => Glyph::Crown,
        (false, true) => Glyph::Link,
        (false, false) => Glyph::Broken,
    };
    html! {
        <li class={classes!("log-row", role_class(replica))} aria-label={says::replica(replica)}>
            { mark }
            <span class="log-row-name">{ format!("{}-{}", replica.topic, replica.partition) }</span>
            <span class="log-row-offsets mono">{ says::offsets_short(replica) }</span>
        </li>
    }
}

/// A summary of a topic's replicas on one broker.
pub fn count_view(count: &TopicCount) -> Html {
    let behind = count.replicas - count.in_sync;
    html! {
        <li class={classes!("log-row", (behind > 0).then_some("is-behind"))}>
            { if behind > 0 { Glyph::Broken } else { Glyph::Link } }
            <span class="log-row-name">{ &count.topic }</span>
            <span class="log-row-offsets">{ says::count(count) }</span>
        </li>
    }
}

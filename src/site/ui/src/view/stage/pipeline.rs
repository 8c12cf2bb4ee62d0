//! Pipeline scenes: from a topic through an application to another topic or an external service.
//!
//! Each effect is labelled with its record's text and offset, and is either drawn or counted, so duplicates and
//! omissions are easy to see.

use super::{
    SceneContext, actor,
    kit::{Look, cell, flag, inspect, name, partition_name, program_places},
    lanes::{board, lane},
    program::{consumer_card, producers, refusal},
};
use crate::{
    messages::msg,
    model::{marks::is_reader, stage::short},
    state::Inspected,
    text::stage as words,
};
use ottla_prose::{ActorRole, Mark, Scene, Term};
use ottla_view::{
    ClientCard, DocumentRow, IndexRow, OrderLedgerCard, OrderLedgerRow, PartitionRow, RecordCell, TopicRow,
};
use yew::prelude::*;

/// An application that consumes a topic and writes elsewhere, as `flow` describes.
fn between(s: &SceneContext<'_>, client: &ClientCard, flow: String) -> Html {
    let state =
        client.producer.as_ref().and_then(|producer| producer.transaction.as_ref()).map(|(_, state)| state.as_str());
    let is_open = state == Some("IN_TRANSACTION");
    let place = format!("{} {}", program_places("reader", client), program_places("writer", client));
    html! {
        <button type="button" key={client.pid} class={classes!("program", "is-reader", "is-between", is_open.then_some("is-open"))} data-pid={client.pid.to_string()}
            data-place={place} onclick={inspect(s, Inspected::Program(client.pid))}>
            <strong>{ flag(s, client) }{ name(client) }<span>{ " " }{ flow }</span></strong>
            if let Some(state) = state { <span class={is_open.then_some("waits")}>{ words::transaction(state) }</span> }
            { refusal(s, client) }
        </button>
    }
}

/// The cards of the actors that consume a topic.
fn cast(s: &SceneContext<'_>, topic: &str) -> Vec<Html> {
    let players = s.cast_of(topic, ActorRole::Consumer);
    players.iter().map(|player| actor::card(s, *player, topic, players.len())).collect()
}

fn lanes_of(s: &SceneContext<'_>, topic: &TopicRow) -> Html {
    board(s, topic, "show-lanes", topic.partitions.iter().map(|row| lane(s, &topic.name, row, false)).collect())
}

/// The scene with two topics and the application between them.
pub fn transactions(s: &SceneContext<'_>) -> Html {
    let topics = s.topics();
    let (Some(from), Some(to)) = (topics.first(), topics.get(1)) else { return super::lanes::draw(s) };
    let reads = s.consumers(&from.name);
    let writes = s.producers(&to.name);
    let program = reads.iter().find(|client| writes.iter().any(|other| other.pid == client.pid)).copied();
    let players = cast(s, &from.name);
    let mut others = s.consumers(&to.name);
    others.retain(|client| Some(client.pid) != program.map(|program| program.pid) && s.is_extra(client));
    html! {
        <div class="parts is-wide"><div class="part chain">
            { producers(s, &from.name, |client| !is_reader(client)) }
            { lanes_of(s, from) }
            <div class="side">
                { for players.iter().cloned() }
                if let Some(client) = program.filter(|client| s.is_extra(client)) {
                    { between(s, client, msg!(diagram_processor, from = from.name, to = to.name)) }
                } else if players.is_empty() {
                    <p class="nobody">{ msg!(diagram_no_processor, from = from.name, to = to.name) }</p>
                }
            </div>
            { lanes_of(s, to) }
            <div class="side readers">{ for cast(s, &to.name) }{ for others.iter().map(|client| consumer_card(s, client, Some(&to.name))) }</div>
            { for topics.iter().skip(2).map(|topic| lanes_of(s, topic)) }
        </div></div>
    }
}

/// The order in a value such as `order=3 amount=10` or `{"id": "order-3", "amount": 10}`.
fn order_id(value: &str) -> Option<&str> {
    let in_json = || value.split_once("\"id\":")?.1.split([',', '}']).next().map(|id| id.trim().trim_matches('"'));
    value.split([' ', ',']).find_map(|word| word.strip_prefix("order=")).or_else(in_json)
}

/// The number of times a record was booked; `None` if it was skipped.
fn bookings(book: &OrderLedgerCard, lane: &str, record: &RecordCell) -> Option<usize> {
    let offsets = || {
        book.entries.iter().filter_map(|entry| entry.record.strip_prefix(lane)?.strip_prefix('@')?.parse::<i64>().ok())
    };
    let times = offsets().filter(|offset| *offset == record.offset).count();
    // A duplicate order may already be booked under the record that first carried it.
    let order = record.value.as_deref().and_then(order_id);
    let is_known = || book.entries.iter().any(|entry| Some(entry.order.as_str()) == order);
    (times > 0 || offsets().all(|offset| offset < record.offset) || is_known()).then_some(times)
}

/// The number of entries and of duplicated orders. They leave out other topics, unless only the latest entries are known.
fn totals(book: &OrderLedgerCard, topic: &str) -> (u64, u64) {
    let is_other = |entry: &OrderLedgerRow| entry.record.rsplit_once('-').is_some_and(|(other, _)| other != topic);
    if book.entries.len() as u64 != book.entry_count || !book.entries.iter().any(is_other) {
        return (book.entry_count, book.repeated);
    }
    let orders: Vec<&str> = book.entries.iter().filter(|entry| !is_other(entry)).map(|entry| &*entry.order).collect();
    let is_second = |(at, order): &(usize, &&str)| orders[..*at].iter().filter(|other| other == order).count() == 1;
    (orders.len() as u64, orders.iter().enumerate().filter(is_second).count() as u64)
}

/// The most entries that are drawn for one record. The last one has the count if there are more.
const MAX_ENTRIES: usize = 3;

/// A record's column in a step that chooses its terms: one tile per ledger entry, so that a duplicate is a second tile.
fn entries(s: &SceneContext<'_>, lane: &str, record: &RecordCell, times: Option<usize>) -> Html {
    let entry = |(number, times): (usize, usize)| {
        let word = match number {
            1 => return cell(s, lane, record, Look::default()),
            MAX_ENTRIES if times > number => msg!(diagram_processed, times),
            _ => msg!(ledger_duplicate).to_owned(),
        };
        cell(s, lane, record, Look { class: classes!("is-repeated"), by: None, word, places: "mark:twice".into() })
    };
    let content = match times {
        None => html! { <span class="nothing is-skipped" data-place="mark:missing">{ msg!(diagram_skipped) }</span> },
        Some(0) => html! { <span class="nothing">{ msg!(ledger_no_entry) }</span> },
        Some(times) => (1..=times.min(MAX_ENTRIES)).map(|number| (number, times)).map(entry).collect(),
    };
    html! { <li class="column">{ content }</li> }
}

/// The bookings for each record of a partition, wrapped over as many rows as needed.
fn booked(s: &SceneContext<'_>, topic: &str, row: &PartitionRow) -> Html {
    let (Some(strip), Some(book)) = (s.leader(topic, row), &*s.picture.book) else { return Html::default() };
    let lane = format!("{topic}-{}", row.partition);
    let earlier = strip.earlier_records;
    let one = |record: &RecordCell| {
        let times = bookings(book, &lane, record);
        if s.is_staged() {
            return entries(s, &lane, record, times);
        }
        let Some(times) = times.filter(|times| *times > 0) else {
            let is_passed = times.is_none();
            return html! { <li class="column"><span class="nothing" data-place={is_passed.then_some("mark:missing")}>{ if is_passed { msg!(diagram_skipped) } else { "" } }</span><small>{ record.offset }</small></li> };
        };
        let look = Look {
            class: classes!((times > 1).then_some("is-repeated")),
            by: None,
            word: msg!(diagram_processed, times),
            places: if times > 1 { "mark:twice".into() } else { String::new() },
        };
        html! { <li class="column">{ cell(s, &lane, record, look) }<small>{ record.offset }</small></li> }
    };
    html! {
        <section key={lane.clone()} class="lane">
            if s.labels(Term::Partitions) { <p class="lane-name"><strong>{ partition_name(row.partition) }</strong></p> }
            <ol class="log is-whole">
                if earlier > 0 {
                    <li class="earlier"><span>{ msg!(diagram_earlier, count = short(earlier)) }</span></li>
                }
                { for strip.cells.iter().map(one) }
            </ol>
        </section>
    }
}

/// The maximum number of documents shown per index.
const MAX_DOCUMENTS: usize = 6;

/// A search index with its newest documents. One that is stored under several IDs is listed once, with their number.
fn index(index: &IndexRow) -> Html {
    let is_first = |(at, document): &(usize, &DocumentRow)| {
        document.times <= 1 || index.newest[..*at].iter().all(|other| other.text != document.text)
    };
    let shown = index.newest.iter().enumerate().filter(is_first).map(|(_, document)| document).take(MAX_DOCUMENTS);
    let earlier = index.documents.saturating_sub(shown.clone().map(|document| u64::from(document.times.max(1))).sum());
    html! {
        <div class="documents" key={index.name.clone()}><h4>{ &index.name }{ " " }<small>{ words::documents(index.documents, index.repeated) }</small></h4>
            <ul>{ for shown.map(|document| html! {
                <li class={(document.times > 1).then_some("is-repeated")} data-place={(document.times > 1).then_some("mark:twice")}><span>{ &document.text }</span>
                    if document.times > 1 { <em>{ format!("{}\u{d7}", document.times) }</em> }
                </li>
            }) }</ul>
            if earlier > 0 { <small>{ msg!(diagram_earlier, count = short(earlier)) }</small> }
        </div>
    }
}

/// The scene with topics, their consumers, and the consumers' effects outside Kafka.
pub fn outside(s: &SceneContext<'_>) -> Html {
    let mut scene: Scene = s.scene.clone();
    scene.marks.push(Mark::Bookmarks);
    let s = &SceneContext { scene: &scene, ..*s };
    let service = |count: String, body: Html, title: &'static str| {
        html! {
            <section class="topic is-outside" data-place="topic:outside" aria-label={title}>
                <h3>{ title }<small>{ msg!(diagram_external) }</small><small>{ count }</small></h3>{ body }
            </section>
        }
    };
    let flow = |from: &str| match s.picture.search.is_some() {
        true => msg!(diagram_processor_search, from),
        false => msg!(diagram_processor_ledger, from),
    };
    let part = |topic: &TopicRow| {
        let programs = s.consumers(&topic.name).into_iter().filter(|client| s.is_extra(client));
        let book = s.picture.book.as_ref().map(|book| {
            let rows = topic.partitions.iter().map(|row| booked(s, &topic.name, row)).collect();
            let never = |row: &PartitionRow| {
                let lane = format!("{}-{}", topic.name, row.partition);
                let cells = s.leader(&topic.name, row).map_or(&[][..], |strip| &strip.cells);
                cells.iter().filter(|record| bookings(book, &lane, record).is_none()).count()
            };
            let never = topic.partitions.iter().map(never).sum();
            let (entries, repeated) = totals(book, &topic.name);
            service(words::ledger_totals(&short(entries), repeated, never), rows, msg!(diagram_ledger))
        });
        html! {
            <div class="part chain" key={topic.name.clone()}>
                { producers(s, &topic.name, |client| !is_reader(client)) }
                { lanes_of(s, topic) }
                <div class="side">{ for cast(s, &topic.name) }{ for programs.map(|client| between(s, client, flow(&topic.name))) }</div>
                { for book }
            </div>
        }
    };
    let found = s
        .picture
        .search
        .as_ref()
        .map(|search| service(String::new(), search.indices.iter().map(index).collect(), msg!(diagram_search)));
    html! { <div class="parts is-wide">{ for s.topics().into_iter().map(part) }{ for found }</div> }
}

#[cfg(test)]
mod tests {
    use super::order_id;

    #[test]
    fn the_order_is_read_from_text_and_from_json() {
        let values = ["order=3 amount=10", r#"{"id": "order-3", "amount": 10}"#, r#"{"amount":1,"id":7}"#, "coffee"];
        assert_eq!(values.map(order_id), [Some("3"), Some("order-3"), Some("7"), None]);
    }
}

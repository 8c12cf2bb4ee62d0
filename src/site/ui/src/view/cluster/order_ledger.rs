//! The card of the external accounting service. Duplicate entries have both an icon and a label.

use crate::{
    shared::Shared,
    text::{cluster, external as words},
    view::kit::Glyph,
};
use ottla_view::{OrderLedgerCard, OrderLedgerRow};
use yew::prelude::*;

/// The accounting service's card; empty if the service is not running.
pub fn book_view(book: &Shared<Option<OrderLedgerCard>>) -> Html {
    let Some(book) = &**book else { return Html::default() };
    html! {
            <article class="card book" aria-label={words::BOOK}>
                <header class="card-head">
                    <h4>{ words::BOOK }</h4>
                    <span class="card-about">{ cluster::process(book.port, book.pid) }</span>
                </header>
                if book.entries.is_empty() {
                    <p class="card-empty">{ words::EMPTY }</p>
                } else {
                    <p class="client-about">
                        { words::sum(book) }
                        if book.repeated > 0 {
                            <span class="badge is-bad">{ Glyph::Warn }{ words::repeated(book) }</span>
                        }
                        if book.ignored > 0 { <span class="badge">{ words::ignored(book) }</span> }
                    </p>
                    <ol class="book-entries mono" tabindex="0" aria-label={words::CAPTION}>
                        { for book.entries.iter().rev().map(entry_html) }
                    </ol>
                }
            </article>
    }
}

fn entry_html(row: &OrderLedgerRow) -> Html {
    let [number, order, customer, amount, record] = words::cells(row);
    let note = words::note(row);
    html! {
        <li key={row.number} class={(!note.is_empty()).then_some("is-bad")}>
            <span class="muted">{ number }</span>
            <b>{ order }</b>
            <span>{ customer }</span>
            <span class="book-amount">{ amount }</span>
            <span class="muted">{ record }</span>
            if !note.is_empty() { <span class="badge is-bad">{ Glyph::Warn }{ note }</span> }
        </li>
    }
}

//! The section for services outside Kafka. It is omitted if none is running.

use super::{order_ledger::book_view, search::search_view};
use crate::{shared::Shared, text::external as words};
use ottla_view::{OrderLedgerCard, SearchCard};
use yew::prelude::*;

/// The cards of the external services that applications write to.
pub fn outside(book: &Shared<Option<OrderLedgerCard>>, search: &Shared<Option<SearchCard>>) -> Html {
    if book.is_none() && search.is_none() {
        return Html::default();
    }
    html! {
        <>
            <h3 class="picture-name">{ words::OUTSIDE }</h3>
            <div class="outside">
                { book_view(book) }
                { search_view(search) }
            </div>
        </>
    }
}

//! The samples that join: `OrderPayments`, `OrderEnrichment` and `CustomerProfiles`.

use super::{Defaults, SampleError, Settings, event_time};
use crate::{
    dsl::{Consumed, JoinType, JoinWindows, Materialized, Produced, Repartitioned, StreamJoined, StreamsBuilder},
    processor::{Exception, Value},
};

const JOIN_TYPES: &[&str] = &["inner", "left", "outer"];

pub(super) const PAYMENTS_DEFAULTS: Defaults =
    &[("join.type", "inner"), ("window.size.seconds", "5"), ("window.grace.seconds", "0"), ("time.source", "value")];
pub(super) const ENRICHMENT_DEFAULTS: Defaults =
    &[("join.type", "inner"), ("table.type", "partitioned"), ("repartition", "false")];

pub(super) fn order_payments(builder: &StreamsBuilder, settings: Settings<'_>) -> Result<(), SampleError> {
    let join = join_type(settings, JOIN_TYPES)?;
    let windows = JoinWindows {
        difference_ms: settings.duration_ms("window.size.seconds")?,
        grace_ms: settings.duration_ms("window.grace.seconds")?,
    };
    let consumed = event_time::consumed(settings)?;
    let orders = builder.stream("orders", consumed.clone());
    let payments = builder.stream("payments", consumed);
    orders.join(&payments, join, joiner, windows, StreamJoined::named("paid")).to("paid-orders", Produced::default());
    Ok(())
}

pub(super) fn order_enrichment(builder: &StreamsBuilder, settings: Settings<'_>) -> Result<(), SampleError> {
    let join = join_type(settings, &["inner", "left"])?;
    let is_global = settings.choice("table.type", &["partitioned", "global"])? == "global";
    let mut orders = builder.stream("orders", Consumed::default());
    if settings.flag("repartition")? {
        orders = orders.repartition(Repartitioned::named("orders"));
    }
    let store = Materialized::named("customers");
    let enriched = if is_global {
        let customers = builder.global_table("customers", Consumed::default(), store);
        orders.join_global(&customers, join, |id, _| Ok(id.clone()), joiner)
    } else {
        orders.join_table(&builder.table("customers", Consumed::default(), store), join, joiner)
    };
    enriched.to("enriched-orders", Produced::default());
    Ok(())
}

pub(super) fn customer_profiles(builder: &StreamsBuilder, settings: Settings<'_>) -> Result<(), SampleError> {
    let join = join_type(settings, JOIN_TYPES)?;
    let customers = builder.table("customers", Consumed::default(), Materialized::named("customers"));
    let addresses = builder.table("addresses", Consumed::default(), Materialized::named("addresses"));
    customers.join(&addresses, join, joiner, Materialized::default()).to_stream().to("profiles", Produced::default());
    Ok(())
}

fn join_type(settings: Settings<'_>, choices: &'static [&'static str]) -> Result<JoinType, SampleError> {
    Ok(match settings.choice("join.type", choices)? {
        "left" => JoinType::Left,
        "outer" => JoinType::Outer,
        _ => JoinType::Inner,
    })
}

fn joiner(left: &Value, right: &Value) -> Result<Value, Exception> {
    Ok(format!("{left} + {right}").into())
}

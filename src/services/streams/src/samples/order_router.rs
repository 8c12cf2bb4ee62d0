//! The sample `OrderRouter`, which uses the stateless operators.

use super::{SampleError, Settings, trim};
use crate::{
    dsl::{Consumed, Produced, StreamsBuilder},
    processor::Value,
};

pub(super) fn define(builder: &StreamsBuilder, _: Settings<'_>) -> Result<(), SampleError> {
    let branches = builder
        .stream("orders", Consumed::default())
        .filter(|_, order| Ok(!order.is_null()))
        .filter_not(|customer, _| Ok(customer.as_str() == Some("test")))
        .peek(|_, order| Ok(format!("order: {order}")))
        .map_values(|_, order| Ok(order.text()?.to_lowercase().into()))
        .flat_map_values(|_, order| Ok(items(order.text()?)))
        .split(Some("items-"));
    let digital = branches.branch(Some("digital"), |_, item| Ok(item.text()?.starts_with("ebook")));
    let physical = branches.default_branch(Some("physical"));

    digital.foreach(|_, item| Ok(format!("download: {item}")));
    physical.map(|customer, item| Ok((item.clone(), customer.clone()))).to("shipments", Produced::default());
    digital
        .merge(&physical)
        .select_key(|_, item| Ok(item.clone()))
        .flat_map(|key, _| Ok(vec![(key.clone(), "1".into()), ("total".into(), "1".into())]))
        .to("sales", Produced::default());
    Ok(())
}

fn items(order: &str) -> Vec<Value> {
    order.split(',').map(trim).filter(|item| !item.is_empty()).map(Value::from).collect()
}

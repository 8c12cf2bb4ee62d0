//! The samples that aggregate without windows: `WordCount`, `CityCount`, `Balances` and `ShoppingCarts`.

use super::{SampleError, Settings, trim};
use crate::{
    dsl::{Consumed, Grouped, KTable, Materialized, Produced, StreamsBuilder},
    processor::{Exception, Serde, Value},
};

pub(super) fn word_count(builder: &StreamsBuilder, _: Settings<'_>) -> Result<(), SampleError> {
    let counts = builder
        .stream("lines", Consumed::default())
        .flat_map_values(|_, line| Ok(words(line.as_str().unwrap_or_default())))
        .group_by(|_, word| Ok(word.clone()), Grouped::default())
        .count(Materialized::named("counts"));
    produce_as_text(&counts, "word-counts");
    Ok(())
}

fn words(line: &str) -> Vec<Value> {
    let is_separator = |c: char| matches!(c, ' ' | '\t'..='\r') || c.is_ascii_punctuation();
    line.to_lowercase().split(is_separator).filter(|word| !word.is_empty()).map(Value::from).collect()
}

pub(super) fn city_count(builder: &StreamsBuilder, settings: Settings<'_>) -> Result<(), SampleError> {
    let counts = if settings.choice("read.as", &["stream", "table"])? == "stream" {
        builder
            .stream("user-cities", Consumed::default())
            .group_by(|_, city| Ok(city.clone()), Grouped::default())
            .count(Materialized::named("counts"))
    } else {
        builder
            .table("user-cities", Consumed::default(), Materialized::named("cities"))
            .group_by(|user, city| Ok((city.clone(), user.clone())), Grouped::default())
            .count(Materialized::named("counts"))
    };
    produce_as_text(&counts, "city-counts");
    Ok(())
}

pub(super) fn balances(builder: &StreamsBuilder, _: Settings<'_>) -> Result<(), SampleError> {
    let amount = Serde::Custom { serialize: |amount| Ok(amount.long()?.to_string().into()), deserialize: parse_amount };
    let totals = builder
        .stream("payments", Consumed::with(Serde::String, amount))
        .group_by_key(Grouped::default())
        .reduce(|total, amount| Ok(total.long()?.wrapping_add(amount.long()?).into()), Materialized::named("totals"));
    produce_as_text(&totals, "balances");
    Ok(())
}

fn parse_amount(bytes: &[u8]) -> Result<Value, Exception> {
    let decode = |byte: &u8| if byte.is_ascii() { char::from(*byte) } else { char::REPLACEMENT_CHARACTER };
    let text: String = bytes.iter().map(decode).collect();
    let text = trim(&text);
    let invalid = |_| Exception::new("java.lang.NumberFormatException", format!("For input string: \"{text}\""));
    text.parse().map(Value::Long).map_err(invalid)
}

pub(super) fn shopping_carts(builder: &StreamsBuilder, _: Settings<'_>) -> Result<(), SampleError> {
    builder
        .stream("cart-items", Consumed::default())
        .group_by_key(Grouped::default())
        .aggregate("".into(), |_, item, cart| Ok(add_item(cart.text()?, item.text()?)), Materialized::named("carts"))
        .to_stream()
        .to("carts", Produced::default());
    Ok(())
}

fn add_item(cart: &str, item: &str) -> Value {
    match (cart, item) {
        (_, "checkout") => Value::Null,
        ("", _) => item.into(),
        _ => format!("{cart},{item}").into(),
    }
}

fn produce_as_text(numbers: &KTable, topic: &str) {
    numbers.to_stream().map_values(|_, number| Ok(number.long()?.to_string().into())).to(topic, Produced::default());
}

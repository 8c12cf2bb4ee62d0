//! The applications that `kafka-run-class.sh` can start: Kafka's two demos, and an equivalent of each Java program in
//! `lessons/streams`.
//!
//! A sample calls the builder in the same order as its Java source, because that order determines the generated names.

mod aggregations;
mod demos;
mod event_time;
mod joins;
mod order_router;
mod settings;
mod surge_pricing;

#[cfg(test)]
mod operators;
#[cfg(test)]
mod tests;

pub use settings::SampleError;

use crate::{dsl::StreamsBuilder, topology::Topology};
use settings::{Settings, trim};
use std::collections::BTreeMap;

/// The properties of an application, by name.
pub type Properties = BTreeMap<String, String>;

const STRING_SERDE: &str = "org.apache.kafka.common.serialization.Serdes$StringSerde";

/// The Java `main` method that starts an application.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Launcher {
    /// The samples' `Launcher`, which takes properties files, `key=value` arguments and `--describe`.
    Sample,
    /// Kafka's `WordCountDemo`, which takes one properties file.
    WordCountDemo,
    /// Kafka's `PipeDemo`, which ignores its arguments.
    PipeDemo,
}

type Define = fn(&StreamsBuilder, Settings<'_>) -> Result<(), SampleError>;
type Defaults = &'static [(&'static str, &'static str)];

/// A Streams application.
#[derive(Debug)]
pub struct Application {
    /// Its fully qualified main class.
    pub class: &'static str,
    /// How it is started.
    pub launcher: Launcher,
    id: &'static str,
    /// The defaults that it adds to those of its launcher.
    defaults: Defaults,
    define: Define,
}

const fn sample(class: &'static str, id: &'static str, defaults: Defaults, define: Define) -> Application {
    Application { class, launcher: Launcher::Sample, id, defaults, define }
}

static APPLICATIONS: [Application; 11] = [
    sample("samples.WordCount", "wordcount", &[], aggregations::word_count),
    sample("samples.OrderRouter", "order-router", &[], order_router::define),
    sample("samples.CityCount", "city-count", &[("read.as", "stream")], aggregations::city_count),
    sample("samples.Balances", "balances", &[], aggregations::balances),
    sample("samples.ShoppingCarts", "shopping-carts", &[], aggregations::shopping_carts),
    sample("samples.SurgePricing", "surge-pricing", surge_pricing::DEFAULTS, surge_pricing::define),
    sample("samples.OrderPayments", "order-payments", joins::PAYMENTS_DEFAULTS, joins::order_payments),
    sample("samples.OrderEnrichment", "order-enrichment", joins::ENRICHMENT_DEFAULTS, joins::order_enrichment),
    sample("samples.CustomerProfiles", "customer-profiles", &[("join.type", "inner")], joins::customer_profiles),
    Application {
        class: "org.apache.kafka.streams.examples.wordcount.WordCountDemo",
        launcher: Launcher::WordCountDemo,
        id: "streams-wordcount",
        defaults: &[("auto.offset.reset", "earliest"), ("statestore.cache.max.bytes", "0")],
        define: demos::word_count,
    },
    Application {
        class: "org.apache.kafka.streams.examples.pipe.PipeDemo",
        launcher: Launcher::PipeDemo,
        id: "streams-pipe",
        defaults: &[("auto.offset.reset", "earliest")],
        define: demos::pipe,
    },
];

/// Returns all applications.
pub fn all() -> &'static [Application] {
    &APPLICATIONS
}

/// Returns the application with this fully qualified main class.
pub fn find(class: &str) -> Option<&'static Application> {
    all().iter().find(|application| application.class == class)
}

impl Application {
    /// Adds the application's defaults to the user's properties.
    pub fn properties(&self, mut given: Properties) -> Properties {
        let mut defaults = vec![
            ("application.id", self.id),
            ("bootstrap.servers", "localhost:9092"),
            ("default.key.serde", STRING_SERDE),
            ("default.value.serde", STRING_SERDE),
        ];
        if self.launcher == Launcher::Sample {
            let settings = Settings(&given);
            defaults.push(("processing.exception.handler.global.enabled", "true"));
            defaults.push(("state.dir", "state"));
            defaults.push(("statestore.cache.max.bytes", "0"));
            if settings.get("processing.guarantee") != "exactly_once_v2" {
                defaults.push(("commit.interval.ms", "1000"));
            }
            if !settings.get("group.protocol").eq_ignore_ascii_case("streams") {
                defaults.push(("session.timeout.ms", "10000"));
            }
        }
        for &(name, value) in defaults.iter().chain(self.defaults) {
            given.entry(name.to_owned()).or_insert_with(|| value.to_owned());
        }
        given
    }

    /// Builds the topology from the result of [`Application::properties`].
    ///
    /// # Errors
    /// One of the sample's own properties is invalid.
    pub fn topology(&self, properties: &Properties) -> Result<Topology, SampleError> {
        let builder = StreamsBuilder::new();
        (self.define)(&builder, Settings(properties))?;
        Ok(builder.build()?)
    }
}

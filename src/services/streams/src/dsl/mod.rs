//! A builder that mirrors the Kafka Streams DSL.
//!
//! Generated names contain a counter. A program gets the same node, store and topic names as its Java equivalent if it
//! calls the same methods in the same order.

mod builder;
mod draft;
mod grouped;
mod options;
mod stream;
mod stream_join;
mod table;

pub use builder::StreamsBuilder;
pub use grouped::{KGroupedStream, KGroupedTable, SessionWindowedKStream};
pub use options::{Consumed, Grouped, JoinType, Materialized, Options, Produced, Repartitioned, StreamJoined};
pub use stream::{BranchedKStream, KStream};
pub use table::{GlobalKTable, KTable};

use crate::processor::{Exception, Value};
pub use crate::{
    processor::Serdes,
    state::{JoinWindows, SessionWindows, TimeWindows},
};

/// An application's function of a key and a value, or of two values.
pub trait Lambda<T>: Fn(&Value, &Value) -> Result<T, Exception> + 'static {}

impl<T, F: Fn(&Value, &Value) -> Result<T, Exception> + 'static> Lambda<T> for F {}

/// An application's function that returns an aggregate. An adder or subtractor receives a key, a value and an aggregate. A
/// session merger receives a key and two aggregates.
pub trait AggregateLambda: Fn(&Value, &Value, &Value) -> Result<Value, Exception> + 'static {}

impl<F: Fn(&Value, &Value, &Value) -> Result<Value, Exception> + 'static> AggregateLambda for F {}

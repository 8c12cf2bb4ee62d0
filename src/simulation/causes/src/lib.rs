//! The causes of lost, repeated, refused and waiting records, with their sentences, lessons and fixes. This is only data: Why?,
//! Your system and the fault tests each find a [`Diagnosis`] in their own evidence.

mod fix;
mod table;

mod messages {
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}

pub use fix::{Change, Client, Fix, Practice, Scope, Value};
pub use table::Diagnosis;

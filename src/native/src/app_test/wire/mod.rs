//! The application's requests: what each means ([`call`]), what they add up to ([`observer`]), and when they reach the brokers
//! ([`gate`]).

mod call;
mod clients;
mod gate;
mod observer;
mod offsets;
mod pace;

pub use call::{Call, Decoder, Member, Protocol};
pub use gate::Gate;
pub use observer::Observer;

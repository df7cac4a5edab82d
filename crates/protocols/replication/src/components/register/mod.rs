//! The client side of a replicated read/write register.
//!
//! A protocol embeds [`Message`] in its own message type and implements [`CarriesRegister`]. It can then use the [`Client`], the
//! properties, the history view and the measures, all of which are derived from [`calls`].

pub(crate) mod calls;
pub(crate) mod cards;
mod client;
mod history;
mod measures;
mod message;
pub(crate) mod operations;
mod order;
mod plan;
pub mod properties;

pub use client::{Client, Setup, narrate};
pub use history::history;
pub use measures::{measures, timeline};
pub use message::{CarriesRegister, Message, Session, Timer, Verb};
pub use order::WriteOrder;

pub use plan::{Load, Plan, Planned, When};

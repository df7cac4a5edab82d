//! One value that several servers keep, as its clients see it: what they ask, what they are told, and what that guarantees.
//!
//! A protocol carries [`Message`] among its own and implements [`Keeps`]. It then has the [`Client`], the properties, the
//! history view and the measured costs, which all read the same [`calls`].

pub mod calls;
pub mod cards;
mod client;
mod history;
mod measures;
mod message;
mod order;
mod plan;
pub mod properties;

pub use client::{Client, Setup, narrate};
pub use history::history;
pub use measures::{measures, timeline};
pub use message::{Keeps, Message, Session, Timer, Verb};
pub use order::WriteOrder;
pub use plan::{Load, Plan, Planned, When};

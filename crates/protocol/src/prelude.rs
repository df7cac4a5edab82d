//! Common imports for protocol code.

pub use super::assumptions::{Assumptions, Clocks};
pub use super::card::{Band, BandKind, Card, Expiry, FieldValue, Icon, LogCell, MessageLabel, literal};
pub use super::definition::{Definition, chosen_terms};
pub use super::parameter::{Choice, Choices, Parameter};
pub use super::protocol::{Argument, ArgumentKind, CustomFault, EventContext, Family, Protocol, Term, term};
pub use super::setting::Settings as _;
pub use super::setting::{DURATION_MAX, Setting, choice, either, mistakes, number, off, on, time, unless, word, wrong};
pub use crate::{settings, terms};
pub use faultline_check::{
    Monitor, MonitorOutput, Outstanding, Property, PropertyKind, PropertySpec, View, always, eventually, sometimes,
    watching,
};
pub use faultline_sim::clock::{LocalTime, WallTime};
pub use faultline_sim::node::{look, process};
pub use faultline_sim::payload::{About, Named, Outcome, Subject, Tone};
pub use faultline_sim::random::Distribution;
pub use faultline_sim::role::{Diskless, Durable, Records, Role, Turn};
pub use faultline_sim::show::*;
pub use faultline_sim::time::{Instant, Span};
pub use faultline_sim::topology::{NodeSpec, Position, Topology, node};
pub use faultline_sim::trace::{NodeId, StepKind};
pub use faultline_sim::world::World;
pub use faultline_text::Text;
pub use faultline_text::say;
pub use serde::Serialize;

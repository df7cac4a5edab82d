//! Values, their types and their order.

mod calendar;
mod collation;
mod datum;
mod decimal;
mod types;

pub(crate) use calendar::DAY;
pub use collation::Collation;
pub(crate) use datum::joined;
pub use datum::{Datum, Opaque, Row};
pub use decimal::Decimal;
pub use types::Type;

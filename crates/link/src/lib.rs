//! The text of every kind of link (`docs/reference/links.md`). No other crate cleans, splits or unpacks one.
//!
//! An [`Address`] names a [`Route`], and has a query. The crate of each page reads that query, through [`Address::read`].
//!
//! | Module | Job |
//! | --- | --- |
//! | `cleaning` | undoes what chats and sites do to a link |
//! | [`migration`] | the keys that stored links have, and what they are called today |
//! | [`packing`] | a file or a name inside a link |
//! | [`parsing`] | parts of a text that know their position, and errors that point at them |

mod address;
mod cleaning;
pub mod migration;
pub mod packing;
pub mod parsing;
mod route;

pub use address::{Address, Pair, Theme, pairs};
pub use cleaning::is_invisible;
pub use route::{Route, VERSION};

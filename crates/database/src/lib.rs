//! Transaction isolation in PostgreSQL and in MySQL's InnoDB (`docs/reference/databases.md`).
//!
//! A [`Database`] executes the [`Statement`]s of concurrent sessions, and reports as [`Event`]s which of them wait and what
//! they return. It has no I/O and no clock. Apart from generated keys, its state has no counter that only grows, so that a
//! model checker recognises a state that it has seen before.
//!
//! A [`Schema`] gives a database its [`Engine`], its default [`Isolation`] level and its [`Table`]s.
//! [`Database::execute`] runs a statement until it ends or waits. A search that tries races inside statements uses
//! [`Database::submit`] and [`Database::advance`] instead. Start reading at `database/scheduler.rs`, and then at
//! `storage.rs`, whose trait both engines implement.
//!
//! | Module | Job |
//! | --- | --- |
//! | `postgres` | a heap of row versions, row locks and serializable snapshot isolation |
//! | `innodb` | versions in the primary key's records, and locks on records and gaps |
//! | `query`, `compound`, `plan` | a [`Query`] on one table, joins and subqueries, and the choice of an index |
//! | `footprint` | what a statement can touch in any run ([`Footprint`]), for partial-order reduction |
//! | [`overview`] | the rows, versions and locks, for a picture |
//! | [`sql`], [`script`] | statements as SQL text, and a run as a script for a real server |
//!
//! The `Database` of the playground's language (`faultline-lang`) and the SQL checker (`faultline-sql`) both run on it.

#[macro_use]
mod encoding;

mod assignment;
mod compound;
mod database;
mod error;
mod expression;
mod footprint;
mod foreign_key;
mod guess;
mod innodb;
pub mod overview;
mod plan;
mod postgres;
mod projection;
mod query;
mod respelling;
mod schema;
pub mod script;
pub mod sql;
mod statement;
mod storage;
mod table;
mod unspecified;
mod value;

pub use assignment::Assignment;
pub use compound::{Block, Compound, JoinOrder, OrderDoubt, Rows, Source, Subquery, SubqueryKind};
pub use database::{CommittedChange, Database, Deadlock, Effects, Event, IndexEntry, Session};
pub use encoding::Encoding;
pub use error::{Cause, Error};
pub use expression::{Aggregate, Arithmetic, Expression, Function, Operator, Scope};
pub use footprint::Footprint;
pub use foreign_key::{ForeignKey, Reference, ReferentialAction};
pub use guess::{Guesses, UNKNOWN_MICROS};
pub use plan::{Doubt, Plan};
pub use projection::{Order, Projection};
pub use query::{Access, Action, Locking, NewRow, OnConflict, Query, RowOrder, Wait};
pub use schema::{Column, Engine, Isolation, PRIMARY, Schema};
pub use statement::{Advisory, Begin, Level, Mode, Output, Statement};
pub use table::{Definition, Index, Initial, Table};
pub use value::{Collation, Datum, Decimal, Opaque, Row, Type};

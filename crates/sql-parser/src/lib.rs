//! Reads a SQL file (`docs/sql.md`). It is a crate of its own, so that the page does not compile the parser.

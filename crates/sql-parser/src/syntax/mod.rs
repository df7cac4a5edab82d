//! A statement's tokens, and the parsing of them with `sqlparser`.

mod cursor;
mod extensions;
mod lexeme;
mod name;
pub(crate) mod screen;

pub(crate) use cursor::Cursor;
pub(crate) use extensions::{Extensions, LockingClause};
pub(crate) use lexeme::{LAST_INSERT_ID, Lexeme, Lexemes, ROW_COUNT, lex, string_literal};
pub(crate) use name::{Name, Noun};

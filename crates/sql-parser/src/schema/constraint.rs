//! Keys, indexes, checks and foreign keys, as they are declared.

use faultline_database::{Engine, ReferentialAction};
use sqlparser::ast::Expr;

use crate::refusal::{At, Result, Unsupported};
use crate::syntax::{Cursor, Lexemes, Name};

pub(super) struct Constraint {
    pub name: Option<Name>,
    pub line: u32,
    pub rule: Rule,
}

pub(super) enum Rule {
    Key(Key),
    Check(Box<Expr>),
    Foreign(Foreign),
}

pub(super) struct Key {
    pub strength: Strength,
    pub columns: Vec<Name>,
    pub predicate: Option<Box<Expr>>,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Strength {
    Primary,
    Unique,
    Plain,
}

pub(super) struct Foreign {
    pub columns: Vec<Name>,
    pub parent: Name,
    /// `None` means the primary key.
    pub parent_columns: Option<Vec<Name>>,
    pub on_delete: ReferentialAction,
    pub on_update: ReferentialAction,
    pub is_deferred: bool,
}

impl Key {
    pub fn new(strength: Strength, columns: Vec<Name>) -> Key {
        Key { strength, columns, predicate: None }
    }

    /// Reads the list of columns and the options around it.
    pub fn read(cursor: &mut Cursor, strength: Strength, dialect: Engine) -> Result<Key> {
        index_options(cursor, dialect)?;
        let columns = cursor.list(|cursor| {
            cursor.refuse("(", Unsupported::Index)?;
            let name = cursor.name()?;
            cursor.eat("ASC");
            cursor.eat("NULLS LAST");
            if cursor.sees(",|)") { Ok(name) } else { Err(Unsupported::Index.at(name.line)) }
        })?;
        index_options(cursor, dialect)?;
        Ok(Key::new(strength, columns))
    }
}

pub(super) fn index_options(cursor: &mut Cursor, dialect: Engine) -> Result<()> {
    // InnoDB builds a B-tree for USING HASH too.
    let methods = if dialect == Engine::InnoDb { "USING BTREE|USING HASH" } else { "USING BTREE" };
    loop {
        if cursor.eat("COMMENT|KEY_BLOCK_SIZE|TABLESPACE") {
            cursor.value()?;
        } else if cursor.eat("WITH") {
            storage_parameters(cursor)?;
        } else if !cursor.eat(methods) && !cursor.eat("VISIBLE|NULLS DISTINCT|NOT DEFERRABLE|INITIALLY IMMEDIATE") {
            cursor.refuse("DEFERRABLE|INITIALLY", Unsupported::Deferred)?;
            return cursor.refuse("USING|INVISIBLE|INCLUDE", Unsupported::Index);
        }
    }
}

/// Skips `(fillfactor = 70, …)`.
pub(super) fn storage_parameters(cursor: &mut Cursor) -> Result<()> {
    cursor.list(|cursor| cursor.until(",").map(drop)).map(drop)
}

/// Reads `CONSTRAINT name`, if that follows.
pub(super) fn name(cursor: &mut Cursor) -> Result<Option<Name>> {
    (cursor.eat("CONSTRAINT") && !cursor.sees("PRIMARY|UNIQUE|FOREIGN|CHECK")).then(|| cursor.name()).transpose()
}

/// Reads an element of a table's definition, unless it is a column.
pub(super) fn read(cursor: &mut Cursor, dialect: Engine) -> Result<Option<Constraint>> {
    let line = cursor.line();
    let mut name = name(cursor)?;
    let index_name = |cursor: &mut Cursor| (!cursor.sees("(|USING|NULLS")).then(|| cursor.name()).transpose();
    cursor.refuse("FULLTEXT|SPATIAL|EXCLUDE USING|EXCLUDE (", Unsupported::Index)?;

    let keys = [
        ("PRIMARY KEY", Strength::Primary),
        ("UNIQUE KEY|UNIQUE INDEX|UNIQUE", Strength::Unique),
        ("KEY|INDEX", Strength::Plain),
    ];
    let rule = if !is_column_named_key(cursor)
        && let Some(strength) = cursor.choose(&keys)
    {
        name = index_name(cursor)?.or(name);
        Rule::Key(Key::read(cursor, strength, dialect)?)
    } else if cursor.eat("FOREIGN KEY") {
        name = name.or(index_name(cursor)?);
        let columns = cursor.list(Cursor::name)?;
        Rule::Foreign(references(cursor, columns)?)
    } else if cursor.eat("CHECK") {
        Rule::Check(cursor.parenthesised()?.into())
    } else {
        return if name.is_none() { Ok(None) } else { Err(cursor.unexpected()) };
    };
    Ok(Some(Constraint { name, line, rule }))
}

/// PostgreSQL reserves neither `key` nor `index`: `key varchar(20)` is a column, and `KEY name (id)` an index.
fn is_column_named_key(cursor: &Cursor) -> bool {
    let [first, second, rest @ ..] = cursor.rest() else { return false };
    let has_columns =
        rest.begin("USING") || rest.begin("(") && rest.get(1).is_some_and(|it| it.word().is_some() || it.is("("));
    first.is_any("KEY|INDEX") && !second.is_any("(|USING") && !has_columns
}

pub(super) fn references(cursor: &mut Cursor, columns: Vec<Name>) -> Result<Foreign> {
    use ReferentialAction::{Cascade, NoAction, Restrict, SetNull};

    cursor.expect("REFERENCES")?;
    let parent = cursor.name()?;
    let parent_columns = cursor.sees("(").then(|| cursor.list(Cursor::name)).transpose()?;
    cursor.eat(if columns.len() == 1 { "MATCH SIMPLE|MATCH FULL" } else { "MATCH SIMPLE" });

    let mut key =
        Foreign { columns, parent, parent_columns, on_delete: NoAction, on_update: NoAction, is_deferred: false };
    let actions = [("NO ACTION", NoAction), ("RESTRICT", Restrict), ("CASCADE", Cascade), ("SET NULL", SetNull)];
    loop {
        if cursor.eat("ON DELETE") {
            key.on_delete = cursor.choose(&actions).ok_or_else(|| cursor.unexpected())?;
        } else if cursor.eat("ON UPDATE") {
            key.on_update = cursor.choose(&actions).ok_or_else(|| cursor.unexpected())?;
        } else if cursor.eat("INITIALLY DEFERRED") {
            key.is_deferred = true;
        } else if !cursor.eat("NOT DEFERRABLE|DEFERRABLE|INITIALLY IMMEDIATE|NOT VALID") {
            return Ok(key);
        }
    }
}

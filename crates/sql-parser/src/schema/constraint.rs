//! Keys, indexes, checks and foreign keys, as they are declared.

use faultline_database::{Engine, ReferentialAction};
use sqlparser::ast::Expr;

use crate::refusal::{Result, Unsupported};
use crate::syntax::{Cursor, Lexeme, Lexemes, Name};

pub(super) struct Constraint {
    pub name: Option<Name>,
    pub line: u32,
    pub rule: Rule,
}

pub(super) enum Rule {
    Key(Key),
    /// With the words in its condition.
    Check(Box<Expr>, Vec<Name>),
    Foreign(Foreign),
}

pub(super) struct Key {
    pub strength: Strength,
    pub columns: Vec<Name>,
    pub predicate: Option<Box<Expr>>,
    /// Whether it is a visible, ascending B-tree on whole columns. If not, `columns` has every word of its definition.
    pub is_modelled: bool,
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
        Key { strength, columns, predicate: None, is_modelled: true }
    }

    /// Reads the list of columns and the options around it.
    pub fn read(cursor: &mut Cursor, strength: Strength, dialect: Engine) -> Result<Key> {
        let mut is_modelled = index_options(cursor, dialect)?;
        let parts = cursor.list(|cursor| Ok(cursor.until(",")?.rest()))?;
        is_modelled &= index_options(cursor, dialect)?;

        is_modelled &= parts.iter().all(|part| is_plain_part(part));
        let columns = if is_modelled {
            parts.iter().map(|part| Cursor::new(part, dialect).name()).collect::<Result<_>>()?
        } else {
            parts.into_iter().flat_map(words).collect()
        };
        Ok(Key { is_modelled, ..Key::new(strength, columns) })
    }
}

/// Whether a part of a key is a whole column, in the default order.
fn is_plain_part(part: &[Lexeme]) -> bool {
    let options = part.get(1..).unwrap_or_default();
    options.is_empty() || options.prefix("ASC NULLS LAST|ASC|NULLS LAST") == Some(options.len())
}

fn words(lexemes: &[Lexeme]) -> Vec<Name> {
    lexemes.iter().filter_map(|lexeme| Some(Name { text: lexeme.word()?.to_owned(), line: lexeme.line })).collect()
}

/// Reads what follows `CHECK`.
pub(super) fn check(cursor: &mut Cursor) -> Result<Rule> {
    let before = cursor.rest();
    let condition = cursor.parenthesised()?;
    Ok(Rule::Check(condition.into(), words(&before[..before.len() - cursor.rest().len()])))
}

/// Returns whether they leave the index an ordinary, visible B-tree.
pub(super) fn index_options(cursor: &mut Cursor, dialect: Engine) -> Result<bool> {
    // InnoDB builds a B-tree for USING HASH too.
    let methods = if dialect == Engine::InnoDb { "USING BTREE|USING HASH" } else { "USING BTREE" };
    let mut is_modelled = true;
    loop {
        if cursor.eat("COMMENT|KEY_BLOCK_SIZE|TABLESPACE|WITH PARSER") {
            cursor.value()?;
        } else if cursor.eat("WITH|INCLUDE") {
            storage_parameters(cursor)?;
        } else if cursor.eat(methods) || cursor.eat("VISIBLE|NULLS DISTINCT|NOT DEFERRABLE|INITIALLY IMMEDIATE") {
            continue;
        } else if cursor.eat("USING") {
            is_modelled = cursor.value().map(|_| false)?;
        } else if cursor.eat("INVISIBLE|DEFERRABLE|INITIALLY DEFERRED|NULLS NOT DISTINCT") {
            is_modelled = false;
        } else {
            return Ok(is_modelled);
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
    cursor.refuse("EXCLUDE USING|EXCLUDE (", Unsupported::Index)?;
    let is_column = is_column_named_key(cursor);
    let is_special = !is_column && cursor.eat("FULLTEXT|SPATIAL");

    let keys = [
        ("PRIMARY KEY", Strength::Primary),
        ("UNIQUE KEY|UNIQUE INDEX|UNIQUE", Strength::Unique),
        ("KEY|INDEX", Strength::Plain),
    ];
    let strength = if is_column { None } else { cursor.choose(&keys) };
    let rule = if let Some(strength) = strength.or(is_special.then_some(Strength::Plain)) {
        name = index_name(cursor)?.or(name);
        let key = Key::read(cursor, strength, dialect)?;
        Rule::Key(Key { is_modelled: key.is_modelled && !is_special, ..key })
    } else if cursor.eat("FOREIGN KEY") {
        name = name.or(index_name(cursor)?);
        let columns = cursor.list(Cursor::name)?;
        Rule::Foreign(references(cursor, columns)?)
    } else if cursor.eat("CHECK") {
        check(cursor)?
    } else {
        return if name.is_none() { Ok(None) } else { Err(cursor.unexpected()) };
    };
    Ok(Some(Constraint { name, line, rule }))
}

/// PostgreSQL does not reserve the words that begin MySQL's indexes: `key varchar(20)` is a column, and `KEY name (id)` an index.
fn is_column_named_key(cursor: &Cursor) -> bool {
    let [first, second, rest @ ..] = cursor.rest() else { return false };
    let has_columns =
        rest.begin("USING") || rest.begin("(") && rest.get(1).is_some_and(|it| it.word().is_some() || it.is("("));
    first.is_any("KEY|INDEX|FULLTEXT|SPATIAL") && !second.is_any("(|USING|KEY|INDEX") && !has_columns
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

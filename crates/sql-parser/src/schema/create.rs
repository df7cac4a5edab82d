//! `CREATE` statements.

use faultline_database::{Engine, Type};
use faultline_sql::answer::Note;
use faultline_text::Text;
use sqlparser::parser::Parser;

use super::constraint::{self, Constraint, Key, Rule, Strength};
use super::{Draft, Sequence, TableDraft, types};
use crate::limits;
use crate::refusal::{At, Result, Unsupported};
use crate::syntax::{Cursor, Lexemes, screen};

/// Table options that affect neither locks nor results.
const PHYSICAL_OPTIONS: &str = "COMMENT|ROW_FORMAT|KEY_BLOCK_SIZE|STATS_PERSISTENT|STATS_AUTO_RECALC|STATS_SAMPLE_PAGES|\
    AVG_ROW_LENGTH|MAX_ROWS|MIN_ROWS|PACK_KEYS|CHECKSUM|DELAY_KEY_WRITE|COMPRESSION|ENCRYPTION|TABLESPACE|ALGORITHM|LOCK";

/// PostgreSQL's indexes for patterns, documents and the like. Django adds one beside every index on text.
const SEARCH_INDEXES: &str = "USING gin|USING gist|USING spgist|USING brin|varchar_pattern_ops|text_pattern_ops";

impl Draft {
    pub fn create(&mut self, cursor: &mut Cursor) -> Result<()> {
        cursor.refuse("CREATE TEMPORARY|CREATE TEMP", Unsupported::Storage)?;

        if cursor.eat("CREATE TABLE|CREATE UNLOGGED TABLE") {
            self.create_table(cursor)?;
        } else if let Some(strength) =
            cursor.choose(&[("CREATE UNIQUE INDEX", Strength::Unique), ("CREATE INDEX", Strength::Plain)])
        {
            self.create_index(cursor, strength, true)?;
        } else if cursor.eat("CREATE FULLTEXT INDEX|CREATE SPATIAL INDEX") {
            self.create_index(cursor, Strength::Plain, false)?;
        } else if cursor.eat("CREATE SEQUENCE IF NOT EXISTS|CREATE SEQUENCE") {
            let mut sequence = Sequence::new(cursor.name()?.text);
            sequence.read_options(cursor)?;
            self.sequences.push(sequence);
        } else if cursor.eat("CREATE TYPE") {
            let name = cursor.name()?;
            cursor.expect("AS ENUM")?;
            let labels = cursor.list(|cursor| cursor.read(|lexeme| lexeme.string().map(Into::into)))?;
            self.types.enums.push((name.text, Type::Enum(labels.into())));
        } else {
            return Err(screen::unknown_statement(cursor.rest()));
        }
        cursor.finish()
    }

    /// Only a database's collation matters.
    pub(crate) fn create_database(&mut self, cursor: &mut Cursor) -> Result<()> {
        while !cursor.rest().is_empty() {
            if !types::read_collation(cursor, &mut self.collation)? {
                cursor.read(Some)?;
            }
        }
        Ok(())
    }

    fn create_table(&mut self, cursor: &mut Cursor) -> Result<()> {
        cursor.eat("IF NOT EXISTS");
        let name = cursor.name()?;
        if self.position(&name.text).is_some() {
            return Err(name.repeated());
        }
        cursor.refuse("PARTITION OF", Unsupported::Storage)?;

        let table = self.tables.len();
        limits::enforce(table + 1, limits::TABLES, "tables", "表数量")?;
        self.tables.push(TableDraft {
            name,
            columns: Vec::new(),
            constraints: Vec::new(),
            built_with: 0,
            collation: None,
            next_key: None,
            may_have_rows: false,
        });
        cursor.list(|cursor| self.element(cursor, table))?;
        self.tables[table].built_with = self.tables[table].constraints.len();
        while self.table_option(cursor, table)? {
            cursor.eat(",");
        }
        Ok(())
    }

    /// Adds a column or a constraint.
    pub(super) fn element(&mut self, cursor: &mut Cursor, table: usize) -> Result<()> {
        if let Some(constraint) = constraint::read(cursor, self.types.dialect)? {
            self.tables[table].constraints.push(constraint);
            return Ok(());
        }

        let column = self.column(cursor, table)?;
        let table = &mut self.tables[table];
        if table.may_have_rows {
            return Err(Unsupported::Alteration.at(column.name.line));
        }
        if table.columns.iter().any(|other| column.name.is(&other.name.text)) {
            return Err(column.name.repeated());
        }
        table.columns.push(column);
        limits::enforce(table.columns.len(), limits::COLUMNS, "columns in a table", "单表列数")
    }

    pub(super) fn table_option(&mut self, cursor: &mut Cursor, table: usize) -> Result<bool> {
        let table = &mut self.tables[table];
        let line = cursor.line();
        cursor.refuse("PARTITION|INHERITS", Unsupported::Storage)?;
        cursor.eat("DEFAULT");

        if cursor.eat("ENGINE") {
            if !cursor.value()?.eq_ignore_ascii_case("InnoDB") {
                return Err(Unsupported::Storage.at(line));
            }
        } else if cursor.eat("AUTO_INCREMENT") {
            table.next_key = Some(cursor.integer()?.max(1));
        } else if cursor.eat(PHYSICAL_OPTIONS) {
            cursor.value()?;
        } else if cursor.eat("WITH") {
            constraint::storage_parameters(cursor)?;
        } else {
            return types::read_collation(cursor, &mut table.collation);
        }
        Ok(true)
    }

    fn create_index(&mut self, cursor: &mut Cursor, strength: Strength, is_b_tree: bool) -> Result<()> {
        let line = cursor.line();
        cursor.eat("CONCURRENTLY");
        cursor.eat("IF NOT EXISTS");
        let name = (!cursor.sees("ON")).then(|| cursor.name()).transpose()?;
        let is_b_tree = constraint::index_options(cursor, self.types.dialect)? && is_b_tree;
        cursor.expect("ON ONLY|ON")?;
        let table = self.find(&cursor.name()?)?;

        if self.types.engine == Engine::Postgres && strength == Strength::Plain && cursor.rest().include(SEARCH_INDEXES)
        {
            let text = Text::new(
                "This index is left out: it enforces nothing, and no statement is assumed to use it.",
                "已略去这个索引：它不是约束，且假定没有语句使用它。",
            );
            self.notes.push(Note::new(Some(line), text));
            // A missing semicolon must not hide the next statement.
            return cursor.until("CREATE|ALTER|INSERT|UPDATE|DELETE|SET").map(drop);
        }

        let mut key = Key::read(cursor, strength, self.types.dialect)?;
        key.is_modelled &= is_b_tree;
        if cursor.eat("WHERE") {
            key.predicate = Some(cursor.parse(Parser::parse_expr)?.into());
        }
        self.tables[table].constraints.push(Constraint { name, line, rule: Rule::Key(key) });
        Ok(())
    }
}

//! `ALTER TABLE` and `DROP`, as dumps and migrations use them.

use super::Draft;
use super::column::Origin;
use super::constraint::{self, Rule};
use crate::refusal::{At, Result, Unsupported};
use crate::syntax::{Cursor, Lexeme, Lexemes, Name, Noun};

impl Draft {
    /// Whether a statement only removes what does not exist yet, as at the start of a dump.
    pub(crate) fn is_cleanup(&self, statement: &[Lexeme]) -> bool {
        if statement.begin("DROP INDEX|DROP DATABASE|DROP SCHEMA|ALTER TABLE") {
            return self.tables.is_empty() && statement.include("DROP");
        }
        statement.begin("DROP") && !statement.iter().filter_map(Lexeme::word).any(|word| self.position(word).is_some())
    }

    /// Reads what follows `ALTER TABLE`. Returns the table's next key, if the statement sets it.
    pub(crate) fn alter(&mut self, cursor: &mut Cursor) -> Result<Option<(usize, i64)>> {
        cursor.eat("IF EXISTS");
        cursor.eat("ONLY");
        let table = self.find(&cursor.name()?)?;

        let rebuilds = cursor.rest().include("PRIMARY KEY|FOREIGN KEY|MODIFY|ENGINE");
        let mut next_key = None;
        loop {
            if cursor.eat("AUTO_INCREMENT") {
                next_key = Some((table, cursor.integer()?));
            } else {
                self.alteration(cursor, table)?;
            }
            if rebuilds {
                self.tables[table].built_with = self.tables[table].constraints.len();
            }
            if !cursor.eat(",") {
                return cursor.finish().map(|()| next_key);
            }
        }
    }

    fn alteration(&mut self, cursor: &mut Cursor, table: usize) -> Result<()> {
        let refusal = Unsupported::Alteration.at(cursor.line());
        if cursor.eat("ADD COLUMN|ADD") {
            self.element(cursor, table)
        } else if cursor.eat("MODIFY COLUMN|MODIFY") {
            let column = self.column(cursor, table)?;
            let table = &mut self.tables[table];
            let position = table.find(&column.name)?;
            // phpMyAdmin adds AUTO_INCREMENT after the rows.
            if table.may_have_rows && !matches!(column.origin, Origin::Sequence(_)) {
                return Err(refusal);
            }
            table.columns[position] = column;
            Ok(())
        } else if cursor.eat("ALTER COLUMN|ALTER") {
            self.alter_column(cursor, table)
        } else if cursor.eat("DROP INDEX|DROP KEY") {
            self.drop_index(table, &cursor.name()?)
        } else if cursor.sees("COMMENT|ENGINE|ALGORITHM|LOCK") {
            self.table_option(cursor, table).map(drop)
        } else if cursor.eat("SET") {
            constraint::storage_parameters(cursor)
        } else {
            cursor.expect("REPLICA IDENTITY FULL|DISABLE KEYS|ENABLE KEYS").map_err(|_| refusal)
        }
    }

    fn alter_column(&mut self, cursor: &mut Cursor, table: usize) -> Result<()> {
        let name = cursor.name()?;
        let position = self.tables[table].find(&name)?;
        if let Some(is_nullable) = cursor.choose(&[("SET NOT NULL", false), ("DROP NOT NULL", true)]) {
            self.tables[table].columns[position].is_nullable = is_nullable;
            return Ok(());
        }

        cursor.eat("SET|ADD");
        let origin = self.origin(cursor, table, &name)?.filter(|_| !self.tables[table].may_have_rows);
        self.tables[table].columns[position].origin = origin.ok_or_else(|| Unsupported::Alteration.at(name.line))?;
        Ok(())
    }

    fn drop_index(&mut self, table: usize, name: &Name) -> Result<()> {
        let table = &mut self.tables[table];
        let names = table.constraints.iter().map(|constraint| match (&constraint.name, &constraint.rule) {
            (Some(name), Rule::Key(_)) => &*name.text,
            _ => "",
        });
        let position = name.find(Noun::Index, names)?;
        table.constraints.remove(position);
        table.built_with -= usize::from(position < table.built_with);
        Ok(())
    }
}

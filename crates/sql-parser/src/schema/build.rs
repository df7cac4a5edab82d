//! Resolves the collected definitions, and adds the keys and names that an engine creates implicitly.

use std::cell::Cell;
use std::collections::BTreeSet;

use faultline_database::{
    Collation, Column, Datum, Definition, Engine, Expression, ForeignKey, Index, Initial, Operator, PRIMARY, Reference,
    Schema, Table, Type,
};
use faultline_sql::Error;
use faultline_sql::answer::Note;
use faultline_text::{Text, say};

use super::column::{ColumnDraft, Origin};
use super::constraint::{Constraint, Foreign, Key, Rule, Strength};
use super::omission::Role;
use super::{Catalog, Class, Draft, TableDraft, Traits};
use crate::limits;
use crate::refusal::{At, Result, Unsupported, foreign, invalid};
use crate::resolve::{Place, Resolver, is_random_uuid};
use crate::syntax::Name;
use crate::variables::Variables;

impl Draft {
    /// `used` has the words of the sessions and the assertions, in lower case.
    pub fn build(mut self, used: &BTreeSet<String>, notes: &mut Vec<Note>) -> Result<Catalog> {
        let engine = self.types.engine;
        let schema =
            Schema { engine, isolation: engine.default_isolation(), tables: Vec::new(), foreign_keys: Vec::new() };
        let mut catalog = Catalog {
            schema,
            types: self.types.clone(),
            clock: self.clock,
            traits: Vec::new(),
            omissions: Vec::new(),
            omitted_indexes: Vec::new(),
            uuids: Cell::new(1),
        };

        for (position, draft) in self.tables.iter().enumerate() {
            self.add_table(&mut catalog, draft)?;
            catalog.add_expressions(position, draft, used)?;
            catalog.add_indexes(position, draft).map_err(|error| error.at(draft.name.line))?;
        }

        // PostgreSQL checks foreign keys in the order of their creation.
        let mut keys = Vec::new();
        for (table, draft) in self.tables.iter().enumerate() {
            for constraint in &draft.constraints {
                if let Rule::Foreign(key) = &constraint.rule {
                    keys.push((table, constraint, key));
                }
            }
        }
        keys.sort_by_key(|(_, constraint, _)| constraint.line);
        for (table, constraint, key) in keys {
            catalog.add_foreign_key(table, constraint, key, notes).map_err(|error| error.at(constraint.line))?;
        }

        notes.append(&mut self.notes);
        if let Some(column) =
            self.tables.iter().flat_map(|table| &table.columns).find(|it| it.class == Class::Approximate)
        {
            let text = Text::new("Floating-point columns are treated as exact decimals.", "浮点列按精确的小数处理。");
            notes.push(Note::new(Some(column.name.line), text));
        }
        Ok(catalog)
    }

    fn add_table(&self, catalog: &mut Catalog, draft: &TableDraft) -> Result<()> {
        if draft.columns.is_empty() {
            return Err(
                invalid("This table has no columns. Add one.", "这张表没有列。请至少添加一列。").at(draft.name.line)
            );
        }

        let mut table = Table::new(&draft.name.text);
        let mut traits: Vec<Traits> = Vec::new();
        for column in &draft.columns {
            let mut definition = self.definition(draft, column);
            let sequence = if let Origin::Sequence(sequence) = &column.origin { Some(sequence.clone()) } else { None };
            if let Some(sequence) = &sequence {
                let is_shared = catalog.owner(&Name { text: sequence.name.clone(), line: column.name.line }).is_some();
                if is_shared || traits.iter().any(|other| other.sequence.is_some()) {
                    return Err(Unsupported::Sequence.at(column.name.line));
                }
                definition.initial = Initial::Generated;
                definition.is_nullable = false;
                table.next_key = draft.next_key.unwrap_or(sequence.start);
            }
            if column.is_unsigned && matches!(column.kind, Type::Decimal(_)) {
                let check = Expression::test(definition.column(), Operator::GreaterOrEqual, Datum::Int(0));
                table.checks.push((format!("{} UNSIGNED", definition.name), check));
            }
            table.columns.push(definition);

            let type_error = column.type_error.clone().or_else(|| self.collation_of(draft, column)?.err());
            let class = if type_error.is_some() { Class::Opaque } else { column.class };
            let is_random = self.types.engine == Engine::Postgres
                && matches!(&column.origin, Origin::Default(value) if is_random_uuid(value));
            traits.push(Traits { class, default_error: None, type_error, is_random, sequence });
        }

        catalog.schema.tables.push(table);
        catalog.traits.push(traits);
        Ok(())
    }

    fn definition(&self, table: &TableDraft, column: &ColumnDraft) -> Definition {
        let mut definition = Definition::new(&column.name.text, column.kind.clone());
        definition.is_nullable = column.is_nullable && !table.has_in_primary_key(&column.name);
        let has_fraction = matches!(column.kind, Type::Timestamp { precision: 1.. });
        definition.on_update = column.is_stamped_on_update.then(|| self.clock.now(Place::Session, has_fraction));

        if let Type::Text { collation, .. } = &mut definition.kind
            && let Some(Ok(own)) = self.collation_of(table, column)
        {
            *collation = own;
        }
        definition
    }

    /// After a translation, comparisons follow the engine's default.
    fn collation_of(&self, table: &TableDraft, column: &ColumnDraft) -> Option<Result<Collation>> {
        if column.class != Class::Characters || self.types.engine != self.types.dialect {
            return None;
        }
        column.collation.as_ref().or(table.collation.as_ref()).or(self.collation.as_ref()).cloned()
    }
}

impl Catalog {
    fn resolve<T>(&self, table: usize, line: u32, resolve: impl FnOnce(&mut Resolver) -> Result<T>) -> Result<T> {
        let mut variables = Variables::default();
        let mut resolver = Resolver::new(self, &mut variables, Place::Schema);
        resolver.enter(table, None);
        resolve(&mut resolver).map_err(|error| error.at(line))
    }

    fn add_expressions(&mut self, table: usize, draft: &TableDraft, used: &BTreeSet<String>) -> Result<()> {
        for (position, column) in draft.columns.iter().enumerate() {
            let line = column.name.line;
            let initial = match &column.origin {
                Origin::Null | Origin::Sequence(_) => continue,
                Origin::Computed(value) => self.resolve(table, line, |it| it.scalar(value)).map(Initial::Computed),
                Origin::Default(_) if self.traits[table][position].is_random => continue,
                Origin::Default(value) => {
                    self.resolve(table, line, |it| it.initial(table, position, value)).map(Initial::Default)
                }
            };

            let is_inert = !used.contains(&column.name.text.to_lowercase()) && !draft.constrains(&column.name);
            let definition = &mut self.schema.tables[table].columns[position];
            match (initial, &column.origin) {
                (Ok(initial), _) => definition.initial = initial,
                // Nothing depends on its value, so it may as well be null.
                (Err(_), _) if is_inert => definition.is_nullable = true,
                (Err(error), Origin::Default(_)) => self.traits[table][position].default_error = Some(error),
                (Err(error), _) => return Err(error),
            }
        }

        for constraint in &draft.constraints {
            let Rule::Check(condition, words) = &constraint.rule else { continue };
            let condition = match self.resolve(table, constraint.line, |it| it.scalar(condition)) {
                Ok(condition) => condition,
                Err(error) => {
                    self.omit(table, words, Role::Constraint, error);
                    continue;
                }
            };
            let table = &mut self.schema.tables[table];
            let name = constraint.name_or(|| format!("{}_chk_{}", table.name, table.checks.len() + 1));
            table.checks.push((name, condition));
        }
        Ok(())
    }

    fn add_indexes(&mut self, position: usize, draft: &TableDraft) -> Result<()> {
        let is_mysql = self.schema.engine == Engine::InnoDb;
        let mut primary = None;
        let mut indexes: Vec<Index> = Vec::new();
        let mut sorted = 0;
        for (number, constraint) in draft.constraints.iter().enumerate() {
            let key = match &constraint.rule {
                Rule::Key(key) => key,
                Rule::Foreign(key) if is_mysql && !draft.has_index_on(&key.columns) => {
                    &Key::new(Strength::Plain, key.columns.clone())
                }
                Rule::Foreign(_) | Rule::Check(..) => continue,
            };
            if let Some(error) = self.unmodelled(position, constraint, key)? {
                let role = match key.strength {
                    Strength::Primary => Role::PrimaryKey,
                    Strength::Unique => Role::UniqueIndex,
                    Strength::Plain => Role::Index,
                };
                if let Some(name) = constraint.name.as_ref().or(key.columns.first()) {
                    self.omitted_indexes.push((format!("{}.{}", draft.name.text, name.text), error.text()));
                }
                self.omit(position, &key.columns, role, error);
                continue;
            }

            let index = self.resolve_index(position, constraint, key, &indexes)?;
            if key.strength == Strength::Primary {
                if primary.replace(index).is_some() {
                    return Err(Name { text: "PRIMARY KEY".to_owned(), line: constraint.line }.repeated());
                }
            } else if matches!(constraint.rule, Rule::Key(_))
                || !indexes.iter().any(|it| it.columns.starts_with(&index.columns))
            {
                indexes.push(index);
                sorted += usize::from(number < draft.built_with);
                limits::enforce(indexes.len(), limits::INDEXES, "secondary indexes on a table", "单表二级索引数量")?;
            }
        }

        let table = &mut self.schema.tables[position];
        if is_mysql {
            arrange_for_innodb(table, &mut primary, &mut indexes, sorted);
        }
        if let Some(primary) = primary {
            table.set_primary_key(&primary.name, primary.columns);
        }
        for index in indexes {
            table.append_index(index);
        }
        Ok(())
    }

    /// Why the model cannot have an index. A mistake in its definition is an error.
    fn unmodelled(&self, table: usize, constraint: &Constraint, key: &Key) -> Result<Option<Error>> {
        if !key.is_modelled {
            return Ok(Some(Unsupported::Index.at(constraint.line)));
        }
        for name in &key.columns {
            self.column(table, name)?;
        }

        if let Some(error) = key.columns.iter().find_map(|name| self.comparable(table, name).err()) {
            return Ok(Some(error));
        }
        if key.strength == Strength::Plain
            && let Some(predicate) = &key.predicate
        {
            return Ok(self.resolve(table, constraint.line, |it| it.scalar(predicate)).err());
        }
        Ok(None)
    }

    fn resolve_index(&self, table: usize, constraint: &Constraint, key: &Key, earlier: &[Index]) -> Result<Index> {
        let engine = self.schema.engine;
        let columns = self.key_columns(table, &key.columns)?;
        let is_taken = |name: &str| earlier.iter().any(|index| index.name.eq_ignore_ascii_case(name));
        let name = match &constraint.name {
            _ if engine == Engine::InnoDb && key.strength == Strength::Primary => "PRIMARY".to_owned(),
            Some(name) if is_taken(&name.text) => return Err(name.repeated()),
            Some(name) => name.text.clone(),
            None => (0..)
                .map(|attempt| self.implicit_name(table, key, attempt))
                .find(|name| !is_taken(name))
                .unwrap_or_default(),
        };

        let mut index = Index::new(&name, columns, key.strength != Strength::Plain);
        if let Some(predicate) = &key.predicate {
            if engine == Engine::InnoDb {
                return Err(foreign(engine, "CREATE INDEX … WHERE", "GENERATED ALWAYS AS (…)").at(constraint.line));
            }
            index.predicate = Some(self.resolve(table, constraint.line, |it| it.scalar(predicate))?);
        }
        Ok(index)
    }

    fn implicit_name(&self, table: usize, key: &Key, attempt: usize) -> String {
        let table = &self.schema.tables[table].name;
        let number = if attempt == 0 { String::new() } else { attempt.to_string() };
        match (self.schema.engine, key.strength) {
            (Engine::InnoDb, _) if attempt == 0 => key.columns[0].text.clone(),
            (Engine::InnoDb, _) => format!("{}_{}", key.columns[0].text, attempt + 1),
            (Engine::Postgres, Strength::Primary) => format!("{table}_pkey{number}"),
            (Engine::Postgres, Strength::Unique) => format!("{table}_{}_key{number}", joined(&key.columns)),
            (Engine::Postgres, Strength::Plain) => format!("{table}_{}_idx{number}", joined(&key.columns)),
        }
    }

    pub fn key_columns(&self, table: usize, names: &[Name]) -> Result<Vec<Column>> {
        let mut columns = Vec::new();
        for name in names {
            let column = self.comparable(table, name)?;
            if columns.contains(&column) {
                return Err(name.repeated());
            }
            columns.push(column);
        }
        Ok(columns)
    }

    fn add_foreign_key(
        &mut self,
        table: usize,
        constraint: &Constraint,
        key: &Foreign,
        notes: &mut Vec<Note>,
    ) -> Result<()> {
        if key.is_deferred && self.schema.engine == Engine::InnoDb {
            return Err(foreign(Engine::InnoDb, "INITIALLY DEFERRED", "FOREIGN KEY (…) REFERENCES …"));
        }

        let child = Reference { table, columns: self.key_columns(table, &key.columns)? };
        let known = Vec::from_iter(self.schema.tables.iter().map(|table| &*table.name));
        let parent = match self.table(&key.parent) {
            Ok(parent) => parent,
            Err(error) if key.parent.nearest(&known).is_some() => {
                self.omit(table, &key.columns, Role::Constraint, error);
                return Ok(());
            }
            // People often paste a table without its parents. No session can then lock a parent row exclusively.
            Err(_) => {
                let name = &key.parent.text;
                let text = say!(
                    "There is no table {name} here, so this foreign key is left out, as if every parent row existed.",
                    "这里没有表 {name}，因此忽略这个外键，相当于父行总是存在。"
                );
                notes.push(Note::new(Some(constraint.line), text));
                return Ok(());
            }
        };
        let indexes = self.schema.tables[parent].indexes();
        let columns = match &key.parent_columns {
            Some(names) => self.key_columns(parent, names)?,
            None => indexes[PRIMARY].columns.clone(),
        };
        let is_key =
            indexes.iter().any(|index| index.is_unique && index.predicate.is_none() && index.columns == columns);
        if !is_key || columns == [Column::Key] || columns.len() != child.columns.len() {
            return Err(invalid(
                "A foreign key must reference all columns of a primary or unique key, in order. Add that key to the parent table.",
                "外键必须按顺序引用主键或唯一键的全部列。请在父表上添加该键。",
            ));
        }

        let own = &self.schema.tables[table].name;
        let number = self.schema.foreign_keys.iter().filter(|other| other.child.table == table).count() + 1;
        let name = constraint.name_or(|| match self.schema.engine {
            Engine::InnoDb => format!("{own}_ibfk_{number}"),
            Engine::Postgres => format!("{own}_{}_fkey", joined(&key.columns)),
        });
        let parent = Reference { table: parent, columns };
        self.schema.foreign_keys.push(ForeignKey {
            name,
            child,
            parent,
            on_delete: key.on_delete,
            on_update: key.on_update,
            is_deferred: key.is_deferred,
        });
        Ok(())
    }
}

impl TableDraft {
    /// Whether a unique key, a foreign key or a check has a column.
    fn constrains(&self, column: &Name) -> bool {
        self.constraints.iter().any(|constraint| {
            let names = match &constraint.rule {
                Rule::Key(key) if key.strength == Strength::Plain => return false,
                Rule::Key(Key { columns, .. }) | Rule::Foreign(Foreign { columns, .. }) | Rule::Check(_, columns) => {
                    columns
                }
            };
            names.iter().any(|name| name.is(&column.text))
        })
    }

    fn has_in_primary_key(&self, column: &Name) -> bool {
        self.constraints.iter().any(|constraint| {
            let Rule::Key(key) = &constraint.rule else { return false };
            key.strength == Strength::Primary && key.columns.iter().any(|name| name.is(&column.text))
        })
    }

    fn has_index_on(&self, columns: &[Name]) -> bool {
        self.constraints.iter().any(|constraint| {
            let Rule::Key(key) = &constraint.rule else { return false };
            key.is_modelled
                && key.columns.len() >= columns.len()
                && key.columns.iter().zip(columns).all(|(own, other)| own.is(&other.text))
        })
    }
}

impl Constraint {
    fn name_or(&self, implicit: impl FnOnce() -> String) -> String {
        self.name.as_ref().map_or_else(implicit, |name| name.text.clone())
    }
}

/// MySQL sorts the indexes that a table is built with, and appends later ones. An insert locks them in this order.
/// Without a primary key, InnoDB clusters the table by its first unique index that has no nulls.
fn arrange_for_innodb(table: &Table, primary: &mut Option<Index>, indexes: &mut Vec<Index>, sorted: usize) {
    let promotes = primary.is_none() && indexes.iter().any(|index| can_cluster(table, index));

    let sorted = if promotes { indexes.len() } else { sorted };
    indexes[..sorted].sort_by_key(|index| (!index.is_unique, !can_cluster(table, index)));
    if promotes {
        *primary = Some(indexes.remove(0));
    }
}

fn can_cluster(table: &Table, index: &Index) -> bool {
    index.is_unique && index.columns.iter().all(|column| table.definition(column).is_some_and(|it| !it.is_nullable))
}

fn joined(names: &[Name]) -> String {
    Vec::from_iter(names.iter().map(|name| &*name.text)).join("_")
}

//! The primary keys, indexes and foreign keys that `Database(…)` declares.

use super::columns::Columns;
use super::spelling::{split_columns, strip_words};
use crate::runtime::exception::Outcome;
use faultline_database::{Column, Engine, ForeignKey, Index, PRIMARY, Reference, ReferentialAction, Row, Schema};

/// InnoDB's own limit is 64.
const INDEXES_MAX: usize = 8;
const COLUMNS_MAX: usize = 4;

/// A schema that is being declared, with the initial rows of each table.
pub(super) struct Keys {
    pub schema: Schema,
    pub rows: Vec<Vec<Row>>,
}

fn shown(text: &str) -> String {
    crate::excerpt(text, 2 * crate::limits::NAME_BYTES)
}

/// Takes a final clause such as `on delete cascade` off a text.
fn take_action(text: &mut &str, event: &str) -> Option<ReferentialAction> {
    use ReferentialAction::*;
    let split = |action: ReferentialAction| Some((strip_words(strip_words(text, action.name())?, event)?, action));
    let (rest, action) = [NoAction, Restrict, Cascade, SetNull].into_iter().find_map(split)?;
    *text = rest;
    Some(action)
}

impl Keys {
    fn table(&self, name: &str) -> Option<usize> {
        self.schema.tables.iter().position(|table| table.name == name)
    }

    fn reference(&self, text: &str) -> Outcome<Reference> {
        let shown = shown(text);
        let (name, names) = split_columns(text).unwrap_or_default();
        let is_repeated = |position: usize| names[..position].contains(&names[position]);
        if !(1..=COLUMNS_MAX).contains(&names.len()) || names.contains(&"") || (0..names.len()).any(is_repeated) {
            fatal!(
                "“{shown}” is not an index or a key. Write a table and up to {COLUMNS_MAX} different columns, as in \"seats(show, seat)\". A program cannot have partial indexes.",
                "“{shown}”不是索引或键。请写出表名和最多 {COLUMNS_MAX} 个不同的列，如 \"seats(show, seat)\"。程序不支持部分索引。"
            );
        }

        let Some(table) = self.table(name) else {
            fatal!(
                "“{shown}” is on a table that does not exist. Declare it, as in orders={{}}.",
                "“{shown}”所在的表不存在。请先声明，如 orders={{}}。"
            );
        };
        let columns = Columns { table: &self.schema.tables[table], rows: &|| self.rows[table].clone() };
        Ok(Reference { table, columns: names.iter().map(|name| columns.named(name)).collect() })
    }

    pub fn set_primary_key(&mut self, text: &str) -> Outcome<()> {
        let Reference { table, columns } = self.reference(text)?;
        let rows = &self.rows[table];
        let table = &mut self.schema.tables[table];
        if columns.len() < 2 || table.indexes()[PRIMARY].columns.len() > 1 {
            let shown = shown(text);
            fatal!(
                "primary_keys has at most one composite key for each table; a single key is always “id”. Remove “{shown}”.",
                "primary_keys 只用于联合主键，每张表最多一个；单列主键总是叫 id。请删除“{shown}”。"
            );
        }

        table.set_primary_key(
            "",
            columns
                .iter()
                .zip(0..)
                .map(|(name, position)| Column::KeyPart(position, name.to_string().into()))
                .collect(),
        );
        rows.iter().try_for_each(|row| Columns { table, rows: &Vec::new }.check(row))
    }

    pub fn add_index(&mut self, text: &str, is_unique: bool) -> Outcome<()> {
        let Reference { table, columns } = self.reference(text)?;
        let rows = &self.rows[table];
        let table = &mut self.schema.tables[table];
        if table.indexes().len() > INDEXES_MAX {
            fatal!(
                "A table can have at most {INDEXES_MAX} secondary indexes. Remove some.",
                "一张表最多有 {INDEXES_MAX} 个二级索引。请删除一些。"
            );
        }

        table.add_index(Index::new("", columns, is_unique));
        if table.has_duplicate(rows) {
            let shown = shown(text);
            fatal!(
                "Two of the initial rows violate the unique index “{shown}”. Change one.",
                "初始数据中有两行违反了唯一索引“{shown}”。请修改其中一行。"
            );
        }
        Ok(())
    }

    pub fn add_foreign_key(&mut self, child: &str, mut parent: &str) -> Outcome<()> {
        let on_update = take_action(&mut parent, "on update");
        let on_delete = take_action(&mut parent, "on delete");
        let on_update = on_update.or_else(|| take_action(&mut parent, "on update"));
        let key = ForeignKey {
            name: shown(child),
            child: self.reference(child)?,
            parent: self.parent(parent)?,
            on_delete: on_delete.unwrap_or(ReferentialAction::NoAction),
            on_update: on_update.unwrap_or(ReferentialAction::NoAction),
            is_deferred: false,
        };
        self.check(&key)?;

        if self.schema.engine == Engine::InnoDb
            && self.schema.tables[key.child.table].index_on(&key.child.columns).is_none()
        {
            self.add_index(child, false)?;
        }
        self.schema.foreign_keys.push(key);
        Ok(())
    }

    fn parent(&self, text: &str) -> Outcome<Reference> {
        let shown = shown(text);
        match self.table(text.trim()) {
            Some(table) => {
                Ok(Reference { table, columns: self.schema.tables[table].indexes()[PRIMARY].columns.clone() })
            }
            None if split_columns(text).is_some() => self.reference(text),
            None => fatal!(
                "“{shown}” is not a parent table. Write \"orders\", \"users(email)\" or \"orders on delete cascade on update set null\".",
                "“{shown}”不是父表。请写成 \"orders\"、\"users(email)\" 或 \"orders on delete cascade on update set null\"。"
            ),
        }
    }

    fn check(&self, ForeignKey { name, child, parent, on_delete, on_update, .. }: &ForeignKey) -> Outcome<()> {
        let is_unique =
            self.schema.tables[parent.table].indexes().iter().any(|it| it.is_unique && it.columns == parent.columns);
        if !is_unique || child.columns.len() != parent.columns.len() {
            fatal!(
                "The foreign key “{name}” must refer to a primary key or a unique index with as many columns. Declare one.",
                "外键“{name}”必须引用列数相同的主键或唯一索引。请先声明。"
            );
        }

        if [*on_delete, *on_update].contains(&ReferentialAction::SetNull)
            && child.columns.iter().any(|it| !matches!(it, Column::Named(_)))
        {
            fatal!(
                "“{name}” is part of the primary key, so it cannot be set to null. Use cascade or restrict.",
                "“{name}”是主键的一部分，不能置为 NULL。请改用 cascade 或 restrict。"
            );
        }

        let parents: Vec<_> = self.rows[parent.table].iter().filter_map(|row| parent.values(row)).collect();
        let is_orphan = |row: &&Row| child.values(row).is_some_and(|values| !parents.contains(&values));
        if let Some(Row { key, .. }) = self.rows[child.table].iter().find(is_orphan) {
            fatal!(
                "The initial row {key} violates the foreign key “{name}”. Add its parent row.",
                "初始数据中 {key} 这一行违反了外键“{name}”。请补上它的父行。"
            );
        }
        Ok(())
    }
}

//! The statements before the first session.
//!
//! The DDL is read first and the rows afterwards, because a dump adds keys after its rows.

use std::collections::BTreeSet;

use faultline_database::{Action, Assignment, Column, Engine, Isolation, OnConflict, Schema};
use faultline_sql::answer::Note;
use faultline_sql::workload::{self, Command};
use faultline_text::Text;

use crate::block::{self, Block, WRITES};
use crate::clock::Clock;
use crate::document::Entry;
use crate::refusal::{At, Result, Unsupported, invalid};
use crate::replay::{portable, quoted};
use crate::resolve::Place;
use crate::schema::{Catalog, Draft, sequence_name};
use crate::script::Record;
use crate::settings::{self, Extent, Modes, Setting};
use crate::syntax::{Cursor, Lexeme, Lexemes, Name, screen, string_literal};
use crate::variables::Variables;
use crate::{limits, translation};

/// Statements that leave nothing behind that a session could notice.
const IRRELEVANT: &str = "USE|COMMENT ON|GRANT|REVOKE|ANALYZE|VACUUM|BEGIN|START TRANSACTION|COMMIT|END|LOCK TABLES|\
    UNLOCK TABLES|CREATE EXTENSION|CREATE ROLE|CREATE USER|ALTER DEFAULT PRIVILEGES|\
    SELECT pg_catalog . set_config ( 'search_path'";

pub(crate) struct Setup {
    pub catalog: Catalog,
    pub steps: Vec<workload::Setup>,
    pub sql: Vec<String>,
    pub variables: Variables,
    pub checks_foreign_keys: bool,
    pub has_ignored_reference: bool,
    pub turns_off_autocommit: bool,
}

/// What waits for the schema.
enum Step {
    Query(Entry),
    NextKey { table: usize, value: i64 },
    Restart { sequence: Name, value: i64 },
}

struct Reader<'a> {
    engine: Engine,
    dialect: Engine,
    draft: Draft,
    steps: Vec<Step>,
    sql: Vec<String>,
    isolation: Option<Isolation>,
    checks_foreign_keys: bool,
    /// `NO_AUTO_VALUE_ON_ZERO`
    keeps_zero_keys: bool,
    turns_off_autocommit: bool,
    notes: &'a mut Vec<Note>,
}

pub(crate) fn read(
    entries: Vec<Entry>,
    engine: Engine,
    dialect: Engine,
    clock: Clock,
    used: &BTreeSet<String>,
    notes: &mut Vec<Note>,
) -> Result<Setup> {
    let draft = Draft::new(engine, dialect, clock);
    let mut reader = Reader {
        engine,
        dialect,
        draft,
        steps: Vec::new(),
        sql: Vec::new(),
        isolation: None,
        checks_foreign_keys: true,
        keeps_zero_keys: false,
        turns_off_autocommit: false,
        notes,
    };
    for entry in entries {
        let line = entry.line;
        reader.statement(entry).map_err(|error| error.at(line))?;
    }
    reader.finish(used)
}

impl Reader<'_> {
    fn statement(&mut self, entry: Entry) -> Result<()> {
        let lexemes = &entry.lexemes[..];
        let cursor = &mut Cursor::new(lexemes, self.dialect);
        let is_bookkeeping = cursor.sees("ALTER")
            && lexemes.include("OWNER TO|OWNED BY|DISABLE KEYS|ENABLE KEYS")
            && !lexemes.include(",|RESTART|INCREMENT");
        let has_system_variable = lexemes.iter().any(|lexeme| lexeme.text.starts_with("@@"));

        if cursor.sees(IRRELEVANT) || is_bookkeeping || entry.is_inspection() || self.draft.is_cleanup(lexemes) {
            Ok(())
        } else if cursor.eat("CREATE DATABASE|CREATE SCHEMA") {
            self.draft.create_database(cursor)
        } else if cursor.sees("CREATE|ALTER|DROP|TRUNCATE|SELECT setval|SELECT pg_catalog . setval") {
            self.definition(&entry, cursor)
        } else if cursor.eat("COPY") {
            self.copy(cursor, &entry.records)
        } else if cursor.eat("SELECT * FROM")
            && let Some((header, rows)) = entry.records.split_first()
        {
            self.printed_rows(&cursor.name()?, header, rows)
        } else if block::is_query(lexemes) && !has_system_variable {
            self.query(entry);
            Ok(())
        } else if cursor.sees("ROLLBACK|SAVEPOINT") {
            Err(invalid(
                "The setup cannot roll back. Put a `-- session NAME` line before this transaction.",
                "初始化部分不能回滚。请在这个事务之前加一行 `-- session 名称`。",
            ))
        } else if cursor.eat("SET") {
            for (extent, setting) in settings::read(cursor, self.dialect)? {
                self.set(&entry, extent, setting)?;
            }
            Ok(())
        } else {
            Err(screen::unknown_statement(lexemes))
        }
    }

    fn definition(&mut self, entry: &Entry, cursor: &mut Cursor) -> Result<()> {
        // One record is the header of the next SHOW CREATE TABLE.
        if cursor.sees("CREATE")
            && let [header, _, ..] = &entry.records[..]
        {
            let error = invalid(
                "These rows belong to no table. Put `SELECT * FROM name;` before them.",
                "无法确定这些行属于哪张表。请在它们之前加上 `SELECT * FROM 表名;`。",
            );
            return Err(error.at(header.line));
        }

        if cursor.sees("CREATE") {
            self.draft.create(cursor)?;
        } else if cursor.eat("ALTER TABLE") {
            // pg_dump loads the tables alphabetically, and then adds their foreign keys.
            self.checks_foreign_keys &= self.steps.is_empty() || !entry.lexemes.include("REFERENCES");
            self.steps.extend(self.draft.alter(cursor)?.map(|(table, value)| Step::NextKey { table, value }));
        } else if cursor.eat("ALTER SEQUENCE") {
            let sequence = cursor.name()?;
            cursor.expect("RESTART WITH|RESTART")?;
            self.steps.push(Step::Restart { sequence, value: cursor.integer()? });
        } else if cursor.eat("SELECT setval (|SELECT pg_catalog . setval (") {
            let sequence = sequence_name(cursor.read(Lexeme::string)?, entry.line);
            cursor.expect(",|:: regclass ,")?;
            let last = cursor.integer()?;
            let step = cursor.choose(&[(")|, true )", 1), (", false )", 0)]).ok_or_else(|| cursor.unexpected())?;
            self.steps.push(Step::Restart { sequence, value: last.saturating_add(step) });
        } else if !cursor.eat("TRUNCATE TABLE|TRUNCATE") || self.draft.may_have_rows(&cursor.name()?)? {
            return Err(Unsupported::Alteration.into());
        }
        self.sql.push(portable(&entry.lexemes, self.engine).written());
        cursor.finish()
    }

    fn query(&mut self, entry: Entry) {
        if entry.lexemes.begin(WRITES) {
            self.draft.fill(&entry.lexemes);
        }
        self.sql.push(portable(&entry.lexemes, self.engine).written());
        self.steps.push(Step::Query(entry));
    }

    fn copy(&mut self, cursor: &mut Cursor, rows: &[Record]) -> Result<()> {
        let table = cursor.name()?;
        let columns = if cursor.sees("(") { cursor.list(|cursor| Ok(cursor.name()?.text))? } else { Vec::new() };
        cursor.expect("FROM stdin").and_then(|()| cursor.finish()).map_err(|_| Unsupported::Copy)?;
        self.insert(&table, &columns, rows)
    }

    /// Reports often show a table's rows instead of inserting them.
    fn printed_rows(&mut self, table: &Name, header: &Record, rows: &[Record]) -> Result<()> {
        if self.draft.may_have_rows(table)? {
            return Ok(());
        }
        if header.fields.is_empty() {
            return Err(invalid(
                "Rows that \\G printed are not read. Paste them as a table, or write an INSERT.",
                "无法读取 \\G 打印的行。请粘贴表格形式的结果，或改写成 INSERT。",
            ));
        }

        let text =
            Text::new("The printed result is taken as the table's rows.", "已把这里打印的查询结果作为表的初始数据。");
        self.notes.push(Note::new(Some(header.line), text));
        self.insert(table, &Vec::from_iter(header.fields.iter().flatten().cloned()), rows)
    }

    fn insert(&mut self, table: &Name, columns: &[String], rows: &[Record]) -> Result<()> {
        let engine = self.engine;
        let mut start = format!("INSERT INTO {}", quoted(&table.text, engine));
        if !columns.is_empty() {
            start += &format!(" ({})", Vec::from_iter(columns.iter().map(|name| quoted(name, engine))).join(", "));
        }
        if self.dialect == Engine::Postgres {
            start += " OVERRIDING SYSTEM VALUE";
        }

        limits::rows(rows.len())?;
        for Record { line, fields } in rows {
            let values = fields
                .iter()
                .map(|field| field.as_ref().map_or_else(|| "NULL".to_owned(), |text| string_literal(text, engine)));
            self.query(Entry::new(&format!("{start} VALUES ({})", Vec::from_iter(values).join(", ")), *line, engine)?);
        }
        Ok(())
    }

    fn set(&mut self, entry: &Entry, extent: Extent, setting: Setting) -> Result<()> {
        let refusal = || settings::refusal(&entry.lexemes.written(), entry.line);
        match setting {
            Setting::Irrelevant => {}
            Setting::Autocommit(is_on) => self.turns_off_autocommit = !is_on,
            Setting::Modes(Modes { isolation, is_read_only: None | Some(false), .. }) => {
                self.isolation = isolation.or(self.isolation)
            }
            // mysqldump saves these in variables, changes them, and restores them at its end.
            Setting::Other { name, value } if extent == Extent::Session => match (&*name, value.as_deref()) {
                ("foreign_key_checks", Some(_)) => self.checks_foreign_keys = false,
                ("sql_mode", Some("no_auto_value_on_zero")) => self.keeps_zero_keys = true,
                ("unique_checks", _) | ("foreign_key_checks" | "sql_mode" | "time_zone" | "autocommit", None) => {}
                _ if name.starts_with('@') => {}
                _ => return Err(refusal()),
            },
            _ => return Err(refusal()),
        }
        Ok(())
    }

    fn finish(self, used: &BTreeSet<String>) -> Result<Setup> {
        let Reader { draft, mut sql, checks_foreign_keys, turns_off_autocommit, .. } = self;
        let has_ignored_reference = draft.has_ignored_reference;
        let mut catalog = draft.build(used, self.notes)?;
        catalog.schema.isolation = self.isolation.unwrap_or(catalog.schema.isolation);
        let schema = &catalog.schema;

        let (mut steps, variables) = resolve(&catalog, self.steps)?;
        for step in &steps {
            let workload::Setup::Run(command) = step else { continue };
            if self.keeps_zero_keys {
                refuse_zero_key(schema, command)?;
            }
            if !checks_foreign_keys {
                refuse_cascade(schema, command)?;
            }
        }

        if catalog.is_translated() {
            if self.engine == Engine::Postgres {
                steps = translation::advance_sequences(schema, steps);
            }
            sql = translation::setup_sql(schema, &steps, checks_foreign_keys);
        } else if !checks_foreign_keys && self.engine == Engine::InnoDb {
            sql.insert(0, "SET foreign_key_checks = 0".to_owned());
            sql.push("SET foreign_key_checks = 1".to_owned());
        }
        Ok(Setup { catalog, steps, sql, variables, checks_foreign_keys, has_ignored_reference, turns_off_autocommit })
    }
}

fn resolve(catalog: &Catalog, steps: Vec<Step>) -> Result<(Vec<workload::Setup>, Variables)> {
    let mut block = Block::new(catalog, Variables::default(), Place::Setup);
    // Each with the number of commands before it.
    let mut next_keys = Vec::new();
    for step in steps {
        match step {
            Step::Query(entry) => {
                let command = block.query(&entry).map_err(|error| error.at(entry.line))?;
                block.commands.push(command);
            }
            Step::NextKey { table, value } => next_keys.push((block.commands.len(), table, value)),
            Step::Restart { sequence, value } => {
                let table = catalog.owner(&sequence).ok_or_else(|| Unsupported::Sequence.at(sequence.line))?;
                next_keys.push((block.commands.len(), table, value));
            }
        }
    }

    let mut steps = Vec::from_iter(block.commands.into_iter().map(workload::Setup::Run));
    for (position, table, value) in next_keys.into_iter().rev() {
        steps.insert(position, workload::Setup::NextKey { table, value });
    }
    Ok((steps, block.variables))
}

fn refuse_zero_key(schema: &Schema, command: &Command) -> Result<()> {
    if translation::inserted_keys(schema, command).iter().all(|(_, key)| *key != Some(0)) {
        return Ok(());
    }
    let error = invalid(
        "A stored 0 in an AUTO_INCREMENT column is not modelled. Give the row another key.",
        "未建模自增列中存储的 0。请给这一行换一个键值。",
    );
    Err(error.at(command.line))
}

/// The whole setup runs with or without foreign keys, so a change of a parent after a dump would not cascade.
fn refuse_cascade(schema: &Schema, command: &Command) -> Result<()> {
    let Some(query) = command.query() else { return Ok(()) };
    let deletes = matches!(query.action, Action::Delete | Action::Insert(_, OnConflict::Replace));
    let sets = |columns: &[Column]| {
        query.assignments().iter().any(|it| matches!(it, Assignment::Set(column, _) if columns.contains(column)))
    };
    if !schema.foreign_keys.iter().any(|key| key.parent.table == query.table && (deletes || sets(&key.parent.columns)))
    {
        return Ok(());
    }
    let error = invalid(
        "This setup loads rows without checking foreign keys, so it cannot remove a referenced key. Edit the inserted rows instead.",
        "这段初始化在加载数据时不检查外键，因此不能删除或修改被引用的键。请直接修改插入的数据。",
    );
    Err(error.at(command.line))
}

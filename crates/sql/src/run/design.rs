//! A workload with its options applied and its tables filled.

use super::{committed_rows, execute_alone, transactions};
use crate::choices::Choices;
use crate::error::Error;
use crate::log::Sought;
use crate::options::Options;
use crate::variants::OpenSearch;
use crate::workload::{Command, Session, Setup, Workload};
use faultline_database::{
    Access, Action, Block, Database, Datum, Engine, Expression, Initial, JoinOrder, PRIMARY, Plan, Rows, Schema,
    Statement, Table,
};
use faultline_text::{Text, say};
use std::sync::Arc;

/// The value of `index.LINE` for no index.
pub const TABLE_SCAN: &str = "table-scan";

#[derive(Clone)]
pub(crate) struct Design<'w> {
    pub workload: &'w Workload,
    pub sessions: Vec<Session>,
    /// After the setup, as are the variables.
    pub database: Database,
    pub variables: Vec<Datum>,
    pub faults: usize,
    /// Whether sessions react to errors as applications do.
    pub handles_errors: bool,
    /// Whether `serializable` excuses a transaction whose conditional write matches no row.
    pub checks_row_counts: bool,
    /// If there is a log, only a deadlock like its own counts.
    pub logged: Option<Sought<'w>>,
    /// Where the server has a choice of indexes.
    pub open_searches: Vec<OpenSearch>,
    pub choices: Choices,
    /// What those choices assume, as clauses.
    pub conditions: Vec<Text>,
    /// What gives a real server the same start, and each of its connections the same settings.
    pub setup_sql: Vec<String>,
    pub settings_sql: Vec<String>,
}

impl<'w> Design<'w> {
    /// Its sessions send exactly what is written. [`variants::design`](crate::variants::design) applies the choices.
    pub fn literal(workload: &'w Workload, options: &Options) -> Result<Design<'w>, Error> {
        let isolation = options.isolation.unwrap_or(workload.schema.isolation);
        let schema = Arc::new(Schema { isolation, ..workload.schema.clone() });
        let mut for_setup = schema.clone();
        if !workload.setup_checks_foreign_keys {
            Arc::make_mut(&mut for_setup).foreign_keys.clear();
        }

        let mut design = Design {
            workload,
            sessions: workload.sessions.clone(),
            database: Database::new(for_setup, &vec![Vec::new(); schema.tables.len()]),
            variables: vec![Datum::Null; workload.variables],
            faults: options.faults,
            handles_errors: false,
            checks_row_counts: false,
            logged: None,
            choices: options.choices.clone(),
            open_searches: Vec::new(),
            conditions: Vec::new(),
            setup_sql: workload.setup_sql.clone(),
            settings_sql: Vec::new(),
        };

        for setup in &workload.setup {
            design.set_up(setup)?;
        }
        if schema.engine == Engine::InnoDb || *design.schema() != *schema {
            design.database = purged(schema, &design.database);
        }
        for (line, name) in &options.indexes {
            design.force_index(*line, name)?;
        }
        Ok(design)
    }

    /// Makes the sessions end their transactions, and react to errors.
    pub fn complete(&mut self) {
        self.handles_errors = true;
        for session in &mut self.sessions {
            session.commands = transactions::completed(self.workload.schema.engine, &session.commands);
        }
    }

    pub fn schema(&self) -> &Schema {
        self.database.schema()
    }

    pub fn name(&self, session: usize) -> &str {
        &self.sessions[session].name
    }

    /// A name for SQL. Quotes can change its case, so it needs them exactly if the setup has them.
    pub fn spelt(&self, name: &str) -> String {
        let quote = if self.schema().engine == Engine::InnoDb { "`" } else { "\"" };
        let quoted = format!("{quote}{}{quote}", name.replace(quote, &quote.repeat(2)));
        if self.setup_sql.iter().any(|sql| sql.contains(&quoted)) { quoted } else { name.to_owned() }
    }

    pub fn command(&self, session: usize, command: usize) -> &Command {
        &self.sessions[session].commands[command]
    }

    pub fn commands(&self) -> impl Iterator<Item = &Command> {
        self.sessions.iter().flat_map(|session| &session.commands)
    }

    /// Whether InnoDB may get something to purge, or PostgreSQL may read some rows in heap order.
    pub(crate) fn has_server_choices(&self) -> bool {
        let schema = self.schema();
        let mut queries = self.commands().flat_map(|command| command.statement.queries());
        match schema.engine {
            Engine::InnoDb => queries.any(|query| query.may_leave_deleted_records(schema)),
            // The plan depends on the values of variables, which only a run knows.
            Engine::Postgres => {
                queries.any(|query| query.conditions.iter().any(has_variable))
                    || self.commands().any(|command| Plan::may_use_heap_order(schema, &command.statement))
            }
        }
    }

    /// Whether a transaction is open after this command.
    pub fn is_in_transaction(&self, session: usize, command: usize) -> bool {
        transactions::is_open(&self.sessions[session].commands, command)
    }

    fn set_up(&mut self, setup: &Setup) -> Result<(), Error> {
        match setup {
            Setup::NextKey { table, value } => {
                let key = self.lowest_next_key(*table).map_or(*value, |lowest| lowest.max(*value));
                self.database.set_next_key(*table, key);
            }
            Setup::Run(command) => {
                let result = execute_alone(&mut self.database, command.statement.bound(&self.variables));
                result.map_err(|error| Error::failed(command.line, &error))?.capture(command, &mut self.variables)?;
            }
        }
        Ok(())
    }

    /// Unlike a sequence, MySQL's counter cannot be set back below a stored key.
    fn lowest_next_key(&self, table: usize) -> Option<i64> {
        if self.schema().engine != Engine::InnoDb {
            return None;
        }

        let column = self.schema().tables[table].columns.iter().position(|it| it.initial == Initial::Generated)?;
        let rows = committed_rows(&self.database, table);
        let keys = rows.iter().filter_map(|row| if let Datum::Int(key) = row[column] { Some(key) } else { None });
        Some(keys.fold(0, i64::max).saturating_add(1))
    }

    fn force_index(&mut self, line: u32, name: &str) -> Result<(), Error> {
        let mut is_used = false;
        for command in self.sessions.iter_mut().flat_map(|it| &mut it.commands).filter(|it| it.line == line) {
            is_used |= command.force_index(&self.workload.schema, name)?;
        }

        if is_used {
            return Ok(());
        }
        Err(Error::new(say!(
            "“index.{line}” needs a session's SELECT, UPDATE or DELETE that starts on line {line} of the SQL. Correct the number, or remove the option.",
            "“index.{line}”要求 SQL 的第 {line} 行是会话中某条 SELECT、UPDATE 或 DELETE 的开头。请改正行号，或删除该选项。"
        )))
    }
}

impl Command {
    /// Returns whether it searches a table.
    pub(crate) fn force_index(&mut self, schema: &Schema, name: &str) -> Result<bool, Error> {
        match &mut self.statement {
            Statement::Query(query) if !matches!(query.action, Action::Insert(..)) => {
                Arc::make_mut(query).access = Some(named_access(&schema.tables[query.table], name, self.line)?);
            }
            Statement::Compound(compound) => {
                let mut block = compound.block().clone();
                force_plan(schema, &mut block, name, self.line)?;
                self.statement = compound.with_block(schema, block);
            }
            _ => return Ok(false),
        }
        Ok(true)
    }
}

fn has_variable(expression: &Expression) -> bool {
    expression.contains(&|part| matches!(part, Expression::Variable(_)))
}

/// Without the deleted records that the setup has left in the indexes.
fn purged(schema: Arc<Schema>, database: &Database) -> Database {
    let tables = 0..schema.tables.len();
    let rows: Vec<_> = tables.clone().map(|table| database.committed(table)).collect();
    let mut purged = Database::new(schema, &rows);
    for table in tables {
        purged.set_next_key(table, database.next_key(table));
    }
    purged
}

/// For a join, the name is that of an order of its tables.
fn force_plan(schema: &Schema, block: &mut Block, name: &str, line: u32) -> Result<(), Error> {
    let orders = join_orders(block);
    if let Some(position) = orders.iter().position(|order| order.eq_ignore_ascii_case(name)) {
        block.join_order = JoinOrder { is_reversed: position == 1, is_fixed: true };
        return Ok(());
    }

    if orders.is_empty() {
        for source in &mut block.sources {
            if let Rows::Table(query) = &mut source.rows {
                query.access = Some(named_access(&schema.tables[query.table], name, line)?);
                return Ok(());
            }
        }
    }
    Err(no_such_plan(name, &orders, line))
}

/// The values of `index.LINE` for a join of two tables: as it is written, and then reversed.
pub(crate) fn join_orders(block: &Block) -> Vec<String> {
    match &block.sources[..] {
        [one, other] if one.table().is_some() && other.table().is_some() => {
            [(one, other), (other, one)].map(|(outer, inner)| format!("{}-then-{}", outer.name, inner.name)).to_vec()
        }
        _ => Vec::new(),
    }
}

fn no_such_plan(name: &str, choices: &[String], line: u32) -> Error {
    let names = choices.join(", ");
    Error::at(
        line,
        say!(
            "This statement cannot use an index “{name}”. Choose one of: {names}.",
            "这条语句无法使用索引“{name}”。可选：{names}。"
        ),
    )
}

fn named_access(table: &Table, name: &str, line: u32) -> Result<Access, Error> {
    // A partial index could miss rows.
    let indexes = (usize::from(table.has_hidden_key())..table.indexes().len())
        .filter(|it| table.indexes()[*it].predicate.is_none());
    let all = indexes.map(Access::Index).chain([Access::TableScan]);
    let names = Vec::from_iter(all.clone().map(|access| access_name(table, access).to_owned()));
    all.clone()
        .find(|access| access_name(table, *access).eq_ignore_ascii_case(name))
        .ok_or_else(|| no_such_plan(name, &names, line))
}

pub(crate) fn access_name(table: &Table, access: Access) -> &str {
    match access {
        Access::Index(index) => index_name(table, index),
        Access::TableScan => TABLE_SCAN,
    }
}

pub(crate) fn index_name(table: &Table, index: usize) -> &str {
    if index == PRIMARY && table.has_hidden_key() { "GEN_CLUST_INDEX" } else { &table.indexes()[index].name }
}

//! Where a server may differ from the model in a way that can change a verdict: its plans, its row order and its collations.

use super::assumptions::bound_statements;
use super::words;
use crate::answer::Note;
use crate::run::{Design, Trace};
use crate::workload::{Command, Source};
use faultline_database::{
    Action, Collation, Column, Datum, Definition, Doubt, Engine, Expression, Isolation, OrderDoubt, PRIMARY, Plan,
    Query, Schema, Statement, Type,
};
use faultline_text::{Text, say};
use std::cell::RefCell;
use std::collections::BTreeSet;

const OTHER_ORDER: Text = Text::new(
    "The server may read these tables in another order, and so take its locks in another order. Choose the join order that EXPLAIN shows.",
    "数据库可能以另一种顺序读取这些表，加锁顺序也会随之改变。请选择 EXPLAIN 显示的连接顺序。",
);

/// A note for each locking statement whose plan is in doubt. `alone` has a run of each session by itself.
pub(super) fn plans(design: &Design, alone: &[Trace]) -> Vec<Note> {
    let schema = design.schema();
    let mut levels = design.commands().filter_map(Command::chosen_level).chain([schema.isolation]);
    let reads_may_lock = schema.engine == Engine::InnoDb && levels.any(|level| level == Isolation::Serializable);

    let mut notes = Vec::new();
    for (line, statement) in bound_statements(design, alone) {
        let may_lock = reads_may_lock || statement.queries().iter().any(|query| query.locking().is_some());
        if may_lock && let Some(doubt) = plan_doubt(schema, &statement) {
            notes.push(Note::new(Some(line), doubt));
        }
    }
    notes
}

fn plan_doubt(schema: &Schema, statement: &Statement) -> Option<Text> {
    for query in statement.queries() {
        if !matches!(query.action, Action::Insert(..))
            && let Some(doubt) = Plan::doubt(schema, query)
        {
            return Some(about_plan(doubt));
        }
    }

    if matches!(statement, Statement::Compound(it) if it.block().has_doubtful_order(schema)) {
        return Some(OTHER_ORDER);
    }
    statement.order_doubt(schema).filter(|it| *it == OrderDoubt::Locks).map(about_order)
}

/// A note for each statement whose result may depend on an order that PostgreSQL does not promise.
pub(super) fn results(design: &Design) -> Vec<Note> {
    let schema = design.schema();
    let asserted = design.workload.assertions.iter().map(|assertion| &assertion.command);

    let mut notes = Vec::new();
    for Command { line, statement, captures, .. } in design.commands().chain(asserted) {
        let keeps_last_row = captures.iter().any(|it| matches!(it.source, Source::LastRow(_)));
        let doubt = match statement.order_doubt(schema) {
            _ if keeps_last_row && statement.returns_open_order(schema) => OrderDoubt::Subset,
            None | Some(OrderDoubt::Locks) => continue,
            Some(doubt) => doubt,
        };
        notes.push(Note::new(Some(*line), about_order(doubt)));
    }
    notes
}

fn about_order(doubt: OrderDoubt) -> Text {
    match doubt {
        OrderDoubt::Locks => Text::new(
            "PostgreSQL may group or join these rows by hashing, and so lock them in any order. Add ORDER BY on a unique key, or first lock the rows with SELECT … ORDER BY … FOR UPDATE.",
            "PostgreSQL 可能用哈希来分组或连接这些行，因此加锁顺序不确定。请按唯一键加上 ORDER BY，或先用 SELECT … ORDER BY … FOR UPDATE 锁住这些行。",
        ),
        OrderDoubt::Subset => Text::new(
            "PostgreSQL may group or join these rows by hashing, and so keep other rows. Add ORDER BY on a unique key.",
            "PostgreSQL 可能用哈希来分组或连接这些行，因此取到的行不确定。请按唯一键加上 ORDER BY。",
        ),
        OrderDoubt::Rescan => Text::new(
            "PostgreSQL may run this locking subquery again for each row, and so take more rows than its LIMIT. Move it into WITH, which runs once.",
            "PostgreSQL 可能对每一行重新执行这个加锁子查询，取到的行数会超过 LIMIT。请把它移到 WITH 中，这样只会执行一次。",
        ),
        OrderDoubt::Match => Text::new(
            "If several rows join to one that is updated, PostgreSQL uses any one of them. Join on a unique key, or group the rows first.",
            "如果被更新的一行连接到了多行，PostgreSQL 会任取其中一行。请按唯一键连接，或先对这些行分组。",
        ),
    }
}

fn about_plan(doubt: Doubt) -> Text {
    match doubt {
        Doubt::IndexMerge => Text::new(
            "MySQL may use an index merge here, which takes other locks and is not modelled. If EXPLAIN shows index_merge, use FORCE INDEX or a composite index, or split an OR into separate statements.",
            "MySQL 在这里可能使用索引合并，它加的锁不同，而且没有建模。如果 EXPLAIN 显示 index_merge，请使用 FORCE INDEX 或联合索引，或把 OR 拆成多条语句。",
        ),
        Doubt::SkipScan => Text::new(
            "MySQL may use a skip scan or a loose index scan here, which takes other locks and is not modelled. Check EXPLAIN.",
            "MySQL 在这里可能使用跳跃扫描或松散索引扫描，它加的锁不同，而且没有建模。请检查 EXPLAIN。",
        ),
        Doubt::DescendingList => Text::new(
            "MySQL 8.4.2 reads each value of this IN forwards despite DESC, and takes other locks. That is not modelled.",
            "尽管有 DESC，MySQL 8.4.2 仍会正向读取这个 IN 的每个值，加的锁也不同。这一点没有建模。",
        ),
    }
}

/// A note for the first column whose values a server may compare differently, where a statement depends on that.
pub(super) fn collation(design: &Design, alone: &[Trace]) -> Option<Note> {
    let asserted = design.workload.assertions.iter().map(|assertion| &assertion.command);
    let commands: Vec<&Command> = design.commands().chain(asserted).collect();

    for command in &commands {
        for query in command.statement.queries() {
            for definition in &design.schema().tables[query.table].columns {
                let Some(collation) = deciding_collation(design, query, definition) else { continue };
                let values = values(alone, &commands, query.table, definition);
                if let Some((one, other)) = inexact_pair(&values, collation) {
                    return Some(Note::new(Some(command.line), about_collation(&definition.name, one, other)));
                }
            }
        }
    }
    None
}

/// The collation in which a query depends on how a column's values compare, if it does.
fn deciding_collation(design: &Design, query: &Query, definition: &Definition) -> Option<Collation> {
    let Type::Text { collation, .. } = definition.kind else { return None };
    let column = definition.column();
    if query.sorts(&column) || locks_in_order(design, query, &column) {
        return Some(collation);
    }

    // Otherwise only equality matters, which case-insensitive collations decide alike.
    let is_compared = query.conditions.iter().any(|it| mentions(it, &column));
    let ignores_differences = !matches!(collation, Collation::English) && collation < Collation::BinaryPadded;
    (is_compared && ignores_differences).then_some(Collation::Insensitive)
}

/// Whether a query locks several rows in a column's order, or InnoDB must find the gap for a new value.
fn locks_in_order(design: &Design, query: &Query, column: &Column) -> bool {
    let schema = design.schema();
    let table = &schema.tables[query.table];
    let is_innodb = schema.engine == Engine::InnoDb;
    let is_in = |index: usize| {
        if is_innodb {
            table.entry_columns(index).any(|own| own == column)
        } else {
            table.indexes()[index].columns.contains(column)
        }
    };

    let is_insert = matches!(query.action, Action::Insert(..));
    if is_innodb && (is_insert || query.may_change(schema, column)) && (PRIMARY..table.indexes().len()).any(is_in) {
        return true;
    }
    if is_insert || (query.locking().is_none() && query.limit.is_none()) {
        return false;
    }

    let plan = Plan::of(schema, query);
    let is_scanned = plan.scanned_index().is_some_and(is_in) && (is_innodb || !plan.is_full_scan());
    is_scanned || Plan::rivals(schema, query).into_iter().any(is_in)
}

fn mentions(expression: &Expression, column: &Column) -> bool {
    expression.contains(&|part| matches!(part, Expression::Column(own) if own == column))
}

/// What a column holds in the runs, and the strings that conditions compare it with, in its own order.
fn values(alone: &[Trace], commands: &[&Command], table: usize, definition: &Definition) -> BTreeSet<Datum> {
    let Type::Text { collation, .. } = definition.kind else { return BTreeSet::new() };
    let column = definition.column();
    let values = RefCell::new(BTreeSet::new());
    let add = |value: &Datum| {
        if let Datum::Collated(text, _) = value {
            values.borrow_mut().insert(Datum::Collated(text.clone(), collation));
        }
    };

    let states = alone.iter().flat_map(|trace| trace.frames.iter().map(|(state, _)| state).chain([&trace.last]));
    for row in states.flat_map(|state| state.database.versions(table)) {
        add(column.of(&row));
    }

    let queries = commands.iter().flat_map(|command| command.statement.queries()).filter(|query| query.table == table);
    for condition in queries.flat_map(|query| &query.conditions) {
        // A search that never succeeds visits every part.
        condition.contains(&|part| {
            let arguments = part.arguments();
            if arguments.iter().any(|it| matches!(it, Expression::Column(own) if *own == column)) {
                for argument in arguments {
                    if let Expression::Constant(value) = argument {
                        add(value);
                    }
                }
            }
            false
        });
    }
    values.into_inner()
}

/// If all neighbours compare exactly, so do all pairs.
fn inexact_pair(values: &BTreeSet<Datum>, collation: Collation) -> Option<(&Datum, &Datum)> {
    values.iter().zip(values.iter().skip(1)).find(|pair| match pair {
        (Datum::Collated(one, _), Datum::Collated(other, _)) => !collation.is_exact(one, other),
        _ => false,
    })
}

fn about_collation(column: &str, one: &Datum, other: &Datum) -> Text {
    let column = words::verbatim(column);
    let [one, other] = [one, other].map(Datum::literal);
    say!(
        "The server may compare {one} and {other} in {column} differently, because their collation is not modelled exactly. Use plain letters or digits that sort as your values do.",
        "数据库比较{column:#}中的 {one} 和 {other} 时，结果可能不同，因为它们的排序规则没有精确建模。请改用顺序相同的普通字母或数字。"
    )
}

//! What the verdicts rest on: the assumed indexes, the scope of the search, and notes on what may hide a problem.

use super::caveat::Caveats;
use super::words;
use crate::answer::{Note, Plan};
use crate::run::{Design, Trace, access_name, index_name, join_orders};
use crate::search::{Conclusion, Results};
use crate::variants::{OpenSearch, decisive_searches, is_run_twice, likely_scans};
use crate::workload::Command;
use faultline_database::{self as database, Access, Action, Block, Engine, Isolation, Mode, Query, Statement};
use faultline_text::{Text, counted, grouped, say};
use std::collections::BTreeSet;

/// The statements, with their lines. `alone` has a run of each session by itself, which gives values to its variables.
pub(crate) fn bound_statements(design: &Design, alone: &[Trace]) -> Vec<(u32, Statement)> {
    let mut statements = Vec::new();
    for (session, own) in design.sessions.iter().enumerate() {
        for (position, command) in own.commands.iter().enumerate() {
            let sent = alone
                .iter()
                .flat_map(Trace::reports)
                .find(|(_, it)| (it.session, it.command) == (session, Some(position)));
            let variables = sent.map_or(&design.variables[..], |(state, _)| state.variables(session));
            statements.push((command.line, command.statement.bound(variables)));
        }
    }
    statements
}

pub(super) fn plans(design: &Design, alone: &[Trace]) -> Vec<Plan> {
    let mut plans = Vec::new();
    // A copy of a session has the same plans.
    let written = design.sessions.iter().take(design.workload.sessions.len()).map(|it| it.commands.len()).sum();
    for (line, statement) in bound_statements(design, alone).into_iter().take(written) {
        match &statement {
            Statement::Query(query) if !matches!(query.action, Action::Insert(..)) => {
                plans.push(plan(design, line, query))
            }
            Statement::Compound(compound) => plans.extend(join_plan(design, line, compound.block())),
            _ => {}
        }
    }
    plans
}

/// The order of a join takes the place of an index.
fn join_plan(design: &Design, line: u32, block: &Block) -> Option<Plan> {
    let scans = block.scans(design.schema());
    let plans =
        Vec::from_iter(scans.iter().map(|(source, query)| (words::verbatim(&source.name), plan(design, line, query))));
    let [(outer, first), (inner, second)] = &plans[..] else { return plans.into_iter().next().map(|(_, plan)| plan) };

    let [first, second] = [first, second].map(|plan| &plan.description);
    let description = say!(
        "reads {outer} first ({first}), and then {inner} ({second})",
        "先读{outer:#}（{first:#}），再读{inner:#}（{second:#}）"
    );
    let mut alternatives = join_orders(block);
    let index = alternatives.remove(block.join_order.is_reversed.into());
    Some(Plan { line, index, description, alternatives })
}

fn plan(design: &Design, line: u32, query: &Query) -> Plan {
    let table = &design.schema().tables[query.table];
    let plan = database::Plan::of(design.schema(), query);
    let index = access_name(table, plan.access());
    let description = match plan.access() {
        Access::TableScan if plan.is_empty() => Text::new("reads no rows", "不读取任何行"),
        Access::TableScan => Text::new("scans the whole table", "全表扫描"),
        Access::Index(_) if plan.is_full_scan() => say!("scans all of {index}", "扫描整个 {index} 索引"),
        Access::Index(_) => say!("uses {index}", "使用 {index} 索引"),
    };

    let others = database::Plan::alternatives(design.schema(), query).into_iter().filter(|it| *it != plan.access());
    let alternatives = others.map(|access| access_name(table, access).to_owned()).collect();
    Plan { line, index: index.to_owned(), description, alternatives }
}

pub(super) fn scope(design: &Design, results: &Results) -> Text {
    let states = grouped(results.states);
    let connections = counted(design.faults as u64, "broken connection");
    let faults = match design.faults {
        0 => Text::new("no broken connections", "连接不会断开"),
        count => say!("up to {connections}", "最多 {count} 个连接断开"),
    };

    let any = |is: fn(&Conclusion) -> bool| results.conclusions.iter().any(is);
    let extent = if results.states == 0 {
        Text::new("Checked one run", "只检查了一次运行")
    } else if results.is_out_of_memory {
        say!("Reached the memory budget after {states} states", "搜索了 {states} 个状态后达到内存上限")
    } else if any(|it| matches!(it, Conclusion::Unknown | Conclusion::HoldsWithoutRaces)) {
        say!("Reached a search limit after {states} states", "搜索了 {states} 个状态后达到上限")
    } else if design.sessions.len() == 1 && !is_run_twice(design) {
        Text::new("Ran the only session, so nothing was concurrent", "只有一个会话，没有任何并发")
    } else if any(|it| matches!(it, Conclusion::Holds | Conclusion::Unclear(_))) {
        say!(
            "Searched every interleaving, including races inside statements ({states} states)",
            "已搜索所有交错顺序，包括语句内部的竞争（{states} 个状态）"
        )
    } else {
        say!("Searched {states} states", "搜索了 {states} 个状态")
    };
    say!(
        "{extent}, with these rows, the assumed indexes and {faults}. Each session runs once, without retries.",
        "{extent:#}。前提：使用这些数据和假定的索引，{faults:#}；每个会话只执行一次，不重试。"
    )
}

pub(super) fn notes(design: &Design, alone: &[Trace], caveats: &Caveats) -> Vec<Note> {
    let mut notes = design.workload.notes.clone();
    notes.extend(caveats.notes());
    notes.extend(design.commands().filter_map(|command| try_lock(command).or_else(|| own_level(command))));
    if design.sessions.len() == 1 {
        notes.extend(alone.iter().filter_map(|trace| intention_locks(design, trace)));
        notes.extend(predicate_locks(design));
        notes.extend(likely_scans(design).into_iter().map(|(session, it)| likely_scan(design.command(session, it))));
        notes.extend(decisive_searches(design).map(|search| other_indexes(design, search)));
    }
    notes
}

fn intention_locks(design: &Design, trace: &Trace) -> Option<Note> {
    let transactions = trace.frames.iter().flat_map(|(state, _)| state.database.overview().transactions);
    let locks: BTreeSet<(usize, Mode)> = transactions.flat_map(|it| it.table_locks).collect();
    let list = Text::list(locks.iter().map(|(table, mode)| {
        let table = words::verbatim(&design.schema().tables[*table].name);
        let mode = if *mode == Mode::Shared { "IS" } else { "IX" };
        say!("{mode} on {table}", "{table:#}上的 {mode} 锁")
    }));
    (!locks.is_empty()).then(|| Note::new(None, say!("Table-level intention locks: {list}.", "表级意向锁：{list:#}。")))
}

fn predicate_locks(design: &Design) -> Option<Note> {
    let schema = design.schema();
    let text = Text::new(
        "Reads also take predicate locks (SIReadLock), which block nothing and are not shown.",
        "读取还会加谓词锁（SIReadLock）；它不阻塞任何操作，这里没有显示。",
    );
    (schema.engine == Engine::Postgres && schema.isolation == Isolation::Serializable).then(|| Note::new(None, text))
}

fn try_lock(command: &Command) -> Option<Note> {
    let text = Text::new(
        "If this lock is not available, the session is assumed to skip the work that it protects.",
        "假定获取这个锁失败时，会话会跳过它所保护的操作。",
    );
    command.is_unchecked_try_lock().then(|| Note::new(Some(command.line), text))
}

fn own_level(command: &Command) -> Option<Note> {
    let level = command.chosen_level()?.name();
    let text = say!(
        "The SQL sets {level} here, whichever level is selected.",
        "SQL 在这里指定了 {level}，不受所选隔离级别的影响。"
    );
    Some(Note::new(Some(command.line), text))
}

fn other_indexes(design: &Design, search: &OpenSearch) -> Note {
    let table = &design.schema().tables[search.table];
    let names = Text::list(search.rivals.iter().map(|rival| words::verbatim(index_name(table, *rival))));
    let text = say!(
        "The server may also use {names} here. To list those locks, choose the index that EXPLAIN shows.",
        "数据库在这里也可能使用{names:#}。要查看那种情况下的锁，请选择 EXPLAIN 显示的索引。"
    );
    Note::new(Some(design.command(search.session, search.command).line), text)
}

/// A single session's locks are listed for the assumed index only.
fn likely_scan(command: &Command) -> Note {
    let text = Text::new(
        "So many of the rows match that MySQL probably scans the whole table instead. To list those locks, choose table-scan for this statement.",
        "匹配的行占比很高，MySQL 很可能改用全表扫描。要查看那种情况下的锁，请为这条语句选择 table-scan。",
    );
    Note::new(Some(command.line), text)
}

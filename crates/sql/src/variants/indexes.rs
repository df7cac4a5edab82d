//! The variants in which the server uses another index than that of the fixed rule.
//!
//! Each search chooses by itself, even if another session runs the same statement: estimates change with the rows, and
//! a prepared statement can keep an older plan.

use super::VARIANTS_MAX;
use crate::choices::{Choices, IndexChoice};
use crate::error::Error;
use crate::explain::words;
use crate::run::{Design, index_name};
use crate::workload::{self, Command};
use faultline_database::{Access, Action, Block, Isolation, Plan, Query, Rows, Schema, Statement};
use faultline_text::{Text, say};
use std::sync::Arc;

/// A search of a table for which the server has a choice of indexes.
#[derive(Clone)]
pub(crate) struct OpenSearch {
    pub session: usize,
    /// The position of its command.
    pub command: usize,
    /// Counts the session's searches from 0.
    number: usize,
    /// In a join or a subquery, the first slot of its source.
    slot: Option<usize>,
    pub table: usize,
    /// The index of the fixed rule.
    pub assumed: usize,
    pub rivals: Vec<usize>,
}

fn open_searches(design: &Design) -> Vec<OpenSearch> {
    let schema = design.schema();
    let mut open = Vec::new();
    for (session, own) in design.sessions.iter().enumerate() {
        let mut all = Vec::new();
        for (command, Command { statement, .. }) in own.commands.iter().enumerate() {
            all.extend(searches(schema, statement).into_iter().map(|search| (command, search)));
        }

        for (number, (command, (slot, query))) in all.into_iter().enumerate() {
            let rivals = Plan::rivals(schema, &query);
            if !rivals.is_empty() {
                let assumed = Plan::usual_index(schema, &query);
                open.push(OpenSearch { session, command, number, slot, table: query.table, assumed, rivals });
            }
        }
    }
    open
}

/// Each with its [`OpenSearch::slot`], whose order does not depend on that of a join.
fn searches(schema: &Schema, statement: &Statement) -> Vec<(Option<usize>, Query)> {
    let mut all = Vec::new();
    match statement {
        Statement::Query(query) if !matches!(query.action, Action::Insert(..)) => all.push((None, Query::clone(query))),
        Statement::Compound(compound) => {
            let mut blocks = vec![compound.block()];
            while let Some(block) = blocks.pop() {
                all.extend(block.scans(schema).into_iter().map(|(source, query)| (Some(source.slots.start), query)));
                blocks.extend(block.inner_blocks());
            }
        }
        _ => {}
    }
    all.sort_by_key(|(slot, _)| *slot);
    all
}

/// Those whose index can change a verdict. A read of a snapshot returns the same rows through any, unless it keeps only some.
pub(crate) fn decisive_searches<'d>(design: &'d Design) -> impl Iterator<Item = &'d OpenSearch> {
    let mut levels = design.commands().filter_map(Command::chosen_level).chain([design.schema().isolation]);
    let all_matter = levels.any(|level| matches!(level, Isolation::Serializable | Isolation::ReadUncommitted));
    design.open_searches.iter().filter(move |search| {
        let command = design.command(search.session, search.command);
        let keeps_some = match &command.statement {
            Statement::Query(query) => query.limit.is_some() || query.offset > 0,
            Statement::Compound(compound) => keeps_some_rows(compound.block()),
            _ => false,
        };
        let keeps_last = command.captures.iter().any(|it| matches!(it.source, workload::Source::LastRow(_)));
        all_matter || command.locks() || keeps_some || keeps_last
    })
}

fn keeps_some_rows(block: &Block) -> bool {
    block.limit.is_some() || block.offset > 0 || block.inner_blocks().any(keeps_some_rows)
}

/// Every combination, those with the fewest other indexes first. One more than fits shows that some are left out.
pub(super) fn combinations(design: &Design, given: &Choices) -> Vec<Choices> {
    if given.indexes.is_some() {
        return Vec::new();
    }

    let mut all: Vec<Vec<IndexChoice>> = vec![Vec::new()];
    for search in decisive_searches(design) {
        let table = &design.schema().tables[search.table];
        for earlier in all.clone() {
            for &rival in &search.rivals {
                let index = index_name(table, rival).to_owned();
                let choice = IndexChoice { session: search.session, search: search.number, index };
                all.push([&earlier[..], &[choice]].concat());
            }
        }
        all.sort_by_key(Vec::len);
        all.truncate(VARIANTS_MAX + 1);
    }
    all.into_iter().skip(1).map(|indexes| Choices { indexes: Some(indexes), ..design.choices.clone() }).collect()
}

pub(super) fn use_indexes(design: &mut Design) -> Result<(), Error> {
    design.open_searches = open_searches(design);
    let schema = &design.workload.schema;

    let mut uses = Vec::new();
    for choice in design.choices.other_indexes() {
        let (search, index) = chosen(design, choice).ok_or_else(|| {
            Error::new(say!(
                "“plan={choice}” names no other index that this search could use. Correct it, or remove the option.",
                "“plan={choice}”不是这次查找可能使用的其他索引。请改正，或删除该选项。"
            ))
        })?;

        let statement = &mut design.sessions[search.session].commands[search.command].statement;
        match statement {
            Statement::Query(query) => Arc::make_mut(query).access = Some(Access::Index(index)),
            Statement::Compound(compound) => {
                let mut block = compound.block().clone();
                force(&mut block, search.slot, index);
                *statement = compound.with_block(schema, block);
            }
            _ => {}
        }

        let name = words::verbatim(index_name(&schema.tables[search.table], index));
        let statement = words::statement(design, search.session, search.command);
        uses.push(say!("the index {name} for {statement}", "为{statement:#}选择索引{name:#}"));
    }

    if !uses.is_empty() {
        let engine = schema.engine.name();
        let list = Text::list(uses);
        design.conditions.push(say!("{engine} chooses {list}", "{engine} {list:#}"));
    }
    Ok(())
}

fn chosen(design: &Design, choice: &IndexChoice) -> Option<(OpenSearch, usize)> {
    let search = design.open_searches.iter().find(|it| (it.session, it.number) == (choice.session, choice.search))?;
    let table = &design.schema().tables[search.table];
    let index = search.rivals.iter().find(|it| index_name(table, **it).eq_ignore_ascii_case(&choice.index))?;
    Some((search.clone(), *index))
}

fn force(block: &mut Block, slot: Option<usize>, index: usize) {
    for source in &mut block.sources {
        match &mut source.rows {
            Rows::Table(query) if Some(source.slots.start) == slot => query.access = Some(Access::Index(index)),
            Rows::Table(_) => {}
            Rows::Derived(derived) => force(derived, slot, index),
        }
    }
    for subquery in &mut block.subqueries {
        force(&mut subquery.block, slot, index);
    }
}

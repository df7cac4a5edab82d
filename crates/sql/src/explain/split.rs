//! The sentences about a read in one transaction and a write in a later one.

use super::words;
use crate::answer::Note;
use crate::run::{Design, Executed};
use crate::search::premise::{Premise, Reliance};
use crate::search::serial::{Stale, Unclear};
use faultline_database::{Datum, Expression, Projection};
use faultline_text::{Text, say};

const REMEDY: Text = Text::new(
    "Put both in one transaction and read with FOR UPDATE, or repeat the check in the write's WHERE.",
    "请把两者放进同一个事务并用 FOR UPDATE 读取，或在写入的 WHERE 中再次检查。",
);

/// PostgreSQL rejects `FOR UPDATE` with an aggregate, and its row locks would not stop an insert.
const AGGREGATE_REMEDY: Text = Text::new(
    "The read is an aggregate, so put both in one serializable transaction and retry if it fails. To number rows, use a sequence or a unique key.",
    "这次读取是聚合查询，请把两者放进同一个可串行化事务，失败时重试。如果是为了生成编号，请使用序列或唯一键。",
);

fn subject(design: &Design, executed: &Executed) -> Text {
    words::statement(design, executed.session, executed.command)
}

fn verb(design: &Design, executed: &Executed) -> String {
    words::verb(&design.command(executed.session, executed.command).sql)
}

pub(super) fn violation(design: &Design, Stale { premise, change }: &Stale) -> Text {
    let name = words::name(design, premise.read.session);
    let read = subject(design, &premise.read);
    let write = verb(design, &premise.write);
    let Some((other, [old, new])) = change else {
        return say!(
            "No: {name}'s {write} relies on a read in an earlier transaction, and in every serial order that fits, that read is stale.",
            "不是：{name:#}的 {write} 依赖之前事务中的读取，而在每种可能的串行顺序中，读到的都已是旧值。"
        );
    };

    let other = words::name(design, *other);
    let seen = words::reply(&premise.read.statement, &premise.read.reply);
    match (premise.reliance, overwritten(design, premise, old, new)) {
        (Reliance::Overwrite, Some((column, [old, new]))) => say!(
            "No, a lost update: {name} reads {column} = {old}, {other} changes it to {new}, and {name} overwrites that in a later transaction.",
            "不是，出现了丢失更新：{name:#}读到 {column} = {old}，{other:#}把它改成 {new}，随后{name:#}在另一个事务中将其覆盖。"
        ),
        (Reliance::Absence, _) => say!(
            "No, a check-then-insert race: {read} finds no row, {other} adds one, and {name} still inserts its own in a later transaction.",
            "不是，先查后插出现了竞争：{read:#}没有查到记录，{other:#}写入了一条，随后{name:#}仍在另一个事务中插入。"
        ),
        _ => say!(
            "No, a stale read: {read} {seen}, {other} changes that, and {name}'s {write} still relies on it in a later transaction.",
            "不是，写入依赖了旧值：{read:#}{seen:#}，{other:#}改变了这个结果，而{name:#}在之后的事务中仍据此执行 {write}。"
        ),
    }
}

/// The column that differs, with both values. Each of the probe's rows begins with its primary key.
fn overwritten(
    design: &Design,
    premise: &Premise,
    old: &[Vec<Datum>],
    new: &[Vec<Datum>],
) -> Option<(String, [String; 2])> {
    let probe = premise.probe.statement.queries().first()?;
    let width = design.schema().tables[probe.table].indexes().first()?.columns.len();
    let old = old.iter().find(|row| !new.contains(row))?;
    let new = new.iter().find(|row| row.get(..width) == old.get(..width))?;

    let items = &probe.projection.as_ref()?.items;
    let (item, (old, new)) = items.iter().zip(old.iter().zip(new)).find(|(_, (old, new))| old != new)?;
    let Expression::Column(column) = item else { return None };
    Some((column.to_string(), [old, new].map(Datum::literal)))
}

/// Why serializability is not checked.
pub(super) fn unclear(Unclear { session, read, write }: &Unclear) -> Note {
    let name = words::session_name(session);
    let mut projections = read.statement.queries().iter().filter_map(|it| it.projection.as_ref());
    let remedy = if projections.any(Projection::is_summary) { AGGREGATE_REMEDY } else { REMEDY };
    let [read, verb] = [read, write].map(|it| words::verb(&it.sql));
    let text = say!(
        "The result of {name}'s {read} can be stale by the time of its {verb} in a later transaction, and the SQL does not show whether the {verb} depends on it. {remedy} If it does not depend on it, remove the read.",
        "{name:#}的 {read} 的结果在之后的事务执行 {verb} 时可能已经过期，而从 SQL 看不出这条 {verb} 是否依赖它。{remedy:#}如果并不依赖，请删除这次读取。"
    );
    Note::new(Some(write.line), text)
}

//! The answer for a property that may hold only because of a missing `BEGIN` or `ROLLBACK`, or an assumed plan.

use super::{assumptions, split, words};
use crate::run::{Design, Trace};
use crate::search::Property;
use crate::workload::{Command, Session};
use faultline_database::{Action, Engine};
use faultline_text::{Text, say};

pub(super) fn sentence(design: &Design, property: Property, alone: &[Trace]) -> Option<Text> {
    match (property, split::warning(design).map(|note| note.text)) {
        (Property::Serializable, Some(text)) => {
            Some(say!("Only as separate transactions: {text}", "仅就各个独立的事务而言是：{text:#}"))
        }
        (Property::NoDeadlock, None) if design.sessions.len() > 1 => {
            autocommit(design).or_else(|| assumed_commit(design)).or_else(|| index_merge(design, alone))
        }
        _ => None,
    }
}

fn autocommit(design: &Design) -> Option<Text> {
    let session = design.sessions.iter().find(|session| {
        let locking = session.commands.iter().filter_map(Command::query).filter(|it| it.locking().is_some());
        !session.has_begin() && locking.count() > 1
    })?;
    let name = words::verbatim(&session.name);
    Some(say!(
        "Not as written, but {name} has no BEGIN, so each statement releases its locks at once. Add BEGIN if they are one transaction.",
        "按目前的写法不会，但{name:#}没有 BEGIN，每条语句执行完就释放锁。如果它们属于同一个事务，请加上 BEGIN。"
    ))
}

/// InnoDB's duplicate-key deadlock needs one insert that rolls back, and two that wait for it.
fn assumed_commit(design: &Design) -> Option<Text> {
    let inserts = |session: &&Session| {
        session.commands.iter().filter_map(Command::query).any(|it| matches!(it.action, Action::Insert(..)))
    };
    let mut inserting = design.sessions.iter().filter(inserts);
    if design.schema().engine != Engine::InnoDb || design.faults > 0 || inserting.clone().count() < 3 {
        return None;
    }

    let name = words::verbatim(&inserting.find(|it| it.has_assumed_commit())?.name);
    Some(say!(
        "Not if the open transactions commit. A rollback can deadlock inserts of the same key: end {name} with ROLLBACK to check that.",
        "如果未结束的事务都提交，就不会。但回滚可能让插入同一个键的事务死锁：在{name:#}的末尾加上 ROLLBACK 即可检查。"
    ))
}

fn index_merge(design: &Design, alone: &[Trace]) -> Option<Text> {
    (!assumptions::index_merges(design, alone).is_empty()).then_some(Text::new(
        "Not with the assumed indexes, but MySQL may choose an index merge, which can deadlock and is not modelled. Look for index_merge in EXPLAIN.",
        "按假定的索引不会，但 MySQL 可能选择索引合并；它可能导致死锁，而且没有建模。请检查 EXPLAIN 中是否有 index_merge。",
    ))
}

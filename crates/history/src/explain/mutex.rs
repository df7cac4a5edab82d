//! Violations of a mutex: two holders, a release by another client, or a fencing token that did not increase.

use super::{Case, Explanation};
use crate::{Action, Operation, Value};
use faultline_check::IdMap;
use faultline_text::say;

pub(super) fn explain(case: &Case) -> Option<Explanation> {
    let me = case.me();
    match case.violating.action {
        Action::FailedAcquire => {
            let says =
                say!("{me} was refused the lock, but no client held it.", "没有客户端持有锁，{me:#}却加锁失败了。");
            return Some(Explanation::new(says, []));
        }
        Action::FailedRelease => {
            let says =
                say!("{me} held the lock, but its release returned false.", "{me:#}持有锁，解锁却返回了 false。");
            return Some(Explanation::new(says, holder(case).map(|(index, _)| index)));
        }
        _ => {}
    }
    let Action::Acquire { .. } = case.violating.action else {
        let Some((index, holder)) = holder(case).filter(|(_, holder)| holder.process != case.violating.process) else {
            let says = say!("{me} released the lock without holding it.", "{me:#}没有持有锁，却释放成功了。");
            let failed = case.failed().find(|it| it.process == case.violating.process && it.action != Action::Release);
            let last =
                case.earlier().rfind(|(_, other)| other.process == case.violating.process && !other.action.is_read());
            let failed = failed.filter(|failed| last.is_none_or(|(_, last)| last.called < failed.called));
            let saw = say!("{me} released the lock", "{me:#}释放了锁");
            let is_free = last.is_none_or(|(_, last)| last.action == Action::Release);
            return is_free
                .then(|| failed.map_or_else(|| Explanation::new(says, []), |failed| case.blame(saw, failed)));
        };
        let who = case.client(holder);
        return Some(Explanation::new(
            say!("{me} released the lock that {who} held.", "{me:#}释放了{who:#}持有的锁。"),
            [index],
        ));
    };
    let Some((index, holder)) = holder(case) else { return stale_token(case) };
    let who = case.client(holder);
    let is_release = |failed: &&Operation| failed.action == Action::Release && failed.process == holder.process;
    let says = match case.failed().filter(is_release).filter(|failed| failed.called > holder.returned).last() {
        Some(failed) => {
            let line = case.object.history.line_number(failed.response);
            let says = say!(
                "{me} acquired the lock while {who} held it: {who}'s release failed on line {line}.",
                "{who:#}仍持有锁（第 {line} 行释放失败），{me:#}却加锁成功了。"
            );
            return Some(Explanation { failed: Some(*failed), ..Explanation::new(says, [index]) });
        }
        None if holder.process == case.violating.process => say!(
            "{me} acquired the lock again without releasing it, but a mutex is not reentrant.",
            "{me:#}没有释放就再次加锁成功，但互斥锁不可重入。"
        ),
        None => say!("{me} acquired the lock while {who} held it.", "{who:#}仍持有锁，{me:#}却加锁成功了。"),
    };
    Some(Explanation::new(says, [index]))
}

/// The latest acquisition that responded before the violating operation did, and whose release had not been invoked.
fn holder<'a>(case: &Case<'a>) -> Option<(usize, &'a Operation)> {
    let mut held = IdMap::default();
    for (index, other) in case.others() {
        match other.action {
            Action::Acquire { .. } if other.returned < case.violating.returned => _ = held.insert(other.process, index),
            Action::Acquire { .. } | Action::FailedAcquire | Action::FailedRelease => {}
            // A process may release what it took under an earlier number.
            _ if held.remove(&other.process).is_none() => held.clear(),
            _ => {}
        }
    }
    held.into_values().max().map(|index| (index, &case.object.operations[index]))
}

fn stale_token(case: &Case) -> Option<Explanation> {
    let token = |operation: &Operation| match operation.action {
        Action::Acquire { token } if token != Value::NIL => Some(case.object.history.integer(token)),
        _ => None,
    };
    let before = case.others().filter(|(_, other)| other.returned < case.violating.returned);
    let (highest, index) = before.filter_map(|(index, other)| Some((token(other)?, index))).max()?;
    let me = case.me();
    let own = token(case.violating)?;
    let who = case.client(&case.object.operations[index]);
    let says = say!(
        "{me} got fencing token {own} after {who} had got {highest}, but tokens must increase.",
        "{who:#}已经拿到 fencing token {highest}，此后{me:#}却拿到 {own}，而 token 必须递增。"
    );
    (own <= highest).then(|| Explanation::new(says, [index]))
}

//! The sentence that explains a deadlock.

use super::locks::Locks;
use super::words;
use crate::answer::Span;
use crate::run::{Design, Trace, connection, position};
use crate::schedule::Move;
use crate::search::Incident;
use faultline_text::{Text, say};

pub(super) fn sentence(design: &Design, trace: &Trace) -> Option<Text> {
    let frame = Incident::Deadlock.frame(trace)?;
    let detected = trace.frames[frame].1.effects.deadlock.as_ref();
    let (database, cycle) = match detected {
        Some(deadlock) => (&deadlock.before, deadlock.cycle.clone()),
        None => {
            let database = &trace.last.database;
            (database, (0..design.sessions.len()).find_map(|session| database.cycle(connection(session)))?)
        }
    };

    let mut cycle: Vec<usize> = cycle.into_iter().map(position).collect();
    let first = (0..cycle.len()).min_by_key(|at| cycle[*at])?;
    cycle.rotate_left(first);

    let locks = Locks::of(database);
    let cause = symmetric(design, &locks, &cycle).or_else(|| waits(design, &locks, &cycle))?;
    let condition = condition(design, trace, frame);
    let ending = if detected.is_some() {
        Text::NONE
    } else {
        Text::new("; the server does not detect this cycle", "；数据库检测不到这个环")
    };
    Some(say!("Yes{condition}: {cause}{ending}.", "会{condition:#}：{cause:#}{ending:#}。"))
}

fn condition(design: &Design, trace: &Trace, frame: usize) -> Text {
    let unusual = trace.schedule.0[..=frame].iter().find_map(|it| {
        let Some(session) = it.session() else {
            return Some(Text::new(
                ", if InnoDB purges a deleted record in between",
                "（如果 InnoDB 在此期间 purge 了已删除的记录）",
            ));
        };
        let name = words::name(design, session);
        match it {
            Move::BitmapScan(_) | Move::SequentialScan(_) => Some(say!(
                ", if PostgreSQL reads {name}'s rows in heap order",
                "（如果 PostgreSQL 按堆中的顺序读取{name:#}的行）"
            )),
            Move::IgnoreError(_) => Some(say!(
                ", if {name} goes on after the duplicate-key error",
                "（如果{name:#}在唯一键冲突后继续执行）"
            )),
            Move::Disconnect(_) => Some(say!(", if {name}'s connection breaks", "（如果{name:#}的连接断开）")),
            _ => None,
        }
    });
    let race = trace
        .needs_race()
        .then_some(Text::new(", if the statements run at the same moment", "（如果语句恰好同时执行）"));
    unusual.or(race).unwrap_or(Text::NONE)
}

/// Two sessions hold compatible locks in one place, and then need more there.
fn symmetric(design: &Design, locks: &Locks, cycle: &[usize]) -> Option<Text> {
    let [one, other] = *cycle else { return None };
    let (request, obstacle) = locks.conflict(one, other)?;
    let (other_request, other_obstacle) = locks.conflict(other, one)?;
    if !request.is_beside(other_request)
        || request.kind != other_request.kind
        || obstacle.lock.is_waiting
        || other_obstacle.lock.is_waiting
    {
        return None;
    }

    let names = words::names(design, cycle);
    let both = if design.sessions.len() == 2 {
        Text::new("both", "两个事务都")
    } else {
        say!("{names} both", "{names:#}都")
    };
    let target = request.target();
    if request.lock.span == Span::InsertIntention {
        return Some(say!(
            "{both} lock the gap {target}, and then both insert into it",
            "{both:#}锁住了{target:#} 这个间隙，然后又都往里插入"
        ));
    }

    // A next-key request does not mean that both hold the gap.
    let target =
        [obstacle, other_obstacle].iter().find(|it| it.lock.span == Span::Record).map_or(target, |it| it.target());
    (!obstacle.lock.is_exclusive && !other_obstacle.lock.is_exclusive).then(|| {
        say!(
            "{both} hold a shared lock on {target}, and then both need an exclusive one",
            "{both:#}持有{target:#} 上的共享锁，然后又都申请排他锁"
        )
    })
}

fn waits(design: &Design, locks: &Locks, cycle: &[usize]) -> Option<Text> {
    let mut clauses = (0..cycle.len()).map(|at| {
        let blocker = cycle[(at + 1) % cycle.len()];
        let name = words::name(design, cycle[at]);
        let wait = locks.wait(cycle[at], blocker, &words::name(design, blocker));
        say!("{name} {wait}", "{name:#}{wait:#}")
    });

    let last = clauses.next_back()?;
    let others = clauses.reduce(|earlier, next| say!("{earlier}, {next}", "{earlier:#}，{next:#}"))?;
    Some(say!("{others}, and {last}", "{others:#}，而{last:#}"))
}

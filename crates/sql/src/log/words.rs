//! A log's locks and waits in words.

use super::{Damage, Log, Place, Purpose, RecordLock, Request, Zone};
use crate::answer::{Note, Span};
use crate::explain::words::{abridged, line_ranges, verbatim};
use faultline_database::Engine;
use faultline_text::{Text, say};

/// "an exclusive gap lock".
fn kind(lock: &RecordLock) -> Text {
    let mode = if lock.is_exclusive { Text::new("an exclusive", "排他") } else { Text::new("a shared", "共享") };
    let is_at_end = !lock.records.is_empty() && lock.records.iter().all(|record| record.key.is_none());
    match lock.span {
        Span::InsertIntention => Text::new("an insert intention lock", "插入意向锁"),
        Span::Record => say!("{mode} record lock", "{mode:#}记录锁"),
        Span::NextKey if !is_at_end => say!("{mode} next-key lock", "{mode:#}临键锁"),
        Span::Gap | Span::NextKey => say!("{mode} gap lock", "{mode:#}间隙锁"),
    }
}

/// "the gap before (20, 2) in orders.idx_no".
fn target(log: &Log, lock: &RecordLock) -> Text {
    let index = verbatim(&format!("{}.{}", log.table_name(lock), lock.index));
    let keys = Vec::from_iter(lock.records.iter().filter_map(|record| record.key.clone()));
    let listed = abridged(&keys);
    match (lock.span, keys.is_empty()) {
        (_, true) if !lock.records.is_empty() => say!("the last gap of {index}", "{index:#}的最后一个间隙"),
        (Span::Gap | Span::InsertIntention, true) => say!("a gap in {index}", "{index:#}的某个间隙"),
        (Span::Gap | Span::InsertIntention, false) => {
            say!("the gap before {listed} in {index}", "{index:#}中 {listed:#} 之前的间隙")
        }
        (_, true) => say!("a record in {index}", "{index:#}的某条记录"),
        (_, false) => say!("record {listed} in {index}", "{index:#}的记录 {listed:#}"),
    }
}

pub(super) fn held(log: &Log, locks: &[RecordLock]) -> Option<Text> {
    let granted = Vec::from_iter(locks.iter().filter(|lock| !lock.is_waiting));
    let list = Text::list(granted.iter().map(|lock| {
        let [kind, target] = [kind(lock), target(log, lock)];
        say!("{kind} on {target}", "{target:#}上的{kind:#}")
    }));
    (!granted.is_empty()).then(|| say!("holds {list}", "持有{list:#}"))
}

pub(super) fn wait(log: &Log, waiter: usize) -> Text {
    let other = verbatim(&log.blocker(waiter).name);
    let request = match &log.parties[waiter].request {
        Request::Record(request) => request,
        Request::Row(None) => {
            return say!("waits for a row that {other} has locked or written", "等待{other:#}已锁定或写入的某一行");
        }
        Request::Queue(tuple) => {
            return say!(
                "queues behind {other} for the row at ctid {tuple}",
                "排在{other:#}之后，等待 ctid 为 {tuple} 的行"
            );
        }
        Request::Row(Some(Place { relation, purpose: Purpose::ExclusionConstraint, .. })) => {
            return say!(
                "waits for {other}'s uncommitted write of a conflicting row in {relation}",
                "等待{other:#}对 {relation} 中冲突行尚未提交的写入"
            );
        }
        Request::Row(Some(Place { relation, purpose: Purpose::UniqueKey, .. })) => {
            return say!(
                "waits for {other}'s uncommitted write of the same key in {relation}",
                "等待{other:#}对 {relation} 中同一个键尚未提交的写入"
            );
        }
        Request::Row(Some(Place { relation, tuple, .. })) => {
            return say!(
                "waits for the row of {relation} at ctid {tuple}, which {other} has locked",
                "等待 {relation} 中 ctid 为 {tuple} 的行，它已被{other:#}锁定"
            );
        }
        Request::Advisory(key) => {
            return say!("waits for {other}'s advisory lock {key}", "等待{other:#}持有的咨询锁 {key}");
        }
        Request::Table(lock) | Request::Other(lock) => {
            return say!("waits for {lock}, which {other} blocks", "等待 {lock}，被{other:#}阻塞");
        }
    };

    let [wanted, target] = [kind(request), target(log, request)];
    let wants = match request.span {
        Span::InsertIntention => say!("waits to insert into {target}", "等待向{target:#}插入"),
        _ => say!("waits for {wanted} on {target}", "等待{target:#}上的{wanted:#}"),
    };
    match log.obstacle(waiter).map(|lock| (kind(lock), lock.is_waiting)) {
        Some((held, false)) => say!("{wants}, where {other} holds {held}", "{wants:#}，{other:#}在此持有{held:#}"),
        Some((held, true)) => {
            say!("{wants}, behind {other}'s request for {held}", "{wants:#}，排在{other:#}的{held:#}请求之后")
        }
        None if log.is_abridged && log.blocker(waiter).holds.is_empty() => {
            say!("{wants}; the log omits {other}'s lock there", "{wants:#}；日志没有给出{other:#}在此处的锁")
        }
        None => say!("{wants}; no lock of {other} was read there", "{wants:#}；没有读到{other:#}在此处的锁"),
    }
}

/// What the log cannot show.
pub(super) fn limits(log: &Log) -> Text {
    let mut all = vec![Text::new(
        "The log shows only the statement that each transaction was running, not the earlier ones that may have taken its locks, nor its isolation level.",
        "日志只记录每个事务正在执行的语句，不包含此前可能加锁的语句，也不包含隔离级别。",
    )];
    if !log.unread_lines.is_empty() {
        let lines = line_ranges(&log.unread_lines);
        all.push(say!("Within the log, {lines} could not be read.", "日志中的{lines:#}无法解析。"));
    }

    let missing = log.parties.iter().filter(|party| party.statement.is_none()).count();
    if log.engine == Engine::Postgres && missing == log.parties.len() {
        all.push(Text::new(
            "No statement was read. The server's log has that of each transaction.",
            "没有读到语句。服务器日志中记录了每个事务的语句。",
        ));
    } else if missing > 0 {
        all.push(Text::new("Not every transaction's statement was read.", "有事务的语句没有读到。"));
    }
    if log.engine == Engine::Postgres {
        all.push(Text::new(
            "PostgreSQL names only the row that the victim waits for.",
            "PostgreSQL 只给出被回滚的事务等待的那一行。",
        ));
    }
    if log.engine == Engine::InnoDb {
        all.push(Text::new(
            "If your error is later than this report, it is another deadlock. InnoDB does not record one on metadata locks, which concurrent DDL such as ALTER TABLE can cause.",
            "如果报错的时间晚于这份报告，那是另一次死锁。并发的 DDL（例如 ALTER TABLE）可能造成元数据锁（MDL）死锁，InnoDB 不会记录它。",
        ));
    }
    if log.is_abridged {
        all.push(Text::new(
            "A log in this older format omits the first transaction's locks, and any third transaction in the cycle.",
            "这种旧格式的日志不记录第一个事务持有的锁，也不记录环中的第三个事务。",
        ));
    }
    if log.victim.is_none() {
        all.push(Text::new(
            "No line was read that names the transaction that was rolled back.",
            "没有读到指明哪个事务被回滚的行。",
        ));
    }
    all.into_iter().reduce(|earlier, next| say!("{earlier} {next}", "{earlier:#}{next:#}")).unwrap_or(Text::NONE)
}

/// When it was logged, and the server's IDs of the transactions.
pub(super) fn origin(log: &Log) -> Option<Text> {
    let mut parts = Vec::from_iter(log.time.as_deref().map(verbatim));
    for party in &log.parties {
        let name = &party.name;
        parts.extend(party.transaction.as_ref().map(|id| say!("{name} is transaction {id}", "{name} 是事务 {id}")));
    }
    parts.into_iter().reduce(|earlier, next| say!("{earlier} · {next}", "{} · {}", earlier.zh, next.zh))
}

pub(super) fn notes(log: &Log) -> Vec<Note> {
    let count = log.count;
    let several = (count > 1).then(|| {
        say!(
            "The text has {count} deadlocks. This is the last that is whole.",
            "文本中有 {count} 次死锁，这里显示最后一次完整的记录。"
        )
    });
    let keys = log.has_keys().then_some(Text::new(
        "The log has keys as bytes. Without a schema, their types are inferred. A key in a secondary index ends with the primary key. A value that the log cuts after 30 bytes is completed from the waiting statement, or else ends in …; one that was not read is ?.",
        "日志中的键是原始字节；没有表结构时，类型是推断出来的。二级索引的键以主键结尾。日志只记录一个值的前 30 个字节，其余部分根据等待中的语句补全，无法补全时以 … 结尾；没有读到的值显示为 ?。",
    ));
    let zone = log.zone.map(|zone| match zone {
        Zone::Unknown => Text::new(
            "A TIMESTAMP in a key is shown in UTC, as InnoDB stores it. The statements may use another time zone.",
            "键中的 TIMESTAMP 按 InnoDB 存储的 UTC 时间显示，语句使用的可能是其他时区。",
        ),
        Zone::MinutesEast(minutes) => {
            let sign = if minutes < 0 { '-' } else { '+' };
            let offset = format!("UTC{sign}{:02}:{:02}", minutes.abs() / 60, minutes.abs() % 60);
            say!(
                "A TIMESTAMP in a key is shown in {offset}, the time zone in which the statements match their records.",
                "键中的 TIMESTAMP 按 {offset} 显示：在该时区下，语句与它们等待的记录一致。"
            )
        }
    });
    several.into_iter().chain(keys).chain(zone).map(|text| Note::new(None, text)).collect()
}

impl Log {
    /// Why a statement is not the one that ran, if any is not.
    pub fn damage(&self) -> Option<Text> {
        let mut statements = self.parties.iter().filter_map(|party| Some((&party.name, party.statement.as_ref()?)));
        let (name, damage) = statements.find_map(|(name, statement)| Some((name, statement.damage?)))?;
        Some(match (damage, self.engine) {
            (Damage::Cut, Engine::Postgres) => say!(
                "{name}'s statement is incomplete: it has the length at which PostgreSQL cuts one. To log more, raise track_activity_query_size.",
                "{name} 的语句不完整：它的长度达到了 PostgreSQL 截断语句的上限。调大 track_activity_query_size 可以记录更长的语句。"
            ),
            (Damage::Cut, Engine::InnoDb) => say!(
                "{name}'s statement is incomplete: it has the length at which InnoDB cuts one.",
                "{name} 的语句不完整：它的长度达到了 InnoDB 截断语句的上限。"
            ),
            (Damage::Binary, _) => say!(
                "{name}'s statement is incomplete: it has bytes that are not UTF-8, such as a binary value, which can be written as x'…'.",
                "{name} 的语句不完整：其中有不是 UTF-8 的字节，例如二进制值；这种值可以写成 x'…'。"
            ),
        })
    }
}

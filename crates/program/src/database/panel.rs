//! A `Database`'s locks and versions as a view model.

use crate::node::ProgramNode;
use faultline_database::overview::{IndexOverview, Lock, LockKind, Overview, RecordOverview, TransactionOverview};
use faultline_database::{Database, Datum, Engine, Isolation, Mode, Schema, Session};
use faultline_lang::{client, excerpt};
use faultline_protocol::card::{Band, BandKind, Card, literal};
use faultline_sim::show::{IndexRecord, LockMark, RecordAccess, TableIndex, Tables, TransactionLane};
use faultline_sim::trace::NodeId;
use faultline_text::Text;

/// More records and characters than a picture has room for.
const RECORDS_MAX: usize = 64;
const TEXT_MAX: usize = 40;

/// The first database that is busy, or else the first. `None` if the program has no transactions, so that nothing waits.
pub(crate) fn tables(nodes: &[&ProgramNode]) -> Option<Tables> {
    let system = nodes.first()?.system();
    let clients: Vec<u8> = (0..nodes.len() as u8).filter(|node| system.has_transactions(*node)).collect();
    let databases =
        || nodes.iter().filter_map(|node| Some((*node, system.nodes[usize::from(node.me)].schema.as_deref()?)));
    let is_busy =
        |(node, _): &(&ProgramNode, _)| node.process.database().is_some_and(|it| it.transactions().next().is_some());
    let (node, schema) = databases().find(is_busy).or(databases().next()).filter(|_| !clients.is_empty())?;
    let deadlock = node.report.as_ref().and_then(|report| report.statements.deadlock.as_deref());
    let overview = deadlock.map(|deadlock| &deadlock.before).or(node.process.database()).map(|it| it.overview());
    let Overview { indexes, transactions, advisory, .. } = overview.unwrap_or_default();

    let mut lanes: Vec<(u8, Option<&TransactionOverview>)> = Vec::new();
    for node in 0..nodes.len() as u8 {
        let own = transactions.iter().filter(|transaction| client(transaction.session) == node);
        let is_idle = clients.contains(&node) && own.clone().next().is_none();
        lanes.extend(own.map(Some).chain(is_idle.then_some(None)).map(|transaction| (node, transaction)));
    }
    let sessions: Vec<Option<Session>> =
        lanes.iter().map(|(_, transaction)| transaction.map(|it| it.session)).collect();
    let positions = |all: &[Session]| -> Vec<u8> {
        all.iter().filter_map(|session| Some(sessions.iter().position(|own| *own == Some(*session))? as u8)).collect()
    };
    let lane = |(node, transaction): &(u8, Option<&TransactionOverview>)| TransactionLane {
        client: NodeId(*node),
        is_open: transaction.is_some(),
        note: transaction.and_then(|it| note(it, schema)),
        waits_for: transaction.map(|it| positions(&it.waits_for)).unwrap_or_default(),
    };
    Some(Tables {
        node: NodeId(node.me),
        engine: Text::same(schema.engine.name()),
        isolation: level(schema.isolation),
        indexes: indexes
            .iter()
            .map(|overview| index(overview, schema, &sessions))
            .chain(advisory_locks(&advisory, &sessions))
            .collect(),
        lanes: lanes.iter().map(lane).collect(),
        clients: clients.len() as u8,
        deadlock: deadlock.map(|deadlock| positions(&deadlock.cycle)).unwrap_or_default(),
    })
}

/// Gives each client whose statement is blocked a band, unless it has one that says more than a value.
pub(crate) fn mark_lock_waits(nodes: &[&ProgramNode], cards: &mut [Card]) {
    let blocked = nodes.iter().filter_map(|node| node.process.database()).flat_map(Database::blocked);
    for node in blocked.map(|session| usize::from(client(session))) {
        let band = &mut cards[node].band;
        let is_up = nodes[node].process.memory().is_some();
        if is_up && band.as_ref().is_none_or(|band| band.kind == BandKind::Value) {
            *band = Some(Band::new(
                BandKind::Waiting,
                Text::new("Waits for a lock", "等待锁"),
                Text::new("Waiting", "等锁"),
            ));
        }
    }
}

/// In full and in short.
fn level(isolation: Isolation) -> [Text; 2] {
    let (short, zh) = match isolation {
        Isolation::ReadUncommitted => ("Read uncom.", "读未提交"),
        Isolation::ReadCommitted => ("Read com.", "读已提交"),
        Isolation::RepeatableRead => ("Repeatable", "可重复读"),
        Isolation::Serializable => ("Serializable", "串行化"),
    };
    [Text::new(isolation.name(), zh), Text::new(short, zh)]
}

fn note(transaction: &TransactionOverview, schema: &Schema) -> Option<Text> {
    if transaction.is_aborted {
        return Some(Text::new("aborted", "已失败"));
    }
    let [_, short] = level(transaction.isolation.filter(|own| *own != schema.isolation)?);
    Some(short)
}

fn text(text: impl ToString) -> Text {
    literal(excerpt(&text.to_string(), TEXT_MAX))
}

fn index(overview: &IndexOverview, schema: &Schema, sessions: &[Option<Session>]) -> TableIndex {
    // Only a locked record can be beyond the first ones.
    let records =
        overview.records.iter().enumerate().filter(|(position, it)| *position < RECORDS_MAX || !it.locks.is_empty());
    let end = sessions.iter().map(|session| mark(&overview.end, *session, LockKind::Record));
    let width = schema.tables[overview.table].indexes()[overview.index].columns.len();
    TableIndex {
        name: text(schema.tables[overview.table].index_name(overview.index)),
        records: records.map(|(_, it)| record(it, overview.index == 0, width, sessions)).collect(),
        end: (schema.engine == Engine::InnoDb).then(|| end.collect()),
    }
}

/// As a table with a record for each key.
fn advisory_locks(locks: &[(Datum, Lock)], sessions: &[Option<Session>]) -> Option<TableIndex> {
    let mut keys: Vec<&Datum> = locks.iter().filter(|(_, lock)| !lock.is_waiting).map(|(key, _)| key).collect();
    keys.dedup();

    let record = |key: &&Datum| {
        let own: Vec<Lock> = locks.iter().filter(|(own, _)| own == *key).map(|(_, lock)| *lock).collect();
        let claim = |session: &Option<Session>| RecordAccess {
            record: mark(&own, *session, LockKind::Gap),
            gap: None,
            sees: None,
            differs: false,
        };
        IndexRecord {
            key: text(key),
            value: Text::same(""),
            is_committed: true,
            claims: sessions.iter().map(claim).collect(),
        }
    };
    let records = keys.iter().take(RECORDS_MAX).map(record).collect();
    (!keys.is_empty()).then_some(TableIndex { name: Text::new("advisory locks", "咨询锁"), records, end: None })
}

/// A session's strongest lock, leaving out those of one kind.
fn mark(locks: &[Lock], session: Option<Session>, other: LockKind) -> Option<LockMark> {
    let mark = |lock: &Lock| match (lock.kind, lock.is_waiting, lock.mode) {
        (kind, ..) if kind == other || Some(lock.session) != session => None,
        (LockKind::InsertIntention, false, _) => None,
        (LockKind::InsertIntention, ..) => (other != LockKind::Gap).then_some(LockMark::WantsToInsert),
        (_, true, Mode::Shared | Mode::KeyShared) => Some(LockMark::WantsShared),
        (_, true, Mode::Exclusive | Mode::NoKeyExclusive) => Some(LockMark::WantsExclusive),
        (_, false, Mode::Shared | Mode::KeyShared) => Some(LockMark::Shared),
        (_, false, Mode::Exclusive | Mode::NoKeyExclusive) => Some(LockMark::Exclusive),
    };
    let marks: Vec<LockMark> = locks.iter().filter_map(mark).collect();
    Some(match *marks.iter().max()? {
        LockMark::WantsToInsert if marks.contains(&LockMark::Exclusive) => LockMark::ExclusiveAndWantsToInsert,
        LockMark::WantsToInsert if marks.contains(&LockMark::Shared) => LockMark::SharedAndWantsToInsert,
        strongest => strongest,
    })
}

/// `width` is the number of the index's own columns.
fn record(record: &RecordOverview, is_primary: bool, width: usize, sessions: &[Option<Session>]) -> IndexRecord {
    let RecordOverview { entry, is_deleted, committed, seen, locks } = record;
    let versions: Vec<&Datum> = committed.iter().chain(seen.iter().filter_map(|(_, it)| it.as_ref())).collect();
    let claim = |session: &Option<Session>| {
        let version = seen.iter().find(|(own, _)| Some(*own) == *session).map(|(_, version)| version);
        let differs = version.is_some_and(|version| version != committed);
        let sees = match version {
            Some(Some(row)) => Some(brief(row, &versions)),
            _ => differs.then_some(Text::new("no row", "不可见")),
        };
        RecordAccess {
            record: mark(locks, *session, LockKind::Gap),
            gap: mark(locks, *session, LockKind::Record),
            sees,
            differs,
        }
    };
    let list = |values: &[Datum]| values.iter().map(Datum::to_string).collect::<Vec<_>>().join(", ");
    let (values, key) = entry.split_at(width);
    let value = match committed {
        Some(row) => brief(row, &versions),
        None if *is_deleted => Text::new("deleted", "已删除"),
        None if is_primary => Text::new("new", "未提交"),
        None if key.is_empty() => Text::same(""),
        None => text(format!("id {}", list(key))),
    };
    IndexRecord {
        key: text(list(values)),
        value,
        is_committed: if is_primary { committed.is_some() } else { !is_deleted },
        claims: sessions.iter().map(claim).collect(),
    }
}

/// A row's values: those in which the versions differ, or else all.
fn brief(row: &Datum, versions: &[&Datum]) -> Text {
    let Datum::Columns(columns) = row else { return text(row) };
    let varies =
        |column: &(Datum, Datum)| versions.iter().any(|it| !matches!(it, Datum::Columns(own) if own.contains(column)));
    let has_varying = columns.iter().any(varies);
    let shown = columns.iter().filter(|column| !has_varying || varies(column));
    text(shown.map(|(_, value)| value.to_string()).collect::<Vec<_>>().join(", "))
}

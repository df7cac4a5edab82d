//! The data distribution panel: rows per shard, or lists of inserted rows or tables.

use super::map::Map;
use super::placement::{Layout, is_new_routing};
use super::queries::counts;
use super::settings::Work;
use super::store::{Key, Row};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// Above this many tables, only the number in use is shown.
const LETTERS_MAX: usize = 6;

const TITLE: Text = Text::new("Data distribution", "数据分布");

pub(super) fn panel(view: &View, layout: &Layout) -> Panel {
    let map = &Map::of(view, layout);
    let settings = &layout.settings;
    let indices = || (0..).zip(&map.stores).map(|(index, _)| index);
    let list = |name: Text, letters: &dyn Fn(u8) -> Vec<QueuedMessage>| {
        let of = |index| Mailbox { node: settings.shard(index), name: name.clone(), letters: letters(index) };
        Panel::Mailboxes(Mailboxes { title: TITLE, boxes: indices().map(of).collect() })
    };
    match settings.work {
        Work::Insert => list(Text::new("New rows", "新增的行"), &|index| {
            let letter = |id| QueuedMessage {
                name: format!("#{id}"),
                state: Text::new("inserted", "已插入"),
                kind: StatusKind::Idle,
            };
            map.stores[usize::from(index)].inserted.iter().map(letter).collect()
        }),
        Work::Count if settings.tables > 1 => {
            list(Text::new("Tables", "分表"), &|index| tables(&counts(map.layout, keys_at(map, index))))
        }
        work => {
            let written = written(map);
            let shards = indices().map(|index| rows(map, index, &written, map.precedes_cutover(view))).collect();
            Panel::Shards(Shards { title: TITLE, tells_all: matches!(work, Work::Nothing | Work::Count), shards })
        }
    }
}

fn keys_at<'a>(map: &'a Map, index: u8) -> impl Iterator<Item = Key> + 'a {
    map.layout.keys().filter(move |key| map.row(index, *key).is_some())
}

/// The values written to each row, on any shard.
type Written = SortedMap<Key, Vec<Option<Row>>>;

fn written(map: &Map) -> Written {
    let mut written = Written::new();
    for accepted in map.stores.iter().flat_map(|store| &store.log) {
        written.entry(accepted.change.key).or_default().push(accepted.change.row);
    }
    written
}

fn rows(map: &Map, index: u8, written: &Written, precedes_cutover: bool) -> ShardRows {
    let settings = &map.layout.settings;
    // Two shards that both accept writes to a row assign the same version.
    let lacks = |row: Row, write: &Row| {
        row.version < write.version || (is_new_routing(map.epoch) && row.version == write.version && row != *write)
    };
    let state = |key: Key| match (written.get(&key), map.row(index, key)) {
        (Some(writes), _) if writes.contains(&None) => RowState::Deleted,
        (Some(writes), Some(row)) if writes.iter().flatten().any(|write| lacks(row, write)) => RowState::Stale,
        _ if !map.layout.moves(key) => RowState::Stays,
        _ if map.home(key) != index => RowState::Copied,
        _ if !precedes_cutover || map.layout.owner(1, key) == index => RowState::Moved,
        _ => RowState::WillMove(settings.shard(map.layout.owner(1, key))),
    };
    let (mut keys, copies): (Vec<Key>, Vec<Key>) = keys_at(map, index).partition(|key| map.home(*key) == index);
    // After cutover, rows left on the old shard are never read.
    if precedes_cutover {
        keys.extend(copies);
    }
    ShardRows { node: settings.shard(index), rows: keys.into_iter().map(|key| (key, state(key))).collect() }
}

fn tables(counts: &[u32]) -> Vec<QueuedMessage> {
    let empty = |name| QueuedMessage { name, state: Text::new("empty", "空表"), kind: StatusKind::Idle };
    if counts.len() <= LETTERS_MAX {
        let letter = |(table, rows): (usize, &u32)| match rows {
            0 => empty(format!("t{table}")),
            _ => QueuedMessage {
                name: format!("t{table}"),
                state: say!("rows: {rows}", "{rows} 行"),
                kind: StatusKind::Holding,
            },
        };
        return counts.iter().enumerate().map(letter).collect();
    }
    let used = counts.iter().filter(|rows| **rows > 0).count();
    let in_use =
        QueuedMessage {
            name: format!("{used} ×"), state: Text::new("in use", "有数据"), kind: StatusKind::Holding
        };
    vec![in_use, empty(format!("{} ×", counts.len() - used))]
}

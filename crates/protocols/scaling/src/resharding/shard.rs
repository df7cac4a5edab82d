//! A shard, which serves the rows it owns and executes the migrator's commands.

use super::message::{Message, Order, Reply, Request, Scanned, ShardReport, Tail, Verb};
use super::placement::{Layout, is_new_routing};
use super::queries;
use super::settings::{Mistake, Strategy};
use super::slots::{Route, Slot};
use super::store::{Accepted, Key, Record, Row, RowChange, Store, WriteMode};
use faultline_components::NoTimer;
use faultline_protocol::prelude::*;
use std::sync::Arc;

#[derive(Clone, Serialize)]
pub struct Shard {
    #[serde(skip)]
    pub layout: Arc<Layout>,
    pub place: u8,
    /// Includes writes that are not yet durable.
    pub store: Store,
    /// Blocked requests, in arrival order.
    pub held: Vec<(NodeId, Request)>,
}

impl Shard {
    pub fn row(&self, key: Key) -> Option<Row> {
        self.store.row(&self.layout, self.place, key)
    }

    fn owns(&self, key: Key) -> bool {
        self.layout.owner(self.store.epoch, key) == self.place
    }

    pub fn record(&mut self, record: Record, turn: &mut Turn<Shard>) {
        self.store.apply(&record);
        turn.write(record);
    }

    fn route(&self, request: &Request) -> Route {
        let settings = &self.layout.settings;
        match request.verb {
            Verb::SecondWrite(_) => Route::Serve,
            _ if settings.strategy == Strategy::Slots => self.route_by_slot(request),
            verb if verb.is_first_write() && self.store.is_read_only => Route::Hold,
            _ if settings.mistake == Mistake::Unchecked => Route::Serve,
            // The client learned of the cutover before this shard did.
            _ if request.epoch > self.store.epoch => Route::Hold,
            _ if self.owns(request.key) => Route::Serve,
            _ => Route::Moved(self.layout.owner(self.store.epoch, request.key)),
        }
    }

    fn route_by_slot(&self, &Request { key, is_asking, .. }: &Request) -> Route {
        let owner = self.layout.owner(self.store.epoch, key);
        let target = self.layout.owner(1, key);
        let is_moving = self.store.has_open_slots && owner != target;
        let slot = match (owner == self.place, is_moving) {
            (true, true) => Slot::MigratingTo(target),
            (true, false) => Slot::Own,
            (false, true) if target == self.place => Slot::ImportingFrom(owner),
            (false, _) => Slot::At(owner),
        };
        let has_key = self.row(key).is_some();
        let is_in_transit = matches!(slot, Slot::MigratingTo(_)) && has_key && key <= self.store.locked_up_to;
        if is_in_transit { Route::Hold } else { slot.route(has_key, is_asking) }
    }

    fn serve(&mut self, request: &Request, turn: &mut Turn<Shard>) -> Reply {
        let key = request.key;
        let found = self.row(request.key);
        let row = match (request.verb, found) {
            (Verb::SecondWrite(row), _) => return self.write_second(RowChange { key, row }, turn),
            (_, None) => return Reply::ZeroRows,
            (Verb::Read, Some(row)) => return Reply::Row(row),
            (Verb::Update(value), Some(row)) => Some(Row { version: row.version + 1, value }),
            (Verb::Delete, Some(_)) => None,
        };
        let epoch = match self.layout.settings.mistake {
            Mistake::Unchecked => request.epoch,
            // An importing node writes under the next epoch.
            _ => self.store.epoch + u32::from(!self.owns(key)),
        };
        self.record(Record::Commit(Accepted { change: RowChange { key, row }, epoch }), turn);
        Reply::Written(row)
    }

    fn write_second(&mut self, change: RowChange, turn: &mut Turn<Shard>) -> Reply {
        let mode = match self.layout.settings.strategy {
            Strategy::Update => WriteMode::IfPresent,
            Strategy::Newer => WriteMode::IfAbsentOrNewer,
            _ => WriteMode::Overwrite,
        };
        if !mode.affects(self.row(change.key), change.row) {
            return Reply::ZeroRows;
        }
        self.record(Record::Carried(vec![change]), turn);
        Reply::Written(change.row)
    }

    /// The replies to requests that are no longer blocked.
    fn release(&mut self, turn: &mut Turn<Shard>) -> Vec<(NodeId, Message)> {
        let mut replies = Vec::new();
        for (client, request) in std::mem::take(&mut self.held) {
            let reply = match self.route(&request) {
                Route::Hold => {
                    self.held.push((client, request));
                    continue;
                }
                Route::Serve => self.serve(&request, turn),
                Route::Moved(owner) => Reply::Moved { owner, epoch: self.store.epoch },
                Route::Ask(target) => Reply::Ask(target),
            };
            replies.push((client, Message::Reply { request, reply }));
        }
        replies
    }

    /// The local rows among `keys` that change owner between the two routing tables.
    fn moving(&self, keys: impl Iterator<Item = Key>) -> Vec<RowChange> {
        let rows = keys.filter(|key| self.layout.moves(*key)).map(|key| RowChange { key, row: self.row(key) });
        rows.filter(|change| change.row.is_some()).collect()
    }

    /// The binlog from `position`. Rows above `up_to` are skipped: a later backfill batch will include their changes.
    fn tail(&self, position: Option<u32>, up_to: Key) -> Tail {
        let end = self.store.log.len() as u32;
        let unread = self.store.log.iter().skip(position.unwrap_or(end) as usize);

        // Since an earlier epoch, another shard has owned these rows and may have overwritten them.
        let current = unread.filter(|accepted| accepted.epoch >= self.store.epoch).map(|accepted| accepted.change);
        let is_wanted = |&RowChange { key, .. }: &RowChange| key <= up_to && self.owns(key) && self.layout.moves(key);
        Tail { changes: current.filter(is_wanted).collect(), end }
    }

    /// Commands are idempotent, because they may be retried.
    fn execute(&mut self, order: &Order, turn: &mut Turn<Shard>) -> ShardReport {
        match order {
            Order::Copy { keys, position } => {
                let up_to = *keys.end();
                if self.layout.settings.strategy == Strategy::Slots {
                    self.record(Record::Locked(up_to), turn);
                }
                let own = keys.clone().filter(|key| self.owns(*key) && self.row(*key).is_some());
                let scanned = Scanned { up_to, rows: own.clone().count() as u32 };
                return ShardReport::Rows { log: self.tail(*position, up_to), rows: self.moving(own), scanned };
            }
            Order::Follow { position } => return ShardReport::Log(self.tail(*position, Key::MAX)),
            Order::Stop { position } => {
                self.record(Record::ReadOnly, turn);
                return ShardReport::Stopped(self.tail(*position, Key::MAX));
            }
            Order::Compare => return ShardReport::Listed(self.moving(self.layout.keys())),
            Order::Load { changes, mode } => {
                // The binlog may change a row several times; the last change wins, whatever the current value.
                let applies = |change: &&RowChange| {
                    *mode == WriteMode::Overwrite || mode.affects(self.row(change.key), change.row)
                };
                self.record(Record::Carried(changes.iter().filter(applies).copied().collect()), turn);
            }
            Order::Forget(keys) => {
                let gone = self.moving(keys.clone()).into_iter().map(|change| RowChange { row: None, ..change });
                self.record(Record::Carried(gone.collect()), turn);
            }
            Order::Switch(epoch) => self.record(Record::Routing(*epoch), turn),
            Order::Resume => self.record(Record::Routing(self.store.epoch), turn),
            Order::Importing | Order::Migrating => self.record(Record::SlotsOpen, turn),
        }
        ShardReport::Done
    }
}

impl Role for Shard {
    type Message = Message;
    type Timer = NoTimer;
    type Durable = Store;
    type Setup = (Arc<Layout>, u8);

    fn start((layout, index): &Self::Setup, turn: &mut Turn<Shard>) -> Shard {
        Shard { layout: layout.clone(), place: *index, store: turn.disk().clone(), held: Vec::new() }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Shard>) {
        let mut responses = Vec::new();
        match message {
            Message::Request(request) => self.held.push((from, *request)),
            Message::Order { call, order } => {
                responses.push((from, Message::Report { call: *call, report: self.execute(order, turn) }));
            }
            Message::Query(query) => responses.push((from, Message::Found(queries::respond(self, *query, turn)))),
            _ => return,
        }
        responses.extend(self.release(turn));
        // A read may also depend on a write that is not yet durable.
        if !responses.is_empty() && self.store.records > turn.disk().records {
            turn.fsync();
        }
        for (to, response) in responses {
            turn.send_connected(to, response);
        }
    }

    fn disconnected(&mut self, peer: NodeId, _turn: &mut Turn<Shard>) {
        self.held.retain(|(client, _)| *client != peer);
    }

    fn status(&self, disk: &Store) -> NodeStatus {
        let is_new = self.place >= self.layout.settings.shards;
        match disk {
            Store { is_read_only: true, .. } => NodeStatus::new("Read-only", "只读", StatusKind::Waiting),
            Store { has_open_slots: true, .. } if is_new => NodeStatus::new("Importing", "导入中", StatusKind::Busy),
            Store { has_open_slots: true, .. } => NodeStatus::new("Migrating", "迁出中", StatusKind::Busy),
            _ if is_new_routing(disk.epoch) => {
                NodeStatus::new("New routing", "新路由", StatusKind::Decided(Outcome::Commit))
            }
            _ if is_new => NodeStatus::new("Standby", "待命", StatusKind::Idle),
            _ => NodeStatus::new("Serving", "服务中", StatusKind::Idle),
        }
    }
}

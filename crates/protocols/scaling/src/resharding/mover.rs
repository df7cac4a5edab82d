//! The migrator, which backfills rows, replays the binlog and cuts over.
//!
//! A strategy is a sequence of [stages](Stage). In each, the migrator reads from the shards and writes to the rows'
//! next owners. It writes a checkpoint before every stage, and redoes that stage after a crash.

use super::message::{Call, Message, Order, Round, ShardReport, Tail, Timer};
use super::operations::{ADD_SHARD, REMOVE_SHARD};
use super::placement::{Epoch, Layout, is_new_routing};
use super::settings::{Back, Check, Mistake, Settings, Strategy};
use super::store::{Key, Row, RowChange, WriteMode};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, map_of};
use std::ops::RangeInclusive;
use std::sync::Arc;

/// The delay from cutover to a rollback or a late repair.
const POST_CUTOVER_DELAY: Span = Span::millis(300);
const RETRY_AFTER: Span = Span::seconds(1);
/// Retries per stage; after that it waits for an operator. A sandbox's retries don't count.
const RETRIES_MAX: u8 = 5;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Stage {
    /// Redis: target nodes are marked first, so they are ready for redirected clients.
    Import,
    Migrate,
    /// One batch.
    Copy,
    Follow,
    /// Writes stop, and the rest of the log is applied.
    Stop,
    Compare,
    /// Redis: target nodes claim their slots before source nodes release them.
    Assign,
    Switch,
    Undo,
    Rest,
    Done,
}

/// The migration's progress.
#[derive(Clone, Debug, Serialize, Named)]
#[word("checkpoint", "迁移进度", "当前的迁移进度。")]
pub struct Checkpoint {
    subject: Subject,
    number: u32,
    pub stage: Stage,
    pub epoch: Epoch,
    copied_up_to: Key,
    /// The applied binlog position of each shard.
    positions: SortedMap<u8, u32>,
}

/// The last checkpoint.
#[derive(Clone, Default, Serialize)]
pub struct Progress(Option<Checkpoint>);

impl Checkpoint {
    pub(super) fn copied_up_to(&self) -> Key {
        self.copied_up_to
    }
}

impl Progress {
    pub(super) fn checkpoint(&self) -> Option<&Checkpoint> {
        self.0.as_ref()
    }
}

impl Durable for Progress {
    type Record = Checkpoint;

    fn apply(&mut self, record: &Checkpoint) {
        self.0 = Some(record.clone());
    }
}

#[derive(Clone, Serialize)]
pub struct Mover {
    #[serde(skip)]
    pub layout: Arc<Layout>,
    pub at: Checkpoint,
    round: Round,
    /// This round's pending commands, by shard index.
    awaited: SortedMap<u8, Order>,
    /// The changes to load, in apply order.
    pub changes: Vec<RowChange>,
    /// How many of those changes are backfill rows.
    pub rows: u32,
    /// For verification: each row on its old shard and on its new one.
    compared: SortedMap<Key, [Option<Row>; 2]>,
    retries: u8,
}

impl Mover {
    /// The last durable checkpoint, even while the migrator is down.
    pub(super) fn checkpoint_in<'a>(view: &View<'a>) -> Option<&'a Checkpoint> {
        view.nodes().find_map(|node| view.node::<Mover>(node)?.1.checkpoint())
    }

    /// The number of shards that have not responded in this round.
    pub fn answers_awaited(&self) -> usize {
        self.awaited.len()
    }

    /// The stage after the completed one.
    fn next_stage(&self) -> Stage {
        let Settings { strategy, check, back, mistake, rows, .. } = self.layout.settings;
        let repairs_late = mistake == Mistake::RepairLate;
        match (self.at.stage, strategy) {
            (Stage::Import, _) => Stage::Migrate,
            (Stage::Migrate, _) | (Stage::Stop, Strategy::Stop) => Stage::Copy,
            (Stage::Copy, _) if self.at.copied_up_to < rows => Stage::Copy,
            (Stage::Copy, Strategy::Log) => Stage::Follow,
            (Stage::Copy, Strategy::Stop) => Stage::Switch,
            (Stage::Copy, Strategy::Slots) => Stage::Assign,
            (Stage::Copy | Stage::Follow, _) => Stage::Stop,
            (Stage::Stop, _) if check != Check::None && !repairs_late => Stage::Compare,
            (Stage::Stop | Stage::Assign, _) => Stage::Switch,
            (Stage::Compare, _) if !repairs_late => Stage::Switch,
            (Stage::Switch, _) if is_new_routing(self.at.epoch) && (back != Back::Never || repairs_late) => Stage::Rest,
            (Stage::Rest, _) if repairs_late => Stage::Compare,
            (Stage::Rest, _) => Stage::Stop,
            (Stage::Compare | Stage::Switch | Stage::Undo | Stage::Done, _) => Stage::Done,
        }
    }

    fn batch(&self) -> RangeInclusive<Key> {
        let Settings { batch, rows, .. } = self.layout.settings;
        self.at.copied_up_to + 1..=rows.min(self.at.copied_up_to + batch)
    }

    /// The binlog position to request from a shard, if any.
    fn position(&self, index: u8) -> Option<u32> {
        let Settings { strategy, back, mistake, .. } = self.layout.settings;
        let is_skipped = match self.at.stage {
            Stage::Stop => {
                mistake == Mistake::SwitchEarly || (is_new_routing(self.at.epoch) && back == Back::WithoutLog)
            }
            _ => mistake == Mistake::LogFromEnd,
        };
        (strategy == Strategy::Log && !is_skipped).then(|| self.at.positions.get(&index).copied().unwrap_or(0))
    }

    /// This stage's command to a shard.
    fn order_for(&self, index: u8) -> Option<Order> {
        let is_serving = index < self.layout.shards(self.at.epoch);
        let position = self.position(index);
        Some(match (self.at.stage, is_serving) {
            (Stage::Import, false) => Order::Importing,
            (Stage::Migrate, true) => Order::Migrating,
            (Stage::Copy, true) => Order::Copy { keys: self.batch(), position },
            (Stage::Follow, true) => Order::Follow { position },
            (Stage::Stop, true) => Order::Stop { position },
            (Stage::Compare, _) => Order::Compare,
            (Stage::Switch, false) if self.layout.settings.strategy == Strategy::Slots => return None,
            (Stage::Assign, false) | (Stage::Switch, _) => Order::Switch(self.at.epoch + 1),
            (Stage::Undo, true) => Order::Resume,
            _ => return None,
        })
    }

    /// Whether writes are blocked for a cutover that can still be aborted.
    fn can_abort(&self) -> bool {
        match self.at.stage {
            Stage::Stop => self.layout.settings.strategy != Strategy::Stop,
            Stage::Compare => !is_new_routing(self.at.epoch),
            _ => false,
        }
    }

    fn enter(&mut self, stage: Stage, turn: &mut Turn<Mover>) {
        let was_timed = self.can_abort();
        self.at.stage = stage;
        if was_timed && !self.can_abort() {
            turn.cancel(Timer::Timeout);
        }
        self.begin(!was_timed, turn);
    }

    fn begin(&mut self, is_untimed: bool, turn: &mut Turn<Mover>) {
        self.changes = Vec::new();
        self.rows = 0;
        self.compared = SortedMap::new();
        self.retries = 0;
        if is_untimed && self.can_abort() {
            turn.set(Timer::Timeout, self.layout.settings.switch_timeout);
        }
        self.at.number += 1;
        turn.write(self.at.clone());
        turn.fsync();
        self.start_round(Round::Ask, Mover::order_for, turn);
        if self.at.stage == Stage::Rest {
            turn.set(Timer::Rest, POST_CUTOVER_DELAY);
        }
    }

    fn start_round(&mut self, round: Round, order: impl Fn(&Mover, u8) -> Option<Order>, turn: &mut Turn<Mover>) {
        let indices = 0..self.layout.settings.all_shards();
        self.awaited = map_of(indices.filter_map(|index| Some((index, order(self, index)?))));
        self.round = round;
        self.send_orders(turn);
    }

    fn call(&self) -> Call {
        Call { checkpoint: self.at.number, round: self.round }
    }

    fn send_orders(&self, turn: &mut Turn<Mover>) {
        for (index, order) in self.awaited.iter() {
            let order = Message::Order { call: self.call(), order: order.clone() };
            turn.send_connected(self.layout.settings.shard(*index), order);
        }
    }

    /// The index of a shard that has not responded.
    fn pending_index(&self, node: NodeId) -> Option<u8> {
        self.awaited.keys().copied().find(|index| self.layout.settings.shard(*index) == node)
    }

    fn on_report(&mut self, index: u8, report: &ShardReport) {
        match report {
            ShardReport::Rows { log, rows, .. } => {
                self.append_log(index, log);
                self.changes.extend(rows);
                self.rows += rows.len() as u32;
            }
            ShardReport::Log(log) | ShardReport::Stopped(log) => self.append_log(index, log),
            ShardReport::Listed(rows) => {
                for &RowChange { key, row } in rows {
                    self.compared.entry(key).or_default()[usize::from(self.layout.owner(0, key) != index)] = row;
                }
            }
            ShardReport::Done => {}
        }
    }

    fn append_log(&mut self, index: u8, log: &Tail) {
        self.changes.extend(&log.changes);
        self.at.positions.insert(index, log.end);
    }

    /// The repairs for the mismatches that verification covers.
    fn repairs(&self) -> Vec<RowChange> {
        let is_two_way = self.layout.settings.check == Check::BothWays;
        let differing = self.compared.iter().filter(|(_, [old, new])| old != new && (old.is_some() || is_two_way));
        differing.map(|(key, [old, _])| RowChange { key: *key, row: *old }).collect()
    }

    fn batch_duration(&self) -> Span {
        Span::micros(u64::from(self.rows) * 1_000_000 / u64::from(self.layout.settings.speed))
    }

    /// Runs once every shard has responded.
    fn end_round(&mut self, turn: &mut Turn<Mover>) {
        let Settings { strategy, lag, .. } = self.layout.settings;
        if (self.at.stage, self.round) == (Stage::Compare, Round::Ask) {
            self.changes = self.repairs();
        }
        match (self.round, self.at.stage) {
            _ if self.changes.is_empty() => self.end_stage(turn),
            // Redis blocks keys while they migrate, so the migrator throttles between batches.
            (Round::Ask, Stage::Copy) if strategy != Strategy::Slots => {
                turn.set(Timer::Transfer, self.batch_duration())
            }
            (Round::Ask, Stage::Stop) => turn.set(Timer::Transfer, lag),
            (Round::Ask, _) => self.load(turn),
            (Round::Load, _) if strategy == Strategy::Slots => {
                self.start_round(Round::Forget, Mover::delete_command, turn)
            }
            (Round::Load, _) => self.end_stage(turn),
            (Round::Forget, _) => turn.set(Timer::Rest, self.batch_duration()),
        }
    }

    fn load(&mut self, turn: &mut Turn<Mover>) {
        self.start_round(Round::Load, Mover::load_command, turn);
    }

    fn load_command(&self, index: u8) -> Option<Order> {
        let (epoch, mode) = match (self.at.stage, self.layout.settings.strategy) {
            (Stage::Compare, _) => (1, WriteMode::Overwrite),
            (_, Strategy::Upsert | Strategy::Newer) => (1, WriteMode::IfAbsentOrNewer),
            _ => (self.at.epoch + 1, WriteMode::Overwrite),
        };
        let changes = self.changes.iter().filter(|change| self.layout.owner(epoch, change.key) == index);
        let changes: Vec<RowChange> = changes.copied().collect();
        (!changes.is_empty()).then_some(Order::Load { changes, mode })
    }

    fn delete_command(&self, index: u8) -> Option<Order> {
        let has_sent = self.changes.iter().any(|change| self.layout.owner(0, change.key) == index);
        has_sent.then(|| Order::Forget(self.batch()))
    }

    fn end_stage(&mut self, turn: &mut Turn<Mover>) {
        match self.at.stage {
            Stage::Copy => self.at.copied_up_to = *self.batch().end(),
            Stage::Switch => {
                self.at.epoch += 1;
                self.at.positions.clear();
                self.announce(turn);
            }
            _ => {}
        }
        self.enter(self.next_stage(), turn);
    }

    /// Publishes the new routing table. A client that misses it learns from `MOVED`, as Redis clients always do.
    fn announce(&self, turn: &mut Turn<Mover>) {
        if self.layout.settings.strategy != Strategy::Slots {
            for client in (0..self.layout.settings.writers()).map(NodeId) {
                turn.send_connected(client, Message::Table(self.at.epoch));
            }
        }
    }
}

fn first_stage(strategy: Strategy) -> Stage {
    match strategy {
        Strategy::Stop => Stage::Stop,
        Strategy::Slots => Stage::Import,
        _ => Stage::Copy,
    }
}

impl Role for Mover {
    type Message = Message;
    type Timer = Timer;
    type Durable = Progress;
    type Setup = Arc<Layout>;

    fn start(layout: &Arc<Layout>, turn: &mut Turn<Mover>) -> Mover {
        let stage = if layout.settings.is_sandbox { Stage::Done } else { first_stage(layout.settings.strategy) };
        let positions = SortedMap::new();
        let first = Checkpoint { subject: Subject::NONE, number: 0, stage, epoch: 0, copied_up_to: 0, positions };
        let mut mover = Mover {
            layout: layout.clone(),
            at: turn.disk().0.clone().unwrap_or(first),
            round: Round::Ask,
            awaited: SortedMap::new(),
            changes: Vec::new(),
            rows: 0,
            compared: SortedMap::new(),
            retries: 0,
        };
        if mover.at.stage != Stage::Done {
            mover.begin(true, turn);
        }
        mover
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Mover>) {
        let Message::Report { call, report } = message else { return };
        let Some(index) = self.pending_index(from).filter(|_| *call == self.call()) else { return };
        self.awaited.remove(&index);
        self.on_report(index, report);
        if self.awaited.is_empty() {
            self.end_round(turn);
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Mover>) {
        match timer {
            Timer::Transfer => self.load(turn),
            Timer::Rest => self.end_stage(turn),
            // No command is sent before its checkpoint is durable.
            Timer::Retry if turn.disk().0.as_ref().is_some_and(|durable| durable.number == self.at.number) => {
                self.retries += u8::from(!self.layout.settings.is_sandbox);
                self.send_orders(turn);
            }
            Timer::Timeout => {
                turn.cancel(Timer::Transfer);
                self.enter(Stage::Undo, turn);
            }
            Timer::Retry | Timer::Next | Timer::Limit => {}
        }
    }

    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn<Mover>) -> bool {
        let Settings { strategy, is_sandbox, .. } = self.layout.settings;
        if !is_sandbox || self.at.stage != Stage::Done {
            return false;
        }

        let stage = match (key, is_new_routing(self.at.epoch)) {
            (ADD_SHARD, false) => {
                self.at.copied_up_to = 0;
                first_stage(strategy)
            }
            (REMOVE_SHARD, true) if strategy == Strategy::Log => Stage::Stop,
            _ => return false,
        };

        // An aborted cutover may have read changes that it never loaded.
        self.at.positions.clear();
        self.enter(stage, turn);
        true
    }

    fn disconnected(&mut self, peer: NodeId, turn: &mut Turn<Mover>) {
        if self.pending_index(peer).is_some() && self.retries < RETRIES_MAX {
            turn.set(Timer::Retry, RETRY_AFTER);
        }
    }

    fn status(&self, _disk: &Progress) -> NodeStatus {
        match (self.at.stage, is_new_routing(self.at.epoch)) {
            _ if self.at.number == 0 => NodeStatus::new("Idle", "空闲", StatusKind::Idle),
            (Stage::Import | Stage::Migrate, _) => NodeStatus::new("Preparing", "标记槽", StatusKind::Busy),
            (Stage::Copy, _) => NodeStatus::new("Copying", "复制存量", StatusKind::Busy),
            (Stage::Follow, _) => NodeStatus::new("Catching up", "追增量", StatusKind::Busy),
            (Stage::Stop, _) => NodeStatus::new("Cutting over", "停写", StatusKind::Holding),
            (Stage::Compare, _) => NodeStatus::new("Comparing", "校验", StatusKind::Busy),
            (Stage::Assign | Stage::Switch, _) => NodeStatus::new("Switching", "切换", StatusKind::Holding),
            (Stage::Undo, _) => NodeStatus::new("Aborting", "放弃切换", StatusKind::Busy),
            (Stage::Rest | Stage::Done, true) => {
                NodeStatus::new("Switched", "已切换", StatusKind::Decided(Outcome::Commit))
            }
            (Stage::Rest | Stage::Done, _) => {
                NodeStatus::new("Reverted", "仍用旧路由", StatusKind::Decided(Outcome::Abort))
            }
        }
    }
}

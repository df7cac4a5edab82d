//! Panels: the stock in Redis and in the database, the queue, and the orders.

use super::broker::Broker;
use super::database::OrderDatabase;
use super::message::RequestId;
use super::redis::Redis;
use super::settings::{BUYERS, FIRST_MASTER, Settings};
use super::tables::{Order, Tables, share};
use faultline_components::load::Worker;
use faultline_protocol::prelude::*;
use faultline_sim::show::contents::Section;

/// Longer lists end with a count of the rest.
const LINES_MAX: usize = 8;

pub(super) fn panels(world: &World, settings: &Settings) -> Vec<Panel> {
    let at = |node: NodeId| &*world.nodes()[node.index()];
    let Some((running, disk)) = look::<OrderDatabase>(at(settings.database())) else { return Vec::new() };
    let stock_table =
        |node, name, rows| Database { node, name, unit: Text::new("units", "件"), rows, journals: Vec::new() };
    let mut databases = Vec::new();
    for node in (FIRST_MASTER.0..).take(settings.redis_servers().into()).map(NodeId) {
        let Some((Some(redis), _)) = look::<Redis>(at(node)) else { continue };
        let name = if redis.is_master { Text::same("Redis") } else { Text::new("Replica", "从库") };
        databases.push(stock_table(node, name, vec![row("stock".to_owned(), settings.stock.into(), redis.left)]));
    }
    databases.push(stock_table(settings.database(), Text::new("Database", "数据库"), stock(running, disk, settings)));

    let in_progress = |request_id| queued_message(request_id, RUNNING);
    let waiting = |request_id| queued_message(request_id, WAITING);
    let mut boxes = Vec::new();
    if let Some((Some(broker), _)) = look::<Broker>(at(settings.broker())) {
        let handed_out = broker.handed_out.iter().flatten().map(|order| in_progress(order.request_id));
        let letters = handed_out.chain(broker.waiting.iter().map(|order| waiting(order.request_id)));
        boxes.push(mailbox(settings.broker(), Text::new("Queue", "队列"), letters, broker.backlog()));
    } else if let Some(OrderDatabase { pool, .. }) = running {
        let serving = pool.serving().map(|(_, job)| in_progress(job.request_id));
        let letters = serving.chain(pool.waiting.iter().map(|job| waiting(job.request_id)));
        let count = pool.serving().count() + pool.waiting.len();
        boxes.push(mailbox(settings.database(), Text::new("Requests", "请求"), letters, count));
    }
    let orders = disk.orders.values().map(order);
    boxes.push(mailbox(settings.database(), Text::new("Orders", "订单"), orders, disk.orders.len()));

    let mut panels = vec![
        Panel::Ledger(Ledger { title: Text::new("Stock", "库存"), databases, sum: None }),
        Panel::Mailboxes(Mailboxes { title: Text::new("Backlog and orders", "积压与订单"), boxes }),
    ];
    if settings.is_sandbox {
        panels.push(contents(world, running, settings));
    }
    panels
}

/// The stock, and the orders in the queue and at the database.
fn contents(world: &World, database: Option<&OrderDatabase>, settings: &Settings) -> Panel {
    let mut sections = vec![Section::fields(BUYERS, 3), Section::fields(settings.database(), 1)];
    for node in (FIRST_MASTER.0..).take(settings.redis_servers().into()).map(NodeId) {
        sections.push(Section::fields(node, 1));
    }
    if let Some((broker, _)) = look::<Broker>(&*world.nodes()[settings.broker().index()]) {
        let waiting: Vec<u32> = broker.iter().flat_map(|it| &it.waiting).map(|order| order.request_id.buyer).collect();
        sections.push(Section::requests(settings.broker(), &[], &waiting));
    }

    let mut serving = Vec::new();
    let mut waiting = Vec::new();
    if let Some(OrderDatabase { pool, .. }) = database {
        serving.extend(pool.serving().map(|(_, job)| job.request_id.buyer));
        waiting.extend(pool.waiting.iter().map(|job| job.request_id.buyer));
    }
    sections.push(Section::requests(settings.database(), &serving, &waiting));
    Panel::Contents(sections)
}

fn row(key: String, initially: i64, committed: i64) -> Row {
    Row { key, initially, committed, uncommitted: None, reserved: None, locked_by: None, waiting: Vec::new() }
}

fn stock(running: Option<&OrderDatabase>, disk: &Tables, settings: &Settings) -> Vec<Row> {
    let buyer = |worker: &Worker| Some(running?.job(*worker)?.request_id.subject());
    let of = |number: u32| {
        let key = if settings.rows == 1 { "stock".to_owned() } else { format!("stock {}", number + 1) };
        let initially = share(settings.stock, settings.rows, number);
        let mut row = row(key, initially, disk.rows.get(number as usize).copied().unwrap_or(initially));
        if let Some(lock) = running.and_then(|database| database.locks.get(number as usize)) {
            row.locked_by = lock.serving().find_map(|(_, worker)| buyer(worker));
            row.waiting = lock.waiting.iter().filter_map(buyer).collect();
        }
        row
    };
    (0..settings.rows).map(of).collect()
}

const RUNNING: NodeStatus = NodeStatus::new("running", "处理中", StatusKind::Busy);
const WAITING: NodeStatus = NodeStatus::new("waiting", "排队中", StatusKind::Waiting);

fn queued_message(RequestId { buyer, .. }: RequestId, NodeStatus { word, kind }: NodeStatus) -> QueuedMessage {
    QueuedMessage { name: format!("#{buyer}"), state: word, kind }
}

fn order(order: &Order) -> QueuedMessage {
    let state = match (order.is_paid, order.is_closed) {
        (false, false) => NodeStatus::new("ordered", "已下单", StatusKind::Decided(Outcome::Commit)),
        (true, false) => NodeStatus::new("paid", "已支付", StatusKind::Decided(Outcome::Commit)),
        (false, true) => NodeStatus::new("closed", "已关闭", StatusKind::Decided(Outcome::Abort)),
        (true, true) => NodeStatus::new("paid but closed", "已支付，却被关闭", StatusKind::Decided(Outcome::Abort)),
    };
    queued_message(order.request_id, state)
}

fn mailbox(node: NodeId, name: Text, letters: impl Iterator<Item = QueuedMessage>, count: usize) -> Mailbox {
    let mut letters: Vec<QueuedMessage> = letters.take(LINES_MAX).collect();
    if let more @ 1.. = count - letters.len() {
        letters.push(QueuedMessage {
            name: "…".to_owned(),
            state: say!("{more} more", "还有 {more} 单"),
            kind: StatusKind::Idle,
        });
    }
    Mailbox { node, name, letters }
}

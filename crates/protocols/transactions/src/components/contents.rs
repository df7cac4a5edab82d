//! What the nodes of several schemes hold: votes, a coordinator's log, a broker's topics and a dedup table.

use super::atomic_commitment::{COORDINATOR, participants};
use super::business::Business;
use super::database::Transaction;
use super::messaging::Event;
use super::messaging::consumer::{Inbox, Mistake};
use super::order_cards::{decision, order_name};
use faultline_components::broker::{End, Log, Offset};
use faultline_protocol::prelude::*;
use faultline_sim::name::MessageName;
use faultline_sim::show::contents::{Item, Mark, Section};
use faultline_sim::sorted::{SortedMap, sort_by_key};
use faultline_sim::trace::StepKind;

/// How far back a coordinator's orders are looked for, and how many its log shows.
const STEPS_MAX: usize = 2_000;
const LOGGED_MAX: usize = 4;

pub fn row(order: Transaction, status: Text, mark: Mark) -> Item {
    Item::new(order_name(order), status, mark).about(Subject(order.0))
}

/// The votes that the coordinator has received for its latest order since it started, its log, and each database's row with
/// its lock.
pub fn of_atomic_commit(
    context: &EventContext,
    business: &Business,
    logged: &dyn Fn(Transaction) -> Option<Outcome>,
) -> Panel {
    let trace = context.trace;
    let steps = trace.steps[..=trace.events[context.event as usize] as usize].iter().rev().take(STEPS_MAX);
    let own = steps.filter(|step| step.node == COORDINATOR);
    let received = |kind| if let StepKind::Deliver(message) = kind { Some(trace.message(message).name) } else { None };
    let order = |name: MessageName| (name.kind == "order").then_some(Transaction(name.subject.0));

    let is_up = context.after[COORDINATOR.index()].status().is_some();
    let remembered = own.clone().take_while(|step| is_up && step.kind != StepKind::Start);
    let remembered = remembered.filter_map(|step| received(step.kind));
    let latest = remembered.clone().find_map(order);
    let vote = |node: NodeId| {
        let name = context.display_name(node);
        let sent = remembered.clone().filter(|it| it.from == node && Some(Transaction(it.subject.0)) == latest);
        match sent.map(|message| message.kind).find(|kind| matches!(*kind, "yes" | "no")) {
            Some("yes") => Item::new(name, Text::same("yes"), Mark::Succeeded),
            Some(_) => Item::new(name, Text::same("no"), Mark::Pending),
            None => Item::blank(name),
        }
    };
    let votes = participants(business.databases).map(vote).collect();

    let orders = own.filter_map(|step| order(received(step.kind)?));
    let records: SortedMap<_, _> = orders.filter_map(|order| Some((order, logged(order)?))).take(LOGGED_MAX).collect();
    let records = records.iter().map(|(order, outcome)| row(*order, decision(*outcome), Mark::Value)).collect();

    let mut sections = vec![
        Section::record(COORDINATOR, Text::new("votes", "投票"), votes),
        Section::table(COORDINATOR, Text::new("log", "日志"), records),
    ];
    sections.extend(participants(business.databases).map(|node| Section::fields(node, 3)));
    Panel::Contents(sections)
}

/// The committed messages, by their orders' numbers.
pub fn topic(node: NodeId, log: &Log<Event>, is_delivered: &dyn Fn(Offset) -> bool) -> Vec<Section> {
    let cell = |event: &Event, status, mark| {
        Item::new(literal(event.transaction.0), status, mark).about(Subject(event.transaction.0))
    };
    let consumed = log.consumed().map(|entry| cell(&entry.body, Text::new("consumed", "已消费"), Mark::Finished));
    let waiting = log.waiting().map(|(offset, entry)| {
        if is_delivered(offset) {
            cell(&entry.body, Text::new("unacked", "待确认"), Mark::Pending)
        } else {
            cell(&entry.body, Text::new("queued", "待投递"), Mark::Pending)
        }
    });
    let dead = log.dead().iter().map(|entry| cell(&entry.body, Text::new("dead letter", "死信"), Mark::Wrong));

    let mut sections = vec![Section::queue(node, Text::new("topic", "主题"), consumed.chain(waiting).collect())];
    if !log.dead().is_empty() {
        sections.push(Section::queue(node, Text::new("dead letters", "死信队列"), dead.collect()));
    }
    sections
}

pub fn half_messages(node: NodeId, log: &Log<Event>) -> Section {
    let resolved = log.resolved().filter_map(|resolved| {
        let (status, mark) = match resolved.end {
            End::Resolved(Outcome::Commit) => (Text::new("committed", "已提交"), Mark::Succeeded),
            End::Resolved(Outcome::Abort) => (Text::new("rolled back", "已回滚"), Mark::Finished),
            End::Parked => (Text::new("parked", "停止回查"), Mark::Wrong),
            End::Reappended => return None,
        };
        Some((resolved.half.body.transaction, status, mark))
    });
    let open = log.halves().map(|(_, half)| (half.body.transaction, Text::new("undecided", "未决"), Mark::Pending));
    by_order(node, Text::new("half messages", "半消息"), resolved.chain(open).collect())
}

pub fn by_order(node: NodeId, title: Text, mut rows: Vec<(Transaction, Text, Mark)>) -> Section {
    sort_by_key(&mut rows, |(order, ..)| *order);
    Section::table(node, title, rows.into_iter().map(|(order, status, mark)| row(order, status, mark)).collect())
}

/// Its revenue and its dedup table.
pub fn receiver(node: NodeId, inbox: &Inbox, mistake: Mistake) -> [Section; 2] {
    if mistake == Mistake::NoInbox {
        return [
            Section::fields(node, 1),
            Section::record(node, Text::new("no dedup table", "没有去重表"), Vec::new()),
        ];
    }

    let rows = inbox.rows().map(|(order, is_rejected)| {
        if is_rejected {
            row(order, Text::new("rejected", "已拒绝"), Mark::Wrong)
        } else {
            row(order, Text::new("processed", "已处理"), Mark::Succeeded)
        }
    });
    [Section::fields(node, 1), Section::table(node, Text::new("dedup table", "去重表"), rows.collect())]
}

//! The monitors that check the properties against durable local transactions.

use super::ledger::imbalance_yuan;
use super::service_rows::{Levels, Operation, Posting, Written};
use super::{Probe, display_name, service_amount, service_number};
use crate::components::business::Business;
use crate::components::database::{RowNumber, Transaction};
use crate::components::orders::Unanswered;
use faultline_protocol::prelude::*;
use faultline_sim::bookkeeping;
use faultline_sim::sorted::{SortedMap, SortedSet};

/// A monitor's state and its check of one event's postings.
pub trait Watch<P: Probe>: Clone + Default + Serialize + Send + Sync + 'static {
    fn check(&mut self, view: &View, postings: &[Posting]) -> MonitorOutput;
}

/// A cursor into each node's rows. It is no part of the monitor's identity, which reflects what was read.
#[derive(Clone, Default, Serialize)]
pub struct Reader(#[serde(serialize_with = "bookkeeping::value")] SortedMap<NodeId, u32>);

impl Reader {
    /// The local transactions that became durable in this event.
    pub fn changes<P: Probe>(&mut self, view: &View) -> Vec<Posting> {
        let node = view.step.node;
        let Some(rows) = view.step.kind.is_event().then(|| P::rows(view, node)).flatten() else { return Vec::new() };
        let seen = self.0.insert(node, rows.posted()).unwrap_or(0);
        rows.posted_since(seen).collect()
    }
}

/// The monitor that runs the check `W`.
pub(super) fn monitor<P: Probe, W: Watch<P>>() -> Box<dyn Monitor> {
    watching(<(Reader, W)>::default(), |(reader, watch), view| watch.check(view, &reader.changes::<P>(view)))
}

/// An order's net effect at a service: open reservations and uncompensated effects.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
struct NetEffect {
    reserved: i8,
    effects: i8,
}

impl NetEffect {
    const CLEAN: NetEffect = NetEffect { reserved: 0, effects: 0 };
    const DONE: NetEffect = NetEffect { reserved: 0, effects: 1 };

    fn note(&mut self, posting: &Posting) {
        if posting.written.is_none() {
            return;
        }
        let (reserved, effects) = match posting.operation {
            Operation::Try => (1, 0),
            Operation::Confirm => (-1, 1),
            Operation::Cancel => (-1, 0),
            Operation::Action | Operation::Message => (0, 1),
            Operation::Compensate => (0, -1),
        };
        self.reserved = self.reserved.saturating_add(reserved);
        self.effects = self.effects.saturating_add(effects);
    }
}

/// The nodes that keep service rows.
fn services<'a, P: Probe>(view: &'a View) -> impl Iterator<Item = NodeId> + use<'a, P> {
    view.nodes().filter(|node| P::rows(view, *node).is_some())
}

/// An order's net effect at each service that it touched.
#[derive(Clone, Debug, Default, Serialize)]
struct Order(SortedMap<NodeId, NetEffect>);

impl Order {
    fn at(&self, node: NodeId) -> NetEffect {
        self.0.get(&node).copied().unwrap_or_default()
    }

    /// Whether the order is applied everywhere or nowhere.
    fn is_settled<P: Probe>(&self, view: &View) -> bool {
        let all = |effect| services::<P>(view).all(|node| self.at(node) == effect);
        all(NetEffect::CLEAN) || all(NetEffect::DONE)
    }

    /// Why it is not settled.
    fn why<P: Probe>(&self, view: &View, transaction: Transaction) -> Text {
        let services = || services::<P>(view);
        let odd = services().find(|node| ![NetEffect::CLEAN, NetEffect::DONE].contains(&self.at(*node)));
        let done = services().find(|node| self.at(*node) == NetEffect::DONE);
        let clean = services().find(|node| self.at(*node) == NetEffect::CLEAN);
        match (odd, done, clean) {
            (Some(node), ..) if self.at(node).reserved > 0 => {
                let here = display_name::<P>(view, node);
                say!(
                    "{here} still holds a reservation for order {transaction:#}",
                    "{}服务仍未释放订单 {transaction:#} 预留的资源",
                    here.zh
                )
            }
            (None, Some(done), Some(clean)) => {
                let done = display_name::<P>(view, done);
                let clean = display_name::<P>(view, clean);
                say!(
                    "order {transaction:#} is in effect at {done}, but not at {clean}",
                    "订单 {transaction:#} 在{}服务已生效，在{}服务却未生效或已撤销",
                    done.zh,
                    clean.zh
                )
            }
            _ => {
                let here = display_name::<P>(view, odd.unwrap_or(view.step.node));
                say!(
                    "{here} applied order {transaction:#} more than once, or rolled back more than it had applied",
                    "{}服务重复执行了订单 {transaction:#}，或撤销量大于执行量",
                    here.zh
                )
            }
        }
    }
}

/// Every order's net effects, and the unsettled orders.
#[derive(Clone, Default, Serialize)]
pub struct AllOrNothing {
    begun: bool,
    orders: SortedMap<Transaction, Order>,
    unsettled: SortedSet<Transaction>,
}

impl<P: Probe> Watch<P> for AllOrNothing {
    fn check(&mut self, view: &View, postings: &[Posting]) -> MonitorOutput {
        let first = !std::mem::replace(&mut self.begun, true);
        for posting in postings {
            let order = self.orders.entry(posting.transaction).or_default();
            order.0.entry(view.step.node).or_default().note(posting);
            if order.is_settled::<P>(view) {
                self.unsettled.remove(&posting.transaction);
            } else {
                self.unsettled.insert(posting.transaction);
            }
        }
        if postings.is_empty() && !first {
            return MonitorOutput::Unchanged;
        }
        match self.unsettled.first() {
            None => MonitorOutput::Met,
            Some(transaction) => MonitorOutput::Pending(self.orders[transaction].why::<P>(view, *transaction)),
        }
    }
}

/// The operations applied at each node.
#[derive(Clone, Default, Serialize)]
pub struct NoEffectTwice(SortedSet<(Transaction, NodeId, Operation)>);

impl<P: Probe> Watch<P> for NoEffectTwice {
    fn check(&mut self, view: &View, postings: &[Posting]) -> MonitorOutput {
        let node = view.step.node;
        for Posting { transaction, operation, .. } in postings.iter().filter(|posting| posting.written.is_some()) {
            if !self.0.insert((*transaction, node, *operation)) {
                let here = display_name::<P>(view, node);
                let (verb, what_zh) = match operation {
                    Operation::Try => ("applied Try for", "的 Try"),
                    Operation::Confirm => ("applied Confirm for", "的 Confirm"),
                    Operation::Cancel => ("applied Cancel for", "的 Cancel"),
                    Operation::Compensate => ("compensated", "的补偿"),
                    Operation::Action | Operation::Message => ("applied", "的本地事务"),
                };
                return MonitorOutput::Broken(say!(
                    "{here} {verb} order {transaction:#} twice",
                    "{}服务重复执行了订单 {transaction:#} {what_zh}",
                    here.zh
                ));
            }
        }
        MonitorOutput::Unchanged
    }
}

/// Which orders were undone where, with effect or without.
#[derive(Clone, Default, Serialize)]
pub struct NoLateEffect(SortedSet<(Transaction, NodeId)>);

impl<P: Probe> Watch<P> for NoLateEffect {
    fn check(&mut self, view: &View, postings: &[Posting]) -> MonitorOutput {
        let node = view.step.node;
        for Posting { transaction, operation, written } in postings {
            if operation.undoes() {
                self.0.insert((*transaction, node));
            } else if operation.begins() && written.is_some() && self.0.contains(&(*transaction, node)) {
                let here = display_name::<P>(view, node);
                let (what, what_zh) = match operation {
                    Operation::Try => ("Try", " Try "),
                    _ => ("action", "正向操作"),
                };
                return MonitorOutput::Broken(say!(
                    "{here} applied a late {what} after order {transaction:#} was rolled back, and nothing will undo it",
                    "订单 {transaction:#} 在{}服务已回滚，但迟到的{what_zh}仍然生效，且不会再被撤销",
                    here.zh
                ));
            }
        }
        MonitorOutput::Unchanged
    }
}

/// Which orders have begun to take effect where.
#[derive(Clone, Default, Serialize)]
pub struct UndoesWhatWasDone(SortedSet<(Transaction, NodeId)>);

impl<P: Probe> Watch<P> for UndoesWhatWasDone {
    fn check(&mut self, view: &View, postings: &[Posting]) -> MonitorOutput {
        let node = view.step.node;
        for Posting { transaction, operation, .. } in postings.iter().filter(|posting| posting.written.is_some()) {
            if operation.begins() {
                self.0.insert((*transaction, node));
            } else if operation.undoes() && !self.0.contains(&(*transaction, node)) {
                let here = display_name::<P>(view, node);
                return MonitorOutput::Broken(say!(
                    "{here} rolled back order {transaction:#}, which it had never applied",
                    "{}服务从未执行过订单 {transaction:#}，却对它做了回滚",
                    here.zh
                ));
            }
        }
        MonitorOutput::Unchanged
    }
}

/// Where an order was confirmed and where it was cancelled, first.
#[derive(Clone, Default, Serialize)]
pub struct OneWay {
    confirmed: SortedMap<Transaction, NodeId>,
    cancelled: SortedMap<Transaction, NodeId>,
}

impl<P: Probe> Watch<P> for OneWay {
    fn check(&mut self, view: &View, postings: &[Posting]) -> MonitorOutput {
        for Posting { transaction, operation, .. } in postings {
            match operation {
                Operation::Confirm => self.confirmed.entry(*transaction).or_insert(view.step.node),
                Operation::Cancel => self.cancelled.entry(*transaction).or_insert(view.step.node),
                _ => continue,
            };
            if let (Some(one), Some(other)) = (self.confirmed.get(transaction), self.cancelled.get(transaction)) {
                if one == other {
                    let here = display_name::<P>(view, *one);
                    return MonitorOutput::Broken(say!(
                        "{here} both confirmed and cancelled order {transaction:#}",
                        "{}服务对订单 {transaction:#} 既执行了 Confirm，又执行了 Cancel",
                        here.zh
                    ));
                }
                let one = display_name::<P>(view, *one);
                let other = display_name::<P>(view, *other);
                return MonitorOutput::Broken(say!(
                    "{one} confirmed order {transaction:#}, but {other} cancelled it",
                    "订单 {transaction:#} 在{}服务已确认，在{}服务却已取消",
                    one.zh,
                    other.zh
                ));
            }
        }
        MonitorOutput::Unchanged
    }
}

#[derive(Clone, Default, Serialize)]
pub struct NeverBelowZero;

impl<P: Probe> Watch<P> for NeverBelowZero {
    fn check(&mut self, view: &View, postings: &[Posting]) -> MonitorOutput {
        for Posting { transaction, written, .. } in postings {
            let Some(Written { after, .. }) = written else { continue };
            if after.lowest() < 0 {
                let here = display_name::<P>(view, view.step.node);
                let lowest = service_amount::<P>(view, view.step.node, after.lowest());
                let (what, what_zh) = match after {
                    Levels { available: ..0, .. } => ("available", "可用量"),
                    Levels { frozen: ..0, .. } => ("reserved", "预留量"),
                    _ => ("pending", "待入账量"),
                };
                return MonitorOutput::Broken(say!(
                    "after order {transaction:#}, {here} has {lowest} {what}",
                    "处理订单 {transaction:#} 之后，{}服务的{what_zh}为 {lowest}",
                    here.zh
                ));
            }
        }
        MonitorOutput::Unchanged
    }
}

#[derive(Clone, Default, Serialize)]
pub struct NoLostUpdate;

impl<P: Probe> Watch<P> for NoLostUpdate {
    fn check(&mut self, view: &View, postings: &[Posting]) -> MonitorOutput {
        for Posting { transaction, operation, written } in postings {
            let Some(Written { change, before, after }) = written else { continue };
            let due = before.after(*operation, change.by);
            if due != *after {
                let here = display_name::<P>(view, view.step.node);
                let lost = service_amount::<P>(view, view.step.node, due.available - after.available);
                return MonitorOutput::Broken(say!(
                    "order {transaction:#} wrote a stale value back to {here}, overwriting a change of {lost}",
                    "订单 {transaction:#} 把旧值写回{}服务，覆盖了其他订单的改动（{lost}）",
                    here.zh
                ));
            }
        }
        MonitorOutput::Unchanged
    }
}

/// The rows with open reservations.
#[derive(Clone, Default, Serialize)]
pub struct NothingReserved {
    begun: bool,
    rows: SortedMap<(NodeId, RowNumber), Levels>,
}

impl<P: Probe> Watch<P> for NothingReserved {
    fn check(&mut self, view: &View, postings: &[Posting]) -> MonitorOutput {
        let first = !std::mem::replace(&mut self.begun, true);
        for Written { change, after, .. } in postings.iter().filter_map(|posting| posting.written) {
            let place = (view.step.node, change.row);
            if after.is_at_rest() {
                self.rows.remove(&place)
            } else {
                self.rows.insert(place, after)
            };
        }
        if postings.is_empty() && !first {
            return MonitorOutput::Unchanged;
        }
        match self.rows.first() {
            None => MonitorOutput::Met,
            Some(((node, _), levels)) => MonitorOutput::Pending(still_reserved::<P>(view, *node, *levels)),
        }
    }
}

/// Describes a row's open reservations. Their orders may still be running, so it does not say how they ended.
fn still_reserved<P: Probe>(view: &View, node: NodeId, Levels { frozen, pending, .. }: Levels) -> Text {
    let service = service_number::<P>(view, node);
    let here = display_name::<P>(view, node);
    let unit = &Business::unit(service).zh;
    let held = Business::amount(service, if frozen != 0 { frozen } else { pending });
    let chinese = match frozen {
        0 => format!("{}服务仍有 {pending} {unit}待入账，既未确认也未取消", here.zh),
        _ => format!("仍有 {frozen} {unit}{}被冻结，既未确认也未释放", Business::column(service).zh),
    };
    say!("{here} still has {held} reserved, neither confirmed nor cancelled", "{chinese}")
}

/// By how many yuan goods and money disagree.
#[derive(Clone, Default, Serialize)]
pub struct Conserved(Outstanding<i64>);

impl<P: Probe> Watch<P> for Conserved {
    fn check(&mut self, view: &View, postings: &[Posting]) -> MonitorOutput {
        if self.0.has_begun() && postings.is_empty() {
            return MonitorOutput::Unchanged;
        }
        let mut sites = view.nodes().filter_map(|node| P::rows(view, node));
        let both = sites.next().zip(sites.next());
        let imbalance_yuan = both.map(|(stock, payments)| imbalance_yuan(stock, payments));
        self.0.evaluate(imbalance_yuan.filter(|yuan| *yuan != 0), |imbalance_yuan| {
            let yuan = imbalance_yuan.unsigned_abs();
            match imbalance_yuan {
                ..0 => {
                    say!("goods worth ¥{yuan} were shipped but not paid for", "价值 {yuan} 元的商品已出库，却未收款")
                }
                _ => {
                    say!("¥{yuan} was paid for goods that were never shipped", "已收款 {yuan} 元，商品却未出库")
                }
            }
        })
    }
}

/// The first order without a result.
#[derive(Clone, Default, Serialize)]
pub struct Answered(Unanswered);

impl<P: Probe> Watch<P> for Answered {
    fn check(&mut self, view: &View, _postings: &[Posting]) -> MonitorOutput {
        let asked = view.step.kind.is_event().then(|| P::unanswered(view, view.step.node)).flatten();
        let Some(waiting) = asked else { return MonitorOutput::Unchanged };
        self.0.evaluate(view, waiting, |transaction| {
            say!("the initiator has no result for order {transaction:#}", "发起方还不知道订单 {transaction:#} 的结果")
        })
    }
}

/// The net effects and rows of unfinished orders.
#[derive(Clone, Default, Serialize)]
pub struct Intermediate(SortedMap<Transaction, (Order, SortedSet<(NodeId, RowNumber)>)>);

impl<P: Probe> Watch<P> for Intermediate {
    fn check(&mut self, view: &View, postings: &[Posting]) -> MonitorOutput {
        let node = view.step.node;
        for posting in postings {
            let Some(Written { change, .. }) = posting.written else { continue };
            let place = (node, change.row);
            let left_by_others = |(transaction, (order, rows)): (&Transaction, &(Order, SortedSet<_>))| {
                *transaction != posting.transaction && rows.contains(&place) && order.at(node) != NetEffect::CLEAN
            };
            if posting.operation.begins() && self.0.iter().any(left_by_others) {
                return MonitorOutput::Met;
            }
            let (order, rows) = self.0.entry(posting.transaction).or_default();
            rows.insert(place);
            order.0.entry(node).or_default().note(posting);
            if order.is_settled::<P>(view) {
                self.0.remove(&posting.transaction);
            }
        }
        MonitorOutput::Unchanged
    }
}

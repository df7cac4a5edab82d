//! Shared code for eventually consistent transactions: business data, fence and barrier tables, and properties.
//!
//! An *eventually consistent* (or flexible) transaction is a sequence of local transactions at different services.
//! Intermediate states are visible; the guarantee is that eventually all are applied or all are undone. Properties are
//! checked against the services' durable [books](books::Books), never against messages.
//!
//! A protocol keeps [`ServiceRows`] on each service's disk, implements [`Probe`], and lists the properties that apply to it.
//! With guards on, *eventual atomicity* and *at-most-once effects* hold. Isolation does not, which a `sometimes`
//! property demonstrates.

pub(crate) mod barrier;
pub(crate) mod cards;
pub(crate) mod fence;
mod ledger;
mod monitors;
pub mod parameters;
pub(crate) mod service_rows;

pub use ledger::{Account, InTransit, barrier_journal, panel};
pub use monitors::Reader;
pub use service_rows::{Levels, Operation, Posting, ServiceRows, Written};

use super::business::Business;
use super::database::{Schema, Transaction};
use faultline_protocol::prelude::*;
use monitors::*;

/// The monitors' view of a protocol, after one step.
pub trait Probe: 'static {
    /// A node's durable rows, if it has any. The first two such nodes are Stock and Payments.
    fn rows<'a>(view: &View<'a>, node: NodeId) -> Option<&'a ServiceRows>;
    /// For a running client, its first order without a result, if any. `None` for other nodes.
    fn unanswered(view: &View, node: NodeId) -> Option<Option<Transaction>>;
}

/// What sentences call a node that keeps books: "Stock", "Payments".
pub(crate) fn service_name<P: Probe>(view: &View, node: NodeId) -> &'static Text {
    Business::name(service_number::<P>(view, node))
}

/// The same, unless a user has renamed it.
pub(crate) fn display_name<P: Probe>(view: &View, node: NodeId) -> Text {
    view.name_or(node, service_name::<P>(view, node).clone())
}

fn service_number<P: Probe>(view: &View, node: NodeId) -> u8 {
    view.nodes().filter(|other| *other <= node && P::rows(view, *other).is_some()).count() as u8
}

/// A value in the service's unit: "19", "¥30".
fn service_amount<P: Probe>(view: &View, node: NodeId, value: i64) -> String {
    Business::amount(service_number::<P>(view, node), value)
}

/// The identifiers of the properties, as links and catalogue entries name them.
pub mod property {
    use faultline_check::{PropertySpec, always, eventually, sometimes};

    pub const ALL_OR_NOTHING: PropertySpec = eventually(
        "all-or-nothing-in-the-end",
        "Eventual atomicity: every service applies an order, or none does",
        "最终一致：订单要么在所有服务生效，要么都不生效",
    )
    .so_far("An order is still partially applied", "有订单暂时只在部分服务生效")
    .broken("An order is only partially applied", "有订单只在部分服务生效")
    .held("Every order is fully applied or undone", "订单都已全部生效或全部撤销")
    .source("atomicity of a distributed transaction");
    pub const NO_EFFECT_TWICE: PropertySpec =
        always("no-effect-twice", "Idempotence: no operation takes effect twice", "幂等：任何操作都不会重复生效")
            .so_far("No duplicate effect so far", "目前没有操作重复生效")
            .broken("An operation took effect twice", "有操作重复生效了")
            .held("No operation took effect twice", "每个操作最多生效一次")
            .source("Seata: fence; dtm: barrier.go (repeated calls)");
    pub const NO_LATE_EFFECT: PropertySpec = always(
        "no-effect-after-its-undoing",
        "No operation takes effect after its rollback (suspension)",
        "已回滚的操作不会再生效（防悬挂）",
    )
    .so_far("No effect after a rollback so far", "目前没有悬挂")
    .broken("A late call took effect after rollback", "悬挂：回滚之后又生效")
    .held("Nothing took effect after its rollback", "没有发生悬挂")
    .source("Seata: fence; dtm: barrier.go (calls that come too late)");
    pub const UNDOES_WHAT_WAS_DONE: PropertySpec =
        always("undoes-only-what-was-done", "An empty rollback changes no data", "空回滚不修改业务数据")
            .so_far("No empty rollback has modified data", "目前空回滚未修改数据")
            .broken("An empty rollback changed data", "空回滚修改了数据")
            .held("No empty rollback changed data", "空回滚未修改数据")
            .source("Seata: fence; dtm: barrier.go (empty rollback)");
    pub const ONE_WAY: PropertySpec = always(
        "never-both-ways",
        "No order is confirmed at one service and cancelled at another",
        "同一订单不会出现部分服务执行 Confirm、部分服务执行 Cancel 的情况",
    )
    .so_far("Branches agree so far", "各分支目前一致")
    .broken("An order was confirmed and cancelled", "同一订单既被确认又被取消")
    .held("All branches agreed", "各分支结果一致")
    .source("Seata: a decision is retried, never changed");
    pub const NEVER_BELOW_ZERO: PropertySpec = always(
        "never-below-zero",
        "No available or reserved amount goes negative",
        "任何一行的可用量与冻结量都不会为负",
    )
    .so_far("No negative amount so far", "目前没有出现负数")
    .broken("An amount went negative", "可用量或冻结量出现负数")
    .held("No amount went negative", "没有出现负数")
    .source("every operation checks the available amount");
    pub const NO_LOST_UPDATE: PropertySpec = always(
        "no-lost-update",
        "No lost updates: no order overwrites another’s write",
        "任何订单都不会覆盖其他订单的更新",
    )
    .so_far("No lost update so far", "目前没有丢失更新")
    .broken("An update was overwritten", "有更新被覆盖了")
    .held("No update was lost", "没有丢失更新")
    .source("Richardson 2018, §4.3: lost updates");
    pub const NOTHING_RESERVED: PropertySpec = eventually(
        "nothing-stays-reserved",
        "Every reservation is eventually confirmed or released",
        "预留的资源最终都被确认或释放",
    )
    .so_far("A reservation is still pending", "有预留资源尚未处理")
    .broken("A reservation was never released", "有预留资源始终未释放")
    .held("No reservation is pending", "没有遗留的预留资源")
    .source("a reservation ends with its order");
    pub const CONSERVED: PropertySpec =
        eventually("goods-and-money-agree", "Stock and payments eventually match", "库存与支付最终一致")
            .so_far("Stock and payments don't match yet", "库存与支付暂时不一致")
            .broken("Stock and payments are inconsistent", "库存与支付不一致")
            .held("Stock and payments are consistent", "库存与支付一致")
            .source("no goods and no money appear or vanish");
    pub const ANSWERED: PropertySpec =
        eventually("every-order-is-answered", "Every order eventually gets a result", "每个订单最终都返回结果")
            .so_far("An order has no result yet", "还有订单没有返回结果")
            .broken("An order never got a result", "有订单一直没有返回结果")
            .held("Every order got a result", "订单都已返回结果")
            .source("every order can be queried by its ID");
    pub const INTERMEDIATE: PropertySpec = sometimes(
        "intermediate-state-seen",
        "An order accesses a row modified by an unfinished order (no isolation)",
        "一个订单修改的行，在该订单完成前被其他订单访问（缺乏隔离性）",
    )
    .so_far("No intermediate state seen yet", "还没有订单读到中间状态")
    .broken("No order saw intermediate state", "没有订单读到中间状态")
    .held("An order saw intermediate state", "有订单读到了中间状态")
    .source("Richardson 2018, §4.3: a saga has no isolation");
}

/// Eventual atomicity.
pub(crate) const fn all_or_nothing<P: Probe>() -> Property {
    property::ALL_OR_NOTHING.watched(monitor::<P, AllOrNothing>)
}

/// Idempotence.
pub(crate) const fn no_effect_twice<P: Probe>() -> Property {
    property::NO_EFFECT_TWICE.watched(monitor::<P, NoEffectTwice>)
}

/// No suspension (悬挂), no dangling action.
pub(crate) const fn no_late_effect<P: Probe>() -> Property {
    property::NO_LATE_EFFECT.watched(monitor::<P, NoLateEffect>)
}

/// An empty rollback changes nothing.
pub(crate) const fn undoes_what_was_done<P: Probe>() -> Property {
    property::UNDOES_WHAT_WAS_DONE.watched(monitor::<P, UndoesWhatWasDone>)
}

/// No order is both confirmed and cancelled.
pub(crate) const fn one_way<P: Probe>() -> Property {
    property::ONE_WAY.watched(monitor::<P, OneWay>)
}

/// No amount goes negative.
pub(crate) const fn never_below_zero<P: Probe>() -> Property {
    property::NEVER_BELOW_ZERO.watched(monitor::<P, NeverBelowZero>)
}

/// No local transaction overwrites a concurrent update.
pub(crate) const fn no_lost_update<P: Probe>() -> Property {
    property::NO_LOST_UPDATE.watched(monitor::<P, NoLostUpdate>)
}

/// No reservation leaks.
pub(crate) const fn nothing_reserved<P: Probe>() -> Property {
    property::NOTHING_RESERVED.watched(monitor::<P, NothingReserved>)
}

/// Stock and payments eventually match.
pub(crate) const fn conserved<P: Probe>() -> Property {
    property::CONSERVED.watched(monitor::<P, Conserved>)
}

/// Every order gets a result.
pub(crate) const fn answered<P: Probe>() -> Property {
    property::ANSWERED.watched(monitor::<P, Answered>)
}

/// A witness of the lack of isolation.
pub(crate) const fn intermediate<P: Probe>() -> Property {
    property::INTERMEDIATE.watched(monitor::<P, Intermediate>)
}

/// A service's data for the ledger.
pub struct Site<'a> {
    pub node: NodeId,
    pub schema: Schema,
    /// The in-memory state, including writes that are not yet durable; `None` while the node is down.
    pub working: Option<&'a ServiceRows>,
    pub stored: &'a ServiceRows,
    pub journals: Vec<faultline_sim::show::Journal>,
}

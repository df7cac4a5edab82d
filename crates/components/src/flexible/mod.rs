//! What every flexible transaction must do, said once: the books that its services keep, the fences that guard them, what a
//! protocol lets the monitors see, the properties.
//!
//! A *flexible* (eventually consistent) transaction is a row of local transactions at different services, each of which
//! commits by itself. Between them anybody may see that one service has done its part and another has not; what is
//! promised is the end: all have done their part, or what was done is undone. So an order is judged by what the services'
//! [books](books::Books) say, never by what anybody claims.
//!
//! A protocol keeps [`Books`] on each service's disk, implements [`Probe`], and lists those of the properties below that
//! it is to be held to. What is true of a failure-free run and of every run with the guards on is *agreement in the end*
//! and *every effect at most once*; what is not promised is isolation, and a `sometimes` shows it.

pub mod barrier;
pub mod books;
pub mod cards;
pub mod fence;
mod ledger;
mod monitors;
pub mod parameters;

pub use books::{Books, Levels, Operation, Posting, Written};
pub use ledger::{Account, Elsewhere, barrier_journal, panel};
pub use monitors::Reader;

use super::business::Business;
use super::database::{Schema, Transaction};
use faultline_protocol::prelude::*;
use monitors::*;

/// What a protocol lets the monitors see. All functions look at one step and the world that it led to.
pub trait Probe: 'static {
    /// The durable books of a node that keeps some; its first two such nodes are the shelf and the till.
    fn books<'a>(view: &View<'a>, node: NodeId) -> Option<&'a Books>;
    #[deprecated(note = "sentences name a service with `service_name`")]
    fn name(_view: &View, _node: NodeId) -> &'static str {
        "?"
    }
    /// For whoever places the orders, as far as it runs and remembers them: its first order without an answer, if there is
    /// one; none for other nodes.
    fn unanswered(view: &View, node: NodeId) -> Option<Option<Transaction>>;
}

/// What sentences call a node that keeps books: "Stock", "Payments".
pub fn service_name<P: Probe>(view: &View, node: NodeId) -> &'static Text {
    let number = view.nodes().filter(|other| *other <= node && P::books(view, *other).is_some()).count();
    Business::name(number as u8)
}

/// The identifiers of the properties, as links and catalogue entries name them.
pub mod claim {
    use faultline_check::{Claim, always, eventually, sometimes};

    pub const ALL_OR_NOTHING: Claim = eventually(
        "all-or-nothing-in-the-end",
        "In the end every service has done its part of an order, or none has",
        "一个订单最终要么在所有服务都生效，要么都不生效",
    )
    .so_far("An order is not settled everywhere yet", "有订单还没有全部办妥")
    .broken("An order is not settled everywhere", "有订单没有全部办妥")
    .held("Every order is all done or all undone", "订单要么全做了，要么全没做")
    .source("what a distributed transaction is for");
    pub const NO_EFFECT_TWICE: Claim =
        always("no-effect-twice", "No operation takes effect twice", "任何操作都不会重复生效")
            .so_far("Nothing has taken effect twice yet", "目前没有重复生效")
            .broken("Something took effect twice", "有操作重复生效了")
            .held("Everything took effect once at most", "每个操作最多生效一次")
            .source("Seata: fence; dtm: barrier.go (repeated calls)");
    pub const NO_LATE_EFFECT: Claim = always(
        "no-effect-after-its-undoing",
        "Nothing takes effect after it was undone (suspension)",
        "已撤销的操作不会再生效（防悬挂）",
    )
    .so_far("What was undone stays undone so far", "撤销的目前没再生效")
    .broken("What was undone took effect after all", "撤销之后又生效了")
    .held("What was undone stayed undone", "撤销的都没再生效")
    .source("Seata: fence; dtm: barrier.go (calls that come too late)");
    pub const UNDOES_WHAT_WAS_DONE: Claim = always(
        "undoes-only-what-was-done",
        "What was never done is not undone either (empty rollback)",
        "没做过的操作不会被撤销（空回滚不改数据）",
    )
    .so_far("Only what was done is undone so far", "目前只撤销做过的")
    .broken("Something never done was undone", "没做过的却被撤销了")
    .held("Only what was done was undone", "只撤销了做过的")
    .source("Seata: fence; dtm: barrier.go (empty rollback)");
    pub const ONE_WAY: Claim = always(
        "never-both-ways",
        "No order is confirmed at one service and cancelled at another",
        "同一个订单不会在一个服务确认、在另一个服务取消",
    )
    .so_far("Every order goes one way so far", "确认或取消，目前各处一致")
    .broken("One confirmed, another cancelled", "有的确认了，有的却取消了")
    .held("Every order went one way", "确认或取消，各处一致")
    .source("Seata: what is decided is only repeated");
    pub const NEVER_BELOW_ZERO: Claim = always(
        "never-below-zero",
        "No row falls below zero, neither what is available nor what is set aside",
        "任何一行的可用量与冻结量都不会为负",
    )
    .so_far("Nothing is below zero yet", "还没有数量变成负数")
    .broken("Something fell below zero", "有数量变成了负数")
    .held("Nothing fell below zero", "没有数量变成负数")
    .source("every operation checks before it takes");
    pub const NO_LOST_UPDATE: Claim =
        always("no-lost-update", "No order overwrites what another has written", "任何订单都不会覆盖其他订单的更新")
            .so_far("No update is lost yet", "更新还没丢")
            .broken("An update was overwritten", "有更新被覆盖了")
            .held("Every update was kept", "更新都保住了")
            .source("Richardson 2018, §4.3: lost updates");
    pub const NOTHING_RESERVED: Claim =
        eventually("nothing-stays-reserved", "Nothing stays reserved", "没有资源一直被预留")
            .so_far("Something is reserved for now", "有资源暂时预留着")
            .broken("Something is still reserved", "还有资源预留着")
            .held("Nothing is left reserved", "没有资源还预留着")
            .source("a reservation ends with its order");
    pub const CONSERVED: Claim =
        eventually("goods-and-money-agree", "Goods and money agree", "货款相符：货架上的价值与收款之和不变")
            .so_far("Goods and money differ for now", "货款暂时对不上")
            .broken("Goods and money do not match", "货款对不上")
            .held("Goods and money match", "货款对得上")
            .source("no goods and no money appear or vanish");
    pub const ANSWERED: Claim =
        eventually("every-order-is-answered", "Every order gets its answer", "每个订单最终都得到答复")
            .so_far("An order has no answer yet", "还有订单没得到答复")
            .broken("An order is still without an answer", "有订单一直没有答复")
            .held("Every order has its answer", "订单都有答复")
            .source("every order can be asked about by its number");
    pub const INTERMEDIATE: Claim = sometimes(
        "intermediate-state-seen",
        "An order works on a row that an unfinished order has changed (no isolation)",
        "订单读写了另一个未完成的订单改过的行（没有隔离）",
    )
    .so_far("No order used unfinished work yet", "还没有订单用到未完成的改动")
    .broken("No order used unfinished work", "没有订单用到未完成的改动")
    .held("An order used unfinished work", "有订单用了未完成的改动")
    .source("Richardson 2018, §4.3: a saga has no isolation");
}

/// In the end: nothing more may happen while it is not so.
pub const fn all_or_nothing<P: Probe>() -> Property {
    claim::ALL_OR_NOTHING.watched(monitor::<P, AllOrNothing>)
}

/// Repeats change nothing.
pub const fn no_effect_twice<P: Probe>() -> Property {
    claim::NO_EFFECT_TWICE.watched(monitor::<P, NoEffectTwice>)
}

/// No suspension (悬挂), no dangling action.
pub const fn no_late_effect<P: Probe>() -> Property {
    claim::NO_LATE_EFFECT.watched(monitor::<P, NoLateEffect>)
}

/// An empty rollback changes nothing.
pub const fn undoes_what_was_done<P: Probe>() -> Property {
    claim::UNDOES_WHAT_WAS_DONE.watched(monitor::<P, UndoesWhatWasDone>)
}

/// An order goes one way, at all services.
pub const fn one_way<P: Probe>() -> Property {
    claim::ONE_WAY.watched(monitor::<P, OneWay>)
}

/// Nothing is taken that is not there.
pub const fn never_below_zero<P: Probe>() -> Property {
    claim::NEVER_BELOW_ZERO.watched(monitor::<P, NeverBelowZero>)
}

/// A local transaction changes a row by what it says, whoever else has changed it meanwhile.
pub const fn no_lost_update<P: Probe>() -> Property {
    claim::NO_LOST_UPDATE.watched(monitor::<P, NoLostUpdate>)
}

/// Reservations end.
pub const fn nothing_reserved<P: Probe>() -> Property {
    claim::NOTHING_RESERVED.watched(monitor::<P, NothingReserved>)
}

/// What all of it is for.
pub const fn conserved<P: Probe>() -> Property {
    claim::CONSERVED.watched(monitor::<P, Conserved>)
}

/// Whoever ordered is told.
pub const fn answered<P: Probe>() -> Property {
    claim::ANSWERED.watched(monitor::<P, Answered>)
}

/// What is *not* promised.
pub const fn intermediate<P: Probe>() -> Property {
    claim::INTERMEDIATE.watched(monitor::<P, Intermediate>)
}

/// A service as the ledger needs it told.
pub struct Site<'a> {
    pub node: NodeId,
    pub schema: Schema,
    /// What its process works on, ahead of the disk by what is being written; none while it is down.
    pub working: Option<&'a Books>,
    pub stored: &'a Books,
    pub journals: Vec<faultline_sim::show::Journal>,
}

//! Atomic commitment: the nodes, monitors and properties that 2PC and 3PC share.
//!
//! Five properties are the conditions of Bernstein, Hadzilacos, Goodman 1987, §7.3: agreement (AC1), irrevocability
//! (AC2), validity (AC3), non-triviality (AC4) and termination (AC5). The others cover strict two-phase locking, log
//! truncation, the client's result and the balance of stock and payments.
//!
//! A protocol implements [`Probe`] and calls [`properties`].

pub mod cards;
pub mod monitors;
pub mod narration;
mod observer;
pub mod parameters;

use super::business::Business;
use super::database::{Database, Stored, Transaction};
use faultline_protocol::prelude::*;
use monitors::*;

/// The node IDs that links use: the client, the coordinator, then the participants.
pub const NAMES: [&str; 10] = ["cl", "c", "p1", "p2", "p3", "p4", "p5", "p6", "p7", "p8"];
/// The client's node.
pub const CLIENT: NodeId = NodeId(0);
/// The coordinator's node.
pub const COORDINATOR: NodeId = NodeId(1);
/// The maximum number of participants.
pub const PARTICIPANTS_MAX: u8 = 8;

/// The node of a participant. Participants are numbered from 1.
pub const fn participant(number: u8) -> NodeId {
    NodeId(COORDINATOR.0 + number)
}

/// The inverse of [`participant`]. `None` for the client and the coordinator.
pub fn participant_number(node: NodeId) -> Option<u8> {
    node.0.checked_sub(COORDINATOR.0).filter(|number| *number > 0)
}

/// The participants, in order.
pub fn participants(count: u8) -> impl Iterator<Item = NodeId> + Clone {
    (1..=count).map(participant)
}

/// The nodes of a protocol with one client, one coordinator and `databases` participants.
pub fn nodes<Client, Coordinator, Participant>(setup: &Client::Setup, databases: u8, fsync: Span) -> Vec<NodeSpec>
where
    Client: Role,
    Coordinator: Role<Setup = Client::Setup>,
    Participant: Role<Setup = (Client::Setup, u8)>,
{
    let fsync = Distribution::Fixed(fsync);
    let client = node::<Client>(NAMES[0], title(CLIENT), Position::Initiator, fsync, setup);
    let coordinator = node::<Coordinator>(NAMES[1], title(COORDINATOR), Position::Decider, fsync, setup);
    let participants = (1..=databases).map(|number| {
        let name = name(participant(number));
        let title = title(participant(number));
        node::<Participant>(name, title, Position::Service(number), fsync, &(setup.clone(), number))
    });
    [client, coordinator].into_iter().chain(participants).collect()
}

/// The node's display name.
pub fn title(node: NodeId) -> Text {
    match participant_number(node) {
        Some(number) => Business::title(number, "库"),
        None if node == COORDINATOR => Text::new("Coordinator", "协调者"),
        None => Text::new("Client", "客户端"),
    }
}

/// Its title, unless a user has renamed it.
pub(crate) fn display_name(view: &View, node: NodeId) -> Text {
    view.name_or(node, title(node))
}

/// The node's ID, as links write it.
pub fn name(node: NodeId) -> &'static str {
    NAMES.get(node.index()).copied().unwrap_or("?")
}

/// The monitors' view of a protocol. Each function inspects one step and the state after it.
pub trait Probe: 'static {
    /// A participant's volatile state (`None` while it is down) and durable state. `None` for other nodes.
    fn site<'a>(view: &View<'a>, node: NodeId) -> Option<(Option<&'a Database>, &'a Stored)>;
    /// The vote that a participant sends in this step.
    fn vote(view: &View) -> Option<(Transaction, bool)>;
    /// The decision that the coordinator, or a participant that replaces it, sends in this step.
    fn decision(view: &View) -> Option<(Transaction, Outcome)>;
    /// The transaction that the coordinator forgets in this step.
    fn forgets(view: &View) -> Option<Transaction>;
    /// The transaction that may abort because of this step without a no vote, for example after a timeout.
    fn timeout(view: &View) -> Option<Transaction>;
    /// A transaction that a running participant has voted for and not decided. By default, a prepared one.
    fn in_doubt(view: &View, node: NodeId) -> Option<Transaction> {
        let (database, stored) = Self::site(view, node)?;
        database?.first_in_doubt(stored)
    }
    /// The client's first order without a result, if any. The outer `None` is for other nodes.
    fn unanswered(view: &View, node: NodeId) -> Option<Option<Transaction>>;
}

/// The properties' IDs and texts.
pub mod property {
    use faultline_check::{PropertySpec, always, eventually};

    pub const AGREEMENT: PropertySpec =
        always("agreement", "Agreement: no two nodes decide differently", "一致性：所有节点的决定相同")
            .so_far("All decisions agree so far", "目前决定都一致")
            .broken("Nodes disagree on the outcome", "部分节点提交，部分节点回滚")
            .held("All decisions agree", "决定都一致")
            .source("Bernstein, Hadzilacos, Goodman 1987, §7.3");
    pub const ALL_VOTED_YES: PropertySpec = always(
        "commit-needs-every-yes",
        "Validity: a commit requires a yes vote from every database",
        "有效性：所有数据库都投赞成票才能提交",
    )
    .so_far("Every commit so far was unanimous", "已提交的事务目前均获全票赞成")
    .broken("Committed without a unanimous vote", "事务未获全票赞成就已提交")
    .held("Every commit was unanimous", "已提交的事务均获全票赞成")
    .source("Bernstein, Hadzilacos, Goodman 1987, §7.3");
    pub const ABORT_HAS_A_REASON: PropertySpec = always(
        "abort-has-a-reason",
        "Non-triviality: an abort requires a no vote, a timeout or a fault",
        "非平凡性：没有反对票、超时或故障就不会回滚",
    )
    .so_far("No unjustified abort so far", "目前没有无故回滚")
    .broken("A node decided to abort without cause", "有节点无故决定回滚")
    .held("No unjustified abort", "没有无故回滚")
    .source("Bernstein, Hadzilacos, Goodman 1987, §7.3");
    pub const IRREVOCABLE: PropertySpec =
        always("irrevocable", "Irrevocability: a decision is never reversed", "不可撤销：决定一旦作出就不再更改")
            .so_far("No decision has been reversed so far", "目前没有决定被推翻")
            .broken("A node abandoned its decision", "有节点放弃了已作出的决定")
            .held("No decision was reversed", "没有决定被推翻")
            .source("Bernstein, Hadzilacos, Goodman 1987, §7.3");
    pub const LOCKS: PropertySpec = always(
        "locks-until-decision",
        "Strict 2PL: locks are held from the first write until the decision is durable",
        "严格两阶段锁：从首次写入起持锁，决定落盘后释放",
    )
    .so_far("Locks are held correctly so far", "目前加锁和释放都正确")
    .broken("A lock was released at the wrong time", "锁的释放时机不对")
    .held("Locks were held until the decision", "锁均持有至决定落盘")
    .source("strict two-phase locking");
    pub const FORGETTING: PropertySpec = always(
        "forgets-only-what-is-done",
        "The coordinator forgets a committed transaction only after the commit is durable at every database",
        "所有数据库都将提交结果落盘后，协调者才能清除提交记录",
    )
    .so_far("No commit forgotten too early so far", "目前没有过早清除提交记录")
    .broken("A commit was forgotten too early", "提交记录被过早清除")
    .held("No commit was forgotten too early", "没有过早清除提交记录")
    .source("Mohan, Lindsay, Obermarck 1986, §2");
    pub const NOBODY_IN_DOUBT: PropertySpec = eventually(
        "nobody-stays-in-doubt",
        "Termination: no running database stays in doubt",
        "可终止性：在线的数据库最终都能得知结果",
    )
    .so_far("A database is in doubt", "有数据库在等待事务结果")
    .broken("A database is blocked, still in doubt", "有数据库阻塞，等不到决定")
    .held("No database is in doubt", "没有数据库在等待事务结果")
    .source("Bernstein, Hadzilacos, Goodman 1987, §7.3");
    pub const ANSWERED: PropertySpec =
        eventually("every-order-is-answered", "Every order eventually gets a result", "每个订单最终都返回结果")
            .so_far("An order has no result yet", "还有订单未返回结果")
            .broken("An order still has no result", "有订单一直未返回结果")
            .held("Every order has a result", "订单都已返回结果")
            .source("termination, as the client sees it");
    pub const CONSERVED: PropertySpec =
        eventually("goods-and-money-agree", "Stock and payments eventually match", "库存与支付最终一致")
            .so_far("Stock and payments don't match yet", "库存与支付暂时不一致")
            .broken("Stock and payments do not match", "库存与支付不一致")
            .held("Stock and payments match", "库存与支付一致")
            .source("atomicity: no order stays partially applied");
}

/// The number of properties.
pub const PROPERTIES: usize = 9;

/// The properties of an atomic-commit protocol.
pub const fn properties<P: Probe>() -> [Property; PROPERTIES] {
    [
        property::AGREEMENT.watched(monitor::<P, Agreement>),
        property::ALL_VOTED_YES.watched(monitor::<P, AllVotedYes>),
        property::ABORT_HAS_A_REASON.watched(monitor::<P, AbortHasAReason>),
        property::IRREVOCABLE.watched(monitor::<P, Irrevocable>),
        property::LOCKS.watched(monitor::<P, Locks>),
        property::FORGETTING.watched(monitor::<P, Forgetting>),
        property::NOBODY_IN_DOUBT.watched(monitor::<P, NobodyInDoubt>),
        property::ANSWERED.watched(monitor::<P, Answered>),
        property::CONSERVED.watched(monitor::<P, Conserved>),
    ]
}

//! What every atomic-commit protocol must do, said once: the cast, what a protocol lets the monitors see, the properties.
//!
//! The properties are those of Bernstein, Hadzilacos, Goodman 1987, ch. 7, numbered here as AC1 agreement, AC2 commit only if all
//! voted yes, AC3 abort only for a reason, AC4 decisions are irrevocable, AC5 everybody decides in the end; and what an
//! engineer wants besides: locks held exactly as long as needed, nothing forgotten too early, money and goods conserved.
//!
//! A protocol implements [`Probe`] and calls [`properties`].

pub mod cards;
pub mod monitors;
mod observer;
pub mod parameters;

use super::business::Business;
use super::database::{Database, Stored, Transaction};
use faultline_protocol::prelude::*;
use monitors::*;

/// The names of the cast, by node: the client, the coordinator, the participants.
pub const NAMES: [&str; 10] = ["cl", "c", "p1", "p2", "p3", "p4", "p5", "p6", "p7", "p8"];
/// The client.
pub const CLIENT: NodeId = NodeId(0);
/// The coordinator: the node that decides.
pub const COORDINATOR: NodeId = NodeId(1);
/// The most participants.
pub const PARTICIPANTS_MAX: u8 = 8;

/// The participant of that number, from 1.
pub const fn participant(number: u8) -> NodeId {
    NodeId(COORDINATOR.0 + number)
}

/// The number, from 1, of a participant; none for the client and the coordinator.
pub fn participant_number(node: NodeId) -> Option<u8> {
    node.0.checked_sub(COORDINATOR.0).filter(|number| *number > 0)
}

/// The participants, in order.
pub fn participants(count: u8) -> impl Iterator<Item = NodeId> + Clone {
    (1..=count).map(participant)
}

/// The nodes of a protocol with one client, one coordinator and so many participants.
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
        let (name, title) = (name(participant(number)), title(participant(number)));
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

/// The node's name.
pub fn name(node: NodeId) -> &'static str {
    NAMES.get(node.index()).copied().unwrap_or("?")
}

/// What a protocol lets the monitors see. All functions look at one step and the world that it led to.
pub trait Probe: 'static {
    /// A participant's database: its memory (none while it is down) and its disk; none for other nodes.
    fn site<'a>(view: &View<'a>, node: NodeId) -> Option<(Option<&'a Database>, &'a Stored)>;
    /// The vote that leaves a participant in this step.
    fn vote(view: &View) -> Option<(Transaction, bool)>;
    /// The decision that the coordinator, or whoever decides in its stead, reveals in this step.
    fn decision(view: &View) -> Option<(Transaction, Outcome)>;
    /// The transaction that the coordinator forgets in this step, taking it to be done everywhere.
    fn forgets(view: &View) -> Option<Transaction>;
    /// The transaction that this step gives a reason to abort other than a vote: by its time-out, say.
    fn timeout(view: &View) -> Option<Transaction>;
    /// A transaction about which a running participant may not decide alone, or is simply not decided after its promise;
    /// by default one that is prepared.
    fn in_doubt(view: &View, node: NodeId) -> Option<Transaction> {
        let (database, stored) = Self::site(view, node)?;
        let database = database?;
        database.open().map(|(transaction, _)| transaction).find(|transaction| database.in_doubt(stored, *transaction))
    }
    /// For the client: its first order without an answer, if there is one; none for other nodes.
    fn unanswered(view: &View, node: NodeId) -> Option<Option<Transaction>>;
}

/// The identifiers of the properties, as links and catalogue entries name them.
pub mod claim {
    use faultline_check::{Claim, always, eventually};
    use faultline_protocol::prelude::Claims;

    pub const AGREEMENT: Claim =
        always("agreement", "No two nodes ever decide differently", "任何两个节点的决定都不会相反")
            .so_far("All decisions agree so far", "目前决定都一致")
            .broken("One committed, another aborted", "有的提交了，有的却中止了")
            .held("All decisions agree", "决定都一致")
            .source("Bernstein, Hadzilacos, Goodman 1987, §7.3");
    pub const ALL_VOTED_YES: Claim = always(
        "commit-needs-every-yes",
        "Nobody commits unless every database voted yes",
        "只有所有数据库都投了赞成票，才会提交",
    )
    .so_far("Every commit so far had every yes", "目前的提交都是全票赞成")
    .broken("It committed without every yes", "没有全票赞成就提交了")
    .held("Every commit had every yes", "提交都是全票赞成")
    .source("Bernstein, Hadzilacos, Goodman 1987, §7.3");
    pub const ABORT_HAS_A_REASON: Claim = always(
        "abort-has-a-reason",
        "Nobody aborts without a no vote, a time-out or a fault",
        "没有反对票、超时或故障，就不会中止",
    )
    .so_far("Every abort so far had a reason", "目前的中止都有原因")
    .broken("It aborted for no reason", "无缘无故中止了")
    .held("Every abort had a reason", "中止都有原因")
    .source("Bernstein, Hadzilacos, Goodman 1987, §7.3");
    pub const IRREVOCABLE: Claim = always("irrevocable", "A decision is never taken back", "决定一旦作出就不会更改")
        .so_far("Every decision stands so far", "作出的决定目前都算数")
        .broken("A decision was taken back", "决定被推翻了")
        .held("Every decision stood", "作出的决定都算数")
        .source("Bernstein, Hadzilacos, Goodman 1987, §7.3");
    pub const LOCKS: Claim = always(
        "locks-until-decision",
        "Locks are held from the first write to the decision, no shorter and no longer",
        "锁从第一次写入起持有，到决定落盘为止，不早放也不晚放",
    )
    .so_far("Locks are held just as needed so far", "目前该锁的锁着，该放的放了")
    .broken("A lock went too early or too late", "锁放得太早或太晚")
    .held("Locks were held just as needed", "该锁的锁着，该放的放了")
    .source("strict two-phase locking");
    pub const FORGETTING: Claim = always(
        "forgets-only-what-is-done",
        "The coordinator forgets a commit only when every database has decided it durably",
        "每个数据库都把决定落盘之后，协调者才会忘掉一次提交",
    )
    .so_far("No commit is forgotten too early yet", "还没有提交被过早忘掉")
    .broken("A commit was forgotten too early", "提交还没做完就被忘掉了")
    .held("No commit was forgotten too early", "没有提交被过早忘掉")
    .source("Mohan, Lindsay, Obermarck 1986, §2");
    pub const NOBODY_IN_DOUBT: Claim =
        eventually("nobody-stays-in-doubt", "No running database stays in doubt", "在线的数据库最终都能得知结果")
            .so_far("A database waits for the decision", "有数据库在等决定")
            .broken("A database still waits for the decision", "还有数据库等不到决定")
            .held("No database waits for a decision", "没有数据库在等决定")
            .source("Bernstein, Hadzilacos, Goodman 1987, §7.3");
    pub const ANSWERED: Claim =
        eventually("every-order-is-answered", "Every order gets its answer", "每个订单最终都得到答复")
            .so_far("An order has no answer yet", "还有订单没得到答复")
            .broken("An order is still without an answer", "有订单一直没有答复")
            .held("Every order has its answer", "订单都有答复")
            .source("the same, as the client sees it");
    pub const CONSERVED: Claim =
        eventually("goods-and-money-agree", "Goods and money agree", "货款相符：货架上的价值与收款之和不变")
            .so_far("Goods and money differ for now", "货款暂时对不上")
            .broken("Goods and money do not match", "货款对不上")
            .held("Goods and money match", "货款对得上")
            .source("what atomicity is for: no order is half done for ever");
    /// What everybody waits for.
    pub const ENDS_WELL: Claims = Claims(NOBODY_IN_DOUBT, &[ANSWERED, CONSERVED]);
}

/// How many properties there are.
pub const PROPERTIES: usize = 9;

/// The properties of an atomic-commit protocol.
pub const fn properties<P: Probe>() -> [Property; PROPERTIES] {
    [
        claim::AGREEMENT.watched(monitor::<P, Agreement>),
        claim::ALL_VOTED_YES.watched(monitor::<P, AllVotedYes>),
        claim::ABORT_HAS_A_REASON.watched(monitor::<P, AbortHasAReason>),
        claim::IRREVOCABLE.watched(monitor::<P, Irrevocable>),
        claim::LOCKS.watched(monitor::<P, Locks>),
        claim::FORGETTING.watched(monitor::<P, Forgetting>),
        claim::NOBODY_IN_DOUBT.watched(monitor::<P, NobodyInDoubt>),
        claim::ANSWERED.watched(monitor::<P, Answered>),
        claim::CONSERVED.watched(monitor::<P, Conserved>),
    ]
}

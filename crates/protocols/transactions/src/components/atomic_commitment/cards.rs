//! State cards for the nodes of an atomic commit.

use super::{CLIENT, participants};
use crate::components::business::{Business, Site};
use crate::components::database::{Database, Stored, Transaction, TransactionState};
use crate::components::messaging::show::NodeAccess;
use crate::components::order_cards::{applied, flagged, joined, listed, order_name};
use crate::components::orders::Orders;
use faultline_protocol::prelude::*;

/// How many of a database's outcomes are compared with the others'. The oldest may still be unresolved elsewhere.
const COMPARED_MAX: usize = 16;

/// A transaction that a database has voted for and not yet decided.
pub struct Vote {
    pub transaction: Transaction,
    /// The protocol's name for the state: "prepared".
    pub state: Text,
    /// The decision cannot reach the database, and it may not decide alone.
    pub is_blocked: bool,
}

/// The participants' databases, in order. `database` and `stored` find them in the role's volatile and durable state.
pub fn sites<'a, Participant: Role>(
    world: &'a World,
    business: &Business,
    database: fn(&Participant) -> &Database,
    stored: fn(&Participant::Durable) -> &Stored,
) -> Vec<Site<'a>> {
    let site = |node| {
        let (participant, disk) = world.node::<Participant>(node)?;
        Some(Site { node, database: participant.map(database), stored: stored(disk) })
    };
    participants(business.databases).filter_map(site).collect()
}

/// The cards of all nodes, in node order: the client's, built from its `orders`, then the coordinator's and the
/// databases'.
pub fn node_cards<Client: Role>(
    world: &World,
    business: &Business,
    orders: fn(&Client) -> &Orders<()>,
    coordinator: Card,
    databases: impl Iterator<Item = Card>,
) -> Vec<Card> {
    let tally = world.node::<Client>(CLIENT).and_then(|(client, _)| orders(client?).tally());
    [business.client_card(tally), coordinator].into_iter().chain(databases).collect()
}

/// The card of database `number`, counted from 1. `decision` is the coordinator's durable decision.
pub fn database_card(
    business: &Business,
    sites: &[Site],
    number: u8,
    vote: Option<Vote>,
    decision: &dyn Fn(Transaction) -> Option<Outcome>,
) -> Card {
    let Some(site) = sites.get(usize::from(number).wrapping_sub(1)) else { return Card::new(Icon::Database) };
    // While the database is down, show the state that it will recover.
    let recovered = if site.database.is_none() { Database::recovered(site.stored) } else { Database::default() };
    let database = site.database.unwrap_or(&recovered);
    let stored = site.stored;
    let initial = business.initial_total(number);
    let total = initial + stored.net_change();
    let holders = listed(&mut database.open().map(|(open, _)| open).filter(|open| database.holds(*open)));
    let waits = |(open, state)| matches!(state, TransactionState::Waiting(_)).then_some(open);
    let waiters = listed(&mut database.open().filter_map(waits));
    let mut card = Card::new(Icon::Database)
        .field(Business::column(number).clone(), literal(Business::amount(number, total)))
        .optional(Text::new("locked by", "行锁"), holders.clone());
    if business.orders > 1 {
        card = card.optional(Text::new("lock queue", "等锁"), waiters.clone());
    }

    let is_blocked = vote.as_ref().is_some_and(|vote| vote.is_blocked);
    let band = match (vote, holders.zip(waiters)) {
        (_, Some((holders, waiters))) if !is_blocked => {
            let label = say!("locked by {holders}; {waiters} waiting", "{holders:#}持锁，{waiters:#}等锁");
            business.band(BandKind::Held, None, label, say!("{waiters} waiting", "{waiters:#}等锁"))
        }
        (Some(vote), _) => vote_band(business, database, stored, vote),
        (None, _) => database.latest_decided(stored).and_then(|(last, outcome)| {
            let before = if business.orders == 1 && outcome == Outcome::Commit { initial } else { total };
            let label = joined(&applied(outcome), &Business::transition(number, before, total));
            business.band(BandKind::Value, Some(last), label, applied(outcome))
        }),
    };
    let card = card.band(band).alert(is_blocked.then_some(Text::new("Blocked", "阻塞")));

    let prepared = || database.open().filter(|(_, state)| *state == TransactionState::Prepared).map(|(open, _)| open);
    let is_aborted = |transaction| database.outcome(stored, transaction) == Some(Outcome::Abort);
    if prepared().any(is_aborted) {
        flagged(card, Text::new("Reopened", "重新开启"), Text::new("prepared after abort", "回滚后又进入准备状态"))
    } else if prepared().any(|open| !database.holds_all_it_wrote(open)) {
        flagged(
            card,
            Text::new("Unlocked", "提前解锁"),
            Text::new("unlocked before the decision", "决定之前就释放了锁"),
        )
    } else if business.orders == 1 && total != initial && is_aborted(Transaction(1)) {
        flagged(card, Text::new("Reversed", "决定被推翻"), Text::new("aborted after committing", "提交之后又回滚"))
    } else if let Some(outcome) = deviation(sites, site, decision) {
        let detail = match outcome {
            Outcome::Commit => Text::new("committed, but aborted elsewhere", "已提交，其他节点却已回滚"),
            Outcome::Abort => Text::new("aborted, but committed elsewhere", "已回滚，其他库已提交"),
        };
        card.band(Some(Band::new(BandKind::Wrong, detail, applied(outcome))))
            .alert(Some(Text::new("Inconsistent", "不一致")))
    } else {
        card
    }
}

fn vote_band(business: &Business, database: &Database, stored: &Stored, vote: Vote) -> Option<Band> {
    let Vote { transaction, state, is_blocked } = vote;
    let (kind, detail) = match (is_blocked, stored.is_prepared(transaction) && database.holds(transaction)) {
        (true, true) => (BandKind::Waiting, Text::new("in doubt, row locked", "结果未知，锁未释放")),
        (true, false) => (BandKind::Waiting, Text::new("in doubt", "结果未知")),
        (false, true) => (BandKind::Held, Text::new("row locked", "持有行锁")),
        (false, false) => (BandKind::Waiting, Text::new("voted yes", "已投赞成票")),
    };
    if is_blocked {
        // Blocking lasts, so it is shown under load too.
        let subject = if business.orders > 1 { order_name(transaction) } else { state };
        return Some(Band::new(kind, joined(&subject, &detail), Text::new("in doubt", "结果未知")));
    }
    business.band(kind, Some(transaction), joined(&state, &detail), state)
}

/// An outcome at this site that contradicts the coordinator's decision or, if there is none, another site's outcome.
fn deviation(sites: &[Site], site: &Site, decision: &dyn Fn(Transaction) -> Option<Outcome>) -> Option<Outcome> {
    let outcome_at = |other: &Site, transaction| {
        let unsynced = other.database.and_then(|database| database.outcome(other.stored, transaction));
        other.stored.outcome(transaction).or(unsynced)
    };
    let outcomes = site.stored.outcomes().take(COMPARED_MAX);
    let mut outcomes = outcomes.chain(site.database.and_then(|database| database.last_decided(site.stored)));
    let deviating = outcomes.find(|(transaction, outcome)| match decision(*transaction) {
        Some(decided) => decided != *outcome,
        None => sites.iter().filter_map(|other| outcome_at(other, *transaction)).any(|other| other != *outcome),
    });
    deviating.map(|(_, outcome)| outcome)
}

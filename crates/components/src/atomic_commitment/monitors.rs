//! The monitors behind the properties: each a small memory and one function from what happened to a judgement.

use super::observer::{Happening, Observer, What};
use super::{COORDINATOR, Probe, title};
use crate::business::Business;
use crate::database::{Database, Standing, Transaction};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet};

/// What a monitor knows besides what the observer tells it, and how it judges.
pub trait Watch<P: Probe>: Clone + Default + Serialize + Send + Sync + 'static {
    fn judge(&mut self, view: &View, happenings: &[Happening]) -> Judgement;
}

#[derive(Clone, Default, Serialize)]
struct Memory<W> {
    observer: Observer,
    watch: W,
}

/// The monitor of a protocol that judges by this watch.
pub fn monitor<P: Probe, W: Watch<P>>() -> Box<dyn Monitor> {
    watching(Memory::<W>::default(), |Memory { observer, watch }, view| watch.judge(view, &observer.observe::<P>(view)))
}

/// A set of nodes: one bit each.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
struct Nodes(u16);

impl Nodes {
    fn add(&mut self, node: NodeId) {
        self.0 |= 1 << node.0;
    }
    fn remove(&mut self, node: NodeId) {
        self.0 &= !(1 << node.0);
    }
    fn has(self, node: NodeId) -> bool {
        self.0 & (1 << node.0) != 0
    }
    /// The first of them; participants before the coordinator, because a database's decision says more.
    fn first(self) -> Option<NodeId> {
        let databases = self.0 & !(1 << COORDINATOR.0);
        let of = if databases == 0 { self.0 } else { databases };
        (of != 0).then(|| NodeId(of.trailing_zeros() as u8))
    }
}

/// Who ever committed and who ever aborted a transaction: latched.
#[derive(Clone, Copy, Debug, Default, Serialize)]
struct Decisions {
    committed: Nodes,
    aborted: Nodes,
}

impl Decisions {
    /// Notes what happened; says whether it changed anything.
    fn note(&mut self, happening: &Happening) -> bool {
        let before = (self.committed, self.aborted);
        match happening.what {
            What::Decided(Outcome::Commit) => self.committed.add(happening.node),
            What::Decided(Outcome::Abort) | What::LostItsPromise => self.aborted.add(happening.node),
            What::Forgot => self.aborted.remove(happening.node),
            What::Voted { .. } | What::Reopened => {}
        }
        before != (self.committed, self.aborted)
    }
}

type Ledger = SortedMap<Transaction, Decisions>;

#[derive(Clone, Default, Serialize)]
pub struct Agreement(Ledger);

impl<P: Probe> Watch<P> for Agreement {
    fn judge(&mut self, _view: &View, happenings: &[Happening]) -> Judgement {
        for happening in happenings {
            let decisions = self.0.entry(happening.transaction).or_default();
            if decisions.note(happening)
                && let (Some(committed), Some(aborted)) = (decisions.committed.first(), decisions.aborted.first())
            {
                return Judgement::Broken(disagreement(happening, committed, aborted));
            }
        }
        Judgement::Unchanged
    }
}

fn disagreement(happening: &Happening, committed: NodeId, aborted: NodeId) -> Text {
    let (transaction, here) = (happening.transaction, title(happening.node));
    let (committed, aborted) = (title(committed), title(aborted));
    match happening.what {
        What::LostItsPromise => say!(
            "{committed} committed order {transaction:#}, but {here} lost its prepare record and rolled back",
            "{}已提交订单 {transaction:#}，{}却丢了 prepare 记录，已经回滚",
            committed.zh,
            here.zh
        ),
        _ => say!(
            "{committed} committed order {transaction:#}, but {aborted} aborted it",
            "{}提交了订单 {transaction:#}，{}却回滚了它",
            committed.zh,
            aborted.zh
        ),
    }
}

/// Who has voted yes.
#[derive(Clone, Default, Serialize)]
pub struct AllVotedYes(SortedMap<Transaction, Nodes>);

impl<P: Probe> Watch<P> for AllVotedYes {
    fn judge(&mut self, view: &View, happenings: &[Happening]) -> Judgement {
        for Happening { node, transaction, what } in happenings {
            match what {
                What::Voted { yes: true } => self.0.entry(*transaction).or_default().add(*node),
                What::Decided(Outcome::Commit) => {
                    let voted = self.0.get(transaction).copied().unwrap_or_default();
                    let silent = view.nodes().find(|other| P::site(view, *other).is_some() && !voted.has(*other));
                    if let Some(silent) = silent {
                        let (here, silent) = (title(*node), title(silent));
                        return Judgement::Broken(say!(
                            "{here} commits order {transaction:#}, although {silent} never voted yes",
                            "{}从未投赞成票，{}却提交了订单 {transaction:#}",
                            silent.zh,
                            here.zh
                        ));
                    }
                }
                _ => {}
            }
        }
        Judgement::Unchanged
    }
}

/// What allows an abort: any fault, or a no vote or time-out of that transaction. A participant that has promised
/// nothing may always abort by itself: that is its no.
#[derive(Clone, Default, Serialize)]
pub struct AbortHasAReason {
    fault: bool,
    reasons: SortedSet<Transaction>,
    promised: SortedMap<Transaction, Nodes>,
}

impl<P: Probe> Watch<P> for AbortHasAReason {
    fn judge(&mut self, view: &View, happenings: &[Happening]) -> Judgement {
        self.fault |= matches!(view.step.kind, StepKind::Strike(_) | StepKind::Lose(..));
        if self.fault {
            return Judgement::Unchanged;
        }
        self.reasons.extend(P::timeout(view));
        for Happening { node, transaction, what } in happenings {
            match what {
                What::Voted { yes: true } => self.promised.entry(*transaction).or_default().add(*node),
                What::Voted { yes: false } => {
                    self.reasons.insert(*transaction);
                }
                What::Decided(Outcome::Abort) => {
                    let promised = self.promised.get(transaction).is_some_and(|nodes| nodes.has(*node));
                    let may_refuse = P::site(view, *node).is_some() && !promised;
                    if !may_refuse && !self.reasons.contains(transaction) {
                        let here = title(*node);
                        return Judgement::Broken(say!(
                            "{here} aborts order {transaction:#}, although nobody voted no and nothing failed",
                            "没有反对票，也没有任何故障，{}却回滚了订单 {transaction:#}",
                            here.zh
                        ));
                    }
                }
                _ => {}
            }
        }
        Judgement::Unchanged
    }
}

#[derive(Clone, Default, Serialize)]
pub struct Irrevocable(Ledger);

impl<P: Probe> Watch<P> for Irrevocable {
    fn judge(&mut self, _view: &View, happenings: &[Happening]) -> Judgement {
        for happening in happenings {
            let Happening { node, transaction, what } = *happening;
            let here = title(node);
            let decisions = self.0.entry(transaction).or_default();
            if what == What::Reopened {
                return Judgement::Broken(say!(
                    "{here} reopens order {transaction:#}, which it had already decided",
                    "{}已经决定过订单 {transaction:#}，却又重新打开它",
                    here.zh
                ));
            }
            if decisions.note(happening) && decisions.committed.has(node) && decisions.aborted.has(node) {
                return Judgement::Broken(say!(
                    "{here} has both committed and aborted order {transaction:#}",
                    "{}对订单 {transaction:#} 既提交过又回滚过",
                    here.zh
                ));
            }
        }
        Judgement::Unchanged
    }
}

/// How far each database's changes were seen; by itself no part of what is remembered.
#[derive(Clone, Default, Serialize)]
pub struct Locks {
    #[serde(skip)]
    seen: SortedMap<NodeId, u32>,
}

impl<P: Probe> Watch<P> for Locks {
    fn judge(&mut self, view: &View, _happenings: &[Happening]) -> Judgement {
        let node = view.step.node;
        if !view.step.kind.is_event() {
            return Judgement::Unchanged;
        }
        let Some((Some(database), _)) = P::site(view, node) else { return Judgement::Unchanged };
        let seen = self.seen.insert(node, database.touches()).unwrap_or(0);
        let touched = if view.step.kind == StepKind::Start { None } else { database.touched_since(seen) };
        let wrong = match touched {
            Some(mut touched) => touched.find_map(|transaction| wrong_lock(database, transaction, node)),
            None => database.open().find_map(|(transaction, _)| wrong_lock(database, transaction, node)),
        };
        wrong.map_or(Judgement::Unchanged, Judgement::Broken)
    }
}

/// What is wrong with the locks of a transaction, if anything is.
fn wrong_lock(database: &Database, transaction: Transaction, node: NodeId) -> Option<Text> {
    let here = title(node);
    if let Some(row) = database.stray_lock(transaction) {
        let row = row + 1;
        return Some(say!(
            "{here} still locks row {row} for order {transaction:#}, which is decided",
            "订单 {transaction:#} 已有决定，{}仍锁着第 {row} 行",
            here.zh
        ));
    }
    let undecided = matches!(database.standing(transaction)?, Standing::Prepared | Standing::Deciding(_));
    (undecided && !database.holds_all_it_wrote(transaction)).then(|| {
        say!(
            "{here} released its locks before order {transaction:#} was decided",
            "订单 {transaction:#} 还没有决定，{}就释放了行锁",
            here.zh
        )
    })
}

/// Who has committed, because only commits must not be forgotten too early.
#[derive(Clone, Default, Serialize)]
pub struct Forgetting(Ledger);

impl<P: Probe> Watch<P> for Forgetting {
    fn judge(&mut self, view: &View, happenings: &[Happening]) -> Judgement {
        for happening in happenings {
            self.0.entry(happening.transaction).or_default().note(happening);
        }
        let Some(transaction) = P::forgets(view) else { return Judgement::Unchanged };
        let committed = self.0.get(&transaction).is_some_and(|decisions| decisions.committed.has(view.step.node));
        let undecided = |node: &NodeId| {
            P::site(view, *node)
                .is_some_and(|(_, stored)| stored.outcome(transaction).is_none() && !stored.has_forgotten(transaction))
        };
        match view.nodes().find(undecided) {
            Some(node) if committed => {
                let (here, there) = (title(view.step.node), title(node));
                Judgement::Broken(say!(
                    "{here} forgets order {transaction:#}, although {there} has not committed it",
                    "{}还没有提交订单 {transaction:#}，{}就忘掉了它",
                    there.zh,
                    here.zh
                ))
            }
            _ => Judgement::Unchanged,
        }
    }
}

/// For each node that is up, the first transaction that it is in doubt about.
#[derive(Clone, Default, Serialize)]
pub struct NobodyInDoubt {
    begun: bool,
    doubts: SortedMap<NodeId, Transaction>,
}

impl<P: Probe> Watch<P> for NobodyInDoubt {
    fn judge(&mut self, view: &View, _happenings: &[Happening]) -> Judgement {
        let node = view.step.node;
        let first = !std::mem::replace(&mut self.begun, true);
        if P::site(view, node).is_none() || !view.step.kind.is_event() {
            return if first { Judgement::Met } else { Judgement::Unchanged };
        }
        let doubt = P::in_doubt(view, node);
        let before = match doubt {
            Some(transaction) => self.doubts.insert(node, transaction),
            None => self.doubts.remove(&node),
        };
        if before == doubt && !first {
            return Judgement::Unchanged;
        }
        let Some((node, transaction)) = self.doubts.first() else { return Judgement::Met };
        let (here, others) = (title(*node), self.doubts.len() - 1);
        Judgement::Pending(match others {
            0 => say!(
                "{here} voted yes on order {transaction:#} and cannot decide alone",
                "{}对订单 {transaction:#} 投过赞成票，不能自行决定",
                here.zh
            ),
            1 => say!(
                "{here} and one other database voted yes on order {transaction:#} and cannot decide alone",
                "{}与另外一个数据库对订单 {transaction:#} 投过赞成票，不能自行决定",
                here.zh
            ),
            _ => say!(
                "{here} and {others} other databases voted yes on order {transaction:#} and cannot decide alone",
                "{}与另外 {others} 个数据库对订单 {transaction:#} 投过赞成票，不能自行决定",
                here.zh
            ),
        })
    }
}

/// The client's first order without an answer.
#[derive(Clone, Default, Serialize)]
pub struct Answered(Outstanding<Transaction>);

impl<P: Probe> Watch<P> for Answered {
    fn judge(&mut self, view: &View, _happenings: &[Happening]) -> Judgement {
        let asked = view.step.kind.is_event().then(|| P::unanswered(view, view.step.node)).flatten();
        let Some(waiting) = asked else { return Judgement::Unchanged };
        self.0.judge(waiting, |transaction| {
            say!("the client has no result for order {transaction:#}", "客户端不知道订单 {transaction:#} 的结果")
        })
    }
}

/// By how many yuan goods and money disagree.
#[derive(Clone, Default, Serialize)]
pub struct Conserved(Outstanding<i64>);

impl<P: Probe> Watch<P> for Conserved {
    fn judge(&mut self, view: &View, _happenings: &[Happening]) -> Judgement {
        if self.0.has_begun() && !view.step.kind.is_event() {
            return Judgement::Unchanged;
        }
        let mut sites = view.nodes().filter_map(|node| P::site(view, node));
        let both = sites.next().zip(sites.next());
        let imbalance_yuan = both.map(|((_, shelf), (_, till))| Business::imbalance_yuan(shelf, till));
        self.0.judge(imbalance_yuan.filter(|yuan| *yuan != 0), |imbalance_yuan| {
            let yuan = imbalance_yuan.unsigned_abs();
            match imbalance_yuan {
                ..0 => say!(
                    "goods worth {yuan} yuan left the shelf and nobody paid for them",
                    "价值 {yuan} 元的货物已经出库，却没有收到钱"
                ),
                _ => {
                    say!("{yuan} yuan were paid for goods that never left the shelf", "收了 {yuan} 元，货物却没有出库")
                }
            }
        })
    }
}

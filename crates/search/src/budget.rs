//! Fault budgets: `crash=1,drop=2`; restricted to a node, `crash:c=1`; for a protocol-specific fault, `do.lose=1`.

use faultline_link::migration;
use faultline_link::parsing::{InputSlice, Read};
use faultline_protocol::Protocol;
use faultline_sim::fault::Fault;
use faultline_sim::fault_kind::FAULTS_DEFAULT;
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::fingerprint::Hasher;
use faultline_sim::sorted::sort_by_key;
use faultline_sim::topology::Topology;
use faultline_sim::trace::NodeId;
use faultline_text::Text;
use faultline_text::say;

/// A limit on the faults of one kind, optionally restricted to one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Allowance {
    pub kind: FaultKind,
    /// The faulty node, either end of a message or a connection, or the node that a partition isolates.
    pub node: Option<NodeId>,
    /// For custom faults: only this one.
    pub custom_fault: Option<&'static str>,
    /// From 1 to [`FAULTS_IN_ALL_MAX`].
    pub most: u8,
}

impl Allowance {
    /// Up to `most` faults of a kind, on any node.
    pub fn of(kind: FaultKind, most: u8) -> Allowance {
        Allowance { kind, node: None, custom_fault: None, most }
    }
}

/// The most faults that a search may put into one run.
pub const FAULTS_IN_ALL_MAX: u8 = 9;

/// The fault budget of a search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Budget {
    /// The most specific first, so that they are spent first.
    allowances: Vec<Allowance>,
    in_all: u8,
}

/// The unspent part of a budget.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Remaining {
    each: Vec<u8>,
    pub in_all: u8,
}

impl Remaining {
    /// Allows no further fault.
    pub fn spend(&mut self) {
        self.in_all = 0;
        self.each.fill(0);
    }
}

impl Budget {
    /// The text of the budget that allows no fault.
    pub const NONE: &str = "none";

    /// These allowances, with at most `in_all` faults per run.
    pub fn new(mut allowances: Vec<Allowance>, in_all: u8) -> Budget {
        sort_by_key(&mut allowances, |a| (a.node.is_none(), a.custom_fault.is_none(), a.node, a.kind, a.custom_fault));
        let sum = allowances.iter().fold(0u8, |sum, allowance| sum.saturating_add(allowance.most));
        Budget { allowances, in_all: in_all.min(sum).min(FAULTS_IN_ALL_MAX) }
    }

    /// Up to `in_all` faults of these kinds, in any combination.
    pub fn up_to(in_all: u8, kinds: &[FaultKind]) -> Budget {
        Budget::new(kinds.iter().map(|kind| Allowance::of(*kind, in_all)).collect(), in_all)
    }

    /// A budget that matches a fault list exactly; `None` if the search cannot inject one of its kinds.
    pub fn of_faults(faults: &[Fault]) -> Option<Budget> {
        let kinds: Vec<FaultKind> = faults.iter().map(FaultKind::of).collect::<Option<_>>()?;
        let many =
            |kind: FaultKind| kinds.iter().filter(|other| **other == kind).count().min(FAULTS_IN_ALL_MAX.into()) as u8;
        let used = FaultKind::ALL.into_iter().filter(|kind| kinds.contains(kind));
        Some(Budget::new(used.map(|kind| Allowance::of(kind, many(kind))).collect(), FAULTS_IN_ALL_MAX))
    }

    /// The same kinds, with `in_all` as the limit for each kind and for the total.
    pub fn with_in_all(&self, in_all: u8) -> Budget {
        Budget::new(self.allowances.iter().map(|allowance| Allowance { most: in_all, ..*allowance }).collect(), in_all)
    }

    /// Caps the total.
    pub(crate) fn capped_at(self, in_all: usize) -> Budget {
        Budget { in_all: self.in_all.min(in_all.min(FAULTS_IN_ALL_MAX.into()) as u8), ..self }
    }

    /// Whether any allowance is restricted to a node.
    pub(crate) fn names_nodes(&self) -> bool {
        self.allowances.iter().any(|allowance| allowance.node.is_some())
    }

    /// Whether it allows these faults together. Their recoveries are free.
    pub(crate) fn allows(&self, faults: &[Fault]) -> bool {
        let mut counted = faults.iter().filter(|fault| !fault.is_recovery());
        counted.try_fold(self.left(self.in_all), |left, fault| left.after(fault, self)).is_some()
    }

    pub fn allowances(&self) -> &[Allowance] {
        &self.allowances
    }

    /// The maximum number of faults per run.
    pub fn in_all(&self) -> u8 {
        self.in_all
    }

    /// Parses `crash=1,drop=2` or `crash:c=1`. A kind without a count is limited only by `in_all`, which defaults to
    /// the sum of the counts, or to 2 if a kind has none. `none` allows no fault.
    pub fn read(text: &str, in_all: Option<u8>, protocol: &'static dyn Protocol, topology: &Topology) -> Read<Budget> {
        if text == Budget::NONE {
            return Ok(Budget::new(Vec::new(), 0));
        }

        let mut allowances: Vec<Allowance> = Vec::new();
        let mut counted = true;
        for slice in InputSlice::of(text).split_all(',') {
            let (what, most) = slice.split('=').map_or((slice, None), |(what, most)| (what, Some(most)));
            let (kind, node) = what.split(':').map_or((what, None), |(kind, node)| (kind, Some(node)));
            let (kind, custom_fault) = kind.split('.').map_or((kind, None), |(kind, key)| (kind, Some(key)));

            let known = FaultKind::ALL.map(FaultKind::key).join(", ");
            let kind = FaultKind::of_key(
                migration::key(kind.text(), FaultKind::ALL.into_iter().map(FaultKind::key)).unwrap_or(kind.text()),
            )
            .ok_or_else(|| {
                let continuous = FaultKind::NOT_SEARCHED.into_iter().find(|(key, _)| *key == kind.text());
                let no_kind = match continuous {
                    Some((_, Text { en, zh })) => {
                        say!("this search cannot enumerate {en}", "这种搜索无法穷举{zh}")
                    }
                    None => say!("unknown fault kind", "未知的故障类型"),
                };
                kind.bad(no_kind, say!("Expected one of: {known}", "可选值：{known}"))
            })?;

            let node = node.map(|node| {
                let names = topology.nodes.iter().map(|node| node.name).collect::<Vec<_>>().join(", ");
                let no_node = say!("there is no such node", "节点不存在");
                topology
                    .named(node.text())
                    .ok_or_else(|| node.bad(no_node, say!("Expected one of: {names}", "可选值：{names}")))
            });

            let custom_fault = custom_fault.map(|key| {
                let declared = protocol.custom_faults().iter().filter(|_| kind == FaultKind::CustomFault);
                let known = declared.clone().map(|declared| declared.key).collect::<Vec<_>>().join(", ");
                let unknown = || {
                    let what = say!("the protocol defines no such fault", "该协议没有定义这种故障");
                    key.bad(what, say!("Use “do.” followed by one of: {known}", "请在 do. 后加上以下之一：{known}"))
                };
                migration::key(key.text(), declared.clone().map(|declared| declared.key)).ok_or_else(unknown)
            });

            let most = most.map(|most| match most.text().parse::<u8>() {
                Ok(number) if (1..=FAULTS_IN_ALL_MAX).contains(&number) => Ok(number),
                _ => Err(most.bad(
                    say!("invalid fault count", "故障数无效"),
                    say!("Expected an integer from 1 to {FAULTS_IN_ALL_MAX}", "应为 1 到 {FAULTS_IN_ALL_MAX} 的整数"),
                )),
            });

            counted &= most.is_some();
            let most = most.transpose()?.unwrap_or(FAULTS_IN_ALL_MAX);
            allowances.push(Allowance { kind, node: node.transpose()?, custom_fault: custom_fault.transpose()?, most });
        }

        let sum = allowances.iter().fold(0u8, |sum, allowance| sum.saturating_add(allowance.most));
        Ok(Budget::new(allowances, in_all.unwrap_or(if counted { sum } else { IN_ALL_DEFAULT })))
    }

    /// The inverse of [`Budget::read`]: `crash:c=1,drop=2`.
    pub fn write(&self, topology: &Topology) -> String {
        let one = |allowance: &Allowance| {
            let node = allowance.node.map_or_else(String::new, |node| format!(":{}", topology.name(node)));
            let key = allowance.custom_fault.map_or_else(String::new, |key| format!(".{key}"));
            format!("{}{key}{node}={}", allowance.kind.key(), allowance.most.min(self.in_all.max(1)))
        };
        self.allowances.iter().map(one).collect::<Vec<_>>().join(",")
    }

    /// The whole budget, capped at `in_all` faults.
    pub(crate) fn left(&self, in_all: u8) -> Remaining {
        Remaining { each: self.allowances.iter().map(|allowance| allowance.most).collect(), in_all }
    }
}

/// The default number of faults per run.
pub const IN_ALL_DEFAULT: u8 = FAULTS_DEFAULT;

impl Remaining {
    /// Whether any fault of the kind is left.
    pub fn has(&self, kind: FaultKind, budget: &Budget) -> bool {
        let some = |(allowance, left): (&Allowance, &u8)| allowance.kind == kind && *left > 0;
        self.in_all > 0 && budget.allowances.iter().zip(&self.each).any(some)
    }

    /// The budget after this fault; `None` if it does not allow the fault.
    pub fn after(&self, fault: &Fault, budget: &Budget) -> Option<Remaining> {
        let kind = fault.kind()?;
        let in_all = self.in_all.checked_sub(1)?;

        let fits = |(allowance, left): (&Allowance, &u8)| {
            allowance.kind == kind && *left > 0 && allowance.node.is_none_or(|node| touches(fault, node)) && {
                let is = |wanted| matches!(fault, Fault::CustomFault { key, .. } if *key == wanted);
                allowance.custom_fault.is_none_or(is)
            }
        };

        let index = budget.allowances.iter().zip(&self.each).position(fits)?;
        let mut each = self.each.clone();
        each[index] -= 1;
        Some(Remaining { each, in_all })
    }

    /// Hashes the counts that limit it more than the total does. Of two budgets that agree in these, the one with the larger
    /// total allows whatever the other does.
    pub fn hash_scarce_kinds(&self, hasher: &mut Hasher) {
        for (index, left) in (0..=u8::MAX).zip(&self.each).filter(|(_, left)| **left < self.in_all) {
            hasher.bytes(&[index, *left]);
        }
    }

    /// The remaining count of each allowance, capped at the remaining total so that equivalent budgets hash equally.
    pub fn numbers(&self) -> impl Iterator<Item = u8> {
        let in_all = self.in_all;
        self.each.iter().map(move |left| (*left).min(in_all)).chain([in_all])
    }
}

fn touches(fault: &Fault, node: NodeId) -> bool {
    match fault {
        Fault::Partition { groups, .. } => groups.iter().any(|group| group[..] == [node]),
        Fault::Reset { one, other, .. } => *one == node || *other == node,
        _ => match fault.message() {
            Some(message) => message.from == node || message.to == node,
            None => fault.node() == Some(node),
        },
    }
}

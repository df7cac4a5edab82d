//! Parameters, their constraints, and replica names.

use super::plans::Plan;
use super::properties::property;
use super::value::Object;
use faultline_components::timing::{FSYNC, LATENCY, LATENCY_MODEL, LatencyModel};
use faultline_protocol::prelude::*;

const REPLICAS_MAX: u8 = 8;
/// Node IDs, in node order.
pub const NAMES: [&str; REPLICAS_MAX as usize] = ["s1", "s2", "s3", "s4", "s5", "s6", "s7", "s8"];

settings! {
    pub struct Settings {
        plan: Plan = choice("users")
            .named("Workload", "用户行为")
            .help("The type of shared data, and the updates that each user makes to their local replica.", "选择共享哪种数据，以及各用户如何更新本地副本。"),
        merge: Merge = choice("merge")
            .named("Merge rule", "合并规则")
            .help(
                "How concurrent updates merge. “Keep all” uses an OR-Set, a G-Counter or PN-Counter, or a \
                 multi-value register.",
                "并发更新怎样合并。“全部保留”使用 OR-Set、G-Counter、PN-Counter 或多值寄存器。",
            )
            .cited("Shapiro 2011"),
        replicas: u8 = number("replicas", 2..=REPLICAS_MAX as u32, 3)
            .named("Replicas", "副本数量")
            .help("One user per replica.", "每个副本各有一个用户。"),
        spread: Spread = choice("send")
            .named("Replication mode", "同步方式")
            .help(
                "States are resent until acknowledged. An operation is sent once.",
                "状态会持续重发，直到对方确认。操作只发送一次。",
            ),
        interval: Span = time("interval", Span::millis(20)..=DURATION_MAX, Span::millis(100))
            .named("Sync interval", "同步间隔")
            .help("How often a replica sends or resends its state.", "副本隔多久发送或重发一次状态。"),
        latency: Span = LATENCY,
        latency_model: LatencyModel = LATENCY_MODEL,
        fsync: Span = FSYNC,
        mistake: Mistake = mistakes(),
    }
}

/// The merge rule for concurrent updates.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Merge {
    /// keep all concurrent updates
    #[word("keep-all", "并发更新全部保留")]
    KeepAll,
    /// last write wins (LWW)
    #[word("last-write", "最后写入者胜（LWW）")]
    LastWrite,
    /// remove wins (2P-Set)
    #[word("two-phase", "删除优先（2P-Set）")]
    TwoPhase,
    /// per-replica quotas
    #[word("shares", "各自只卖自己的配额")]
    Shares,
}

/// How updates reach the other replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Spread {
    /// state-based, broadcast
    #[word("states", "把状态发给所有副本")]
    States,
    /// state-based, gossip
    #[word("gossip", "把状态随机发给一个副本")]
    Gossip,
    /// operation-based
    #[word("operations", "每个操作发送一次")]
    Operations,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// a merge adds the counts
    #[mistake("sum-on-merge", "合并时把计数相加", property::IDEMPOTENT)]
    SumOnMerge,
    /// a merge simply takes the union of two lists
    #[mistake("union", "合并时只取两份清单的并集", property::STAYS_REMOVED)]
    Union,
    /// a replica reuses its ID after data loss
    #[mistake("same-identity", "数据丢失后沿用原来的副本 ID", property::NOTHING_LOST)]
    SameIdentity,
}

impl Settings {
    /// The replicated object.
    pub fn object(&self) -> Object {
        self.plan.object()
    }

    /// All replicas but this one.
    pub fn peers(&self, me: NodeId) -> Vec<NodeId> {
        (0..self.replicas).map(NodeId).filter(|replica| *replica != me).collect()
    }

    /// Why these settings are incompatible, if they are.
    pub fn conflict(&self) -> Option<Text> {
        let object = self.object();
        let counts = matches!(object, Object::Likes | Object::Stock) && self.merge != Merge::LastWrite;
        let (en, zh) = if self.merge == Merge::TwoPhase && object != Object::List {
            ("merge=two-phase requires a list workload", "merge=two-phase 只适用于清单")
        } else if self.merge == Merge::Shares && object != Object::Stock {
            ("merge=shares requires users=sell", "merge=shares 需要 users=sell")
        } else if self.spread == Spread::Operations && !counts {
            (
                "send=operations requires a likes or stock workload, and cannot be used with merge=last-write",
                "send=operations 只适用于点赞或库存，且不能用 merge=last-write",
            )
        } else if self.mistake == Mistake::SumOnMerge && (!counts || self.spread == Spread::Operations) {
            (
                "mistake=sum-on-merge requires a state-based likes or stock workload, and cannot be used with merge=last-write",
                "mistake=sum-on-merge 只适用于按状态同步的点赞或库存，且不能用 merge=last-write",
            )
        } else if self.mistake == Mistake::Union && (object, self.merge) != (Object::List, Merge::KeepAll) {
            (
                "mistake=union requires a list workload and merge=keep-all",
                "mistake=union 只适用于清单，且需要 merge=keep-all",
            )
        } else {
            return None;
        };
        Some(Text::new(en, zh))
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        key != "interval" || self.spread != Spread::Operations
    }
}

/// A fresh replica ID, in place of a real replica's random one. `None` when they run out.
pub fn next_identity(identity: NodeId) -> Option<NodeId> {
    identity.0.checked_add(REPLICAS_MAX).map(NodeId)
}

/// A replica ID: `s1`, or `s1′` after data loss.
pub fn identity_name(identity: NodeId) -> String {
    NAMES[identity.index() % NAMES.len()].to_owned() + &"′".repeat(identity.index() / NAMES.len())
}

/// The name on the card of the replica that has, or had, this ID.
pub(super) fn display_name(view: &View, object: Object, identity: NodeId) -> Text {
    let title = object.title();
    let index = identity.index() % NAMES.len();
    let number = index + 1;
    view.name_or(NodeId(index as u8), say!("{title} {number}", "{title:#} {number}"))
}

//! The saga's settings, with their defaults and sources.

use crate::components::atomic_commitment::{
    CLIENT, COORDINATOR,
    parameters::{self as shared, LatencyModel, Refuser},
};
use crate::components::business::Business;
use crate::components::eventual::{parameters as eventual, property};
use crate::saga::properties;
use faultline_protocol::prelude::*;

settings! {
    /// The settings of one run, in form order.
    pub struct Settings {
        participants: u8 = eventual::SERVICES,
        orders: u32 = shared::ORDERS,
        at_once: u32 = shared::AT_ONCE,
        rows: u16 = shared::ROWS,
        stock: u16 = shared::STOCK,
        refuse: Refuser = eventual::REFUSE,
        choreographed: bool = either("style", const { &[
            word("orchestrated", "orchestrated", "编排式"),
            word("choreographed", "choreographed", "协同式"),
        ] })
            .named("Coordination", "协调方式")
            .help(
                "Orchestrated: one node calls every step and keeps the log. Choreographed: each service reacts to the \
                 previous service’s event.",
                "编排式（orchestration）：由一个节点调用每一步并记日志。协同式（choreography）：各服务由前一个服务的事件触发。",
            )
            .source("dtm and Seata use orchestration", "dtm 与 Seata 都是编排式"),
        /// Whether a failed step is retried instead of starting compensation.
        forward: bool = either("recovery", const { &[
            word("backward", "backward", "向后恢复"),
            word("forward", "forward", "向前恢复"),
        ] })
            .named("Recovery", "恢复方向")
            .help(
                "When a step fails: compensate the earlier steps (backward), or retry until it succeeds (forward).",
                "某一步失败时的恢复方式：补偿已完成的步骤（向后恢复），或重试直到成功（向前恢复）。",
            )
            .source(
                "Garcia-Molina, Salem 1987; Seata: RecoverStrategy Compensate, Forward",
                "Garcia-Molina、Salem 1987；Seata：RecoverStrategy Compensate、Forward",
            ),
        /// The step, from 1, that cannot be compensated; 0 if all can.
        pivot: u8 = number("pivot", 0..=8, 0)
            .named("Pivot", "关键步骤")
            .help(
                "The step that cannot be compensated: once it commits, only forward recovery is possible. 0 means no pivot.",
                "指定哪一步不可补偿（pivot）：该步骤提交后，Saga 只能向前恢复。0 表示所有步骤均可补偿。",
            )
            .source(
                "Richardson, Microservices Patterns, 2018, §4.3.2",
                "Richardson《微服务架构设计模式》2018，§4.3.2",
            ),
        /// Whether steps that credit a spendable amount come last.
        credits_last: bool = either("steps", const { &[
            word("as-listed", "as listed", "按列出的顺序"),
            word("credits-last", "credit steps last", "入账放最后"),
        ] })
            .named("Order of steps", "步骤顺序")
            .help(
                "Run the services in the listed order, or move steps that credit money or points to the end.",
                "按服务的排列顺序执行，或把入账类步骤（增加余额、积分等）放到最后。",
            )
            .source("Richardson 2018, §4.3: reordering the steps", "Richardson 2018，§4.3：调整步骤的顺序"),
        guarded: bool = unless("guard", const { &[
            word("barrier", "barrier (dtm)", "子事务屏障（dtm）"),
            wrong("off", "none", "无", property::NO_EFFECT_TWICE),
        ] })
            .named("Guard", "防护机制")
            .help(
                "How a service handles duplicate calls, null compensations and steps that arrive after their compensation.",
                "服务保证幂等、处理空补偿和悬挂的方式。",
            )
            .source("dtm: client/dtmcli/barrier.go", "dtm：client/dtmcli/barrier.go"),
        isolation: Isolation = choice("isolation")
            .named("Countermeasure", "隔离对策")
            .help(
                "How the saga mitigates its lack of isolation: commutative updates, a semantic lock on each modified row, or rereading a value before restoring it.",
                "弥补 Saga 缺少隔离性的方式：可交换更新、给修改过的行加语义锁，或写回旧值前先比较。",
            )
            .source(
                "Frank, Zahle 1998; Richardson 2018, §4.3. His “reread value” is stricter: the saga aborts, and may \
                 start again.",
                "Frank、Zahle 1998；Richardson 2018，§4.3。书中的“重读值”（reread value）更严格：发现变化就回滚 Saga，之后可以重新开始。",
            ),
        text_message: TextMessage = choice("text-message")
            .named("SMS", "短信")
            .help(
                "An SMS to the customer cannot be recalled. It is sent with the first step, or when the saga ends.",
                "何时给顾客发短信：随第一步发出，或在 Saga 结束时发出。短信发出后无法撤回。",
            )
            .source(
                "Richardson 2018, §4.3: non-compensatable steps come after the pivot",
                "Richardson 2018，§4.3：无法补偿的步骤排在关键步骤之后",
            ),
        saga_timeout: Span = time("saga-timeout", Span::millis(1)..=DURATION_MAX, Span::seconds(1_800))
            .named("Saga timeout", "Saga 超时")
            .help(
                "How long the orchestrator waits for the saga to complete before it starts compensating, even if a step’s outcome is unknown.",
                "编排器执行正向操作的时限；一旦超时就开始补偿，即使某一步的结果未知。",
            )
            .source(
                "Seata saga: transOperationTimeout, 30 min (dtm: none)",
                "Seata saga：transOperationTimeout，30 分钟（dtm：不超时）",
            ),
        retry: Span = eventual::RETRY,
        doubling: bool = eventual::BACK_OFF,
        answer_timeout: Span = shared::ANSWER_TIMEOUT.source("as in two-phase commit: Seata, 60 s", "与两阶段提交相同：Seata，60 s"),
        latency_model: LatencyModel = shared::LATENCY_MODEL,
        latency: Span = shared::LATENCY,
        fsync: Span = shared::FSYNC,
        mistake: Mistake = mistakes(),
    }
}

/// The countermeasure for the lack of isolation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Isolation {
    /// commutative updates
    #[word("commutative", "可交换更新")]
    Commutative,
    /// semantic lock
    #[word("semantic-lock", "语义锁")]
    SemanticLock,
    /// reread before restoring
    #[word("reread", "写回前先比较")]
    Reread,
    /// none: restore the old value
    ///
    /// A compensation restores the value that its action read.
    #[mistake("overwrite", "无：写回旧值", property::NO_LOST_UPDATE)]
    Overwrite,
}

/// When the customer gets a text message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum TextMessage {
    /// none
    #[word("off", "不发")]
    Never,
    /// at the end
    #[word("late", "结束时发")]
    WhenItIsOver,
    /// with the first step
    #[mistake("early", "第一步就发送", properties::TOLD_THE_TRUTH)]
    WithTheFirstStep,
}

/// An optional implementation mistake.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// compensate the first step first
    #[mistake("compensate-in-order", "先补偿第一步", properties::LAST_FIRST)]
    CompensateInOrder,
    /// compensate after the pivot
    #[mistake("compensate-after-pivot", "关键步骤完成后仍补偿", properties::NO_WAY_BACK)]
    CompensateAfterPivot,
}

impl Settings {
    /// The workload.
    pub fn business(&self) -> Business {
        Business {
            databases: self.participants,
            rows: self.rows,
            orders: self.orders,
            refuses: self.refuse.0,
            stock: None,
        }
        .sandboxed_if(self.is_sandbox, self.stock)
    }

    /// How many steps a saga has, one for each service.
    pub fn steps(&self) -> u8 {
        self.participants
    }

    pub fn is_orchestrated(&self) -> bool {
        !self.choreographed
    }

    pub fn has_semantic_locks(&self) -> bool {
        self.isolation == Isolation::SemanticLock
    }

    pub fn client(&self) -> NodeId {
        CLIENT
    }

    /// The node that receives the client's orders.
    pub fn first_recipient(&self) -> NodeId {
        if self.is_orchestrated() { COORDINATOR } else { self.service(1) }
    }

    /// The services by their numbers, in the order of their steps.
    fn in_order(&self) -> impl Iterator<Item = u8> + use<> {
        let steps = self.steps();
        let credits_last = self.credits_last;
        let comes_last = move |number: &u8| credits_last && Business::brings(*number);
        (1..=steps).filter(move |number| !comes_last(number)).chain((1..=steps).filter(comes_last))
    }

    /// The node of the service of that number, from 1: after the orchestrator, if there is one.
    pub fn node(&self, number: u8) -> NodeId {
        NodeId(number + u8::from(self.is_orchestrated()))
    }

    /// The service of that step, from 1.
    pub fn service(&self, step: u8) -> NodeId {
        let number = self.in_order().nth(usize::from(step.saturating_sub(1)));
        self.node(number.unwrap_or(step))
    }

    /// The step, from 1, of the service of that number.
    pub fn step(&self, number: u8) -> u8 {
        let before = self.in_order().take_while(|other| *other != number);
        1 + before.count() as u8
    }

    pub fn services(&self) -> impl Iterator<Item = NodeId> + use<> {
        let settings = *self;
        (1..=self.steps()).map(move |number| settings.node(number))
    }

    pub fn is_pivot(&self, step: u8) -> bool {
        self.pivot != 0 && step == self.pivot
    }

    /// A rejected step had no effect, so the saga can still roll back when the pivot itself is rejected.
    pub fn may_turn_back_when_refused(&self, step: u8) -> bool {
        let before_pivot = self.pivot == 0 || step <= self.pivot;
        !self.forward && (before_pivot || self.mistake == Mistake::CompensateAfterPivot)
    }

    /// A step that timed out may have run, so the saga cannot roll back once it has called the pivot.
    pub fn may_turn_back_in_doubt(&self, step: u8) -> bool {
        let before_pivot = self.pivot == 0 || step < self.pivot;
        !self.forward && (before_pivot || self.mistake == Mistake::CompensateAfterPivot)
    }

    /// The delay before the next retry.
    pub fn pause_before_repeat(&self, repeated: u8) -> Span {
        eventual::pause(self.retry, self.doubling, repeated)
    }

    /// Why these settings conflict, if they do.
    pub fn conflict(&self) -> Option<Text> {
        if self.choreographed && self.has_semantic_locks() {
            return Some(say!(
                "semantic locks need an orchestrator to release them: style=orchestrated",
                "语义锁由编排器释放，因此需要 style=orchestrated"
            ));
        }
        let pivot = self.pivot;
        let steps = self.steps();
        if pivot > steps {
            return Some(say!(
                "pivot={pivot} needs at least {pivot} services, but there are only {steps}",
                "pivot={pivot} 至少需要 {pivot} 个服务，而现在只有 {steps} 个"
            ));
        }
        eventual::too_few(self.business())
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "orders" | "at-once" if self.is_sandbox => false,
            "at-once" => self.orders > 1,
            "saga-timeout" | "backoff" => self.is_orchestrated(),
            _ => true,
        }
    }
}

//! The protocol's parameters: what may be set, the defaults with where they come from, and the values of one run.

use crate::saga::properties;
use faultline_components::atomic_commitment::{
    CLIENT, COORDINATOR,
    parameters::{self as shared, LatencyModel, Refuser},
};
use faultline_components::business::Business;
use faultline_components::flexible::{claim, parameters as flexible};
use faultline_protocol::prelude::*;

settings! {
    /// The parameters, in the order of the form, and their values in one run, as every node is told them.
    pub struct Settings {
        participants: u8 = flexible::SERVICES,
        orders: u32 = shared::ORDERS,
        at_once: u32 = shared::AT_ONCE,
        rows: u16 = shared::ROWS,
        refuse: Refuser = flexible::REFUSE,
        choreographed: bool = either("style", const { &[
            word("orchestrated", "orchestrated", "编排式"),
            word("choreographed", "choreographed", "协同式"),
        ] })
            .named("Style", "方式")
            .help(
                "Orchestrated: one node calls every step and keeps the log. Choreographed: each service reacts to \
                 what the one before it has published.",
                "编排（orchestration）：由一个节点调用每一步并记日志。协同（choreography）：各服务对前一个服务发布的事\
                 件作出反应。",
            )
            .source("dtm and Seata orchestrate", "dtm 与 Seata 都是编排式"),
        /// Steps that fail are asked for until they can be done; otherwise the others are compensated.
        forward: bool = either("recovery", const { &[
            word("backward", "backward", "向后恢复"),
            word("forward", "forward", "向前恢复"),
        ] })
            .named("Recovery", "恢复方向")
            .help(
                "What a step that cannot be done leads to: compensating what was done, or asking again until it can.",
                "某一步做不了时：补偿已做的步骤，还是一直重试到成功。",
            )
            .source(
                "Garcia-Molina, Salem 1987; Seata: RecoverStrategy Compensate, Forward",
                "Garcia-Molina、Salem 1987；Seata：RecoverStrategy Compensate、Forward",
            ),
        /// The step, from 1, that cannot be compensated; 0 if all can.
        pivot: u8 = number("pivot", 0..=8, 0)
            .named("Pivot", "关键步骤")
            .help(
                "The step that cannot be compensated: once it is done the saga can only go forward. With 0 every step \
                 can be.",
                "无法补偿的那一步（pivot）：一旦完成，就只能向前。取 0 表示每一步都可补偿。",
            )
            .source(
                "Richardson, Microservices Patterns, 2018, §4.3.2",
                "Richardson《微服务架构设计模式》2018，§4.3.2",
            ),
        /// Steps that bring what others can spend come last.
        credits_last: bool = either("steps", const { &[
            word("as-listed", "as listed", "按列出的顺序"),
            word("credits-last", "credits last", "入账放最后"),
        ] })
            .named("Order of steps", "步骤顺序")
            .help(
                "As the services are listed, or with those last that bring something which others can spend: money, \
                 points.",
                "按服务列出的顺序；或者把带来钱、积分等可花费资源的步骤放到最后。",
            )
            .source("Richardson 2018, §4.3: reordering the steps", "Richardson 2018，§4.3：调整步骤的顺序"),
        guarded: bool = unless("guard", const { &[
            word("barrier", "barrier (dtm)", "子事务屏障（dtm）"),
            wrong("off", "none", "无", claim::NO_EFFECT_TWICE),
        ] })
            .named("Guard", "防护")
            .help(
                "What keeps a service from doing its step twice, after its compensation, or from compensating what it \
                 never did.",
                "靠什么防止服务重复执行、补偿之后又执行，或补偿从未做过的步骤。",
            )
            .source("dtm: client/dtmcli/barrier.go", "dtm：client/dtmcli/barrier.go"),
        isolation: Isolation = choice("isolation")
            .named("Countermeasure", "隔离对策")
            .help(
                "What makes up for the isolation that a saga lacks: updates that add and subtract, a flag on each row \
                 that an unfinished saga has changed, or a comparison before an old value is put back.",
                "用什么弥补 Saga 缺失的隔离性：只做加减的可交换更新、给未完成的 Saga 改过的行加标记（语义锁），或写回\
                 旧值之前先比较。",
            )
            .source(
                "Frank, Zahle 1998; Richardson 2018, §4.3. His “reread value” is stricter: the saga aborts, and may \
                 start again.",
                "Frank、Zahle 1998；Richardson 2018，§4.3。书中的“重读值”（reread value）更严格：发现变化就中止 Saga，\
                 之后可以重新开始。",
            ),
        text_message: TextMessage = choice("text-message")
            .named("Text message", "短信")
            .help(
                "A text message to the customer cannot be unsent: it goes out with the first step, or when the saga \
                 is over.",
                "发给顾客的短信无法收回：随第一步发出，或在 Saga 结束时发出。",
            )
            .source(
                "Richardson 2018, §4.3: what cannot be compensated comes after the pivot",
                "Richardson 2018，§4.3：无法补偿的步骤排在关键步骤之后",
            ),
        saga_timeout: Span = time("saga-timeout", Span::millis(1)..=Span::seconds(7_200), Span::seconds(1_800))
            .named("Saga time-out", "Saga 超时")
            .help(
                "How long the orchestrator goes forward before it turns back, even without knowing what a step did.",
                "编排者向前推进的时限，超过就回退，即使不知道某一步是否执行过。",
            )
            .source(
                "Seata saga: transOperationTimeout, 30 min (dtm: none)",
                "Seata saga：transOperationTimeout，30 分钟（dtm：不超时）",
            ),
        retry: Span = flexible::RETRY,
        doubling: bool = flexible::BACK_OFF,
        answer_timeout: Span = shared::ANSWER_TIMEOUT.source("as in two-phase commit: Seata, 60 s", "与两阶段提交相同：Seata，60 s"),
        latency_model: LatencyModel = shared::LATENCY_MODEL,
        latency: Span = shared::LATENCY,
        fsync: Span = shared::FSYNC,
        mistake: Mistake = mistakes(),
    }
}

/// What makes up for the lack of isolation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Isolation {
    /// commutative updates
    #[word("commutative", "可交换更新")]
    Commutative,
    /// semantic lock
    #[word("semantic-lock", "语义锁")]
    SemanticLock,
    /// compare before putting back
    #[word("reread", "写回前先比较")]
    Reread,
    /// none: put the old value back
    ///
    /// Nothing: a compensation puts back what its action had found.
    #[mistake("overwrite", "无：写回旧值", claim::NO_LOST_UPDATE)]
    Overwrite,
}

/// When the customer gets a text message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum TextMessage {
    /// none
    #[word("off", "不发")]
    Never,
    /// when it is over
    #[word("late", "结束时发")]
    WhenItIsOver,
    /// with the first step
    #[mistake("early", "随第一步发", properties::TOLD_THE_TRUTH)]
    WithTheFirstStep,
}

/// What is not so by default: one line of the protocol, written wrongly.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Mistake {
    /// none
    #[word("none", "无")]
    None,
    /// compensate the first step first
    #[mistake("compensate-in-order", "先补偿第一步", properties::LAST_FIRST)]
    CompensateInOrder,
    /// turn back after the pivot
    #[mistake("compensate-after-pivot", "越过关键步骤后仍回退", properties::NO_WAY_BACK)]
    CompensateAfterPivot,
}

impl Settings {
    /// The shop.
    pub fn business(&self) -> Business {
        Business { databases: self.participants, rows: self.rows, orders: self.orders, refuses: self.refuse.0 }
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

    /// Whom the client asks.
    pub fn first_to_ask(&self) -> NodeId {
        if self.is_orchestrated() { COORDINATOR } else { self.service(1) }
    }

    /// The services by their numbers, in the order of their steps.
    fn in_order(&self) -> impl Iterator<Item = u8> + use<> {
        let (steps, credits_last) = (self.steps(), self.credits_last);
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

    /// A step that refuses has done nothing: even the pivot may still be turned back from.
    pub fn may_turn_back_when_refused(&self, step: u8) -> bool {
        let before_pivot = self.pivot == 0 || step <= self.pivot;
        !self.forward && (before_pivot || self.mistake == Mistake::CompensateAfterPivot)
    }

    /// A step that has not answered may have been done: from the pivot on there is no turning back.
    pub fn may_turn_back_in_doubt(&self, step: u8) -> bool {
        let before_pivot = self.pivot == 0 || step < self.pivot;
        !self.forward && (before_pivot || self.mistake == Mistake::CompensateAfterPivot)
    }

    /// How long until a call is repeated once more.
    pub fn pause_before_repeat(&self, repeated: u8) -> Span {
        flexible::pause(self.retry, self.doubling, repeated)
    }

    /// Why these values do not go together, if they do not.
    pub fn conflict(&self) -> Option<Text> {
        if self.choreographed && self.has_semantic_locks() {
            return Some(say!(
                "semantic locks need somebody who says that a saga is over: style=orchestrated",
                "语义锁需要有人宣布 Saga 已结束：style=orchestrated"
            ));
        }
        let (pivot, steps) = (self.pivot, self.steps());
        if pivot > steps {
            return Some(say!(
                "pivot={pivot} needs at least {pivot} services, and there are {steps}",
                "pivot={pivot} 至少需要 {pivot} 个服务，而现在只有 {steps} 个"
            ));
        }
        flexible::too_few(self.business())
    }

    /// Whether the parameter can affect a run, given the others.
    pub(super) fn applies(&self, key: &str) -> bool {
        match key {
            "at-once" => self.orders > 1,
            "saga-timeout" | "back-off" => self.is_orchestrated(),
            _ => true,
        }
    }
}

//! The summary, the scope of the model and the glossary.

use faultline_protocol::prelude::*;

pub const SUMMARY: Text = Text::new(
    "A long transaction is split into local transactions, each of which commits immediately and has a compensation. If a step fails, either the earlier steps are compensated in reverse order or the failed step is retried until it succeeds. No locks are held between steps, so there is no isolation: other transactions can read changes that are later undone.",
    "把长事务拆成多个立即提交的本地事务，每个都配一个补偿操作。某一步失败，就逆序补偿，或重试直到成功。步骤之间不持锁，代价是没有隔离性：其他事务可能读到中间状态，而这些修改之后可能被撤销。",
);

pub static MODELLED: &[Text] = &[
    Text::new(
        "Orchestration, with every response logged, and choreography, with an outbox in each service’s database.",
        "编排式：每个响应都写日志；协同式：事件保存在各服务的本地消息表里，直到被确认。",
    ),
    Text::new(
        "Backward and forward recovery, a pivot step, failing compensations, and dtm’s barrier (modelled on barrier.go).",
        "向后恢复与向前恢复、关键步骤（pivot）、补偿失败，以及参照源码（barrier.go）实现的 dtm 屏障表。",
    ),
    Text::new(
        "Irreversible effects: money that has been spent, an SMS that has been sent.",
        "无法补偿的操作：钱已被花掉，短信已发出。",
    ),
    Text::new(
        "The lack of isolation and its countermeasures: commutative updates, semantic locks and rereading the value.",
        "缺乏隔离性及其对策：可交换更新、语义锁、写回旧值前先比较。",
    ),
];

pub static NOT_MODELLED: &[Text] = &[
    Text::new(
        "Parallel steps, nested sagas, compensations that are not the exact inverse of their step.",
        "并行步骤、嵌套 Saga，以及无法完全抵消正向操作的补偿。",
    ),
    Text::new(
        "A message broker: here events go directly between services. For a model with a broker, see the transactional message scenarios.",
        "消息中间件：这里事件在服务之间直接传递。使用中间件的方案见事务消息。",
    ),
    Text::new(
        "A standby orchestrator: here sagas wait until the single orchestrator restarts.",
        "备用编排器：唯一的编排器宕机后，Saga 要等它恢复。",
    ),
];

pub static TERMS: &[Term] =
    terms![super::message::Message::TERMS, super::log::Record::TERMS, super::message::Timer::TERMS, OTHERS];

/// Terms for a service's records.
const OTHERS: &[Term] = &[
    term(
        "step",
        Text::new("step", "步骤"),
        Text::new(
            "A local transaction that applies the step and writes its barrier row.",
            "本地事务：执行这一步，并写入屏障记录。",
        ),
    ),
    term(
        "step-taken-back",
        Text::new("step-taken-back", "补偿"),
        Text::new("A local transaction that compensates the step.", "本地事务：补偿这一步。"),
    ),
    term(
        "nothing-to-undo",
        Text::new("nothing-to-undo", "空补偿"),
        Text::new(
            "A null compensation: there is no step to undo, so it is only recorded.",
            "没有可补偿的步骤，只写入屏障记录。",
        ),
    ),
    term(
        "refusal",
        Text::new("rejection", "拒绝记录"),
        Text::new(
            "A local transaction that rejects the step and starts the rollback.",
            "本地事务：记录本步骤失败，Saga 开始回滚。",
        ),
    ),
    term(
        "published",
        Text::new("published", "已发布"),
        Text::new("A log record: the event is acknowledged.", "日志记录：事件已被确认。"),
    ),
    term(
        "unflagged",
        Text::new("unflagged", "解锁"),
        Text::new("The row’s semantic lock is released.", "释放该行的语义锁。"),
    ),
    term(
        "spent",
        Text::new("spent", "资金支出"),
        Text::new(
            "An unrelated local transaction spends the funds credited by orders.",
            "订单入账的资金被另一个无关的本地事务支出。",
        ),
    ),
];

//! The summary, the scope of the model and the glossary.

use faultline_protocol::prelude::*;

pub const SUMMARY: Text = Text::new(
    "Instead of holding row locks until the decision, each service reserves what an order needs and commits immediately (Try). If every Try succeeds, the coordinator tells each service to consume its reservation (Confirm); otherwise each releases it (Cancel). Confirm and Cancel are retried until they succeed, and a fence table in each service’s database makes duplicate and late calls harmless.",
    "各服务不必持锁等待协调者的决定，而是先预留资源并立即提交（Try）。全部成功，协调者就让各服务使用预留的资源（Confirm），否则全部释放（Cancel）。调用可能丢失、重复、迟到，所以二阶段会重试到成功，由各服务的事务控制表保证幂等，并处理空回滚和悬挂。",
);

pub static MODELLED: &[Text] = &[
    Text::new(
        "Rows with available, frozen and pending amounts. Each operation is one local transaction that includes its \
         fence or barrier row.",
        "每行记录可用、冻结、待入账三项数额；业务操作与事务控制表的写入在同一个本地事务中提交。",
    ),
    Text::new(
        "Seata’s fence and dtm’s barrier, based on their source code (SpringFenceHandler, barrier.go). Seata deletes the fence row after a duplicate Try; here that behaviour is an optional deliberate mistake.",
        "Seata 的事务控制表与 dtm 的子事务屏障，均按源码（SpringFenceHandler、barrier.go）实现。Seata 收到重复的 Try 时会删除控制记录，该行为可作为错误选项开启。",
    ),
    Text::new(
        "A coordinator that registers branches, enforces the global timeout, makes one final decision and retries indefinitely. A standby replicates the coordinator's log and can take over.",
        "协调者负责注册分支和超时回滚，决定一旦作出就不再更改，并无限重试；备用协调者复制日志，并可接管事务。",
    ),
];

pub static NOT_MODELLED: &[Text] = &[
    Text::new(
        "Coordinators that share a database, as in Seata and dtm. Here each has its own log, and nothing is decided \
         while the standby is unreachable.",
        "多个协调者共享数据库的集群（如 Seata、dtm）。这里两个协调者各存一份日志，备用协调者不可达时，主协调者无法作出决定。",
    ),
    Text::new(
        "Row locks within a local transaction, nested transactions, side effects outside the database.",
        "本地事务内部的行锁、嵌套事务、在数据库之外产生副作用的业务。",
    ),
    Text::new("Fence table cleanup, which Seata runs daily.", "事务控制表的定期清理：Seata 每天清理一次。"),
];

pub static TERMS: &[Term] =
    terms![super::message::Message::TERMS, super::log::Record::TERMS, super::message::Timer::TERMS, OTHERS];

/// Terms for a branch's records.
const OTHERS: &[Term] = &[
    term(
        "reserved",
        Text::new("reserved", "预留资源"),
        Text::new(
            "A local transaction that writes the reservation and its fence row.",
            "本地事务：预留资源，并写入控制记录。",
        ),
    ),
    term(
        "used",
        Text::new("used", "使用资源"),
        Text::new("A local transaction that consumes the reservation.", "本地事务：使用预留的资源。"),
    ),
    term(
        "released",
        Text::new("released", "释放资源"),
        Text::new("A local transaction that releases the reservation.", "本地事务：释放预留的资源。"),
    ),
    term(
        "empty-rollback",
        Text::new("empty-rollback", "空回滚"),
        Text::new(
            "A Cancel with nothing to release. If a guard is enabled, the Cancel is recorded.",
            "Cancel 时没有资源可释放；开启防护后，会在事务控制表中记录这次 Cancel。",
        ),
    ),
    term(
        "fence-row",
        Text::new("fence-row", "控制记录"),
        Text::new(
            "The fence row, mistakenly written in a separate transaction.",
            "错误写法：在单独的事务中写入事务控制记录。",
        ),
    ),
    term(
        "cleaned",
        Text::new("cleaned", "清理记录"),
        Text::new("An order’s fence rows are deleted.", "删除订单的控制记录。"),
    ),
];

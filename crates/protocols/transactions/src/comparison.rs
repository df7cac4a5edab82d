//! A measured comparison of the eight distributed transaction protocols on one workload.

use faultline_protocol::comparison::{Column, ComparedStrategy, Comparison, Load, Trial};
use faultline_protocol::prelude::*;

/// Every protocol of this crate, and the catalogue program Seata AT.
pub static TRANSACTIONS: Comparison = Comparison {
    id: "transactions",
    family: Family::Transactions,
    question: Text::new(
        "Eight ways to run one order across several databases. What does each cost, and what does it guarantee?",
        "一笔订单跨多个数据库，有八种方案。各自的代价是什么，又保证了什么？",
    ),
    about: Text::new(
        "All protocols use the same orders, seeds, network and disks. A message takes 0.5 to 1.5 ms and an fsync 0.5 ms. Each number is the median over the seeds and links to its run. 2PC and 3PC hold row locks, which block other orders. Seata AT releases its row locks early but holds global locks; its lock time lasts until those are released. TCC reserves resources without blocking, and the other four neither lock nor reserve anything. All but 2PC and 3PC expose intermediate states.",
        "八种方案的订单、种子、网络和磁盘都相同。消息延迟 0.5–1.5 ms，一次刷盘 0.5 ms。每个数字都是多个种子运行结果的中位数，点击可打开对应的运行。2PC 和 3PC 持有行锁，会阻塞其他订单；Seata AT 提前释放行锁，但持有全局锁，持锁时间算到全局锁释放为止；TCC 只预留资源，不阻塞；其余四种不占用资源。除 2PC 和 3PC 外，中间状态都对外可见。",
    ),
    advice: Text::new(
        "Use 2PC if you need strong consistency and can tolerate blocking. Use Seata AT if you want automatic rollback \
         of SQL updates, have no hot rows and can tolerate dirty reads. Use TCC if resources must be reserved \
         first, and a saga if every step has a compensation. Use a local message table (outbox) or transactional \
         messages if one service decides and the others follow. Use best-effort notification if the receiver can \
         also query the result.",
        "要求强一致、能接受阻塞：2PC。希望 SQL 自动回滚、没有热点行、能接受脏读：Seata AT。\
         需要先预留资源：TCC。每一步都能补偿：Saga。上游决定、下游跟随：\
         本地消息表或 RocketMQ 事务消息。接收方能主动查询结果：最大努力通知。",
    ),
    strategies: &[
        strategy(Text::new("2PC", "2PC（两阶段提交）"), "2pc", &[&["crash=c@after:p3:yes.1", "restart=c@60s"]]),
        strategy(Text::new("3PC", "3PC（三阶段提交）"), "3pc", &[&["crash=c@after:pre-commit.1:p1", "restart=c@60s"]]),
        ComparedStrategy {
            name: Text::same("Seata AT"),
            protocol: "seata-at",
            parameters: &["services=3", "fsync=500us"],
            accidents: &[&["crash=tc@before:tm:global_commit", "restart=tc@60s"]],
        },
        strategy(Text::same("TCC"), "tcc", &[&["crash=c@after:durable:decided-commit.1", "restart=c@60s"]]),
        strategy(Text::same("Saga"), "saga", &[&["crash=c@after:p1:done.1", "restart=c@60s"]]),
        strategy(
            Text::new("Local message table", "本地消息表"),
            "outbox",
            &[&["crash=r1@before:publish.1:mq", "restart=r1@60s"]],
        ),
        strategy(
            Text::new("Transactional message (RocketMQ)", "事务消息（RocketMQ）"),
            "mq-transaction",
            &[&["crash=a1@before:end-commit.1:mq", "restart=a1@60s"]],
        ),
        strategy(Text::new("Best-effort notification", "最大努力通知"), "notify", &[&["crash=b@0ms", "restart=b@60s"]]),
    ],
    searched: None,
    trials: &[
        Trial {
            title: Text::new("One order, no faults", "一个订单，没有故障"),
            note: Text::new(
                "Each run lasts two seconds. The message table's relay polls once a second. RocketMQ's broker flushes twice a second under load (as here), and as rarely as every 10 s when idle. These intervals determine when the decision is durable everywhere. Polling continues after the order completes, so message counts cover the full two seconds. Seata AT's commit is complete once its coordinator records it; deleting the undo logs later adds only messages and fsyncs. It calls its services one after another, and its extra SQL takes no time here.",
                "每次运行两秒。本地消息表的投递任务每秒轮询一次；RocketMQ 的 Broker 繁忙时每半秒刷盘一次（这里按繁忙计），空闲时最长间隔 10 s。这些间隔决定了各方多久才能全部落盘。订单完成后轮询仍会继续，因此消息数按完整的两秒统计。Seata AT 在协调者记录决定时即完成提交，之后删除 undo log 只计入消息数和刷盘次数；它依次调用各个服务，额外的 SQL 在这里不计耗时。",
            ),
            loads: &[Load::of(Text::same(""), ONE)],
            columns: &[
                Column::Cost("messages"),
                Column::Cost("fsyncs"),
                Column::Cost("answer-time"),
                Column::Cost("decision-time"),
                Column::Cost("locks-held"),
            ],
        },
        Trial {
            title: Text::new("Eight orders for one product", "八个订单抢同一件商品"),
            note: Text::new(
                "Holding locks until the decision serializes the orders, and two orders deadlock if they lock the databases in a different sequence. 2PC recovers after InnoDB's 50 s lock wait timeout, and 3PC after its 3 s phase timeout. Seata AT's global lock also serializes the orders, which retry it every 10 ms; they visit the databases in the same sequence, so they do not deadlock here. Protocols that hold no locks run the orders concurrently, though a polling relay is limited by its poll interval.",
                "锁要一直持有到协调者作出决定，所以订单只能串行执行；如果两个订单在各数据库上的加锁顺序不同，还会死锁：2PC 靠 InnoDB 的 50 s 锁等待超时解除死锁，3PC 靠 3 s 的阶段超时。Seata AT 的全局锁同样使订单串行执行，拿不到锁就每 10 ms 重试；各订单按相同顺序访问数据库，所以这里不会死锁。不持锁的方案可以并发执行；轮询投递的吞吐量受限于轮询间隔。",
            ),
            loads: &[
                Load::of(Text::new("1 at a time", "一次 1 个"), EIGHT_SEQUENTIAL),
                Load::of(Text::new("2 concurrent", "2 个并发"), EIGHT_BY_TWO),
                Load::of(Text::new("4 concurrent", "4 个并发"), EIGHT_BY_FOUR),
            ],
            columns: &[
                Column::Cost("decided-per-second"),
                Column::Cost("answer-time"),
                Column::Cost("locks-held"),
                Column::Guarantees,
            ],
        },
        Trial {
            title: Text::new("A one-minute outage at the worst moment", "在最不利的时刻宕机一分钟"),
            note: Text::new(
                "Each protocol is tested with its worst-case crash: the coordinator mid-transaction, the relay before it publishes, the producer before it commits its half message, or the notification receiver.",
                "每种方案都选取影响最大的宕机时机：协调者在事务中途宕机，投递任务在发送前宕机，生产者在提交半消息前宕机，或通知的接收方宕机。",
            ),
            loads: &[Load { name: Text::same(""), link: CRASHED, accident: Some(0) }],
            columns: &[
                Column::Cost("answer-time"),
                Column::Cost("decision-time"),
                Column::Cost("locks-held"),
                Column::Cost("blocked"),
                Column::Guarantees,
            ],
        },
    ],
};

const ONE: &[&str] = &["orders=1", "latency-model=uniform", "until=2s"];
const EIGHT_SEQUENTIAL: &[&str] = &["orders=8", "at-once=1", "rows=1", "latency-model=uniform", "until=10min"];
const EIGHT_BY_TWO: &[&str] = &["orders=8", "at-once=2", "rows=1", "latency-model=uniform", "until=10min"];
const EIGHT_BY_FOUR: &[&str] = &["orders=8", "at-once=4", "rows=1", "latency-model=uniform", "until=10min"];
const CRASHED: &[&str] = &["orders=1", "latency-model=uniform", "until=10min"];

const fn strategy(
    name: Text,
    protocol: &'static str,
    accidents: &'static [&'static [&'static str]],
) -> ComparedStrategy {
    ComparedStrategy { name, protocol, parameters: &[], accidents }
}

#[cfg(test)]
mod tests {
    use faultline_scenario::catalogue::Catalogue;
    use faultline_scenario::link::Link;
    use faultline_scenario::run::Run;

    fn cost(link: &str, id: &str) -> Option<u64> {
        let link = Link::read(link, Catalogue(crate::PROTOCOLS)).unwrap_or_else(|bad| panic!("{}", bad.sentence()));
        let measures = Run::of(link.scenario).measures();
        measures.into_iter().find(|measure| measure.id == id).unwrap_or_else(|| panic!("no cost {id}")).value
    }

    /// Each database holds its lock from prepare (or preCommit) to the durable decision: two messages and three fsyncs.
    #[test]
    fn three_phase_commit_holds_locks_as_long_as_two_phase_commit() {
        assert_eq!(cost("1/2pc", "locks-held"), Some(3 * (2 * 1_000 + 3 * 500)));
        assert_eq!(cost("1/3pc", "locks-held"), cost("1/2pc", "locks-held"));
    }

    #[test]
    fn a_tcc_reservation_does_not_count_as_a_lock() {
        assert_eq!(cost("1/tcc", "locks-held"), Some(0));
        assert!(cost("1/tcc", "set-aside") > Some(0));
    }
}

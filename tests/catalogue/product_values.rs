//! Parameter ranges include the defaults of the products that they model, and the values that operators commonly set.

use faultline_catalogue::CATALOGUE;
use faultline_figure::ShownRun;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::settings::non_default;
use faultline_scenario::window::long_enough;
use faultline_sim::trace::Ending;

/// A protocol with settings, and where the values come from.
const SETTINGS: &[(&str, &str)] = &[
    ("quorum-store?gc-grace=10d&hint-window=3h&repair-every=7d", "Cassandra's defaults, with a weekly repair"),
    ("quorum-store?gc-grace=0s", "Cassandra: gc_grace_seconds = 0"),
    ("ordered-requests?strategy=partitions&prefetch=500", "Kafka: max.poll.records"),
    ("ordered-requests?strategy=partitions&session=30min&heartbeat=10min", "Kafka: group.max.session.timeout.ms"),
    ("ordered-requests?threads=20", "RocketMQ: consumeThreadMin"),
    ("leader-follower?wait-limit=1000000000ms", "MySQL: a semi-sync timeout that is meant never to expire"),
    ("leader-follower?failover-after=2min", "a managed database's failover"),
    ("raft?snapshot=100000&batch=1024", "etcd 3.2: --snapshot-count; hashicorp/raft: the largest MaxAppendEntries"),
    ("outbox?batch=2048", "Debezium: max.batch.size"),
    ("load-balancer?workers=800&queue=10000", "an enlarged thread pool"),
    ("session?time-out=7d", "a week-long login"),
    (
        "idempotent-request?strategy=lease&timeout=80s&lease=24h",
        "a payment client's timeout; a key that is kept for a day",
    ),
    ("search-index?refresh-interval=60s&gc-deletes=1h", "Elasticsearch, tuned for bulk indexing"),
    ("service-chain?tries=10&timeout=2min&backoff=20s", "a client that retries for minutes"),
    ("peak-shaving?workers=500&retries=3", "an enlarged pool; three retries"),
    ("cache-beside-database?ttl=7d", "a week-long TTL"),
    ("cache-under-load?ttl=1d&jitter=10&lock-ttl=2min&timeout=60s&retries=3", "a day-long TTL; three retries"),
    ("redis-lock?lease=1d", "a daily job's lock"),
    ("redis-lock?lease=7d&work=2d&request-timeout=5min", "a weekly job's lock"),
    ("saga?saga-timeout=7d", "an order that waits for a payment"),
    ("2pc?lock-wait=1d&vote-timeout=2h", "a batch job's transaction"),
    ("raft?election=5min&heartbeat=2min", "a cluster that is paused in a debugger"),
    ("leader-follower?timeout=10min&read-wait=2h", "a reporting client"),
    ("kafka-replication?max-lag=1h", "Kafka: replica.lag.time.max.ms, raised for a slow link"),
    ("redis-sentinel?down-after=1d", "Sentinel: automatic failover is meant to be rare"),
    ("redis-sentinel?replicas=2&min-replicas=2&max-lag=300&wait=2", "Redis: two replicas, with a generous lag"),
    ("kafka-replication?replicas=5&min-isr=3", "Kafka: a topic that tolerates two failures"),
    ("kafka-consumer?max-poll-records=5000", "Kafka: max.poll.records, raised for throughput"),
    ("circuit-breaker?window-size=100&trial-calls=10&open-wait=60s", "Resilience4j's defaults"),
    ("rate-limiter?limit=1000", "an API's limit per client"),
    ("zab?sync-limit=100", "ZooKeeper across regions"),
    ("2pc?at-once=500&latency=30s", "a large connection pool; a congested link"),
    ("resharding?tables=1024&limit=1d", "1,024 tables for each database"),
    ("quorum-store?wait=1d", "a read on the next day"),
];

#[test]
fn common_settings_are_accepted_and_run() {
    for (settings, source) in SETTINGS {
        let link = Link::read(&format!("1/{settings}&until=5s"), Catalogue(CATALOGUE));
        let link = link.unwrap_or_else(|bad| panic!("{source}: {}", bad.sentence()));
        let run = ShownRun::of(link.scenario);
        assert!(matches!(run.ending, Ending::Quiescent | Ending::Horizon), "{source}: {:?}", run.ending);
    }
}

#[test]
fn a_limit_that_is_set_by_cost_says_so() {
    let error = |settings: &str| match Link::read(&format!("1/{settings}"), Catalogue(CATALOGUE)) {
        Ok(_) => panic!("{settings} is accepted"),
        Err(bad) => bad.sentence().en,
    };
    for settings in
        ["raft?servers=21", "ordered-requests?partitions=1000", "redis-lock?lease=11d", "seata-at?services=9"]
    {
        assert!(error(settings).contains("The limit is Faultline's, not the product's"), "{}", error(settings));
    }
    for settings in ["leader-follower?writes=101", "circuit-breaker?threshold=101", "raft?servers=0"] {
        assert!(!error(settings).contains("Faultline's"), "{}", error(settings));
    }
}

#[test]
fn an_answer_names_its_non_default_settings() {
    let settings = |id| non_default(&Catalogue(CATALOGUE).find(id).expect("a scenario").scenario());
    let text = settings("kafka-replication-acks-all").expect("a setting");
    assert_eq!(text.en, "Non-default settings: Minimum ISR size = 2.");
    assert_eq!(settings("redis-sentinel-calm"), None);
}

#[test]
fn a_run_is_extended_until_a_crashed_leader_is_replaced() {
    let link = Link::read("1/kafka-replication-calm?crash=broker1@12.5s", Catalogue(CATALOGUE)).expect("a link");
    let run = ShownRun::of(long_enough(link.scenario));
    assert!(run.trace.messages.iter().any(|message| message.name.kind.contains("leader")), "{:?}", run.scenario);
}

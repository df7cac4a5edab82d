//! The protocols that are written in the playground's language: products, and models of public post-mortems
//! (`docs/internals/catalogue-programs.md`).

#[macro_use]
mod declare;
#[cfg(test)]
mod tests;

programs! {
    seata_at: "seata-at" in Transactions with measures,
    kafka_replication: "kafka-replication" in Messaging,
    kafka_consumer: "kafka-consumer" in Messaging,
    rate_limiter: "rate-limiter" in Scaling,
    circuit_breaker: "circuit-breaker" in Scaling,
    redis_sentinel: "redis-sentinel" in Replication,
    service_registry: "service-registry" in Replication,
    zab: "zab" in Consensus,
    database_isolation: "database-isolation" in Databases,
    database_gap_locks: "database-gap-locks" in Databases,
    database_locks: "database-locks" in Databases,
    database_unpaid_orders: "database-unpaid-orders" in Databases,
    github_2018: "github-2018" in Incidents,
    cloudflare_2020: "cloudflare-2020" in Incidents,
    twilio_2013: "twilio-2013" in Incidents,
    gitlab_2017: "gitlab-2017" in Incidents,
    cloudflare_2017: "cloudflare-2017" in Incidents,
    slack_2022: "slack-2022" in Incidents,
    openai_2023: "openai-2023" in Incidents,
    aws_2025: "aws-2025" in Incidents,
}

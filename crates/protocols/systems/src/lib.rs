//! The protocols that are written in the playground's language: products, and models of public post-mortems
//! (`docs/internals/catalogue-programs.md`).

#[macro_use]
mod declare;
#[cfg(test)]
mod tests;

programs! {
    seata_at: Transactions with measures,
    kafka_replication: Messaging,
    kafka_consumer: Messaging,
    rate_limiter: Scaling,
    circuit_breaker: Scaling,
    redis_sentinel: Replication,
    service_registry: Replication,
    zab: Consensus,
    database_isolation: Databases,
    database_gap_locks: Databases,
    database_locks: Databases,
    database_unpaid_orders: Databases,
    github_2018: Incidents,
    cloudflare_2020: Incidents,
    twilio_2013: Incidents,
    gitlab_2017: Incidents,
    cloudflare_2017: Incidents,
    slack_2022: Incidents,
    openai_2023: Incidents,
    aws_2025: Incidents,
}

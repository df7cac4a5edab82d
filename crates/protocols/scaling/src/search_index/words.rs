//! Protocol summary, scope, glossary and custom faults.

use super::application::RECONCILE;
use super::follower::{Checkpoint, SKIP};
use super::index::Record;
use super::master::{FAIL_OVER, Routing};
use super::message::{Message, Reply, Request, Statement, Timer};
use super::shard::Body;
use super::tables::Row;
use faultline_components::store::{self, Commit, Response};
use faultline_protocol::prelude::*;

pub const SUMMARY: Text = Text::new(
    "A search index is derived from the database, and no transaction spans both. An indexer reads commits from the \
     binlog (CDC) and sends whole documents with their row versions, retrying until they are acknowledged. They \
     become searchable at the next refresh.",
    "搜索索引是从数据库同步出来的异构数据，两者之间没有事务保证。同步程序从 binlog 读出已提交的变更，带着行版本号把完整的文档发给索引，失败就重试，直到写入成功。下一次刷新之后，这些文档才能搜到。",
);

pub const MODELLED: &[Text] = &[
    Text::new(
        "Dual writes in either order, an outbox, and CDC from a saved binlog position.",
        "两种顺序的双写、本地消息表，以及从保存的位点订阅 binlog。",
    ),
    Text::new(
        "Elasticsearch versioning, tombstones that expire after gc_deletes, refresh and the translog.",
        "Elasticsearch 的版本控制、gc_deletes 之后过期的墓碑、refresh 和 translog。",
    ),
    Text::new(
        "One shard: a primary, a replica, primary terms, and a master that tracks the in-sync set.",
        "一个分片：主分片、副本分片、任期，以及维护同步副本集合的主节点。",
    ),
];

pub const NOT_MODELLED: &[Text] = &[
    Text::new(
        "Queries, ranking and merges: a search finds all products, and segments are only counted.",
        "查询条件、打分和段合并（本模型中搜索总是返回全部商品，且只统计段的数量）。",
    ),
    Text::new(
        "Search-idle shards, which defer refresh until the next search, and the limit of 1,000 refresh listeners.",
        "搜索空闲（search idle）：空闲分片推迟到下次搜索时才刷新；刷新监听器的数量上限（1000 个）。",
    ),
    Text::new(
        "Multiple shards, searches on replicas, recovery of a removed replica, and master election. You trigger \
         failover manually.",
        "多个分片、在副本上搜索、被移除的副本重新加入，以及主节点选举。主分片切换由你手动触发。",
    ),
    Text::new(
        "Running fsync and replication in parallel: here the primary fsyncs first. Request routing: requests always go to the first node.",
        "落盘与复制并行执行（本模型中主分片先落盘再复制，应用总是把请求发给第一个节点）。",
    ),
    Text::new(
        "Conflicts caused by a write that is later lost: here a 409 is returned only after the conflicting write is durable.",
        "某次写入引发版本冲突后又丢失的情况：这里会等该写入持久化后再返回 409。",
    ),
    Text::new(
        "Index aliases: during a rebuild only the new index is shown, and a failed bulk load is not resumed. Reconciliation compares individual rows, not range checksums.",
        "别名切换：这里重建索引时只显示新索引，全量导入失败后不会断点续传。对账采用逐行比较，而非按范围比较校验和。",
    ),
    Text::new(
        "A polling relay. Here outbox rows are read from the binlog, as in Debezium, and the indexer makes up to seven attempts.",
        "轮询消息表：这里像 Debezium 那样从 binlog 读消息表。同步程序最多尝试七次。",
    ),
];

pub const TERMS: &[Term] = terms![
    Body::TERMS,
    Request::TERMS,
    Reply::TERMS,
    Message::TERMS,
    Statement::TERMS,
    store::Message::<Row>::TERMS,
    Response::<Row>::TERMS,
    Commit::<Row>::TERMS,
    Checkpoint::TERMS,
    Record::TERMS,
    Routing::TERMS,
    Timer::TERMS,
];

pub static CUSTOM_FAULTS: &[CustomFault] = &[
    CustomFault {
        key: RECONCILE,
        name: Text::new("Reconcile the index with the database", "执行对账"),
        help: Text::new(
            "Compares every document with its row and reindexes mismatches.",
            "把全部文档和数据库记录逐一比较，不一致的重新写入。",
        ),
        applies: |node, topology| topology.name(node) == "app",
        arguments: &[],
    },
    CustomFault {
        key: SKIP,
        name: Text::new("The next change is skipped", "将跳过下一条变更"),
        help: Text::new(
            "The indexer skips one change, as if it went to a dead-letter queue.",
            "同步程序跳过一条变更，相当于该变更进入死信队列。",
        ),
        applies: |node, topology| topology.name(node) == "f",
        arguments: &[],
    },
    CustomFault {
        key: FAIL_OVER,
        name: Text::new("Promote the replica", "把副本分片升为主分片"),
        help: Text::new(
            "The master triggers a failover. Only an in-sync replica can be promoted.",
            "主节点触发主分片切换。只有同步副本集合中的副本才能升为主分片。",
        ),
        applies: |node, topology| topology.name(node) == "m",
        arguments: &[],
    },
];

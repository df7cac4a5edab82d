//! The sandbox's operations.

use faultline_protocol::prelude::*;

pub(super) const ADD_SHARD: &str = "add-shard";
pub(super) const REMOVE_SHARD: &str = "remove-shard";
pub(super) const UPDATE: &str = "update";
pub(super) const READ: &str = "read";
pub(super) const LOOK_UP: &str = "look-up";

pub(super) static OPERATIONS: &[CustomFault] = &[
    CustomFault {
        key: ADD_SHARD,
        name: Text::new("Add a shard", "添加分片"),
        help: Text::new("Starts the migration to the new routing table.", "开始按新路由迁移数据。"),
        applies: |node, topology| topology.name(node) == "m",
        arguments: &[],
    },
    CustomFault {
        key: REMOVE_SHARD,
        name: Text::new("Remove the new shard", "移除新分片"),
        help: Text::new(
            "Rolls the migration back with reverse replication, which needs CDC.",
            "通过反向同步回滚迁移，仅适用于增量同步方案。",
        ),
        applies: |node, topology| topology.name(node) == "m",
        arguments: &[],
    },
    CustomFault {
        key: UPDATE,
        name: Text::new("Update the moving row", "修改待迁移的行"),
        help: Text::new("Updates the first row that changes shards.", "修改第一条需要迁移的记录。"),
        applies: |node, topology| topology.name(node).starts_with('c'),
        arguments: &[],
    },
    CustomFault {
        key: READ,
        name: Text::new("Read the moving row", "读取待迁移的行"),
        help: Text::new("Reads the first row that changes shards.", "读取第一条需要迁移的记录。"),
        applies: |node, topology| topology.name(node).starts_with('c'),
        arguments: &[],
    },
    CustomFault {
        key: LOOK_UP,
        name: Text::new("Look up a row", "按 ID 查询"),
        help: Text::new("Routes a read to the shard that owns the row.", "把查询路由到该行所属的分片。"),
        applies: |node, topology| topology.name(node).starts_with('c'),
        arguments: &[Argument::subject("row", "Row", "行", 1..=100_000)],
    },
];

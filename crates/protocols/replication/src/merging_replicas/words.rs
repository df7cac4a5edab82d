//! Summary, model scope, terms and user actions.

use super::message::{Cause, Message, Timer};
use super::value::Object;
use faultline_protocol::prelude::*;

pub const SUMMARY: Text = Text::new(
    "Each replica accepts updates locally, even offline, and later merges the others' states. A commutative, \
     associative and idempotent merge makes them converge. The merge rule decides which updates survive.",
    "每个副本在本地接受更新，离线也可写，之后交换状态并合并。合并满足交换律、结合律和幂等性，副本就会收敛。\
     哪些更新能保留，由合并规则决定。",
);

pub const MODELLED: &[Text] = &[
    Text::new(
        "Sets: an OR-Set without tombstones, as in riak_dt, and a 2P-Set. A tag is a dot: a replica ID and a counter.",
        "集合：无墓碑的 OR-Set（与 riak_dt 相同）和 2P-Set。标签即 dot，由副本 ID 和序号组成。",
    ),
    Text::new(
        "Counters: G-Counter and PN-Counter, optionally with per-replica quotas.",
        "计数器：G-Counter 和 PN-Counter，库存可按配额分给副本。",
    ),
    Text::new(
        "Registers: last write wins (LWW) by local clock, or multi-value.",
        "寄存器：按本地时钟的 LWW 寄存器，或多值寄存器。",
    ),
    Text::new("A state is persisted before it is acknowledged or sent.", "状态先落盘，再提示“已保存”并发给其他副本。"),
    Text::new(
        "The simulator tracks each replica's causal history only to check properties. Merges never use it.",
        "模拟器单独记录每个副本的因果历史，仅用于检查性质，不参与合并。",
    ),
];

pub const NOT_MODELLED: &[Text] = &[
    Text::new(
        "Continuous gossip. A replica stops sending once every peer has acknowledged its causal history.",
        "持续的 Gossip：本模型中，副本的因果历史一旦被其他所有副本确认，该副本就停止发送。",
    ),
    Text::new("Delta CRDTs: the full state is always sent.", "增量同步（delta）；本模型总是发送完整状态。"),
    Text::new(
        "Operation-based sets and registers, and the reliable causal broadcast they need.",
        "基于操作的集合和寄存器，以及所需的可靠因果广播。",
    ),
    Text::new("Transferring quota between replicas.", "把库存配额转给其他副本。"),
    Text::new("Maps, sequences and collaborative text editing.", "Map、序列和协同文本编辑。"),
];

/// Declares each custom fault and its term from a key, the objects it applies to, a name and help text.
macro_rules! custom_faults {
    ($($key:literal at $($object:path),+: ($en:literal, $zh:literal), ($help:literal, $help_zh:literal);)*) => {
        pub const CUSTOM_FAULTS: &[CustomFault] = &[$(CustomFault {
            key: $key,
            name: Text::new($en, $zh),
            help: Text::new($help, $help_zh),
            applies: |node, topology| [$($object.title()),+].contains(&topology.nodes[node.index()].title),
            arguments: &[],
        }),*];
        const CUSTOM_FAULT_TERMS: &[Term] = &[$(term($key, Text::new($en, $zh), Text::new($help, $help_zh))),*];
    };
}

custom_faults! {
    "add-milk" at Object::List: ("Add milk", "添加牛奶"),
        ("The user adds milk to the list.", "用户把牛奶加入清单。");
    "remove-milk" at Object::List: ("Remove milk", "删除牛奶"),
        ("The user removes milk, if it is on this replica's list.", "如果本副本的清单上有牛奶，用户就删掉它。");
    "add-eggs" at Object::List: ("Add eggs", "添加鸡蛋"),
        ("The user adds eggs to the list.", "用户把鸡蛋加入清单。");
    "remove-eggs" at Object::List: ("Remove eggs", "删除鸡蛋"),
        ("The user removes eggs, if they are on this replica's list.", "如果本副本的清单上有鸡蛋，用户就删掉它。");
    "like" at Object::Likes: ("Like", "点赞"),
        ("The user adds one like.", "用户点赞一次。");
    "sell" at Object::Stock: ("Sell one", "卖出一件"),
        ("The user sells one item, if this replica allows it.", "用户卖出一件商品（需通过本副本的库存检查）。");
    "restock" at Object::Stock: ("Restock one", "补货一件"),
        ("This replica adds one unit of stock.", "本副本的库存加一。");
    "rename" at Object::Name: ("Rename", "修改备注"),
        ("The user renames the contact, overwriting all the names currently shown on this replica.", "用户修改联系人的备注名，覆盖本副本当前显示的所有备注名。");
    "reinstall" at Object::List, Object::Likes, Object::Stock, Object::Name: ("Reinstall the app", "重装应用"),
        ("The replica loses all its data, in memory and on disk, and continues with an empty state.", "副本丢失内存和磁盘上的全部数据，以空状态继续运行。");
}

pub static TERMS: &[Term] = terms![Message::TERMS, Cause::TERMS, Timer::TERMS, CUSTOM_FAULT_TERMS];

//! Glossary terms for protocols that use memcached.

use faultline_protocol::prelude::*;

/// Terms for commands, responses and eviction.
pub const ALL: &[Term] = &[
    term(
        "add",
        Text::same("add"),
        Text::new(
            "Stores a value with a TTL in whole seconds, only if the key does not exist.",
            "仅当键不存在时写入，过期时间以整秒计。",
        ),
    ),
    term("get", Text::same("get"), Text::new("Reads a key.", "读取键的值。")),
    term(
        "gets",
        Text::same("gets"),
        Text::new(
            "Reads a key and its CAS value, which changes on every write.",
            "读取键的值和版本号（每次写入都会变）。",
        ),
    ),
    term(
        "cas",
        Text::same("cas"),
        Text::new(
            "Stores only if the CAS value matches; a negative TTL expires the item immediately.",
            "仅当版本号匹配时写入；过期时间为负数时，键会立即过期。",
        ),
    ),
    term("delete", Text::same("delete"), Text::new("Deletes a key unconditionally.", "无条件删除键。")),
    term(
        "delete-unique",
        Text::same("md C"),
        Text::new("Deletes only if the CAS value matches.", "仅当版本号匹配时删除。"),
    ),
    term("stored", Text::same("STORED"), Text::new("The value was stored.", "已写入。")),
    term("not-stored", Text::same("NOT_STORED"), Text::new("The key already exists.", "键已存在，没有写入。")),
    term(
        "exists",
        Text::same("EXISTS"),
        Text::new("CAS mismatch: the item was modified after it was read.", "版本号不匹配：键在读取之后被修改过。"),
    ),
    term("not-found", Text::same("NOT_FOUND"), Text::new("The key does not exist.", "键不存在。")),
    term("deleted", Text::same("DELETED"), Text::new("The key was deleted.", "已删除。")),
    term("value", Text::same("VALUE"), Text::new("The key's value.", "返回键的值。")),
    term("miss", Text::same("END"), Text::new("The key does not exist.", "键不存在。")),
    term(
        "evict",
        Text::new("evict", "淘汰"),
        Text::new(
            "The item is removed before its TTL to free memory; clients are not notified.",
            "内存不足：键在过期前被淘汰，且不通知客户端。",
        ),
    ),
];

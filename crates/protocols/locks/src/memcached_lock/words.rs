//! The protocol's summary, scope and glossary.

use crate::components::locking::terms as locking;
use faultline_components::memcached::terms as memcached;
use faultline_protocol::prelude::*;

pub(super) const SUMMARY: Text = Text::new(
    "The first client to add the key holds the lock. A TTL frees a crashed holder's lock, and an owner ID keeps others from releasing it. But memcached is a cache: the key can expire a second early, be evicted, or be lost in a restart. Rejecting stale writes requires a fencing token from another service.",
    "最先 add 成功的客户端持有锁。过期时间防止死锁，持有者标识防止误删。但 memcached 是缓存：锁可能提前 1 秒过期、\
     被淘汰，或在重启时丢失。要拒绝旧持有者的写入，还需另一个服务提供 fencing token。",
);

pub(super) static MODELLED: &[Text] = &[
    Text::new(
        "add, get, gets, cas, delete and meta delete, with responses compared against a real memcached.",
        "add、get、gets、cas、delete 和元命令 md，响应与真实的 memcached 逐条比对过。",
    ),
    Text::new(
        "TTLs with one-second resolution, eviction, and data loss on restart.",
        "秒级精度的过期时间、内存淘汰、重启丢失数据。",
    ),
    Text::new(
        "Client-side server selection, with ejection of unresponsive servers.",
        "由客户端选择服务器，并摘除无响应的服务器。",
    ),
    Text::new(
        "Fencing tokens from a separate counter, since memcached provides none.",
        "由独立的发号器提供 fencing token：memcached 自己不提供。",
    ),
];

pub(super) static NOT_MODELLED: &[Text] = &[
    Text::new(
        "Lease renewal: common memcached lock clients do not renew the lease.",
        "续期：常见的 memcached 锁客户端都不续期。",
    ),
    Text::new(
        "Consistent hashing: here an ejected server's keys simply move to the next server.",
        "一致性哈希：这里服务器被摘除后，键直接落到下一台。",
    ),
    Text::new("Other keys: here eviction happens only as an injected fault.", "其他键：淘汰通过故障注入触发。"),
];

pub(super) static TERMS: &[Term] = terms![memcached::ALL, locking::RESOURCE, locking::COUNTER, locking::ASKING];

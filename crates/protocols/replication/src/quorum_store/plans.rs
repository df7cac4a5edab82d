//! Client workloads.

use super::settings::Settings;
use crate::components::register::{Load, Plan, Planned, Verb};
use faultline_protocol::prelude::*;

/// The time of a script's first request.
const BEGIN: Span = Span::millis(10);

/// The time at which a joining server replaces the last replica.
pub const JOINED: Span = Span::millis(15);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Clients {
    /// write, then read from the last replica
    #[word("write-read", "先写入，再读最后一个副本")]
    WriteRead,
    /// one client writes, another reads twice
    #[word("two-reads", "一个客户端写，另一个连读两次")]
    TwoReads,
    /// two writes, then a read
    #[word("two-writes", "连写两次，再读")]
    TwoWrites,
    /// two clients write, then read 1 s later
    #[word("two-writers", "两个客户端各写一次，一秒后再读")]
    TwoWriters,
    /// two concurrent read-modify-writes
    #[word("cart", "两个客户端并发读、改、写")]
    Cart,
    /// write, delete, then read
    #[word("delete", "写入、删除，再读")]
    Delete,
    /// write while a node joins, then read from that node
    #[word("join", "扩容期间写入，再读新节点")]
    Join,
    /// repeated write-then-read
    #[word("staleness", "反复先写后读")]
    Staleness,
    /// random load: two clients
    #[word("load", "两个客户端随机读写")]
    Load,
}

impl Clients {
    /// The number of clients.
    pub fn count(self) -> u8 {
        if matches!(self, Clients::TwoReads | Clients::TwoWriters | Clients::Cart | Clients::Load) { 2 } else { 1 }
    }
}

/// A plan for each client. A single writer uses a non-replica coordinator, if there is one.
pub(super) fn plans(settings: &Settings) -> Vec<Plan> {
    if settings.is_sandbox {
        let clients = settings.clients.count();
        let last = settings.server(settings.servers() - 1);
        return (0..clients).map(|place| Plan::on_demand(place, clients, last)).collect();
    }

    use Verb::{Delete, Read, Write};
    let at = Planned::at;
    let after = Planned::after;
    let wait = settings.wait;
    let script = |requests: Vec<Planned>| Plan::Script(requests.into());
    let first = settings.server(0);
    let second = settings.server(1 % settings.servers());
    let last = settings.server(settings.n - 1);
    let other = settings.server(settings.n % settings.servers());
    let write = at(BEGIN, Write(1), other);
    let millis = Span::millis;
    match settings.clients {
        Clients::WriteRead => vec![script(vec![write, after(wait, Read, last)])],
        Clients::TwoReads => {
            vec![script(vec![write]), script(vec![at(millis(20), Read, first), after(wait, Read, last)])]
        }
        Clients::TwoWrites => vec![script(vec![write, after(wait, Write(2), other), after(wait, Read, last)])],
        Clients::TwoWriters => vec![
            script(vec![at(BEGIN, Write(1), first), at(millis(1_200) + wait, Read, first)]),
            script(vec![at(BEGIN + wait, Write(2), second), at(millis(1_300) + wait, Read, second)]),
        ],
        Clients::Cart => {
            let change =
                |value: u32, server| [at(BEGIN, Read, server), after(millis(u64::from(value)), Write(value), server)];
            let again = [after(wait, Read, first), after(millis(1), Write(3), first)];
            vec![script([change(1, first), again].concat()), script(change(2, second).into())]
        }
        Clients::Delete => {
            // With siblings a delete removes only what its client has read.
            let read_first = settings.keeps_siblings.then(|| at(millis(80), Read, other));
            let rest = [at(millis(100), Delete, other), after(wait, Read, last)];
            vec![script([write].into_iter().chain(read_first).chain(rest).collect())]
        }
        Clients::Join => vec![script(vec![at(BEGIN, Write(1), first), after(wait, Read, other)])],
        Clients::Staleness => {
            let next = |value| if value == 1 { write } else { after(BEGIN, Write(value), other) };
            vec![script((1..=settings.requests).flat_map(|value| [next(value), after(wait, Read, other)]).collect())]
        }
        Clients::Load => {
            let intervals = settings.requests;
            let interval = millis(15);
            let load = |place, server| Plan::Load(Load { intervals, interval, writes: 50, server, place, clients: 2 });
            vec![load(0, first), load(1, second)]
        }
    }
}

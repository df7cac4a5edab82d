//! Client workloads. The scripts use read-write splitting: they write to s1 and read from replicas.

use super::settings::Settings;
use crate::components::register::Verb::{Read, Write};
use crate::components::register::{Load, Plan, Planned, When};
use faultline_protocol::prelude::*;

/// The interval of the standard load.
const INTERVAL: Span = Span::millis(15);
/// Short enough that the servers, not the clients, limit throughput.
const CROWD_INTERVAL: Span = Span::millis(1);
/// How long after the semi-sync timeout a client writes again.
const FALLBACK_MARGIN: Span = Span::millis(500);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Clients {
    /// write, update, then read from a replica
    #[word("edit", "写入、更新，再读从库")]
    Edit,
    /// write, then read from a replica immediately
    #[word("insert", "写入后立刻读从库")]
    Insert,
    /// write, then read from two replicas
    #[word("reload", "写入后先后读两个从库")]
    Reload,
    /// two writes
    #[word("two-writes", "连写两次")]
    TwoWrites,
    /// two writes, then two reads from a replica
    #[word("two-reads", "连写两次，再读两次从库")]
    TwoReads,
    /// write, then read from a replica after 4 s
    #[word("read-later", "写入，4 秒后读从库")]
    ReadLater,
    /// one client writes; another reads from the primary, then from a replica
    #[word("witness", "一个客户端写，另一个先读主库再读从库")]
    Witness,
    /// one client writes to the primary, another to a replica
    #[word("two-writers", "两个客户端分别写主库和从库")]
    TwoWriters,
    /// random load: two clients, on the primary and a replica
    #[word("load", "随机负载：两个客户端，分别连主库和从库")]
    Load,
    /// random load: eight clients, spread over the replicas
    #[word("crowd", "随机负载：八个客户端，分摊到各从库")]
    Crowd,
}

impl Clients {
    /// The number of clients.
    pub fn count(self) -> u8 {
        match self {
            Clients::Witness | Clients::TwoWriters | Clients::Load => 2,
            Clients::Crowd => 8,
            _ => 1,
        }
    }
}

/// The workload of the client with this zero-based index.
pub fn plan(settings: &Settings, place: u8) -> Plan {
    if settings.is_sandbox {
        return Plan::on_demand(place, settings.clients.count(), settings.server(settings.followers));
    }

    let [s1, s2, s3] = [0, 1, 2].map(|place| settings.server(place));
    let at = |millis, verb, server| Planned::at(Span::millis(millis), verb, server);
    let after = |millis, verb, server| Planned::after(Span::millis(millis), verb, server);
    let load = |interval: Span, server| {
        let intervals = settings.requests * (INTERVAL.as_micros() / interval.as_micros()) as u32;
        Plan::Load(Load {
            intervals,
            interval,
            writes: settings.writes,
            server,
            place,
            clients: settings.clients.count(),
        })
    };
    let first = at(10, Write(1), s1);
    let script: &[Planned] = match (settings.clients, place) {
        (Clients::Edit, _) => &[first, at(500, Write(2), s1), after(20, Read, s2)],
        (Clients::Insert, _) => &[first, Planned::after(Span::micros(100), Read, s2)],
        (Clients::Reload, _) => &[first, after(20, Read, s2), after(20, Read, s3)],
        (Clients::TwoWrites, _) => &[first, after(20, Write(2), s1)],
        (Clients::TwoReads, _) => &[first, after(20, Write(2), s1), after(500, Read, s2), at(2_000, Read, s2)],
        (Clients::ReadLater, _) => &[first, at(4_000, Read, s2)],
        (Clients::Witness, 0) => &[first],
        (Clients::Witness, _) => &[at(20, Read, s1), at(4_000, Read, s2)],
        (Clients::TwoWriters, 0) => &[at(2_000, Write(1), s1), at(4_000, Write(3), s1)],
        (Clients::TwoWriters, _) => &[at(3_500, Write(2), s2)],
        (Clients::Load, _) => return load(INTERVAL, settings.server(place)),
        (Clients::Crowd, _) => return load(CROWD_INTERVAL, settings.server(1 + place % settings.followers)),
    };
    Plan::Script(script.iter().copied().chain(write_after_fallback(settings, script)).collect())
}

/// A client doesn't stop because a write timed out, so its next write can find the primary asynchronous.
fn write_after_fallback(settings: &Settings, script: &[Planned]) -> Option<Planned> {
    let index = script.iter().rposition(|planned| planned.verb != Read).filter(|_| settings.falls_back())?;
    let Planned { verb: Write(value), server, .. } = script[index] else { return None };
    let time = last_due(&script[..=index]) + settings.wait_limit + FALLBACK_MARGIN;
    // Each client's values stay distinct.
    let value = if settings.clients == Clients::TwoWriters { value + 2 } else { value + 1 };
    Some(Planned { when: When::AtIfWriteTimedOut(time), verb: Write(value), server })
}

/// When the last of these requests is due, if responses take no time.
fn last_due(script: &[Planned]) -> Span {
    script.iter().fold(Span::ZERO, |before, planned| match planned.when {
        When::At(time) => time,
        When::After(rest) => before + rest,
        When::AtIfWriteTimedOut(_) => before,
    })
}

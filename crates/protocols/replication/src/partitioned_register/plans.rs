//! Client workloads. In the scripts, c1 writes 1 and c2 writes 2.

use super::settings::{Clients, S1, S2, Settings};
use crate::components::register::Verb::{Read, Write};
use crate::components::register::{Load, Plan, Planned};
use faultline_protocol::prelude::*;

/// The plans of c1 and c2.
pub(super) fn plans(settings: &Settings) -> [Plan; 2] {
    if settings.is_sandbox {
        return [Plan::on_demand(0, 2, S1), Plan::on_demand(1, 2, S2)];
    }

    let at = |millis, verb, server| Planned::at(Span::millis(millis), verb, server);
    let then = |verb, server| Planned::after(Span::millis(5), verb, server);
    let scripts = |first: &[Planned], second: &[Planned]| [Plan::Script(first.into()), Plan::Script(second.into())];
    match settings.clients {
        // With a partition from 100 ms to 400 ms, only the last read comes after it heals.
        Clients::BothWrite => scripts(
            &[at(110, Write(1), S1), at(280, Read, S1), at(500, Read, S1)],
            &[at(170, Read, S2), then(Write(2), S2)],
        ),
        Clients::WriteAtOnce => {
            scripts(&[at(10, Write(1), S1), at(30, Read, S1)], &[at(10, Write(2), S2), at(40, Read, S2)])
        }
        Clients::ReadMeanwhile => {
            scripts(&[at(10, Write(1), S1)], &[at(20, Read, S2), then(Read, NodeId(settings.replicas))])
        }
        Clients::ReadLater => scripts(&[at(10, Write(1), S1)], &[at(150, Read, S2), at(300, Read, S2)]),
        Clients::WriteLater => scripts(
            &[at(10, Write(1), S1), at(500, Read, S1), at(1_100, Read, S1)],
            &[at(1_000, Read, S2), then(Write(2), S2)],
        ),
        Clients::Load => [(0, S1), (1, S2)].map(|(place, server)| {
            let intervals = settings.requests;
            let interval = Span::millis(15);
            Plan::Load(Load { intervals, interval, writes: 50, server, place, clients: 2 })
        }),
    }
}

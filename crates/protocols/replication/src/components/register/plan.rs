//! Client workloads: fixed scripts and random loads.

use super::Verb;
use faultline_protocol::prelude::*;
use faultline_sim::random::one_of;
use std::sync::Arc;

/// A client's workload. Requests are sequential; after a restart, those that were already due are skipped.
#[derive(Clone, Debug)]
pub enum Plan {
    /// A fixed sequence of requests. The first has an absolute time.
    Script(Arc<[Planned]>),
    Load(Load),
}

/// One request of a script.
#[derive(Clone, Copy, Debug)]
pub struct Planned {
    pub when: When,
    pub verb: Verb,
    pub server: NodeId,
}

#[derive(Clone, Copy, Debug)]
pub enum When {
    /// At this nonzero time after the start of the run, or later if the previous request is still pending.
    At(Span),
    /// This long after the previous request completes.
    After(Span),
    /// Like `At`, but the script ends here unless one of its writes has timed out.
    AtIfWriteTimedOut(Span),
}

/// Random reads and writes, one per interval. An interval is skipped if a request is still pending when it begins.
#[derive(Clone, Copy, Debug)]
pub struct Load {
    pub intervals: u32,
    /// Must not be zero.
    pub interval: Span,
    /// The percentage of requests that are writes.
    pub writes: u8,
    pub server: NodeId,
    /// The client's zero-based index among `clients`. The two make every written value unique.
    pub place: u8,
    pub clients: u8,
}

/// Returns 64 random bits, keyed by a label and a list of numbers.
type Random<'a> = &'a dyn Fn(&str, &[u64]) -> u64;

impl Load {
    /// The value of a write, given a sequence number from 0.
    pub(super) fn value(&self, sequence: u32) -> u32 {
        sequence * u32::from(self.clients) + u32::from(self.place) + 1
    }

    /// The server that an operation's arguments choose, if it exists.
    pub(super) fn chosen_server(&self, arguments: &[u32]) -> Option<NodeId> {
        let Some(number) = arguments.first() else { return Some(self.server) };
        (self.clients..=self.server.0).nth(number.checked_sub(1)? as usize).map(NodeId)
    }

    /// The key of a request's random values. It omits the node ID, so that every protocol gets the same load.
    fn random_key(&self, number: u32) -> [u64; 2] {
        [self.place.into(), number.into()]
    }
}

impl Planned {
    pub const fn at(time: Span, verb: Verb, server: NodeId) -> Planned {
        Planned { when: When::At(time), verb, server }
    }

    pub const fn after(delay: Span, verb: Verb, server: NodeId) -> Planned {
        Planned { when: When::After(delay), verb, server }
    }
}

impl Plan {
    /// A sandbox's plan: an empty load, to which operations add requests. `server` is the client's own server, or the
    /// last one if operations choose.
    pub(crate) fn on_demand(place: u8, clients: u8, server: NodeId) -> Plan {
        Plan::Load(Load { intervals: 0, interval: Span::seconds(1), writes: 0, server, place, clients })
    }

    pub(super) fn as_on_demand(&self) -> Option<Load> {
        if let Plan::Load(load @ Load { intervals: 0, .. }) = self { Some(*load) } else { None }
    }

    /// The one-based number of the request after `last`, and the delay until it is due. Without `last`, the first
    /// upcoming request.
    pub(super) fn next(&self, last: Option<u32>, now: Span, random: Random) -> Option<(u32, Span)> {
        let until = |time: u64| Span::micros(time.saturating_sub(now.as_micros()));
        match self {
            Plan::Script(script) => {
                let is_upcoming = |planned: &Planned| matches!(planned.when, When::At(time) if time > now);
                let index = last.or_else(|| Some(script.iter().position(is_upcoming)? as u32))?;
                let wait = match script.get(index as usize)?.when {
                    When::At(time) | When::AtIfWriteTimedOut(time) => until(time.as_micros()),
                    When::After(delay) => delay,
                };
                Some((index + 1, wait))
            }
            Plan::Load(load) => {
                let interval = load.interval.as_micros();
                let number = u32::try_from(now.as_micros() / interval + 1).ok()?.max(last.unwrap_or(0) + 1);
                let time = u64::from(number) * interval
                    + one_of(random("request-time", &load.random_key(number)), interval.div_ceil(2));
                (number <= load.intervals).then(|| (number, until(time)))
            }
        }
    }

    /// Whether the request with this number is sent only after a write has timed out.
    pub(super) fn is_conditional(&self, number: u32) -> bool {
        let Plan::Script(script) = self else { return false };
        let planned = number.checked_sub(1).and_then(|index| script.get(index as usize));
        planned.is_some_and(|planned| matches!(planned.when, When::AtIfWriteTimedOut(_)))
    }

    pub(super) fn ends_conditionally(&self) -> bool {
        matches!(self, Plan::Script(script) if self.is_conditional(script.len() as u32))
    }

    /// The operation and target server of the request with this number.
    pub(super) fn request(&self, number: u32, random: Random) -> Option<(Verb, NodeId)> {
        let before = number.checked_sub(1)?;
        match self {
            Plan::Script(script) => script.get(before as usize).map(|planned| (planned.verb, planned.server)),
            Plan::Load(load) => {
                let writes = one_of(random("request-verb", &load.random_key(number)), 100) < load.writes.into();
                let value = load.value(before);
                Some((if writes { Verb::Write(value) } else { Verb::Read }, load.server))
            }
        }
    }
}

//! One key on its way to its owner: that of a request, or one that the reader has typed.

use super::Placed;
use faultline_figure::ShownRun;
use faultline_scenario::run::Scene;
use faultline_sim::show::HashRing;
use faultline_sim::trace::{MessageIndex, StepKind};

/// How far back the latest request is looked for.
const EVENTS_MAX: usize = 64;

#[derive(Clone, PartialEq)]
pub(crate) struct Lookup {
    pub(super) label: String,
    /// On a ring: where it is, and where its walk ends.
    pub(super) walk: Option<[u64; 2]>,
    /// Under hash mod N.
    pub(super) hash: Option<u64>,
    pub(super) owner: u16,
    pub is_typed: bool,
}

impl Lookup {
    pub(super) fn of_key(Placed { keys, placement, .. }: Placed, key: usize) -> Option<Lookup> {
        let owner = (*placement.now.get(key)?)?;
        let walk = keys.positions.get(key).and_then(|from| Some([*from, placement.walk(*from, owner).last()?.until]));
        Some(Lookup {
            label: keys.labels.get(key)?.clone(),
            walk,
            hash: keys.hashes.get(key).copied(),
            owner,
            is_typed: false,
        })
    }

    /// Any text, placed by the run's own algorithm.
    pub fn typed(run: &ShownRun, ring: &HashRing, text: &str) -> Option<Lookup> {
        let hashing = run.scenario.protocol.hashing().filter(|_| !text.is_empty())?;
        let values = &run.scenario.values;
        let keys = (hashing.named)(values, vec![text.to_owned()]);
        let placement = (hashing.place)(values, &HashRing { change: None, ..ring.clone() }, &keys);
        Some(Lookup { is_typed: true, ..Lookup::of_key(Placed { ring, keys: &keys, placement: &placement }, 0)? })
    }

    /// `None` unless the message is a request to the owner that its key has now.
    pub fn of_message(run: &ShownRun, placed: Placed, message: MessageIndex) -> Option<Lookup> {
        let message = run.trace.message(message);
        let lookup = Lookup::of_key(placed, run.scenario.protocol.hashed_key(message)? as usize)?;
        (placed.ring.owners.get(usize::from(lookup.owner))?.node == message.name.to).then_some(lookup)
    }

    /// Of the latest request to a server, unless its key has gone to another since.
    pub(super) fn latest(run: &ShownRun, placed: Placed, scene: &Scene) -> Option<Lookup> {
        let is_request = |message: MessageIndex| {
            let message = run.trace.message(message);
            let is_to_server = placed.ring.owners.iter().any(|owner| owner.node == message.name.to);
            is_to_server && run.scenario.protocol.hashed_key(message).is_some()
        };
        let mut steps = (0..=scene.event).rev().take(EVENTS_MAX).flat_map(|event| run.trace.steps_of(event));
        let latest = steps.find_map(|step| match step.kind {
            StepKind::Send(message) if is_request(message) => Some(message),
            _ => None,
        })?;
        Lookup::of_message(run, placed, latest)
    }
}

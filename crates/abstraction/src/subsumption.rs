//! Skips a state that another one covers.
//!
//! A datagram need not be delivered, and a response need not be used. A state with further datagrams, or with calls that are
//! still awaited, can therefore do all that an otherwise equal state can. Those are its *extras*, and the rest is its *core*.

use crate::design::Reduction;
use crate::local::Input;
use crate::message::{ABANDONED, Calls};
use crate::site::{SiteId, Sites};
use crate::space::State;
use crate::table::{Encoding, Table};
use faultline_check::IdMap;
use faultline_sim::fingerprint::mix;
use smallvec::SmallVec;

/// A state is compared with this many others of its core.
const RIVALS_MAX: usize = 32;
/// That costs about as much as this many memoised transitions.
const COMPARISON_WORK: u64 = 2;

#[derive(Default)]
pub struct Covers {
    /// Off while a path is followed, whose states may have been superseded since.
    pub is_active: bool,
    /// By site.
    splits: Vec<Option<Split>>,
    cores: Table<()>,
    /// For each state that has been generated, the one that covers it. Both are fingerprints.
    known: IdMap<u64, u64>,
    /// By core: states that no other covers, each with the union of its sites' signatures.
    rivals: IdMap<u64, SmallVec<[(u64, u32); 1]>>,
    states: Vec<State>,
}

struct Split {
    core: u32,
    extras: SmallVec<[Extra; 4]>,
    /// One hashed bit for each extra, which refutes most inclusions at once.
    signature: u64,
}

/// A place (the datagrams, a task or a position in the queue), and the ID of a message or the number of a call.
type Extra = (u32, u32);

impl Covers {
    /// Starts a pass.
    pub fn reset(&mut self, sites: &Sites) {
        self.is_active = sites.locals.design.uses(Reduction::Subsumption);
        self.known.clear();
        self.rivals.clear();
        self.states.clear();
    }

    /// Whether a state that was generated later covers this one.
    pub fn is_superseded(&self, state: &State) -> bool {
        let own = state.fingerprint();
        self.is_active && self.known.get(&own).is_some_and(|cover| *cover != own)
    }

    /// The fingerprint of an earlier state that covers this one. Otherwise it is its own, and the search must visit it.
    pub fn representative(&mut self, sites: &mut Sites, state: &State) -> u64 {
        let own = state.fingerprint();
        if let Some(cover) = self.known.get(&own).or(Some(&own).filter(|_| !self.is_active)) {
            return *cover;
        }

        let mut core = *state;
        let mut signature = 0;
        for site in &mut core.sites[..sites.locals.design.roles.len()] {
            let split = self.split(sites, *site);
            *site = split.core;
            signature |= split.signature;
        }
        sites.locals.spend(COMPARISON_WORK);

        let Covers { splits, known, rivals, states, .. } = self;
        let rivals = rivals.entry(core.fingerprint()).or_default();
        let mut larger =
            rivals.iter().filter(|(other, _)| signature & !other == 0).map(|(_, it)| &states[*it as usize]);
        if let Some(cover) = larger.find(|other| covers(splits, other, state)) {
            return *known.entry(own).or_insert(cover.fingerprint());
        }

        rivals.retain(|(other_signature, other)| {
            let other = &states[*other as usize];
            let is_covered = *other_signature & !signature == 0 && covers(splits, state, other);
            known.extend(is_covered.then(|| (other.fingerprint(), own)));
            !is_covered
        });
        rivals.truncate(RIVALS_MAX - 1);
        rivals.insert(0, (signature, states.len() as u32));
        states.push(*state);
        known.insert(own, own);
        own
    }

    /// An estimate.
    pub fn bytes(&self) -> u64 {
        100 * self.splits.len() as u64 + 30 * self.known.len() as u64 + 150 * self.states.len() as u64
    }

    fn split(&mut self, sites: &mut Sites, site: SiteId) -> &Split {
        self.splits.resize_with(sites.table.values().len(), || None);
        self.splits[site as usize].get_or_insert_with(|| Split::of(sites, site, &mut self.cores))
    }
}

fn covers(splits: &[Option<Split>], larger: &State, smaller: &State) -> bool {
    let mut pairs = larger.sites.iter().zip(&smaller.sites).filter(|(one, other)| one != other);
    pairs.all(|(larger, smaller)| match (&splits[*larger as usize], &splits[*smaller as usize]) {
        (Some(larger), Some(smaller)) => {
            larger.core == smaller.core && smaller.extras.iter().all(|extra| larger.extras.contains(extra))
        }
        _ => false,
    })
}

impl Split {
    fn of(Sites { locals, table, .. }: &mut Sites, site: SiteId, cores: &mut Table<()>) -> Split {
        let contents = &table[site].contents;
        let local = &locals.states[contents.local];
        let node = local.node;
        let abandoned = |id: &u32| locals.messages[*id].abandoned;

        let datagrams = contents.datagrams.iter().flat_map(|id| [Some(*id), abandoned(id)]).flatten();
        let served =
            local.process.tasks().iter().map(|task| task.call().map(|it| it.number).filter(|it| *it != ABANDONED));
        let awaited = contents.queued.iter().map(|id| abandoned(id).map(|_| *id));
        let calls = (1..).zip(served.chain(awaited)).filter_map(|(place, call)| Some((place, call?)));
        let extras: SmallVec<[Extra; 4]> = datagrams.map(|id| (0, id)).chain(calls).collect();
        let bit =
            |(place, id): &Extra| 1 << (mix(u64::from(*id) << 32 | u64::from(*place) << 8 | u64::from(node)) % 64);
        let signature = extras.iter().map(bit).fold(0, |bits, bit: u64| bits | bit);

        let queued: SmallVec<[u32; 8]> = contents.queued.iter().map(|id| abandoned(id).unwrap_or(*id)).collect();
        let callers = local.callers & !(1 << node);
        let calls =
            locals.design.nodes().filter(|it| callers >> it & 1 == 1).map(|caller| Calls { caller, numbers: u32::MAX });
        let local = calls.fold(contents.local, |local, calls| locals.react(local, Input::Abandon(calls)).local);

        let encoding = Encoding::of_ids([local, contents.resets.into()].into_iter().chain(queued));
        Split { core: cores.find(&encoding).unwrap_or_else(|| cores.add(encoding, ())), extras, signature }
    }
}

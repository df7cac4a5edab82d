//! The monitors of a distributed lock's properties.

use super::recipe::Recipe;
use super::resource::{Resource, Written};
use super::{Hold, Probe, Woken, clients};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet};

fn name(view: &View, client: NodeId) -> Text {
    let number = client.index() + 1;
    view.name_or(client, say!("Client {number}", "客户端 {number}"))
}

/// Whether this is a running client of a sandbox.
fn is_sandbox<P: Probe>(view: &View, client: NodeId) -> bool {
    P::client(view, client).is_some_and(|client| client.recipe().is_sandbox())
}

pub fn one_holder<P: Probe>() -> Box<dyn Monitor> {
    watching((), |(), view| {
        let stale_holders: Vec<NodeId> =
            clients::<P>(view).into_iter().filter(|client| P::belief(view, *client).is_some()).collect();
        match stale_holders[..] {
            [one, other, ..] => {
                let one = name(view, one);
                let other = name(view, other);
                MonitorOutput::Broken(say!(
                    "{one} and {other} both think they hold the lock",
                    "{one:#}和{other:#}都认为自己持有锁"
                ))
            }
            _ => MonitorOutput::Unchanged,
        }
    })
}

/// The order of grants, and the latest holder whose write the storage accepted.
#[derive(Clone, Default, Serialize)]
struct Grants {
    /// The sequence numbers of each client's recent grants, from 1.
    places: SortedMap<Hold, u32>,
    count: u32,
    /// The grants after the previous step.
    granted: Vec<Hold>,
    newest: Option<(u32, Hold)>,
}

impl Grants {
    /// The number of grants kept per client; older ones have no write in flight, except in a sandbox.
    const KEPT_MAX: usize = 8;

    /// Records the current grants. A hold that is lost and regained gets a new sequence number.
    fn granted(&mut self, granted: Vec<Hold>, keeps_all: &dyn Fn(NodeId) -> bool) {
        let before = std::mem::replace(&mut self.granted, granted);
        for hold in self.granted.iter().filter(|hold| !before.contains(hold)) {
            self.count += 1;
            self.places.insert(*hold, self.count);
            let own = self.places.iter().filter(|(known, _)| known.client == hold.client);
            let (kept, oldest) = own.fold((0, self.count), |(kept, oldest), (_, index)| (kept + 1, oldest.min(*index)));
            if kept > Self::KEPT_MAX && !keeps_all(hold.client) {
                self.places.retain(|_, index| *index != oldest);
            }
        }
    }

    /// Records a write. Returns the later holder that it overwrites, if any.
    fn write(&mut self, hold: Hold) -> Option<Hold> {
        let index = *self.places.get(&hold)?;
        match self.newest {
            Some((newest, later)) if index < newest => Some(later),
            _ => {
                self.newest = Some((index, hold));
                None
            }
        }
    }
}

pub fn no_stale_write<P: Probe>() -> Box<dyn Monitor> {
    watching(Grants::default(), |grants, view| {
        grants.granted(P::granted(view), &|client| is_sandbox::<P>(view, client));
        // A power loss can take a write that was never acknowledged, and what is gone cannot be overwritten.
        if view.step.kind == StepKind::Start
            && let Some((resource, disk)) = view.node::<Resource<P::Recipe>>(view.step.node)
        {
            let [last, ..] = Resource::state(resource, disk).1.writers;
            grants.newest = last.and_then(|hold| Some((*grants.places.get(&hold)?, hold)));
        }
        let written = view.wrote().and_then(|record| record.get::<Written>());
        let Some((written, later)) = written.and_then(|written| Some((written, grants.write(written.hold)?))) else {
            return MonitorOutput::Unchanged;
        };
        let earlier = name(view, written.hold.client);
        let later = name(view, later.client);
        let stored = view
            .node::<Resource<P::Recipe>>(view.step.node)
            .and_then(|(_, disk)| Resource::<P::Recipe>::state(None, disk).0);
        let despite_fencing = match written.token {
            None => Text::NONE,
            Some(token) if stored == Some(token) => {
                say!(": fencing token {token} was issued twice", "：fencing token {token} 被重复发放")
            }
            Some(token) => say!(
                ": its fencing token, {token}, is not lower than the later holder's",
                "：旧 fencing token {token} 并不比新的小"
            ),
        };
        MonitorOutput::Broken(say!(
            "{earlier}, an earlier lock holder, overwrites {later}'s newer data{despite_fencing}",
            "{later:#}写入的新数据，被之前持锁的{earlier:#}覆盖了{despite_fencing:#}"
        ))
    })
}

/// The holder after the previous step, and the expiry of its lease.
#[derive(Clone, Default, Serialize)]
struct Holder {
    held: Option<(Hold, Option<Instant>)>,
}

pub fn owner_releases<P: Probe>() -> Box<dyn Monitor> {
    watching(Holder::default(), |holder, view| {
        let held = P::held(view);
        let now = view.step.at;
        let before = holder.held.take();
        holder.held = held.map(|held| (held.hold, held.left.map(|left| now + left)));
        let Some((hold, until)) = before else { return MonitorOutput::Unchanged };
        let lost = held.is_none_or(|held| held.hold != hold);
        let expired = until.is_some_and(|until| until <= now);
        match P::released_by(view) {
            Some(by) if lost && !expired && by != hold.client && P::is_done(view, by).is_some() => {
                let by = name(view, by);
                let owner = name(view, hold.client);
                MonitorOutput::Broken(say!("{by} released {owner}'s lock", "{by:#}释放了{owner:#}的锁"))
            }
            _ => MonitorOutput::Unchanged,
        }
    })
}

pub fn served<P: Probe>() -> Box<dyn Monitor> {
    watching((), |(), view| {
        match clients::<P>(view).into_iter().find(|client| P::is_done(view, *client) == Some(false)) {
            None => MonitorOutput::Met,
            Some(client) => {
                let client = name(view, client);
                MonitorOutput::Pending(say!(
                    "{client} still has work that needs the lock",
                    "{client:#}仍有需要锁的业务未完成"
                ))
            }
        }
    })
}

pub fn contended<P: Probe>() -> Box<dyn Monitor> {
    watching((), |(), view| {
        let holder = P::held(view).map(|held| held.hold.client);
        let waits =
            || clients::<P>(view).into_iter().any(|client| Some(client) != holder && P::wants(view, client).is_some());
        if holder.is_some() && waits() { MonitorOutput::Met } else { MonitorOutput::Unchanged }
    })
}

/// The waiters in arrival order, and the holder after the previous step.
#[derive(Clone, Default, Serialize)]
struct Waiting {
    order: Vec<NodeId>,
    holder: Option<Hold>,
}

/// Detects a grant to a later arrival: a violation if the lock guarantees FIFO order, else an observation.
pub fn fairness<P: Probe>() -> Box<dyn Monitor> {
    watching(Waiting::default(), |waiting, view| {
        // A waiter whose session has expired still counts: it loses its place to a later arrival.
        let is_waiting = |client: &NodeId| P::wants(view, *client).is_some();
        let wanting: SortedSet<NodeId> = clients::<P>(view).into_iter().filter(is_waiting).collect();

        // An entry from before a client's restart is not its current request.
        let is_leftover = |hold: Hold| P::wants(view, hold.client) != Some(hold);
        let holder = P::held(view).map(|held| held.hold);
        let new = holder.filter(|hold| waiting.holder != Some(*hold) && !is_leftover(*hold)).map(|hold| hold.client);
        waiting.holder = holder;
        let index = |client: NodeId| waiting.order.iter().position(|waits| *waits == client);
        // Only a live waiter can be overtaken.
        let first = waiting.order.iter().position(|waits| wanting.contains(waits) && Some(*waits) != new);
        let overtaking = new.zip(first).filter(|(new, first)| index(*new).is_some_and(|index| *first < index));
        let overtaken = overtaking.map(|(new, first)| (new, waiting.order[first]));
        waiting.order.retain(|waits| wanting.contains(waits));
        let has_arrived = |client: &NodeId| P::has_come(view, *client) && !waiting.order.contains(client);
        let arrived: Vec<NodeId> = wanting.into_iter().filter(has_arrived).collect();
        waiting.order.extend(arrived);
        match overtaken {
            Some((new, first)) if P::PROMISES_ORDER => {
                let new = name(view, new);
                let first = name(view, first);
                MonitorOutput::Broken(say!(
                    "{new} acquires the lock ahead of {first}, which requested it earlier and is still waiting",
                    "{new:#}先于更早排队的{first:#}拿到锁"
                ))
            }
            Some(_) => MonitorOutput::Met,
            None => MonitorOutput::Unchanged,
        }
    })
}

/// The last hold whose client crashed, and whether it still has the lock.
#[derive(Clone, Default, Serialize)]
struct Dead {
    hold: Option<Hold>,
    holds: bool,
}

pub fn freed<P: Probe>() -> Box<dyn Monitor> {
    watching(Dead::default(), |dead, view| {
        // A service that is down reports no holder, but may recover the lock when it restarts.
        if let Some(hold) = P::held(view).map(|held| held.hold) {
            let is_dead = dead.hold == Some(hold) || P::client(view, hold.client).is_none();
            dead.hold = is_dead.then_some(hold);
        }
        // Expiry is lazy, so a run in which no client waits can end before a TTL does.
        let is_wanted = || clients::<P>(view).into_iter().any(|client| P::wants(view, client).is_some());
        let blocks = |hold| P::held(view).is_some_and(|held| held.hold == hold && (held.left.is_none() || is_wanted()));
        let holds = dead.hold.is_some_and(blocks);
        match (std::mem::replace(&mut dead.holds, holds), dead.hold) {
            (false, Some(hold)) if holds => {
                let client = name(view, hold.client);
                MonitorOutput::Pending(say!(
                    "{client} has crashed but still holds the lock",
                    "{client:#}已宕机，却仍持有锁"
                ))
            }
            (true, _) if !holds => MonitorOutput::Met,
            _ => MonitorOutput::Unchanged,
        }
    })
}

/// The holder after the previous step, the last hold that ended, and the waiters woken since.
#[derive(Clone, Default, Serialize)]
struct Waking {
    holder: Option<Hold>,
    ended: Option<Hold>,
    woken: SortedSet<NodeId>,
}

/// Detects a release that wakes several waiters: a violation if the lock rules that out, else an observation.
pub fn herd_effect<P: Probe>() -> Box<dyn Monitor> {
    watching(Waking::default(), |waking, view| {
        let holder = P::held(view).map(|held| held.hold);
        let before = std::mem::replace(&mut waking.holder, holder);
        if before.is_some() && before != holder {
            waking.ended = before;
            waking.woken = SortedSet::new();
        }
        let counts = |woken: &Woken| woken.after.is_none_or(|hold| Some(hold) == waking.ended);
        let Some(woken) = P::woken(view).filter(counts) else { return MonitorOutput::Unchanged };
        let is_new = waking.woken.insert(woken.waiter);
        match waking.woken.len() {
            2.. if is_new && P::PROMISES_ONE_WOKEN => MonitorOutput::Broken(Text::new(
                "Several waiters wake up, but only one can get the lock (herd effect)",
                "多个等待者同时被唤醒，而只有一个能拿到锁（羊群效应）",
            )),
            2.. if is_new => MonitorOutput::Met,
            _ => MonitorOutput::Unchanged,
        }
    })
}

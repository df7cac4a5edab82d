//! The random-walk generator. A timer fires, some nodes receive the resulting requests and respond at once, and so on
//! for a few rounds. Other messages are dropped or delayed. The probabilities differ per walk, because what exposes one
//! bug hides another (Groce et al., *Swarm testing*, 2012).

use super::context::{Context, Draws};
use super::step::{Cause, Extent, Step};
use super::walk::Walk;
use faultline_sim::network::NodeSet;
use faultline_sim::recorder::Silent;
use faultline_sim::sorted::sort_by;
use faultline_sim::trace::{MessageIndex, NodeId};
use faultline_sim::world::Action;

/// The maximum number of rounds per exchange.
const ROUNDS_MAX: u32 = 12;
/// The event limit of a walk, in case nodes never stop sending.
const EVENTS_MAX: u64 = 2_000;
/// The most power losses per walk: each adds faults to the counterexample.
const POWER_LOSSES_MAX: u32 = 2;

/// The probability, in percent, that …
struct Probabilities {
    /// … another node is reached by an exchange;
    reached: u64,
    /// … instead, exactly half of the recipients are reached, or one fewer;
    bare_quorum: u64,
    /// … an undelivered message is delayed rather than dropped;
    late: u64,
    /// … a response is delayed;
    late_response: u64,
    /// … the exchange continues for another round;
    continues: u64,
    /// … and other nodes are reached then;
    retargets: u64,
    /// … a different node initiates than in the previous exchange;
    other_initiator: u64,
    /// … a node loses power before an exchange;
    power_loss: u64,
    /// … or during an fsync;
    power_loss_in_fsync: u64,
    /// … an fsync lasts until the exchange is over.
    slow_disk: u64,
}

struct Walker<'a> {
    walk: Walk,
    context: &'a Context,
    draws: Draws,
    probabilities: Probabilities,
    /// The numbers of the latest step and of the exchange in flight.
    step: u32,
    exchange: u32,
    /// Delayed messages.
    late: Vec<MessageIndex>,
    /// The node that began the latest exchange.
    latest: Option<NodeId>,
    power_losses: u32,
    length_max: u32,
}

/// Extends a walk by a random number of exchanges, stopping early at `length_max` or at a violation.
pub(super) fn walk_on(walk: Walk, context: &Context, mut draws: Draws, length_max: u32) -> Walk {
    let probabilities = Probabilities {
        reached: draws.among("reached", &[40, 50, 60, 80]),
        bare_quorum: draws.among("barely", &[0, 60, 100]),
        late: draws.among("late", &[0, 0, 10, 30]),
        late_response: draws.among("late answer", &[0, 0, 0, 0, 20, 50]),
        continues: draws.among("goes on", &[50, 80, 95]),
        retargets: draws.among("turns", &[30, 100, 100]),
        other_initiator: draws.among("another", &[0, 80]),
        power_loss: draws.among("power loss", &[0, 0, 10, 30]),
        power_loss_in_fsync: draws.among("power loss in an fsync", &[0, 0, 0, 0, 0, 10]),
        slow_disk: draws.among("slow disk", &[0, 0, 0, 25]),
    };

    let exchanges = draws.among("exchanges", &[8, 20, 40, 60]);
    let step = walk.steps.iter().map(|step| step.number).max().unwrap_or(0);
    let late = walk.in_flight().filter(|_| draws.chance("is still to come", 30)).collect();

    let mut walker = Walker {
        walk,
        context,
        draws,
        probabilities,
        step,
        exchange: step,
        late,
        latest: None,
        power_losses: 0,
        length_max,
    };

    walker.end_fsyncs();
    while walker.exchange < step + exchanges && !walker.is_over() {
        walker.exchange += 1;
        walker.take_exchange();
    }
    walker.walk
}

/// The timers that are set.
pub(super) fn timers(walk: &Walk) -> Vec<(&'static str, Cause)> {
    let timer = |action| match action {
        Action::Fire { node, kind, subject } => Some((kind, Cause::Fires { node, kind, subject })),
        _ => None,
    };
    walk.world.enabled().into_iter().filter_map(timer).collect()
}

impl Walker<'_> {
    fn is_over(&self) -> bool {
        self.walk.has_violation() || self.walk.events() > EVENTS_MAX || self.walk.length >= self.length_max
    }

    fn take_exchange(&mut self) {
        self.late.retain(|message| self.walk.world.message_in_flight(*message).is_some());
        if let Some(node) = self.power_loss_target() {
            self.restart(node);
        } else if !self.late.is_empty() && self.draws.chance("arrives late", 25) {
            let message = self.late.swap_remove(self.draws.place("which arrives late", self.late.len()));
            let sent = self.deliver(message);
            self.run_rounds(sent, NodeSet::MAX);
        } else if let Some((node, sent)) = self.begin() {
            self.latest = Some(node);
            let reached = self.reached(&sent);
            self.run_rounds(sent, reached);
        }
        self.end_fsyncs();
    }

    /// The node that loses power now, if any. Before the third exchange there is too little state to lose.
    fn power_loss_target(&mut self) -> Option<NodeId> {
        if self.exchange <= 2 || !self.loses_power("power loss", self.probabilities.power_loss) {
            return None;
        }
        let writers = self
            .context
            .nodes
            .iter()
            .copied()
            .filter(|node| self.walk.world.has_written(*node) && self.is_fallible(*node));
        let writers: Vec<NodeId> = writers.collect();
        let latest = self.latest.filter(|node| writers.contains(node) && self.draws.chance("is the latest", 50));
        latest.or_else(|| (!writers.is_empty()).then(|| self.draws.among("whose power", &writers)))
    }

    /// A node loses power, and may be the next to act.
    fn restart(&mut self, node: NodeId) {
        self.lose_power(node);
        let timer = timers(&self.walk).into_iter().map(|(_, timer)| timer).find(|timer| timer.node() == node);
        let timer = timer.filter(|_| self.draws.chance("acts at once", 50));
        let sent = timer.and_then(|timer| self.take_step(timer)).unwrap_or_default();
        let reached = self.reached(&sent);
        self.run_rounds(sent, reached);
    }

    /// The nodes that these messages reach.
    fn reached(&mut self, sent: &[MessageIndex]) -> NodeSet {
        let names = sent.iter().filter_map(|message| self.walk.world.message_in_flight(*message));
        let mut missed: Vec<NodeId> = names.map(|name| name.to).collect();
        missed.sort_unstable();
        missed.dedup();

        if missed.len() == 1 {
            // Dropping a request to a single node would waste the exchange.
            missed.clear();
        } else if self.draws.chance("is barely enough", self.probabilities.bare_quorum) {
            let is_too_few = self.draws.chance("is too few", 25);
            for _ in usize::from(is_too_few)..missed.len().div_ceil(2) {
                missed.swap_remove(self.draws.place("who is reached", missed.len()));
            }
        } else {
            missed.retain(|_| !self.draws.chance("is reached", self.probabilities.reached));
        }

        missed.into_iter().fold(NodeSet::MAX, |reached, node| reached & !(1 << node.0))
    }

    /// Fires a timer or requests an operation. The kind is chosen before the node, because some kinds exist at many
    /// nodes. Returns the node and the messages that it sends.
    fn begin(&mut self) -> Option<(NodeId, Vec<MessageIndex>)> {
        let mut timers = timers(&self.walk);
        let mut kinds: Vec<&str> = timers.iter().map(|(kind, _)| *kind).collect();
        sort_by(&mut kinds, Ord::cmp);
        kinds.dedup();
        kinds
            .extend(self.context.requests.iter().filter(|request| self.draws.uses(request)).map(|request| request.key));
        let weighted = kinds.into_iter().flat_map(|kind| std::iter::repeat_n(kind, self.draws.weight(kind)));
        let weighted: Vec<&str> = weighted.collect();
        if weighted.is_empty() {
            return None;
        }
        let kind = self.draws.among("kind of beginning", &weighted);

        let causes: Vec<Cause> = match self.context.requests.iter().find(|request| request.key == kind) {
            // Many arguments are invalid in this state, so try three sets.
            Some(request) => {
                [(); 3].into_iter().flat_map(|()| self.draws.request_causes(request, &self.context.nodes)).collect()
            }
            None => {
                timers.retain(|(other, _)| *other == kind);
                let is_other_node = |(_, timer): &(&str, Cause)| Some(timer.node()) != self.latest;
                if timers.iter().any(is_other_node)
                    && self.draws.chance("is another's", self.probabilities.other_initiator)
                {
                    timers.retain(is_other_node);
                }
                vec![timers.swap_remove(self.draws.place("whose timer", timers.len())).1]
            }
        };
        causes.into_iter().find_map(|cause| Some((cause.node(), self.take_step(cause)?)))
    }

    /// Delivers messages among the reached nodes, round by round.
    fn run_rounds(&mut self, mut sent: Vec<MessageIndex>, mut reached: NodeSet) {
        for round in 0..ROUNDS_MAX {
            // A response is always awaited; a further request only sometimes.
            let continues = round < 2 || round % 2 == 1 || self.draws.chance("goes on", self.probabilities.continues);
            // The next request may reach different nodes.
            let are_requests = sent.iter().all(|message| !self.walk.is_response(*message));
            if round > 0 && are_requests && self.draws.chance("turns to others", self.probabilities.retargets) {
                reached = self.reached(&sent);
            }

            let mut responses = Vec::new();
            for message in sent {
                let Some(name) = self.walk.world.message_in_flight(message) else { continue };
                let both: NodeSet = 1 << name.from.0 | 1 << name.to.0;
                if self.walk.is_response(message)
                    && self.draws.chance("answer is late", self.probabilities.late_response)
                {
                    self.late.push(message);
                } else if continues && reached & both == both && !self.draws.chance("is lost", 3) {
                    responses.extend(self.deliver(message));
                } else if self.draws.chance("will be late", self.probabilities.late) {
                    self.late.push(message);
                } else {
                    self.walk.world.lose_now(message, &mut Silent);
                }
                if self.is_over() {
                    return;
                }
            }

            if responses.is_empty() {
                return;
            }
            sent = responses;
        }
    }

    fn deliver(&mut self, message: MessageIndex) -> Vec<MessageIndex> {
        self.walk.arrival(message).and_then(|arrival| self.take_step(arrival)).unwrap_or_default()
    }

    /// Takes a step, possibly with a slow fsync or a power loss. Returns the messages sent.
    fn take_step(&mut self, cause: Cause) -> Option<Vec<MessageIndex>> {
        let node = cause.node();
        let loses_power = self.is_fallible(node)
            && self.loses_power("power loss during an fsync", self.probabilities.power_loss_in_fsync);
        let is_slow = loses_power || self.draws.chance("slow disk", self.probabilities.slow_disk);
        let sent = self.take(cause, if is_slow { Extent::Begun } else { Extent::Durable })?;
        if loses_power && self.walk.world.is_syncing(node) {
            self.lose_power(node);
        }
        Some(sent)
    }

    fn take(&mut self, cause: Cause, extent: Extent) -> Option<Vec<MessageIndex>> {
        self.step += 1;
        self.walk.take(Step { number: self.step, exchange: self.exchange, cause, extent }).map(Vec::from_iter)
    }

    /// Completes slow fsyncs, unless the node loses power first.
    fn end_fsyncs(&mut self) {
        for node in self.context.nodes.iter().copied() {
            if !self.walk.world.is_syncing(node) {
                continue;
            }
            if self.is_fallible(node) && self.loses_power("power loss during a slow fsync", 40) {
                self.lose_power(node);
            } else {
                let sent = self.take(Cause::Syncs(node), Extent::Durable);
                self.late.extend(sent.into_iter().flatten());
            }
        }
    }

    fn is_fallible(&self, node: NodeId) -> bool {
        !self.context.reliable.contains(&node)
    }

    fn loses_power(&mut self, purpose: &str, percent: u64) -> bool {
        self.power_losses < POWER_LOSSES_MAX && self.draws.chance(purpose, percent)
    }

    fn lose_power(&mut self, node: NodeId) {
        self.power_losses += 1;
        let sent = self.take(Cause::LosesPower(node), Extent::Durable);
        self.late.extend(sent.into_iter().flatten());
    }
}

//! Merges events into rows without misstating their order.
//!
//! It starts with one part for each send, delivery and local event, in the run's order. Two parts merge only if everything
//! between them can move out of the way. A part never moves past another that shares a node with it and happens earlier
//! there, so every column reads in its true order, and the rows respect happens-before.
//!
//! A response may share its request's row out of order if it changes little and its receiver does not wait for it. In a
//! program, one that waits only for its fsync, or for the end of a pause in which it changes nothing, is drawn early too.

use super::exchanges::Traffic;
use super::{Ending, Source};
use crate::story::category;
use faultline_sim::fault::Fault;
use faultline_sim::rules::Cut;
use faultline_sim::sorted::sort_by_key;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{EventIndex, Loss, MessageIndex, NodeId, StepKind, StretchKind};
use faultline_text::Text;

/// A message that arrives this many latencies late, or a response that takes this long, has a row of its own.
pub(super) const LATE_LATENCIES: u64 = 50;
/// One row would misstate when a message arrives that is under way for this many latencies.
const SLOW_LATENCIES: u64 = 8;
/// Events on several nodes are simultaneous within this many latencies.
const SIMULTANEOUS_LATENCIES: u64 = 2;
/// This many similar messages to one node share a row even if their values differ.
const CROWD_MIN: usize = 3;

/// Where a message is lost in transit. No node sees that, so it has no order among a node's events.
const NETWORK: NodeId = NodeId(u8::MAX);

/// A point in a node's history.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Moment {
    pub event: EventIndex,
    pub phase: Phase,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Phase {
    /// An expiry, which has no event of its own.
    Before,
    During,
    /// The sends of one handler have no order among themselves.
    Sending,
    After,
}

/// Something that has a row, or shares one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Item {
    Send(MessageIndex),
    /// A delivery or a loss.
    End(MessageIndex, EventIndex),
    /// A fault, a timer or a broken connection.
    Local(EventIndex),
    /// By its index in the story.
    Expiry(usize),
    Verdict(EventIndex),
}

impl Item {
    pub fn message(self) -> Option<MessageIndex> {
        if let Item::Send(message) | Item::End(message, _) = self { Some(message) } else { None }
    }

    /// The same for either end of a message.
    pub fn whole(self) -> Item {
        self.message().map_or(self, Item::Send)
    }
}

/// A future row.
#[derive(Clone)]
pub(super) struct Part {
    pub items: Vec<Item>,
    pub moments: Vec<(NodeId, Moment)>,
    /// Responses that only repeat one of its own, and that their receiver did not wait for. Its label counts them.
    pub unordered: Vec<MessageIndex>,
    /// Both ends of each of its messages count, even if one is in another part.
    first: EventIndex,
    last: EventIndex,
    /// The event at which it begins a partition or crashes a node, and the last at which it loses a message to either.
    cuts: Option<EventIndex>,
    is_cut_at: Option<EventIndex>,
    /// The event at which it heals a partition, and the last at which it delivers a message across one.
    heals: Option<EventIndex>,
    crosses_at: Option<EventIndex>,
}

impl Part {
    fn of(source: Source, item: Item) -> Part {
        let trace = &source.run.trace;
        let (event, phase) = match item {
            Item::Send(message) => (source.determined(message), Phase::Sending),
            Item::End(_, event) | Item::Local(event) => (event, Phase::During),
            Item::Expiry(index) => (source.story.expiries[index].event, Phase::Before),
            Item::Verdict(event) => (event, Phase::After),
        };
        let heals = matches!(item, Item::Local(_) if source.node_of(event).is_none() && source.is_recovery(event));
        let node = match item {
            _ if heals => NETWORK,
            Item::Send(message) => source.message(message).name.from,
            Item::Expiry(index) => source.story.expiries[index].node,
            Item::End(..) if matches!(source.kind(event), StepKind::Lose(_, loss) if loss != Loss::ReceiverDown) => {
                NETWORK
            }
            _ => trace.event(event).node,
        };

        let (first, last) = match item {
            Item::Send(message) | Item::End(message, _) if !is_late(source, message) => {
                (source.sent(message), source.ends(message).next().unwrap_or(event).max(event))
            }
            _ => (event, event),
        };
        let cuts = matches!(item, Item::Local(_)) && (source.partition(event).is_some() || source.is_crash(event));
        let is_cut = matches!(item, Item::End(..))
            && matches!(source.kind(event), StepKind::Lose(_, Loss::Partitioned | Loss::ConnectionBroken));
        let crosses = matches!(item, Item::End(message, _) if !is_cut && crosses_partition(source, message));

        Part {
            items: vec![item],
            moments: vec![(node, Moment { event, phase })],
            unordered: Vec::new(),
            first,
            last,
            cuts: cuts.then_some(event),
            is_cut_at: is_cut.then_some(event),
            heals: heals.then_some(event),
            crosses_at: crosses.then_some(event),
        }
    }

    fn absorb(&mut self, later: Part) {
        self.items.extend(later.items);
        self.moments.extend(later.moments);
        self.first = self.first.min(later.first);
        self.last = self.last.max(later.last);
        self.is_cut_at = self.is_cut_at.max(later.is_cut_at);
        self.crosses_at = self.crosses_at.max(later.crosses_at);
    }

    pub fn is_verdict(&self) -> bool {
        matches!(self.items[0], Item::Verdict(_))
    }

    /// Its earliest moment.
    pub fn start(&self) -> Moment {
        self.moments.iter().map(|(_, moment)| *moment).min().unwrap_or(Moment { event: 0, phase: Phase::Before })
    }

    /// The event of its latest moment.
    pub fn end(&self) -> EventIndex {
        self.moments.iter().map(|(_, moment)| moment.event).max().unwrap_or(0)
    }

    /// Each of its messages once, in the order of their items.
    pub fn messages(&self) -> Vec<MessageIndex> {
        let mut messages = Vec::new();
        for item in &self.items {
            if let Item::Send(message) | Item::End(message, _) = item
                && !messages.contains(message)
            {
                messages.push(*message);
            }
        }
        messages
    }

    /// Whether it shows this event, or the one whose fsync this completes.
    pub fn is_at(&self, source: Source, event: EventIndex) -> bool {
        let trigger = source.trigger_at_node(event);
        self.items.iter().any(|item| match *item {
            Item::End(_, own) | Item::Local(own) => own == trigger || own == event,
            Item::Verdict(own) => own == event,
            Item::Send(_) | Item::Expiry(_) => false,
        })
    }

    /// The same, or what that event sends. A timer that only sends a request has no other row.
    pub fn shows(&self, source: Source, event: EventIndex) -> bool {
        let handler = source.trigger_at_node(event);
        !self.is_verdict() && self.moments.iter().any(|(_, moment)| source.trigger_at_node(moment.event) == handler)
    }

    pub fn is_whole(&self, message: MessageIndex) -> bool {
        self.items.contains(&Item::Send(message))
            && self.items.iter().any(|item| matches!(item, Item::End(own, _) if *own == message))
    }

    fn must_precede(&self, other: &Part) -> bool {
        // The verdict is no event, so it can wait for the rest of an exchange.
        if self.is_verdict() {
            return false;
        }

        self.last < other.first || self.precedes_by_fault(other) || self.sends_to(other) || self.precedes_at_node(other)
    }

    fn precedes_by_fault(&self, other: &Part) -> bool {
        // A partition loses whatever is in flight during it, although the loss is recorded when the message is due.
        let cut_since = self.is_cut_at.map(|_| self.first);
        let pairs = [(self.cuts, other.is_cut_at), (cut_since, other.heals), (self.heals, other.crosses_at)];
        pairs.iter().any(|(own, later)| own.is_some() && own < later)
    }

    /// Whether it sends a message that ends in the other part.
    fn sends_to(&self, other: &Part) -> bool {
        other
            .items
            .iter()
            .any(|item| matches!(item, Item::End(message, _) if self.items.contains(&Item::Send(*message))))
    }

    fn precedes_at_node(&self, other: &Part) -> bool {
        for (node, moment) in &self.moments {
            if *node != NETWORK && other.moments.iter().any(|(theirs, later)| theirs == node && moment < later) {
                return true;
            }
        }
        false
    }
}

/// The parts that have a step number, which is one more than their index.
pub(super) fn numbered(parts: &[Part]) -> Vec<&Part> {
    parts.iter().filter(|part| !part.is_verdict()).collect()
}

/// Whether any partition of the run separates a message's ends.
fn crosses_partition(source: Source, index: MessageIndex) -> bool {
    let name = source.message(index).name;
    source.run.scenario.faults.iter().any(|fault| match fault {
        Fault::Partition { groups, one_way, .. } => Cut::new(groups, *one_way).blocks(name.from, name.to),
        _ => false,
    })
}

/// Whether a message is delayed, slowed, held on its connection or waits for a paused node.
pub(super) fn is_late(source: Source, index: MessageIndex) -> bool {
    let message = source.message(index);
    let faults = &source.run.scenario.faults;
    let is_delayed =
        faults.iter().any(|fault| matches!(fault, Fault::Delay { message: name, .. } if *name == message.name));
    is_delayed || lateness(source, index) > source.latencies(LATE_LATENCIES)
}

/// By how much a message is late, or is by the end of the run.
pub(super) fn lateness(source: Source, index: MessageIndex) -> Span {
    let message = source.message(index);
    let end = source.ends(index).next().map_or(source.run.trace.end(), |end| source.at(end));

    // A slow link postpones the time at which a message is due.
    let is_slowed = source.run.scenario.faults.iter().any(|fault| match *fault {
        Fault::SlowLink { from, to, .. } => from == message.name.from && to == message.name.to,
        _ => false,
    });
    let due = if is_slowed { source.at(source.sent(index)) + source.latencies(1) } else { message.due };
    end.max(due).since(due)
}

/// How long a message is under way, if it ever ends.
fn flight_time(source: Source, message: MessageIndex) -> Option<Span> {
    let end = source.ends(message).next()?;
    Some(source.at(end).since(source.at(source.sent(message))))
}

pub(super) struct Order<'a> {
    source: Source<'a>,
    traffic: &'a Traffic,
    pub parts: Vec<Part>,
}

impl<'a> Order<'a> {
    /// Each message is one part if nothing happens at its nodes while it is in flight, and otherwise one for each end.
    pub fn of(source: Source<'a>, traffic: &'a Traffic, messages: &[MessageIndex], others: &[Item]) -> Order<'a> {
        // That a late message arrives after the violation, or after the author's last row, explains nothing.
        let is_cut_short = source.ending() == Some(Ending::Violated) || source.annotations.has_rows();
        let is_moot = |message, end| {
            is_cut_short && source.is_aftermath(end) && is_late(source, message) && !source.is_narrated(message)
        };

        let mut parts = Vec::new();
        for &message in messages {
            parts.push(Part::of(source, Item::Send(message)));
            for end in source.ends(message) {
                if !is_moot(message, end) {
                    parts.push(Part::of(source, Item::End(message, end)));
                }
            }
        }
        parts.extend(others.iter().map(|item| Part::of(source, *item)));
        sort_by_key(&mut parts, Part::start);
        let mut order = Order { source, traffic, parts };

        // The fastest go first, so that it is the overtaken message that takes two rows.
        let mut prompt: Vec<MessageIndex> = messages.iter().copied().filter(|it| !is_late(source, *it)).collect();
        sort_by_key(&mut prompt, |message| flight_time(source, *message));
        for message in prompt {
            let Some(event) = source.ends(message).next() else { continue };
            let end = Item::End(message, event);
            let is_adjacent = order.find(Item::Send(message)).map(|index| index + 1) == order.find(end);
            if is_adjacent || flight_time(source, message) <= Some(source.latencies(SLOW_LATENCIES)) {
                order.merge(Item::Send(message), end);
            }
        }
        order
    }

    /// Merges the requests of each wave, then their responses into them, and then whatever else is alike.
    pub fn gather(&mut self, messages: &[MessageIndex]) {
        let source = self.source;
        let (responses, requests): (Vec<_>, Vec<_>) = messages.iter().partition(|it| self.traffic.is_response(**it));
        self.merge_alike(&requests);

        for &response in &responses {
            let Some(request) = self.traffic.requests[response as usize] else { continue };
            let Some(arrival) = source.ends(request).next() else { continue };
            let took = source.at(source.sent(response)).since(source.at(arrival));
            let is_whole = self.is_whole(response) && !source.is_lost(response);
            if is_whole && !source.is_apart(response) && took <= source.latencies(LATE_LATENCIES) {
                self.merge(Item::End(request, arrival), Item::Send(response));
            }
        }

        // A server's responses lie between the requests that it handles, until they share their rows.
        self.merge_alike(&requests);

        let apart: Vec<MessageIndex> = responses.into_iter().filter(|it| self.is_without_request(*it)).collect();
        self.merge_alike(&apart);

        let mut locals = self.leaders();
        locals.retain(|item| matches!(item, Item::Local(_) | Item::Expiry(_)));
        self.merge_each(&locals);
        self.join_halves();

        // The verdict waits for the responses to what caused it.
        let Some(verdict) = self.parts.iter().position(Part::is_verdict) else { return };
        for next in verdict + 1..self.parts.len() {
            match self.parts[next].messages().first() {
                Some(message) if apart.contains(message) && !source.is_narrated(*message) => {
                    self.parts.swap(next - 1, next)
                }
                _ => break,
            }
        }
    }

    /// Whether a message's send and an end of it are in one part.
    fn is_whole(&self, message: MessageIndex) -> bool {
        self.parts.iter().any(|part| part.is_whole(message))
    }

    /// Whether the part that sends a response has only responses.
    fn is_without_request(&self, response: MessageIndex) -> bool {
        let Some(index) = self.find(Item::Send(response)) else { return false };
        self.parts[index].messages().iter().all(|it| self.traffic.is_response(*it))
    }

    /// The first item of each part.
    fn leaders(&self) -> Vec<Item> {
        self.parts.iter().map(|part| part.items[0]).collect()
    }

    /// A late message takes one row if no row or fold would come between its ends.
    fn join_halves(&mut self) {
        let source = self.source;
        if !source.narrated.is_empty() {
            return;
        }

        for index in (1..self.parts.len()).rev() {
            if let [Item::Send(sent)] = self.parts[index - 1].items[..]
                && let Item::End(message, end) = self.parts[index].items[0]
                && message == sent
                && (source.annotations.has_rows() || source.sent_in(source.sent(message) + 1..end).is_empty())
                && source.annotations.can_join(&self.parts[index - 1], &self.parts[index])
            {
                let arrival = self.parts.remove(index);
                self.parts[index - 1].absorb(arrival);
            }
        }
    }

    fn merge_alike(&mut self, messages: &[MessageIndex]) {
        let mut leaders = self.leaders();
        leaders.retain(|item| item.message().is_some_and(|it| messages.contains(&it)));
        self.merge_each(&leaders);
    }

    /// Merges the part of each item into that of the nearest earlier one that is alike, if the order allows it.
    fn merge_each(&mut self, items: &[Item]) {
        for (position, later) in items.iter().enumerate() {
            for earlier in items[..position].iter().rev() {
                if self.are_alike(*earlier, *later) && self.merge(*earlier, *later) {
                    break;
                }
            }
        }
    }

    fn are_alike(&self, one: Item, other: Item) -> bool {
        let source = self.source;
        match (one, other) {
            (Item::Send(one), Item::Send(other)) => {
                self.share_label(one, other)
                    && self.is_whole(one) == self.is_whole(other)
                    && is_late(source, one) == is_late(source, other)
            }
            (Item::End(one, end), Item::End(other, other_end)) => {
                let fate = |message, end| (source.is_lost(message), source.ends(message).next() == Some(end));
                self.share_label(one, other) && fate(one, end) == fate(other, other_end)
            }
            (Item::Expiry(one), Item::Expiry(other)) => {
                let [one, other] = [one, other].map(|index| &source.story.expiries[index]);
                one.label == other.label && self.are_simultaneous(one.at, other.at)
            }
            (Item::Local(one), Item::Local(other)) => {
                (source.node_of(one).is_none() || source.node_of(one) != source.node_of(other))
                    && self.are_simultaneous(source.at(one), source.at(other))
                    && self.fixed_label(one).is_some_and(|own| Some(own) == self.fixed_label(other))
            }
            _ => false,
        }
    }

    fn are_simultaneous(&self, earlier: Instant, later: Instant) -> bool {
        later.since(earlier) <= self.source.latencies(SIMULTANEOUS_LATENCIES)
    }

    /// The author's label for a local event, or else its standard name.
    fn fixed_label(&self, event: EventIndex) -> Option<Text> {
        let written = self.source.annotations.labels.at(Item::Local(event));
        written.cloned().or_else(|| self.source.term_of(event))
    }

    /// Whether one label can stand for two messages. Only those of one sender may differ in their fate or their response.
    fn share_label(&self, one: MessageIndex, other: MessageIndex) -> bool {
        let source = self.source;
        let traffic = self.traffic;
        let is_apart = [one, other].iter().any(|message| source.annotations.apart.contains(message));
        if one == other || is_apart || traffic.wave_of[one as usize] != traffic.wave_of[other as usize] {
            return false;
        }
        if source.message(one).name.from == source.message(other).name.from && !traffic.is_response(one) {
            return true;
        }

        // With few senders, whose value comes first is often the point.
        let is_crowd = traffic.wave(one).exchanges.len() >= CROWD_MIN;
        if !is_crowd && source.at(source.sent(one)) != source.at(source.sent(other)) {
            return false;
        }

        let content = |message: MessageIndex| {
            let label = source.label(message);
            let exact_words = if is_crowd { None } else { Some(label.long.en.clone()) };
            (category(0, &label.long.en), exact_words)
        };
        content(one) == content(other)
            && source.is_lost(one) == source.is_lost(other)
            && traffic.response(one).map(content) == traffic.response(other).map(content)
    }

    fn find(&self, item: Item) -> Option<usize> {
        self.parts.iter().position(|part| part.items.contains(&item))
    }

    /// Merges the parts with these items, if the order allows it.
    fn merge(&mut self, one: Item, other: Item) -> bool {
        let Some(one) = self.find(one) else { return false };
        let Some(other) = self.find(other) else { return false };
        if one == other {
            return false;
        }
        let first = one.min(other);
        let last = one.max(other);

        // What must precede the last part moves ahead of the merged one, and the rest stays behind it.
        let mut preceding = vec![last];
        for between in (first + 1..last).rev() {
            if preceding.iter().any(|later| self.parts[between].must_precede(&self.parts[*later])) {
                // It belongs after one of the two and before the other, so they cannot share a row.
                if self.parts[first].must_precede(&self.parts[between]) {
                    return false;
                }
                preceding.push(between);
            }
        }

        // `preceding` descends, so no removal shifts a later one, and inserting each part at `first` restores their
        // order.
        let later = self.parts.remove(last);
        let moved: Vec<Part> = preceding[1..].iter().map(|index| self.parts.remove(*index)).collect();
        self.parts[first].absorb(later);
        for part in moved {
            self.parts.insert(first, part);
        }
        true
    }
}

impl<'a> Source<'a> {
    /// The event that sends a message. For a program's response that waits only for a short fsync, it is the handler,
    /// because no request in between can change it.
    fn determined(self, index: MessageIndex) -> EventIndex {
        let sent = self.sent(index);
        if !self.is_own_program() {
            return sent;
        }
        let Some(request) = self.parent(index) else { return sent };

        let handler = self.trigger_at_node(sent);
        let requested = self.sent(request);
        let is_prompt = self.is_of_call(index, request)
            && self.sent_in(requested..requested + 1).len() == 1
            && !is_late(self, request)
            && self.at(sent).since(self.at(handler)) <= self.latencies(SLOW_LATENCIES)
            && !(handler..sent).any(|event| self.is_fault(event));
        if is_prompt { handler } else { sent }
    }

    pub(crate) fn start_of(self, part: &Part) -> Instant {
        match part.items[0] {
            Item::Expiry(index) => self.story.expiries[index].at,
            Item::Send(message) if self.is_own_program() => self.at(self.sent(message)),
            _ => self.at(part.start().event),
        }
    }

    /// Whether a program is paused just as a message arrives, and assigns nothing when it reads it. That is no different from a
    /// pause just after the message.
    pub(crate) fn is_buffered(self, index: MessageIndex) -> bool {
        if !self.is_own_program() || !self.awaits_resume(index) {
            return false;
        }

        // A prompt response counts from its request.
        let mut begun = self.sent(index);
        if let Some(request) = self.parent(index)
            && self.is_of_call(index, request)
            && !is_late(self, request)
            && self.at(begun).since(self.at(self.sent(request))) <= self.latencies(SLOW_LATENCIES)
        {
            begun = self.sent(request);
        }

        let message = self.message(index);
        let is_paused_meanwhile = self.run.trace.stretches.iter().any(|stretch| {
            stretch.node == message.name.to
                && stretch.what == StretchKind::Paused
                && begun < stretch.from
                && self.at(stretch.from) <= message.due
        });
        is_paused_meanwhile && !self.ends(index).any(|end| self.assigns(end))
    }

    /// The sides of the partition that begins at this event.
    pub fn partition(self, event: EventIndex) -> Option<&'a [Vec<NodeId>]> {
        let StepKind::Inject(index) = self.kind(event) else { return None };
        match self.run.scenario.faults.get(usize::from(index))? {
            Fault::Partition { groups, .. } => Some(groups),
            _ => None,
        }
    }

    /// Whether the fault at this event ends, or undoes another.
    pub fn is_recovery(self, event: EventIndex) -> bool {
        let StepKind::Inject(index) = self.kind(event) else { return true };
        self.run.scenario.faults.get(usize::from(index)).is_some_and(Fault::is_recovery)
    }

    /// Whether a fault begins or ends at this event.
    pub fn is_fault(self, event: EventIndex) -> bool {
        let (StepKind::Inject(index) | StepKind::Heal(index)) = self.kind(event) else { return false };
        let fault = self.run.scenario.faults.get(usize::from(index));
        fault.is_some_and(|fault| fault.message().is_none() && !matches!(fault, Fault::First { .. }))
    }
}

//! Monitors for the messaging properties.

use super::{CLIENT, Probe, Service, display_name};
use crate::components::database::Transaction;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet};
use faultline_sim::trace::MessageIndex;

/// Whether a disk may have changed in this step.
fn may_have_changed_a_disk(view: &View) -> bool {
    matches!(view.step.kind, StepKind::Durable(_) | StepKind::Start | StepKind::Inject(_))
}

pub(crate) fn committed_first<P: Probe>() -> Box<dyn Monitor> {
    watching((), |(), view| {
        if !may_have_changed_a_disk(view) {
            return MonitorOutput::Unchanged;
        }
        let both = P::done(view, Service::Receiver).zip(P::done(view, Service::Sender));
        match both.and_then(|(receiver, sender)| receiver.difference(sender).next()).map(Transaction) {
            None => MonitorOutput::Unchanged,
            Some(transaction) => {
                let stock = display_name::<P>(view, Service::Sender);
                let payments = display_name::<P>(view, Service::Receiver);
                MonitorOutput::Broken(say!(
                    "{payments} charged for order {transaction:#}, which {stock} has not committed",
                    "{stock:#}并未提交订单 {transaction:#}，{payments:#}却已收款"
                ))
            }
        }
    })
}

/// A message's name without its ordinal: sender, receiver, kind and subject.
type Name = (NodeId, NodeId, &'static str, Subject);

/// Messages in flight between services, and orders that no node held at the last event, before its sends.
#[derive(Clone, Default, Serialize)]
struct LossTracker {
    in_flight: SortedMap<Name, u32>,
    suspects: SortedSet<Transaction>,
}

impl LossTracker {
    fn name(view: &View, message: MessageIndex) -> Option<Name> {
        let name = &view.trace.message(message).name;
        let is_between_services = name.from != CLIENT && name.to != CLIENT;
        is_between_services.then_some((name.from, name.to, name.kind, name.subject))
    }

    fn mark_sent(&mut self, name: Name) {
        *self.in_flight.entry(name).or_insert(0) += 1;
    }

    fn mark_ended(&mut self, name: Name) {
        if let Some(count) = self.in_flight.get_mut(&name) {
            *count -= 1;
            if *count == 0 {
                self.in_flight.remove(&name);
            }
        }
    }

    fn is_in_flight(&self, transaction: Transaction) -> bool {
        self.in_flight.keys().any(|(.., subject)| *subject == transaction.subject())
    }

    fn find_lost<P: Probe>(&mut self, view: &View) -> Option<Transaction> {
        let suspects = std::mem::take(&mut self.suspects);
        let lost_before = suspects.into_iter().find(|order| !P::in_hands(view, *order) && !self.is_in_flight(*order));
        if let StepKind::Deliver(message) | StepKind::Lose(message, _) = view.step.kind
            && let Some(name) = Self::name(view, message)
        {
            self.mark_ended(name);
        }
        let (sender, receiver) = P::done(view, Service::Sender).zip(P::done(view, Service::Receiver))?;
        let is_lost = |order: &Transaction| !P::in_hands(view, *order) && !self.is_in_flight(*order);
        let is_unapplied = |order: &Transaction| sender.contains(order.0) && !receiver.contains(order.0);
        // An event about one order can't lose another; a crash loses everything in memory.
        let mut lost = match subject_of(view) {
            Some(subject) => Some(Transaction(subject.0)).filter(is_unapplied).filter(is_lost).into_iter().collect(),
            None if may_lose_state(view) => sender.difference(receiver).map(Transaction).filter(is_lost).collect(),
            None => Vec::new(),
        };
        if P::hands_on(view, view.step.node) && matches!(view.step.kind, StepKind::Deliver(_) | StepKind::Fire(_)) {
            // The handler's sends follow in the next steps.
            self.suspects.extend(lost.drain(..));
        }
        lost_before.or(lost.first().copied())
    }
}

/// The event's subject, if any. Broker timers are keyed by offset, so for them this is another order or none.
fn subject_of(view: &View) -> Option<Subject> {
    let subject = match view.step.kind {
        StepKind::Durable(local) | StepKind::Fire(local) => view.trace.local(local).name.subject,
        StepKind::Deliver(message) | StepKind::Lose(message, _) => view.trace.message(message).name.subject,
        _ => return None,
    };
    (subject != Subject::NONE).then_some(subject)
}

/// Whether the event may have destroyed volatile or durable state.
fn may_lose_state(view: &View) -> bool {
    matches!(view.step.kind, StepKind::Inject(_) | StepKind::Start | StepKind::Disconnected(_))
}

pub(crate) fn in_hands<P: Probe>() -> Box<dyn Monitor> {
    watching(LossTracker::default(), |tracker, view| {
        if let StepKind::Send(message) = view.step.kind
            && let Some(name) = LossTracker::name(view, message)
        {
            tracker.mark_sent(name);
        }
        if !view.step.kind.is_event() {
            return MonitorOutput::Unchanged;
        }
        match tracker.find_lost::<P>(view) {
            None => MonitorOutput::Unchanged,
            Some(transaction) => {
                let stock = display_name::<P>(view, Service::Sender);
                let payments = display_name::<P>(view, Service::Receiver);
                MonitorOutput::Broken(say!(
                    "{stock} committed order {transaction:#}, but the message was lost before {payments} charged for it",
                    "{stock:#}已提交订单 {transaction:#}，{payments:#}还没收款，消息却已丢失"
                ))
            }
        }
    })
}

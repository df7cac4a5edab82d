//! The latest events that are worth a sentence. Heartbeats and other events that change nothing have none.

use crate::ShownRun;
use faultline_protocol::EventContext;
use faultline_protocol::card::{Card, FieldValue};
use faultline_scenario::narration::narrate;
use faultline_sim::time::Instant;
use faultline_sim::trace::{EventIndex, Loss, StepKind};
use faultline_text::Text;

const CAPTIONS_MAX: usize = 6;

#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Caption {
    pub event: EventIndex,
    pub at: Instant,
    pub text: Text,
    weight: Weight,
}

/// Of the events at one instant, the first with the greatest weight has the caption.
#[derive(Clone, Copy, Debug, PartialEq, PartialOrd)]
enum Weight {
    Request,
    Field,
    Status,
    Band,
    Fault,
    /// What a restarted node recovers says more than the restart.
    Recovery,
}

#[derive(Default)]
pub(super) struct Captions {
    /// The oldest first.
    pub latest: Vec<Caption>,
    /// As of the previous event.
    cards: Vec<Card>,
}

impl Captions {
    /// `sends_news` says whether the event sends a message that is not routine.
    pub fn observe(&mut self, run: &ShownRun, context: &EventContext, cards: Vec<Card>, sends_news: bool) {
        let weight = self.weight(context, &cards).or(sends_news.then_some(Weight::Request));
        self.cards = cards;

        let at = context.step().at;
        let rival = self.latest.last().filter(|last| last.at == at).map(|last| last.weight);
        let Some(weight) = weight.filter(|weight| Some(*weight) > rival) else { return };

        // Retries must not push out the event that causes them. Their sentence may end in their period.
        let text = narrate(run, context);
        let is_repeated = |caption: &Caption| text.en.starts_with(&*caption.text.en);
        if weight == Weight::Request && self.latest.iter().any(is_repeated) {
            return;
        }

        self.latest.retain(|caption| caption.at != at && !is_repeated(caption));
        self.latest.push(Caption { event: context.event, at, text, weight });
        if self.latest.len() > CAPTIONS_MAX {
            self.latest.remove(0);
        }
    }

    /// Forgets the cards, because some events will not be observed.
    pub fn skip(&mut self) {
        self.cards.clear();
    }

    fn weight(&self, context: &EventContext, cards: &[Card]) -> Option<Weight> {
        let step = context.step();
        let node = step.node.index();
        let is_changed =
            |differs: fn(&Card, &Card) -> bool| self.cards.iter().zip(cards).any(|(was, is)| differs(was, is));
        match step.kind {
            StepKind::Start => (step.at > Instant::START).then_some(Weight::Recovery),
            StepKind::Inject(_) | StepKind::Heal(_) | StepKind::Lose(_, Loss::Dropped) => Some(Weight::Fault),
            _ if is_changed(|was, is| was.band != is.band || was.alert != is.alert) => Some(Weight::Band),
            _ if context.before[node].status() != context.after[node].status() => Some(Weight::Status),
            _ => is_changed(has_new_value).then_some(Weight::Field),
        }
    }
}

/// A lease's renewal does not count.
fn has_new_value(was: &Card, is: &Card) -> bool {
    let mut values = was.fields.iter().zip(&is.fields).map(|(was, is)| (&was.value, &is.value));
    values.any(|values| !matches!(values, (FieldValue::Lease(_), FieldValue::Lease(_))) && values.0 != values.1)
}

//! The same story under other names for the nodes.

use super::observation::label_of;
use super::{BandSpan, Story, capitalised};
use crate::ShownRun;
use faultline_check::Verdict;
use faultline_protocol::card::{Card, Expiry};
use faultline_scenario::Scenario;
use faultline_sim::trace::{EventIndex, NodeId, StepKind};

impl Story {
    /// Takes every text from `named`, which is this story's run with other names. All else stays, including the indices.
    pub(crate) fn reworded(&self, named: &ShownRun) -> Story {
        let mut story = self.clone();
        if let Some(note) = &mut story.note
            && let Some(Verdict::Violated { why, .. } | Verdict::NotYet { why }) = named.asked().map(|it| &it.verdict)
        {
            // A user's name keeps its case.
            let begins_with_name = named.topology.renamed.iter().any(|(_, name)| why.en.starts_with(&*name.en));
            note.text = if begins_with_name { why.clone() } else { capitalised(why.clone()) };
        }
        if story.is_detailed {
            story.replay(named);
        }
        story
    }

    fn replay(&mut self, named: &ShownRun) {
        let Some(mut driver) = named.replay() else { return };
        let Scenario { protocol, values, .. } = &named.scenario;

        let mut previous: Vec<Card> = Vec::new();
        for event in 0..named.len() {
            named.replay_event(&mut driver, event, |context, world| {
                for effect in context.effects() {
                    if let StepKind::Send(message) = effect.kind
                        && let Some(arrow) = self.arrows.get_mut(message as usize)
                    {
                        arrow.label = label_of(named, context, message);
                    }
                }

                // An expiry is announced by the card of the event before it.
                if self.needs_cards(event) || self.needs_cards(event + 1) {
                    let cards = protocol.cards(context, world, values);
                    self.reword_expiries(event, &previous);
                    self.reword_bands(event, &previous, &cards);
                    previous = cards;
                }
            });
        }
    }

    fn needs_cards(&self, event: EventIndex) -> bool {
        self.bands.binary_search_by_key(&event, |span| span.event).is_ok()
            || self.expiries.binary_search_by_key(&event, |mark| mark.event).is_ok()
    }

    fn reword_expiries(&mut self, event: EventIndex, previous: &[Card]) {
        for mark in self.expiries.iter_mut().filter(|mark| mark.event == event) {
            if let Some(Expiry { label: Some(label), .. }) = expiry_of(previous, mark.node) {
                mark.label = label.clone();
            }
        }
    }

    fn reword_bands(&mut self, event: EventIndex, previous: &[Card], cards: &[Card]) {
        let first = self.bands.partition_point(|span| span.event < event);
        for BandSpan { node, band, last_event, .. } in self.bands[first..].iter_mut().take_while(|it| it.event == event)
        {
            // A band that ends at the event of its start is what an expiry has left.
            let reworded = if *last_event == Some(event) {
                expiry_of(previous, *node).and_then(|expiry| expiry.then.as_ref())
            } else {
                cards.get(node.index()).and_then(|card| card.band.as_ref())
            };
            if let Some(reworded) = reworded {
                *band = reworded.clone();
            }
        }
    }
}

fn expiry_of(cards: &[Card], node: NodeId) -> Option<&Expiry> {
    cards.get(node.index())?.expiry.as_ref()
}

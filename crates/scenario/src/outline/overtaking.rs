//! A delayed or duplicated request of a user's program that takes effect after a newer one.

use super::order::{Item, Part, is_late};
use super::{Source, code, fields};
use faultline_sim::payload::Tone;
use faultline_sim::trace::{EventIndex, MessageIndex};
use faultline_text::{Text, say};

pub(super) struct Overtaking {
    /// The newer request, and its step.
    pub newer: MessageIndex,
    pub step: usize,
    pub damage: Option<Damage>,
}

/// What becomes of a value that the newer request wrote.
pub(super) struct Damage {
    /// "overwrites" or "removes".
    pub verb: Text,
    pub path: String,
}

/// A value that is no dict, and the path to it: `users[ann][email]`.
#[derive(PartialEq)]
struct Leaf {
    path: String,
    value: String,
}

impl Overtaking {
    /// Of the delivery at `end`. The newer request is the latest in `steps` whose write it destroys, or else the latest.
    pub fn of(source: Source, steps: &[&Part], message: MessageIndex, end: EventIndex) -> Option<Overtaking> {
        let is_stale = is_late(source, message) || source.ends(message).next() != Some(end);
        if !is_stale || !source.applies(message, end) {
            return None;
        }

        let receiver = source.message(message).name.to;
        let departure = steps.iter().position(|part| part.items.contains(&Item::Send(message)))?;
        let mut found: Option<Overtaking> = None;

        for (part, step) in steps.iter().zip(1..).skip(departure + 1) {
            for item in &part.items {
                let Item::End(newer, arrival) = *item else { continue };
                let is_newer = source.sent(newer) > source.sent(message) && arrival < end;
                if !is_newer || source.message(newer).name.to != receiver || !source.is_delivered_request(newer) {
                    continue;
                }

                let damage = damage(source, message, end, arrival);
                if damage.is_some() || found.as_ref().is_none_or(|it| it.damage.is_none()) {
                    found = Some(Overtaking { newer, step, damage });
                }
            }
        }
        found
    }

    pub fn sentence(&self, source: Source) -> Text {
        let step = self.step;
        let call = source.call_noun(self.newer);
        let order = say!(
            "It was sent before the {call} of step {step}, but arrives later",
            "它比第 {step} 步的 {call} 先发出，却更晚到达"
        );
        match &self.damage {
            Some(Damage { verb, path }) => say!("{order} and {verb} {path}.", "{}，{} {path}。", order.zh, verb.zh),
            None => say!("{order}.", "{}。", order.zh),
        }
    }
}

impl Source<'_> {
    fn is_delivered_request(self, message: MessageIndex) -> bool {
        self.message(message).payload.tone() == Tone::Request && !self.is_lost(message)
    }

    /// Whether a request changes its receiver's state when it is delivered at `end`.
    pub fn applies(self, message: MessageIndex, end: EventIndex) -> bool {
        self.is_delivered_request(message) && self.assigns(end)
    }
}

/// What the delivery of a message at `end` does to the write at the event `newer`.
fn damage(source: Source, message: MessageIndex, end: EventIndex, newer: EventIndex) -> Option<Damage> {
    let [original, written] = around(source, newer)?;
    let [before, after] = around(source, end)?;
    let label = source.full_label(message).en;

    // An increment or an append builds on the value. Only a state, or one that the message carries, replaces it.
    let is_state = |value: &str| value.chars().all(char::is_alphabetic);
    let is_carried = |value: &str| label.split(['(', ')', ',', '=', '\'', ' ']).any(|word| word == value);
    let mut gone =
        written.into_iter().filter(|it| !original.contains(it) && before.contains(it) && !after.contains(it));
    gone.find_map(|Leaf { path, .. }| {
        let verb = match after.iter().find(|leaf| leaf.path.starts_with(&path)) {
            Some(leaf) if leaf.path == path && (is_state(&leaf.value) || is_carried(&leaf.value)) => {
                Text::new("overwrites", "覆盖了")
            }
            Some(_) => return None,
            None => Text::new("removes", "删除了"),
        };
        Some(Damage { verb, path })
    })
}

/// A node's state just before and after a handler takes effect. `None` if a value is abridged.
fn around(source: Source, event: EventIndex) -> Option<[Vec<Leaf>; 2]> {
    let node = source.run.trace.event(event).node;
    let settled = source.synced(event).unwrap_or(event);

    let states = [settled.checked_sub(1)?, settled].map(|event| {
        let mut leaves = Vec::new();
        for (name, value) in fields::values_at(source, node, event) {
            flatten(name, &value.en, &mut leaves);
        }
        leaves
    });
    states.iter().flatten().all(|leaf| !leaf.value.contains('…')).then_some(states)
}

fn flatten(path: String, value: &str, leaves: &mut Vec<Leaf>) {
    match code::entries(value) {
        Some(entries) => entries.iter().for_each(|(key, value)| flatten(format!("{path}[{key}]"), value, leaves)),
        None => leaves.push(Leaf { path, value: value.to_owned() }),
    }
}

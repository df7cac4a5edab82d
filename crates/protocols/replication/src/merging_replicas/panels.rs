//! The state panel: each replica's value and merge metadata.

use super::replica::Replica;
use super::settings::{Settings, display_name, identity_name};
use super::state::{Counter, Stamped, State};
use super::value::{Item, Name, Object, set_of};
use crate::components::causality::Siblings;
use faultline_protocol::prelude::*;

pub(super) fn panels(view: &View, settings: &Settings) -> Vec<Panel> {
    let initial = State::initial(settings);
    let mailbox = |node| {
        let (replica, disk) = view.node::<Replica>(node)?;
        let state = replica.map(Replica::snapshot).or(disk.snapshot()).map_or(&initial, |snapshot| &snapshot.state);
        Some(Mailbox { node, name: state.value().text(), letters: entries(view, state, settings.object()) })
    };
    let boxes = view.nodes().filter_map(mailbox).collect();
    vec![Panel::Mailboxes(Mailboxes { title: Text::new("Replica states", "各副本的状态"), boxes })]
}

fn entries(view: &View, state: &State, object: Object) -> Vec<QueuedMessage> {
    let marked = |items: &[Item], mark: &str, kind| -> Vec<QueuedMessage> {
        items.iter().map(|item| QueuedMessage { name: mark.to_owned(), state: item.text(), kind }).collect()
    };
    match state {
        State::AddWins(set) => tagged(set, Item::text),
        State::TwoPhase { added, removed } => {
            [marked(added, "+", StatusKind::Holding), marked(removed, "−", StatusKind::Idle)].concat()
        }
        State::Union(items) => marked(items, "+", StatusKind::Holding),
        State::Likes(likes) => counts(view, likes, "+", object).collect(),
        State::Stock { restocked, sold } => {
            counts(view, restocked, "+", object).chain(counts(view, sold, "−", object)).collect()
        }
        State::Names(names) => tagged(names, Name::text),
        State::LastWrite(Stamped { time: None, .. }) => Vec::new(),
        State::LastWrite(held) => {
            vec![QueuedMessage {
                name: stamp(held),
                state: Text::new("timestamp", "时间戳"),
                kind: StatusKind::Holding,
            }]
        }
    }
}

/// Each value with its dots, then the causal context.
fn tagged<V: Copy + Ord>(set: &Siblings<V>, text: fn(V) -> Text) -> Vec<QueuedMessage> {
    let entry = |value| QueuedMessage { name: dots(set, &value), state: text(value), kind: StatusKind::Holding };
    let seen = (!set.context().is_empty()).then(|| QueuedMessage {
        name: set.context().written(identity_name),
        state: Text::new("tags seen", "已观察到的标签"),
        kind: StatusKind::Idle,
    });
    set_of(set.values()).into_iter().map(entry).chain(seen).collect()
}

fn counts(view: &View, counter: &Counter, sign: &str, object: Object) -> impl Iterator<Item = QueuedMessage> {
    counter.0.entries().map(move |entry| {
        let author = display_name(view, object, entry.replica);
        let state = say!("{author}'s count", "{author:#}的计数");
        QueuedMessage { name: format!("{sign}{}", entry.counter), state, kind: StatusKind::Holding }
    })
}

/// The dots under which a set holds this value: `s1:1 s2:1`.
pub(super) fn dots<V: Clone + PartialEq>(set: &Siblings<V>, value: &V) -> String {
    let own = set.versions().iter().filter(|(_, held)| held == value);
    own.map(|(dot, _)| format!("{}:{}", identity_name(dot.replica), dot.counter)).collect::<Vec<_>>().join(" ")
}

/// A write's timestamp, by its writer's clock.
pub(super) fn stamp(held: &Stamped) -> String {
    let micros = held.time.map_or(0, WallTime::as_micros);
    format!("{}{}", if micros < 0 { "−" } else { "" }, Span::micros(micros.unsigned_abs()))
}

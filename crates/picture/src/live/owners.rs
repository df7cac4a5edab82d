//! Finds whose each row is: the order that it is about, the client that it names, or else whoever caused the event that
//! wrote it.

use super::Source;
use crate::contents::{Contents, Detail, Tie, has_lock};
use faultline_figure::ownership::Colour;
use faultline_protocol::card::Icon;
use faultline_sim::show::contents::{Item, Mark};
use faultline_sim::trace::{EventIndex, NodeId};
use faultline_text::Text;

/// How far back a row's origin is looked for: in the run's events, and in those of its node.
const EVENTS_MAX: EventIndex = 2_000;
const OWN_EVENTS_MAX: usize = 64;

/// The origins of the rows in the last shot. Finding one takes several scenes.
#[derive(Default)]
pub(super) struct Origins {
    event: EventIndex,
    known: Vec<Origin>,
    current: Vec<Origin>,
}

#[derive(Clone)]
struct Origin {
    node: NodeId,
    title: Text,
    item: Item,
    colour: Option<Colour>,
    /// If it wrongly names a client: the row that it has replaced, which named another.
    lost: Option<(Item, Colour)>,
}

impl Origins {
    /// Begins a shot. After a seek, an equal row may have another origin.
    pub fn advance(&mut self, event: EventIndex) {
        self.known = std::mem::take(&mut self.current);
        if !(self.event..self.event + OWN_EVENTS_MAX as EventIndex).contains(&event) {
            self.known.clear();
        }
        self.event = event;
    }

    /// Gives a node's rows their owners. Only a store's data and another node's first row have writers.
    pub fn colour(&mut self, source: &Source, node: NodeId, contents: &mut Contents) {
        let icon = source.system.icons[node.index()];
        if icon == Icon::Client || source.load.is_some() {
            return;
        }

        let is_store = matches!(icon, Icon::Database | Icon::Cache | Icon::Queue);
        let naming = if has_lock(source.scene) && icon != Icon::Database { Tie::Holds } else { Tie::Names };
        let mut history = History { source, node, events: Vec::new(), seen: Vec::new() };
        let mut lost = None;
        for (index, (title, entry)) in contents.entries().enumerate() {
            let item = &entry.item;
            let origin =
                (is_store || index == 0 || *title != Text::NONE).then(|| self.origin(&mut history, title, item));
            let writer = source.ownership.of_request(item.subject).or(origin.as_ref().and_then(|it| it.colour));
            entry.owner =
                named(source, item).map(|colour| (colour, naming)).or(writer.map(|colour| (colour, Tie::Wrote)));
            if index == 0 {
                lost = origin.and_then(|origin| origin.lost);
            }
        }

        if let Some((item, colour)) = lost {
            contents.add_lost(item, colour);
        }
    }

    fn origin(&mut self, history: &mut History, title: &Text, item: &Item) -> Origin {
        let known = self.known.iter().find(|it| it.node == history.node && it.title == *title && it.item == *item);
        let origin = known.cloned().unwrap_or_else(|| history.origin(title, item));
        self.current.push(origin.clone());
        origin
    }
}

/// The colour of the client whose name is an item's value.
fn named(source: &Source, item: &Item) -> Option<Colour> {
    let mut competitors = source.ownership.competitors().iter();
    source.ownership.of_node(*competitors.find(|node| source.run.topology.display_name(**node) == item.value)?)
}

/// What one node held after each of its events.
struct History<'a> {
    source: &'a Source<'a>,
    node: NodeId,
    /// The latest first. They are collected when the first row needs them.
    events: Vec<EventIndex>,
    seen: Vec<(usize, Contents)>,
}

impl History<'_> {
    fn origin(&mut self, title: &Text, item: &Item) -> Origin {
        let mut origin = Origin { node: self.node, title: title.clone(), item: item.clone(), colour: None, lost: None };
        let Some(written) = self.written(title, item) else { return origin };
        let writer = self.source.ownership.of_event(self.events[written]);

        // A value that is back to what it was at first, such as a free lock, is nobody's.
        let initial = self.source.system.contents(self.source.first_scene, self.node, Detail::WHOLE);
        if writer.is_some() && (item.mark == Mark::Wrong || !has(&initial, title, item)) {
            origin.colour = writer;
        }

        if item.mark == Mark::Wrong && named(self.source, item).is_some() {
            let replaced = self.at(written + 1).find(title, &item.key).next().cloned();
            let owner = replaced.as_ref().and_then(|replaced| named(self.source, replaced));
            origin.lost = replaced.zip(owner);
        }
        origin
    }

    /// The position of the event that wrote an item. The search takes ever longer steps back, and then halves the last.
    fn written(&mut self, title: &Text, item: &Item) -> Option<usize> {
        self.collect_events();
        let last = self.events.len().checked_sub(1)?;
        if last == 0 || !has(self.at(0), title, item) {
            return None;
        }

        let mut present = 0;
        let mut absent = 1;
        while has(self.at(absent), title, item) {
            if absent == last {
                return None;
            }
            present = absent;
            absent = (2 * absent).min(last);
        }
        while absent - present > 1 {
            let middle = usize::midpoint(present, absent);
            if has(self.at(middle), title, item) {
                present = middle;
            } else {
                absent = middle;
            }
        }
        Some(present)
    }

    fn collect_events(&mut self) {
        let Source { run, scene, .. } = self.source;
        if self.events.is_empty() && !run.is_remote() {
            let recent = (scene.event.saturating_sub(EVENTS_MAX)..=scene.event).rev();
            self.events =
                recent.filter(|event| run.trace.event(*event).node == self.node).take(OWN_EVENTS_MAX).collect();
        }
    }

    fn at(&mut self, position: usize) -> &Contents {
        let index = self.seen.iter().position(|(own, _)| *own == position).unwrap_or(self.seen.len());
        if index == self.seen.len() {
            let scene = self.source.run.scene(self.events[position]);
            self.seen.push((position, self.source.system.contents(&scene, self.node, Detail::WHOLE)));
        }
        &self.seen[index].1
    }
}

/// A value that turns out to be wrong gets a remark after it, such as "≠ 101". It is still the same value.
fn has(contents: &Contents, title: &Text, item: &Item) -> bool {
    contents.find(title, &item.key).any(|own| {
        if own.value == item.value {
            return true;
        }
        let remark = item.value.en.strip_prefix(&*own.value.en);
        item.mark == Mark::Wrong && remark.is_some_and(|remark| remark.starts_with([' ', ',']))
    })
}

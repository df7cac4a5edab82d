//! The views that a program's source declares, as view models.

use crate::description::find;
use crate::node::ProgramNode;
use crate::properties::on_line;
use faultline_lang::{Observed, ViewKind};
use faultline_protocol::card::literal;
use faultline_sim::show::{Backlog, Bucket, Figure, MachineState, TimeWindow, View};
use faultline_sim::trace::NodeId;
use faultline_sim::world::World;
use faultline_specs::program::Table;
use faultline_text::Text;

/// More items or states than a picture has room for.
const LISTED_MAX: usize = 32;

/// `words` translates the titles and the values.
pub fn views(nodes: &[&ProgramNode], world: &World, words: Table<Text>) -> Vec<View> {
    let now = world.now();
    let clock = |node: Option<u8>| node.map_or(now.as_micros() as i64, |it| world.clock(NodeId(it)).wall_micros(now));
    let views = nodes[0].system().views(&|node| nodes[usize::from(node)].latest(), &clock);
    views.iter().map(|view| Arguments { view, words }.view()).collect()
}

struct Arguments<'a> {
    view: &'a faultline_lang::View,
    words: Table<Text>,
}

fn int(value: &Observed) -> Option<i64> {
    if let Observed::Int(number) = value { Some(*number) } else { None }
}

fn items(value: &Observed) -> &[Observed] {
    if let Observed::Items(items) = value { items } else { &[] }
}

fn entries(value: &Observed) -> &[(Observed, Observed)] {
    if let Observed::Entries(entries) = value { &entries[..entries.len().min(LISTED_MAX)] } else { &[] }
}

impl Arguments<'_> {
    fn get(&self, index: usize) -> &Observed {
        self.view.arguments.get(index).unwrap_or(&Observed::None)
    }

    fn text(&self, value: &Observed) -> Option<Text> {
        let Observed::Text(word) = value else { return None };
        Some(find(self.words, word).cloned().unwrap_or_else(|| literal(word)))
    }

    fn view(&self) -> View {
        let faultline_lang::View { kind, field, now, arguments, error, .. } = self.view;
        let number = |index| int(self.get(index));
        let times = |index| items(self.get(index)).iter().filter_map(int).collect();
        let (figure, is_complete) = match kind {
            ViewKind::Bucket => {
                let [tokens, capacity] = [0, 1].map(|index| number(index).unwrap_or(0));
                let bucket = Bucket { tokens, capacity, unit: number(2).unwrap_or(1) };
                (Figure::Bucket(bucket), number(0).and(number(1)).is_some())
            }
            ViewKind::Queue => {
                let all = items(self.get(0));
                let items = all.iter().take(LISTED_MAX).map(|it| self.text(it).unwrap_or(Text::same("None"))).collect();
                let length = number(0).unwrap_or(all.len() as i64);
                (Figure::Queue(Backlog { length, items, limit: number(1) }), true)
            }
            ViewKind::Window => {
                let length = number(1).unwrap_or(0);
                let limit = number(2);
                let start = number(3);
                let admitted = times(0);
                let count = number(0);
                let rejected = times(4);
                (Figure::Window(TimeWindow { now: *now, length, start, limit, admitted, count, rejected }), length > 0)
            }
            ViewKind::States => (Figure::States(self.states()), true),
        };
        let title = arguments.last().and_then(|title| self.text(title));
        View {
            title: title.or_else(|| field.as_ref().map(|(_, name)| literal(name))).unwrap_or(Text::NONE),
            node: field.as_ref().map(|(node, _)| NodeId(*node)),
            problem: error.as_deref().map(on_line).or((!is_complete).then_some(Text::new("No value", "没有值"))),
            figure,
        }
    }

    /// A current state that the declaration has left out comes last.
    fn states(&self) -> Vec<MachineState> {
        let current = self.get(0);
        let declared = entries(self.get(1));
        let notes = entries(self.get(2));
        let index = |wanted: &Observed| declared.iter().position(|(name, _)| name == wanted).map(|index| index as u8);
        let state = |name: &Observed, next: &Observed| MachineState {
            name: self.text(name).unwrap_or(Text::same("None")),
            note: notes.iter().find(|(own, _)| own == name).and_then(|(_, note)| self.text(note)),
            is_current: name == current,
            next: items(next).iter().filter_map(index).collect(),
        };
        let mut states: Vec<_> = declared.iter().map(|(name, next)| state(name, next)).collect();
        states
            .extend((index(current).is_none() && *current != Observed::None).then(|| state(current, &Observed::None)));
        states
    }
}

//! The first row: the constants and the initial values that a program's run rests on.

use crate::outline::labels::joined;
use crate::outline::{Column, Source};
use faultline_explanation::{FieldChange, Place, Recorded};
use faultline_program::ProgramNode;
use faultline_sim::trace::NodeId;
use faultline_text::{Text, say};

/// More would be a table.
const CONSTANTS_MAX: usize = 3;
const INITIAL_MAX: usize = 3;
const STATES_MAX: usize = 2;

impl Source<'_> {
    pub fn premises(self, columns: &[Column]) -> Option<Text> {
        let initial = self.initial_values(columns);
        let all = [self.constants(&initial), self.initial_state(&initial), self.generated_ids()].into_iter().flatten();
        all.reduce(|one, other| say!("{one}. {other}", "{one:#}。{other:#}"))
    }

    /// IDs such as `worker-1` and `worker-2` would read as two workers.
    fn generated_ids(self) -> Option<Text> {
        let activities = (0..=self.last).zip(&self.diagnosis.activities).filter(|(event, _)| self.is_in_slice(*event));
        let mut ids =
            activities.flat_map(|(event, activity)| activity.ids.iter().map(move |id| (self.node_of(event), id)));
        let (node, first) = ids.next()?;
        let (_, second) = ids.find(|(own, _)| *own == node)?;

        if self.plain().name(node?).en.ends_with(|letter: char| letter.is_ascii_digit()) {
            return None;
        }

        let name = self.name(node?);
        Some(say!(
            "{name} generates the unique IDs {first}, {second}, …",
            "{first}、{second} 等是{name:#}生成的唯一 ID"
        ))
    }

    /// "Settings: lease = 30 s", for the numbers and durations that a failure depends on, unless the `initial` state has them.
    fn constants(self, initial: &[Vec<FieldChange>]) -> Option<Text> {
        let words = self.words()?;
        let activities = (0..=self.last).zip(&self.diagnosis.activities).filter(|(event, _)| self.is_in_slice(*event));
        let of_property = &self.diagnosis.reason.as_ref()?.constants;

        let mut all: Vec<Text> = Vec::new();
        for (name, value) in of_property.iter().chain(activities.flat_map(|(_, activity)| activity.constants.iter())) {
            let is_initial = initial.iter().flatten().any(|it| it.after.as_ref() == Some(value));
            if !is_initial
                && let Some(constant) = words.constant(name, value)
                && !all.contains(&constant)
            {
                all.push(constant);
            }
        }
        if !(1..=CONSTANTS_MAX).contains(&all.len()) {
            return None;
        }

        let list = joined(all.into_iter(), ", ");
        Some(say!("Settings: {list}", "参数：{list:#}"))
    }

    /// For each column's nodes, those of the tables that the run touches and of the fields that its verdict names.
    fn initial_values(self, columns: &[Column]) -> Vec<Vec<FieldChange>> {
        let mut all = Vec::new();
        for spec in &self.run.topology.nodes {
            let Some(node) = ProgramNode::of(&*spec.node) else { continue };
            if !columns.iter().any(|column| column.nodes.contains(&NodeId(node.me))) {
                continue;
            }

            let mut values = FieldChange::initial(node);
            values.retain(|value| self.is_worth_stating(value));
            if (1..=INITIAL_MAX).contains(&values.len()) {
                all.push(values);
            }
        }
        all
    }

    /// "Initially, MySQL has stock[pen] = 5".
    fn initial_state(self, initial: &[Vec<FieldChange>]) -> Option<Text> {
        let words = self.words()?;
        let mut states: Vec<(Vec<NodeId>, Text)> = Vec::new();
        for values in initial {
            let node = NodeId(values[0].place.node);
            let state = joined(values.iter().map(|value| words.change(value, false)), ", ");
            match states.iter_mut().find(|(_, own)| *own == state) {
                Some((nodes, _)) => nodes.push(node),
                None => states.push((vec![node], state)),
            }
        }
        if states.is_empty() {
            return None;
        }

        let clauses = states.iter().take(STATES_MAX).map(|(nodes, state)| {
            let names = self.names(nodes);
            let verb = if nodes.len() == 1 { "has" } else { "have" };
            say!("{names} {verb} {state}", "{names:#}上{state:#}")
        });
        let all = joined(clauses, "; ");
        Some(say!("Initially, {all}", "初始状态：{all:#}"))
    }

    /// Zero, an empty collection or a word such as "idle" is where everything starts, unless only a note would name it.
    fn is_worth_stating(self, FieldChange { place, after, .. }: &FieldChange) -> bool {
        let is_set = match after {
            Some(Recorded::Int(number)) => *number != 0,
            Some(Recorded::Text(text)) => !place.keys.is_empty() || !text.chars().all(char::is_alphabetic),
            Some(Recorded::List(items) | Recorded::Set(items)) => !items.is_empty(),
            value => matches!(value, Some(Recorded::Dict(_))),
        };
        if is_set && (self.diagnosis.quotes(&place.field) || self.is_accessed(place)) {
            return true;
        }

        // A number that never changes is in no row's tag.
        let is_untagged =
            matches!(after, Some(Recorded::Int(_))) && self.writes_to(place).all(|event| event > self.last);
        is_untagged && self.diagnosis.deciding_places().any(|own| own == place)
    }

    /// Whether a request to a component reads or writes it before the last row.
    fn is_accessed(self, place: &Place) -> bool {
        self.sent_in(0..self.last).filter_map(|it| self.access(it)).any(|it| it.place.overlaps(place))
    }
}

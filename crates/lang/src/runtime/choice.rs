//! Where Python and the real components leave something unspecified, the caller decides (`faultline_sim::choice`).

use super::exception::Outcome;
use super::heap::Heap;
use super::value::{Kind, Value};
use faultline_database::Guesses;
use faultline_sim::choice::{ChoiceKind, ChoicePoint, Pick};
use faultline_text::id::{ID_RANKS, has_id};
use std::cell::RefCell;

/// The choices of one event.
#[derive(Default)]
pub struct Choices {
    picks: Vec<Pick>,
    pub made: RefCell<Vec<ChoicePoint>>,
    orders: RefCell<Vec<SetOrder>>,
}

/// The order in which a set has been read. Python keeps it until the set changes.
struct SetOrder {
    set: Value,
    elements: Vec<Value>,
    order: Vec<Value>,
}

impl Choices {
    pub fn new(picks: &[Pick]) -> Choices {
        Choices { picks: picks.to_vec(), ..Choices::default() }
    }
}

impl Heap<'_> {
    /// One of these many options. It is 0 unless the caller has picked another, or a proof guesses one.
    pub fn choose(&self, kind: ChoiceKind, options: u64) -> u64 {
        let Some(Choices { picks, made, .. }) = self.choices.as_ref().filter(|_| options > 1) else { return 0 };
        let mut made = made.borrow_mut();
        let mut point = ChoicePoint { kind, options, taken: 0, line: self.line };

        if let Some(guesses) = self.guesses.as_ref().filter(|_| point.is_enumerated()) {
            point.taken = Guesses::below(guesses, options);
        }
        for pick in picks.iter().filter(|pick| pick.kind == kind) {
            let ordinal = made.iter().filter(|earlier| earlier.kind == kind).count() + 1;
            if pick.ordinal as usize == ordinal && (pick.option < options || kind == ChoiceKind::TaskStart) {
                point.taken = pick.option;
            }
        }

        made.push(point);
        point.taken
    }

    /// The items in any order, of which only the first `needed` matter.
    pub fn shuffled<T>(&self, kind: ChoiceKind, mut items: Vec<T>, needed: usize) -> Vec<T> {
        let counts = (1..=items.len() as u64).rev().take(needed);
        let mut option = self.choose(kind, counts.fold(1, u64::saturating_mul));

        // Each digit of the option moves one of the remaining items to the front.
        for position in 0..items.len() {
            let remaining = (items.len() - position) as u64;
            items[position..=position + (option % remaining) as usize].rotate_right(1);
            option /= remaining;
        }
        items
    }

    /// A set's elements as a task meets them. A property, a view and a component get them sorted.
    pub(super) fn set_order(&self, set: Value) -> Vec<Value> {
        let elements = self.contents(set);
        let Some(choices) = self.choices.as_ref().filter(|_| self.runs_own_task) else { return elements.to_vec() };

        let mut orders = choices.orders.borrow_mut();
        if let Some(known) = orders.iter().rfind(|it| it.set == set && it.elements == elements) {
            return known.order.clone();
        }
        let order = self.shuffled(ChoiceKind::SetOrder, elements.to_vec(), usize::MAX);
        orders.push(SetOrder { set, elements: elements.to_vec(), order: order.clone() });
        order
    }

    /// What iterates over a set.
    pub(super) fn set_iterator(&mut self, set: Value) -> Outcome<Value> {
        if self.contents(set).len() < 2 {
            return Ok(set);
        }
        // Nodes have no names while the top level runs.
        if self.names.is_empty() {
            self.line_fixing_set.get_or_insert(self.line);
        }

        let order = self.set_order(set);
        if order == self.contents(set) {
            return Ok(set);
        }
        let order = self.object(Kind::List, order)?;
        self.object(Kind::Shuffled, vec![order, set])
    }

    /// The position of the element that `set.pop()` removes.
    pub(super) fn any_position(&self, set: Value) -> usize {
        let count = if self.runs_own_task { self.contents(set).len() } else { 0 };
        self.choose(ChoiceKind::SetOrder, count as u64) as usize
    }

    /// The first character of a node's ID with this number.
    pub fn id_rank(&self, number: u32) -> char {
        let [lowest, highest] = [*ID_RANKS.start(), *ID_RANKS.end()].map(u32::from);
        let middle = lowest.midpoint(highest);
        let distance = number.min(middle - lowest);
        let rank = [middle, middle - distance, middle + distance][self.choose(ChoiceKind::IdOrder, 3) as usize];
        char::from_u32(rank).unwrap_or(*ID_RANKS.start())
    }

    /// Notes that a result depends on the order of two values, if they are different results of `unique()`.
    pub(super) fn order_ids(&self, one: Value, other: Value) {
        if let (Value::Str(one), Value::Str(other), Some(line)) = (one, other, self.line_ordering_ids)
            && has_id(self.text(one))
            && has_id(self.text(other))
            && self.text(one) != self.text(other)
        {
            line.get_or_init(|| self.line);
        }
    }
}

//! The shape and the size of each node in a plan.

use super::lanes::Plan;
use super::{CLIENT_GAP_PX, CLIENT_NAME_PX, Card, Need, PEER_PX, Problem, Role, Shape, Slot};
use crate::card::CLIENT_RADIUS_PX;
use crate::card::{self, Form};
use faultline_sim::trace::NodeId;

/// The least and the preferred width: of contents in one column and in two, of a client's, and of a queue.
const CONTENTS_PX: [Widths; 2] = [Widths(104.0, 164.0), Widths(250.0, 300.0)];
const CLIENT_CONTENTS_PX: Widths = Widths(92.0, 136.0);
const QUEUE_PX: Widths = Widths(90.0, 150.0);
/// The same for a node that has a queue in front of it.
const SERVER_PX: Widths = Widths(96.0, 124.0);
/// How much a name may be condensed.
const CONDENSED: f64 = 1.15;

/// The least and the preferred.
#[derive(Clone, Copy)]
struct Widths(f64, f64);

impl Widths {
    /// `ease` runs from 0 for the least to 1 for the preferred.
    fn at(self, ease: f64) -> f64 {
        (self.0 + ease * (self.1 - self.0)).floor()
    }

    fn max(self, other: Widths) -> Widths {
        Widths(self.0.max(other.0), self.1.max(other.1))
    }

    fn plus(self, other: Widths) -> Widths {
        Widths(self.0 + other.0, self.1 + other.1)
    }
}

impl Need {
    /// In rows, a client has its text beside it, and that is part of the `width`.
    pub fn shape(&self, detail: usize, width: f64, columns: usize, are_rows: bool) -> Shape {
        let contents_px = self.heights[detail][columns - 1];
        match self.role {
            Role::Card(form) => {
                Shape::Card(Card { form, width, height: form.height(contents_px), columns, queue_px: 0.0 })
            }
            Role::Client => {
                let width = if are_rows { width - 2.0 * CLIENT_RADIUS_PX - CLIENT_GAP_PX } else { width };
                Shape::Client { text: (width, CLIENT_NAME_PX + contents_px), is_beside: are_rows }
            }
            Role::Peer => Shape::Peer,
        }
    }

    fn columns(&self, plan: &Plan) -> usize {
        let [one, two] = self.heights[plan.detail];
        1 + usize::from(plan.is_wide && two < one && self.role != Role::Client)
    }

    fn has_queue_in_front(&self, plan: &Plan) -> bool {
        self.has_queue && plan.is_wide && !plan.are_rows && self.role != Role::Card(Form::Pipe)
    }

    fn widths(&self, plan: &Plan) -> Widths {
        let is_empty = self.heights[plan.detail][0] == 0.0;
        let margin = if self.role == Role::Client { 8.0 } else { card::NAME_MARGIN_PX };
        let name_px = self.name_px.min(CONTENTS_PX[0].1 - margin);
        let name = Widths(name_px / CONDENSED + margin, name_px + margin);

        match self.role {
            Role::Peer => Widths(PEER_PX.0, PEER_PX.0),
            Role::Client => {
                let text = if is_empty { name } else { name.max(CLIENT_CONTENTS_PX) };
                let disc = 2.0 * CLIENT_RADIUS_PX + CLIENT_GAP_PX;
                if plan.are_rows { text.plus(Widths(disc, disc)) } else { text.max(Widths(disc, disc)) }
            }
            Role::Card(_) if is_empty => name.max(Widths(68.0, 100.0)),
            Role::Card(_) if self.has_queue_in_front(plan) => name.max(SERVER_PX).plus(QUEUE_PX),
            Role::Card(Form::Pipe) if self.has_queue => SERVER_PX.plus(Widths(0.0, QUEUE_PX.0)),
            Role::Card(_) => name.max(CONTENTS_PX[self.columns(plan) - 1]),
        }
    }
}

impl Problem<'_> {
    /// Gives each node its shape. Returns how near they come to their preferred widths, from 0 to 1.
    pub(super) fn size(&self, plan: &Plan, room_px: f64, column_gap_px: f64, slots: &mut [Slot]) -> f64 {
        let lanes = plan.lanes();
        let mut columns = Vec::new();
        for lane in &lanes {
            columns.push(self.widths(plan, lane).into_iter().fold(Widths(0.0, 0.0), Widths::max));
        }
        let of_columns = ease(&columns, room_px, column_gap_px);

        let mut least: f64 = 1.0;
        for (lane, column) in lanes.iter().zip(columns) {
            let widths = self.widths(plan, lane);
            let ease = if plan.are_rows { ease(&widths, room_px, self.spacing(plan, lane)) } else { of_columns };
            least = least.min(ease);

            for (node, own) in lane.iter().zip(widths) {
                let need = &self.needs[node.index()];
                let width = if plan.are_rows { own.at(ease) } else { column.at(ease).min(own.1) };
                let mut shape = need.shape(plan.detail, width, need.columns(plan), plan.are_rows);
                if let Shape::Card(card) = &mut shape
                    && need.has_queue_in_front(plan)
                {
                    card.queue_px = QUEUE_PX.at(ease);
                }
                slots[node.index()].shape = shape;
            }
        }
        least
    }

    fn widths(&self, plan: &Plan, lane: &[NodeId]) -> Vec<Widths> {
        lane.iter().map(|node| self.needs[node.index()].widths(plan)).collect()
    }
}

/// How near these widths can come to the preferred ones, side by side.
fn ease(all: &[Widths], room_px: f64, gap_px: f64) -> f64 {
    let Widths(least, preferred) = all.iter().copied().fold(Widths(0.0, 0.0), Widths::plus);
    let spare = room_px - least - gap_px * (all.len() - 1) as f64;
    if preferred > least { (spare / (preferred - least)).clamp(0.0, 1.0) } else { 1.0 }
}

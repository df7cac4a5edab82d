//! The database schema and its conditional writes.

use super::message::{Action, Call, Message, Step};
use super::settings::Guard;
use faultline_components::store::{self, Log, Write, unread};
use faultline_protocol::prelude::*;

pub type Store = store::Server<Message, Row>;

#[derive(Clone, Copy, Debug, Serialize)]
pub enum Row {
    /// An order, as this step left it.
    Order(Step),
    /// The highest generation that has written an order.
    Fence { order: u32, generation: u32 },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Key {
    Order(u32),
    Fence(u32),
}

/// The local transaction of a step.
pub fn writes(guard: Guard, step: Step, generation: u32) -> Vec<Write<Row>> {
    let row = Row::Order(step);
    let number = step.action.number();
    match guard {
        Guard::None => vec![Write::Put(row)],
        Guard::Generation => {
            vec![Write::PutIfBelow(Row::Fence { order: step.order, generation }, generation + 1), Write::Put(row)]
        }
        Guard::Sequence if step.action == Action::Insert => vec![Write::Insert(row)],
        Guard::Sequence => vec![Write::Update(row, number - 1)],
        Guard::Version => vec![Write::PutIfBelow(row, number)],
    }
}

/// Whether a step rejected because of this row arrived before its predecessor. Otherwise it is stale.
pub fn is_early(step: Step, found: Option<Row>) -> bool {
    found.is_none_or(|row| matches!(row, Row::Order(latest) if latest.action < step.action))
}

/// The steps applied since a log position, in order.
pub fn applied<'a>(log: &'a Log<Row>, position: &mut u32) -> impl Iterator<Item = Step> + use<'a> {
    unread(log, position).filter_map(|row| if let Row::Order(step) = row { Some(*step) } else { None })
}

impl store::Row for Row {
    type Key = Key;
    type Call = Call;

    fn key(&self) -> Option<Key> {
        Some(match self {
            Row::Order(step) => Key::Order(step.order),
            Row::Fence { order, .. } => Key::Fence(*order),
        })
    }

    fn version(&self) -> u32 {
        match self {
            Row::Order(step) => step.action.number(),
            Row::Fence { generation, .. } => *generation,
        }
    }

    fn status(log: &Log<Row>) -> NodeStatus {
        if log.0.is_empty() {
            NodeStatus::new("Empty", "空", StatusKind::Idle)
        } else {
            NodeStatus::new("Up", "正常", StatusKind::Idle)
        }
    }
}

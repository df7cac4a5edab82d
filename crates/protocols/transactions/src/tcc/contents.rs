//! What each branch holds: its available and its reserved amount, and its guard's rows.

use super::branch::Branch;
use super::settings::{Guard, Settings};
use crate::components::atomic_commitment::participants;
use crate::components::contents::row;
use crate::components::eventual::cards::ServiceData;
use crate::components::eventual::service_rows::Operation;
use faultline_protocol::prelude::*;
use faultline_sim::show::contents::{Mark, Section};

pub(super) fn of(world: &World, settings: &Settings) -> Panel {
    let mut sections = Vec::new();
    for (node, number) in participants(settings.branches()).zip(1..) {
        let Some((_, table)) = look::<Branch>(&*world.nodes()[node.index()]) else { continue };
        let service = ServiceData { business: settings.business(), number, rows: &table.rows };
        let parts = [(Mark::Value, service.available()), (Mark::Pending, service.reserved())];
        sections.push(Section::fields(node, 2));
        sections.push(Section::bar(node, parts.map(|(mark, amount)| (mark, amount.try_into().unwrap_or(0))).into()));

        let mark = |is_open| if is_open { Mark::Pending } else { Mark::Value };
        match settings.guard {
            Guard::Seata => {
                let is_open = |order| table.has_reserved(order);
                let rows = table.fences().map(|(order, it)| row(order, Text::same(it.word()), mark(is_open(order))));
                sections.push(Section::table(node, Text::new("fence", "事务控制表"), rows.collect()));
            }
            Guard::Dtm => {
                let operation = |operation: Operation| Text::same(operation.word());
                let rows = table.barrier.rows().map(|it| row(it.transaction, operation(it.operation), Mark::Value));
                sections.push(Section::table(node, Text::new("barrier", "屏障表"), rows.collect()));
            }
            Guard::Reservations | Guard::None => {}
        }
    }
    Panel::Contents(sections)
}

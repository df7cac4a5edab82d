//! What a program's built-in components hold: a database's tables, a Redis's keys and a queue's messages.

use crate::node::ProgramNode;
use faultline_lang::{Component, excerpt};
use faultline_protocol::card::literal;
use faultline_sim::show::contents::{Item, Mark, Section};
use faultline_sim::trace::NodeId;
use faultline_text::Text;

/// A card has room for so many tables, and for so many letters in a cell.
const TABLES_MAX: usize = 3;
const CELL_MAX: usize = 12;

pub(crate) fn of(program: &ProgramNode) -> Vec<Section> {
    let Some(component) = program.system().component(program.me) else { return Vec::new() };
    let node = NodeId(program.me);
    let rows = |entries: Vec<[String; 2]>| {
        entries.into_iter().map(|[key, value]| Item::new(literal(key), literal(value), Mark::Value)).collect()
    };
    let cells = |entries: Vec<[String; 2]>, mark| {
        entries.into_iter().map(|[_, body]| Item::new(literal(excerpt(&body, CELL_MAX)), Text::NONE, mark)).collect()
    };

    let section = |(field, entries): (&str, Vec<[String; 2]>)| match (component, field) {
        (Component::Database, table) => Some(Section::table(node, literal(table), rows(entries))),
        (Component::Redis, "data") => Some(Section::table(node, Text::new("keys", "key"), rows(entries))),
        (Component::Queue, "messages") => {
            Some(Section::queue(node, Text::new("messages", "消息"), cells(entries, Mark::Pending)))
        }
        (Component::Queue, "dead_letters") if !entries.is_empty() => {
            Some(Section::queue(node, Text::new("dead letters", "死信队列"), cells(entries, Mark::Wrong)))
        }
        _ => None,
    };
    let fields = program.system().entries(program.me, program.snapshot());
    fields.into_iter().filter_map(section).take(TABLES_MAX).collect()
}

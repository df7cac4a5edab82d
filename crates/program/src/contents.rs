//! What a program's built-in components hold: a database's tables, a Redis's keys and locks, and a queue's messages.

use crate::locks;
use crate::node::ProgramNode;
use faultline_lang::{Component, excerpt};
use faultline_protocol::EventContext;
use faultline_protocol::card::literal;
use faultline_sim::show::Lease;
use faultline_sim::show::contents::{Item, Mark, Section};
use faultline_sim::time::Span;
use faultline_sim::trace::NodeId;
use faultline_sim::world::World;
use faultline_text::Text;

/// A card has room for so many tables, for so many fields, and for so many letters in a cell.
const TABLES_MAX: usize = 3;
const FIELDS_MAX: usize = 3;
const CELL_MAX: usize = 12;

/// Empty without components, where every node has room for its fields.
pub(crate) fn of(nodes: &[&ProgramNode], context: &EventContext, world: &World) -> Vec<Section> {
    let mut sections = Vec::new();
    if nodes.iter().all(|node| node.system().component(node.me).is_none()) {
        return sections;
    }

    for program in nodes {
        let node = NodeId(program.me);
        let Some(component) = program.system().component(program.me) else {
            sections.extend(observed_fields(program));
            continue;
        };

        for (field, entries) in program.system().entries(program.me, program.snapshot()).into_iter().take(TABLES_MAX) {
            let title = title(Some(component), field);
            match (component, field) {
                (Component::Database, _) => sections.push(Section::table(node, title, rows(entries))),
                (Component::Redis, "data") => sections.extend(keys(program, title, entries, context, world)),
                (Component::Queue, "messages") => {
                    sections.push(Section::queue(node, title, cells(entries, Mark::Pending)));
                }
                (Component::Queue, "dead_letters") if !entries.is_empty() => {
                    sections.push(Section::queue(node, title, cells(entries, Mark::Wrong)));
                }
                _ => {}
            }
        }
    }
    sections
}

/// What a card calls a field.
pub(crate) fn title(component: Option<Component>, field: &str) -> Text {
    match (component, field) {
        (Some(Component::Redis), "data") => Text::new("keys", "key"),
        (Some(Component::Queue), "messages") => Text::new("messages", "消息"),
        (Some(Component::Queue), "dead_letters") => Text::new("dead letters", "死信队列"),
        _ => literal(field),
    }
}

/// A node keeps the rows that its properties read, however small the picture is.
fn observed_fields(program: &ProgramNode) -> Option<Section> {
    let fields = program.system().nodes[usize::from(program.me)].fields.iter().filter(|field| field.is_shown);
    let (last, _) = fields.enumerate().filter(|(_, field)| program.instance.observed.contains(&field.name)).last()?;
    Some(Section::fields(NodeId(program.me), FIELDS_MAX.min(last + 1) as u8))
}

fn rows(entries: Vec<[String; 2]>) -> Vec<Item> {
    entries.into_iter().map(|[key, value]| Item::new(literal(key), literal(value), Mark::Value)).collect()
}

fn cells(entries: Vec<[String; 2]>, mark: Mark) -> Vec<Item> {
    entries.into_iter().map(|[_, body]| Item::new(literal(excerpt(&body, CELL_MAX)), Text::NONE, mark)).collect()
}

/// The oldest lock is a padlock with its bar. Any other is a row that names its owner.
fn keys(
    redis: &ProgramNode,
    title: Text,
    entries: Vec<[String; 2]>,
    context: &EventContext,
    world: &World,
) -> Vec<Section> {
    let node = NodeId(redis.me);
    let held = locks::held(redis);
    let Some((lock, expiry)) = held.first() else { return vec![Section::table(node, title, rows(entries))] };

    let mut rows = Vec::new();
    for [key, value] in entries.into_iter().filter(|[key, _]| *key != lock.key) {
        let owner = held.iter().find(|(other, _)| other.key == key).map(|(other, _)| context.display_name(other.owner));
        rows.push(Item::new(literal(key), owner.unwrap_or_else(|| literal(value)), Mark::Value));
    }

    let span = |micros: i64| Span::micros(micros.max(0) as u64);
    let left = span(expiry.saturating_sub(world.clock(node).wall_micros(world.now())));
    let padlock = Item::new(literal(&lock.key), context.display_name(lock.owner), Mark::Held);
    vec![
        Section::record(node, literal(&lock.key), vec![padlock]),
        Section::lease(node, Lease { ends: world.now() + left, length: span(lock.length).max(left) }),
        Section::bounded_table(node, Text::NONE, rows, 1),
    ]
}

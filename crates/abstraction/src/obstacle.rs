//! Why there is no proof, at a line, and what to change.

use crate::design::Reduction;
use crate::local::{Input, LocalId, Locals};
use crate::message::MessageId;
use crate::site::DATAGRAMS_MAX;
use faultline_lang::{Body, Component, Error, Location, Packed, Symbol};
use faultline_program::choices::Uncovered;
use faultline_text::{Text, say};

/// A field that takes this many values in one run is reported as growing.
const VALUES_MIN: usize = 8;
/// How many of each node's latest states are traced back, and how far.
const SAMPLES: usize = 8;
const ANCESTORS_MAX: usize = 200;

#[derive(Clone, Copy)]
pub enum Obstacle {
    /// This line does more with a clock reading than compare it.
    Clock(u16),
    /// The update on this line stores a timestamp in InnoDB, and changes nothing else.
    SkippedUpdate(u16),
    Choice(Uncovered),
    /// The states outgrow the budget.
    Size,
    /// This reduction is not sound for the design.
    Reduction(Reduction),
    /// This event reaches a limit of the interpreter, with these outcomes of its guesses.
    Limit(LocalId, Input, u32),
    /// This message is one too many for its receiver.
    Datagrams(MessageId),
    /// The call on this line can end with too many different sets of responses.
    Responses(u16),
}

pub struct Growth {
    field: Symbol,
    values: usize,
    /// The event that last changed it.
    change: (LocalId, Input),
}

impl Obstacle {
    pub fn explained(self, locals: &Locals) -> Text {
        match self {
            Obstacle::Clock(line) => say!(
                "line {line} depends on the value of a clock. Only compare times, without an index, a sort or a wait on them.",
                "第 {line} 行依赖时钟的读数。请只比较时刻，不要对它建索引、排序或按它等待。"
            ),
            Obstacle::SkippedUpdate(line) => say!(
                "a repeated update on line {line} changes only a timestamp, and MySQL skips an update that changes nothing. Add a condition that excludes the repeat.",
                "第 {line} 行的更新重复执行时只会改变时间戳，而 MySQL 会跳过没有改动的更新。请加上条件，排除重复的更新。"
            ),
            Obstacle::Choice(choice) => choice.explained(),
            Obstacle::Limit(local, input, outcomes) => {
                locals.run(local, input, outcomes).0.error().map_or(Text::NONE, |error| {
                    let Error { at: Location { line, .. }, message, .. } = error;
                    say!(
                        "line {line} can reach a limit of the simulator. {message}",
                        "第 {line} 行可能达到模拟器的上限。{}",
                        message.zh
                    )
                })
            }
            Obstacle::Datagrams(latest) => {
                let system = &locals.design.system;
                let receiver = usize::from(locals.messages[latest].to);
                let name = &system.names[receiver];
                let line = line_of_request(locals, latest).unwrap_or(system.nodes[receiver].at.line);
                say!(
                    "{name} can get over {DATAGRAMS_MAX} different messages (line {line}). Send fewer, or cap the values that they carry.",
                    "{name} 可能收到超过 {DATAGRAMS_MAX} 条不同的消息（第 {line} 行）。请减少消息，或给消息中的值设置上限。"
                )
            }
            Obstacle::Responses(line) => say!(
                "the call on line {line} can end with too many different sets of responses. Use a smaller group.",
                "第 {line} 行的调用可能得到的响应组合太多。请缩小节点组。"
            ),
            Obstacle::Size | Obstacle::Reduction(_) => {
                let field = growth(locals).map(|growth| growth.explained(locals));
                field.or_else(|| growing_local(locals)).unwrap_or_else(|| largest(locals))
            }
        }
    }
}

/// The field with the most values in one run, if it has many.
pub fn growth(locals: &Locals) -> Option<Growth> {
    let states = locals.states.values();
    let mut fastest: Option<Growth> = None;
    // What a queue holds has a bound.
    for node in locals.design.nodes().filter(|node| !locals.design.is(*node, Component::Queue)) {
        let latest = (0..states.len() as LocalId).rev().filter(|id| locals.states[*id].node == node).take(SAMPLES);
        let fields = &locals.design.system.nodes[usize::from(node)].fields;
        let all = latest.flat_map(|id| fields.iter().filter_map(move |field| Growth::up_to(locals, id, field.name)));
        fastest = all.chain(fastest).max_by_key(|growth| growth.values);
    }
    fastest.filter(|growth| growth.values >= VALUES_MIN)
}

impl Growth {
    fn up_to(locals: &Locals, last: LocalId, field: Symbol) -> Option<Growth> {
        let value_in = |id: LocalId| {
            let local = &locals.states[id];
            locals.design.system.packed_fields(local.node, local.snapshot(), &[field])
        };

        let mut values: Vec<Packed> = vec![value_in(last)?];
        let mut change = None;
        let events = std::iter::successors(locals.states[last].origin, |(id, _)| locals.states[*id].origin);
        for (before, input) in events.take(ANCESTORS_MAX) {
            let value = value_in(before)?;
            if !values.contains(&value) {
                values.push(value);
                change = change.or(Some((before, input)).filter(|_| input != Input::Crash));
            }
        }
        Some(Growth { field, values: values.len(), change: change? })
    }

    fn explained(&self, locals: &Locals) -> Text {
        let system = &locals.design.system;
        let (before, input) = self.change;
        let node = usize::from(locals.states[before].node);
        let field = system.module.name(self.field);

        let own = format!("self.{field}");
        let lines = locals.run(before, input, 0).1.lines;
        let assignment = lines.iter().copied().find(|line| system.module.line(*line).trim_start().starts_with(&own));
        let line = assignment.or(line_of(locals, self.change)).unwrap_or(system.nodes[node].at.line);

        if locals.design.is(node as u8, Component::Database) && field == "_sequence" {
            return say!(
                "next_id() on line {line} gives every retry and duplicate a new ID. Let the caller choose the ID.",
                "第 {line} 行的 next_id() 会给每次重试和每个重复请求分配新的 ID。请让调用方指定 ID。"
            );
        }

        let name = format!("{}.{field}", system.names[node]);
        say!(
            "{name} keeps changing on line {line}. If retries or restarts make it grow, cap it or make the update idempotent.",
            "{name} 在第 {line} 行不断变化。如果是重试或重启使它增长，请设置上限，或把更新改为幂等。"
        )
    }
}

/// A line such as `attempt += 1`, if one run keeps passing it without ever repeating its node's state.
fn growing_local(locals: &Locals) -> Option<Text> {
    let module = &locals.design.system.module;
    let last = locals.states.values().last()?;
    let mut lines = Vec::new();
    for (before, input) in std::iter::successors(last.origin, |(id, _)| locals.states[*id].origin).take(ANCESTORS_MAX) {
        lines.extend(locals.run(before, input, 0).1.lines);
    }

    let is_repeated = |line: &&u16| lines.iter().filter(|other| other == line).count() >= VALUES_MIN;
    let (line, name) =
        lines.iter().filter(is_repeated).find_map(|line| Some((line, module.incremented_local(*line)?)))?;
    Some(say!(
        "{name} keeps growing on line {line}. Cap it, as in {name} = min({name} + 1, 6).",
        "{name} 在第 {line} 行不断增长。请设置上限，如 {name} = min({name} + 1, 6)。"
    ))
}

/// The line at which an event resumes the program, or from which a component was called.
pub fn line_of(locals: &Locals, (local, input): (LocalId, Input)) -> Option<u16> {
    locals.run(local, input, 0).1.lines.first().copied().or(match input {
        Input::Deliver(message) => line_of_request(locals, message),
        _ => None,
    })
}

pub fn line_of_request(locals: &Locals, id: MessageId) -> Option<u16> {
    if let Body::Request { line: line @ 1.., .. } = locals.messages[id].message.body { Some(line) } else { None }
}

/// Names the node or the group that multiplies the states most. Only the design's author knows what it can do without.
fn largest(locals: &Locals) -> Text {
    let design = &locals.design;
    let system = &design.system;
    if let Some(queue) = design.nodes().find(|node| design.is(*node, Component::Queue) && design.is_observed(*node)) {
        let name = &system.names[usize::from(queue)];
        return say!(
            "a property reads the queue {name}, so every message that the queue has ever held makes a new state.",
            "有性质读取队列 {name}，因此该队列收到过的每条消息都会产生新的状态。"
        );
    }

    let spec = |node: u8| &system.nodes[usize::from(node)];
    let count = |node: u8| locals.states.values().iter().filter(|local| local.node == node).count() as u64;
    let states = |node: &u8| spec(*node).group.clone().map(count).fold(1, u64::saturating_mul);
    let node = design.nodes().max_by_key(states).unwrap_or(0);

    let line = spec(node).at.line;
    let class = system.class_name(node);
    let nodes = match spec(node).group.len() {
        1 => say!("the {class}", " {class} "),
        size => say!("the {size} {class} nodes", " {size} 个 {class} 节点"),
    };
    say!(
        "there are too many states, mostly of {nodes} on line {line}.",
        "状态太多，主要来自第 {line} 行的{}。",
        nodes.zh.trim_end()
    )
}

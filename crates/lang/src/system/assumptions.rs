//! `assume(…)`: the faults that a program claims to tolerate.

use crate::bytecode::Module;
use crate::limits;
use crate::runtime::arguments::Arguments;
use crate::runtime::exception::Outcome;
use crate::runtime::heap::Heap;
use crate::runtime::value::Value;

const OPTIONS: [&str; 10] = [
    "faults",
    "actions",
    "stops",
    "reliable",
    "max_pause",
    "max_delay",
    "max_downtime",
    "clocks",
    "ordered",
    "duplicates",
];

/// The arguments of `assume`. Durations are in microseconds.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Assumed {
    pub faults: Option<u8>,
    pub actions: Option<u8>,
    pub stops: u8,
    pub reliable: Vec<u8>,
    pub pause_max: Option<u64>,
    pub delay_max: Option<u64>,
    pub downtime_max: Option<u64>,
    pub has_synchronized_clocks: bool,
    /// The nodes that keep one connection to each node that they call, and the components to which every client does.
    pub ordered: Vec<u8>,
    /// Whether the network delivers each message at most once.
    pub excludes_duplicates: bool,
}

impl Assumed {
    pub(super) fn read(module: &Module, heap: &mut Heap, mut arguments: Arguments) -> Outcome<Assumed> {
        let [faults, actions, stops, reliable, pause_max, delay_max, downtime_max, clocks, ordered, duplicates] =
            OPTIONS.map(|name| arguments.take(module, name));
        let options = OPTIONS.join(", ");
        if let Some((keyword, _)) = arguments.keywords.first() {
            let keyword = module.name(*keyword);
            fatal!(
                "assume() has no option “{keyword}”. Expected one of: {options}.",
                "assume() 没有选项“{keyword}”。可用的选项有：{options}。"
            );
        }
        if !arguments.positional.is_empty() {
            fatal!(
                "Name each option, as in assume(faults=1). The options are: {options}.",
                "请用关键字参数，如 assume(faults=1)。可用的选项有：{options}。"
            );
        }

        let given = |value: Value| Some(value).filter(|value| !matches!(value, Value::Unset | Value::None));
        let mut nodes = |value: Value, option: &str| {
            let mut nodes = Vec::new();
            given(value).map_or(Ok(()), |value| add_nodes(heap, value, option, 0, &mut nodes)).map(|()| nodes)
        };
        let reliable = nodes(reliable, "reliable")?;
        let ordered = nodes(ordered, "ordered")?;

        Ok(Assumed {
            faults: given(faults).map(|value| count(heap, value, "faults")).transpose()?,
            actions: given(actions).map(|value| count(heap, value, "actions")).transpose()?,
            stops: given(stops).map_or(Ok(0), |value| count(heap, value, "stops"))?,
            reliable,
            ordered,
            excludes_duplicates: match given(duplicates) {
                None => false,
                Some(Value::Bool(allowed)) => !allowed,
                Some(_) => fatal!(
                    "“duplicates” is True or False, as in assume(duplicates=False).",
                    "duplicates 只能是 True 或 False，如 assume(duplicates=False)。"
                ),
            },
            pause_max: given(pause_max).map(|value| heap.delay(value)).transpose()?,
            delay_max: given(delay_max).map(|value| heap.delay(value)).transpose()?,
            downtime_max: given(downtime_max).map(|value| heap.delay(value)).transpose()?,
            has_synchronized_clocks: given(clocks).map_or(Ok(false), |value| is_synchronized(heap, value))?,
        })
    }
}

fn count(heap: &Heap, value: Value, name: &str) -> Outcome<u8> {
    let most = limits::FAULTS;
    match u8::try_from(heap.int(value)?) {
        Ok(count) if count <= most => Ok(count),
        _ => fatal!("“{name}” must be from 0 to {most}.", "{name} 必须在 0 到 {most} 之间。"),
    }
}

/// A node, a group, or a list of those.
fn add_nodes(heap: &mut Heap, value: Value, option: &str, depth: u8, nodes: &mut Vec<u8>) -> Outcome<()> {
    match value {
        Value::Node(node) => nodes.extend((!nodes.contains(&node)).then_some(node)),
        Value::Object(_) if depth < 2 => {
            heap.collect_unordered(value)?
                .into_iter()
                .try_for_each(|item| add_nodes(heap, item, option, depth + 1, nodes))?;
        }
        _ => fatal!(
            "“{option}” lists nodes, as in {option}=[client, bank]. Write their variables, without quotes.",
            "{option} 应列出节点，如 {option}=[client, bank]。请直接写变量名，不要加引号。"
        ),
    }
    Ok(())
}

fn is_synchronized(heap: &Heap, value: Value) -> Outcome<bool> {
    match &*heap.owned(value)? {
        "synchronized" | "synchronised" => Ok(true),
        "unreliable" => Ok(false),
        _ => fatal!(
            "“clocks” is \"synchronized\" or \"unreliable\".",
            "clocks 只能是 \"synchronized\" 或 \"unreliable\"。"
        ),
    }
}

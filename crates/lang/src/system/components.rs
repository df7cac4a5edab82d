//! The options of `Redis` and `Queue`, which take effect once all nodes exist.

use super::{NodeSpec, Snapshot, System};
use crate::bytecode::Module;
use crate::error::Result;
use crate::library::Component;
use crate::limits;
use crate::runtime::exception::Outcome;
use crate::runtime::heap::Heap;
use crate::runtime::pack::{Destination, Packed};
use crate::runtime::value::{Kind, Slice, Value};

/// The positions of the fields in `redis.py` and `queue.py`.
pub const DATA: usize = 0;
const ROLE: usize = 1;
const PERSIST: usize = 2;
const REPLICA_OF: usize = 3;
const PEER: usize = 4;
const EXPIRES: usize = 5;
const APPENDFSYNC: usize = 7;
const TO: usize = 1;
const REDELIVER: usize = 2;
const DEAD_LETTERS: usize = 5;
const MAX_RETRIES: usize = 6;
const DEAD_LETTER_QUEUE: usize = 7;

pub fn connect(module: &Module, heap: &Heap, nodes: &mut [NodeSpec], values: &mut [Vec<Value>]) -> Result<()> {
    for node in 0..nodes.len() {
        match nodes[node].component {
            Some(Component::Redis) => redis(module, heap, nodes, values, node)?,
            Some(Component::Queue) => queue(module, heap, nodes, &values[node], node)?,
            _ => {}
        }
    }
    Ok(())
}

fn redis(module: &Module, heap: &Heap, nodes: &mut [NodeSpec], values: &mut [Vec<Value>], node: usize) -> Result<()> {
    let spec = &mut nodes[node];
    let at = spec.at;
    if heap.kind(values[node][DATA]) != Some(Kind::Dict) {
        fail!(at, "“data” must be a dict from keys to values.", "data 必须是从键到值的字典。");
    }

    for field in [DATA, EXPIRES] {
        spec.fields[field].is_durable = heap.truth(values[node][PERSIST]);
    }
    let policy = if let Value::Str(policy) = values[node][APPENDFSYNC] { heap.text(policy) } else { "" };
    if !matches!(policy, "everysec" | "always") {
        fail!(
            at,
            "“appendfsync” is \"everysec\" or \"always\". Other policies are not modelled.",
            "appendfsync 只能是 \"everysec\" 或 \"always\"，其他策略未建模。"
        );
    }
    spec.syncs_in_background = spec.fields[DATA].is_durable && policy == "everysec";
    for field in [ROLE, PERSIST, APPENDFSYNC, REPLICA_OF, EXPIRES] {
        spec.fields[field].is_shown = false;
    }

    let is_free = |primary: usize| {
        nodes[primary].component == Some(Component::Redis)
            && [REPLICA_OF, PEER].map(|field| values[primary][field]) == [Value::None; 2]
    };
    let primary = match values[node][REPLICA_OF] {
        Value::None => {
            nodes[node].actions.clear();
            return Ok(());
        }
        Value::Node(primary) if usize::from(primary) < node && is_free(primary.into()) => usize::from(primary),
        _ => fail!(
            at,
            "“replica_of” must be an earlier Redis that has no other replica.",
            "replica_of 必须是之前创建的、还没有从库的 Redis。"
        ),
    };

    // The heap is read-only here, so the role's name is taken from the constants of `redis.py`.
    let start = module.strings.text.find("replica").unwrap_or(0) as u32;
    values[node][ROLE] = Value::Str(Slice { start, length: "replica".len() as u32 });
    values[node][DATA] = values[primary][DATA];

    for (one, other) in [(node, primary), (primary, node)] {
        values[one][PEER] = Value::Node(other as u8);
        // Sentinel rewrites the configuration file, so a role outlasts a restart.
        nodes[one].fields[ROLE].is_durable = true;
        nodes[one].fields[ROLE].is_shown = true;
    }
    Ok(())
}

impl System {
    /// If the node is a Redis: removes the keys that have a TTL from these fields of it.
    pub(crate) fn expire_all(&self, heap: &mut Heap, node: u8, fields: &mut [Value]) -> Outcome<()> {
        if self.component(node) != Some(Component::Redis) {
            return Ok(());
        }

        for key in heap.collect(fields[EXPIRES])? {
            heap.remove_index(fields[DATA], key)?;
        }
        fields[EXPIRES] = heap.object(Kind::Dict, Vec::new())?;
        Ok(())
    }

    /// A Redis's keys that have a TTL, each with the reading of its clock at which it expires.
    pub fn expiries(&self, node: u8, snapshot: Snapshot) -> Vec<(String, i64)> {
        let mut heap = self.heap(0);
        let fields = self.unpack_fields(&mut heap, node, snapshot);
        let mut all = Vec::new();
        for [key, at] in heap.contents(fields[EXPIRES]).as_chunks().0 {
            if let Value::Time(micros) = at {
                all.push((heap.shown(*key), *micros));
            }
        }
        all
    }

    /// The durable fields of a persistent Redis that has lost its writes after `kept`. Its role is in the configuration file,
    /// which is synced at once.
    pub fn with_latest_role(&self, node: u8, kept: &Packed, latest: &Packed) -> Packed {
        if !self.nodes[usize::from(node)].fields[ROLE].is_durable {
            return kept.clone();
        }

        // Only the keys come before it, so it has the same position among the durable fields.
        let mut heap = self.heap(limits::STEPS);
        let mut fields = heap.unpack(kept);
        fields[ROLE] = heap.unpack(latest)[ROLE];
        heap.pack(&fields, Destination::Storage).unwrap_or_else(|_| kept.clone())
    }
}

fn queue(module: &Module, heap: &Heap, nodes: &mut [NodeSpec], values: &[Value], node: usize) -> Result<()> {
    let can_consume = |consumer: &Value| {
        let Value::Node(consumer) = consumer else { return false };
        let method =
            module.symbol("consume").and_then(|name| module.classes[nodes[usize::from(*consumer)].class].method(name));
        method.is_some_and(|method| module.functions[usize::from(method)].parameters.len() == 2)
    };
    let consumers =
        heap.items(values[TO]).filter(|(kind, _)| kind.is_sequence()).map_or(&values[TO..=TO], |(_, items)| items);
    let at = nodes[node].at;
    if consumers.is_empty() || !consumers.iter().all(can_consume) {
        fail!(
            at,
            "Write Queue(to=workers), with a node or a group that has a method consume(self, message).",
            "请写成 Queue(to=workers)，其中的节点要有方法 consume(self, message)。"
        );
    }

    heap.delay(values[REDELIVER]).map_err(|exception| heap.uncaught(exception, at))?;
    let is_queue =
        |other: u8| usize::from(other) != node && nodes[usize::from(other)].component == Some(Component::Queue);
    match [MAX_RETRIES, DEAD_LETTER_QUEUE].map(|field| values[field]) {
        [Value::None | Value::Int(0..), Value::None] => {}
        [Value::Int(0..), Value::Node(other)] if is_queue(other) => {}
        _ => fail!(
            at,
            "“max_retries” is a number from 0 on. “dead_letter_queue” is another Queue, and needs max_retries.",
            "max_retries 必须是非负整数；dead_letter_queue 必须是另一个 Queue，并且要同时设置 max_retries。"
        ),
    }

    let fields = &mut nodes[node].fields;
    for field in [TO, REDELIVER, MAX_RETRIES, DEAD_LETTER_QUEUE] {
        fields[field].is_shown = false;
    }
    fields[DEAD_LETTERS].is_shown = values[MAX_RETRIES] != Value::None;
    Ok(())
}

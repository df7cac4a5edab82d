//! Redis's `MULTI`, as redis-py's pipeline: the client queues commands, and sends them as one call of `multi`.

use super::turn::Turn;
use super::{Body, Message};
use crate::bytecode::Symbol;
use crate::library::Component;
use crate::limits;
use crate::runtime::arguments::Arguments;
use crate::runtime::exception::Outcome;
use crate::runtime::heap::Heap;
use crate::runtime::pack::Destination;
use crate::runtime::value::{Kind, Value};
use crate::system::System;
use faultline_text::Text;

const MULTI: &str = "multi";

/// Whether a pipeline has this method besides Redis's own.
pub fn is_method(name: &str) -> bool {
    matches!(name, "execute" | "exec" | "watch")
}

impl Turn<'_> {
    /// An empty pipeline, if that is what a call asks for.
    pub(super) fn new_pipeline(
        &self,
        heap: &mut Heap,
        receiver: Value,
        method: Symbol,
        arguments: &mut Arguments,
    ) -> Outcome<Option<Value>> {
        let module = &self.system.module;
        let is_redis = matches!(receiver, Value::Node(node) if self.system.component(node) == Some(Component::Redis));
        if !is_redis || !matches!(module.name(method), "pipeline" | MULTI) {
            return Ok(None);
        }

        let is_atomic = arguments.positional.first().copied().unwrap_or(arguments.take(module, "transaction"));
        if !matches!(is_atomic, Value::Unset | Value::Bool(true)) {
            return Err(heap.unmodelled(Text::new(
                "A pipeline is modelled only as MULTI. Write pipeline() without arguments, or send the commands one by one.",
                "pipeline 只按 MULTI 建模。请写成不带参数的 pipeline()，或逐条发送命令。",
            )));
        }
        heap.object(Kind::Pipeline, vec![receiver]).map(Some)
    }

    /// Queues a command and returns the pipeline, or executes the queued ones.
    pub(super) fn call_pipeline(
        &mut self,
        heap: &mut Heap,
        pipeline: Value,
        method: Symbol,
        mut arguments: Arguments,
        line: u16,
    ) -> Outcome<Option<Value>> {
        let module = &*self.system.module;
        let (&[Value::Node(redis), ..], Some(multi)) = (heap.contents(pipeline), module.symbol(MULTI)) else {
            return Ok(Some(Value::None));
        };

        match module.name(method) {
            "execute" | "exec" => {
                let commands = heap.items_mut(pipeline)?.split_off(1);
                arguments.positional.insert(0, heap.object(Kind::List, commands)?);
                return self.request(heap, Value::Node(redis), multi, arguments, line);
            }
            "watch" => return Err(heap.unmodelled(Text::new(
                "WATCH is not modelled. Use delete_if or expire_if, or write the script as a method of a node of your own.",
                "WATCH 未建模。请使用 delete_if 或 expire_if，或把脚本写成自定义节点的方法。",
            ))),
            MULTI | "pipeline" => {}
            name => {
                // The command keeps its arguments as they are now.
                let values = self.bind(heap, redis, method, &arguments, line)?;
                let values = heap.pack(&values, Destination::Message)?;
                let values = heap.unpack(&values);
                let command = [heap.string(name)?].into_iter().chain(values).collect();
                let command = heap.object(Kind::Tuple, command)?;
                heap.items_mut(pipeline)?.push(command);
            }
        }
        Ok(Some(pipeline))
    }
}

impl System {
    /// Whether a request to a Redis reads what is left of a TTL.
    pub fn reads_ttl(&self, message: &Message, to: u8) -> bool {
        let is_ttl = |name: &str| matches!(name, "pttl" | "ttl");
        is_ttl(self.module.name(message.method))
            || self.commands(message, to).iter().flatten().any(|(name, _)| is_ttl(name))
    }

    /// The name and the shown arguments of each command, if a request is a Redis's `MULTI`.
    pub(super) fn commands(&self, message: &Message, to: u8) -> Option<Vec<(String, String)>> {
        let Body::Request { arguments, .. } = &message.body else { return None };
        if self.module.name(message.method) != MULTI || self.component(to) != Some(Component::Redis) {
            return None;
        }

        let mut heap = self.heap(limits::STEPS);
        let commands = *heap.unpack(arguments).first()?;
        let shown = |command: &Value| {
            let (name, values) = heap.contents(*command).split_first()?;
            let given: Vec<String> =
                values.iter().filter(|it| **it != Value::Unset).map(|it| heap.shown(*it)).collect();
            Some((heap.shown(*name), given.join(", ")))
        };
        heap.contents(commands).iter().map(shown).collect()
    }
}

//! Calls between nodes: requests, responses and quorums.

use super::database::{self, Input};
use super::turn::{Turn, between_tasks};
use super::{Body, Call, Message, Quorum, Task, TimerKind, Wait};
use crate::bytecode::Symbol;
use crate::database::unmodelled;
use crate::error::{Location, Result};
use crate::library::{Component, default_timeout, redis};
use crate::limits;
use crate::runtime::arguments::{AUTONOMOUS, Arguments, Values};
use crate::runtime::exception::{Exception, ExceptionKind, Outcome};
use crate::runtime::heap::Heap;
use crate::runtime::machine::Machine;
use crate::runtime::pack::{Destination, Packed};
use crate::runtime::value::{Kind, Value};
use faultline_sim::choice::ChoiceKind;

/// The nodes in a set of bits, in ascending order.
fn members(nodes: u16) -> impl Iterator<Item = u8> {
    (0..limits::NODES as u8).filter(move |node| nodes >> node & 1 == 1)
}

fn only(heap: &mut Heap, packed: &Packed) -> Value {
    heap.unpack(packed).first().copied().unwrap_or(Value::None)
}

impl Turn<'_> {
    pub(super) fn send(&mut self, heap: &Heap, to: u8, message: Message) -> Outcome<()> {
        heap.spend(limits::MESSAGE_STEPS)?;
        if to == self.process.me {
            self.loopback.push_back(message)
        } else {
            self.report.sends.push((to, message))
        }
        Ok(())
    }

    pub(super) fn call(
        &mut self,
        heap: &mut Heap,
        receiver: Value,
        method: Symbol,
        mut arguments: Arguments,
        line: u16,
    ) -> Outcome<Option<Value>> {
        if heap.kind(receiver) == Some(Kind::Pipeline) {
            return self.call_pipeline(heap, receiver, method, arguments, line);
        }
        match self.new_pipeline(heap, receiver, method, &mut arguments)? {
            Some(pipeline) => Ok(Some(pipeline)),
            None => self.request(heap, receiver, method, arguments, line),
        }
    }

    pub(super) fn request(
        &mut self,
        heap: &mut Heap,
        receiver: Value,
        method: Symbol,
        mut arguments: Arguments,
        line: u16,
    ) -> Outcome<Option<Value>> {
        let module = &*self.system.module;
        let me = self.process.me;
        let [wait, timeout, need] = arguments.take_options(module);
        let waits = heap.truth(wait.or(Value::Bool(true)));
        let (callees, is_group) = self.callees(heap, receiver, need)?;
        if members(callees).all(|callee| self.system.component(callee) == Some(Component::Database)) {
            arguments.take(module, AUTONOMOUS);
        }
        if timeout == Value::None {
            fatal!(
                "Every call has a timeout. Leave it out for the default, or write a long one, such as days(1).",
                "每次调用都有超时时间。省略则使用默认值，也可以写一个很长的时长，如 days(1)。"
            );
        }
        if let (Value::Transaction { number, .. }, Some(parameter)) = (receiver, module.symbol("_tx")) {
            arguments.keywords.push((parameter, Value::Int(number.into())));
        }

        // A call to the node itself gets here only with `wait=False`, and starts a background task.
        if receiver == Value::Node(me) {
            let arguments = self.bind(heap, me, method, &arguments, line)?;
            return self.spawn_background(heap, method, arguments.to_vec()).map(|()| Some(Value::None));
        }

        let call = (waits && callees != 0).then(|| self.process.next_call());
        let mut resendable = None;
        for callee in members(callees) {
            let arguments = self.bind(heap, callee, method, &arguments, line)?;
            let arguments = heap.pack(&arguments, Destination::Message)?;
            if !is_group && self.may_resend(callee, method) {
                resendable = Some(arguments.clone());
            }
            self.send(heap, callee, Message { method, body: Body::Request { call, arguments, line } })?;
        }

        let need = heap.int(need.or(Value::Int(callees.count_ones().into())))?.clamp(0, limits::NODES as i64) as usize;
        self.process.calls += u32::from(call.is_some());
        let Some(call) = call.filter(|_| need > 0) else {
            return Ok(Some(if waits { heap.object(Kind::Dict, Vec::new())? } else { Value::None }));
        };

        let default =
            || members(callees).map(|callee| default_timeout(self.system.component(callee))).max().unwrap_or(0);
        let timeout = if timeout == Value::Unset { default() } else { heap.delay(timeout)? };
        let quorum = is_group.then_some(Quorum { need, responses: Vec::new() });
        self.suspend(
            Wait::Response { number: call.number, method, from: callees, quorum, resendable },
            Some((TimerKind::Timeout, timeout)),
        )
    }

    /// A read is left out, because resending it is the same as its delay.
    fn may_resend(&self, callee: u8, method: Symbol) -> bool {
        let system = self.system;
        let is_client = system.component(self.process.me).is_none();
        is_client && system.nodes[usize::from(callee)].has_resends && !system.only_reads(method, callee)
    }

    /// Sends a task's command again, as a new call. Its timeout keeps running.
    pub(super) fn resend(&mut self, heap: &Heap, index: usize) -> Outcome<()> {
        let call = self.process.next_call();
        let Task { wait, line, .. } = &mut self.process.tasks[index];
        let Wait::Response { number, method, from, resendable, .. } = wait else { return Ok(()) };
        let Some(arguments) = resendable.take() else { return Ok(()) };

        *number = call.number;
        let callee = from.trailing_zeros() as u8;
        let request = Message { method: *method, body: Body::Request { call: Some(call), arguments, line: *line } };
        self.process.calls += 1;
        self.send(heap, callee, request)
    }

    /// The nodes that a call goes to, and whether its result is a dict.
    fn callees(&self, heap: &Heap, receiver: Value, need: Value) -> Outcome<(u16, bool)> {
        let bit =
            |node: u8| 1 << self.process.routes.iter().find(|(old, _)| *old == node).map_or(node, |(_, new)| *new);

        match receiver {
            Value::Node(_) | Value::Transaction { .. } if need != Value::Unset => {
                fatal!("“need” applies only to a call to a group. Remove it.", "need 只适用于对节点组的调用。请删除。")
            }
            Value::Node(node) | Value::Transaction { database: node, .. } => Ok((bit(node), false)),
            _ => {
                heap.spend(heap.contents(receiver).len())?;
                let add = |all: u16, item: &Value| if let Value::Node(node) = item { all | bit(*node) } else { all };
                Ok((heap.contents(receiver).iter().fold(0, add), true))
            }
        }
    }

    /// One value for each parameter of a method. It binds at the caller, so that a mistake is reported on its line.
    pub(super) fn bind(
        &self,
        heap: &mut Heap,
        callee: u8,
        method: Symbol,
        arguments: &Arguments,
        line: u16,
    ) -> Outcome<Values> {
        let module = &*self.system.module;
        let class = self.system.class(callee);
        // A real client has more commands and options than a component, so a missing one is no mistake of the design.
        let index = match class.find_method(module, method, Location::START) {
            Ok(index) => index,
            Err(error) if class.component.is_some() => return Err(heap.unmodelled(error.message)),
            Err(error) => return Err(Exception::mistake(error.message)),
        };
        let function = &module.functions[usize::from(index)];
        let is_redis = class.component == Some(Component::Redis);
        if is_redis && let Some(rewrite) = redis::misshapen(module.name(method), arguments) {
            return Err(heap.unmodelled(rewrite));
        }
        if class.component.is_some() {
            self.system.observe_options(heap, function, &arguments.positional, line);
        }

        let given = Arguments { positional: arguments.positional.clone(), keywords: arguments.keywords.clone() };
        match given.bind(module, function) {
            Err(Exception::Mistake(mismatch)) if class.component.is_some() => {
                let keywords: Vec<Symbol> = arguments.keywords.iter().map(|(keyword, _)| *keyword).collect();
                let is_database = class.component == Some(Component::Database);
                let clause = is_database.then(|| unmodelled::clause(module, class, index, &keywords)).flatten();
                Err(heap.unmodelled(clause.unwrap_or(*mismatch)))
            }
            Ok(values) if is_redis => {
                redis::check(module, heap, function, &values)?;
                redis::encoded(module, heap, function, values)
            }
            bound => bound,
        }
    }

    pub(super) fn transaction(&self, database: u8, number: u32) -> Outcome<Value> {
        if self.system.component(database) != Some(Component::Database) {
            fatal!("Only a Database has transactions.", "只有 Database 支持事务。");
        }
        Ok(Value::Transaction { database, number: number << 8 | u32::from(self.process.tasks[self.current].slot) })
    }

    /// Tells every node of the program to use this Redis instead of the old primary.
    pub(super) fn announce_failover(&mut self, heap: &Heap, old: u8) -> Outcome<()> {
        let system = self.system;
        let method = self.process.tasks[self.current].method;
        let mut clients = (0..system.nodes.len() as u8).filter(|node| system.component(*node).is_none());
        clients.try_for_each(|client| self.send(heap, client, Message { method, body: Body::SwitchMaster { old } }))
    }

    fn serve(
        &mut self,
        heap: &mut Heap,
        method: Symbol,
        arguments: Vec<Value>,
        from: u8,
        call: Option<Call>,
    ) -> Outcome<()> {
        // The producer gets its acknowledgement even if the message is discarded. `admits` says what that can miss.
        if let Some(most) = self.process.retries_max
            && self.system.module.name(method) == "publish"
            && let [message, options @ ..] = &arguments[..]
            && let key = options.first().map_or(Value::None, |key| key.or(Value::None))
            && !self.admits(heap, *message, key, most.into())?
        {
            self.report.has_folded_retry = true;
            let value = heap.pack(&[Value::None], Destination::Message)?;
            let respond = |call| self.send(heap, from, Message { method, body: Body::Response { call, value } });
            return call.map_or(Ok(()), respond);
        }

        self.spawn(heap, method, arguments, Some(from), call)
    }

    pub(super) fn receive(&mut self, machine: &mut Machine, from: u8, message: &Message) -> Result<()> {
        let call = match &message.body {
            Body::Request { call, arguments, line } => {
                self.unpack(&mut machine.heap);
                let arguments = machine.heap.unpack(arguments);
                if self.process.server.is_some() {
                    let request = Input::Request {
                        method: message.method,
                        arguments: &arguments,
                        from,
                        call: *call,
                        line: *line,
                    };
                    return database::serve(self, machine, request);
                }
                return self
                    .serve(&mut machine.heap, message.method, arguments, from, *call)
                    .map_err(between_tasks(machine));
            }
            Body::SwitchMaster { old } => {
                self.process.routes.retain(|(other, _)| other != old);
                self.process.routes.push((*old, from));
                return Ok(());
            }
            Body::Response { call, .. } | Body::Failure { call, .. } | Body::Misuse { call, .. } => *call,
        };

        // A late or duplicated response has no effect, now or later: no new call takes its number.
        let is_waiting = |wait: &Wait| match wait {
            Wait::Response { number, from: nodes, .. } => *number == call.number && nodes >> from & 1 == 1,
            _ => false,
        };
        let Some(index) = self.process.tasks.iter().position(|task| is_waiting(&task.wait)) else {
            self.report.is_ignored |= from != self.process.me;
            return Ok(());
        };

        // A group's responses are sorted by node, so all orders of their arrival lead to one state. That is sound
        // because the program receives them in this order too.
        let mut is_group = false;
        if let Wait::Response { from: outstanding, quorum: Some(Quorum { need, responses }), .. } =
            &mut self.process.tasks[index].wait
            && !matches!(message.body, Body::Misuse { .. })
        {
            is_group = true;
            *outstanding &= !(1 << from);
            if let Body::Response { value, .. } = &message.body {
                responses.insert(responses.partition_point(|(node, _)| *node < from), (from, value.clone()));
            }
            if responses.len() < *need && *outstanding != 0 {
                return Ok(());
            }
        }

        let heap = &mut machine.heap;
        self.unpack(heap);
        let input = match &message.body {
            _ if is_group => self.give_up(heap, index),
            Body::Response { value, .. } => Ok(only(heap, value)),
            Body::Failure { kind, message, .. } => {
                let message = only(heap, message);
                Err(heap.raise(*kind, message))
            }
            Body::Misuse { message, is_mistake, .. } => Err(Exception::mistake_if(*is_mistake, message.clone())),
            Body::Request { .. } | Body::SwitchMaster { .. } => Ok(Value::None),
        };
        self.run(machine, index, Some(input))
    }

    /// Ends the calls that wait for a node. Their outcome is unknown, so each raises `Timeout`; in a group, that member fails.
    /// A Redis client may resend its command instead.
    pub(super) fn fail_calls_to(&mut self, machine: &mut Machine, peer: u8) -> Result<()> {
        let mut failures = Vec::new();
        let mut has_resent = false;
        for index in 0..self.process.tasks.len() {
            let task = &self.process.tasks[index];
            if let Wait::Response { number, method, from, .. } = task.wait
                && from >> peer & 1 == 1
            {
                machine.heap.line = task.line;
                if task.can_resend() && machine.heap.choose(ChoiceKind::Resend, 2) == 1 {
                    self.resend(&machine.heap, index).map_err(between_tasks(machine))?;
                    has_resent = true;
                    continue;
                }

                let text = machine.heap.string(&self.system.awaited(&task.wait));
                let message = text.and_then(|text| machine.heap.pack(&[text], Destination::Message));
                let message = message.map_err(between_tasks(machine))?;
                let call = Call { caller: self.process.me, number };
                failures.push(Message { method, body: Body::Failure { call, kind: ExceptionKind::Timeout, message } });
            }
        }

        self.report.is_ignored = failures.is_empty() && !has_resent;
        for failure in failures {
            // One at a time, like timeouts, which is how the abstraction covers them.
            self.unpack(&mut machine.heap);
            self.receive(machine, peer, &failure)?;
            self.schedule(machine)?;
        }
        Ok(())
    }

    /// The outcome of a call that stops waiting: the responses so far for a group, and otherwise `Timeout`.
    pub(super) fn give_up(&self, heap: &mut Heap, task: usize) -> Outcome<Value> {
        match &self.process.tasks[task].wait {
            Wait::Response { quorum: Some(quorum), .. } => {
                let entries =
                    quorum.responses.iter().flat_map(|(node, value)| [Value::Node(*node), only(heap, value)]).collect();
                heap.object(Kind::Dict, entries)
            }
            wait => Err(heap.raise_text(ExceptionKind::Timeout, &self.system.awaited(wait))),
        }
    }
}

impl crate::System {
    /// The call that a task waits for: `bank.charge`, or only `prepare` for a group.
    pub fn awaited(&self, wait: &Wait) -> String {
        match wait {
            Wait::Response { method, quorum: Some(_), .. } => self.module.name(*method).to_owned(),
            Wait::Response { method, from, .. } => {
                let callee = self.names.get(from.trailing_zeros() as usize).map_or("", String::as_str);
                format!("{callee}.{}", self.module.name(*method))
            }
            Wait::Start | Wait::Sleep => "sleep".to_owned(),
            Wait::Ready | Wait::Condition | Wait::Statement(_) => "wait_until".to_owned(),
        }
    }
}

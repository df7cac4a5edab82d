//! The interpreter. Whatever concerns nodes, time or the network goes to a [`Host`].

use super::arguments::{AUTONOMOUS, Arguments, Values};
use super::exception::{Exception, Outcome};
use super::heap::Heap;
use super::thread::Thread;
use super::value::{Kind, Value};
use super::{logging, methods};
use crate::bytecode::{Binary, Class, Instruction, Module, Op, Symbol};
use crate::error::Location;
use crate::evidence::sightings::{SIGHTS_MAX, Sight, Site as SightSite};
use crate::probe::ComparisonProbe;
use crate::tracing::Site;
use faultline_text::say;
use std::borrow::Cow;

/// The method of `redis.py` that stands for a queued command.
const APPLY: &str = "_apply";

/// What the interpreter asks of its host.
pub enum Trap<'a> {
    Builtin(&'a str, Arguments),
    SetField(u8, Symbol, Value),
    /// A call that does not simply run on this thread. The receiver is a node, a transaction or a collection of nodes.
    Call {
        receiver: Value,
        method: Symbol,
        arguments: Arguments,
        line: u16,
    },
    /// `initial` has the values of the class's fields.
    Construct {
        class: u8,
        is_group: bool,
        arguments: Arguments,
        initial: Vec<Value>,
        at: Location,
    },
    Parameter(u8, Arguments),
    /// The number distinguishes the transactions that one thread has open.
    Transaction(u8, u32),
    BeginWait(Value),
    Park,
    EndWait,
}

pub trait Host {
    /// The class of a node whose methods can run on this thread.
    fn local_class(&self, node: u8) -> Option<&Class>;
    fn field(&mut self, heap: &mut Heap, node: u8, name: Symbol) -> Outcome<Value>;
    /// A statement on this line starts.
    fn line(&mut self, line: u16);
    /// Returns the result, or `None` to suspend the thread.
    fn trap(&mut self, heap: &mut Heap, trap: Trap) -> Outcome<Option<Value>>;
}

pub enum Stop {
    Returned(Value),
    Suspended,
    Uncaught(Exception, Location),
}

pub struct Machine<'a> {
    pub module: &'a Module,
    pub heap: Heap<'a>,
    /// Only the top level assigns them.
    pub globals: Cow<'a, [Value]>,
    /// One for each of [`Module::comparisons`]. The top level has none.
    pub probes: &'a [ComparisonProbe],
    /// Only a property's are kept.
    pub(crate) sights: Option<Vec<Sight>>,
}

impl Machine<'_> {
    /// Pushes a frame. `arguments` are bound, and do not include `receiver`.
    pub fn enter(&mut self, thread: &mut Thread, index: u16, receiver: Option<u8>, arguments: &[Value]) -> Outcome<()> {
        thread.enter(&mut self.heap, (self.module, &self.globals), index, receiver, arguments)
    }

    /// Runs until the thread ends or waits. `input` is the outcome of the instruction that it waited at, if it did.
    pub fn run(&mut self, thread: &mut Thread, host: &mut dyn Host, input: Option<Outcome<Value>>) -> Stop {
        let mut raised = input.and_then(|input| input.map(|value| thread.stack.push(value)).err());
        loop {
            if let Some(exception) = raised.take()
                && let Some(stop) = self.unwind(thread, exception)
            {
                return stop;
            }

            let Some(frame) = thread.frames.last_mut() else { return Stop::Returned(thread.pop()) };
            let instruction = &self.module.functions[usize::from(frame.function)].code[usize::from(frame.next)];
            frame.next += 1;
            let base = frame.base;

            match self.execute(instruction, base, thread, host) {
                Ok(true) => {}
                Ok(false) => return Stop::Suspended,
                Err(exception) => raised = Some(exception),
            }
        }
    }

    /// Continues at the innermost handler, or ends the thread.
    fn unwind(&mut self, thread: &mut Thread, exception: Exception) -> Option<Stop> {
        let at = thread.location(self.module);
        let Exception::Raised(value) = exception else {
            return Some(Stop::Uncaught(self.in_context(thread, exception), at));
        };
        let at = self.heap.locate(value, at);

        while let Some(&frame) = thread.frames.last() {
            if let Some(handler) = frame.last(self.module).handler {
                thread.stack.truncate(frame.base + self.module.functions[usize::from(frame.function)].locals);
                thread.stack.push(value);
                thread.jump(handler);
                return None;
            }
            thread.frames.pop();
        }
        Some(Stop::Uncaught(exception, at))
    }

    /// Whether an error that no program can catch is a mistake also depends on the blocks around it.
    #[cold]
    fn in_context(&self, thread: &Thread, error: Exception) -> Exception {
        match error {
            Exception::Mistake(message) if thread.catches_everything(self.module) => Exception::fatal(say!(
                "{message} Python would catch this error in the “except” around it, which is not supported.",
                "{message:#}在 Python 中，外层的 except 会捕获这个错误，但这里不支持。"
            )),
            // Only a `while` loop is taken to be endless. Other code may just be long.
            Exception::Fatal(message) if self.heap.has_overrun() && thread.is_in_while(self.module) => {
                Exception::Mistake(message)
            }
            _ => error,
        }
    }

    /// Returns false if the thread must wait.
    #[inline]
    fn execute(
        &mut self,
        instruction: &Instruction,
        base: usize,
        thread: &mut Thread,
        host: &mut dyn Host,
    ) -> Outcome<bool> {
        let module = self.module;
        let heap = &mut self.heap;
        heap.spend(1)?;

        let result = match instruction.op {
            Op::Constant(index) => module.constants[usize::from(index)],
            Op::Load(local) => assigned(module, instruction.at, thread.stack[base + usize::from(local)])?,
            Op::LoadGlobal(global) => assigned(module, instruction.at, self.globals[usize::from(global)])?,
            Op::Copy(depth) => thread.stack[thread.stack.len() - 1 - usize::from(depth)],
            Op::New(kind) => heap.object(kind, Vec::new())?,
            Op::Unary(operator) => heap.unary(operator, thread.pop())?,
            Op::IsAmbiguous => Value::Bool(heap.is_ambiguous(thread.top())),
            Op::Agree => {
                let [if_false, if_true, tested] = [(); 3].map(|()| thread.pop());
                heap.agreed(tested, if_true, if_false)?
            }
            Op::Exception(kind) => heap.exception(kind, thread.pop())?,
            Op::Matches(class) => {
                Value::Bool(heap.raised(thread.pop()).is_some_and(|(kind, _)| heap.is_caught_by(kind, class)))
            }
            Op::Member(class) => heap.member_with(class, thread.pop())?,
            Op::Field(name) => match thread.pop() {
                Value::Node(node) => host.field(heap, node, name)?,
                other => heap.attribute(other, module.name(name))?,
            },
            Op::SetField(name) if !matches!(thread.top(), Value::Node(_)) => {
                heap.set_attribute(thread.pop(), module.name(name), thread.pop()).map(|()| Value::None)?
            }
            Op::Slice => {
                let [step, stop, start, sequence] = [(); 4].map(|()| thread.pop());
                heap.slice(sequence, [start, stop, step])?
            }
            op @ (Op::Index | Op::Binary(_) | Op::Augmented(_) | Op::Compare(..) | Op::Format(_)) => {
                let right = thread.pop();
                let left = thread.pop();
                match op {
                    Op::Binary(Binary::And) if heap.kind(left) == Some(Kind::Set) => {
                        note(&mut self.sights, SightSite::Overlap(thread.location(self.module)), [left, right]);
                        heap.binary(Binary::And, left, right)?
                    }
                    Op::Binary(operator) => heap.binary(operator, left, right)?,
                    Op::Augmented(operator) => heap.augmented(operator, left, right)?,
                    Op::Compare(comparison, probe) => {
                        if let Some(probe) = self.probes.get(usize::from(probe)) {
                            probe.observe(heap, comparison, left, right);
                        }
                        note(&mut self.sights, SightSite::Compare(comparison, probe), [left, right]);
                        Value::Bool(heap.compare(comparison, left, right)?)
                    }
                    Op::Format(is_repr) => {
                        heap.formatted(right, is_repr).and_then(|text| heap.joined("", &[left, text]))?
                    }
                    _ => heap.index(left, right)?,
                }
            }
            op => match self.control(op, base, thread, host)? {
                None => return Ok(true),
                Some(trap) => match host.trap(&mut self.heap, trap)? {
                    Some(result) => result,
                    None => return Ok(false),
                },
            },
        };

        if result.is_huge() && !matches!(instruction.op, Op::Load(_)) {
            self.heap.overflowed_at = instruction.at;
        }
        thread.stack.push(result);
        Ok(true)
    }
}

impl<'a> Machine<'a> {
    /// The instructions that store, jump or call. Returns what is left for the host to do.
    #[inline]
    fn control(&mut self, op: Op, base: usize, thread: &mut Thread, host: &mut dyn Host) -> Outcome<Option<Trap<'a>>> {
        let module = self.module;
        let heap = &mut self.heap;
        let arguments =
            |thread: &mut Thread, site: u16| Arguments::pop(&module.sites[usize::from(site)], &mut thread.stack);

        match op {
            Op::Line(line) => {
                self.heap.line = line;
                host.line(line);
            }
            Op::Trace(depth) => {
                heap.refund_step();
                if let Some(tracer) = &module.tracer {
                    let site = Site::new(thread.location(module), depth);
                    tracer.record(heap, site, thread.frames.len(), thread.stack.last_mut());
                }
            }
            Op::Pop => drop(thread.pop()),
            Op::Store(local) => thread.stack[base + usize::from(local)] = thread.pop(),
            Op::StoreGlobal(global) => self.globals.to_mut()[usize::from(global)] = thread.pop().bounded()?,
            Op::Bury(depth) => {
                let from = thread.stack.len() - 1 - usize::from(depth);
                thread.stack[from..].rotate_right(1);
            }
            Op::Jump(target) => thread.jump(target),
            Op::JumpIf(truth, target) if heap.tested(thread.top())? == truth => {
                thread.pop();
                thread.jump(target);
            }
            Op::JumpIf(..) => drop(thread.pop()),
            Op::Add | Op::Spread | Op::DeleteIndex => {
                let value = thread.pop();
                match op {
                    Op::Add => heap.add(thread.top(), value)?,
                    Op::Spread => heap.extend(thread.top(), value)?,
                    _ => drop(heap.remove_index(thread.pop(), value)?),
                }
            }
            Op::Insert => {
                let value = thread.pop();
                let key = thread.pop();
                heap.set_index(thread.top(), key, value)?;
            }
            Op::SetIndex => {
                let [index, container, value] = [(); 3].map(|()| thread.pop());
                heap.set_index(container, index, value)?;
            }
            Op::Unpack(count) => {
                let items = heap.unpacked(thread.pop(), count.into())?;
                thread.stack.extend(items.into_iter().rev());
            }
            Op::UnpackAround(before, after) => {
                let items = heap.unpacked_around(thread.pop(), before.into(), after.into())?;
                thread.stack.extend(items.into_iter().rev());
            }
            Op::Iterate(local) => {
                let iterable = heap.iterable(thread.pop())?;
                let state = [iterable, Value::Int(0), Value::Int(heap.guarded_size(iterable))];
                thread.stack[base + usize::from(local)..][..3].copy_from_slice(&state);
            }
            Op::Next(local, end) => match next(heap, &mut thread.stack[base + usize::from(local)..])? {
                Some(element) => thread.stack.push(element),
                None => thread.jump(end),
            },
            Op::Raise if heap.raised(thread.top()).is_some() => return Err(Exception::Raised(thread.pop())),
            Op::Raise => return Err(heap.expected("Failed(…)", thread.pop())),
            Op::Return => {
                let value = thread.pop();
                thread.frames.pop();
                thread.stack.truncate(base);
                thread.stack.push(value);
                heap.line = thread.location(module).line;
            }
            Op::Call(function, site) => {
                let values = arguments(thread, site).bind(module, &module.functions[usize::from(function)])?;
                self.enter(thread, function, None, &values)?;
            }
            Op::Builtin(name, site) => {
                let name = module.name(name);
                let mut arguments = arguments(thread, site);
                match heap.builtin(module, name, &mut arguments)? {
                    Some(result) => {
                        if result.is_huge() {
                            heap.overflowed_at = thread.location(module);
                        }
                        thread.stack.push(result);
                    }
                    None => return Ok(Some(Trap::Builtin(name, arguments))),
                }
            }
            Op::Method(method, site) => {
                let arguments = arguments(thread, site);
                return self.method(thread, host, method, arguments);
            }
            _ => {
                return Ok(Some(match op {
                    Op::SetField(name) => Trap::SetField(node(heap, thread.pop())?, name, thread.pop().bounded()?),
                    Op::Construct(class, is_group, site) => {
                        let fields = &module.classes[usize::from(class)].fields;
                        let initial = fields.iter().map(|field| self.globals[usize::from(field.initial)]).collect();
                        Trap::Construct {
                            class,
                            is_group,
                            arguments: arguments(thread, site),
                            initial,
                            at: thread.location(module),
                        }
                    }
                    Op::Parameter(index, site) => Trap::Parameter(index, arguments(thread, site)),
                    Op::Transaction(nesting, is_autonomous) => {
                        let database = node(heap, thread.pop())?;
                        if !is_autonomous && thread.is_in_transaction(module, database) {
                            fatal!(
                                "This task is already inside a transaction on this database. To nest in it, write “with tx.savepoint():”. For a separate one that commits by itself, write transaction(autonomous=True).",
                                "当前任务已处于该数据库的事务中。嵌套事务请写“with tx.savepoint():”；需要独立提交的事务，请写 transaction(autonomous=True)。"
                            );
                        }
                        Trap::Transaction(database, (thread.frames.len() as u32) << 8 | u32::from(nesting))
                    }
                    Op::BeginWait => Trap::BeginWait(thread.pop()),
                    Op::Park => Trap::Park,
                    _ => Trap::EndWait,
                }));
            }
        }
        Ok(None)
    }

    fn method(
        &mut self,
        thread: &mut Thread,
        host: &dyn Host,
        method: Symbol,
        mut arguments: Arguments,
    ) -> Outcome<Option<Trap<'a>>> {
        let module = self.module;
        let heap = &mut self.heap;
        let receiver = thread.pop();
        let name = module.name(method);

        if heap.kind(receiver) == Some(Kind::Logger) {
            let printed = logging::printed(module, heap, name, &arguments)?;
            thread.stack.extend(printed.is_none().then_some(receiver));
            return Ok(printed.map(|arguments| Trap::Builtin("print", arguments)));
        }

        // Redis executes a queued command by its name, which no program can.
        if let (Value::Node(node), APPLY, [command]) = (receiver, name, &arguments.positional[..])
            && let Some(class) = host.local_class(node).filter(|class| class.component.is_some())
            && let [Value::Str(name), values @ ..] = heap.contents(*command)
            && let Some(function) = module.symbol(heap.text(*name)).and_then(|name| class.method(name))
        {
            let values = Values::from_slice(values);
            return self.enter(thread, function, Some(node), &values).map(|()| None);
        }

        // A node's own method runs on this thread, unless `wait=False` makes it a task.
        if let Value::Node(node) = receiver
            && let Some(function) = host.local_class(node).and_then(|class| class.method(method))
            && arguments.keywords.iter().all(|(keyword, wait)| module.name(*keyword) != "wait" || heap.truth(*wait))
        {
            arguments.take_options(module);
            let values: Values = arguments.bind(module, &module.functions[usize::from(function)])?;
            return self.enter(thread, function, Some(node), &values).map(|()| None);
        }

        // A collection of nodes has methods of its own. If a name is both, a group calls its nodes and a list does not.
        let is_of_node = || module.classes.iter().any(|class| class.method(method).is_some());
        let is_own = || methods::names(Some(heap.type_name(receiver))).any(|own| own == name);
        let is_remote = match (receiver, heap.kind(receiver)) {
            (Value::Node(_) | Value::Transaction { .. }, _) | (_, Some(Kind::Pipeline)) => true,
            (_, Some(Kind::Group)) => is_of_node() || !is_own(),
            (_, Some(Kind::List | Kind::Tuple | Kind::Set)) => {
                is_of_node() && !is_own() && heap.contents(receiver).iter().all(|item| matches!(item, Value::Node(_)))
            }
            _ => false,
        };
        if is_remote {
            self.check_connection(thread, receiver, name, &arguments)?;
            return Ok(Some(Trap::Call { receiver, method, arguments, line: thread.location(module).line }));
        }

        if let (Some(_), Some(key)) = (&self.sights, arguments.positional.first())
            && let Some(site) = SightSite::of_method(name, thread.location(module))
        {
            note(&mut self.sights, site, [*key, receiver]);
        }
        thread.stack.push(heap.method(module, receiver, name, arguments)?);
        Ok(None)
    }

    /// Refuses a statement on a database inside a transaction on it. With some clients it would join the transaction, and with
    /// others commit by itself.
    fn check_connection(&self, thread: &Thread, receiver: Value, method: &str, arguments: &Arguments) -> Outcome<()> {
        let Machine { module, heap, .. } = self;
        let is_autonomous =
            |(keyword, value): &(Symbol, Value)| module.name(*keyword) == AUTONOMOUS && heap.truth(*value);

        for callee in heap.contents(receiver).iter().chain([&receiver]) {
            // A sequence ignores transactions, so both readings of `next_id` agree.
            if let Value::Node(node) = *callee
                && thread.is_in_transaction(module, node)
                && method != "next_id"
                && !arguments.keywords.iter().any(is_autonomous)
            {
                let database = &heap.names[usize::from(node)];
                fatal!(
                    "{database}.{method}(…) runs inside a transaction on {database}, but is no part of it. Write tx.{method}(…), or move it out of the “with” block. To commit it by itself on another connection, add autonomous=True.",
                    "{database}.{method}(…) 在 {database} 的事务块内执行，却不属于该事务。请写成 tx.{method}(…)，或移到 with 块之外；如果确实要在另一个连接上独立提交，请加上 autonomous=True。"
                );
            }
        }
        Ok(())
    }
}

#[inline]
fn note(sights: &mut Option<Vec<Sight>>, site: SightSite, operands: [Value; 2]) {
    if let Some(sights) = sights.as_mut().filter(|sights| sights.len() < SIGHTS_MAX) {
        sights.push(Sight { site, operands });
    }
}

fn assigned(module: &Module, at: Location, value: Value) -> Outcome<Value> {
    if value == Value::Unset {
        let name = module.snippet(at);
        mistake!(
            "“{name}” has no value yet. Assign it before this line runs.",
            "“{name}”还没有值。请在执行到这一行之前赋值。"
        );
    }
    Ok(value)
}

fn node(heap: &Heap, value: Value) -> Outcome<u8> {
    if let Value::Node(node) = value { Ok(node) } else { Err(heap.expected("Node", value)) }
}

/// Advances the loop whose three locals start this slice.
fn next(heap: &mut Heap, locals: &mut [Value]) -> Outcome<Option<Value>> {
    let [iterable, Value::Int(index), Value::Int(size), ..] = locals else { return Ok(None) };
    if heap.guarded_size(*iterable) != *size {
        mistake!(
            "The dict or set changed size during the loop. Loop over a copy: list(…).",
            "循环期间字典或集合的大小变了。请遍历它的副本：list(…)。"
        );
    }
    *index += 1;
    heap.element(*iterable, *index as u64 - 1)
}

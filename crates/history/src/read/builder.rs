//! Pairs invocations with their completions, and collects the operations of a history.

use super::actions::Shape;
use super::consistency::Consistency;
use super::days::{self, Row};
use super::edn::Edn;
use super::event::{Entry, Event, Function, Period};
use super::mapping::{ABSENT, Mapping};
use super::nemesis::Nemesis;
use super::outcome::{self, Completion};
use super::quoting::Quoting;
use super::record::Field;
use super::survey::Survey;
use super::time::DAY;
use super::{Cause, Format, Layout, Problem, Syntax, line_number, lost_key, steps};
use crate::values::Values;
use crate::{Action, History, Operation, Options, Reading, Span, Specification, Value};
use faultline_check::IdMap;
use faultline_check::linearizable::search::NEVER;
use faultline_text::{Text, say};
use std::sync::OnceLock;

/// A longer result is a value, whatever words it has. The second limit applies where appends build the values.
const WORD_BYTES_MAX: usize = 80;
const APPENDED_BYTES_MAX: usize = 16;

fn of_value(span: Span) -> impl Fn(Text) -> Problem {
    move |why| Problem { offset: span.start, why, cause: Cause::Value }
}

pub(super) struct Builder<'a> {
    text: &'a str,
    shape: Shape,
    pub survey: Survey<'a>,
    consistency: Consistency,
    /// Whether a bare status of `false` is taken for a condition that did not hold, and whether that has happened.
    is_false_a_result: bool,
    has_false_result: bool,
    /// Whether an operation without a condition has that status, which shows that it stands for an error.
    has_false_error: bool,
    values: Values,
    operations: Vec<Operation>,
    /// For each operation, whether it failed.
    has_failed: Vec<bool>,
    /// Each process that has appeared, with its pending operation.
    processes: IdMap<Value, Option<(usize, Event<'a>)>>,
    step: u32,
    records: usize,
    nemesis: Nemesis,
    /// For each operation, if records have start and end times.
    periods: Vec<Period>,
    /// Each with the number of operations above it.
    timed_faults: Vec<(String, Period, usize)>,
    /// The first response whose invocation precedes the text, with its process.
    first_orphan: Option<(Span, Value)>,
    has_invocations: bool,
    /// The keys that a read returned a list for.
    lists: IdMap<Value, ()>,
    quoting: Quoting,
    /// The operations that did not find their keys, and are not checked as reads of nil.
    misses: Vec<usize>,
}

impl<'a> Builder<'a> {
    pub fn new(text: &'a str, shape: Shape, mapping: &'a Mapping) -> Builder<'a> {
        Builder {
            text,
            shape,
            survey: Survey::new(mapping),
            consistency: Consistency::default(),
            is_false_a_result: true,
            has_false_result: false,
            has_false_error: false,
            values: Values::default(),
            operations: Vec::new(),
            has_failed: Vec::new(),
            processes: IdMap::default(),
            step: 0,
            records: 0,
            nemesis: Nemesis::default(),
            periods: Vec::new(),
            timed_faults: Vec::new(),
            first_orphan: None,
            has_invocations: false,
            lists: IdMap::default(),
            quoting: Quoting::default(),
            misses: Vec::new(),
        }
    }

    pub fn with_false_as_error(self) -> Builder<'a> {
        Builder { is_false_a_result: false, ..self }
    }

    pub fn has_misread_false(&self) -> bool {
        self.has_false_result && self.has_false_error
    }

    pub fn check(&mut self, entry: &Entry, time: Option<Edn>) -> Result<(), Problem> {
        self.consistency.check(entry, time)
    }

    /// An error if the entry's function belongs to another data type.
    pub fn supports(&self, entry: &Entry) -> Result<(), Text> {
        let (Entry::Invocation { event, .. }
        | Entry::Completion { event, .. }
        | Entry::Operation { invocation: event, .. }) = entry
        else {
            return Ok(());
        };
        event.function.as_ref().map_or(Ok(()), |(function, name)| self.shape.supports(*function, name))
    }

    pub fn add(&mut self, entry: Entry<'a>) -> Result<(), Problem> {
        self.records += usize::from(!matches!(entry, Entry::Nemesis { .. }));
        let span = match entry {
            Entry::Nemesis { function, period } => {
                match period {
                    Some(period) => self.timed_faults.push((function, period, self.periods.len())),
                    None => self.nemesis.observe(&function, self.step),
                }
                return Ok(());
            }
            Entry::Invocation { process, event } => {
                let span = event.span;
                self.check_argument(&event);
                self.invoke(&process, event).map_err(of_value(span)).map(|()| span)?
            }
            Entry::Completion { process, event } => {
                let span = event.span;
                self.complete(&process, event).map(|()| span)?
            }
            Entry::Operation { process, invocation, response, period, .. } => {
                self.add_operation(process.as_deref(), &invocation, response, period).map(|()| invocation.span)?
            }
        };
        if self.periods.is_empty() || self.periods.len() == self.operations.len() {
            return Ok(());
        }
        Err(of_value(span)(Text::new(
            "some records have a start time and some do not: give one to all of them, or to none",
            "有的记录有开始时间，有的没有：请全部给出，或全部省略",
        )))
    }

    fn add_operation(
        &mut self,
        process: Option<&str>,
        call: &Event<'a>,
        answer: Event<'a>,
        period: Period,
    ) -> Result<(), Problem> {
        if process.is_none() && self.shape.specification == Specification::Mutex {
            let why = Text::new("a mutex needs the client of each operation", "互斥锁的每个操作都要注明客户端");
            return Err(of_value(call.span)(why));
        }
        self.check_argument(call);
        let (answer, completion) = self.completion(call, answer)?;
        let process = self.values.intern(Some(process.unwrap_or(&self.operations.len().to_string())));
        let index = self.push(process, call, 0).map_err(of_value(call.span))?;
        self.periods.push((period.0, period.1.filter(|_| completion != Completion::Info)));
        self.respond(index, call, &answer, completion).map_err(of_value(call.span))
    }

    /// An update without an argument may have it in a field that is not understood.
    fn check_argument(&mut self, call: &Event) {
        let is_update = call.function.as_ref().is_some_and(|(function, _)| function.arity() > 0);
        if is_update && call.value == Edn::Nil {
            self.survey.suspect(call.span, Field::Value);
        }
    }

    /// The response with its result as its value, and how its operation ended.
    fn completion(&mut self, call: &Event, answer: Event<'a>) -> Result<(Event<'a>, Completion), Problem> {
        let Some((function, _)) = call.function else { return Ok((answer, Completion::Info)) };
        let answer = answer.responding_to(function);
        let mapping = self.survey.mapping;
        let (completion, result) = outcome::completion(function, (call, &answer), mapping, self.is_false_a_result)
            .map_err(|why| Problem::at(answer.span, why))?;
        if let Some(result) = result.filter(|_| !matches!(completion, Completion::Ok | Completion::True)) {
            self.survey.note(Field::Result, &result.shown(), completion.word());
        }
        if answer.signals.is_not_ok && answer.signals.error.is_none() && !answer.signals.has_no_end {
            self.has_false_result |= completion == Completion::False;
            self.has_false_error |= completion == Completion::Info;
            self.survey.note(Field::Type, "false", completion.word());
        }
        if completion != Completion::Ok || !matches!(function, Function::Read | Function::Dequeue) {
            return Ok((answer, completion));
        }
        if answer.result.is_none() && answer.value.text().is_none_or(|text| ["", "0"].contains(&&*text)) {
            self.survey.suspect(answer.span, Field::Result);
        }
        match (answer.has_value, mapping.word(Field::Result, ABSENT)) {
            (true, _) => Ok((answer, completion)),
            (false, Some(_)) => Ok((answer, Completion::Info)),
            (false, None) => {
                let rest = self.survey.candidates(Field::Result).unwrap_or(say!(
                    ": if that means that it found nothing, write --map result:{ABSENT}=nil; to leave such reads out, \
                     --map result:{ABSENT}=timeout",
                    "：如果这表示没有读到值，请写 --map result:{ABSENT}=nil；如果要忽略这类读操作，请写 --map result:{ABSENT}=timeout"
                ));
                Err(Problem::at(answer.span, say!("this read has no result{rest}", "这个读操作没有结果{rest:#}")))
            }
        }
    }

    fn invoke(&mut self, name: &str, event: Event<'a>) -> Result<(), Text> {
        let process = self.values.intern(Some(name));
        if let Some(Some((_, pending))) = self.processes.get(&process) {
            let since = line_number(self.text, pending.span.start as usize);
            return Err(say!(
                "process {name} invokes an operation while the one on line {since} is pending",
                "进程 {name} 在第 {since} 行的操作尚未返回，就又发起了调用"
            ));
        }
        self.step += 1;
        self.has_invocations = true;
        let index = self.push(process, &event, self.step)?;
        self.processes.insert(process, Some((index, event)));
        Ok(())
    }

    fn complete(&mut self, name: &str, event: Event<'a>) -> Result<(), Problem> {
        let process = self.values.intern(Some(name));
        let problem = of_value(event.span);
        let (index, call) = match self.processes.insert(process, None) {
            Some(Some(pending)) => pending,
            Some(None) => return Err(problem(without_invocation(name))),
            None => {
                let (event, completion) = self.completion(&event.clone(), event)?;
                return self.add_orphan(process, &event, completion).map_err(problem);
            }
        };
        if let (Some((asked, called)), Some((function, answered))) = (&call.function, &event.function)
            && asked != function
        {
            let since = line_number(self.text, call.span.start as usize);
            return Err(problem(say!(
                "the response “{answered}” does not match “{called}” on line {since}",
                "第 {since} 行调用的是“{called}”，响应却是“{answered}”"
            )));
        }
        let (event, completion) = self.completion(&call, event)?;
        if completion != Completion::Info {
            self.step += 1;
            self.operations[index].returned = self.step;
        }
        self.respond(index, &call, &event, completion).map_err(problem)
    }

    /// Adds an operation that was invoked before an excerpt. It is indeterminate, because it may have taken effect and been
    /// overwritten by then. Its response stands in for the invocation, unless that has only an error.
    fn add_orphan(&mut self, process: Value, event: &Event, completion: Completion) -> Result<(), Text> {
        self.first_orphan.get_or_insert((event.span, process));
        match (self.push(process, event, 0), completion) {
            (Err(why), Completion::Ok) => return Err(why),
            (Ok(index), Completion::Fail | Completion::False | Completion::NotFound) => {
                self.operations[index].action = Action::Read(Value::NIL)
            }
            _ => {}
        }
        Ok(())
    }

    fn push(&mut self, process: Value, event: &Event, called: u32) -> Result<usize, Text> {
        let (function, _) =
            event.function.as_ref().ok_or(Text::new("the operation's name is missing", "缺少操作名"))?;
        let (key, action, argument) = self.shape.invocation(*function, event, &mut self.values)?;
        self.quoting.note_argument(action, argument, event.span, &self.values);
        let invocation = event.span;
        let response = event.span;
        self.operations.push(Operation {
            process,
            key,
            action,
            version: Value::NIL,
            called,
            returned: NEVER,
            invocation,
            response,
        });
        self.has_failed.push(false);
        Ok(self.operations.len() - 1)
    }

    fn respond(&mut self, index: usize, call: &Event, answer: &Event, completion: Completion) -> Result<(), Text> {
        let operation = &mut self.operations[index];
        if completion != Completion::Info {
            operation.response = answer.span;
        }
        let misses_key = match completion {
            Completion::NotFound => matches!(operation.action, Action::CompareAndSet { .. }),
            _ => completion == Completion::Fail && answer.signals.misses_key,
        };
        self.misses.extend(misses_key.then_some(index));

        match completion {
            Completion::Ok | Completion::True => {
                let line = || line_number(self.text, call.span.start as usize);
                let value = self.shape.respond(operation, (call, answer), &mut self.values, line)?;
                self.quoting.note_result(operation.action, value, answer.span, &self.values);
                if operation.action.is_read() && matches!(value, Edn::Sequence(_)) {
                    self.lists.insert(operation.key, ());
                }
                if completion == Completion::True {
                    operation.action = operation.action.confirmed();
                }
            }
            Completion::False | Completion::NotFound => {
                let observation = operation.action.denied(completion == Completion::NotFound);
                operation.action = observation.unwrap_or(operation.action);
                self.has_failed[index] = observation.is_none();
            }
            Completion::Fail => self.has_failed[index] = true,
            Completion::Info => {}
        }
        Ok(())
    }

    /// Reinterprets the results of reads that no operation has written and that say "not found", or name an error.
    fn resolve_words(&mut self, initial: Option<&str>) {
        let stored = |operation: &Operation| match operation.action {
            Action::Append(value) | Action::Enqueue(value) => Some(value),
            action => action.written(),
        };
        let mut meanings: IdMap<Value, Option<Completion>> =
            self.operations.iter().filter_map(stored).map(|it| (it, None)).collect();
        let has_appends = self.operations.iter().any(|operation| matches!(operation.action, Action::Append(_)));
        for (operation, has_failed) in self.operations.iter_mut().zip(&mut self.has_failed) {
            let (Action::Read(value) | Action::Dequeue(value)) = &mut operation.action else { continue };
            let Some(text) = self.values.text(*value).filter(|text| Some(*text) != initial) else { continue };
            // Appends can spell anything, and a number is more likely a wrong value than an HTTP status.
            let is_word = || {
                text.len() <= WORD_BYTES_MAX
                    && text.parse::<i64>().is_err()
                    && !(has_appends && text.len() > APPENDED_BYTES_MAX)
            };
            match *meanings.entry(*value).or_insert_with(|| is_word().then(|| Completion::of(text)).flatten()) {
                Some(Completion::NotFound) => {
                    self.survey.note(Field::Result, text, "nil");
                    *value = Value::NIL;
                }
                Some(meaning @ (Completion::Fail | Completion::Info)) => {
                    self.survey.note(Field::Result, text, meaning.word());
                    match operation.action {
                        Action::Dequeue(_) if meaning == Completion::Info => {
                            operation.action = Action::Dequeue(Value::NIL);
                            operation.returned = NEVER;
                        }
                        _ => *has_failed = true,
                    }
                }
                _ => {}
            }
        }
    }

    /// Moves times of day to their days, and returns the note on how they were read.
    fn assign_days(&mut self) -> Result<Option<Text>, Problem> {
        let row = |(operation, &(start, end)): (&Operation, &Period)| Row {
            span: operation.invocation,
            client: operation.process,
            key: operation.key,
            start,
            end,
        };
        let rows: Vec<Row> = self.operations.iter().zip(&self.periods).map(row).collect();
        let days = days::of(&rows)?;

        let moved = |(start, end): Period, by| (start + by, end.map(|end| end + by));
        for (period, offset) in self.periods.iter_mut().zip(days.offsets) {
            *period = moved(*period, offset);
        }
        // A fault is on the day that puts it nearest to the operation above it.
        for (_, period, above) in self.timed_faults.iter_mut().filter(|(_, period, _)| (0..DAY).contains(&period.0)) {
            let (neighbour, _) = self.periods[above.saturating_sub(1)];
            *period = moved(*period, (neighbour - period.0 + DAY / 2).div_euclid(DAY) * DAY);
        }
        Ok(days.note)
    }

    /// The history, without its text.
    pub fn finish(mut self, syntax: Syntax, options: &Options) -> Result<History, Problem> {
        let specification = self.shape.specification;
        let given = options.initial.clone().map(|initial| initial.filter(|_| specification.has_initial_value()));
        if given.as_ref().and_then(Option::as_deref) == Some(Reading::INFER) && !specification.is_plain_register() {
            let why = Text::new(
                "a counter's initial value cannot be inferred: give it as a number",
                "无法推断计数器的初始值：请给出具体数值",
            );
            return Err(Problem { offset: 0, why, cause: Cause::Text });
        }
        if let Some((span, process)) = self.first_orphan {
            let why = without_invocation(self.values.text(process).unwrap_or_default());
            if !self.has_invocations {
                return Err(Problem::at(span, why));
            }
            if !specification.is_plain_register() && given.as_ref().is_none_or(Option::is_none) {
                let name = specification.name();
                let why = say!(
                    "{why}, so this is an excerpt; a {name} can only be checked from the start of its history",
                    "{why:#}，说明这只是片段；{name:#}必须从头开始检查"
                );
                return Err(Problem::at(span, why));
            }
        }
        self.survey.check(self.consistency.has_keys || self.operations.iter().any(|it| it.key != Value::NIL))?;
        let is_timed = !self.periods.is_empty();
        self.consistency.finish()?;
        let days_note = if is_timed && self.consistency.has_times_of_day() { self.assign_days()? } else { None };
        let faults = if is_timed {
            let faults = self.timed_faults.drain(..).map(|(name, period, _)| (name, period)).collect();
            steps::number(&mut self.operations, &self.periods, faults)
        } else {
            std::mem::take(&mut self.nemesis).faults()
        };
        self.resolve_words(given.as_ref().and_then(Option::as_deref));
        let extends_list = |it: &Operation| matches!(it.action, Action::Append(_)) && self.lists.contains_key(&it.key);
        let appends_to_lists = self.operations.iter().any(extends_list);

        // A number that is appended to a string is rightly read as a string.
        let builds_strings =
            !appends_to_lists && self.operations.iter().any(|it| matches!(it.action, Action::Append(_)));
        let changed_type = self.quoting.warning(self.text).filter(|_| !builds_strings);
        let misses = self.misses.iter().map(|index| self.operations[*index]).collect();

        let mut has_failed = self.has_failed.into_iter();
        let failed = self.operations.extract_if(.., |_| has_failed.next() == Some(true));
        let failed = failed.filter(|operation| !operation.action.is_read()).collect();
        let is_read_whole = self.operations.iter().any(|operation| matches!(operation.action, Action::Members(_)));
        let mut history = History {
            format: Format { syntax, layout: if is_timed { Layout::Operations } else { Layout::Events } },
            reading: Reading { specification, initial: None, nil: options.nil },
            faults,
            read_as: self.survey.summary(),
            records: self.records,
            nil_reads: 0,
            skipped_lines: 0,
            is_excerpt: self.first_orphan.is_some(),
            warnings: Vec::new(),
            text: String::new(),
            initial: Value::NIL,
            starts: IdMap::default(),
            appends_to_lists,
            is_per_element: specification == Specification::Set && !is_read_whole,
            values: self.values,
            operations: self.operations,
            failed,
            line_starts: OnceLock::new(),
        };
        history.resolve_nil();
        history.set_initial(given);
        history.group();
        let lost_key = lost_key::read_as_nil(&mut history, misses, self.text);
        history.warnings = [days_note, lost_key, changed_type].into_iter().flatten().collect();
        if history.has_unknown_start() {
            history.infer_starts();
        }
        Ok(history)
    }
}

fn without_invocation(process: &str) -> Text {
    say!("process {process} has a response without an invocation", "进程 {process} 的响应没有对应的调用")
}

//! The memory of one event or one evaluation, and the step budget that bounds it.

use super::choice::Choices;
use super::exception::{Exception, Outcome};
use super::operators::overflow;
use super::value::{Kind, Object, Slice, Store, Value};
use crate::error::Location;
use crate::limits;
use faultline_database::{Guesses, UNKNOWN_MICROS};
use faultline_text::{Text, say};
use std::cell::Cell;
use std::sync::OnceLock;
use std::sync::atomic::AtomicBool;

/// Copying or comparing this much text is one step.
const BYTES_PER_STEP: usize = 4;
/// Of more durations, only the longest are recorded.
const DURATIONS_MAX: usize = 16;

/// Its own strings and objects are numbered after the constants.
pub struct Heap<'a> {
    pub constants: &'a Store,
    pub own: Store,
    /// The nodes' names. Empty while the top level runs.
    pub names: &'a [String],
    steps_left: Cell<u32>,
    steps_granted: u32,
    has_reached_limit: Cell<bool>,
    /// Whether that limit is a feature which the language or a component lacks.
    pub is_unmodelled: Cell<bool>,
    /// Whether one of the program's tasks is running. Only then are too many steps or levels the program's doing.
    pub runs_own_task: bool,
    /// Whether the code may have read [values from Redis](super::stored).
    pub is_redis_client: bool,
    /// The distinct positive durations that have been computed, in microseconds.
    pub durations: Vec<u64>,
    /// Whether a time has been taken for the duration since the clock's epoch.
    pub has_used_epoch: Cell<bool>,
    /// The line of the latest statement.
    pub line: u16,
    /// Where the latest [huge value](super::huge) arose.
    pub(super) overflowed_at: Location,
    pub used_time: Cell<Option<UsedTime>>,
    /// The largest magnitude of an integer that has been computed with, compared, stored or sent.
    pub largest_number: Cell<u64>,
    /// These three are for [opaque values](super::opaque), which only a proof has.
    pub guesses: Option<Cell<Guesses>>,
    pub guessed_line: Cell<u16>,
    pub has_inspected_id: Option<&'a AtomicBool>,
    /// Only an event has these.
    pub choices: Option<Choices>,
    /// See [`System::line_fixing_set`](crate::System::line_fixing_set).
    pub line_fixing_set: Option<u16>,
    /// See [`System::line_ordering_ids`](crate::System::line_ordering_ids).
    pub line_ordering_ids: Option<&'a OnceLock<u16>>,
}

/// The latest clock reading that was compared, subtracted or formatted. Code without one behaves the same at any time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub struct UsedTime {
    pub micros: i64,
    pub line: u16,
}

impl<'a> Heap<'a> {
    /// `run_steps` is what remains of the run's budget.
    pub fn new(constants: &'a Store, names: &'a [String], run_steps: u32) -> Heap<'a> {
        let steps_granted = run_steps.min(limits::STEPS);
        Heap {
            constants,
            own: Store::default(),
            names,
            steps_left: steps_granted.into(),
            steps_granted,
            has_reached_limit: Cell::new(false),
            is_unmodelled: Cell::new(false),
            runs_own_task: false,
            is_redis_client: false,
            durations: Vec::new(),
            has_used_epoch: Cell::new(false),
            line: 0,
            overflowed_at: Location::default(),
            used_time: Cell::new(None),
            largest_number: Cell::new(0),
            guesses: None,
            guessed_line: Cell::new(0),
            has_inspected_id: None,
            choices: None,
            line_fixing_set: None,
            line_ordering_ids: None,
        }
    }

    /// Notes that a result depends on these two values, if one is a time and the other a time or a duration.
    #[inline]
    pub fn use_times(&self, one: Value, other: Value) {
        let micros = match (one, other) {
            (Value::Time(one), Value::Time(other)) => one.max(other),
            (Value::Time(micros), Value::Duration(_)) | (Value::Duration(_), Value::Time(micros)) => micros,
            (Value::Duration(UNKNOWN_MICROS), Value::Duration(_)) => UNKNOWN_MICROS,
            _ => return,
        };
        self.used_time.set(self.used_time.get().max(Some(UsedTime { micros, line: self.line })));
    }

    #[inline]
    pub fn use_number(&self, value: Value) {
        if let Value::Int(number) = value.unmarked() {
            self.largest_number.set(self.largest_number.get().max(number.unsigned_abs()));
        }
    }

    /// The error for a limit of the interpreter, as opposed to a mistake in the program.
    pub fn limit(&self, message: Text) -> Exception {
        self.has_reached_limit.set(true);
        Exception::fatal(message)
    }

    /// The error for something that the real product has and its model lacks. It is an input error, and no violation.
    pub fn unmodelled(&self, message: Text) -> Exception {
        self.is_unmodelled.set(true);
        self.limit(message)
    }

    pub fn has_reached_limit(&self) -> bool {
        self.has_reached_limit.get()
    }

    /// Searches derive the lengths of faults from these. Keeping only the longest is a heuristic: if one event computes
    /// more than [`DURATIONS_MAX`], the searches do not learn of the shorter ones from it.
    pub fn record_duration(&mut self, micros: u64) {
        if micros > 0
            && let Err(index) = self.durations.binary_search(&micros)
        {
            self.durations.insert(index, micros);
            self.durations.drain(..self.durations.len().saturating_sub(DURATIONS_MAX));
        }
    }

    pub fn steps_spent(&self) -> u32 {
        self.steps_granted - self.steps_left.get()
    }

    #[inline]
    pub fn spend(&self, steps: usize) -> Outcome<()> {
        let left = u32::try_from(steps).ok().and_then(|steps| self.steps_left.get().checked_sub(steps));
        self.steps_left.set(left.unwrap_or(0));
        left.map(drop).ok_or_else(|| self.exhausted())
    }

    /// Whether one of the program's tasks has used up the steps of its event.
    pub(super) fn has_overrun(&self) -> bool {
        self.steps_left.get() == 0 && !self.has_reached_limit()
    }

    pub fn refund_step(&self) {
        self.steps_left.update(|left| left + 1);
    }

    pub fn spend_on_text(&self, bytes: usize) -> Outcome<()> {
        self.spend(1 + bytes / BYTES_PER_STEP)
    }

    #[cold]
    fn exhausted(&self) -> Exception {
        match self.steps_granted {
            limits::STEPS => self.overrun(say!(
                "This ran 100,000 steps without waiting. Use less data, or wait with sleep(…) or wait_until(…).",
                "连续执行了 100,000 步而没有等待。请减少数据量，或用 sleep(…)、wait_until(…) 等待。"
            )),
            _ => self.limit(say!(
                "The run has used up its step budget. Use less data or fewer events.",
                "本次运行的步数已达上限。请减少数据量或事件数。"
            )),
        }
    }

    pub fn check_depth(&self, depth: usize) -> Outcome<()> {
        let most = limits::DEPTH;
        if depth > most {
            return Err(self.overrun(say!(
                "Values and calls can be nested at most {most} deep. Use a flat structure or a loop.",
                "值和调用最多嵌套 {most} 层。请改用扁平结构或循环。"
            )));
        }
        Ok(())
    }

    /// How many containers are nested in each other. One that occurs again counts where it first does.
    pub fn depth_of(&self, value: Value) -> usize {
        let mut seen = vec![false; self.constants.objects.len() + self.own.objects.len()];
        let mut level = vec![value];
        let mut depth = 0;
        loop {
            level.retain(
                |it| matches!(it, Value::Object(index) if !std::mem::replace(&mut seen[*index as usize], true)),
            );
            if level.is_empty() {
                return depth;
            }
            depth += 1;
            level = level.iter().flat_map(|container| self.contents(*container)).copied().collect();
        }
    }

    #[cold]
    fn overrun(&self, message: Text) -> Exception {
        if self.runs_own_task { Exception::fatal(message) } else { self.limit(message) }
    }

    pub fn text(&self, Slice { start, length }: Slice) -> &str {
        let (text, start) = match (start as usize).checked_sub(self.constants.text.len()) {
            Some(own) => (&self.own.text, own),
            None => (&self.constants.text, start as usize),
        };
        &text[start..start + length as usize]
    }

    pub fn string(&mut self, text: &str) -> Outcome<Value> {
        self.spend_on_text(text.len())?;
        let start = (self.constants.text.len() + self.own.text.len()) as u32;
        self.own.text.push_str(text);
        Ok(Value::Str(Slice { start, length: text.len() as u32 }))
    }

    pub fn object(&mut self, kind: Kind, items: Vec<Value>) -> Outcome<Value> {
        self.spend(1 + items.len())?;
        self.own.objects.push(Object { kind, is_frozen: false, is_stored: false, items });
        Ok(Value::Object((self.constants.objects.len() + self.own.objects.len() - 1) as u32))
    }

    pub fn items(&self, value: Value) -> Option<(Kind, &[Value])> {
        let Value::Object(index) = value else { return None };
        let object = match (index as usize).checked_sub(self.constants.objects.len()) {
            Some(own) => &self.own.objects[own],
            None => &self.constants.objects[index as usize],
        };
        Some((object.kind, &object.items))
    }

    pub fn kind(&self, value: Value) -> Option<Kind> {
        self.items(value).map(|(kind, _)| kind)
    }

    /// An object's items; none for any other value.
    pub fn contents(&self, value: Value) -> &[Value] {
        self.items(value).map_or(&[], |(_, items)| items)
    }

    pub fn items_mut(&mut self, value: Value) -> Outcome<&mut Vec<Value>> {
        let own = if let Value::Object(index) = value {
            (index as usize).checked_sub(self.constants.objects.len())
        } else {
            None
        };

        match own.map(|own| &mut self.own.objects[own]) {
            Some(Object { is_frozen: false, is_stored, items, .. }) => {
                *is_stored = false;
                Ok(items)
            }
            Some(_) => fatal!("A property cannot change a field. Work on a copy.", "性质不能修改字段。请先复制一份。"),
            None => fatal!(
                "Top-level values and default arguments are constant. Keep this in a field, or change a copy.",
                "顶层的值和默认参数是常量。请把它保存在字段里，或先复制一份。"
            ),
        }
    }

    pub fn truth(&self, value: Value) -> bool {
        match value {
            Value::Unset | Value::None | Value::Stored(_) => false,
            Value::Bool(flag) => flag,
            Value::Duration(UNKNOWN_MICROS) => self.guess(),
            Value::Int(number) | Value::Numeral(number) | Value::Score(number) | Value::Duration(number) => number != 0,
            Value::Str(slice) => slice.length > 0,
            Value::Member { .. } => self.plain(value) == value || self.truth(self.plain(value)),
            _ => self.count(value) != Some(0),
        }
    }

    /// The error for a value of the wrong type.
    pub fn expected(&self, wanted: &str, value: Value) -> Exception {
        if value.is_huge() {
            return overflow();
        }
        let actual = self.type_name(value);
        let message = say!("Expected {wanted} here, but got {actual}.", "此处应为 {wanted}，实际是 {actual}。");
        Exception::mistake_if(self.is_ordinary(value), message)
    }

    /// Whether a value supports the same operators and built-in functions as in Python, so that a type error here is one there
    /// too. A time stands for a float or a `datetime`, and ranges, views and `StrEnum`s can do more in Python.
    pub(super) fn is_ordinary(&self, value: Value) -> bool {
        use Kind::{Dict, List, Record, Set, Tuple};
        match value {
            Value::None | Value::Bool(_) | Value::Int(_) | Value::Str(_) | Value::Node(_) => true,
            Value::Numeral(_) | Value::Score(_) => true,
            Value::Member { .. } => self.plain(value) == value,
            _ => matches!(self.kind(value), Some(List | Tuple | Set | Dict | Record { .. } | Kind::Exception(_))),
        }
    }

    pub fn int(&self, value: Value) -> Outcome<i64> {
        self.plain(value).int().ok_or_else(|| self.expected("int", value))
    }

    /// A copy of a string's text.
    pub fn owned(&self, value: Value) -> Outcome<String> {
        let text = self.passed_on(value)?;
        self.inspect(&text);
        Ok(text)
    }

    /// The same, for a caller that only makes it part of another string.
    pub fn passed_on(&self, value: Value) -> Outcome<String> {
        if let Some(number) = self.numeral(value) {
            return Ok(number.to_string());
        }
        let Value::Str(slice) = self.plain(value) else { return Err(self.expected("str", value)) };
        self.spend_on_text(slice.length as usize)?;
        Ok(self.text(slice).to_owned())
    }

    /// A duration to wait for, in microseconds.
    pub fn delay(&self, value: Value) -> Outcome<u64> {
        match value.unmarked() {
            Value::Duration(micros @ 0..=limits::DURATION_MICROS) => Ok(micros as u64),
            Value::Duration(micros) => {
                self.use_times(value, value);
                let message = Text::new("A wait must last from 0 to 365 days.", "等待时长必须在 0 到 365 天之间。");
                Err(if micros < 0 { Exception::mistake(message) } else { self.limit(message) })
            }
            Value::Int(number) => Err(Exception::fatal(missing_unit(number))),
            _ => Err(self.expected("seconds(…)", value)),
        }
    }
}

pub(crate) fn missing_unit(number: i64) -> Text {
    say!(
        "A duration needs a unit. Write seconds({number}) or ms({number}).",
        "时长需要单位。请写成 seconds({number}) 或 ms({number})。"
    )
}

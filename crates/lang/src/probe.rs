//! Observations that show a pass to be vacuous. They accumulate over all runs of a system, on any thread.
//!
//! They produce warnings, and no run reads them, so they are no part of any state.

use crate::bytecode::{Comparison, Function, Module, Op, Property, PropertyKind, Symbol};
use crate::database::{self, probe::StatementProbe};
use crate::error::{Error, Location};
use crate::evidence::EvidenceProbe;
use crate::limits;
use crate::lint::{Lints, warning};
use crate::runtime::heap::Heap;
use crate::runtime::pack::{Destination, Packed};
use crate::runtime::value::{Kind, Value};
use crate::system::{NodeSpec, Snapshot, System};
use faultline_text::{Text, say};
use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, AtomicI64, Ordering::Relaxed};

#[derive(Debug)]
pub struct Probes {
    pub comparisons: Vec<ComparisonProbe>,
    pub properties: Vec<PropertyProbe>,
    /// One for each property.
    pub(crate) evidence: Vec<EvidenceProbe>,
    pub statements: StatementProbe,
    /// The warning about the first positional option of a component that was not a boolean.
    pub misplaced_option: OnceLock<Error>,
    /// Whether a property has ever depended on a clock reading.
    pub has_timed_property: AtomicBool,
    /// See [`System::needs_fresh_ids`](crate::System::needs_fresh_ids).
    pub needs_fresh_ids: AtomicBool,
    /// See [`System::line_ordering_ids`](crate::System::line_ordering_ids).
    pub line_ordering_ids: OnceLock<u16>,
}

#[derive(Debug, Default)]
pub struct ComparisonProbe {
    /// Whether its operands have ever been of types that can be equal.
    is_sound: AtomicBool,
    mismatch: OnceLock<[String; 2]>,
    /// Those of its operands, if it has compared two integers.
    integers: OnceLock<(Comparison, [IntegerRange; 2])>,
}

#[derive(Debug)]
struct IntegerRange {
    least: AtomicI64,
    greatest: AtomicI64,
}

#[derive(Debug, Default)]
pub struct PropertyProbe {
    /// The fields that its first evaluation read, with their values.
    first: OnceLock<(Vec<(u8, Symbol)>, Packed)>,
    has_varied: AtomicBool,
    /// Whether it has ever returned a boolean, or anything false.
    has_decided: AtomicBool,
    result_type: OnceLock<String>,
}

impl Probes {
    pub fn of(module: &Module, nodes: &[NodeSpec]) -> Probes {
        Probes {
            comparisons: module.comparisons.iter().map(|_| ComparisonProbe::default()).collect(),
            properties: module.properties.iter().map(|_| PropertyProbe::default()).collect(),
            evidence: module.properties.iter().map(|it| EvidenceProbe::of(module, it, nodes)).collect(),
            statements: StatementProbe::default(),
            misplaced_option: OnceLock::new(),
            has_timed_property: AtomicBool::new(false),
            needs_fresh_ids: AtomicBool::new(false),
            line_ordering_ids: OnceLock::new(),
        }
    }
}

impl ComparisonProbe {
    #[inline]
    pub fn observe(&self, heap: &Heap, comparison: Comparison, left: Value, right: Value) {
        // An ordering of different types is an error, but a test for equality is only ever false.
        use Comparison::{Greater, GreaterOrEqual, Less, LessOrEqual};
        let is_ordering = matches!(comparison, Less | LessOrEqual | Greater | GreaterOrEqual);
        if !is_ordering && !self.is_sound.load(Relaxed) && left != Value::None && right != Value::None {
            self.examine(heap, comparison, left, right);
        }

        if let (Value::Int(left), Value::Int(right)) = (left, right) {
            let only = |number: i64| IntegerRange { least: number.into(), greatest: number.into() };
            let (_, ranges) = self.integers.get_or_init(|| (comparison, [left, right].map(only)));
            for (range, number) in ranges.iter().zip([left, right]) {
                // Reading is far cheaper than an atomic update, and the range rarely grows.
                if number < range.least.load(Relaxed) {
                    range.least.fetch_min(number, Relaxed);
                }
                if number > range.greatest.load(Relaxed) {
                    range.greatest.fetch_max(number, Relaxed);
                }
            }
        }
    }

    /// The least and the greatest value of each operand, if it has compared two integers.
    pub(crate) fn ranges(&self) -> Option<(Comparison, [(i64, i64); 2])> {
        let (comparison, ranges) = self.integers.get()?;
        Some((*comparison, ranges.each_ref().map(|it| (it.least.load(Relaxed), it.greatest.load(Relaxed)))))
    }

    fn examine(&self, heap: &Heap, comparison: Comparison, left: Value, right: Value) {
        let family = |value| match heap.type_name(heap.plain(value)) {
            "bool" => "int",
            name => name,
        };

        let (candidates, first, stride) =
            match heap.items(right).filter(|_| matches!(comparison, Comparison::In | Comparison::NotIn)) {
                Some((Kind::Dict, items)) => (items, 0, 2),
                Some((Kind::Keys, [dict])) => (heap.contents(*dict), 0, 2),
                Some((Kind::Values, [dict])) => (heap.contents(*dict), 1, 2),
                Some((Kind::Items, _)) => return self.is_sound.store(true, Relaxed),
                Some((_, items)) => (items, 0, 1),
                None => (std::slice::from_ref(&right), 0, 1),
            };

        let mut candidates = candidates.iter().skip(first).step_by(stride).filter(|other| **other != Value::None);
        if candidates.clone().any(|other| family(*other) == family(left)) {
            self.is_sound.store(true, Relaxed);
        } else if let Some(other) = candidates.next() {
            self.mismatch.get_or_init(|| [left, *other].map(|value| heap.type_name(value).to_owned()));
        }
    }
}

impl PropertyProbe {
    /// The fields that it reads, unless a run has changed one.
    pub(crate) fn unchanged_fields(&self) -> Option<&[(u8, Symbol)]> {
        self.first.get().filter(|_| !self.has_varied.load(Relaxed)).map(|(fields, _)| &fields[..])
    }

    pub fn observe(&self, heap: &Heap, read: &[(u8, Symbol, Value)], result: Value) {
        if !self.has_decided.load(Relaxed) {
            if matches!(result, Value::Bool(_)) || !heap.truth(result) {
                self.has_decided.store(true, Relaxed);
            } else {
                self.result_type.get_or_init(|| heap.type_name(result).to_owned());
            }
        }

        if !self.has_varied.load(Relaxed) {
            let (fields, values): (Vec<_>, Vec<_>) =
                read.iter().map(|(node, name, value)| ((*node, *name), *value)).unzip();
            let inputs = heap.pack(&values, Destination::Storage).map(|values| (fields, values));
            if !inputs.is_ok_and(|inputs| *self.first.get_or_init(|| inputs.clone()) == inputs) {
                self.has_varied.store(true, Relaxed);
            }
        }
    }
}

impl System {
    /// Notes a positional argument that lands on one of a component's switches. Real clients may order their options differently.
    pub(crate) fn observe_options(&self, heap: &Heap, function: &Function, positional: &[Value], line: u16) {
        for ((option, default), value) in function.parameters.iter().skip(1).zip(positional) {
            let is_switch = default.is_some_and(|it| matches!(self.globals[usize::from(it)], Value::Bool(_)));
            if !is_switch || matches!(value, Value::Bool(_)) {
                continue;
            }

            let method = self.module.name(function.name);
            let option = self.module.name(*option);
            let class = heap.type_name(*value);
            let message = say!(
                "This passes a value of type {class} as the option “{option}” of {method}(), which is True or False. Pass options by name.",
                "这里把 {class} 类型的值传给了 {method}() 的选项“{option}”，而它只能是 True 或 False。请用关键字参数传递选项。"
            );
            self.probes.misplaced_option.get_or_init(|| warning(Location { line, column: 0, length: 0 }, message));
        }
    }

    /// The warning about a positional option, if any run so far has had a wrong one.
    pub fn misplaced_option(&self) -> Option<Error> {
        self.probes.misplaced_option.get().cloned()
    }

    /// Warnings about the `@sometimes` properties that are true before any node has started.
    pub fn initial_warnings(&self) -> Vec<Error> {
        let is_given = |(index, property): &(usize, &Property)| {
            property.kind == PropertyKind::Sometimes
                && self.evaluate(*index, &|_| Snapshot::Initial, &mut { limits::STEPS }).is_ok()
        };
        let warn = |(_, Property { name, at, .. }): (usize, &Property)| {
            let message = say!(
                "{name}() is true before anything has happened. Make it describe an outcome.",
                "{name}() 在初始状态下就已成立。请让它描述运行之后的结果。"
            );
            warning(*at, message)
        };
        self.module.properties.iter().enumerate().filter(is_given).map(warn).collect()
    }

    /// Warnings that rest on all runs so far, so they mean something only after a search.
    pub fn observed_warnings(&self, lints: &Lints) -> Vec<Error> {
        let comparisons = self.module.comparisons.iter().zip(&self.probes.comparisons);
        let mismatches = comparisons.filter(|(_, probe)| !probe.is_sound.load(Relaxed)).filter_map(|(it, probe)| {
            let [left, right] = probe.mismatch.get()?;
            let fix = match [&**left, &**right] {
                ["Node", "str"] | ["str", "Node"] => {
                    Text::new("Compare with the node itself, or use node.name", "请直接与节点比较，或使用 node.name")
                }
                _ => Text::new("Convert one side", "请先转换其中一边的类型"),
            };
            let message = say!(
                "This only ever compares {left} with {right}, which are never equal. {fix}.",
                "这里比较的始终是 {left} 和 {right}，二者永远不会相等。{fix:#}。"
            );
            Some(warning(it.at, message))
        });

        let properties = self.module.properties.iter().zip(&self.probes.properties);
        let vacuous = properties.filter(|(property, _)| property.kind != PropertyKind::Sometimes);
        let vacuous = vacuous.filter_map(|(it, probe)| Some(warning(it.at, self.vacuity(it, probe, lints)?)));

        let statements = self.module.database().map(|_| database::probe::warnings(&self.probes.statements));
        let mut warnings: Vec<Error> =
            statements.unwrap_or_default().into_iter().chain(mismatches).chain(vacuous).collect();

        // A mismatch of types is the cause of a miss at the same place.
        let mut missed = self.missed_lookups();
        missed.retain(|miss| warnings.iter().all(|known| known.at != miss.at));
        warnings.append(&mut missed);
        warnings
    }

    /// The warning about a property that returns something like `condition, "message"`, in its source or in all runs so far.
    pub fn non_boolean_property(&self, lints: &Lints) -> Option<Error> {
        if lints.non_boolean_result.is_some() {
            return lints.non_boolean_result.clone();
        }

        let returns_tuple = |probe: &PropertyProbe| {
            probe.result_type.get().is_some_and(|class| class == "tuple") && !probe.has_decided.load(Relaxed)
        };
        let mut properties = self.module.properties.iter().zip(&self.probes.properties);
        let (property, probe) = properties.find(|(_, probe)| returns_tuple(probe))?;
        Some(warning(property.at, self.vacuity(property, probe, lints)?))
    }

    fn vacuity(&self, property: &Property, probe: &PropertyProbe, lints: &Lints) -> Option<Text> {
        let name = &property.name;
        if let Some(class) = probe.result_type.get().filter(|_| !probe.has_decided.load(Relaxed)) {
            return Some(say!(
                "{name}() returns a value of type {class}, which counts as true. Return a comparison.",
                "{name}() 返回的是 {class} 类型的值，会被当作真。请返回比较的结果。"
            ));
        }

        let fields = probe.unchanged_fields()?;
        // A correct design never sets a field that only records a violation.
        if lints.flag_properties.contains(name) && fields.iter().any(|(node, field)| self.could_change(*node, *field)) {
            return None;
        }

        let field =
            |(node, field): &(u8, Symbol)| format!("{}.{}", self.names[usize::from(*node)], self.module.name(*field));
        Some(match fields.iter().take(4).map(field).collect::<Vec<_>>().join(", ") {
            fields if fields.is_empty() => say!(
                "{name}() reads no field with these settings, so no run can violate it.",
                "{name}() 在当前配置下没有读取任何字段，因此不可能被违反。"
            ),
            fields => say!(
                "{name}() reads only {fields}, which no run changes. Check that the design gets that far.",
                "{name}() 只读取了 {fields}，而所有运行都没有改变其值。请检查设计是否真的执行到了那一步。"
            ),
        })
    }

    /// Whether a method that has run has code that may change a field.
    fn could_change(&self, node: u8, field: Symbol) -> bool {
        let module = &self.module;
        let mut heap = self.heap(limits::STEPS);
        let initial =
            self.field_index(node, field).map(|index| self.unpack_fields(&mut heap, node, Snapshot::Initial)[index]);
        let is_container = matches!(initial, Ok(Value::Object(_)));
        let is_write = |op| match op {
            Op::SetField(name) => name == field,
            Op::Field(name) => name == field && is_container,
            Op::Method(..) => self.component(node).is_some(),
            _ => false,
        };

        let is_property =
            |index: usize| module.properties.iter().any(|property| usize::from(property.function) == index);
        module.functions.iter().enumerate().filter(|(index, _)| !is_property(*index)).any(|(_, function)| {
            let ops = || function.code.iter().map(|instruction| instruction.op);
            ops().any(|op| matches!(op, Op::Line(line) if self.has_reached(line))) && ops().any(is_write)
        })
    }
}

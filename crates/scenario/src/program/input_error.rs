//! The mistakes with which a user's program compiles and runs, but no pass means anything.

use super::{Error, Location, Warning};
use crate::Scenario;
use crate::run::Run;
use faultline_text::{Text, say};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum InputError {
    /// A run has used something that the language or a component lacks.
    Unmodelled(Warning),
    RunsNothing,
    /// A property returns something that always counts as true, such as a tuple.
    NotBoolean(Warning),
    /// It has no `@always` or `@eventually` property.
    NoProperty,
}

impl InputError {
    /// What the source and the runs so far show. A single run needs no property.
    pub fn of_run(scenario: &Scenario) -> Option<InputError> {
        let source = scenario.own_source()?;
        if let Some(warning) = source.unmodelled(&scenario.values) {
            return Some(InputError::Unmodelled(warning));
        }

        // A `Queue` that starts with messages calls its consumers.
        if !source.has_entry_point(&scenario.values) && sends_nothing(scenario) {
            return Some(InputError::RunsNothing);
        }
        source.non_boolean_property(&scenario.values).map(InputError::NotBoolean)
    }

    pub fn of_search(scenario: &Scenario) -> Option<InputError> {
        let has_no_property = scenario.own_source()?.warning().is_some();
        InputError::of_run(scenario).or(has_no_property.then_some(InputError::NoProperty))
    }

    /// The line that a run has stopped at because it is not supported, as an error for the editor.
    pub fn unsupported_line(scenario: &Scenario) -> Option<Error> {
        let Warning { line, column, length, message, .. } = scenario.own_source()?.unmodelled(&scenario.values)?;
        Some(Error { at: Location { line, column, length }, message, replacement: None })
    }

    /// `None` if it is about the whole program.
    pub fn line(&self) -> Option<u16> {
        match self {
            InputError::Unmodelled(warning) | InputError::NotBoolean(warning) => Some(warning.line),
            InputError::RunsNothing | InputError::NoProperty => None,
        }
    }

    /// What is wrong, as a clause.
    pub fn problem(&self) -> Text {
        match self {
            InputError::Unmodelled(Warning { line, .. }) => {
                say!("line {line} is not supported", "不支持第 {line} 行的写法")
            }
            InputError::RunsNothing => Text::new("the program runs nothing", "程序没有执行任何代码"),
            InputError::NotBoolean(Warning { line, .. }) => {
                say!("the property on line {line} returns no boolean", "第 {line} 行的性质返回的不是布尔值")
            }
            InputError::NoProperty => Text::new(
                "the program has no @always or @eventually property",
                "该程序没有 @always 或 @eventually 性质",
            ),
        }
    }

    /// How to fix it, in sentences.
    pub fn advice(&self) -> Text {
        match self {
            InputError::Unmodelled(warning) | InputError::NotBoolean(warning) => warning.message.clone(),
            InputError::RunsNothing => Text::new(
                "Give a node a method that is named main, or mark one with @action.",
                "请为节点定义名为 main 的方法，或给某个方法加上 @action。",
            ),
            InputError::NoProperty => Text::new(
                "Write @always or @eventually above a function that returns whether the design is correct.",
                "请写一个判断设计是否正确的函数，并加上 @always 或 @eventually。",
            ),
        }
    }
}

fn sends_nothing(scenario: &Scenario) -> bool {
    Run::of(Scenario { faults: Vec::new(), schedule: None, ..scenario.clone() }).trace.messages.is_empty()
}

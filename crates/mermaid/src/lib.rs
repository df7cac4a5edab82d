//! Converts a Mermaid sequence diagram into a program (`docs/guide/mermaid.md`).
//!
//! `syntax` reads the diagram, `plan` gives each message to a task of its sender, and `python` writes those tasks.

mod names;
mod plan;
mod python;
mod syntax;
#[cfg(test)]
mod tests;

pub use syntax::{Presence, presence};

use faultline_figure::ShownRun;
use faultline_figure::composition::change::Change;
use faultline_figure::edits::encoding::{self, cleaned};
use faultline_figure::edits::{FigureEdit, Runs, stored_after};
use faultline_scenario::Scenario;
use faultline_scenario::program::compile;
use faultline_scenario::window::long_enough;
use faultline_text::{Language, Text, say};

pub const MODELS_ONLY: Text = Text::new(
    "This program models only the diagram: its messages and their order, but no data and no error handling.",
    "这个程序只对时序图本身建模：只有消息及其顺序，没有数据，也没有错误处理。",
);

/// The steps that must not happen twice and must not be lost, by their numbers.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Answers {
    pub twice: Option<usize>,
    pub lost: Option<usize>,
}

pub struct Conversion {
    pub program: String,
    /// Of the program, with the diagram's boxes as zones.
    pub scenario: Scenario,
    /// The requests that an answer can name: each one's number, as `autonumber` counts, and its words.
    pub steps: Vec<(usize, String)>,
    /// The number and the text of each line that is not converted.
    pub skipped: Vec<(usize, String)>,
}

/// Why there is no program.
#[derive(Clone, Debug, PartialEq)]
pub struct Refusal {
    pub line: usize,
    pub why: Text,
}

/// Converts the first sequence diagram in a text. `language` is that of the program's comments.
pub fn convert(text: &str, answers: Answers, language: Language) -> Result<Conversion, Refusal> {
    let diagram = syntax::read(text)?;
    let refusal = |why| Refusal { line: diagram.line, why };
    let tasks = plan::tasks(&diagram).map_err(|limit| refusal(too_large(&limit)))?;

    let steps = plan::steps(&diagram, &tasks);
    if let Some(number) =
        [answers.twice, answers.lost].into_iter().flatten().find(|it| steps.iter().all(|(own, _)| own != it))
    {
        let known = steps.iter().map(|(own, _)| own.to_string()).collect::<Vec<_>>().join(", ");
        return Err(refusal(say!(
            "Message {number} is no request outside a loop. Choose one of: {known}.",
            "第 {number} 条消息不是循环之外的请求。可选值：{known}。"
        )));
    }

    let (program, variables) = python::write(&diagram, &tasks, answers, language);
    if program.len() > faultline_program::SOURCE_BYTES {
        let size = program.len().div_ceil(1024);
        let most = faultline_program::SOURCE_BYTES / 1024;
        let limit = say!(
            "its program would have {size} KB, and the limit is {most} KB",
            "生成的程序有 {size} KB，上限为 {most} KB"
        );
        return Err(refusal(too_large(&limit)));
    }
    let protocol = compile(&program).map_err(|error| refusal(error.message))?;
    let mut scenario = long_enough(Scenario::of(protocol));

    let mut zones = Vec::new();
    for (index, group) in diagram.boxes.iter().enumerate() {
        let name = cleaned(&group.name);
        zones.push(FigureEdit::Compose(Change::AddZone(say!("{name}", "{name}"))));
        for member in &group.members {
            zones.push(FigureEdit::Compose(Change::Enclose(index, variables[*member].clone(), true)));
        }
    }
    if !zones.is_empty() {
        let stored = stored_after(&zones, Runs::alone(&ShownRun::of(scenario.clone())));
        scenario.figure_edits = encoding::encode(stored).map_err(refusal)?;
    }
    Ok(Conversion { program, scenario, steps, skipped: diagram.skipped })
}

/// Says which limit a diagram is over.
fn too_large(limit: &Text) -> Text {
    say!(
        "This diagram is too large: {limit}. Convert one part of it.",
        "这张时序图太大：{limit:#}。请只转换其中一部分。"
    )
}

//! What the editor draws on a program's lines, as the rows of its `data-marks` (`static/editor.js`).

use super::{Error, Location};
use crate::run::Scene;
use faultline_sim::show::{Panel, ProgramMarks};
use faultline_sim::topology::Topology;
use faultline_text::{Language, Text, say};

/// One row.
pub fn row(kind: &str, Location { line, column, length }: Location, label: &str) -> String {
    format!("{kind} {line} {column} {length} {}\n", label.replace(['\n', '\r'], " "))
}

/// The row for a whole line.
pub fn line(kind: &str, line: u16, label: &str) -> String {
    row(kind, Location { line, column: 0, length: 0 }, label)
}

/// The lines that matter at a scene, if it is of a program.
pub fn lines_at(scene: &Scene) -> Option<&ProgramMarks> {
    scene.panels.iter().find_map(|panel| if let Panel::Program(marks) = panel { Some(marks) } else { None })
}

/// What has just run, what waits and what has failed.
pub fn of_scene(scene: &Scene, topology: &Topology, language: Language) -> String {
    let mut all = String::new();
    let mut add = |kind, number, label: &Text| all += &line(kind, number, label.in_language(language));
    if let Some(ProgramMarks { ran, waiting, failed, .. }) = lines_at(scene) {
        if let Some((latest, earlier)) = ran.split_last() {
            earlier.iter().filter(|line| *line != latest).for_each(|line| add("ran", *line, &Text::NONE));
            add("latest", *latest, &Text::new("just ran", "刚刚执行"));
        }
        for (index, task) in waiting.iter().enumerate() {
            if !waiting[..index].contains(task) {
                let name = topology.name(task.0);
                add("waiting", task.1, &say!("{name} waits", "{name} 等待中"));
            }
        }
        for (line, why) in failed.iter() {
            add("failed", *line, why);
        }
    }
    all
}

/// Compile errors, with their messages.
pub fn of_errors(errors: &[Error], language: Language) -> String {
    errors.iter().map(|error| row("error", error.at, error.message.in_language(language))).collect()
}

#[cfg(test)]
mod tests {

    #[test]
    fn a_label_cannot_add_a_mark() {
        assert_eq!(super::line("failed", 3, "a\nerror 1 1 1"), "failed 3 0 0 a error 1 1 1\n");
    }
}

//! `faultline exercises`: the course's exercises, and the parts of one.

use super::options::{self, Parsed};
use super::table::write_table;
use super::{Conclusion, Failure, help, input};
use clap::{Arg, ArgMatches, Command};
use faultline_course::{Exercise, OWN, Shared, TRACKS, listed};
use faultline_index::front::COURSE_FOLDER;
use faultline_text::{Language, Text};
use serde_json::json;
use std::fmt::Alignment;
use std::io::Write;

/// The width of the comments above a starter.
const COLUMNS: usize = 100;

#[derive(Clone, Copy)]
enum Part {
    Starter,
    Given,
    Hints,
    Solution,
    File,
    Link,
}

pub(super) fn argument() -> Arg {
    Arg::new("exercise")
        .value_name("EXERCISE")
        .help("An exercise's ID or number, a .toml file, or a link that carries one")
}

pub(super) fn command() -> Command {
    let parts = [
        ("starter", Part::Starter),
        ("given", Part::Given),
        ("hints", Part::Hints),
        ("solution", Part::Solution),
        ("file", Part::File),
        ("link", Part::Link),
    ];
    let languages = [("en", Language::English), ("zh", Language::SimplifiedChinese)];
    Command::new("exercises")
        .about("List the course's exercises, or print the starter of one")
        .arg(argument())
        .arg(
            options::option("show", "PART", "What to print of an exercise")
                .value_parser(options::one_of(parts))
                .default_value("starter"),
        )
        .arg(
            options::option("lang", "LANGUAGE", "The language of its texts")
                .value_parser(options::one_of(languages))
                .default_value("en"),
        )
        .arg(options::json().help("Print the list as JSON").conflicts_with("exercise"))
        .after_help(help::notes(
            "Save a starter as a `.py` file, edit it, and pass it to `faultline grade`. `--show file` prints the whole \
             exercise, as a model for your own, and `--show link` a link that carries it, to append to the site's URL. docs/guide/course.md describes the format.",
            &[("List the exercises", "exercises"), ("Print a task with its starter", "exercises charge-once")],
        ))
}

/// An exercise's file, and what it describes.
pub(super) fn open(name: &str) -> Result<(String, Exercise), Failure> {
    let file = match listed(name) {
        Some(listed) => listed.file.to_owned(),
        None if name.contains("#1?") => {
            let shared = Shared::read(name).map_err(|why| Failure::Input(why.to_string()))?;
            shared
                .file
                .ok_or_else(|| Failure::Input("the link carries no exercise; give the exercise's ID".to_owned()))?
        }
        None if name.contains(['.', '/', '\\']) => input::read(name).map_err(Failure::Input)?,
        None => return Err(Failure::Input(format!("there is no exercise “{name}”; `faultline exercises` lists them"))),
    };
    let exercise = Exercise::read(&file).map_err(|why| Failure::Input(format!("“{name}” is no exercise: {why}")))?;
    Ok((file, exercise))
}

pub(super) fn exercises(arguments: &ArgMatches, out: &mut dyn Write) -> Result<Conclusion, Failure> {
    let language = *arguments.value::<Language>("lang");
    let Some(name) = arguments.text("exercise") else { return list(language, arguments.get_flag("json"), out) };
    let (file, exercise) = open(name)?;
    let commented = |text: &Text| comment(text.in_language(language));
    let text = match arguments.value::<Part>("show") {
        Part::Starter => {
            format!("{}#\n{}\n{}", commented(&exercise.title), commented(&exercise.brief), exercise.starter)
        }
        Part::Given => format!("{}\n\n{}", exercise.workloads.first().map_or("", |first| first.trim()), exercise.given),
        Part::Hints => (1..)
            .zip(&exercise.hints)
            .map(|(number, hint)| format!("{number}. {}\n", hint.in_language(language)))
            .collect(),
        Part::Solution => format!("{}\n{}", commented(&exercise.explanation), exercise.solution),
        Part::File => file,
        Part::Link => format!("{COURSE_FOLDER}/{OWN}/#{}\n", Shared { file: Some(file), ..Shared::default() }),
    };
    out.write_all(text.as_bytes())?;
    Ok(Conclusion::Done)
}

/// Breaks lines at spaces and after Chinese punctuation.
fn comment(text: &str) -> String {
    let width = |text: &str| text.chars().map(|letter| if letter < '\u{2E80}' { 1 } else { 2 }).sum::<usize>();
    let mut lines = Vec::new();
    for paragraph in text.lines() {
        let mut line = String::new();
        for word in paragraph.split_inclusive([' ', '，', '。', '；', '：']) {
            lines.extend((width(&line) + width(word) > COLUMNS).then(|| std::mem::take(&mut line)));
            line += word;
        }
        lines.push(line);
    }
    lines.iter().map(|line| format!("# {}", line.replace(char::is_control, " ")).trim_end().to_owned() + "\n").collect()
}

fn list(language: Language, is_json: bool, out: &mut dyn Write) -> Result<Conclusion, Failure> {
    let mut numbers = 1..;
    let mut all = Vec::new();
    for track in &TRACKS {
        let mut rows = Vec::new();
        for (listed, number) in track.exercises.iter().zip(&mut numbers) {
            let Exercise { title, chapter, .. } = listed.exercise();
            rows.push(vec![format!("{number:>4}"), listed.id.to_owned(), title.in_language(language).to_owned()]);
            all.push(
                json!({ "number": number, "id": listed.id, "title": title, "track": track.title, "chapter": chapter }),
            );
        }
        if !is_json {
            writeln!(out, "{}", track.title.in_language(language))?;
            write_table(&rows, Alignment::Left, out)?;
        }
    }
    if is_json {
        writeln!(out, "{}", json!(all))?;
    }
    Ok(Conclusion::Done)
}

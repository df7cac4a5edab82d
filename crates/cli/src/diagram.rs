//! Mermaid sequence diagrams on the command line: `.mmd` files in place of links, and marked blocks of Markdown.

use crate::{Failure, input};
use faultline_mermaid::{Answers, Conversion, MODELS_ONLY, convert};
use faultline_text::Language;
use std::io::Write;

/// Begins a line of a figure's edits in a diagram, to which it is a comment.
const COMMENT: &str = "%%|";

/// A diagram as a program.
pub(crate) struct Converted {
    pub source: String,
    /// Without the answers, and with the diagram's boxes.
    pub query: String,
    /// For each line that is not converted.
    pub notices: Vec<String>,
}

pub(crate) fn is_file(file: &str) -> bool {
    [".mmd", ".mermaid"].iter().any(|ending| file.to_ascii_lowercase().ends_with(ending))
}

/// `text` follows the line `fence` of its file. The keys `twice` and `lost` of the query are the answers.
pub(crate) fn converted(file: &str, fence: usize, text: &str, query: &str) -> Result<Converted, String> {
    let mut answers = Answers::default();
    let mut pairs = Vec::new();
    for pair in query.split('&').filter(|pair| !pair.is_empty()) {
        let number =
            |word: &str| word.parse().map_err(|_| format!("“{pair}”: expected the number of a message, from 1"));
        match pair.split_once('=') {
            Some(("twice", word)) => answers.twice = Some(number(word)?),
            Some(("lost", word)) => answers.lost = Some(number(word)?),
            _ => pairs.push(pair.to_owned()),
        }
    }

    let language =
        if pairs.iter().any(|pair| pair == "lang=zh") { Language::SimplifiedChinese } else { Language::English };
    let Conversion { mut program, scenario, skipped, .. } = convert(text, answers, language)
        .map_err(|refusal| format!("{file}:{}: {}", fence + refusal.line, refusal.why))?;
    for edit in text.lines().filter_map(|line| line.trim_start().strip_prefix(COMMENT)) {
        program += &format!("#|{edit}\n");
    }
    pairs.extend(scenario.figure_edits.map(|edits| format!("figure.edits={edits}")));

    let notices = skipped.iter().map(|(line, text)| format!("{file}:{}: not converted: {text}", fence + line));
    Ok(Converted { source: program, query: pairs.join("&"), notices: notices.collect() })
}

/// Of `flow.mmd` or `flow.mmd?query`; `None` for any other argument.
pub(crate) fn of_argument(argument: &str) -> Result<Option<Converted>, Failure> {
    let (file, query) = argument.split_once('?').unwrap_or((argument, ""));
    if !is_file(file) {
        return Ok(None);
    }
    input::read(file).and_then(|text| converted(file, 0, &text, query)).map(Some).map_err(Failure::Input)
}

pub(crate) fn write_notices(argument: &str, err: &mut dyn Write) -> Result<(), Failure> {
    let Some(Converted { notices, .. }) = of_argument(argument)? else { return Ok(()) };
    for notice in notices {
        writeln!(err, "{notice}")?;
    }
    Ok(writeln!(err, "{MODELS_ONLY}")?)
}

//! Turns a table of sessions into lines, one column after another.

use faultline_sql::Error;
use faultline_sql::reading::Section;
use faultline_text::say;

use super::{Line, marker, prose, transcript};
use crate::limits;
use crate::refusal::{At, invalid};

const TRANSLATIONS: [(&str, &str); 3] = [
    ("开启事务|开始事务|事务开始", "BEGIN;"),
    ("提交|提交事务|事务提交", "COMMIT;"),
    ("回滚|回滚事务|事务回滚", "ROLLBACK;"),
];

/// Whether a line names a session in a documented way, or is the header of a table of sessions.
pub(crate) fn begins_session(line: &Line) -> bool {
    let text = &line.text[..prose::after_marker(&line.text).unwrap_or(line.text.len())];
    matches!(marker::read(&line.text), Ok(Some(Section::Session(_))))
        || text.split_inclusive("*/").next().and_then(marker::label).is_some_and(|label| label.is_bare)
        || Columns::labelled(&line.text).is_some()
}

pub(crate) fn without_tables(lines: &[Line], guesses: &mut Vec<Error>) -> Vec<Line> {
    let mut flat = Vec::new();
    let mut rest = lines;
    while let Some((header, later)) = rest.split_first() {
        let Some(columns) = Columns::labelled(&header.text).or_else(|| Columns::guessed(header, later, guesses)) else {
            flat.push(header.clone());
            rest = later;
            continue;
        };

        let (rows, later) = later.split_at(later.iter().take_while(|row| columns.has(&row.text)).count());
        flat.extend(columns.lines(header, rows, guesses));
        rest = later;
    }
    flat
}

/// The header of a table of statements.
struct Columns {
    separator: Separator,
    /// `None` for a column of times or remarks. If there are no others, a column has each row's session.
    sessions: Vec<Option<String>>,
}

enum Separator {
    Character(char),
    /// The offsets, in characters, at which the columns start.
    Spaces(Vec<usize>),
}

impl Separator {
    fn of(header: &str) -> Separator {
        match ['|', '│', '\t'].into_iter().find(|bar| header.trim().contains(*bar)) {
            Some(bar) => Separator::Character(bar),
            None => Separator::Spaces(runs(header).map(|(offset, _)| offset).collect()),
        }
    }

    fn cells(&self, row: &str) -> Vec<String> {
        match self {
            Separator::Character('\t') => row.split('\t').map(str::to_owned).collect(),
            Separator::Character(bar) => {
                // Markdown escapes a bar inside a cell. A NUL stands in for it while the row is split.
                let row = row.trim().replace("\\|", "\0");
                let inside = row.strip_prefix(*bar).unwrap_or(&row);
                inside.split(*bar).map(|cell| cell.replace('\0', "|")).collect()
            }
            // A run of words belongs to the column whose heading starts nearest to it.
            Separator::Spaces(starts) => {
                let mut cells = vec![String::new(); starts.len()];
                for (offset, words) in runs(row) {
                    let nearest = (0..starts.len()).min_by_key(|column| starts[*column].abs_diff(offset)).unwrap_or(0);
                    cells[nearest] += &format!("{words} ");
                }
                cells
            }
        }
    }
}

/// The parts of a line that two or more spaces separate, each with its offset.
fn runs(row: &str) -> impl Iterator<Item = (usize, &str)> {
    let mut offset = 0;
    row.split("  ").filter_map(move |part| {
        let start = offset;
        offset += part.chars().count() + 2;
        (!part.trim().is_empty()).then_some((start, part.trim()))
    })
}

impl Columns {
    fn labelled(header: &str) -> Option<Columns> {
        let separator = Separator::of(header);

        // A printed row may have single letters.
        let name =
            |cell: &String| marker::label(cell).filter(|it| it.is_bare && cell.trim().len() > 1).map(|it| it.name);
        let sessions = Vec::from_iter(separator.cells(header).iter().map(name));
        let is_comment = header.trim_start().starts_with("--");
        (sessions.iter().flatten().count() > 1 && !is_comment).then_some(Columns { separator, sessions })
    }

    /// A table with other headings. A printed result may have a value such as `update`, but no whole statement.
    fn guessed(header: &Line, later: &[Line], guesses: &mut Vec<Error>) -> Option<Columns> {
        let separator = Separator::of(&header.text);
        let headings = separator.cells(&header.text);
        if is_rule(&header.text) {
            return None;
        }

        let has_statement = |row: &Line| separator.cells(&row.text).iter().any(|it| prose::is_statement(it));
        let rows = match separator {
            Separator::Character('|') if later.first().is_some_and(|it| is_rule(&it.text) && it.text.contains('|')) => {
                &later[1..][..later[1..].iter().take_while(|it| it.text.contains('|') && !is_rule(&it.text)).count()]
            }
            Separator::Character('|') => return None,
            _ if headings.len() < 2 || !header.text.chars().all(|it| it.is_alphanumeric() || " \t:#".contains(it)) => {
                return None;
            }
            _ if has_statement(header) || !later.iter().take(2).any(has_statement) => return None,
            _ => &later[..later.len().min(limits::STATEMENTS)],
        };

        let mut sessions = vec![None; headings.len()];
        for row in rows {
            for (column, cell) in separator.cells(&row.text).iter().enumerate().take(headings.len()) {
                if prose::is_statement(&sql_of(cell)) && cell.contains(['=', ';', '(']) {
                    sessions[column] = Some(marker::short_name(&headings[column]).unwrap_or((column + 1).to_string()));
                }
            }
        }

        match sessions.iter().flatten().count() {
            1 if matches!(separator, Separator::Character('|')) => sessions.clear(),
            0 | 1 => return None,
            _ => {}
        }
        let guess = invalid("The sessions are guessed from this table.", "会话是根据这个表格推测的。");
        guesses.push(guess.at(header.number));
        Some(Columns { separator, sessions })
    }

    fn has(&self, row: &str) -> bool {
        match self.separator {
            Separator::Character(bar @ ('|' | '│')) => row.contains(bar) || is_rule(row),
            _ => !matches!(marker::read(row), Ok(Some(_))),
        }
    }

    fn lines(&self, header: &Line, rows: &[Line], guesses: &mut Vec<Error>) -> Vec<Line> {
        let rows = rows.iter().filter(|row| !is_rule(&row.text));
        let rows = Vec::from_iter(rows.map(|row| (row.number, self.separator.cells(&row.text))));
        if self.sessions.is_empty() {
            return marked_rows(&rows);
        }

        let start =
            |session: &Option<String>| Line { session: session.clone(), text: String::new(), number: header.number };
        let mut columns = Vec::from_iter(self.sessions.iter().map(|session| vec![start(session)]));
        let is_session = |column: &usize| matches!(self.sessions.get(*column), Some(Some(_)));
        let mut active = (0..self.sessions.len()).find(is_session).unwrap_or(0);
        for (number, cells) in &rows {
            active = (0..cells.len()).filter(is_session).find(|it| !cells[*it].trim().is_empty()).unwrap_or(active);
            for (column, cell) in cells.iter().enumerate() {
                let mut owner = column;
                if !is_session(&column) {
                    if !cell.trim().contains([' ', ';']) && !prose::is_statement(&sql_of(cell)) {
                        continue;
                    }
                    let cell = cell.trim();
                    guesses
                        .push(say!("“{cell}” is in no session's column.", "“{cell}”不在任何会话的列中。").at(*number));
                    owner = active;
                }

                for part in cell.replace("<br/>", "<br>").replace("<br />", "<br>").split("<br>") {
                    columns[owner].push(Line { number: *number, text: sql_of(part), session: None });
                }
            }
        }
        columns.into_iter().filter(|lines| lines[0].session.is_some()).flatten().collect()
    }
}

/// With one column of statements, the first that repeats a value has their sessions.
fn marked_rows(rows: &[(u32, Vec<String>)]) -> Vec<Line> {
    let cell = |row: usize, column: usize| rows[row].1.get(column).map_or("", |cell| cell.trim());
    let width = rows.first().map_or(0, |(_, cells)| cells.len());
    let markers = (0..width).find(|column| (1..rows.len()).any(|row| cell(row, *column) == cell(0, *column)));

    let mut lines = Vec::new();
    for (row, (number, cells)) in rows.iter().enumerate() {
        let sql = cells.iter().map(|cell| sql_of(cell)).find(|cell| prose::is_statement(cell)).unwrap_or_default();
        let marker = markers.map_or("", |column| cell(row, column));
        lines.push(Line { number: *number, text: format!("[{marker}] {sql}"), session: None });
    }
    lines
}

fn is_rule(row: &str) -> bool {
    !row.trim().is_empty()
        && row.chars().all(|letter| "-=+|: \t".contains(letter) || ('\u{2500}'..='\u{257F}').contains(&letter))
}

/// A cell without its markup.
fn sql_of(cell: &str) -> String {
    let cell = cell.trim().trim_matches('*');
    let cell = match cell.strip_prefix('`').and_then(|code| code.rsplit_once('`')) {
        Some((code, "")) => code.to_owned(),
        Some((code, remark)) if prose::is_statement(code) => format!("{code};{remark}"),
        _ => cell.to_owned(),
    };
    let cell = cell[transcript::prompt(&cell).map_or(0, |prompt| prompt.length)..].trim();
    let translation = TRANSLATIONS.iter().find(|(words, _)| words.split('|').any(|word| word == cell));
    translation.map_or(cell, |(_, sql)| sql).to_owned()
}

//! Reads the text of a sequence diagram, which has one statement on each line.

use crate::{Refusal, too_large};
use faultline_text::{Text, say};

const TEXT_BYTES_MAX: usize = 256 * 1024;
const PARTICIPANTS_MAX: usize = 16;
const CONDITIONS_MAX: usize = 30;
const DEPTH_MAX: usize = 8;
/// The most characters of a label.
const LABEL_MAX: usize = 120;
/// How often a loop runs, unless its label has a number up to the second.
const LOOP_TIMES: u64 = 2;
const LOOP_TIMES_MAX: u64 = 5;

/// An arrow that is part of another comes after it.
const ARROWS: [&str; 10] = ["<<-->>", "<<->>", "-->>", "->>", "-->", "->", "--)", "-)", "--x", "-x"];
const STYLING: &str = "autonumber activate deactivate acctitle accdescr";
const COLOURS: &str = "transparent aqua beige black blue brown cyan gold gray green grey ivory lavender lime magenta \
                       orange pink purple red salmon silver skyblue teal violet wheat white yellow";

#[derive(Default)]
pub(crate) struct Diagram {
    /// That of `sequenceDiagram`.
    pub line: usize,
    pub title: Option<String>,
    pub participants: Vec<Participant>,
    pub boxes: Vec<Group>,
    /// In the order of their lines. A message's number is its position, from 1.
    pub messages: Vec<Message>,
    pub conditions: Vec<Condition>,
    pub statements: Vec<Statement>,
    pub skipped: Vec<(usize, String)>,
}

pub(crate) struct Participant {
    pub id: String,
    pub label: String,
    /// `actor`, or a type such as `database`.
    pub kind: String,
}

pub(crate) struct Group {
    pub name: String,
    pub members: Vec<usize>,
}

pub(crate) struct Message {
    pub from: usize,
    pub to: usize,
    pub text: String,
    pub is_dashed: bool,
    /// An open or a crossed arrowhead.
    pub is_async: bool,
}

/// What selects a branch. One with a single label is a switch, whose second branch is what happens otherwise.
pub(crate) struct Condition {
    pub labels: Vec<String>,
    pub default: usize,
}

pub(crate) enum Statement {
    Message(usize),
    Note(String),
    /// With the index of its condition.
    Choice(usize, Vec<Vec<Statement>>),
    Loop(u64, Vec<Statement>),
    Parallel(Vec<Vec<Statement>>),
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Presence {
    /// The text is a sequence diagram.
    Whole,
    /// It has one among other lines, as a Markdown document may.
    Part,
}

pub fn presence(text: &str) -> Option<Presence> {
    let mut is_front_matter = false;
    let mut presence = Presence::Whole;
    for line in text.lines().map(trimmed) {
        if is_header(line) {
            return Some(presence);
        }
        is_front_matter ^= line == "---";
        if !(is_front_matter || line == "---" || line.is_empty() || line.starts_with("%%") || is_fence(line)) {
            presence = Presence::Part;
        }
    }
    None
}

fn trimmed(line: &str) -> &str {
    line.trim_matches(|letter: char| letter.is_whitespace() || letter == '\u{feff}')
}

fn is_header(line: &str) -> bool {
    line.split([' ', ';', '%']).next().is_some_and(|word| word.eq_ignore_ascii_case("sequenceDiagram"))
}

fn is_fence(line: &str) -> bool {
    line.starts_with("```") || line.starts_with("~~~")
}

struct Reader<'a> {
    diagram: Diagram,
    lines: std::vec::IntoIter<(usize, &'a str)>,
}

pub(crate) fn read(text: &str) -> Result<Diagram, Refusal> {
    if text.len() > TEXT_BYTES_MAX {
        let most = TEXT_BYTES_MAX / 1024;
        let limit = say!("its text can have at most {most} KB", "文本最多 {most} KB");
        return Err(Refusal { line: 1, why: too_large(&limit) });
    }
    let lines: Vec<(usize, &str)> = (1..).zip(text.lines().map(trimmed)).collect();
    let start = lines.iter().position(|(_, line)| is_header(line)).ok_or(Refusal {
        line: 1,
        why: Text::new(
            "This is no sequence diagram. One begins with the line “sequenceDiagram”.",
            "这不是时序图。时序图以 sequenceDiagram 这一行开头。",
        ),
    })?;

    let mut front_matter = lines[..start].iter().rev().take_while(|(_, line)| !is_fence(line));
    let title = front_matter.find_map(|(_, line)| line.strip_prefix("title:")).map(label);
    let mut statements = Vec::new();
    for (number, line) in lines[start..].iter().take_while(|(_, line)| !is_fence(line)) {
        statements.extend(split(line).into_iter().map(|statement| (*number, statement)));
    }

    let diagram = Diagram { line: lines[start].0, title, ..Diagram::default() };
    let mut reader = Reader { diagram, lines: statements.into_iter() };
    reader.lines.next();
    let (statements, _) = reader.block(&[], 0)?;
    let diagram = Diagram { statements, ..reader.diagram };
    if diagram.messages.iter().all(|message| message.from == message.to) {
        let why = Text::new(
            "This diagram has no message between two participants. Write one as “A->>B: request”.",
            "这张时序图里没有参与者之间的消息。请按 A->>B: 请求 的格式写一条。",
        );
        return Err(Refusal { line: diagram.line, why });
    }
    Ok(diagram)
}

/// A line's statements, without its comment. A semicolon that is not followed by a statement is part of a text.
fn split(line: &str) -> Vec<&str> {
    let line = line.split("%%").next().unwrap_or_default();
    let mut statements = Vec::new();
    let mut start = 0;
    let mut ends = line.match_indices(';').map(|(at, _)| at).peekable();
    while let Some(at) = ends.next() {
        let next = line[at + 1..ends.peek().copied().unwrap_or(line.len())].trim();
        let is_entity = line[start..at].trim_end_matches(|it: char| it.is_ascii_alphanumeric()).ends_with(['#', '&']);
        let has_text = line[start..at].contains(':');
        if !is_entity && (!has_text || next.is_empty() || next == "end" || ARROWS.iter().any(|it| next.contains(it))) {
            statements.push(line[start..at].trim());
            start = at + 1;
        }
    }
    statements.push(line[start..].trim());
    statements.retain(|statement| !statement.is_empty());
    statements
}

/// A text as Mermaid draws it, on one line.
fn label(text: &str) -> String {
    let text = text.trim().trim_start_matches("wrap:").trim_start_matches("nowrap:");
    let mut text: String = text.chars().take(8 * LABEL_MAX).collect();
    for line_break in ["<br>", "<br/>", "<br />", "</br>", "<BR>", "<BR/>", "\\n"] {
        text = text.replace(line_break, " ");
    }

    let mut plain = String::new();
    for part in text.split_inclusive(';') {
        let entity = part.strip_suffix(';').and_then(|part| part.rsplit_once(['#', '&']));
        match entity.and_then(|(before, name)| Some((before, character(name)?))) {
            Some((before, letter)) => plain.extend(before.trim_end_matches('&').chars().chain([letter])),
            None => plain += part,
        }
    }

    let words = plain.split(|letter: char| letter.is_whitespace() || letter.is_control()).filter(|it| !it.is_empty());
    let line = words.collect::<Vec<_>>().join(" ");
    let unquoted = line.strip_prefix('"').and_then(|it| it.strip_suffix('"')).filter(|it| !it.contains('"'));
    unquoted.unwrap_or(&line).chars().take(LABEL_MAX).collect()
}

fn character(entity: &str) -> Option<char> {
    match entity {
        "amp" => Some('&'),
        "lt" => Some('<'),
        "gt" => Some('>'),
        "quot" => Some('"'),
        "nbsp" => Some(' '),
        code => char::from_u32(code.parse().ok()?),
    }
}

/// The first word in lower case, and the rest.
fn keyword(line: &str) -> (String, &str) {
    let end = line.find(|letter: char| letter.is_whitespace() || letter == ':').unwrap_or(line.len());
    (line[..end].to_ascii_lowercase(), line[end..].trim())
}

/// A box's name, which may follow a colour.
fn without_colour(words: &str) -> &str {
    let (first, rest) = keyword(words);
    if first.starts_with("rgb") || first.starts_with("hsl") {
        return words.split_once(')').map_or("", |(_, rest)| rest);
    }
    let shade = first.trim_start_matches("light").trim_start_matches("dark");
    if first.starts_with('#') || COLOURS.split(' ').any(|colour| colour == shade) { rest } else { words }
}

impl<'a> Reader<'a> {
    /// The statements up to one of these keywords, and that line, unless the diagram ends first.
    fn block(&mut self, ends: &[&str], depth: usize) -> Result<(Vec<Statement>, Option<&'a str>), Refusal> {
        let mut statements = Vec::new();
        while let Some((number, line)) = self.lines.next() {
            let (word, rest) = keyword(line);
            let is_message = ARROWS.iter().any(|arrow| rest.starts_with(arrow));
            if ends.contains(&&*word) && !is_message {
                return Ok((statements, Some(line)));
            }

            match if is_message { "" } else { &*word } {
                "participant" | "actor" => self.declare(&word, rest, number)?,
                "create" => {
                    let (kind, rest) = keyword(rest);
                    self.declare(&kind, rest, number)?;
                }
                "title" => self.diagram.title = Some(label(rest.trim_start_matches(':'))),
                "note" if rest.contains([':', '：']) => {
                    statements.extend(rest.split_once([':', '：']).map(|(_, text)| Statement::Note(label(text))));
                }
                "accdescr" if rest.starts_with('{') && !rest.contains('}') => {
                    self.lines.find(|(_, line)| line.contains('}'));
                }
                "break" => {
                    // The rest of its block is the other branch.
                    let (labels, mut branches) = self.branches(line, number, "", depth)?;
                    let condition = self.condition(Condition { labels, default: 1 }, number)?;
                    let (rest, end) = self.block(ends, depth + 1)?;
                    branches.push(rest);
                    statements.push(Statement::Choice(condition, branches));
                    return Ok((statements, end));
                }
                "alt" | "opt" | "critical" | "loop" | "par" | "par_over" | "rect" | "box" => {
                    statements.extend(self.compound(line, number, depth)?);
                }
                word if STYLING.split(' ').any(|styling| styling == word) => {}
                _ => match self.message(line, number)? {
                    Some(message) => statements.push(message),
                    None => self.diagram.skipped.push((number, label(line))),
                },
            }
        }
        Ok((statements, None))
    }

    /// The labels and the statements of the block that a line begins.
    fn branches(
        &mut self,
        line: &str,
        number: usize,
        separator: &str,
        depth: usize,
    ) -> Result<(Vec<String>, Vec<Vec<Statement>>), Refusal> {
        let (word, rest) = keyword(line);
        if depth >= DEPTH_MAX {
            let why = say!(
                "Blocks can be nested {DEPTH_MAX} deep. Flatten this one.",
                "块最多嵌套 {DEPTH_MAX} 层，请把这一层展开。"
            );
            return Err(Refusal { line: number, why });
        }

        let mut labels = vec![label(rest)];
        let mut branches = Vec::new();
        loop {
            let ends = ["end", separator];
            let (statements, end) = self.block(&ends[..if separator.is_empty() { 1 } else { 2 }], depth + 1)?;
            branches.push(statements);
            match end.map(keyword) {
                Some((word, _)) if word == "end" => return Ok((labels, branches)),
                Some((_, rest)) => labels.push(label(rest)),
                None => {
                    let why = say!(
                        "This “{word}” is never closed. Add a line “end”.",
                        "这个 {word} 没有结束，请补上一行 end。"
                    );
                    return Err(Refusal { line: number, why });
                }
            }
        }
    }

    fn compound(&mut self, line: &str, number: usize, depth: usize) -> Result<Vec<Statement>, Refusal> {
        let (word, rest) = keyword(line);
        let separator = match &*word {
            "alt" | "opt" => "else",
            "critical" => "option",
            "par" | "par_over" => "and",
            _ => "",
        };
        let known = self.diagram.participants.len();
        let (labels, mut branches) = self.branches(line, number, separator, depth)?;

        let statement = match &*word {
            "par" | "par_over" => Statement::Parallel(branches),
            "loop" => {
                let counted = rest.split_whitespace().zip(rest.split_whitespace().skip(1));
                let mut counts = counted.filter(|(_, unit)| ["times", "次"].contains(unit)).map(|(count, _)| count);
                let times = counts.find_map(|count| count.parse().ok()).filter(|it| (1..=LOOP_TIMES_MAX).contains(it));
                Statement::Loop(times.unwrap_or(LOOP_TIMES), branches.remove(0))
            }
            "box" => {
                let members: Vec<usize> = (known..self.diagram.participants.len()).collect();
                if !members.is_empty() {
                    self.diagram.boxes.push(Group { name: label(without_colour(rest)), members });
                }
                return Ok(branches.remove(0));
            }
            "rect" | "critical" if branches.len() == 1 => return Ok(branches.remove(0)),
            _ => {
                if branches.len() == 1 {
                    branches.push(Vec::new());
                }
                Statement::Choice(self.condition(Condition { labels, default: 0 }, number)?, branches)
            }
        };
        Ok(vec![statement])
    }

    fn condition(&mut self, condition: Condition, line: usize) -> Result<usize, Refusal> {
        if self.diagram.conditions.len() == CONDITIONS_MAX {
            let why = say!(
                "A diagram has at most {CONDITIONS_MAX} conditions, and this line adds another. Merge or remove some “alt”, “opt”, “critical” or “break” blocks.",
                "一张时序图最多有 {CONDITIONS_MAX} 个条件，而这一行又增加了一个。请合并或删除一些 alt、opt、critical 或 break 块。"
            );
            return Err(Refusal { line, why });
        }
        self.diagram.conditions.push(condition);
        Ok(self.diagram.conditions.len() - 1)
    }

    /// `DB@{ "type": "database" } as Orders`
    fn declare(&mut self, kind: &str, words: &str, line: usize) -> Result<(), Refusal> {
        let (head, alias) = match words.to_ascii_lowercase().find(" as ") {
            Some(at) => (&words[..at], Some(&words[at + " as ".len()..])),
            None => (words, None),
        };
        let (id, options) = head.split_once("@{").unwrap_or((head, ""));

        let index = self.participant(id, line)?;
        let participant = &mut self.diagram.participants[index];
        participant.kind = format!("{kind} {options}");
        if let Some(alias) = alias.map(label).filter(|alias| !alias.is_empty()) {
            participant.label = alias;
        }
        Ok(())
    }

    fn participant(&mut self, id: &str, line: usize) -> Result<usize, Refusal> {
        let participants = &mut self.diagram.participants;
        let id = id.trim();
        if let Some(index) = participants.iter().position(|known| known.id == id) {
            return Ok(index);
        }
        if participants.len() == PARTICIPANTS_MAX {
            let why = say!(
                "A program has at most {PARTICIPANTS_MAX} nodes, and this line adds another. Merge or remove some participants.",
                "一个程序最多有 {PARTICIPANTS_MAX} 个节点，而这一行又增加了一个。请合并或删除一些参与者。"
            );
            return Err(Refusal { line, why });
        }
        participants.push(Participant { id: id.to_owned(), label: label(id), kind: String::new() });
        Ok(participants.len() - 1)
    }

    fn message(&mut self, line: &str, number: usize) -> Result<Option<Statement>, Refusal> {
        let (ends, text) = line.split_once([':', '：']).unwrap_or((line, ""));
        let Some((arrow, (from, to))) = ARROWS.iter().find_map(|arrow| Some((*arrow, ends.split_once(arrow)?))) else {
            return Ok(None);
        };
        let from = from.trim().trim_end_matches("()");
        let to = to.trim().trim_start_matches(['+', '-']).trim_start_matches("()");
        // Without a colon, a text would become part of a new participant's name.
        let is_unclear = ends == line && self.diagram.participants.iter().all(|known| known.id != to.trim());
        if is_unclear || [from, to].iter().any(|id| id.trim().is_empty() || id.contains(['<', '>'])) {
            return Ok(None);
        }

        let message = Message {
            from: self.participant(from, number)?,
            to: self.participant(to, number)?,
            text: label(text),
            is_dashed: arrow.contains("--"),
            is_async: arrow.ends_with([')', 'x']),
        };
        self.diagram.messages.push(message);
        Ok(Some(Statement::Message(self.diagram.messages.len() - 1)))
    }
}

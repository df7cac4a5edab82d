//! Gives each statement its section, from the remarks around it. Whatever is not marked in a documented form is a guess.

use std::collections::BTreeMap;

use faultline_sql::reading::Section;
use faultline_sql::{Error, SESSIONS_MAX};
use faultline_text::{Text, say};

use crate::block;
use crate::document::Entry;
use crate::refusal::{At, invalid};
use crate::script::{Kind, Place, Remark, Script, marker, transcript};
use crate::syntax::Lexemes;

const BEGINS: &str = "BEGIN|START TRANSACTION";
const DEFINITIONS: &str = "CREATE TABLE|DROP TABLE";

/// Where a text names its sessions.
#[derive(Clone, Copy, PartialEq)]
enum Style {
    /// `-- session Alice`
    Markers,
    /// `T1> BEGIN;`, a column, or a sentence that names a session.
    Labels,
    /// `BEGIN; -- T1`
    TrailingLabels,
    /// Any few words, as in `ann> BEGIN;`.
    Prefixes,
    /// Any word that recurs with different numbers, as in "Back in psql #1".
    Numbered,
    Suffixes,
    Headings,
    Unnamed,
}

/// The styles that name a session on the statement's own line.
const ON_STATEMENTS: [Style; 3] = [Style::TrailingLabels, Style::Prefixes, Style::Suffixes];

/// A statement with the remarks since the one before it.
struct Marked<'s> {
    entry: &'s Entry,
    position: usize,
    before: &'s [Remark],
    after: &'s [Remark],
    follows_gap: bool,
    /// Whether neither it nor an earlier statement looks like a session's.
    is_in_setup: bool,
    /// Whether it is in the setup, and the first statement after that has a label. A sentence above it then names nothing.
    precedes_label: bool,
    /// The word for [`Style::Numbered`].
    noun: String,
}

pub(super) struct Assignment {
    /// For each statement, with the line that has named it.
    pub sections: Vec<(Section, u32)>,
    pub guesses: Vec<Error>,
    style: Style,
}

/// What a session has done so far.
#[derive(Default)]
struct Progress {
    name: String,
    has_query: bool,
    has_begun: bool,
    is_open: bool,
    has_just_ended: bool,
}

impl Assignment {
    /// `entries` has the tokens of the script's statements.
    pub fn of(script: &Script, entries: &[Entry]) -> Assignment {
        let marked = marked(script, entries);
        let prose = Vec::from_iter(script.remarks.iter().filter(|it| is_prose(it)).map(|it| it.line));

        let mut styles = vec![Style::Markers];
        styles.extend(ON_STATEMENTS.into_iter().filter(|style| beats_lines_above(*style, &marked)));
        styles.extend([
            Style::Labels,
            Style::TrailingLabels,
            Style::Prefixes,
            Style::Numbered,
            Style::Suffixes,
            Style::Headings,
        ]);
        let mut fitting = styles.into_iter().filter_map(|style| Assignment::named(style, &marked, prose.is_empty()));
        let mut assignment = fitting.next().unwrap_or_else(|| Assignment::filled(Style::Unnamed, &marked, false));

        assignment.doubt_remarks(&marked, &script.remarks);
        assignment.doubt_returns(&marked);
        assignment.describe(entries);
        assignment.guesses.extend(super::about_prose(&prose).map(Error::new));
        assignment
    }

    pub fn has_markers(&self) -> bool {
        self.style == Style::Markers
    }

    /// Whether the text is about sessions, as opposed to quoting a statement.
    pub fn has_sessions(&self, entries: &[Entry]) -> bool {
        let is_documented = matches!(self.style, Style::Markers | Style::TrailingLabels);
        is_documented || self.names().len() > 1 && (self.style != Style::Unnamed || entries.iter().any(is_begin))
    }

    fn names(&self) -> Vec<&str> {
        let mut names: Vec<&str> = Vec::new();
        for (section, _) in &self.sections {
            if let Section::Session(name) = section
                && !names.contains(&&**name)
            {
                names.push(name);
            }
        }
        names
    }

    /// `None` unless the text has this style.
    fn named(style: Style, marked: &[Marked], is_all_read: bool) -> Option<Assignment> {
        let has_session = |it: &Marked| match style {
            Style::Markers => {
                it.before.iter().any(|remark| matches!(marker::read(&remark.text), Ok(Some(Section::Session(_)))))
            }
            _ => matches!(it.name(style), Some((Section::Session(_), _))),
        };
        if !marked.iter().any(has_session) {
            return None;
        }

        let assignment = Assignment::filled(style, marked, style == Style::Markers && is_all_read);
        if matches!(style, Style::Markers | Style::Labels | Style::TrailingLabels) {
            return Some(assignment);
        }

        // Remarks such as "blocks" and the numbers of steps would give sessions that begin in the middle of a transaction.
        let names = assignment.names();
        let begins = |name: &&str| {
            let mut own =
                marked.iter().zip(&assignment.sections).filter(|(_, it)| it.0 == Section::Session(name.to_string()));
            own.next().is_some_and(|(first, _)| is_begin(first.entry) || first.entry.lexemes.begin("SET|USE"))
        };
        let is_sound = names.iter().all(begins) || !marked.iter().any(|it| is_begin(it.entry));
        ((2..=SESSIONS_MAX).contains(&names.len()) && is_sound && assignment.guesses.is_empty()).then_some(assignment)
    }

    /// A statement without a name goes on with the latest, unless it looks like the start of another session.
    /// In a literal text it always does.
    fn filled(style: Style, marked: &[Marked], is_literal: bool) -> Assignment {
        let mut named = Vec::from_iter(marked.iter().map(|it| it.name(style)));
        let mut sessions: Vec<Progress> = Vec::new();
        for (section, _) in named.iter_mut().flatten() {
            let Section::Session(name) = section else { continue };
            match sessions.iter().find(|it| it.name.eq_ignore_ascii_case(name)) {
                Some(known) => known.name.clone_into(name),
                None => sessions.push(Progress { name: name.clone(), ..Progress::default() }),
            }
        }

        let is_lonely = sessions.len() < 2;
        // A transaction that is set apart by a comment, or from the only marker by a blank line, may have lost its own marker.
        let is_apart = |pair: &[Marked]| {
            let is_next = pair[0].entry.lexemes.begin("COMMIT|ROLLBACK|END") && is_begin(pair[1].entry);
            is_next && pair[1].name(style).is_none() && (pair[1].has_heading() || is_lonely && pair[1].follows_gap)
        };
        let is_literal = is_literal && !marked.windows(2).any(is_apart);
        let mut assignment = Assignment { sections: Vec::new(), guesses: Vec::new(), style };
        let mut current = (Section::Setup, 0);
        let mut is_in_setup = true;
        for (index, (statement, name)) in marked.iter().zip(named).enumerate() {
            let entry = statement.entry;
            let is_new = name.as_ref().is_some_and(|it| it.0 != current.0);
            let is_unnamed = name.is_none();
            current = name.unwrap_or(current);
            if is_literal {
                assignment.sections.push(current.clone());
                continue;
            }

            // A label can stand above the tables, and the tables below the sessions.
            let leaves_setup = match (&current.0, style) {
                (Section::Setup, Style::Unnamed) | (Section::Session(_), _) => entry.may_begin_session(),
                _ => is_begin(entry) && marked.get(index + 1).is_some_and(|next| next.entry.may_begin_session()),
            };
            is_in_setup = entry.lexemes.begin(DEFINITIONS) || is_in_setup && !is_new && !leaves_setup;
            if is_in_setup {
                if current.0 != Section::Setup && style != Style::Prefixes && entry.lexemes.begin(DEFINITIONS) {
                    assignment
                        .guess(entry.line, invalid("The setup is taken to go on here.", "这里按初始化部分处理。"));
                }
                assignment.sections.push((Section::Setup, 0));
                continue;
            }

            let own = sessions.iter().position(|it| current.0 == Section::Session(it.name.clone()));
            let starts =
                own.map_or(current.0 == Section::Setup, |own| sessions[own].gives_way(statement, style, is_lonely));
            let other = sessions.iter().enumerate().position(|(position, it)| it.is_open && Some(position) != own);
            if is_unnamed && starts && sessions.len() < SESSIONS_MAX {
                sessions.push(Progress { name: unused_name(&sessions), ..Progress::default() });
                current = (Section::Session(sessions[sessions.len() - 1].name.clone()), entry.line);
                if style != Style::Unnamed {
                    assignment.guess(
                        entry.line,
                        invalid("Another session is taken to begin here.", "这里按另一个会话的开头处理。"),
                    );
                }
            } else if let Some(other) =
                other.filter(|_| is_unnamed && statement.follows_prose() && statement.turns_to_other())
            {
                current = (Section::Session(sessions[other].name.clone()), entry.line);
            } else if is_unnamed && own.is_some_and(|own| sessions[own].may_have_ended(statement, style)) {
                assignment.guess(
                    entry.line,
                    invalid(
                        "This statement has no label, and is taken to be in the session before it.",
                        "这条语句没有标明会话，按属于前一个会话处理。",
                    ),
                );
            }

            if let Some(session) = sessions.iter_mut().find(|it| current.0 == Section::Session(it.name.clone())) {
                session.follow(entry);
            }
            assignment.sections.push(current.clone());
        }

        // A third terminal often only looks at the locks.
        for idle in sessions.iter().filter(|it| !it.has_query && !it.has_begun && !is_literal) {
            for (section, _) in assignment.sections.iter_mut().filter(|it| it.0 == Section::Session(idle.name.clone()))
            {
                *section = Section::Setup;
            }
        }
        assignment
    }

    fn guess(&mut self, line: u32, guess: Error) {
        if self.guesses.iter().all(|it| it.message != guess.message) {
            self.guesses.push(guess.at(line));
        }
    }

    /// A comment that may name a section, and has not, could have merged two sessions or dropped an assertion.
    fn doubt_remarks(&mut self, marked: &[Marked], remarks: &[Remark]) {
        for remark in remarks.iter().filter(|it| it.kind == Kind::Comment && it.place == Place::Before) {
            if let Err(why) = marker::read(&remark.text) {
                self.guess(remark.line, Error::new(why));
            }
        }

        for (statement, (section, named_on)) in marked.iter().zip(self.sections.clone()) {
            // Beside a marker, a label only describes the section.
            let has_marker = statement.before.iter().any(|it| matches!(marker::read(&it.text), Ok(Some(_))));
            let before = statement.before.iter().filter(|_| !has_marker);
            for remark in before.chain(statement.after).filter(|it| it.kind != Kind::Session) {
                let label = marker::label(&remark.text).filter(|it| it.is_bare || remark.place == Place::Before);
                let named = marker::read(&remark.text).ok().flatten().or(label.map(|it| Section::Session(it.name)));
                // Above the setup, a sentence about a session may have meant to begin it.
                let is_passed_over = statement.precedes_label && !self.has_markers();
                let named = named.or(marker::mentioned(&remark.text).filter(|_| is_passed_over).map(Section::Session));
                let is_ignored = match (&named, &section) {
                    (Some(Section::Session(name)), Section::Session(own)) => !marker::is_same(name, own),
                    (named, _) => named.is_some() && !statement.entry.is_inspection(),
                };
                let is_superseded = remark.line < named_on && self.style != Style::TrailingLabels;
                if is_ignored && (!is_superseded || section == Section::Setup) {
                    self.guess(
                        remark.line,
                        invalid(
                            "This may begin another section, but is taken as a comment.",
                            "这里可能是另一个会话或断言的开头，但按普通注释处理。",
                        ),
                    );
                }
            }

            let naming = statement.before.iter().chain(statement.after).filter(|it| it.line == named_on);
            let is_documented =
                |it: &Remark| it.kind == Kind::Session || marker::label(&it.text).is_some_and(|it| it.is_bare);
            let is_labelled = matches!(self.style, Style::Labels | Style::TrailingLabels) && !has_marker;
            if is_labelled && naming.clone().next().is_some() && !naming.clone().any(is_documented) {
                self.guess(named_on, invalid("This sentence is taken to name a session.", "这句话按会话的标记处理。"));
            }
        }
    }

    /// While another session is unfinished, any comment may go back to it, as `-- in the first window` does.
    fn doubt_returns(&mut self, marked: &[Marked]) {
        let mut sessions: BTreeMap<String, Progress> = BTreeMap::new();
        for (statement, (section, _)) in marked.iter().zip(self.sections.clone()) {
            let Section::Session(name) = section else { continue };
            // Labels suggest transactions, even without `BEGIN`.
            let is_unfinished = |it: &Progress| it.is_open || !self.has_markers() && it.has_query && !it.has_just_ended;
            let may_return = sessions.iter().any(|(other, it)| *other != name && is_unfinished(it));
            let comment = statement.before.iter().find(|it| it.kind == Kind::Comment && is_heading(it));
            if let Some(comment) = comment.filter(|_| may_return && statement.name(self.style).is_none()) {
                self.guess(
                    comment.line,
                    invalid(
                        "This may go back to an unfinished session, but is taken as a comment.",
                        "这里可能切回了另一个尚未结束的会话，但按普通注释处理。",
                    ),
                );
            }
            sessions.entry(name).or_default().follow(statement.entry);
        }
    }

    /// Says where the sessions come from, unless that is documented.
    fn describe(&mut self, entries: &[Entry]) {
        let names = self.names();
        let in_sessions = entries.iter().zip(&self.sections).filter(|(_, it)| matches!(it.0, Section::Session(_)));
        let queries = in_sessions.filter(|(entry, _)| is_query(entry)).count();

        // One statement after the rows asks which locks it takes.
        let guess = match self.style {
            Style::Markers => return,
            Style::Labels | Style::TrailingLabels if names.len() > 1 => return,
            _ if names.len() < 2 && queries < 2 => return,
            _ if names.len() < 2 => Text::new(
                "The statements are taken as one session, because nothing marks a second.",
                "没有找到第二个会话的标记，因此这些语句按同一个会话处理。",
            ),
            Style::Unnamed => Text::new(
                "Each transaction, or each block of statements, is taken as a session of its own.",
                "每个事务或每段语句按一个单独的会话处理。",
            ),
            _ => {
                let names = Text::list(names.iter().map(|name| say!("{name}", "{name}")));
                say!("The markers {names} are taken as sessions.", "标记 {names:#} 被视为各个会话。")
            }
        };
        self.guesses.insert(0, Error::new(guess));
    }
}

impl Marked<'_> {
    /// The section that its remarks name, and the line on which they do.
    fn name(&self, style: Style) -> Option<(Section, u32)> {
        let first = |remarks: &mut dyn Iterator<Item = &Remark>, name: &dyn Fn(&Remark) -> Option<String>| {
            remarks.filter_map(|it| Some((Section::Session(name(it)?), it.line))).next()
        };
        let before = self.before.iter().rev();
        let marker = before.clone().find_map(|it| Some((marker::read(&it.text).ok()??, it.line)));
        let short = |it: &Remark| marker::short_name(&it.text);

        marker.or_else(|| match style {
            Style::Markers => first(&mut before.filter(|it| it.kind != Kind::Comment), &|it| {
                label(it).or(marker::mentioned(&it.text))
            }),
            Style::Labels => first(&mut before.clone(), &label).or_else(|| {
                first(&mut before.clone().filter(|it| !self.precedes_label || it.position == self.position), &|it| {
                    marker::mentioned(&it.text)
                })
            }),
            Style::TrailingLabels => {
                first(&mut self.after.iter(), &trailing_label).or_else(|| self.name(Style::Labels))
            }
            Style::Prefixes => first(&mut before.filter(|it| it.position == self.position), &short),
            Style::Numbered => first(&mut before.clone(), &|it| {
                let (_, number) = marker::numbered_words(&it.text).into_iter().rfind(|(word, _)| *word == self.noun)?;
                Some(number.to_owned())
            }),
            Style::Suffixes => first(&mut self.after.iter(), &short),
            Style::Headings => first(&mut before.filter(|it| it.position < self.position).take(1), &short),
            Style::Unnamed => None,
        })
    }

    fn has_own_label(&self) -> bool {
        self.before.iter().any(|it| it.position == self.position && label(it).is_some())
            || self.after.iter().any(|it| trailing_label(it).is_some())
    }

    /// Whether a remark that is no label stands before it.
    fn has_heading(&self) -> bool {
        self.before.iter().any(is_heading)
    }

    fn follows_prose(&self) -> bool {
        self.before.iter().any(|it| it.kind == Kind::Prose)
    }

    fn turns_to_other(&self) -> bool {
        self.before.iter().map(|it| it.text.to_lowercase()).any(|it| it.contains("other ") || it.contains("另一"))
    }
}

impl Progress {
    fn follow(&mut self, entry: &Entry) {
        if entry.is_inspection() {
            return;
        }

        self.has_just_ended = entry.lexemes.begin("COMMIT|ROLLBACK|END|ABORT") && !entry.lexemes.include("TO");
        self.is_open = is_begin(entry) || self.is_open && !self.has_just_ended;
        self.has_begun |= self.is_open;
        self.has_query |= !entry.lexemes.begin("USE|SET");
    }

    /// Whether a statement without a name is more likely the first of another session than the next of this one.
    fn gives_way(&self, next: &Marked, style: Style, is_lonely: bool) -> bool {
        if self.is_open || next.entry.is_inspection() {
            return is_begin(next.entry);
        }

        if style == Style::Unnamed || is_lonely && style != Style::Markers {
            return self.has_query
                && (self.has_just_ended || next.follows_gap)
                && !next.entry.lexemes.begin("COMMIT|ROLLBACK");
        }
        self.has_just_ended
            && (next.follows_prose() || next.turns_to_other() || is_lonely && next.follows_gap)
            && is_begin(next.entry)
    }

    /// Whether a statement without a name could be a third session's.
    fn may_have_ended(&self, next: &Marked, style: Style) -> bool {
        match style {
            Style::TrailingLabels => true,
            Style::Labels => self.has_just_ended && !next.before.is_empty(),
            Style::Markers => self.has_just_ended && is_begin(next.entry) && next.has_heading(),
            _ => false,
        }
    }
}

/// A label on a statement beats a sentence above it. It beats labels above too, if most statements have one.
fn beats_lines_above(style: Style, marked: &[Marked]) -> bool {
    let count = |test: &dyn Fn(&Marked) -> bool| marked.iter().filter(|it| test(it)).count();
    let is_most = |named: usize| named * 2 > count(&|it| !it.is_in_setup);
    let labelled = count(&|it| {
        let is_named = |remark: &Remark| remark.position == it.position && marker::mentioned(&remark.text).is_some();
        it.before.iter().any(|remark| label(remark).is_some() || is_named(remark))
    });

    if style == Style::TrailingLabels {
        let own = count(&|it| it.after.iter().any(|remark| trailing_label(remark).is_some()));
        let has_bare = marked.iter().flat_map(|it| it.after).any(|remark| label(remark).is_some());
        return own > labelled && is_most(own) || labelled == 0 && has_bare;
    }
    // Without `BEGIN`, nothing tells names from remarks such as "blocks", so sentences that name the sessions count more.
    let is_clear = marked.iter().any(|it| is_begin(it.entry)) || count(&|it| it.name(Style::Labels).is_some()) < 2;
    let has_sentence = marked.iter().any(|it| matches!(it.name(Style::Labels), Some((Section::Session(_), _))));
    labelled == 0 && has_sentence && is_clear && is_most(count(&|it| it.name(style).is_some()))
}

/// The session that a remark names, if that is all that it does.
fn label(remark: &Remark) -> Option<String> {
    match remark.kind {
        Kind::Session => Some(remark.text.clone()),
        _ => marker::label(&remark.text).filter(|it| it.is_bare).map(|it| it.name),
    }
}

fn trailing_label(remark: &Remark) -> Option<String> {
    match marker::read(&remark.text) {
        Ok(Some(Section::Session(name))) => Some(name),
        _ => marker::label(&remark.text).map(|it| it.name),
    }
}

fn marked<'s>(script: &'s Script, entries: &'s [Entry]) -> Vec<Marked<'s>> {
    let remarks = &script.remarks;
    let noun = most_numbered(remarks);
    let mut all = Vec::new();
    let mut end = None;
    let mut is_in_setup = true;
    for (source, entry) in script.statements.iter().zip(entries) {
        let start = remarks.partition_point(|it| Some(it.position) <= end);
        let middle = remarks.partition_point(|it| (it.position, it.place == Place::After) < (source.first, true));
        let stop = remarks.partition_point(|it| it.position <= source.last);
        let follows_gap = end.is_some_and(|end| source.first > end + 1);
        let before = &remarks[start.min(middle)..middle];
        let after = &remarks[middle..stop];
        is_in_setup &= !entry.may_begin_session() && after.iter().all(|it| trailing_label(it).is_none());
        all.push(Marked {
            entry,
            position: source.first,
            before,
            after,
            follows_gap,
            is_in_setup,
            precedes_label: false,
            noun: noun.clone(),
        });
        end = Some(source.last);
    }

    let count = all.partition_point(|it| it.is_in_setup);
    let (setup, others) = all.split_at_mut(count);
    let has_label = others.first().is_some_and(Marked::has_own_label);
    for statement in setup.iter_mut() {
        statement.precedes_label = has_label;
    }
    all
}

/// The word that the remarks use most with a number, among those that have at least two.
fn most_numbered(remarks: &[Remark]) -> String {
    let mut numbers: BTreeMap<String, Vec<&str>> = BTreeMap::new();
    for (word, number) in remarks.iter().flat_map(|it| marker::numbered_words(&it.text)) {
        numbers.entry(word).or_default().push(number);
    }
    numbers.retain(|_, all| all.iter().any(|it| *it != all[0]));
    numbers.into_iter().max_by_key(|(_, all)| all.len()).map(|(word, _)| word).unwrap_or_default()
}

fn is_prose(remark: &Remark) -> bool {
    remark.kind == Kind::Prose && !marker::label(&remark.text).is_some_and(|label| label.is_bare)
}

fn is_heading(remark: &Remark) -> bool {
    marker::label(&remark.text).is_none() && transcript::prompt(&remark.text).is_none()
}

fn is_begin(entry: &Entry) -> bool {
    entry.lexemes.begin(BEGINS)
}

fn is_query(entry: &Entry) -> bool {
    block::is_query(&entry.lexemes) && !entry.is_inspection()
}

/// The next number after numbers, or else the next letter.
fn unused_name(sessions: &[Progress]) -> String {
    let names = if sessions.iter().any(|it| it.name.starts_with(char::is_numeric)) { '1'..='9' } else { 'A'..='I' };
    names.map(String::from).find(|name| sessions.iter().all(|it| !marker::is_same(&it.name, name))).unwrap_or_default()
}

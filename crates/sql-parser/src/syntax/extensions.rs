//! Takes out of a statement what `sqlparser` reads only in part: locking clauses, assignments to variables, and hints.

use faultline_database::{Engine, Locking, Mode, Wait};
use faultline_sql::workload::Source;
use sqlparser::tokenizer::{Token, Whitespace};

use super::{Cursor, Lexeme, Lexemes, Name, lex};
use crate::refusal::{At, Result, Unsupported};

const MODES: [(&str, Mode); 4] = [
    ("FOR UPDATE", Mode::Exclusive),
    ("FOR NO KEY UPDATE", Mode::NoKeyExclusive),
    ("FOR SHARE|LOCK IN SHARE MODE", Mode::Shared),
    ("FOR KEY SHARE", Mode::KeyShared),
];

#[derive(Default)]
pub(crate) struct Extensions {
    /// The rest of the statement. `SET @x = …` and `DO …` have become a `SELECT`.
    pub standard: Vec<Lexeme>,
    pub locking: Option<LockingClause>,
    /// The table and the index of `/*+ INDEX(…) */`.
    pub hint: Option<(Name, Name)>,
    /// The variables that it sets.
    pub targets: Vec<(String, Source)>,
}

pub(crate) struct LockingClause {
    pub locking: Locking,
    pub of: Option<Name>,
}

impl Extensions {
    pub fn extract(lexemes: &[Lexeme], engine: Engine) -> Result<Extensions> {
        let mut extensions = Extensions::default();
        let mut lexemes = lexemes.to_vec();
        if let Some(Lexeme { token: Token::Whitespace(Whitespace::MultiLineComment(hint)), line, .. }) = lexemes.get(1)
        {
            extensions.hint = Some(index_hint(hint, *line).map_err(|_| Unsupported::Hint.at(*line))?);
            lexemes.remove(1);
            lexemes.iter_mut().skip(1).take(1).for_each(|next| next.follows_space = true);
        }
        if let Some(hint) = lexemes.iter().find(|lexeme| matches!(lexeme.token, Token::Whitespace(_))) {
            return Err(Unsupported::Hint.at(hint.line));
        }

        let Some((variable, query)) = assigned_query(&lexemes) else {
            extensions.scan(&lexemes, engine)?;
            return Ok(extensions);
        };
        extensions.scan(query, engine)?;
        extensions.targets.push((variable.to_owned(), Source::Subquery(0)));
        if engine == Engine::InnoDb {
            // InnoDB gives a consistent read only to a statement that is itself a SELECT.
            extensions.locking.get_or_insert(LockingClause { locking: Locking::blocking(Mode::Shared), of: None });
        }
        Ok(extensions)
    }

    fn scan(&mut self, lexemes: &[Lexeme], engine: Engine) -> Result<()> {
        let mut cursor = Cursor::new(lexemes, engine);
        let first = cursor.read(Some)?;
        let is_select = first.is_any("SELECT|SET|DO");
        self.standard.push(if first.is_any("SET|DO") {
            Lexeme { token: Token::make_keyword("SELECT"), text: "SELECT".to_owned(), ..*first }
        } else {
            first.clone()
        });

        let mut has_result = is_select;
        // The position in the select list, until that ends.
        let mut item = is_select.then_some(0);
        while let [next, after @ ..] = cursor.rest() {
            if next.depth != first.depth {
                self.standard.push(cursor.read(Some)?.clone());
            } else if has_result && cursor.eat("INTO") {
                self.read_targets(&mut cursor)?;
            } else if is_select
                && self.locking.is_none()
                && let Some(mode) = cursor.choose(&MODES)
            {
                self.locking = Some(locking_clause(&mut cursor, mode)?);
            } else if let (Some(position), Some(variable)) = (item, next.variable())
                && self.standard.last().is_some_and(|last| last.is_any("SELECT|,"))
                && after.begin(if first.is("SET") { "=|:=" } else { ":=" })
            {
                self.targets.push((variable.to_owned(), Source::LastRow(position)));
                cursor.read(Some)?;
                cursor.read(Some)?;
                self.standard.push(Lexeme { follows_space: true, ..cursor.read(Some)?.clone() });
            } else {
                has_result |= next.is("RETURNING");
                item = item.filter(|_| !next.is("FROM")).map(|position| position + usize::from(next.is(",")));
                self.standard.push(cursor.read(Some)?.clone());
            }
        }
        self.check_assignments()
    }

    fn read_targets(&mut self, cursor: &mut Cursor) -> Result<()> {
        for position in 0.. {
            let variable = cursor.read(Lexeme::variable).map_err(|_| Unsupported::Assignment.at(cursor.line()))?;
            self.targets.push((variable.to_owned(), Source::OnlyRow(position)));
            if !cursor.eat(",") {
                break;
            }
        }
        Ok(())
    }

    /// Variables are substituted before execution, whereas `:=` takes effect between items and rows.
    fn check_assignments(&self) -> Result<()> {
        let is_single = !self.standard.iter().any(|lexeme| lexeme.depth == 0 && lexeme.is_any("FROM|,"));
        let is_assigned =
            |name| self.targets.iter().any(|(target, source)| target == name && matches!(source, Source::LastRow(_)));
        match self
            .standard
            .iter()
            .find(|lexeme| lexeme.is(":=") || !is_single && lexeme.variable().is_some_and(is_assigned))
        {
            Some(lexeme) => Err(Unsupported::Assignment.at(lexeme.line)),
            None => Ok(()),
        }
    }
}

/// The parts of `SET @x = (SELECT …)`.
fn assigned_query(lexemes: &[Lexeme]) -> Option<(&str, &[Lexeme])> {
    let [set, variable, equals, _, query @ .., close] = lexemes else { return None };
    let is_whole = query.begin("SELECT") && query.iter().all(|lexeme| lexeme.depth > 0) && close.depth == 0;
    (set.is("SET") && equals.is_any("=|:=") && is_whole).then_some((variable.variable()?, query))
}

fn locking_clause(cursor: &mut Cursor, mode: Mode) -> Result<LockingClause> {
    let of = cursor.eat("OF").then(|| cursor.name()).transpose()?;
    let wait = cursor.choose(&[("NOWAIT", Wait::NoWait), ("SKIP LOCKED", Wait::SkipLocked)]).unwrap_or(Wait::Block);
    // Another word would become the table's alias.
    if !cursor.sees("INTO|LIMIT|OFFSET|FETCH") {
        cursor.finish()?;
    }
    Ok(LockingClause { locking: Locking { mode, wait }, of })
}

fn index_hint(comment: &str, line: u32) -> Result<(Name, Name)> {
    let lexemes = lex(comment, line, Engine::InnoDb)?;
    let mut cursor = Cursor::new(&lexemes, Engine::InnoDb);
    cursor.expect("+ INDEX (")?;
    let names = (cursor.name()?, cursor.name()?);
    cursor.expect(")")?;
    cursor.finish()?;
    Ok(names)
}

//! A statement as the replay script sends it to a real server.

use faultline_database::{Engine, Locking, Statement, Wait};
use faultline_sql::workload::Piece;
use sqlparser::tokenizer::Token;

use crate::resolve::Resolved;
use crate::schema::Catalog;
use crate::syntax::{Extensions, Lexeme, Lexemes, LockingClause, string_literal};
use crate::variables::Variables;

/// The script has the values of the run in place of variables, as an application would send them.
pub(crate) fn pieces(
    catalog: &Catalog,
    variables: &Variables,
    extensions: &Extensions,
    resolved: &Resolved,
) -> Vec<Piece> {
    let lexemes = portable(&with_locking_clauses(extensions), catalog.schema.engine);
    let hint = hint(catalog, extensions, resolved);
    let hinted = if lexemes.begin("INSERT|REPLACE") { lexemes.locate("SELECT") } else { Some(0) };

    let mut pieces = Vec::new();
    for (position, lexeme) in lexemes.iter().enumerate() {
        if lexeme.follows_space && position > 0 {
            append(&mut pieces, " ");
        }
        match lexeme.variable().and_then(|name| variables.position(name)) {
            Some(variable) => pieces.push(Piece::Variable(variable)),
            None => append(&mut pieces, &lexeme.text),
        }
        pieces.extend(hint.clone().filter(|_| Some(position) == hinted));
    }
    pieces
}

/// Each clause follows any `LIMIT`, where both engines accept it.
fn with_locking_clauses(extensions: &Extensions) -> Vec<Lexeme> {
    let mut lexemes = extensions.standard.clone();
    for LockingClause { locking: Locking { mode, wait }, of, select, end } in extensions.lockings.iter().rev() {
        let names = Vec::from_iter(of.iter().map(|name| &*name.text)).join(", ");
        let of = if of.is_empty() { names } else { format!(" OF {names}") };
        let wait = match wait {
            Wait::Block => "",
            Wait::NoWait => " NOWAIT",
            Wait::SkipLocked => " SKIP LOCKED",
        };

        let select = lexemes[*select].clone();
        let limit = lexemes[*end..].iter().take_while(|it| it.depth >= select.depth && !it.is_any("ON|RETURNING"));
        let text = format!("{}{of}{wait}", mode.clause());
        lexemes.insert(end + limit.count(), Lexeme { token: Token::EOF, text, follows_space: true, ..select });
    }
    lexemes
}

fn hint(catalog: &Catalog, extensions: &Extensions, resolved: &Resolved) -> Option<Piece> {
    let is_open = match &resolved.statement {
        _ if catalog.schema.engine != Engine::InnoDb => false,
        Statement::Query(query) => resolved.name.is_some() && (query.access.is_none() || extensions.hint.is_some()),
        Statement::Compound(compound) => !compound.block().sources.is_empty(),
        _ => false,
    };
    is_open.then(|| Piece::IndexHint(resolved.name.clone().unwrap_or_default()))
}

fn append(pieces: &mut Vec<Piece>, text: &str) {
    match pieces.last_mut() {
        Some(Piece::Text(last)) => last.push_str(text),
        _ => pieces.push(Piece::Text(text.to_owned())),
    }
}

/// With the engine's quotes, and without the names of databases and schemas, so that the script stays in its own.
pub(crate) fn portable(lexemes: &[Lexeme], engine: Engine) -> Vec<Lexeme> {
    let mut kept: Vec<Lexeme> = Vec::new();
    let mut rest = lexemes;
    while let Some(first) = rest.first() {
        if is_schema(&kept, rest) {
            rest = &rest[2..];
        }

        let lexeme = &rest[0];
        let names_sequence = kept.last_chunk::<2>().is_some_and(|call| call.begin("NEXTVAL (|SETVAL ("));
        let text = match (lexeme.string(), lexeme.word()) {
            (Some(text), _) if names_sequence => string_literal(text.rsplit('.').next().unwrap_or(text), engine),
            (Some(text), _) => string_literal(text, engine),
            (_, Some(name)) if engine == Engine::Postgres && lexeme.text.starts_with('`') => {
                quoted(&name.to_ascii_lowercase(), engine)
            }
            (_, Some(name)) if name != lexeme.text => quoted(name, engine),
            _ => lexeme.text.clone(),
        };
        kept.push(Lexeme { text, follows_space: first.follows_space, ..lexeme.clone() });
        rest = &rest[1..];
    }
    kept
}

fn is_schema(before: &[Lexeme], rest: &[Lexeme]) -> bool {
    let [name, dot, _, after @ ..] = rest else { return false };
    let is_join_condition = before.last().is_some_and(|last| last.is("ON")) && before.include("JOIN|STRAIGHT_JOIN");
    let is_assignment = before.last_chunk::<2>().is_some_and(|words| words.begin("KEY UPDATE"));
    let precedes_table = match before {
        _ if is_join_condition || is_assignment => false,
        [.., distinct, _] if distinct.is("DISTINCT") => false,
        [.., last] => last.is_any(
            "FROM|JOIN|INTO|INSERT|REPLACE|IGNORE|UPDATE|TABLE|ONLY|EXISTS|REFERENCES|ON|SEQUENCE|NAME|TYPE|::",
        ),
        [] => false,
    };
    dot.is(".") && (precedes_table || name.value() == "public" || after.begin("."))
}

pub(crate) fn quoted(name: &str, engine: Engine) -> String {
    let quote = if engine == Engine::InnoDb { "`" } else { "\"" };
    format!("{quote}{}{quote}", name.replace(quote, &quote.repeat(2)))
}

//! A statement as the replay script sends it to a real server.

use faultline_database::{Action, Engine, Locking, Statement, Wait};
use faultline_sql::workload::Piece;

use crate::resolve::Resolved;
use crate::schema::Catalog;
use crate::syntax::{Extensions, Lexeme, Lexemes, string_literal};
use crate::variables::Variables;

/// The script has the values of the run in place of variables, as an application would send them.
pub(crate) fn pieces(
    catalog: &Catalog,
    variables: &Variables,
    extensions: &Extensions,
    resolved: &Resolved,
) -> Vec<Piece> {
    let lexemes = portable(&extensions.standard, catalog.schema.engine);
    let mut pieces = Vec::new();
    for (position, lexeme) in lexemes.iter().enumerate() {
        if lexeme.follows_space && position > 0 {
            append(&mut pieces, " ");
        }
        match lexeme.variable().and_then(|name| variables.position(name)) {
            Some(variable) => pieces.push(Piece::Variable(variable)),
            None => append(&mut pieces, &lexeme.text),
        }
        if position == 0 {
            pieces.extend(hint(catalog, extensions, resolved));
        }
    }

    if let Some(clause) = &extensions.locking {
        let Locking { mode, wait } = clause.locking;
        let wait = match wait {
            Wait::Block => "",
            Wait::NoWait => " NOWAIT",
            Wait::SkipLocked => " SKIP LOCKED",
        };
        append(&mut pieces, &format!(" {}{wait}", mode.clause()));
    }
    pieces
}

fn hint(catalog: &Catalog, extensions: &Extensions, resolved: &Resolved) -> Option<Piece> {
    let Statement::Query(query) = &resolved.statement else { return None };
    if catalog.schema.engine != Engine::InnoDb || matches!(query.action, Action::Insert(..)) {
        return None;
    }
    let name = &resolved.relation.as_ref()?.name;
    (query.access.is_none() || extensions.hint.is_some()).then(|| Piece::IndexHint(name.clone()))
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
    let precedes_table = match before {
        [.., distinct, _] if distinct.is("DISTINCT") => false,
        [.., last] => {
            last.is_any("FROM|INTO|INSERT|REPLACE|IGNORE|UPDATE|TABLE|ONLY|EXISTS|REFERENCES|ON|SEQUENCE|NAME|TYPE|::")
        }
        [] => false,
    };
    dot.is(".") && (precedes_table || name.value() == "public" || after.begin("."))
}

pub(crate) fn quoted(name: &str, engine: Engine) -> String {
    let quote = if engine == Engine::InnoDb { "`" } else { "\"" };
    format!("{quote}{}{quote}", name.replace(quote, &quote.repeat(2)))
}

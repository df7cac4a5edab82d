//! Checks of a statement's tokens before it is parsed.
//!
//! Most of `sqlparser`'s nodes have no position, so the common unmodelled features are found here, on their exact lines.

use faultline_database::Engine;
use faultline_sql::Error;
use faultline_text::say;
use sqlparser::keywords::Keyword;
use sqlparser::tokenizer::Token;

use super::{Lexeme, Lexemes};
use crate::limits::{self, HEIGHT, NESTING, RECURSION};
use crate::refusal::{At, Result, Unsupported, excerpt, foreign};

const CLAUSES: [(&str, Unsupported); 5] = [
    ("LEFT JOIN|RIGHT JOIN|FULL JOIN|OUTER JOIN|NATURAL JOIN|LATERAL", Unsupported::Join),
    ("UNION|INTERSECT|EXCEPT", Unsupported::Compound),
    (") OVER", Unsupported::Window),
    ("UPDATE IGNORE|DELETE IGNORE|LOW_PRIORITY|HIGH_PRIORITY|INSERT DELAYED", Unsupported::Modifier),
    ("WHERE CURRENT OF", Unsupported::Prepared),
];

/// The engine that lacks a clause, the clause, and its nearest equivalent there.
const MISSING: [(Engine, &str, &str); 9] = [
    (Engine::InnoDb, "ON CONFLICT", "ON DUPLICATE KEY UPDATE"),
    (Engine::InnoDb, "RETURNING", "SELECT … INTO @x"),
    (Engine::InnoDb, "FOR KEY SHARE", "FOR SHARE"),
    (Engine::InnoDb, "FOR NO KEY UPDATE", "FOR UPDATE"),
    (Engine::Postgres, "ON DUPLICATE KEY UPDATE", "ON CONFLICT (…) DO UPDATE"),
    (Engine::Postgres, "INSERT IGNORE", "ON CONFLICT DO NOTHING"),
    (Engine::Postgres, "REPLACE INTO", "ON CONFLICT (…) DO UPDATE"),
    (Engine::Postgres, "FORCE INDEX", "/*+ INDEX(table name) */"),
    (Engine::Postgres, "USE INDEX", "/*+ INDEX(table name) */"),
];

/// Bounds the height of the tree that `sqlparser` would build.
pub(crate) fn complexity(lexemes: &[Lexeme]) -> Result<()> {
    // For each depth, the operators since the last comma. They include those within closed brackets.
    let mut current = [0; NESTING + 2];
    let mut longest = [0; NESTING + 2];
    let mut queries = 0;
    for lexeme in lexemes {
        let depth = lexeme.depth;
        if depth > NESTING {
            return Err(too_deep().at(lexeme.line));
        }

        match &lexeme.token {
            Token::Comma => current[depth] = 0,
            Token::RParen | Token::RBracket => {
                current[depth] += std::mem::take(&mut longest[depth + 1]);
                current[depth + 1] = 0;
            }
            Token::Word(word) if word.keyword == Keyword::NoKeyword => {}
            // A chain of set operations continues past the commas of its select lists.
            Token::Word(word) if matches!(word.keyword, Keyword::UNION | Keyword::INTERSECT | Keyword::EXCEPT) => {
                queries += 1
            }
            Token::Number(..) | Token::SingleQuotedString(_) | Token::Period => {}
            _ => current[depth] += 1,
        }
        longest[depth] = longest[depth].max(current[depth]);
        limits::enforce(
            current[depth].max(queries),
            limits::OPERATORS,
            "operators and keywords in an expression",
            "一个表达式中运算符和关键字数量",
        )
        .map_err(|error| error.at(lexeme.line))?;
    }
    Ok(())
}

/// At its recursion limit, `sqlparser` reads `NOT` and `CASE` as names and reports a syntax error, so this counts ahead of it.
fn recursion(lexemes: &[Lexeme]) -> Result<()> {
    // The query, its outermost expression and the innermost operand.
    const BASE: usize = 3;

    let mut enclosing = Vec::new();
    let mut level = BASE;
    for lexeme in lexemes {
        if lexeme.is_any("(|CASE") {
            level += 1;
            enclosing.push(level);
        } else if lexeme.is_any("NOT|AND|OR|+|-|*|/|%|=|<>|!=|<|<=|>|>=") {
            level += 1;
        } else {
            enclosing.pop_if(|_| lexeme.is_any(")|END"));
            level = enclosing.last().copied().unwrap_or(BASE);
        }

        if level > RECURSION {
            return Err(too_deep().at(lexeme.line));
        }
    }
    Ok(())
}

pub(crate) fn too_deep() -> Error {
    Error::new(say!(
        "This expression is nested too deeply: the limits are {NESTING} levels of parentheses, {RECURSION} of nested expressions and {HEIGHT} of chained operators. Simplify it.",
        "表达式嵌套过深：括号最多 {NESTING} 层，子表达式最多 {RECURSION} 层，连续运算最多 {HEIGHT} 层。请简化。"
    ))
}

/// For a `SELECT`, `INSERT`, `UPDATE` or `DELETE`.
pub(crate) fn clauses(lexemes: &[Lexeme], engine: Engine) -> Result<()> {
    for (pattern, feature) in CLAUSES {
        if let Some(index) = lexemes.locate(pattern) {
            return Err(feature.at(lexemes[index].line));
        }
    }
    for (_, clause, replacement) in MISSING.into_iter().filter(|(lacking, ..)| *lacking == engine) {
        if let Some(index) = lexemes.locate(clause) {
            return Err(foreign(engine, clause, replacement).at(lexemes[index].line));
        }
    }
    recursion(lexemes)
}

/// The error for a statement of a kind that is not read.
pub(crate) fn unknown_statement(lexemes: &[Lexeme]) -> Error {
    let creates = |kinds| lexemes.begin("CREATE") && lexemes.include(kinds);
    let feature = if lexemes.begin("CALL|DO|IF") || creates("TRIGGER|FUNCTION|PROCEDURE|RULE|EVENT") {
        Unsupported::Routine
    } else if creates("VIEW") {
        Unsupported::View
    } else if lexemes.begin("LOCK|UNLOCK|FLUSH") {
        Unsupported::TableLock
    } else if lexemes.begin("PREPARE|EXECUTE|DECLARE|FETCH") {
        Unsupported::Prepared
    } else if lexemes.begin("COPY") {
        Unsupported::Copy
    } else {
        let start = excerpt(&lexemes.written());
        return Error::new(say!(
            "`{start}` is not a modelled statement. Use SELECT, INSERT, UPDATE, DELETE or transaction control. Begin a remark with `-- `, and a session with `-- session NAME`.",
            "`{start}` 不是已建模的语句。请使用 SELECT、INSERT、UPDATE、DELETE 或事务控制语句。注释以 `-- ` 开头，会话以 `-- session 名称` 开头。"
        ));
    };
    feature.into()
}

//! Tells a statement's columns from its keywords by their places, because `no`, `key` or `value` can be either.

use sqlparser::tokenizer::Token;

use crate::syntax::{Lexeme, Lexemes};

/// An operand follows each of these, where it follows one itself.
const INFIXES: &str = "SELECT|WHERE|AND|OR|XOR|SET|BY|ON|WHEN|THEN|ELSE|HAVING|RETURNING|BETWEEN|LIKE|ILIKE|DIV|MOD";
/// These stand before an operand, where one is due.
const PREFIXES: &str = "SELECT|DISTINCT|ALL|NOT|CASE|WHEN|EXISTS|BINARY|(|-|+";
const CONSTANTS: &str = "NULL|TRUE|FALSE|DEFAULT|CURRENT_TIMESTAMP|CURRENT_DATE|LOCALTIMESTAMP|UTC_TIMESTAMP|UTC_DATE";
const UPSERTS: &str = "ON DUPLICATE KEY|ON CONFLICT (|ON CONFLICT DO|ON CONFLICT ON";

/// The positions of the words that stand where a value does, and are no function, qualifier or constant.
pub(super) fn positions(lexemes: &[Lexeme]) -> Vec<usize> {
    let mut columns = Vec::new();
    let mut is_operand_due = false;
    for (position, lexeme) in lexemes.iter().enumerate() {
        let next = lexemes.get(position + 1);
        if !is_operand_due {
            is_operand_due = precedes_operand(lexemes, position);
        } else if !is_prefix(lexeme, next) {
            is_operand_due = false;
            if lexeme.word().is_some() && !lexeme.is_any(CONSTANTS) && !next.is_some_and(|it| it.is_any("(|.")) {
                columns.push(position);
            }
        }
    }
    columns
}

fn precedes_operand(lexemes: &[Lexeme], position: usize) -> bool {
    let lexeme = &lexemes[position];
    match lexeme.token {
        Token::Word(_) => {
            let ends = |phrase: &str| {
                let start = (position + 1).checked_sub(phrase.split(' ').count());
                start.is_some_and(|start| lexemes[start..].begin(phrase))
            };
            ends("DUPLICATE KEY UPDATE")
                || ends("DISTINCT FROM")
                || lexeme.is_any(INFIXES) && !lexemes[position..].begin(UPSERTS)
        }
        Token::Number(..) | Token::SingleQuotedString(_) | Token::Placeholder(_) | Token::Whitespace(_) => false,
        _ => !lexeme.is_any(")|]|::"),
    }
}

/// Also an optimizer hint, and the type in `DATE '2020-01-01'` or `INTERVAL 1 DAY`.
fn is_prefix(lexeme: &Lexeme, next: Option<&Lexeme>) -> bool {
    let is_value =
        |it: &Lexeme| matches!(it.token, Token::Number(..) | Token::SingleQuotedString(_) | Token::Placeholder(_));
    let is_type = lexeme.word().is_some() && next.is_some_and(is_value);
    lexeme.is_any(PREFIXES) || is_type || matches!(lexeme.token, Token::Whitespace(_))
}

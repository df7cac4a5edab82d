//! From source text to a syntax tree.

pub mod ast;
mod definition;
mod expression;
pub mod lexer;
pub mod parser;
pub mod pasted;
mod recovery;
mod spelling;
mod string;
pub mod walk;

use lexer::{Lexer, Token};
use parser::{Program, parse};

/// A file with its tokens and its syntax tree.
pub struct Parsed {
    pub tokens: Vec<Token>,
    /// Each with its line.
    pub comments: Vec<(u16, String)>,
    /// Its errors start with the lexer's.
    pub program: Program,
}

impl Parsed {
    /// `margins` has, for each line, how many characters were removed from its start.
    pub fn of(text: &str, margins: &[u16]) -> Parsed {
        let letters: Vec<char> = text.chars().collect();
        let Lexer { tokens, comments, mut errors, is_abandoned, .. } = Lexer::file(&letters, margins, 1);
        let program = if is_abandoned { Program::default() } else { parse(&tokens) };
        errors.extend(program.errors);
        Parsed { tokens, comments, program: Program { errors, ..program } }
    }
}

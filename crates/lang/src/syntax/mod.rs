//! From source text to a syntax tree.

pub mod ast;
mod expression;
pub mod lexer;
pub mod parser;
mod string;

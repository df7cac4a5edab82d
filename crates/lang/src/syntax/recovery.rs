//! Error recovery: the parser records an error, and goes on with the next statement.

use super::ast::{Block, Statement, StatementKind};
use super::lexer::Kind;
use super::parser::Parser;
use crate::error::Error;

impl Parser<'_> {
    pub(super) fn recovering_statement(&mut self, block: &mut Block) {
        let start = self.next;
        let at = self.peek().at;
        if let Err(error) = self.statement(block) {
            self.recover(start, *error);
            block.push(Statement { kind: StatementKind::Invalid, at });
        }
    }

    /// Skips the rest of the statement that began at the token `start`. Its blocks are still searched for errors.
    pub(super) fn recover(&mut self, start: usize, error: Error) {
        // The lexer has a better message.
        if self.peek().kind != Kind::Invalid {
            self.program.errors.push(error);
        }

        let previous = self.tokens.get(start..self.next).and_then(<[_]>::last);
        let has_ended = previous.is_some_and(|token| matches!(token.kind, Kind::Newline | Kind::Dedent));
        if !has_ended && self.peek().kind != Kind::Indent {
            self.skip_line();
        }

        // Its later clauses go too, or each would be an error of its own.
        loop {
            if self.peek().kind == Kind::Indent && self.indented(&mut Vec::new()).is_err() {
                self.skip_block();
            }
            if !matches!(self.word(), "elif" | "else" | "except" | "finally") {
                break;
            }
            self.skip_line();
        }

        for token in self.tokens.get(start..self.next).unwrap_or_default() {
            if let Kind::Name(name) = &token.kind
                && !self.program.doubtful.contains(name)
            {
                self.program.doubtful.push(name.clone());
            }
        }
    }

    fn skip_line(&mut self) {
        while self.peek().kind != Kind::End && self.advance().kind != Kind::Newline {}
    }

    fn skip_block(&mut self) {
        let mut depth = 0;
        loop {
            match self.advance().kind {
                Kind::Indent => depth += 1,
                Kind::Dedent if depth > 1 => depth -= 1,
                Kind::Dedent | Kind::End => return,
                _ => {}
            }
        }
    }
}

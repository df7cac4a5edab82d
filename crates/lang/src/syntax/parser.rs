//! The recursive-descent parser: its token cursor, and statements.

use super::ast::{Block, Case, Expression, Handler, Name, Statement, StatementKind};
use super::lexer::{Kind, Token, no_floats};
use crate::bytecode::Binary;
use crate::error::{Error, Location, Result};
use crate::limits;
use faultline_text::{Text, say};

pub struct Parser<'a> {
    /// They end with [`Kind::End`].
    pub(super) tokens: &'a [Token],
    pub(super) next: usize,
    pub(super) depth: usize,
    /// Whether it is in the arguments of `sleep`, where a decimal is a number of seconds.
    pub(super) is_in_sleep: bool,
    pub(super) program: Program,
}

#[derive(Default)]
pub struct Program {
    pub block: Block,
    pub errors: Vec<Error>,
    /// The names in statements with errors. They may well be defined there.
    pub doubtful: Vec<String>,
    /// The names that imports would define.
    pub imported: Vec<String>,
}

pub fn parse(tokens: &[Token]) -> Program {
    let mut parser = Parser::new(tokens, 0);
    let mut block = Vec::new();
    while parser.peek().kind != Kind::End {
        parser.recovering_statement(&mut block);
    }
    Program { block, ..parser.program }
}

pub(super) fn too_deep(at: Location) -> Box<Error> {
    let most = limits::SYNTAX_DEPTH;
    let message = say!(
        "This is nested more than {most} levels deep. Move part of it into a variable or a function.",
        "嵌套超过 {most} 层。请把一部分提取为变量或函数。"
    );
    Error::new(at, message)
}

/// Why a piece of Python is not supported, and what to write instead.
fn refusal(word: &str) -> Option<Text> {
    Some(match word {
        "async" | "await" => say!(
            "Remove “{word}”: a call to another node already waits for its response.",
            "请去掉“{word}”：调用其他节点时会自动等待响应。"
        ),
        "global" | "nonlocal" => Text::new(
            "Nodes share no memory. Keep the value in a field of a node.",
            "节点之间不共享内存。请把这个值保存在节点的字段里。",
        ),
        "yield" => Text::new("Generator functions are not supported. Return a list.", "不支持生成器函数。请返回列表。"),
        "/" | "/=" => {
            Text::new("Floats are not supported. Use // for integer division.", "不支持浮点数。整除请使用 //。")
        }
        ":=" => Text::new(
            "“:=” assigns only to a variable. Assign on a line of its own.",
            "“:=”只能给变量赋值。请单独写一行赋值。",
        ),
        "*" | "**" => say!(
            "“{word}” is not supported here. List the values one by one, or pass a list or a dict.",
            "这里不支持“{word}”。请逐个列出，或改为传入列表或字典。"
        ),
        _ => return None,
    })
}

impl<'a> Parser<'a> {
    pub(super) fn new(tokens: &'a [Token], depth: usize) -> Parser<'a> {
        Parser { tokens, next: 0, depth, is_in_sleep: false, program: Program::default() }
    }

    pub(super) fn peek(&self) -> &'a Token {
        self.ahead(0)
    }

    pub(super) fn ahead(&self, count: usize) -> &'a Token {
        &self.tokens[(self.next + count).min(self.tokens.len() - 1)]
    }

    pub(super) fn advance(&mut self) -> &'a Token {
        let token = self.peek();
        self.next += 1;
        token
    }

    /// The next token if it is an operator or a keyword, otherwise the empty string.
    pub(super) fn word(&self) -> &'static str {
        if let Kind::Word(word) = self.peek().kind { word } else { "" }
    }

    pub(super) fn accept(&mut self, word: &str) -> bool {
        let is_next = self.word() == word;
        self.next += usize::from(is_next);
        is_next
    }

    pub(super) fn expect(&mut self, word: &str) -> Result<()> {
        if self.accept(word) { Ok(()) } else { Err(self.expected(say!("“{word}”", "“{word}”"))) }
    }

    pub(super) fn expected(&self, what: Text) -> Box<Error> {
        if let Kind::Decimal(_) = self.peek().kind {
            return no_floats(self.peek().at);
        }

        let message = refusal(self.word()).unwrap_or_else(|| match self.peek().kind {
            Kind::Indent => {
                say!("Unexpected indentation. Align this line with the one above.", "多余的缩进。请与上一行对齐。")
            }
            Kind::Word("=") => {
                say!("Expected {what} here. To compare values, use “==”.", "此处应为{what:#}。比较请使用“==”。")
            }
            _ => say!("Expected {what} here.", "此处应为{what:#}。"),
        });

        let at = self.peek().at;
        match self.word() {
            // The space after it goes too, or the line would be indented.
            "async" | "await" if self.ahead(1).at.line == at.line => {
                Error::new(Location { length: self.ahead(1).at.column.saturating_sub(at.column), ..at }, message)
                    .replacing("")
            }
            _ => Error::new(at, message),
        }
    }

    pub(super) fn name(&mut self) -> Result<Name> {
        let Kind::Name(text) = &self.peek().kind else { return Err(self.expected(Text::new("a name", "名称"))) };
        Ok(Name { text: text.clone(), at: self.advance().at })
    }

    pub(super) fn nested<T>(&mut self, parse: impl FnOnce(&mut Self) -> Result<T>) -> Result<T> {
        if self.depth == limits::SYNTAX_DEPTH {
            return Err(too_deep(self.peek().at));
        }
        self.depth += 1;
        let result = parse(self);
        self.depth -= 1;
        result
    }

    pub(super) fn block(&mut self) -> Result<Block> {
        self.expect(":")?;
        let mut block = Vec::new();
        if self.peek().kind != Kind::Newline {
            self.simple_statements(&mut block)?;
            return Ok(block);
        }

        self.advance();
        if self.peek().kind != Kind::Indent {
            return Err(self.missing_block());
        }
        self.indented(&mut block)?;
        Ok(block)
    }

    fn missing_block(&self) -> Box<Error> {
        if self.tokens.iter().any(|token| token.kind == Kind::Indent) {
            return self.expected(Text::new("an indented block", "缩进的代码块"));
        }
        let message = say!(
            "Expected an indented block here. No line is indented: if you pasted this, copy it again as plain text.",
            "此处应为缩进的代码块。所有行都没有缩进：如果是粘贴的，请以纯文本重新复制。"
        );
        Error::new(self.peek().at, message)
    }

    /// The statements from an indent to its dedent.
    pub(super) fn indented(&mut self, block: &mut Block) -> Result<()> {
        self.nested(|parser| {
            parser.advance();
            while !matches!(parser.peek().kind, Kind::Dedent | Kind::End) {
                parser.recovering_statement(block);
            }
            parser.advance();
            Ok(())
        })
    }

    fn optional_block(&mut self, word: &str) -> Result<Block> {
        if self.accept(word) { self.block() } else { Ok(Vec::new()) }
    }

    pub(super) fn statement(&mut self, block: &mut Block) -> Result<()> {
        let at = self.peek().at;
        let parse = match self.word() {
            "if" => Self::conditional,
            "while" => Self::while_loop,
            "for" => Self::for_loop,
            "try" => Self::try_statement,
            "with" => Self::with,
            "class" => |parser: &mut Self| parser.class(None),
            "@" => Self::decorated,
            "def" => |parser: &mut Self| parser.function(None),
            _ if self.is_match() => Self::match_statement,
            _ => return self.simple_statements(block),
        };

        self.advance();
        block.push(Statement { kind: parse(self)?, at });
        Ok(())
    }

    fn conditional(&mut self) -> Result<StatementKind> {
        let mut branches = vec![(self.expression()?, self.block()?)];
        while self.accept("elif") {
            branches.push((self.expression()?, self.block()?));
        }
        Ok(StatementKind::If { branches, otherwise: self.optional_block("else")? })
    }

    fn while_loop(&mut self) -> Result<StatementKind> {
        Ok(StatementKind::While {
            condition: self.expression()?,
            body: self.block()?,
            otherwise: self.optional_block("else")?,
        })
    }

    fn for_loop(&mut self) -> Result<StatementKind> {
        let target = self.loop_target()?;
        Ok(StatementKind::For {
            target,
            source: self.expressions()?,
            body: self.block()?,
            otherwise: self.optional_block("else")?,
        })
    }

    fn try_statement(&mut self) -> Result<StatementKind> {
        let body = self.block()?;

        let mut handlers = Vec::new();
        while self.accept("except") {
            let classes = if self.word() == ":" { None } else { Some(self.expression()?) };
            let name = if self.accept("as") { Some(self.name()?) } else { None };
            handlers.push(Handler { classes, name, body: self.block()? });
        }
        if handlers.is_empty() && self.word() != "finally" {
            self.expect("except")?;
        }

        let otherwise = self.optional_block("else")?;
        Ok(StatementKind::Try { body, handlers, otherwise, finally: self.optional_block("finally")? })
    }

    fn with(&mut self) -> Result<StatementKind> {
        let resource = self.expression()?;
        let name = if self.accept("as") { Some(self.name()?) } else { None };
        if name.is_none() && !matches!(resource.call(), Some(("savepoint", _))) {
            fail!(
                self.peek().at,
                "Expected “as tx” here. Write “with db.transaction() as tx:”, and call the block's statements on tx, as in tx.put(…).",
                "此处应为“as tx”。请写成“with db.transaction() as tx:”，块内的语句在 tx 上调用，如 tx.put(…)。"
            );
        }
        Ok(StatementKind::With { resource, name, body: self.block()? })
    }

    fn is_name(token: &Token, wanted: &str) -> bool {
        matches!(&token.kind, Kind::Name(name) if name == wanted)
    }

    /// `match` is a keyword only on a line that ends with a colon.
    fn is_match(&self) -> bool {
        let line = self.tokens.iter().skip(self.next).take_while(|token| token.kind != Kind::Newline);
        Self::is_name(self.peek(), "match") && line.last().is_some_and(|last| last.kind == Kind::Word(":"))
    }

    fn match_statement(&mut self) -> Result<StatementKind> {
        let subject = self.expressions()?;
        self.expect(":")?;
        self.end_of_line()?;
        if self.peek().kind != Kind::Indent {
            return Err(self.missing_block());
        }
        self.advance();

        let mut cases = Vec::new();
        while !matches!(self.peek().kind, Kind::Dedent | Kind::End) {
            let start = self.next;
            match self.nested(Self::case) {
                Ok(case) => cases.push(case),
                Err(error) => self.recover(start, *error),
            }
        }

        self.advance();
        Ok(StatementKind::Match { subject, cases })
    }

    fn case(&mut self) -> Result<Case> {
        if !Self::is_name(self.peek(), "case") {
            return Err(self.expected(Text::same("“case”")));
        }
        self.advance();
        let pattern = self.pattern()?;
        let name = if self.accept("as") { Some(self.name()?) } else { None };
        let guard = if self.accept("if") { Some(self.expression()?) } else { None };
        Ok(Case { pattern, name, guard, body: self.block()? })
    }

    /// An import has no effect, because all that a program can use is built in.
    fn import(&mut self) {
        while !matches!(self.peek().kind, Kind::Newline | Kind::End | Kind::Word(";")) {
            if let Kind::Name(name) = &self.advance().kind {
                self.program.imported.push(name.clone());
            }
        }
    }

    /// Skips a type annotation, and returns whether there was one.
    pub(super) fn annotation(&mut self, introducer: &str) -> Result<bool> {
        if self.accept(introducer) { self.expression().map(|_| true) } else { Ok(false) }
    }

    pub(super) fn end_of_line(&mut self) -> Result<()> {
        if self.peek().kind != Kind::Newline {
            return Err(self.expected(Text::new("the end of the line", "行尾")));
        }
        self.advance();
        Ok(())
    }

    fn simple_statements(&mut self, block: &mut Block) -> Result<()> {
        loop {
            let at = self.peek().at;
            match self.word() {
                "import" | "from" => self.import(),
                _ => block.push(Statement { kind: self.simple_statement()?, at }),
            }
            if !self.accept(";") || self.peek().kind == Kind::Newline {
                return self.end_of_line();
            }
        }
    }

    fn operand(&mut self) -> Result<Option<Expression>> {
        if self.peek().kind == Kind::Newline || self.word() == ";" { Ok(None) } else { self.expressions().map(Some) }
    }

    fn simple_statement(&mut self) -> Result<StatementKind> {
        let word = self.word();
        if !matches!(word, "pass" | "..." | "break" | "continue" | "return" | "raise" | "del" | "assert") {
            return self.assignment();
        }

        self.advance();
        Ok(match word {
            "break" => StatementKind::Break,
            "continue" => StatementKind::Continue,
            "return" => StatementKind::Return(self.operand()?),
            "raise" => {
                let exception = self.operand()?;
                // No traceback would show the cause.
                if self.accept("from") {
                    self.expression()?;
                }
                StatementKind::Raise(exception)
            }
            "del" => StatementKind::Delete(self.expressions()?),
            "assert" => {
                let condition = self.expression()?;
                StatementKind::Assert {
                    condition,
                    message: if self.accept(",") { Some(self.expression()?) } else { None },
                }
            }
            _ => StatementKind::Pass,
        })
    }

    fn assignment(&mut self) -> Result<StatementKind> {
        let mut value = self.expressions()?;
        if let Some(operator) = self.word().strip_suffix('=').and_then(Binary::of) {
            self.advance();
            return Ok(StatementKind::Augmented { target: value, operator, value: self.expressions()? });
        }
        if self.annotation(":")? && self.word() != "=" {
            return Ok(StatementKind::Annotation(value));
        }

        let mut targets = Vec::new();
        while self.accept("=") {
            targets.push(std::mem::replace(&mut value, self.expressions()?));
        }
        Ok(if targets.is_empty() { StatementKind::Expression(value) } else { StatementKind::Assign { targets, value } })
    }
}

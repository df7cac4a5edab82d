//! The syntax tree.

use crate::bytecode::{Binary, Comparison, Unary};
use crate::error::Location;
use crate::runtime::value::Kind;

#[derive(Debug)]
pub struct Name {
    pub text: String,
    pub at: Location,
}

#[derive(Debug)]
pub struct Expression {
    pub form: Form,
    /// The token that errors point at: a name, a literal or an operator.
    pub at: Location,
    /// The height of the tree, which is limited so that recursion over it is safe.
    pub depth: usize,
}

#[derive(Debug)]
pub enum Form {
    None,
    Bool(bool),
    Int(i64),
    Str(String),
    /// An f-string. The flag selects `repr` instead of `str`.
    Format(Vec<(Expression, bool)>),
    Name(String),
    Attribute(Box<Expression>, String),
    Index(Box<[Expression; 2]>),
    /// The sequence, start, stop and step. An omitted bound is `None`.
    Slice(Box<[Expression; 4]>),
    Call(Box<Expression>, Vec<Argument>),
    Unary(Unary, Box<Expression>),
    Binary(Binary, Box<[Expression; 2]>),
    /// `or` if the flag is set, otherwise `and`.
    Logical(bool, Box<[Expression; 2]>),
    Compare(Box<Expression>, Vec<(Comparison, Expression)>),
    /// The condition and the two results.
    Conditional(Box<[Expression; 3]>),
    Collection(Kind, Vec<Item>),
    /// Without a kind it is a generator expression.
    Comprehension(Option<Kind>, Box<Item>, Vec<Clause>),
    Lambda(Vec<Name>, Box<Expression>),
}

#[derive(Debug)]
pub struct Argument {
    pub keyword: Option<Name>,
    pub value: Expression,
}

/// An element of a list, tuple, set or dict.
#[derive(Debug)]
pub enum Item {
    Value(Expression),
    Pair(Expression, Expression),
    /// `*values`, or `**pairs` in a dict.
    Spread(Expression),
}

#[derive(Debug)]
pub enum Clause {
    For { target: Expression, source: Expression },
    If(Expression),
}

#[derive(Debug)]
pub struct Statement {
    pub kind: StatementKind,
    /// Its first token.
    pub at: Location,
}

pub type Block = Vec<Statement>;

#[derive(Debug)]
pub enum StatementKind {
    Pass,
    Break,
    Continue,
    Expression(Expression),
    Assign { targets: Vec<Expression>, value: Expression },
    Augmented { target: Expression, operator: Binary, value: Expression },
    Delete(Expression),
    Return(Option<Expression>),
    Raise(Option<Expression>),
    Assert { condition: Expression, message: Option<Expression> },
    If { branches: Vec<(Expression, Block)>, otherwise: Block },
    While { condition: Expression, body: Block, otherwise: Block },
    For { target: Expression, source: Expression, body: Block, otherwise: Block },
    Try { body: Block, handlers: Vec<Handler>, otherwise: Block, finally: Block },
    With { resource: Expression, name: Name, body: Block },
    Function(Function),
    Class(Class),
}

/// An `except` clause.
#[derive(Debug)]
pub struct Handler {
    pub classes: Option<Expression>,
    pub name: Option<Name>,
    pub body: Block,
}

#[derive(Debug)]
pub struct Function {
    pub name: Name,
    pub decorator: Option<Name>,
    /// Each with its default value.
    pub parameters: Vec<(Name, Option<Expression>)>,
    pub body: Block,
}

#[derive(Debug)]
pub struct Class {
    pub name: Name,
    pub body: Block,
}

/// A block's docstring, with its first paragraph on one line.
pub fn docstring(block: &[Statement]) -> Option<String> {
    let StatementKind::Expression(Expression { form: Form::Str(text), .. }) = &block.first()?.kind else { return None };
    let lines = text.trim().lines().map(str::trim).take_while(|line| !line.is_empty());
    Some(lines.collect::<Vec<_>>().join(" ")).filter(|text| !text.is_empty())
}

impl Item {
    fn depth(&self) -> usize {
        match self {
            Item::Value(value) | Item::Spread(value) => value.depth,
            Item::Pair(key, value) => key.depth.max(value.depth),
        }
    }
}

impl Form {
    /// The height of the deepest child. Each clause of a comprehension nests the rest.
    pub(super) fn child_depth(&self) -> usize {
        let deepest = |children: &mut dyn Iterator<Item = usize>| children.max().unwrap_or(0);
        let of = |children: &[Expression]| deepest(&mut children.iter().map(|child| child.depth));
        match self {
            Form::None | Form::Bool(_) | Form::Int(_) | Form::Str(_) | Form::Name(_) => 0,
            Form::Attribute(child, _) | Form::Unary(_, child) | Form::Lambda(_, child) => child.depth,
            Form::Index(pair) | Form::Binary(_, pair) | Form::Logical(_, pair) => of(&**pair),
            Form::Conditional(children) => of(&**children),
            Form::Slice(children) => of(&**children),
            Form::Format(parts) => deepest(&mut parts.iter().map(|(part, _)| part.depth)),
            Form::Call(callee, arguments) => deepest(&mut arguments.iter().map(|it| it.value.depth)).max(callee.depth),
            Form::Compare(first, rest) => deepest(&mut rest.iter().map(|(_, it)| it.depth)).max(first.depth),
            Form::Collection(_, items) => deepest(&mut items.iter().map(Item::depth)),
            Form::Comprehension(_, item, clauses) => {
                let depth = |clause: &Clause| match clause {
                    Clause::For { target, source } => target.depth.max(source.depth),
                    Clause::If(condition) => condition.depth,
                };
                clauses.len() + deepest(&mut clauses.iter().map(depth)).max(item.depth())
            }
        }
    }
}

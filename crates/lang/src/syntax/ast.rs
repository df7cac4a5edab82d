//! The syntax tree.

use crate::bytecode::{Binary, Comparison, Unary};
use crate::error::Location;
use crate::runtime::types::Mixin;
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
    /// A number of seconds with a fraction, in microseconds.
    Seconds(i64),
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
    /// `name := value`.
    Named(Name, Box<Expression>),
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
    /// A statement with a syntax error.
    Invalid,
    /// `name: type`, without a value.
    Annotation(Expression),
    Break,
    Continue,
    Expression(Expression),
    Assign {
        targets: Vec<Expression>,
        value: Expression,
    },
    Augmented {
        target: Expression,
        operator: Binary,
        value: Expression,
    },
    Delete(Expression),
    Return(Option<Expression>),
    Raise(Option<Expression>),
    Assert {
        condition: Expression,
        message: Option<Expression>,
    },
    If {
        branches: Vec<(Expression, Block)>,
        otherwise: Block,
    },
    While {
        condition: Expression,
        body: Block,
        otherwise: Block,
    },
    For {
        target: Expression,
        source: Expression,
        body: Block,
        otherwise: Block,
    },
    Try {
        body: Block,
        handlers: Vec<Handler>,
        otherwise: Block,
        finally: Block,
    },
    With {
        resource: Expression,
        /// A savepoint needs none.
        name: Option<Name>,
        body: Block,
    },
    Match {
        subject: Expression,
        cases: Vec<Case>,
    },
    Function(Function),
    Class(Class),
    Type(TypeForm, Class),
}

/// A class that is no kind of node.
#[derive(Debug)]
pub enum TypeForm {
    Enum(Mixin),
    Dataclass {
        is_frozen: bool,
    },
    /// With its base class.
    Exception(Name),
}

/// A `case` clause. Its pattern has the syntax of an expression.
#[derive(Debug)]
pub struct Case {
    pub pattern: Expression,
    pub name: Option<Name>,
    pub guard: Option<Expression>,
    pub body: Block,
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

impl Form {
    /// The height of the deepest child. Each clause of a comprehension nests the rest.
    pub(super) fn child_depth(&self) -> usize {
        let clauses = if let Form::Comprehension(_, _, clauses) = self { clauses.len() } else { 0 };
        clauses + self.children().iter().map(|child| child.depth).max().unwrap_or(0)
    }
}

impl Statement {
    /// Whether it is `pass`, a docstring or a syntax error, none of which declares anything.
    pub fn is_inert(&self) -> bool {
        use StatementKind as Kind;
        matches!(self.kind, Kind::Pass | Kind::Invalid | Kind::Expression(Expression { form: Form::Str(_), .. }))
    }
}

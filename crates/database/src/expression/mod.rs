//! Scalar expressions, with SQL's three-valued logic.

mod arithmetic;
mod evaluate;
pub(crate) mod pattern;

pub use evaluate::Scope;

use crate::encoding::{Encode, Encoding};
use crate::schema::Column;
use crate::value::{Datum, Type};
use std::cmp::Ordering;

/// `BETWEEN` is an `And` of two comparisons, `NOT IN` a `Not` of `In`, and `-x` is `0 - x`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Expression {
    /// A string in SQL is [`Engine::text`](crate::Engine::text). It is converted to the type that it meets.
    Constant(Datum),
    Column(Column),
    /// `EXCLUDED.column` or `VALUES(column)`
    Proposed(Column),
    /// A position among the values of [`Statement::bound`](crate::Statement::bound).
    Variable(usize),
    Call(Function, Vec<Expression>),
    Cast(Box<Expression>, Type),
    /// `COUNT(*)` counts a constant.
    Aggregate {
        function: Aggregate,
        argument: Box<Expression>,
        is_distinct: bool,
    },
}

/// An operator or a scalar function.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Function {
    Compare(Operator),
    Arithmetic(Arithmetic),
    /// Of any number of arguments, as is `Or`.
    And,
    Or,
    Not,
    /// The value, and then the list.
    In,
    IsNull,
    /// `<=>` or `IS NOT DISTINCT FROM`
    NotDistinct,
    /// With `\` as the escape character.
    Like,
    /// Pairs of a condition and a result, and then the `ELSE`, if there is one.
    Case,
    Coalesce,
    NullIf,
    Greatest,
    Least,
    Abs,
    Floor,
    Ceiling,
    /// With or without a number of digits.
    Round,
    /// MySQL's `CAST(… AS SIGNED)` and `CAST(… AS UNSIGNED)`.
    ToInteger {
        is_unsigned: bool,
    },
    Lower,
    Upper,
    CharLength,
    OctetLength,
    /// Null if an argument is: MySQL's `CONCAT`, and PostgreSQL's `||`.
    Concat,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operator {
    Equal,
    NotEqual,
    Less,
    LessOrEqual,
    Greater,
    GreaterOrEqual,
}

/// An interval of fixed length is a [`Datum::Duration`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arithmetic {
    Add,
    Subtract,
    Multiply,
    /// `/`, as the engine does it.
    Divide,
    /// MySQL's `DIV`.
    Quotient,
    Remainder,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Aggregate {
    Count,
    Sum,
    Min,
    Max,
    Average,
}

encode_as_number!(Aggregate);

impl Expression {
    pub fn compare(left: Expression, operator: Operator, right: Expression) -> Expression {
        Expression::Call(Function::Compare(operator), vec![left, right])
    }

    pub fn negated(self) -> Expression {
        Expression::Call(Function::Not, vec![self])
    }

    /// Compares a column with a constant. With `Equal` and `NotEqual`, a null means `IS NULL` and `IS NOT NULL`.
    pub fn test(column: Column, operator: Operator, value: Datum) -> Expression {
        let column = Expression::Column(column);
        match (operator, value) {
            (Operator::Equal, Datum::Null) => Expression::Call(Function::IsNull, vec![column]),
            (Operator::NotEqual, Datum::Null) => Expression::Call(Function::IsNull, vec![column]).negated(),
            (_, value) => Expression::compare(column, operator, Expression::Constant(value)),
        }
    }

    pub(crate) fn as_test(&self) -> Option<(&Column, Operator, &Datum)> {
        let Expression::Call(function, arguments) = self else { return None };
        match (function, &arguments[..]) {
            (Function::Compare(operator), [Expression::Column(column), Expression::Constant(value)]) => {
                Some((column, *operator, value))
            }
            (Function::IsNull, [Expression::Column(column)]) => Some((column, Operator::Equal, &Datum::Null)),
            _ => None,
        }
    }

    pub(crate) fn collect_tests<'e>(&'e self, tests: &mut Vec<(&'e Column, Operator, &'e Datum)>) {
        tests.extend(self.as_test());
        for argument in self.arguments() {
            match (self, self.arguments(), argument) {
                (Expression::Call(Function::In, _), [Expression::Column(column), ..], Expression::Constant(value)) => {
                    tests.push((column, Operator::Equal, value));
                }
                _ => argument.collect_tests(tests),
            }
        }
    }

    pub fn arguments(&self) -> &[Expression] {
        match self {
            Expression::Call(_, arguments) => arguments,
            Expression::Cast(argument, _) | Expression::Aggregate { argument, .. } => std::slice::from_ref(argument),
            _ => &[],
        }
    }

    /// Whether it, or any expression in it, is a wanted one.
    pub fn contains(&self, is_wanted: &dyn Fn(&Expression) -> bool) -> bool {
        is_wanted(self) || self.arguments().iter().any(|argument| argument.contains(is_wanted))
    }

    pub fn reads_only(&self, is_allowed: &dyn Fn(&Column) -> bool) -> bool {
        !self.contains(&|part| matches!(part, Expression::Column(column) if !is_allowed(column)))
    }

    pub(crate) fn conjuncts(&self) -> Vec<&Expression> {
        match self {
            Expression::Call(Function::And, parts) => parts.iter().flat_map(Expression::conjuncts).collect(),
            _ => vec![self],
        }
    }

    /// Replaces each variable by its value. One that has none is null.
    pub fn bind(&mut self, values: &[Datum]) {
        match self {
            Expression::Variable(number) => {
                *self = Expression::Constant(values.get(*number).cloned().unwrap_or(Datum::Null))
            }
            Expression::Call(_, arguments) => arguments.iter_mut().for_each(|argument| argument.bind(values)),
            Expression::Cast(argument, _) | Expression::Aggregate { argument, .. } => argument.bind(values),
            Expression::Constant(_) | Expression::Column(_) | Expression::Proposed(_) => {}
        }
    }
}

impl Function {
    /// As in SQL.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Function::Compare(operator) => operator.symbol(),
            Function::Arithmetic(Arithmetic::Add) => "+",
            Function::Arithmetic(Arithmetic::Subtract) => "-",
            Function::Arithmetic(Arithmetic::Multiply) => "*",
            Function::Arithmetic(Arithmetic::Divide) => "/",
            Function::Arithmetic(Arithmetic::Quotient) => "DIV",
            Function::Arithmetic(Arithmetic::Remainder) => "%",
            Function::And => "AND",
            Function::Or => "OR",
            Function::Not => "NOT",
            Function::In => "IN",
            Function::IsNull => "IS NULL",
            Function::NotDistinct => "IS NOT DISTINCT FROM",
            Function::Like => "LIKE",
            Function::Case => "CASE",
            Function::Coalesce => "COALESCE",
            Function::NullIf => "NULLIF",
            Function::Greatest => "GREATEST",
            Function::Least => "LEAST",
            Function::Abs => "ABS",
            Function::Floor => "FLOOR",
            Function::Ceiling => "CEILING",
            Function::Round => "ROUND",
            Function::ToInteger { is_unsigned: false } => "SIGNED",
            Function::ToInteger { is_unsigned: true } => "UNSIGNED",
            Function::Lower => "LOWER",
            Function::Upper => "UPPER",
            Function::CharLength => "CHAR_LENGTH",
            Function::OctetLength => "OCTET_LENGTH",
            Function::Concat => "CONCAT",
        }
    }
}

impl Operator {
    pub fn is_ordering(self) -> bool {
        !matches!(self, Operator::Equal | Operator::NotEqual)
    }

    /// As in SQL.
    pub fn symbol(self) -> &'static str {
        match self {
            Operator::Equal => "=",
            Operator::NotEqual => "<>",
            Operator::Less => "<",
            Operator::LessOrEqual => "<=",
            Operator::Greater => ">",
            Operator::GreaterOrEqual => ">=",
        }
    }

    pub(crate) fn accepts(self, order: Ordering) -> bool {
        match self {
            Operator::Equal => order.is_eq(),
            Operator::NotEqual => order.is_ne(),
            Operator::Less => order.is_lt(),
            Operator::LessOrEqual => order.is_le(),
            Operator::Greater => order.is_gt(),
            Operator::GreaterOrEqual => order.is_ge(),
        }
    }
}

impl Encode for Expression {
    fn encode(&self, out: &mut Encoding) {
        match self {
            Expression::Constant(value) => out.variant(0, &[value]),
            Expression::Column(column) => out.variant(1, &[column]),
            Expression::Proposed(column) => out.variant(2, &[column]),
            Expression::Variable(number) => out.variant(3, &[number]),
            Expression::Call(function, arguments) => {
                out.variant(4, &[arguments]);
                function.name().encode(out);
            }
            Expression::Cast(argument, kind) => out.variant(5, &[&**argument, kind]),
            Expression::Aggregate { function, argument, is_distinct } => {
                out.variant(6, &[function, &**argument, is_distinct])
            }
        }
    }
}

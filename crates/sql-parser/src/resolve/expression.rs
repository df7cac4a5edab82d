//! Operators and predicates.

use faultline_database::Expression::{self, Call, Constant};
use faultline_database::{Arithmetic, Datum, Engine, Function, Operator};
use sqlparser::ast::{
    Array, ArrayElemTypeDef, BinaryOperator, CaseWhen, CastKind, DataType, DateTimeField, Expr, Function as Invocation,
    FunctionArguments, InTarget, SetExpr, UnaryOperator, Value,
};

use super::Resolver;
use super::literal::{array_elements, string};
use super::relation::reference;
use crate::limits;
use crate::refusal::{At, Result, Unsupported, invalid};
use crate::schema::Class;
use crate::syntax::screen;

impl Resolver<'_> {
    /// An expression on one row.
    pub fn scalar(&mut self, tree: &Expr) -> Result<Expression> {
        without_aggregate(self.expression(tree)?)
    }

    pub(super) fn scalars<'t>(&mut self, trees: impl IntoIterator<Item = &'t Expr>) -> Result<Vec<Expression>> {
        trees.into_iter().map(|tree| self.scalar(tree)).collect()
    }

    /// An expression whose value is only passed on, so that it may be a column of any type.
    pub(super) fn copied(&mut self, tree: &Expr) -> Result<Expression> {
        match reference(tree) {
            Some((qualifier, name)) => self.column(qualifier.as_ref(), &name, true),
            None => self.expression(tree),
        }
    }

    pub(super) fn expression(&mut self, tree: &Expr) -> Result<Expression> {
        self.terms = if self.height == 0 { 1 } else { self.terms + 1 };
        limits::enforce(self.terms, limits::TERMS, "terms in an expression", "一个表达式中项数")?;
        self.deeper(|resolver| {
            resolver.operation(tree).map_err(|error| first_line(tree).into_iter().fold(error, At::at))
        })
    }

    fn deeper(&mut self, resolve: impl FnOnce(&mut Self) -> Result<Expression>) -> Result<Expression> {
        if self.height == limits::HEIGHT {
            return Err(screen::too_deep());
        }

        self.height += 1;
        let expression = resolve(self);
        self.height -= 1;
        expression
    }

    pub(super) fn call(&mut self, function: Function, arguments: &[&Expr]) -> Result<Expression> {
        let mut resolved = Vec::new();
        for argument in arguments {
            resolved.push(self.expression(argument)?);
        }
        Ok(Call(function, resolved))
    }

    fn operation(&mut self, tree: &Expr) -> Result<Expression> {
        if let Some((qualifier, name)) = reference(tree) {
            return self.column(qualifier.as_ref(), &name, false);
        }
        match tree {
            Expr::Nested(inner) => self.expression(inner),
            Expr::BinaryOp { left, op, right } => self.binary(left, op, right),
            Expr::UnaryOp { op, expr } => self.unary(op, expr),
            Expr::Case { case_token: _, end_token: _, operand, conditions, else_result } => {
                self.case(operand.as_deref(), conditions, else_result.as_deref())
            }
            Expr::Subquery(query) => self.subquery(query),
            Expr::AtTimeZone { timestamp, time_zone } => self.in_zone(timestamp, time_zone),
            Expr::Extract { field: DateTimeField::Epoch, syntax: _, expr } => self.epoch(expr),
            Expr::Function(_) | Expr::Floor { .. } | Expr::Ceil { .. } => self.function(tree),
            Expr::Value(_) | Expr::Prefixed { .. } | Expr::TypedString(_) | Expr::Cast { .. } | Expr::Interval(_) => {
                self.literal(tree)
            }
            _ => self.predicate(tree),
        }
    }

    fn predicate(&mut self, tree: &Expr) -> Result<Expression> {
        let (positive, is_negated) = match tree {
            Expr::IsNull(value) | Expr::IsUnknown(value) => (self.null_test(value), false),
            Expr::IsNotNull(value) | Expr::IsNotUnknown(value) => (self.null_test(value), true),
            Expr::IsTrue(value) => (self.truth_test(value, true), false),
            Expr::IsNotTrue(value) => (self.truth_test(value, true), true),
            Expr::IsFalse(value) => (self.truth_test(value, false), false),
            Expr::IsNotFalse(value) => (self.truth_test(value, false), true),
            Expr::IsNotDistinctFrom(left, right) => (self.call(Function::NotDistinct, &[left, right]), false),
            Expr::IsDistinctFrom(left, right) => (self.call(Function::NotDistinct, &[left, right]), true),
            Expr::Between { expr, negated, low, high } => (self.between(expr, low, high), *negated),
            Expr::In { expr, target: InTarget::List(list), negated, global: false } => {
                (self.membership(expr, list), *negated)
            }
            Expr::In { expr, target: InTarget::Subquery(query), negated, global: false } => {
                (self.in_subquery(expr, query), *negated)
            }
            Expr::In { .. } => return Err(Unsupported::Subquery.into()),
            Expr::AnyOp { left, compare_op: BinaryOperator::Eq, right, is_some: _ } => (self.any(left, right), false),
            Expr::AllOp { left, compare_op: BinaryOperator::NotEq, right } => (self.any(left, right), true),
            Expr::Like { negated, any: false, expr, pattern, escape_char }
                if escape_char.as_deref().is_none_or(|it| string(it) == Some("\\")) =>
            {
                (self.check_pattern(expr, pattern).and_then(|()| self.call(Function::Like, &[expr, pattern])), *negated)
            }
            Expr::ILike { negated, any: false, expr, pattern, escape_char: None } => {
                (self.ilike(expr, pattern), *negated)
            }
            Expr::Exists { subquery, negated } => (self.exists(subquery), *negated),
            _ => return Err(Unsupported::Expression.into()),
        };
        if is_negated { positive.map(Expression::negated) } else { positive }
    }

    fn unary(&mut self, operator: &UnaryOperator, operand: &Expr) -> Result<Expression> {
        let operand = self.expression(operand)?;
        match operator {
            UnaryOperator::Not => Ok(operand.negated()),
            UnaryOperator::Plus => Ok(operand),
            UnaryOperator::Minus => {
                Ok(self
                    .folded(Call(Function::Arithmetic(Arithmetic::Subtract), vec![Constant(Datum::Int(0)), operand])))
            }
            _ => Err(Unsupported::Expression.into()),
        }
    }

    fn binary(&mut self, left: &Expr, operator: &BinaryOperator, right: &Expr) -> Result<Expression> {
        match self.operator(operator)? {
            Function::Compare(operator) => self.comparison(left, operator, right),
            function @ (Function::And | Function::Or) => {
                let mut operands = vec![right];
                let mut first = left;
                while let Expr::BinaryOp { left, op, right } = first
                    && op == operator
                {
                    operands.push(right);
                    first = left;
                }
                operands.push(first);
                operands.reverse();
                self.call(function, &operands)
            }
            Function::Arithmetic(operator) => self.arithmetic(left, operator, right),
            function => self.call(function, &[left, right]),
        }
    }

    fn operator(&self, operator: &BinaryOperator) -> Result<Function> {
        Ok(match operator {
            BinaryOperator::And => Function::And,
            BinaryOperator::Or => Function::Or,
            BinaryOperator::Eq => Function::Compare(Operator::Equal),
            // As PostgreSQL logs the check of a foreign key.
            BinaryOperator::PGCustomBinaryOperator(name) if *name == ["pg_catalog", "="] => {
                Function::Compare(Operator::Equal)
            }
            BinaryOperator::NotEq => Function::Compare(Operator::NotEqual),
            BinaryOperator::Lt => Function::Compare(Operator::Less),
            BinaryOperator::LtEq => Function::Compare(Operator::LessOrEqual),
            BinaryOperator::Gt => Function::Compare(Operator::Greater),
            BinaryOperator::GtEq => Function::Compare(Operator::GreaterOrEqual),
            BinaryOperator::Spaceship => Function::NotDistinct,
            BinaryOperator::Plus => Function::Arithmetic(Arithmetic::Add),
            BinaryOperator::Minus => Function::Arithmetic(Arithmetic::Subtract),
            BinaryOperator::Multiply => Function::Arithmetic(Arithmetic::Multiply),
            BinaryOperator::Divide => Function::Arithmetic(Arithmetic::Divide),
            BinaryOperator::MyIntegerDivide => Function::Arithmetic(Arithmetic::Quotient),
            BinaryOperator::Modulo => Function::Arithmetic(Arithmetic::Remainder),
            BinaryOperator::PGLikeMatch => Function::Like,
            BinaryOperator::StringConcat if self.engine == Engine::Postgres => Function::Concat,
            BinaryOperator::StringConcat => {
                return Err(invalid(
                    "In MySQL, the meaning of || depends on sql_mode. Write OR or CONCAT(…), or choose PostgreSQL.",
                    "在 MySQL 中，|| 的含义取决于 sql_mode。请写 OR 或 CONCAT(…)，或切换到 PostgreSQL。",
                ));
            }
            _ => return Err(Unsupported::Expression.into()),
        })
    }

    fn comparison(&mut self, left: &Expr, operator: Operator, right: &Expr) -> Result<Expression> {
        if let (Expr::Tuple(left), Operator::Equal, Expr::Tuple(right)) = (left, operator, right)
            && left.len() == right.len()
        {
            let parts = left.iter().zip(right).map(|(left, right)| self.comparison(left, operator, right));
            return Ok(Call(Function::And, parts.collect::<Result<_>>()?));
        }
        Ok(Expression::compare(self.compared(left, right)?, operator, self.compared(right, left)?))
    }

    fn compared(&mut self, value: &Expr, other: &Expr) -> Result<Expression> {
        let Some((table, column)) = self.named_column(other) else { return self.expression(value) };
        let is_number = matches!(value, Expr::Value(it) if matches!(it.value, Value::Number(..)));
        if is_number && self.engine == Engine::Postgres && self.catalog.traits[table][column].class == Class::Characters
        {
            return Err(invalid(
                "PostgreSQL does not compare text with a number. Put the number in quotes.",
                "PostgreSQL 不允许字符串与数字比较。请给数字加上引号。",
            ));
        }
        match self.literal_for(table, column, value) {
            Some(value) => Ok(Constant(value)),
            None => self.expression(value),
        }
    }

    fn between(&mut self, value: &Expr, low: &Expr, high: &Expr) -> Result<Expression> {
        let lower = self.comparison(value, Operator::GreaterOrEqual, low)?;
        let upper = self.comparison(value, Operator::LessOrEqual, high)?;
        Ok(Call(Function::And, vec![lower, upper]))
    }

    fn membership(&mut self, value: &Expr, list: &[Expr]) -> Result<Expression> {
        if matches!(value, Expr::Tuple(_)) {
            let rows = list.iter().map(|row| self.comparison(value, Operator::Equal, row));
            return Ok(Call(Function::Or, rows.collect::<Result<_>>()?));
        }

        let mut arguments = vec![self.expression(value)?];
        for item in list {
            arguments.push(self.compared(item, value)?);
        }
        Ok(Call(Function::In, arguments))
    }

    /// `= ANY (ARRAY[…])`, which is how PostgreSQL prints `IN`. A cast of the array applies to each element.
    pub(super) fn any(&mut self, value: &Expr, array: &Expr) -> Result<Expression> {
        match array {
            Expr::Nested(inner) => self.any(value, inner),
            Expr::Subquery(query) => self.in_subquery(value, query),
            Expr::Function(Invocation { name, args: FunctionArguments::Subquery(query), .. })
                if name.to_string().eq_ignore_ascii_case("array") =>
            {
                self.in_subquery(value, query)
            }
            Expr::Array(Array { elem, named: true }) => self.membership(value, elem),
            Expr::Cast {
                kind: CastKind::Cast | CastKind::DoubleColon,
                expr,
                data_type: DataType::Array(ArrayElemTypeDef::SquareBracket(element, _)),
                format: None,
            } => {
                let Call(Function::In, mut arguments) = self.deeper(|resolver| resolver.any(value, expr))? else {
                    return Err(Unsupported::Expression.into());
                };
                for item in &mut arguments[1..] {
                    *item = self.cast(item.clone(), element)?;
                }
                Ok(Call(Function::In, arguments))
            }
            _ => self.membership(value, &array_elements(array).ok_or(Unsupported::Expression)?),
        }
    }

    fn check_pattern(&self, text: &Expr, pattern: &Expr) -> Result<()> {
        // `sqlparser` takes what follows the pattern for a part of it.
        use BinaryOperator::{Eq, Gt, GtEq, Lt, LtEq, NotEq, Spaceship};
        if matches!(pattern, Expr::BinaryOp { op: Eq | NotEq | Lt | LtEq | Gt | GtEq | Spaceship, .. }) {
            return Err(invalid(
                "Put LIKE in parentheses before comparing its result, as in (name LIKE 'a%') = 1.",
                "比较 LIKE 的结果时请加上括号，如 (name LIKE 'a%') = 1。",
            ));
        }

        let ignores_padding = string(pattern).is_some_and(|it| it.ends_with('%') && !it.contains([' ', '_']));
        if self.named_column(text).is_some_and(|(table, column)| self.is_padded(table, column)) && !ignores_padding {
            return Err(invalid(
                "PostgreSQL matches this pattern against the spaces that pad a char(n), which is not modelled. Use varchar, or = instead of LIKE.",
                "PostgreSQL 会用这个模式匹配 char(n) 末尾填充的空格，这一点没有建模。请改用 varchar，或用 = 代替 LIKE。",
            ));
        }
        Ok(())
    }

    fn ilike(&mut self, text: &Expr, pattern: &Expr) -> Result<Expression> {
        self.require(Engine::Postgres, "ILIKE", "LIKE")?;
        self.check_pattern(text, pattern)?;
        Ok(Call(Function::Like, vec![self.call(Function::Lower, &[text])?, self.call(Function::Lower, &[pattern])?]))
    }

    fn null_test(&mut self, value: &Expr) -> Result<Expression> {
        Ok(Call(Function::IsNull, vec![self.copied(value)?]))
    }

    fn truth_test(&mut self, value: &Expr, truth: bool) -> Result<Expression> {
        let value = self.expression(value)?;
        let condition = if truth { value } else { value.negated() };
        Ok(Call(Function::Case, vec![condition, Constant(self.boolean(true)), Constant(self.boolean(false))]))
    }

    fn case(&mut self, operand: Option<&Expr>, branches: &[CaseWhen], otherwise: Option<&Expr>) -> Result<Expression> {
        let mut arguments = Vec::new();
        for CaseWhen { condition, result } in branches {
            arguments.push(match operand {
                Some(operand) => self.comparison(operand, Operator::Equal, condition)?,
                None => self.expression(condition)?,
            });
            arguments.push(self.expression(result)?);
        }
        arguments.extend(otherwise.map(|result| self.expression(result)).transpose()?);
        Ok(Call(Function::Case, arguments))
    }
}

/// `Spanned::span` would link a traversal of every kind of node.
fn first_line(mut tree: &Expr) -> Option<u32> {
    let span = loop {
        tree = match tree {
            Expr::Identifier(name) => break name.span,
            Expr::CompoundIdentifier(names) => break names.first()?.span,
            Expr::Value(value) => break value.span,
            Expr::Function(call) => break call.name.0.first()?.as_ident()?.span,
            Expr::Subquery(query) | Expr::Exists { subquery: query, .. } => {
                let SetExpr::Select(select) = &*query.body else { return None };
                break select.select_token.0.span;
            }
            Expr::BinaryOp { left, .. } | Expr::AnyOp { left, .. } | Expr::AllOp { left, .. } => left,
            Expr::UnaryOp { expr, .. } | Expr::In { expr, .. } | Expr::Cast { expr, .. } | Expr::Nested(expr) => expr,
            Expr::Like { expr, .. } | Expr::ILike { expr, .. } | Expr::RLike { expr, .. } => expr,
            Expr::Collate { expr, .. } | Expr::Substring { expr, .. } | Expr::Trim { expr, .. } => expr,
            Expr::Interval(interval) => &interval.value,
            Expr::Tuple(items) => items.first()?,
            _ => return None,
        };
    };
    span.start.line.try_into().ok()
}

pub(super) fn has_aggregate(expression: &Expression) -> bool {
    expression.contains(&|part| matches!(part, Expression::Aggregate { .. }))
}

pub(super) fn without_aggregate(expression: Expression) -> Result<Expression> {
    if has_aggregate(&expression) {
        return Err(invalid(
            "An aggregate is not allowed here. Compute it first with `SELECT … INTO @x FROM …`.",
            "这里不能使用聚合函数。请先用 `SELECT … INTO @x FROM …` 计算。",
        ));
    }
    Ok(expression)
}

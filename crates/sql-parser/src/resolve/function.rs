//! Scalar functions and aggregates.

use faultline_database::Expression::{self, Constant};
use faultline_database::{Aggregate, Arithmetic, Datum, Engine, Function, Type};
use faultline_text::say;
use sqlparser::ast::{
    self, CeilFloorKind, DateTimeField, DuplicateTreatment, Expr, FunctionArg, FunctionArgExpr, FunctionArgumentList,
    FunctionArguments,
};

use super::expression::without_aggregate;
use super::{Resolver, absent};
use crate::clock::CLOCKS;
use crate::refusal::{At, Result, Unsupported, excerpt, invalid};
use crate::syntax::Name;

pub(super) struct Call<'t> {
    /// In lower case.
    pub name: String,
    pub line: u32,
    /// `COUNT(*)` has none.
    pub arguments: Vec<&'t Expr>,
    is_distinct: bool,
    filter: Option<&'t Expr>,
}

impl<'t> Call<'t> {
    pub fn of(tree: &'t Expr) -> Result<Call<'t>> {
        let Expr::Function(ast::Function {
            name,
            uses_odbc_syntax: _,
            parameters: FunctionArguments::None,
            args,
            within_group,
            filter,
            null_treatment: None,
            over: None,
        }) = tree
        else {
            return Err(Unsupported::Expression.into());
        };
        let Name { text, line } = Name::last(name)?;
        let mut call = Call {
            name: text.to_ascii_lowercase(),
            line,
            arguments: Vec::new(),
            is_distinct: false,
            filter: filter.as_deref(),
        };

        match args {
            FunctionArguments::None => {}
            FunctionArguments::Subquery(_) => return Err(Unsupported::Subquery.at(line)),
            FunctionArguments::List(FunctionArgumentList { duplicate_treatment, args, clauses }) => {
                absent(&[within_group.len(), clauses.len()])?;
                call.is_distinct = matches!(duplicate_treatment, Some(DuplicateTreatment::Distinct));
                if call.name != "count" || !matches!(args[..], [FunctionArg::Unnamed(FunctionArgExpr::Wildcard)]) {
                    call.arguments = plain_arguments(args)?;
                }
            }
        }
        if call.aggregate().is_none() && (call.is_distinct || call.filter.is_some()) {
            return Err(call.unknown());
        }
        Ok(call)
    }

    fn aggregate(&self) -> Option<Aggregate> {
        Some(match (&*self.name, self.arguments.len()) {
            ("count", 0 | 1) => Aggregate::Count,
            ("sum", 1) => Aggregate::Sum,
            ("min" | "bool_and" | "every", 1) => Aggregate::Min,
            ("max" | "bool_or", 1) => Aggregate::Max,
            ("avg", 1) => Aggregate::Average,
            _ => return None,
        })
    }

    fn scalar(&self, engine: Engine) -> Option<Function> {
        Some(match (&*self.name, self.arguments.len()) {
            ("coalesce", 1..) | ("ifnull", 2) => Function::Coalesce,
            ("if", 3) => Function::Case,
            ("nullif", 2) => Function::NullIf,
            ("isnull", 1) => Function::IsNull,
            ("greatest", 1..) => Function::Greatest,
            ("least", 1..) => Function::Least,
            ("abs", 1) => Function::Abs,
            ("ceiling", 1) => Function::Ceiling,
            ("round", 1 | 2) => Function::Round,
            ("mod", 2) => Function::Arithmetic(Arithmetic::Remainder),
            ("date_add", 2) => Function::Arithmetic(Arithmetic::Add),
            ("date_sub", 2) => Function::Arithmetic(Arithmetic::Subtract),
            ("lower" | "lcase", 1) => Function::Lower,
            ("upper" | "ucase", 1) => Function::Upper,
            ("length", 1) if engine == Engine::InnoDb => Function::OctetLength,
            ("length" | "char_length" | "character_length", 1) => Function::CharLength,
            ("octet_length", 1) => Function::OctetLength,
            ("concat", 1..) if engine == Engine::InnoDb => Function::Concat,
            _ => return None,
        })
    }

    pub fn unknown(&self) -> faultline_sql::Error {
        let name = excerpt(&self.name);
        say!(
            "This call of `{name}` is not modelled. Write the value that it returns.",
            "未建模对 `{name}` 的这种调用。请直接写出它的返回值。"
        )
        .at(self.line)
    }
}

pub(crate) fn is_random_uuid(tree: &Expr) -> bool {
    Call::of(tree).is_ok_and(|call| matches!(&*call.name, "gen_random_uuid" | "uuid_generate_v4" | "uuidv4" | "uuidv7"))
}

pub(super) fn plain_arguments(arguments: &[FunctionArg]) -> Result<Vec<&Expr>> {
    let plain = arguments.iter().map(|argument| match argument {
        FunctionArg::Unnamed(FunctionArgExpr::Expr(value)) => Ok(value),
        _ => Err(Unsupported::Expression.into()),
    });
    plain.collect()
}

impl Resolver<'_> {
    pub(super) fn function(&mut self, tree: &Expr) -> Result<Expression> {
        let call = match tree {
            Expr::Floor { expr, field: CeilFloorKind::DateTimeField(DateTimeField::NoDateTime) } => {
                return self.call(Function::Floor, &[expr]);
            }
            Expr::Ceil { expr, field: CeilFloorKind::DateTimeField(DateTimeField::NoDateTime) } => {
                return self.call(Function::Ceiling, &[expr]);
            }
            _ => Call::of(tree)?,
        };
        match call.scalar(self.engine) {
            Some(Function::Coalesce) if self.engine == Engine::InnoDb => return self.coalesce(&call.arguments),
            Some(Function::Arithmetic(operator)) if call.name.starts_with("date_") => {
                return self.arithmetic(call.arguments[0], operator, call.arguments[1]);
            }
            Some(function) => return self.call(function, &call.arguments),
            None => {}
        }
        if let Some(function) = call.aggregate() {
            return self.aggregate(function, &call);
        }

        let has_fraction = match &call.arguments[..] {
            [Expr::Value(precision)] => precision.value.to_string() != "0",
            _ => self.engine == Engine::Postgres,
        };
        let now = Constant(self.catalog.clock.now(self.place, has_fraction));
        match (&*call.name, &call.arguments[..]) {
            ("current_date" | "curdate" | "utc_date", []) => Ok(self.folded(Expression::Cast(now.into(), Type::Date))),
            ("unix_timestamp", []) => Ok(Constant(Datum::Int(self.catalog.clock.unix_time(self.place)))),
            ("unix_timestamp", [time]) => self.epoch(time),
            ("from_unixtime" | "to_timestamp", [seconds]) => self.after_epoch(seconds),
            ("date_trunc", [unit, time]) => self.truncated(unit, time).ok_or_else(|| call.unknown()),
            ("timezone", [zone, time]) => self.in_zone(time, zone),
            _ if is_random_uuid(tree) && self.engine == Engine::Postgres => self.random_uuid(),
            ("unix_timestamp", _) => Err(call.unknown()),
            (name, [] | [Expr::Value(_)]) if CLOCKS.split('|').any(|clock| clock == name) => Ok(now),
            ("date", [value]) => Ok(Expression::Cast(self.expression(value)?.into(), Type::Date)),
            // Every timing is searched anyway.
            ("sleep" | "pg_sleep", [Expr::Value(_)]) if self.relations.is_empty() => Ok(Constant(Datum::Int(0))),
            ("concat", [_, ..]) => self.concatenation(&call.arguments),
            ("values", [column]) if self.proposed.is_some() => match self.copied(column)? {
                Expression::Column(column) => Ok(Expression::Proposed(column)),
                _ => Err(call.unknown()),
            },
            _ if call.is_advisory() => Err(Unsupported::Advisory.at(call.line)),
            _ => Err(call.unknown()),
        }
    }

    /// PostgreSQL locks no gaps, so it only matters that each is new. That needs one row for each call in the text.
    pub(super) fn random_uuid(&self) -> Result<Expression> {
        let is_repeated = self.bindings.iter().any(|(_, value)| matches!(value, Expression::Column(_)));
        if is_repeated || !self.relations.is_empty() {
            return Err(invalid(
                "A random UUID is modelled only in the values of an insert. Write a value instead.",
                "只有 INSERT 的 VALUES 中可以使用随机 UUID。请直接写出具体的值。",
            ));
        }
        let number = self.catalog.uuids.replace(self.catalog.uuids.get() + 1);
        Ok(Constant(self.engine.text(&format!("ffffffff-0000-4000-8000-{number:012}"))))
    }

    fn aggregate(&mut self, function: Aggregate, call: &Call) -> Result<Expression> {
        let mut argument =
            call.arguments.first().map_or(Ok(Constant(Datum::Int(1))), |value| self.expression(value))?;
        if let Some(filter) = call.filter {
            argument = Expression::Call(Function::Case, vec![self.expression(filter)?, argument]);
        } else if matches!(&*call.name, "bool_and" | "bool_or" | "every") {
            // Unlike MIN and MAX, these never read just one end of an index.
            argument = argument.negated().negated();
        }
        Ok(Expression::Aggregate {
            function,
            argument: without_aggregate(argument)?.into(),
            is_distinct: call.is_distinct,
        })
    }

    /// MySQL gives a fallback the scale of the decimal that it replaces, so `COALESCE(SUM(price), 0)` is `0.00`.
    fn coalesce(&mut self, arguments: &[&Expr]) -> Result<Expression> {
        const PRECISION_MAX: u8 = 65;

        let mut values = arguments.iter().map(|value| self.expression(value)).collect::<Result<Vec<_>>>()?;
        if let Some(scale) = values.iter().filter_map(|value| self.scale(value)).max() {
            let decimal = Type::Decimal(Some((PRECISION_MAX, scale)));
            for value in values.iter_mut().filter(|value| matches!(value, Constant(Datum::Int(_)))) {
                *value = self.folded(Expression::Cast(value.clone().into(), decimal.clone()));
            }
        }
        Ok(Expression::Call(Function::Coalesce, values))
    }

    /// The scale of a decimal column, or of an aggregate that keeps it.
    fn scale(&self, value: &Expression) -> Option<u8> {
        match value {
            Expression::Aggregate { function: Aggregate::Sum | Aggregate::Min | Aggregate::Max, argument, .. } => {
                self.scale(argument)
            }
            Expression::Column(column) => {
                if let Type::Decimal(Some((_, scale))) = self.definition(column)?.kind {
                    Some(scale)
                } else {
                    None
                }
            }
            _ => None,
        }
    }

    /// PostgreSQL's `concat` skips nulls.
    fn concatenation(&mut self, arguments: &[&Expr]) -> Result<Expression> {
        let mut parts = Vec::new();
        for argument in arguments {
            parts.push(Expression::Call(
                Function::Coalesce,
                vec![self.expression(argument)?, Constant(self.engine.text(""))],
            ));
        }
        Ok(Expression::Call(Function::Concat, parts))
    }
}

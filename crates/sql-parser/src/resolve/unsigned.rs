//! In MySQL, integer arithmetic with an unsigned operand fails if its result is negative, as in `stock - 1 >= 0`.

use faultline_database::Expression::{self, Call, Constant};
use faultline_database::{Arithmetic, Datum, Engine, Function, Operator, Type};

use super::Resolver;

const SIGNED: Type = Type::Integer { bytes: 8, is_unsigned: false };
const UNSIGNED: Type = Type::Integer { bytes: 8, is_unsigned: true };

impl Resolver<'_> {
    /// Values do not carry their signedness, so a cast checks the result.
    pub(super) fn sign_checked(&self, operation: Expression) -> Expression {
        let is_unsigned = |part: &Expression| {
            self.engine == Engine::InnoDb
                && matches!(self.integer_type(part), Some(Type::Integer { is_unsigned: true, .. }))
        };

        // A variable may hold a fraction, which the cast must not round.
        if let Call(Function::Arithmetic(Arithmetic::Subtract), operands) = &operation
            && let [left @ Expression::Column(_), Expression::Variable(_)] = &operands[..]
            && is_unsigned(left)
        {
            let checked = Expression::Cast(operation.clone().into(), UNSIGNED);
            let guard = Expression::compare(checked, Operator::GreaterOrEqual, Constant(Datum::Int(0)));
            return Call(Function::Case, vec![guard, operation]);
        }
        if is_unsigned(&operation) { Expression::Cast(operation.into(), UNSIGNED) } else { operation }
    }

    /// The type of an operand, as far as it decides that of integer arithmetic.
    fn integer_type(&self, expression: &Expression) -> Option<Type> {
        match expression {
            Constant(Datum::Int(_)) => Some(SIGNED),
            Expression::Cast(_, kind) => Some(kind.clone()),
            Expression::Column(column) | Expression::Proposed(column) => {
                Some(self.catalog.schema.tables[self.relation.as_ref()?.table].definition(column)?.kind.clone())
            }
            Call(Function::Arithmetic(Arithmetic::Add | Arithmetic::Subtract | Arithmetic::Multiply), operands) => {
                operands.iter().try_fold(SIGNED, |result, operand| match self.integer_type(operand)? {
                    Type::Integer { is_unsigned, .. } => Some(if is_unsigned { UNSIGNED } else { result }),
                    _ => None,
                })
            }
            _ => None,
        }
    }
}

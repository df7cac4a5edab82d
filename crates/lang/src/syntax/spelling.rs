//! An expression as a short name, for a sentence about its values.

use super::ast::{Expression, Form};
use crate::runtime::format::excerpt;

const LENGTH_MAX: usize = 48;
/// Arguments and subscripts that are nested deeper are left out.
const DEPTH_MAX: usize = 2;

impl Expression {
    pub fn spelt(&self) -> String {
        excerpt(&self.spelt_at(0), LENGTH_MAX)
    }

    fn spelt_at(&self, depth: usize) -> String {
        match &self.form {
            _ if depth > DEPTH_MAX => "…".to_owned(),
            Form::None => "None".to_owned(),
            Form::Bool(flag) => if *flag { "True" } else { "False" }.to_owned(),
            Form::Int(number) => number.to_string(),
            Form::Str(text) => format!("\"{text}\""),
            Form::Name(name) => name.clone(),
            Form::Named(name, _) => name.text.clone(),
            Form::Attribute(owner, name) => format!("{}.{name}", owner.as_operand(depth)),
            Form::Index(parts) => format!("{}[{}]", parts[0].as_operand(depth), parts[1].spelt_at(depth + 1)),
            Form::Call(callee, arguments) => {
                let arguments: Vec<String> = arguments.iter().map(|it| it.value.spelt_at(depth + 1)).collect();
                format!("{}({})", callee.spelt_at(depth), arguments.join(", "))
            }
            Form::Binary(operator, operands) => {
                format!("{} {} {}", operands[0].as_operand(depth), operator.word(), operands[1].as_operand(depth))
            }
            _ => "…".to_owned(),
        }
    }

    fn as_operand(&self, depth: usize) -> String {
        let text = self.spelt_at(depth);
        if matches!(self.form, Form::Binary(..)) { format!("({text})") } else { text }
    }
}

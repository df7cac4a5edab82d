//! Warnings about code that runs, but cannot mean what its author intended. A search of such a program proves nothing.

mod definitions;
pub(crate) mod literals;
mod properties;
mod statements;

use crate::bytecode::Module;
use crate::compiler::Compilation;
use crate::error::{Error, Location, in_order};
use crate::syntax::ast::{Block, StatementKind};
use faultline_text::Text;

/// What the source alone shows. Runs show more: see [`System::observed_warnings`](crate::System::observed_warnings).
pub struct Lints {
    pub warnings: Vec<Error>,
    /// The first of them about a property whose result is no boolean.
    pub(crate) non_boolean_result: Option<Error>,
    /// The names of the properties that only say that some fields keep their initial values.
    pub(crate) flag_properties: Vec<String>,
}

impl Lints {
    /// The source must compile.
    pub fn of(source: &str) -> Lints {
        let Compilation { mut block, module, .. } = Compilation::of(source);
        // A helper that only a view calls is in use. Otherwise a view neither causes nor hides a warning.
        let mut unused = Vec::new();
        definitions::check(&block, &mut unused);
        remove_views(&mut block, &module);

        let mut warnings = Vec::new();
        properties::check_results(&block, &mut warnings);
        let non_boolean_result = warnings.first().cloned();
        properties::check_loops(&block, &mut warnings);
        statements::check(&block, &mut warnings);
        warnings.append(&mut unused);
        literals::check(&block, &mut warnings);

        Lints { warnings: in_order(warnings), non_boolean_result, flag_properties: properties::flags(&block) }
    }
}

fn remove_views(block: &mut Block, module: &Module) {
    for statement in block {
        match &mut statement.kind {
            StatementKind::If { branches, otherwise } => {
                for (_, body) in branches.iter_mut() {
                    remove_views(body, module);
                }
                remove_views(otherwise, module);
            }
            StatementKind::Match { cases, .. } => cases.iter_mut().for_each(|it| remove_views(&mut it.body, module)),
            kind if module.views.iter().any(|view| view.at == statement.at) => *kind = StatementKind::Pass,
            _ => {}
        }
    }
}

pub(crate) fn warning(at: Location, message: Text) -> Error {
    *Error::new(at, message)
}

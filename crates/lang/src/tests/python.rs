//! What the language accepts means what it means in Python. The cases carry the results that CPython gives.

use super::network::Network;
use std::io::{self, ErrorKind, Write};
use std::process::Command;

const MARKER: &str = "  # => ";

pub struct Case {
    /// Defines `case()`, which returns the expression's `repr` or the name of the exception that it raises.
    definitions: String,
    expression: &'static str,
    expected: &'static str,
}

pub fn cases() -> Vec<Case> {
    let expressions = include_str!("programs/expressions.py").lines();
    let statements = include_str!("programs/statements.py").split("\n\n");
    let case = |text: &'static str| {
        let (code, expected) = text.split_once(MARKER).unwrap();
        let (functions, expression) = code.rsplit_once('\n').unwrap_or(("", code));
        let definitions = format!(
            "{functions}
def case():
    try:
        return repr(({expression}))
    except Exception as error:
        return repr(error).split('(')[0]
"
        );
        Case { definitions, expression, expected: expected.trim_end() }
    };
    expressions.skip(1).chain(statements.skip(1)).map(case).collect()
}

impl Case {
    pub fn program(&self) -> String {
        super::with_main("self.out = case()", &format!("def pause():\n    sleep(ms(1))\n{}", self.definitions))
    }

    fn result(&self) -> String {
        let run = |mut network: Network| {
            while network.step(u64::MAX) {}
            network.error().map_or_else(|| network.field("a.out"), |error| error.message.en.to_string())
        };
        super::build(&self.program()).map_or_else(|error| error.message.en.to_string(), |it| run(Network::new(it)))
    }
}

fn assert_expected(results: &[String]) {
    let cases = cases();
    assert_eq!(results.len(), cases.len());
    let wrong = cases.iter().zip(results).filter(|(case, result)| case.expected != *result);
    let wrong: Vec<_> =
        wrong.map(|(case, result)| format!("{}{MARKER}{result}, not {}", case.expression, case.expected)).collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn every_case_gives_its_expected_result() {
    assert_expected(&cases().iter().map(Case::result).collect::<Vec<_>>());
}

#[test]
fn sets_iterate_in_sorted_order() {
    let body = "self.out = list({'b', 100, (1,), 'a', -1, None})";
    assert_eq!(Network::of(&super::with_main(body, "")).field("a.out"), "[None, -1, 100, 'a', 'b', (1,)]");
}

#[test]
fn a_field_sees_the_fields_above_it_and_a_method_does_not() {
    let source = "x = 1\nclass A(Node):\n  x = x + 1\n  y = [x]\n  def main(self): self.y += [x]\na = A()";
    assert_eq!(Network::of(source).field("a.y"), "[2, 1]");
}

#[test]
fn a_programs_own_exception_crosses_a_call() {
    let rest = "class SoldOut(Exception): pass\nclass B(Node):\n    def buy(self): raise SoldOut('book')\nb = B()";
    let source = super::with_main("try:\n    b.buy()\nexcept SoldOut as error:\n    self.out = [error]", rest);
    assert_eq!(Network::of(&source).finished().field("a.out"), "[SoldOut('book')]");
}

#[test]
fn every_built_in_exception_has_its_name() {
    for name in crate::runtime::exception::ExceptionKind::NAMES.split(' ') {
        let source = super::with_main(&format!("self.out = [{name}()]"), "");
        assert_eq!(Network::of(&source).field("a.out"), format!("[{name}()]"));
    }
}

#[test]
fn beside_a_duration_a_time_counts_from_the_start() {
    let body = "sleep(ms(1500))\nself.out = [minutes(1) - now(), now() % seconds(1), now() // seconds(1), now() < days(1), hours(1)]";
    assert_eq!(Network::of(&super::with_main(body, "")).finished().field("a.out"), "[58.5s, 500ms, 1, True, 3600s]");
}

#[test]
fn the_reference_has_every_built_in_and_the_signatures_of_the_components() {
    let reference = include_str!("../../../../static/editor/reference.json");
    let methods = crate::runtime::methods::names(None);
    for name in crate::compiler::scope::BUILTINS.split(' ').chain(methods) {
        assert!(
            reference.split(|letter: char| !letter.is_alphanumeric() && letter != '_').any(|word| word == name),
            "{name}"
        );
    }
    for component in crate::Component::ALL {
        let module = crate::Module::compile(&format!("node = {}()", component.name())).unwrap();
        for name in module.classes[0].public_methods(&module) {
            let (_, rest) = component.source().split_once(&format!("def {name}(self")).unwrap();
            let mut parameters = rest.split_once("):").unwrap().0.replace(", _tx=None", "").replace('"', "\\\"");
            for variadic in crate::library::redis::VARIADIC {
                parameters = parameters.replace(&format!(" {variadic}"), &format!(" *{variadic}"));
            }
            let signature = format!("\"{name}({})\"", parameters.trim_start_matches(", "));
            assert!(reference.contains(&signature), "{signature}");
        }
    }
}

const RUNNER: &str = "
import sys
for definitions in sys.argv[1:]:
    scope = {'pause': lambda: None}
    exec(definitions, scope)
    print(scope['case']())";

#[test]
fn cpython_gives_the_same_results() {
    let definitions = cases().into_iter().map(|case| case.definitions);
    let output = match Command::new("python3").args(["-I", "-X", "utf8", "-c", RUNNER]).args(definitions).output() {
        // As `faultline_testkit::skip`, which would make these tests build the simulator.
        Err(error) if error.kind() == ErrorKind::NotFound => {
            return io::stdout().write_all(b"SKIPPED: python3 is not installed\n").unwrap();
        }
        output => output.unwrap(),
    };
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    assert_expected(&String::from_utf8_lossy(&output.stdout).lines().map(str::to_owned).collect::<Vec<_>>());
}

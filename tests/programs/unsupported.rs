//! What a run meets and the language does not support is an input error everywhere, and never a violation.

use super::*;
use crate::command::cli;
use crate::programs::folder::Folder;
use faultline_course::{Grade, Grader, listed};

const STEPS: u64 = 20_000;

/// `on_timeout` is line 7, which only a fault leads to. The property returns on line 13.
fn program(on_timeout: &str, property: &str) -> String {
    format!(
        "\
class App(Node):
    tries = 0
    def main(self):
        try:
            db.put('t', 1, 0)
        except Timeout:
            {on_timeout}
            self.tries = 1
app, db = App(), Database(t={{}})
assume(faults=1)
@always
def holds():
    return {property}
"
    )
}

#[test]
fn every_command_refuses_it_with_its_line() {
    let folder = Folder::new("unsupported");
    let bounded = "app.tries <= len(db.t) + 1";
    for (source, line, expected, needs_fault) in [
        (design("db-inside-transaction.py"), 10, "Write tx.put(…)", false),
        (program("print('%5d' % 1)", bounded), 7, "fills only", true),
        (program("pass", "'%x' % app.tries != 'f'"), 13, "fills only", false),
        (program("pass", "app.tries == 0 or 2 ** 64 - 1 > 0"), 13, "64 bits", true),
    ] {
        let file = folder.write("design.py", source.clone());
        let document = folder.write("design.md", format!("```python faultline\n{source}```\n"));
        for (command, line) in [
            (&["explore", &file, "--steps", "2000"][..], format!("line {line}:")),
            (&["check", &file], format!("line {line}:")),
            (&["explore", &document, "--steps", "2000"], format!("design.md:{}:", line + 1)),
        ] {
            let (code, output) = cli(command);
            assert!(code == 2 && !output.contains("violated"), "{command:?}: {code}: {output}");
            assert!(output.contains(&line) && output.contains(expected), "{command:?}: {output}");
        }
        assert!(needs_fault || cli(&["run", &file]).0 == 2, "{source}");
    }
}

#[test]
fn an_error_that_python_raises_too_is_still_a_violation() {
    let verdicts = verdicts_of(&program("print(None + 1)", "app.tries <= len(db.t) + 1"), "", STEPS);
    assert_eq!(verdicts.row(program::NO_ERRORS).map(|row| row.verdict), Some(Verdict::Violated));
}

#[test]
fn the_rewrite_shows_the_bug_that_the_statement_on_db_hid() {
    assert_eq!(headline(&verdicts_of(&design("db-inside-transaction.py"), "handle=tx", STEPS)), Verdict::Violated);
}

#[test]
fn a_design_that_formats_with_percent_has_no_violation() {
    let verdicts = verdicts_of(&design("percent-format.py"), "", 8 * STEPS);
    assert!(matches!(headline(&verdicts), Verdict::Verified | Verdict::NoViolationFound), "{verdicts:?}");
}

#[test]
fn the_course_rejects_it_on_its_line() {
    let grader = Grader::new(listed("charge-once").unwrap().exercise()).unwrap();
    let start = "class Api(Node):\n    def pay(self, order, amount):\n        ";
    for (body, line) in [
        ("print('%5d' % amount)", 3),
        (
            "try:\n            return bank.charge(order, amount)\n        except Timeout:\n            print('%5d' % 1)",
            6,
        ),
    ] {
        let grade = grader.grade(&format!("{start}{body}"));
        assert!(matches!(&grade, Grade::Rejected(errors) if errors[0].at.line == line), "{body}: {grade:?}");
    }
}

//! Programs that check nothing do not pass, and sound ones get no warning.

use super::*;
use faultline_scenario::program::{TEMPLATE, warnings};
use faultline_text::{HAN, Language};

const STEPS: u64 = 30_000;

/// A client that calls a server once, and a property with this body.
fn program(handler: &str, property: &str) -> String {
    format!(
        "class Client(Node):
    def main(self):
        server.handle(1)
class Server(Node):
    seen = durable([])
    is_broken = durable(False)
    def handle(self, number):
        {handler}
client, server = Client(), Server()
@always
def holds():
    return {property}
"
    )
}

fn assert_warned(source: &str, line: u16, message: &str) {
    let verdicts = verdicts_of(source, "", STEPS);
    let is_expected = verdicts.warnings.iter().any(|it| it.line == line && it.message.en.contains(message));
    assert!(is_expected && headline(&verdicts) == Verdict::NotChecked, "{source}{verdicts:#?}");
}

#[test]
fn a_warning_on_the_line_of_the_mistake_withdraws_the_pass() {
    for (file, line, message) in [
        ("tuple-property.py", 13, "always counts as true"),
        ("where-typo.py", 7, "No row has a column “status”"),
        ("name-field.py", 5, "hides the built-in self.name"),
        ("node-vs-name.py", 12, "never produces “w1”"),
        ("empty-design.py", 6, "reads only a.n, which no run changes"),
    ] {
        assert_warned(&design(file), line, message);
    }
}

#[test]
fn runs_show_what_the_source_does_not() {
    let record = "self.seen = [sender()]";
    assert_warned(&program(record, "client.name not in server.seen"), 12, "compares str with Node");
    assert_warned(&program(record, "len(server.seen) + 1"), 11, "a value of type int");
    assert_warned(&program(record, "not server.is_broken"), 11, "which no run changes");
    assert_warned(&program("if number > 1: self.seen.append(1)", "len(server.seen) <= 1"), 11, "which no run changes");
    assert_warned(&program("self.seen = [1]; raise Failed()", "len(server.seen) <= 1"), 3, "can end client.main()");
}

#[test]
fn a_task_that_dies_without_a_fault_is_reported_before_any_search() {
    let lines: Vec<u16> =
        warnings(&link_of(&design("update-or-create.py"), "").scenario, false).iter().map(|it| it.line).collect();
    assert_eq!(lines, [14]);
}

#[test]
fn a_flag_that_a_correct_design_never_sets_is_not_a_warning() {
    let verdicts = verdicts_of(&program("if number > 1: self.is_broken = True", "not server.is_broken"), "", STEPS);
    assert_eq!((headline(&verdicts), &verdicts.warnings[..]), (Verdict::Verified, &[][..]));
}

#[test]
fn a_warning_does_not_hide_a_violation() {
    let verdicts = verdicts_of(&program("self.seen.append(1); number == 1", "len(server.seen) <= 1"), "", STEPS);
    assert_eq!((headline(&verdicts), verdicts.warnings.len()), (Verdict::Violated, 1));
}

#[test]
fn the_examples_have_no_warning_and_run_alike_in_both_languages() {
    for example in EXAMPLES.iter().chain([&TEMPLATE]) {
        assert_eq!(verdicts_of(example.source, "", STEPS).warnings, [], "{}", example.file);
        let chinese = example.text(Language::SimplifiedChinese);
        assert_eq!(run_of(&chinese, "").digest, run_of(example.source, "").digest);
        for line in chinese.lines().filter(|line| line.contains('#') || line.contains("\"\"\"")) {
            assert!(line.chars().any(|letter| HAN.contains(&letter)), "{}: {line}", example.file);
        }
    }
}

#[test]
fn a_copy_of_a_catalogue_program_keeps_its_labels_in_its_link() {
    let cards = |run: ShownRun| run.scene(run.len() - 1).cards;
    for protocol in CATALOGUE.iter().filter(|protocol| protocol.source().is_some()) {
        let original = faultline_scenario::Scenario::of(*protocol);
        let copy = Link::of(program::copy(&original).expect("a copy")).to_string();
        let copy = Link::read(&copy, KNOWN).expect("a link").scenario;
        let names = |cards: Vec<faultline_protocol::card::Card>| -> Vec<_> {
            cards.into_iter().flat_map(|card| card.fields).map(|field| field.label).collect()
        };
        assert_eq!(names(cards(ShownRun::of(copy))), names(cards(ShownRun::of(original))), "{}", protocol.id());
    }
}

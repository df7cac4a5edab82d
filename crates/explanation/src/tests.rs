//! Why a property is false of a program's initial state.

use crate::{TracedProgram, Words};
use faultline_program::ProgramNode;
use faultline_protocol::Values;
use faultline_text::{Text, say};

const NODES: &str = "
class Replica(Node):
    holding = True
    version = 1
    rows = {1}
    ids = [7, 8, 7]
    seen = [1, 3, 2]
    saved = {1, 2}
    balances = {'ann': 100, 'bob': 110}
    word = 'None'

a, b, c = Replica(), Replica(version=2, balances={'ann': 100, 'bob': 90}), Replica(holding=False)
replicas = [a, b, c]

def is_current(replica):
    return replica.version >= b.version

@always
def holds():
    ";

fn reason(body: &str) -> Option<Text> {
    let protocol = faultline_program::compile(&format!("{NODES}{}", body.replace('\n', "\n    ")), |_| false).unwrap();
    let topology = protocol.topology(&Values::defaults(protocol.parameters()));
    let nodes: Vec<_> = topology.nodes.iter().map(|spec| spec.node.clone()).collect();

    let system = ProgramNode::of(&*nodes[0]).unwrap().system();
    let names = system.names.iter().map(|name| name.to_uppercase()).map(|name| say!("{name}", "{name}"));
    Words::new(system, names.collect()).reason(&TracedProgram::of(&topology).unwrap().reason(0, &nodes)?)
}

#[track_caller]
fn assert_reason(body: &str, expected: &str) {
    assert_eq!(reason(body).unwrap().en, expected);
}

#[test]
fn a_count_of_nodes_names_those_that_count() {
    assert_reason("return len([r for r in replicas if r.holding]) <= 1", "A and B are both holding");
    assert_reason("return sum(r.holding for r in replicas) >= 3", "A and B are both holding, but C is not holding");
}

#[test]
fn a_collection_is_reduced_to_the_element_that_decides() {
    assert_reason("return len(set(a.ids)) == len(a.ids)", "A's ids include 7 twice");

    for subset in ["a.saved <= b.rows", "b.rows.issuperset(a.saved)", "all(row in b.rows for row in a.saved)"] {
        assert_reason(&format!("return {subset}"), "A has saved row 2, but B does not have row 2");
    }
}

#[test]
fn a_sum_has_its_value_and_its_bound() {
    assert_reason("return sum(a.balances.values()) == 200", "the total in A's balances is 210 instead of 200");
}

#[test]
fn a_strict_bound_is_not_stated_as_allowed() {
    assert_reason("return a.balances['bob'] <= 80", "A has balances[bob] = 110 (expected at most 80)");
    assert_reason("return a.balances['bob'] < 80", "A has balances[bob] = 110 (expected less than 80)");
    assert_reason("return 200 < a.balances['bob']", "A has balances[bob] = 110 (expected more than 200)");
    assert_reason("return sum(r.holding for r in replicas) < 2", "A and B are both holding");
}

#[test]
fn what_is_computed_from_a_field_is_not_said_of_the_field() {
    assert_reason("return sum(x for x in a.seen[:2]) == 0", "A has seen 1, 3 and 2");
    assert_reason("return len({x % 2 for x in a.seen}) == len(a.seen)", "A has seen 1, 3 and 2");
}

#[test]
fn variables_cannot_multiply_the_facts_without_bound() {
    let level = |n: usize| format!("v{} = {}\n", n + 1, vec![format!("v{n}"); 40].join(" and "));
    let levels: String = (0..5).map(level).collect();
    assert_eq!(reason(&format!("for i in range(5000): pass\nv0 = a.ids\n{levels}return not v5")), None);
}

#[test]
fn only_the_operands_that_decide_are_named() {
    assert_reason("return a.holding and b.version == 1 and c.holding", "B has version 2 instead of 1");
    assert_reason("return not a.holding or b.version == 1", "A is holding, but B has version 2");
    assert_reason("return a.version < b.version < c.version", "B has version 2, but C has version 1");
}

#[test]
fn a_test_that_an_entry_exists_is_left_out() {
    assert_reason("return not a.seen or a.seen[0] == 2", "A has seen[0] = 1 instead of 2");
}

#[test]
fn it_follows_variables_helpers_and_early_returns() {
    for body in [
        "own = a.version\nreturn own >= b.version",
        "return all(is_current(r) for r in replicas)",
        "for r in replicas:\n    if r.version < b.version:\n        return False\nreturn True",
    ] {
        assert_reason(body, "B has version 2, but A has version 1");
    }
}

#[test]
fn a_variable_that_has_changed_is_no_longer_its_field() {
    assert_reason("own = a.version\nown += 5\nreturn own == 3", "A has version 1");
    assert_reason("return a.balances.get('eve', 5) == 3", "A has no balances[eve]");
}

#[test]
fn a_string_does_not_read_as_a_keyword() {
    assert_reason("return a.word is None", "A has word “'None'”");
}

#[test]
fn the_message_of_an_assert_is_the_reason() {
    assert_reason("assert a.version == 2, f'stuck at {a.version}'", "stuck at 1");
}

#[test]
fn it_is_in_chinese_too() {
    assert_eq!(reason("return a.saved <= b.rows").unwrap().zh, "A 的 saved 中有 row 2，但 B 的 rows 中没有 row 2");
}

#[test]
fn there_is_none_for_a_true_property_an_error_or_too_much_work() {
    assert_eq!(reason("return a.holding"), None);
    assert_eq!(reason("return a.balances['eve'] > 0"), None);
    assert_eq!(
        reason(
            "loop = []\nloop.append(loop)\nreturn all(not loop and a.holding for i in range(9000) if i > 8998 or not loop)"
        ),
        None
    );
}

#[test]
fn the_clause_that_fails_is_kept_and_a_bound_follows_a_count() {
    let body = "return not (a.version == 1 and b.version == 2 and b.holding)";
    assert_reason(body, "A has version 1, but B has version 2 and is holding");
    assert_reason("return len(a.rows) >= 3", "A has 1 item in its rows (expected at least 3)");
}

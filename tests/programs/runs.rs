//! Runs of programs: durability, errors, and what their pictures show.

use super::*;
use faultline_check::Verdict;
use faultline_protocol::card::FieldValue;
use faultline_sim::show::Panel;

const COUNTER: &str = "
class Client(Node):
    acknowledged = 0
    def main(self):
        self.acknowledged = server.add()
class Server(Node):
    stored = durable(0)
    cached = 0
    def add(self):
        self.stored += 1
        self.cached += 1
        return self.stored
client, server = Client(), Server()
@always
def nothing_lost():
    return client.acknowledged <= server.stored
@always
def atomic():
    return server.cached <= server.stored
";

fn last_fields(run: &ShownRun, node: usize) -> Vec<String> {
    let text =
        |value: &FieldValue| if let FieldValue::Text(text) = value { text.en.to_string() } else { String::new() };
    run.scene(run.len()).cards[node].fields.iter().map(|field| text(&field.value)).collect()
}

#[test]
fn a_response_waits_for_the_fsync_and_only_durable_fields_survive() {
    for (fault, server, client) in [
        ("", ["1", "1"], "1"),
        ("power=server@before:durable:durable-fields&restart=server@5s", ["0", "0"], "0"),
        ("power=server@after:add-reply:client&restart=server@5s", ["1", "0"], "1"),
    ] {
        let run = run_of(COUNTER, fault);
        assert_eq!(last_fields(&run, 1), server, "{fault}");
        assert_eq!(last_fields(&run, 0), [client], "{fault}");
        assert!(violated(&run).is_empty(), "{fault}");
    }
}

#[test]
fn a_violation_names_its_line_and_the_fields_that_it_read() {
    let run = run_of(&COUNTER.replace("durable(0)", "0"), "crash=server@1s");
    let Verdict::Violated { at, why } = &run.verdicts[0].verdict else { panic!("a violation") };
    assert_eq!(why.en, "line 16 is false: client.acknowledged = 1, server.stored = 0");
    let [Panel::Program(marks)] = &run.scene(*at).panels[..] else { panic!("line marks") };
    assert_eq!(marks.failed[0].0, 16);
}

#[test]
fn a_violation_names_the_propertys_line_and_not_a_helpers_unless_that_asserts() {
    for (helper, line) in [("return [a.count]", 8), ("assert a.count, 'none'", 5)] {
        let source = format!(
            "class A(Node):\n  count = 0\na = A()\ndef counts():\n  {helper}\n@always\ndef positive():\n  return counts() == [1]"
        );
        let run = run_of(&source, "");
        let Verdict::Violated { why, .. } = &run.verdicts[0].verdict else { panic!("a violation") };
        assert!(why.en.starts_with(&format!("line {line} is false")), "{why}");
    }
}

#[test]
fn an_error_stops_its_node_on_the_programs_own_line() {
    for (body, expected) in [
        ("while True: pass", "a stops on line 3: This ran 100,000 steps"),
        ("{}['key']", "a stops on line 3: KeyError: 'key'"),
        ("db.get('order', 1)", "a stops on line 3: Database has no “order”. Did you mean “orders”?"),
    ] {
        let run =
            run_of(&format!("class A(Node):\n  def main(self):\n    {body}\na, db = A(), Database(orders={{}})"), "");
        let Verdict::Violated { why, .. } = &run.verdicts[0].verdict else { panic!("{body}: no error") };
        assert!(why.en.starts_with(expected), "{why}");
    }
}

#[test]
fn arrows_carry_arguments_and_results() {
    let run = run_of(source_of("pay.py"), "send-key=on");
    let labels: Vec<&str> = run.story().arrows.iter().map(|arrow| &*arrow.label.long.en).take(4).collect();
    assert_eq!(
        labels,
        ["pay(order-1, 30)", "SELECT * FROM payments WHERE id = 'order-1'", "None", "charge(order-1, 30)"]
    );
}

#[test]
fn every_event_of_every_example_is_narrated_in_both_languages() {
    for example in EXAMPLES {
        for scene in run_of(example.source, "").scenes() {
            assert_ne!(scene.narration.en, scene.narration.zh, "{}", example.file);
        }
    }
}

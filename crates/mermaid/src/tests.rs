use super::*;
use crate::syntax::{Diagram, Statement};
use faultline_program::{Item, ProgramNode};
use faultline_scenario::run::Run;
use faultline_sim::payload::Tone;
use proptest::prelude::*;
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};

const PAYMENT: &str = "sequenceDiagram
    actor U as Shopper
    box LightBlue Our services
    participant A as Checkout API
    end
    participant P as Card provider
    U->>+A: POST /orders
    A->>P: charge $30
    P-->>A: paid
    A-->>-U: 201 Created
";

fn converted(text: &str, answers: Answers) -> Conversion {
    convert(text, answers, Language::English).unwrap_or_else(|refusal| panic!("{refusal:?}\n{text}"))
}

/// The labels of a run's messages in the order of sending, without the responses that the diagram does not draw.
fn sent(scenario: Scenario) -> Vec<String> {
    let run = Run::of(scenario);
    let system = ProgramNode::of(&*run.topology.nodes[0].node).unwrap().system();
    let mut labels = Vec::new();
    for message in &run.trace.messages {
        let [from, to] = [message.name.from, message.name.to].map(|node| run.topology.display_name(node));
        let term = run.scenario.protocol.terms().iter().find(|term| term.kind == message.name.kind).unwrap();
        let result = system.content(Item::message(&*message.payload).unwrap(), message.name.to.0);
        match message.payload.tone() {
            Tone::Request => labels.push(format!("{from} {to} {}", term.label)),
            _ if result == "None" => {}
            _ => labels.push(format!("{from} {to} {result}")),
        }
    }
    labels
}

/// The messages that a diagram draws, in the first order that it allows. `taken` has a branch for each condition.
fn drawn(diagram: &Diagram, statements: &[Statement], taken: &[usize]) -> Vec<String> {
    let mut labels = Vec::new();
    for statement in statements {
        match statement {
            Statement::Message(index) => {
                let message = &diagram.messages[*index];
                let [from, to] = [message.from, message.to].map(|node| &diagram.participants[node].label);
                labels.extend((from != to).then(|| format!("{from} {to} {}", message.text)));
            }
            Statement::Note(_) => {}
            Statement::Choice(condition, branches) => {
                labels.extend(drawn(diagram, &branches[taken[*condition]], taken))
            }
            Statement::Loop(times, body) => labels.extend((0..*times).flat_map(|_| drawn(diagram, body, taken))),
            Statement::Parallel(branches) => labels.extend(branches.iter().flat_map(|it| drawn(diagram, it, taken))),
        }
    }
    labels
}

/// Puts the interleaved branches of each `par` one after the other, and keeps the order within each.
fn untangle(diagram: &Diagram, statements: &[Statement], taken: &[usize], mut labels: &mut [String]) {
    for statement in statements {
        let count = drawn(diagram, std::slice::from_ref(statement), taken).len();
        let (own, rest) = labels.split_at_mut(count);
        labels = rest;
        match statement {
            Statement::Choice(condition, branches) => untangle(diagram, &branches[taken[*condition]], taken, own),
            Statement::Loop(times, body) if count > 0 => {
                for round in own.chunks_mut(count / *times as usize) {
                    untangle(diagram, body, taken, round);
                }
            }
            Statement::Parallel(branches) => {
                let expected: Vec<_> = branches.iter().map(|branch| drawn(diagram, branch, taken)).collect();
                own.sort_by_key(|label| expected.iter().position(|branch| branch.contains(label)));
                let mut start = 0;
                for (branch, expected) in branches.iter().zip(&expected) {
                    untangle(diagram, branch, taken, &mut own[start..start + expected.len()]);
                    start += expected.len();
                }
            }
            _ => {}
        }
    }
}

/// Lines of a diagram. Each `?` stands for a text of its own.
fn block() -> impl Strategy<Value = String> {
    let node = || prop::sample::select(vec!["A", "B", "C", "D"]);
    let arrow = prop::sample::select(vec!["->>", "->>", "-->>", "-)", "->", "--x"]);
    let message = (node(), arrow, node()).prop_map(|(from, arrow, to)| format!("{from}{arrow}{to}: ?\n"));
    let line = prop_oneof![8 => message, 1 => Just("Note over A: ?\n".to_owned())];
    let statement = line.prop_recursive(3, 14, 3, move |inner| {
        let lines = || prop::collection::vec(inner.clone(), 0..3).prop_map(|lines| lines.concat());
        prop_oneof![
            3 => (node(), node(), lines()).prop_map(|(from, to, inside)| format!("{from}->>{to}: ?\n{inside}{to}-->>{from}: ?\n")),
            1 => (lines(), lines()).prop_map(|(one, other)| format!("alt yes\n{one}else no\n{other}end\n")),
            1 => (lines(), lines()).prop_map(|(one, other)| format!("par\n{one}and\n{other}end\n")),
            2 => (prop::sample::select(vec!["opt ?", "loop ?", "break ?"]), lines()).prop_map(|(start, body)| format!("{start}\n{body}end\n")),
        ]
    });
    prop::collection::vec(statement, 1..5).prop_map(|statements| statements.concat())
}

#[test]
fn a_run_without_faults_has_the_messages_of_a_random_diagram_in_order() {
    let config = Config { cases: 400, failure_persistence: None, ..Config::default() };
    let mut runner = TestRunner::new_with_rng(config, TestRng::deterministic_rng(RngAlgorithm::ChaCha));
    let result = runner.run(&(block(), any::<u32>(), any::<bool>()), |(lines, choices, is_asked)| {
        let numbered: String = lines
            .split_inclusive('?')
            .zip(0..)
            .map(|(part, number)| part.replace('?', &format!("m{number}")))
            .collect();
        let text = format!("sequenceDiagram\nA->>B: first\n{numbered}");
        let diagram = syntax::read(&text).unwrap();
        let answers = Answers { twice: is_asked.then_some(1), lost: is_asked.then_some(1) };
        let Conversion { mut scenario, program, .. } = converted(&text, answers);

        let taken: Vec<usize> = (0..diagram.conditions.len()).map(|index| (choices >> index & 1) as usize).collect();
        for (python::Parameter { name, .. }, branch) in python::parameters(&diagram).iter().zip(&taken) {
            let Some(parameter) = scenario.protocol.parameters().iter().find(|it| it.name.en == *name) else {
                continue;
            };
            let value = parameter.parse(["on", "off"][*branch]).or_else(|_| parameter.parse(["yes", "no"][*branch]));
            scenario.set(parameter.key, value.unwrap());
        }

        let expected = drawn(&diagram, &diagram.statements, &taken);
        let mut actual = sent(long_enough(scenario));
        if actual.len() == expected.len() {
            untangle(&diagram, &diagram.statements, &taken, &mut actual);
        }
        prop_assert_eq!(actual, expected, "{:?}\n{}\n{}", taken, text, program);
        Ok(())
    });
    result.unwrap_or_else(|failure| panic!("{failure}"));
}

#[test]
fn a_request_with_its_nested_messages_and_its_response_is_a_handler() {
    let Conversion { program, steps, scenario, skipped } = converted(PAYMENT, Answers::default());
    let handler = "    def post_orders(self):  # label: POST /orders\n        card_provider.charge_30()\n        return \"201 Created\"\n";
    assert!(program.contains(handler) && program.contains(&*MODELS_ONLY.en), "{program}");
    assert!(program.contains("shopper = ShopperClient()\n"), "{program}");
    assert_eq!(steps[1], (2, "charge $30 (Checkout API → Card provider)".to_owned()));
    assert_eq!((steps.len(), skipped.len()), (2, 0));

    let run = ShownRun::of(scenario);
    let zone = &run.composition().zones[0];
    assert_eq!((&*zone.name.en, &zone.nodes[..]), ("Our services", &["checkout_api".to_owned()][..]));
}

#[test]
fn a_diagram_as_people_save_it_gives_the_same_program() {
    let clean = converted(PAYMENT, Answers::default()).program;
    for variant in [
        format!("\u{feff}{}", PAYMENT.replace('\n', "\r\n")),
        PAYMENT.replace('\n', ";\n").replace("    ", "\t"),
        PAYMENT.replace(": ", "：").replace("    ", "\u{a0}"),
        PAYMENT.replace("charge $30", "charge<br/>#36;30 %% in cents").replace("participant", "Participant"),
        format!(
            "%%{{init: {{'theme': 'dark'}}}}%%\n```mermaid\n{}```\nA->>B: prose",
            PAYMENT.replace("    U->>", "autonumber\nU ->> ")
        ),
    ] {
        assert_eq!(presence(&variant), Some(Presence::Whole), "{variant}");
        assert_eq!(converted(&variant, Answers::default()).program, clean, "{variant}");
    }
    assert_eq!(presence(&format!("# Design\n\n```mermaid\n{PAYMENT}```\n")), Some(Presence::Part));
    assert_eq!(presence("class Bank(Node):\n    pass\n"), None);
}

#[test]
fn any_words_make_names_and_stay_text() {
    let words = "class Node Redis Queue Database Timeout Failed timer write print self main 用户 x\"\"\" a\\b {c} 1st Exception \
                 get append seed drop-it Enum field None True open type id exit Key_Error etcd3/watcher";
    for word in words.split_whitespace() {
        let text = format!(
            "sequenceDiagram\ntitle {word}\nZ->>{word}: {word}\nalt {word}\n{word}-->>Z: {word}!\nelse {word}\nZ->>Z: {word}\nend"
        );
        let conversion = converted(&text, Answers { twice: Some(1), lost: Some(1) });
        assert_eq!(sent(conversion.scenario), [format!("Z {word} {word}"), format!("{word} Z {word}!")]);
    }
}

#[test]
fn what_is_not_converted_is_listed_and_what_cannot_be_is_refused_on_its_line() {
    let text = "sequenceDiagram\nrect rgb(0, 0, 0)\nA->>B: x\nend\ndestroy B\nA => B: y\nend\nB-->>A yes";
    let skipped = converted(text, Answers::default()).skipped;
    assert_eq!(
        skipped,
        [(5, "destroy B"), (6, "A => B: y"), (7, "end"), (8, "B-->>A yes")].map(|(line, text)| (line, text.to_owned()))
    );

    let many: String = (0..17).map(|node| format!("A->>N{node}: x\n")).collect();
    for (lines, line, why) in [
        ("A->>B: x\nalt ok\nB-->>A: y", 3, "never closed"),
        ("participant A", 1, "no message"),
        (&many, 17, "at most 16 nodes"),
        (&"loop\n".repeat(9), 10, "nested"),
        (&"opt\nA->>B: x\nend\n".repeat(31), 92, "at most 30 conditions"),
        (&"A->>B: x\n".repeat(400), 1, "the limit is 16 KB"),
        (&"A->>B: x\n".repeat(3_000), 1, "at most 2000 statements"),
        (
            &format!("{}{}{}C->>D: y", "loop 5 times\n".repeat(8), "A->>B: x\n".repeat(6), "end\n".repeat(8)),
            1,
            "60 min",
        ),
        (&"A->>B: x\n".repeat(30_000), 1, "at most 256 KB"),
        (
            &format!("{}A->>B: x\nC->>D: y\n{}", "loop 5 times\n".repeat(8), "end\n".repeat(8)),
            1,
            "at most 2000 statements",
        ),
    ] {
        let refusal =
            convert(&format!("sequenceDiagram\n{lines}"), Answers::default(), Language::English).err().unwrap();
        assert!(refusal.line == line && refusal.why.en.contains(why), "{refusal:?}");
    }

    let response = convert(PAYMENT, Answers { twice: Some(3), lost: None }, Language::English).err().unwrap();
    assert_eq!(response.why.en, "Message 3 is no request outside a loop. Choose one of: 1, 2.");
}

//! Valid Python is never a violation: it has its usual result, or is an input error. CPython is the oracle.

use super::network::Network;
use super::{build, with_main};
use crate::runtime::methods::names;
use std::io::{self, ErrorKind, Write};
use std::process::{Command, Stdio};

/// Each is included only where a case names it.
const DEFINITIONS: [(&str, &str); 10] = [
    ("State", "class State(Enum):\n    OPEN = 'open'\n    DONE = 'done'"),
    ("Color", "class Color(StrEnum):\n    RED = 'red'"),
    ("Level", "class Level(IntEnum):\n    LOW = 1\n    HIGH = 2"),
    ("Order", "@dataclass\nclass Order:\n    qty: int"),
    ("Key", "@dataclass(frozen=True)\nclass Key:\n    id: int"),
    ("LIMITS", "LIMITS = [1]"),
    ("countdown", "def countdown(n):\n    return n and countdown(n - 1)"),
    ("remember", "def remember(item, seen=[]):\n    seen.append(item)\n    return len(seen)"),
    ("forgiving", "def forgiving(row):\n    try:\n        return row['qty']\n    except Exception:\n        return 0"),
    ("strict", "def strict(row):\n    try:\n        return row['qty']\n    except KeyError:\n        return 0"),
];

const VALUES: [&str; 18] = [
    "None",
    "True",
    "1",
    "'a'",
    "'%s'",
    "[1]",
    "(1,)",
    "{1}",
    "{1: 1}",
    "range(2)",
    "{1: 1}.keys()",
    "{1: 1}.values()",
    "{1: 1}.items()",
    "State.OPEN",
    "Color.RED",
    "Level.LOW",
    "Order(1)",
    "ValueError(1)",
];

const RUNNER: &str = "
import sys, warnings
warnings.simplefilter('ignore')
prelude = 'from enum import *\\nfrom dataclasses import *\\nprint = lambda *_, **__: None\\n'
for source in sys.stdin.read().split('\\0'):
    scope = {'__name__': '__main__'}
    try:
        exec(prelude + source, scope)
        print(repr(scope['case']()))
    except Exception:
        print('raises')";

#[derive(Debug, PartialEq)]
enum Outcome {
    Value(String),
    Violation,
    InputError,
}

/// Defines `case()`.
fn source(snippet: &str) -> String {
    let definitions = DEFINITIONS.iter().filter(|(name, _)| snippet.contains(name));
    let definitions: String = definitions.map(|(_, code)| format!("{code}\n")).collect();
    let (statements, result) = snippet.rsplit_once("; ").unwrap_or(("pass", snippet));
    format!("{definitions}def case():\n    {}\n    return {result}\n", statements.replace("; ", "\n    "))
}

fn outcome_of(program: &str) -> Outcome {
    let Ok(system) = build(program) else { return Outcome::InputError };
    let mut network = Network::new(system);
    while network.error().is_none() && network.step(u64::MAX) {}

    match network.processes.iter().find(|process| process.error().is_some()) {
        Some(stopped) if stopped.is_at_limit() => Outcome::InputError,
        Some(_) => Outcome::Violation,
        None => Outcome::Value(network.field("a.out")),
    }
}

fn outcome(snippet: &str) -> Outcome {
    outcome_of(&with_main("self.out = repr(case())", &source(snippet)))
}

/// The `repr` of each result, or `raises`. `None` without a CPython that has `StrEnum`.
fn cpython(snippets: &[String]) -> Option<Vec<String>> {
    match Command::new("python3").args(["-I", "-c", "from enum import StrEnum"]).output() {
        Err(error) if error.kind() == ErrorKind::NotFound => return None,
        output if !output.as_ref().unwrap().status.success() => return None,
        _ => {}
    }

    let mut command = Command::new("python3");
    command.args(["-I", "-X", "utf8", "-c", RUNNER]).stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut child = command.spawn().unwrap();
    let sources: Vec<String> = snippets.iter().map(|snippet| source(snippet)).collect();
    child.stdin.take().unwrap().write_all(sources.join("\0").as_bytes()).unwrap();
    Some(String::from_utf8(child.wait_with_output().unwrap().stdout).unwrap().lines().map(str::to_owned).collect())
}

fn assert_agrees_with_cpython(snippets: &[String]) {
    let Some(results) = cpython(snippets) else {
        return io::stdout().write_all(b"SKIPPED: python3 3.11 or later is not installed\n").unwrap();
    };
    assert_eq!(results.len(), snippets.len());

    let has_set = |snippet: &str| snippet.contains("{1}") || snippet.starts_with("set(");
    let letters = |text: &str| {
        let mut letters: Vec<char> = text.chars().collect();
        letters.sort_unstable();
        letters
    };

    let mut wrong = Vec::new();
    for (snippet, expected) in snippets.iter().zip(results) {
        match outcome(snippet) {
            Outcome::InputError => {}
            Outcome::Violation if expected == "raises" => {}
            Outcome::Value(value) if value == expected => {}
            // The order of a set is unspecified.
            Outcome::Value(value) if has_set(snippet) && letters(&value) == letters(&expected) => {}
            actual => wrong.push(format!("{snippet}: {actual:?}, but CPython: {expected}")),
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// The templates with each of [`VALUES`] for `$`.
fn filled(templates: &[String]) -> Vec<String> {
    templates.iter().flat_map(|template| VALUES.map(|value| template.replacen('$', value, 1))).collect()
}

#[test]
fn snippets_agree_with_cpython() {
    let snippets: Vec<String> = include_str!("programs/snippets.py").lines().skip(1).map(str::to_owned).collect();
    assert_agrees_with_cpython(&snippets);
}

#[test]
fn every_operation_on_every_type_agrees_with_cpython() {
    let operators = "+ - * // % ** & | ^ << == < >= in".split(' ').map(|operator| format!("($) {operator} ($)"));
    let augmented = "+ - * | &".split(' ').map(|operator| format!("x = y = $; x {operator}= $; x, y"));
    let others =
        ["($)[$]", "($)[$:]", "x = $; x[$] = 1; x", "x = $; del x[$]; x", "max($, $)", "sum($, $)", "sorted([$, $])"];
    let binary: Vec<String> = operators.chain(augmented).chain(others.map(str::to_owned)).collect();

    let functions = "abs all any bool dict int len list max range repr set sorted str sum tuple - + ~ not";
    let mut unary: Vec<String> = functions.split(' ').map(|function| format!("{function}($)")).collect();
    unary.extend(["list(reversed($))", "list(enumerate($))", "list(zip($))", "a, = $; a", "{$}"].map(str::to_owned));
    for name in names(None) {
        unary.extend([format!("x = $; x.{name}(), x"), format!("bool(($).{name})")]);
    }
    for (class, value) in
        [("list", "[1]"), ("tuple", "(1,)"), ("set", "{1}"), ("dict", "{1: 1}"), ("str", "'a'"), ("str", "Color.RED")]
    {
        unary.extend(names(Some(class)).map(|name| format!("x = {value}; x.{name}($), x")));
    }

    // CPython's accidents: it refuses `member *= [1]` but not `member * [1]`, and returns a string that it did not change itself.
    let accidents = ["x = y = Level.LOW; x *=", "x = Color.RED; x.partition", "x = Color.RED; x.format"];
    let mut snippets = filled(&[filled(&binary), unary].concat());
    snippets.retain(|snippet| !accidents.iter().any(|start| snippet.starts_with(start)));
    assert_agrees_with_cpython(&snippets);
}

#[test]
fn what_python_refuses_too_is_a_violation() {
    for snippet in [
        "None['state']",
        "None.get('state')",
        "None.qty",
        "None + 1",
        "None > 0",
        "len(None)",
        "int(None)",
        "a, b = None; a",
        "now() - None",
        "'n' + 1",
        "'%s %s' % (1,)",
        "'%d' % None",
        "[1].add(2)",
        "{'qty': 1}.qty",
        "{[1]: 2}",
        "sorted([1, 'a'])",
        "Order(1).note",
        "key = Key(1); key.id = 2; key",
        "strict(None)",
        "rows = {1: 2, 3: 4}; [rows.pop(key) for key in rows]",
        "x = x + 1; x",
        "while True: pass; 1",
    ] {
        assert_eq!(outcome(snippet), Outcome::Violation, "{snippet}");
    }
}

#[test]
fn the_commonest_forms_are_supported() {
    for (snippet, expected) in [
        ("'%s:%d %r 5%%' % ('lock', 7, 'a')", "\"lock:7 'a' 5%\""),
        ("'a.py'.endswith(('.rs', '.py'))", "True"),
        ("'abc'.index('c')", "2"),
        ("sum([1, 2], start=3)", "6"),
        ("{1: 2, 3: 4}.keys() - {1}", "{3}"),
        ("{1: 2}.keys() == {1}", "True"),
    ] {
        assert_eq!(outcome(snippet), Outcome::Value(expected.to_owned()), "{snippet}");
    }
}

#[test]
fn a_rule_of_the_language_is_an_input_error() {
    let rest = "    def other(self): pass\nclass B(Node):\n    total = 0\nb, redis = B(), Redis()";
    for body in [
        "x = now() - 0",
        "x = int(now())",
        "x = 5\nsleep(x)",
        "x = [b][0].total",
        "me = self\nme.fresh = 1",
        "me = self\nx = me.other",
        "redis.get(1, timeout=None)",
        "try:\n    self.out = 2 ** 64\nexcept Exception:\n    pass",
        "try:\n    try:\n        x = None + 1\n    finally:\n        pass\nexcept:\n    pass",
    ] {
        assert_eq!(outcome_of(&with_main(body, rest)), Outcome::InputError, "{body}");
    }

    // A clause does not cover its own body, nor the `else` block.
    for body in
        ["try:\n    [][0]\nexcept Exception:\n    None + 1", "try:\n    pass\nexcept:\n    pass\nelse:\n    None + 1"]
    {
        assert_eq!(outcome_of(&with_main(body, rest)), Outcome::Violation, "{body}");
    }
    assert!(build(&with_main("pass", "    def __len__(self): return 0")).is_err());
}

#[test]
fn a_property_tells_the_two_kinds_apart() {
    for (body, is_input_error) in [("'%5d' % 1", true), ("now()", true), ("a.out + 1", false)] {
        let network = Network::of(&with_main("pass", &format!("@always\ndef p():\n    return {body}")));
        let failure = network.evaluate(0).unwrap_err();
        assert_eq!(failure.unmodelled.map(|error| error.at.line), is_input_error.then_some(7), "{body}");
        assert_eq!(failure.is_limit, is_input_error, "{body}");
    }
}

//! Mistakes and limits: where each error points, and what it says.

use super::network::Network;
use super::{LOCK, PAY, build, with_main};
use crate::{Error, limits};

const BANK: &str =
    "class Bank(Node):\n    total = 0\n    def charge(self, amount):\n        return amount\nbank = Bank()";

/// The first error of compiling, building or running.
fn error(source: &str) -> Option<Error> {
    let mut network = match build(source) {
        Ok(system) => Network::new(system),
        Err(error) => return Some(*error),
    };
    while network.error().is_none() && network.step(u64::MAX) {}
    network.error().cloned()
}

/// Each source must have an error that starts as given: `line:column message`.
fn assert_errors<'a>(table: impl IntoIterator<Item = (String, &'a str)>) {
    let mut wrong = Vec::new();
    for (source, expected) in table {
        let actual =
            error(&source).map(|Error { at, message, .. }| format!("{}:{} {}", at.line, at.column, message.en));
        if !actual.as_ref().is_some_and(|actual| actual.starts_with(expected)) {
            wrong.push(format!("expected {expected}, got {actual:?}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn assert_errors_in_main(table: &[(&str, &str)]) {
    assert_errors(table.iter().map(|(body, expected)| (with_main(body, BANK), *expected)));
}

#[test]
fn mistakes_in_the_examples() {
    assert_errors([
        (PAY.replace("bank.charge(", "bank.chrage("), "18:14 Bank has no method “chrage”. Did you mean “charge”?"),
        (PAY.replace("db.get(\"payments\", order)", "bank.charges"), "16:17 bank.charges is in another node's memory"),
        (LOCK.replace("seconds(4)", "4"), "10:19 A duration needs a unit. Write seconds(4) or ms(4)."),
        (PAY.replace("seconds(5)", "5"), "9:48 A duration needs a unit. Write seconds(5) or ms(5)."),
        (PAY.replace("api.pay", "await api.pay"), "9:17 Remove “await”"),
        (
            PAY.replace("tx.insert(\"outbox", "tx.insert(\"outbx"),
            "21:16 Database has no “outbx”. Did you mean “outbox”?",
        ),
        (PAY.replace("db.payments", "db.payment"), "40:48 Database has no “payment”. Did you mean “payments”?"),
        (PAY.replace("db.get", "db.charge"), "16:15 Database has no method “charge”. Its methods are get, scan"),
        (
            LOCK.replace("px=LEASE", "ttl=LEASE"),
            "9:25 Unexpected argument “ttl”. The signature is set(name, value, ex, px, nx, xx).",
        ),
    ]);
}

#[test]
fn mistakes_in_syntax() {
    assert_errors_in_main(&[
        ("if True\n    pass", "4:16 Expected “:” here."),
        ("if self.out = 1:\n    pass", "4:21 Expected “:” here. To compare values, use “==”."),
        ("if True:\npass", "5:9 Expected an indented block here."),
        ("x = 1\n  y = 2", "5:1 Unexpected indentation."),
        ("if True:\n    x = 1\n  y = 2", "6:1 This indentation matches no enclosing block."),
        ("x = [1, 2", "4:13 This “[” is never closed."),
        ("x = (1]", "4:15 This “]” has no matching bracket."),
        ("x = 'a", "4:13 This string is never closed."),
        ("x = [1][0:1 1]", "4:21 Expected “]” here."),
        ("x = max([], key=lambda a b: a)", "4:34 Expected “,” here."),
        ("x = f'{1:3}'", "4:15 Format specifications are not supported."),
        ("x = 0.5", "4:13 Floats are not supported."),
        ("x = 1 / 2", "4:15 Floats are not supported. Use //"),
        ("sleep(5s)", "4:15 Write a decimal integer"),
        ("x = 1 &lt; 2", "4:15 “&lt;” is an HTML entity"),
        ("global x", "4:9 Nodes share no memory."),
        ("bank.charge(*[1])", "4:21 “*” is not supported here."),
        ("名字 = 1", "4:9 “名” (U+540D) is allowed only in strings and comments."),
    ]);
}

#[test]
fn mistakes_in_names_and_calls() {
    assert_errors_in_main(&[
        ("x = map(str, [])", "4:13 “map” is not defined. Use a comprehension"),
        ("raise PermissionError", "4:15 “PermissionError” is not defined. Use Failed, or define it"),
        ("from os import getenv\ngetenv()", "5:9 “getenv” is not defined. Imports have no effect"),
        ("bank.charge(where=lambda row: 1)", "4:27 “where” is a dict of column values"),
        ("time.time()", "4:9 “time” is not defined. Read the clock with now()"),
        ("x = true", "4:13 “true” is not defined. Did you mean “True”?"),
        ("x = out", "4:13 “out” is not defined. Write self.out."),
        ("self.count = 1", "4:14 A has no “count”. Declare it in the class"),
        ("Bank.charge(1)", "4:9 Bank is a class."),
        ("x = Bank()", "4:13 Nodes cannot be created during a run."),
        ("bank.charge()", "4:14 Missing argument “amount”. The signature is charge(amount)."),
        ("bank.total = 1", "4:14 bank.total is in another node's memory"),
        ("wait_until(self.out)", "4:9 These arguments are not supported. Example: wait_until(lambda"),
        ("f = lambda: 1", "4:13 A lambda is allowed only"),
        ("x = iter([])", "4:13 “iter” is not defined. Use next(iter(items))"),
        ("x = next([1])", "4:13 These arguments are not supported. Example: next(iter(rows))"),
        ("x = zip([], [])", "4:13 Loop over zip(…) directly"),
        ("x = sum([], zip([], []))", "4:21 Loop over zip(…) directly"),
        ("for x in (y for y in []):\n    pass", "4:18 A generator"),
        ("[].extend(y for y in [])", "4:19 A generator expression is not supported here."),
        ("def f():\n    pass", "4:9 Definitions cannot be nested."),
        ("break", "4:9 This belongs inside a loop."),
        ("try:\n    pass\nexcept TypeError:\n    pass", "6:16 “TypeError” is not defined."),
    ]);
}

#[test]
fn the_top_level_nests_containers_at_most_32_deep() {
    let nested = |depth: usize, rest: &str| format!("x = 0\nfor _ in range({depth}): x = [x]\n{rest}");
    for rest in ["class A(Node): pass\na = A()", "class A(Node):\n  f = 0\na = A(f=x)\nx = 0"] {
        assert!(build(&nested(32, rest)).is_ok(), "{rest}");
        assert!(error(&nested(33, rest)).is_some_and(|error| error.message.en.contains("at most 32 deep")), "{rest}");
    }
}

#[test]
fn mistakes_in_declarations() {
    let table = [
        ("", "1:1 There are no nodes."),
        ("class A:\n  pass", "1:7 Write “class A(Node):” for a kind of node"),
        ("class A(Node): pass\nclass B(A): pass", "2:9 Nodes cannot inherit."),
        ("class A(Node): pass\na = A()\nx = a.name", "3:7 “name” is built in"),
        ("class E(Enum):\n  A = 1\nx = E.B", "3:7 E has no “B”. It has A."),
        ("@dataclass\nclass D:\n  x: int\nd = D()", "4:5 Missing argument “x”."),
        ("class A(Node):\n  def f():\n    pass", "2:7 A method's first parameter must be “self”."),
        ("class A(Node):\n  def __init__(self):\n    pass", "2:7 Nodes have no constructor."),
        ("class A(Node):\n  def f(self, timeout):\n    pass", "2:15 “timeout” is an option"),
        ("a = A()\nclass A(Node):\n  x = 1", "1:5 A is defined further down."),
        ("class A(Node):\n  limit = 1\na = A(limt=2)", "3:5 A has no “limt”. Did you mean “limit”?"),
        ("@always\ndef p():\n  1 == 1", "2:5 A property must return"),
        ("r = Redis()\nr.get(1)", "2:3 The top level only creates nodes and constants."),
        ("q = Queue()", "1:5 Write Queue(to=workers)"),
        ("N = param([1])", "1:5 Write param(False)"),
    ];
    assert_errors(table.map(|(source, expected)| (source.to_owned(), expected)));
}

#[test]
fn mistakes_that_show_in_a_run() {
    assert_errors_in_main(&[
        ("x = {}['k']", "4:15 KeyError: 'k'. Check with “in” first"),
        ("assert 1 > 2, 'why'", "4:9 AssertionError: why."),
        ("try:\n    x = [][0]\nfinally:\n    pass", "5:19 IndexError"),
        ("try:\n    x = 1 + 'a'\nexcept Exception:\n    pass", "5:19 “+” does not apply to int and str."),
        ("x = self.out + 1", "4:22 “+” does not apply to None and int. Check for None first."),
        ("x = 2 ** 63 - 1", "4:21 The result does not fit in 64 bits."),
        ("x += 1", "4:9 “x” has no value yet."),
        ("x = {'n': 1}.n", "4:22 A dict has no fields."),
        ("x = {[1]: 2}", "4:14 A list cannot be a key"),
        ("x = 'a' is 'a'", "4:17 Compare these values with =="),
        ("x = list(reversed({1}))", "4:18 Expected list, tuple, dict, str here, but got set."),
        ("x = {1}\nfor y in x:\n    x.add(2)", "5:18 The dict or set changed size"),
        ("wait_until(lambda: bank.charge(1))", "4:33 The condition of wait_until cannot wait"),
    ]);
}

#[test]
fn a_property_cannot_change_or_call_anything() {
    for (body, why) in [("a.out.append(1)", "cannot change a field"), ("bank.charge(1, wait=False)", "can only read")] {
        let rest = format!("{BANK}\n@always\ndef p():\n    return {body}");
        let failure = Network::of(&with_main("self.out = []", &rest)).evaluate(0).unwrap_err();
        assert!(failure.why.en.contains(why), "{failure:?}");
    }
}

#[test]
fn a_replacement_repairs_the_program() {
    for body in ["x = “a”", "x = max(1，2)", "x = None if true else 1", "sleep(4)", "await bank.charge(1)"] {
        let source = with_main(body, BANK);
        let Error { at, replacement, .. } = error(&source).unwrap();
        let mut letters = body.chars().collect::<Vec<_>>();
        let start = usize::from(at.column) - 9;
        letters.splice(start..start + usize::from(at.length), replacement.unwrap().chars());
        assert_eq!(error(&with_main(&String::from_iter(letters), BANK)), None);
    }
}

#[test]
fn line_endings_tabs_and_chinese_text_are_accepted() {
    let chinese = PAY.replace("Fix", "修复：“幂等键”").replace("class Api", "  # 接口（支付）\nclass Api");
    let variants = [PAY.replace('\n', "\r\n"), format!("\u{FEFF}{PAY}"), PAY.replace("    ", "\t"), chinese];
    for source in variants.iter().map(String::as_str).chain([PAY.trim_end()]) {
        assert_eq!(Network::of(source).finished().field("bank.charges"), "{'api-1': 30}");
    }
    assert_errors([(with_main("x = '中文' + y", "").replace('\n', "\r\n"), "4:20 “y” is not defined")]);
}

#[test]
fn the_limits_of_a_source_are_enforced() {
    let many = |line: &str, count: usize| (0..count).map(|n| line.replace('$', &n.to_string())).collect::<String>();
    let blocks = |head: &str, count: usize| {
        (0..count).map(|depth| head.replace('>', &" ".repeat(depth))).collect::<String>() + &" ".repeat(count) + "pass"
    };
    let table = [
        ("#".repeat(limits::SOURCE_BYTES + 1), "at most 16 KB of source"),
        (format!("x = {}1{}", "(".repeat(5_000), ")".repeat(5_000)), "more than 64 levels"),
        (format!("x = 1{}", "+1".repeat(5_000)), "more than 64 levels"),
        (format!("x = {}1", "-".repeat(9_000)), "more than 64 levels"),
        (format!("x = y{}", ".z".repeat(5_000)), "more than 64 levels"),
        (format!("x = [1 for y in z{}]", " if 1".repeat(3_000)), "more than 64 levels"),
        (blocks(">if 1:\n", 100), "more than 64 levels"),
        (blocks(">try: pass\n>finally:\n", 50), "The compiled program is too large"),
        (with_main(&many("x$ = 1\n", limits::LOCALS), ""), "too many variables"),
        ("x".repeat(limits::NAME_BYTES + 1), "Shorten this name"),
        (format!("rs = many(Redis, {})", limits::NODES + 1), "at most 16 nodes"),
        (many("@always\ndef p$(): return 1\n", limits::PROPERTIES + 1), "the limit is 31"),
        (many("P$ = param(1)\n", limits::PARAMETERS + 1), "the limit is 32"),
        ("class A(Node):\n".to_owned() + &many(" @action\n def f$(self): pass\n", limits::ACTIONS + 1), "limit is 16"),
        ("while True: pass".to_owned(), "100,000 steps"),
    ];
    for (source, expected) in table {
        let message = build(&source).unwrap_err().message.en;
        assert!(message.contains(expected), "{expected}: {message}");
    }
}

#[test]
fn the_limits_of_a_run_are_enforced() {
    let doubled = |rest: &str| format!("x = y = ()\nfor _ in range(30):\n    x, y = (x, x), (y, y)\n{rest}");
    let table = [
        ("try:\n    while True: pass\nexcept Exception:\n    pass", "100,000 steps"),
        ("x = [0] * 10 ** 18", "100,000 steps"),
        ("x = 'ab' * 10 ** 18", "100,000 steps"),
        ("x = sorted(range(10 ** 18))", "100,000 steps"),
        ("x = 'a'\nwhile True: x += x", "100,000 steps"),
        ("while True: bank.charge(1, wait=False)", "100,000 steps"),
        (&doubled("x == y"), "100,000 steps"),
        (&doubled("{x}"), "100,000 steps"),
        (&doubled("str(x)"), "100,000 steps"),
        (&doubled("self.out = x"), "at most 16 KB"),
        ("while True:\n    x = [0] * 40_000\n    sleep(ms(0))", "used up its step budget"),
        ("self.main()", "at most 32 deep"),
        ("for _ in range(5_000): self.out = [self.out]", "at most 32 deep"),
        ("x = []\nx.append(x)\nstr(x)", "at most 32 deep"),
        ("self.out = 'a' * 17_000", "at most 16 KB"),
        ("self.main(wait=False)\nsleep(ms(1))", "32 unfinished tasks"),
        ("bank.charge('a' * 5_000)", "at most 4 KB"),
        ("sleep(seconds(366 * 24 * 3_600))", "from 0 to 365 days"),
    ];
    for (body, expected) in table {
        let message = error(&with_main(body, BANK)).unwrap().message.en;
        assert!(message.contains(expected), "{body}: {message}");
    }
}

/// The error of the first node that stops, and whether it is a limit.
fn stop(body: &str, rest: &str) -> (String, bool) {
    let mut network = Network::of(&with_main(body, rest));
    while network.error().is_none() && network.step(u64::MAX) {}
    let stopped = network.processes.iter().find(|process| process.error().is_some()).expect(body);
    (stopped.error().unwrap().message.en.to_string(), stopped.is_at_limit())
}

#[test]
fn a_limit_is_no_mistake_wherever_it_is_reached() {
    let nodes = "
class Worker(Node):
    def consume(self, message): sleep(days(1))
    def large(self): return 'a' * 5_000
    def fail(self): raise Failed('a' * 5_000)
worker = Worker()
queue = Queue(to=worker, redeliver=days(2))
redis, db = Redis(), Database(t={})";
    let nested = "x = 0\nfor _ in range(33): x = [x]";
    let table = [
        ("for n in range(40): queue.publish(n)", "32 unfinished tasks"),
        ("for n in range(40): queue.publish(n, wait=False)", "32 unfinished tasks"),
        ("for n in range(40): worker.consume(n, wait=False)", "32 unfinished tasks"),
        (
            "with db.transaction() as tx:\n  tx.put('t', 1, 0)\n  for n in range(40): db.put('t', 1, n, wait=False, autonomous=True)",
            "32 unfinished",
        ),
        ("worker.large()", "at most 4 KB"),
        ("worker.fail()", "at most 4 KB"),
        ("for n in range(3): redis.rpush('k', 'a' * 2_000)\nredis.lrange('k')", "at most 4 KB"),
        ("for n in range(3): db.put('t', n, 'a' * 2_000)\ndb.scan('t')", "at most 4 KB"),
        ("for n in range(9): redis.set(n, 'a' * 2_000)", "at most 16 KB"),
        ("for n in range(9): queue.publish('a' * 2_000)", "at most 16 KB"),
        ("for n in range(9): db.put('t', n, 'a' * 2_000)", "at most 16 KB"),
        ("with db.transaction() as tx:\n  for n in range(40): tx.put('t', n, 'a' * 2_000)", "at most 60 KB"),
        ("self.out = [[] for _ in range(2_500)]", "100,000 steps"),
        ("for n in range(3): redis.set(n, [[] for _ in range(900)])", "100,000 steps"),
        ("redis.set('k', [0] * 1_900)\nwhile True: redis.lrem('k', 0, 1)", "used up its step budget"),
        (&format!("{nested}\nredis.set('k', x)"), "at most 32 deep"),
        (&format!("{nested}\nself.out = [x]"), "at most 32 deep"),
        ("self.main()", "at most 32 deep"),
        ("redis.set('k', 1, px=days(400))", "365 days"),
    ];
    for (body, expected) in table {
        let (message, is_limit) = stop(body, nodes);
        assert!(is_limit && message.contains(expected), "{body}: {message}");
    }

    let replicated =
        stop("for n in range(3): redis.set(n, 'a' * 2_000)", "redis = Redis()\nr = Redis(replica_of=redis)");
    assert!(replicated.1, "{replicated:?}");

    for body in ["while True: pass", "sleep(ms(-1))", "db.get('missing', 1)"] {
        assert!(!stop(body, nodes).1, "{body}");
    }
}

#[test]
fn an_action_that_cannot_start_is_a_limit() {
    let mut network = Network::of(&with_main("pass", "    @action\n    def rest(self): sleep(days(1))"));
    (0..=limits::TASKS).for_each(|_| network.act("a", "rest"));
    assert!(network.processes[0].is_at_limit());
}

#[test]
fn a_property_that_exceeds_its_steps_is_not_violated() {
    let property = "@always\ndef p():\n    return all(a.out.count(x) == 1 for x in a.out)";
    let failure = Network::of(&with_main("self.out = list(range(1_000))", property)).evaluate(0).unwrap_err();
    assert!(failure.is_limit, "{failure:?}");
}

/// A chain of lazy iterators would be traversed recursively, and without a limit.
#[test]
fn an_iterator_cannot_escape_through_a_method() {
    let rest = "    def extend(self, items):\n        return items";
    let body = "me = self\nself.out = isinstance(me.extend(zip([1], [2])), list)";
    assert_eq!(Network::of(&with_main(body, rest)).field("a.out"), "True");
}

#[test]
fn all_errors_are_reported_at_once_and_none_follows_from_another() {
    let lines = |source: &str| crate::errors(source).iter().map(|error| error.at.line).collect::<Vec<_>>();
    let syntax = "x = 0.5\nif x > 1\n    y = 1 / 2\nelse:\n    y = 2\nz = f'{y:3}'\nself.out = missing + x + y + z";
    assert_eq!(lines(&with_main(syntax, BANK)), [4, 5, 6, 9, 10]);
    assert_eq!(lines(&with_main("if missing:\n    sleep(1)\nbank.chrage(1)\nbank.charge()", BANK)), [4, 5, 6, 7]);
    assert_eq!(lines(PAY), []);
}

#[test]
fn messages_do_not_name_the_internals_of_components() {
    for call in ["db.get()", "db.query()", "redis.hset()"] {
        let message = error(&with_main(call, "db, redis = Database(), Redis()")).unwrap().message.en;
        assert!(["_tx", "psync", "replicate", "rollback"].iter().all(|name| !message.contains(name)), "{message}");
    }
}

#[test]
fn a_pasted_program_runs_and_its_errors_keep_their_places() {
    let prefixed = |prefix: &dyn Fn(usize) -> String| {
        PAY.lines().enumerate().map(|(index, line)| format!("{}{line}\n", prefix(index + 1))).collect::<String>()
    };
    let indented = prefixed(&|_| "    ".to_owned());
    let pastes = [
        indented.trim_start().to_owned(),
        prefixed(&|_| "> ".to_owned()),
        prefixed(&|_| "+".to_owned()),
        prefixed(&|number| format!("{number:>3} | ")),
        prefixed(&|number| format!("{number}\t")),
        PAY.replace("    ", "\u{A0}\u{A0} \u{A0}").replace(" = ", "\u{A0}=\u{200B} "),
        format!("Here is the model:\n```python\n{PAY}```\nIt's short.\n```sh\nrun it\n```\n"),
        format!("python\nCopy code\n{PAY}"),
        indented.clone(),
    ];
    for source in pastes {
        assert_eq!(error(&source), None, "{source}");
    }
    let flat: String = PAY.lines().map(|line| format!("{}\n", line.trim())).collect();
    assert!(error(&flat).unwrap().message.en.contains("No line is indented"));
    assert_errors([(indented.replace("bank.charge(", "bank.chrage("), "18:18 Bank has no method “chrage”.")]);
}

#[test]
fn errors_convert_into_standard_errors() {
    fn shown(error: impl Into<Box<dyn std::error::Error + Send + Sync>>) -> String {
        error.into().to_string()
    }

    let error = build(&with_main("sleep(1)", "")).unwrap_err();
    assert_eq!(shown(error), "line 4, column 15: A duration needs a unit. Write seconds(1) or ms(1).");

    for (kind, expected) in [("always", "line 7 is false: a.out = None"), ("sometimes", "line 7 is false")] {
        let network = Network::of(&with_main("pass", &format!("@{kind}\ndef p():\n    return a.out == 1")));
        assert_eq!(shown(network.evaluate(0).unwrap_err()), expected);
    }

    assert_eq!(shown(faultline_database::Error::Deadlock), "deadlock detected");
}

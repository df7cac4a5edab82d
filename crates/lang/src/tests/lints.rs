//! Warnings that the source alone shows, and the variants of mutation testing.

use super::{COMMIT, LOCK, PAXOS, PAY, build, with_main};
use crate::{Lints, weakenings};

fn warnings(source: &str) -> Vec<String> {
    build(source).unwrap_or_else(|error| panic!("{source}: {error:?}"));
    Lints::of(source).warnings.iter().map(|warning| format!("{} {}", warning.at.line, warning.message.en)).collect()
}

#[test]
fn each_mistake_has_one_warning_on_its_line() {
    let property = |body: &str| with_main("self.out = ['paid']", &format!("@always\ndef p():\n    {body}"));
    let database = "db = Database(jobs={1: {'state': 'open'}})";
    for (source, expected) in [
        (with_main("self.out == 1", ""), "4 The result of this comparison"),
        (with_main("seconds(1)", ""), "4 This computes a value"),
        (with_main("out = 1", ""), "4 This assigns a local variable"),
        (with_main("DONE = True", "DONE = False"), "4 This assigns a local variable"),
        (with_main("assert (self.out, 'why')", ""), "4 A tuple always counts as true"),
        (with_main("if self.out == 1 or 2: pass", ""), "4 This is not compared"),
        (with_main("while True: sleep(ms(1))\nself.out = 1", ""), "5 This never runs"),
        (with_main("self.out = self.main(wait=False)", ""), "4 With wait=False"),
        (with_main("self.out = self.peers", ""), "4 self.peers is empty"),
        (with_main("pass", "    def mian(self): pass"), "5 Nothing calls mian(). The method that runs"),
        (with_main("pass", "    def cancel(self): pass"), "5 Nothing calls cancel(), so"),
        (with_main("pass", "    name = None"), "5 This field hides"),
        (with_main("pass", "class B(Node): pass"), "5 There is no node"),
        (with_main("pass", "def safe(): return a.out"), "5 Nothing calls safe()"),
        (with_main("pass", "db = Database(unique={})"), "5 A dict is a table"),
        (with_main("db.scan('jobs', where={'status': 'open'})", database), "4 No row has a column “status”"),
        (with_main("db.scan('jobs', where={'state': 'OPEN'})", database), "4 The program never produces “OPEN”"),
        (property("return 'refunded' not in a.out"), "7 The program never produces"),
        (property("return len(a.out) < 2, 'why'"), "7 A property returns True or False"),
        (property("return [x for x in a.out]"), "7 A collection counts as true"),
        (property("return len(a.out) >= 0"), "7 This comparison has the same result"),
        (property("return a.out[0] == a.out[0]"), "7 This comparison has the same result"),
        (property("for x in a.out: return x != 1"), "7 This loop returns at its first element"),
    ] {
        let actual = warnings(&source);
        assert!(actual.len() == 1 && actual[0].starts_with(expected), "{source}\n{actual:?}");
    }
}

#[test]
fn sound_programs_have_no_warning() {
    let aliased = with_main("out = self.out\nself.out = [out, self.name == 'a']", "");
    let named = with_main("self.out = self.name", "    name = None").replace("A()", "A(name='x')");
    for source in [PAY, LOCK, COMMIT, PAXOS, &aliased, &named] {
        assert_eq!(warnings(source), [""; 0], "{source}");
    }
}

#[test]
fn each_safeguard_has_a_variant_without_it() {
    for (body, weakened) in [
        ("db.get('t', 1, for_update=len([1, 2]) > 0)", "db.get('t', 1, for_update=False)"),
        ("self.out.set('k', (1, 2), max(3, 4))", "self.out.set('k', (1, 2), None)"),
        ("if self.out in {1: 2}: return", "if False: return"),
        ("if (self.out or 1) > 2: sleep(ms(1))", "if True: sleep(ms(1))"),
        ("wait_until(lambda: self.out, timeout=ms(1))", "True "),
        ("self.out = max(self.out, 3)", "self.out = (3)"),
        ("while not self.out: sleep(ms(1))", "if not self.out: sleep(ms(1))"),
        ("with db.transaction() as tx:\n    tx.put('t', 1, 2)", "tx = db\nif True:\n    tx.put('t', 1, 2)"),
        ("try: sleep(ms(1))\nexcept Timeout: pass", "try: sleep(ms(1))\nexcept Timeout: raise; pass"),
        (
            "while True:\n  try: return\n  except Timeout:\n    pass",
            "while True:\n  try: return\n  except Timeout:\n    break\n    pass",
        ),
    ] {
        let program = |body| with_main(body, "db, redis = Database(t={}), Redis()");
        let variants: Vec<String> = weakenings(&program(body), &|_| None).into_iter().map(|it| it.source).collect();
        assert_eq!(variants, [program(weakened)]);
    }
    for weakening in [PAY, LOCK, COMMIT, PAXOS].into_iter().flat_map(|source| weakenings(source, &|_| None)) {
        assert!(build(&weakening.source).is_ok(), "{}", weakening.source);
    }
}

//! A call that looks like a real client's means the same, or has a warning, or is an input error.

use super::*;
use crate::command::cli;
use crate::programs::folder::Folder;

const STEPS: u64 = 20_000;

/// `body` sets `self.is_done`.
fn program(body: &str) -> String {
    let helper = if body.contains("acquire") { "def acquire():\n    return redis.set('k', 1, nx=True)" } else { "\n" };
    format!(
        "\
{helper}
class App(Node):
    is_done = False
    def main(self):
        {}
app, redis, db = App(), Redis(data={{'old': 1}}), Database(t={{1: 0}})
assume(faults=0)
@eventually
def finishes():
    return app.is_done
",
        body.replace('\n', "\n        ")
    )
}

#[test]
fn a_positional_option_that_is_no_boolean_has_a_warning_and_no_proof() {
    let verdicts = verdicts_of(&program("db.get('t', 1, 0)\nself.is_done = True"), "", STEPS);
    let is_expected = |it: &program::Warning| it.line == 6 && it.message.en.contains("“for_update” of get()");
    assert!(verdicts.warnings.iter().any(is_expected), "{:?}", verdicts.warnings);
    assert_eq!(headline(&verdicts), Verdict::NotChecked);
}

/// Two workers try to take one lock, with this test.
fn lock(test: &str) -> String {
    format!(
        "\
class Worker(Node):
    is_inside = False
    def main(self):
        if {test}:
            self.is_inside = True
workers, redis = many(Worker, 2), Redis()
assume(faults=0)
@always
def one_holder():
    return sum(worker.is_inside for worker in workers) <= 1
"
    )
}

#[test]
fn a_lock_is_as_safe_as_with_redis_py() {
    for (test, expected) in [
        ("redis.set('lock', self.name, 10)", Verdict::Violated),
        ("redis.set('lock', self.name, nx=True) != False", Verdict::Violated),
        ("redis.pipeline().set('lock', self.name, nx=True).execute()[0] is not False", Verdict::Violated),
        ("redis.sadd('holders', 'job') is not False", Verdict::Violated),
        ("redis.set('lock', self.name, nx=True) is not None", Verdict::Verified),
        ("redis.set('lock', self.name, None, None, True)", Verdict::Verified),
        ("redis.setnx('lock', self.name) is not False", Verdict::Verified),
    ] {
        assert_eq!(headline(&verdicts_of(&lock(test), "", STEPS)), expected, "{test}");
    }
    assert_eq!(headline(&verdicts_of(&design("positional-ttl.py"), "", STEPS)), Verdict::Violated);
}

#[test]
fn calls_that_mean_the_same_are_verified() {
    for body in [
        "self.is_done = acquire() is True and acquire() is None",
        "self.is_done = not redis.set('new', 2, xx=True) and redis.set('old', 2, xx=True) and not redis.exists('new')",
        "try:\n    redis.set('k', 1, nx=True, xx=True)\nexcept Failed:\n    self.is_done = True",
        "self.is_done = redis.pipeline().set('old', 2, xx=True).get('old').execute() == [True, '2']",
        "redis.zadd('z', {'a': 1, 'b': 2})\nself.is_done = redis.zrangebyscore('z', '(1', '+inf') == ['b']",
        "self.is_done = redis.delete('old') == 1 and redis.exists('old') == 0",
        "redis.decr('old')\nself.is_done = int(redis.get('old') or 0) == 0",
    ] {
        assert_eq!(headline(&verdicts_of(&program(body), "", STEPS)), Verdict::Verified, "{body}");
    }
}

#[test]
fn a_redis_without_persistence_loses_its_initial_keys() {
    let source = design("preloaded-deny-list.py");
    assert_eq!(headline(&verdicts_of(&source, "", STEPS)), Verdict::Violated);
    assert_eq!(checked(&source, ""), Verdict::Violated);
    assert_eq!(headline(&verdicts_of(&design("preloaded-stock.py"), "", 200_000)), Verdict::Verified);
}

#[test]
fn a_property_sees_the_initial_keys_before_the_start_and_not_after_a_crash() {
    let source = |faults: u8, property: &str| {
        format!(
            "\
class App(Node):
    has_deleted = False
    def main(self):
        try:
            redis.delete('old')
            self.has_deleted = True
        except Timeout:
            pass
app, redis = App(), Redis(data={{'old': 1, 'kept': 1}})
assume(faults={faults})
@always
def holds():
    return {property}
"
        )
    };
    for (source, expected) in [
        (source(0, "'kept' in redis.data"), Verdict::Verified),
        (source(1, "'kept' in redis.data"), Verdict::Violated),
        (source(1, "not (app.has_deleted and 'old' in redis.data)"), Verdict::Verified),
    ] {
        assert_eq!(headline(&verdicts_of(&source, "", STEPS)), expected, "{source}");
    }
}

#[test]
fn xx_keeps_a_late_write_from_bringing_a_session_back() {
    let source = design("rolling-session.py");
    assert_eq!(headline(&verdicts_of(&source, "fix=check", 200_000)), Verdict::Violated);
    assert_ne!(headline(&verdicts_of(&source, "fix=xx", 200_000)), Verdict::Violated);
}

#[test]
fn what_is_not_modelled_is_an_input_error_in_every_command() {
    let folder = Folder::new("unmodelled");
    for (source, expected) in [
        (design("plain-pipeline.py"), "only as MULTI"),
        (program("redis.pipeline().watch('k')\nself.is_done = True"), "WATCH is not modelled"),
        (program("client = [redis][0]\nclient.set('k', 1, keepttl=True)\nself.is_done = True"), "keepttl"),
        (program("redis.pipeline().get('k', 1)\nself.is_done = True"), "Too many arguments"),
        (program("redis.zadd('z', 100, 'job')\nself.is_done = True"), "zadd(name, {member: score})"),
        (design("zero-is-true.py"), "value is not None"),
    ] {
        let file = folder.write("design.py", source);
        for command in
            [&["run", &file][..], &["explore", &file, "--steps", "2000"], &["check", &file], &["explore", &file, &file]]
        {
            let (code, output) = cli(command);
            assert!(code == 2 && !output.contains("violated"), "{command:?}: {code}: {output}");
            assert!(command[0] == "run" || output.contains(expected), "{command:?}: {output}");
        }
    }
}

#[test]
fn a_design_that_takes_a_string_from_redis_for_a_number_gets_its_rewrite() {
    let folder = Folder::new("numerals");
    let sold_out = |test: &str| design("zero-is-true.py").replace("if redis.get(\"stock\"):", test);
    let versions = design("versions-compare-as-text.py");
    for (source, expected) in [
        (versions.clone(), "int(a) > int(b)"),
        (design("snowflake-as-score.py"), "beyond 2 ** 53"),
        (sold_out("if redis.get('stock') != 0:"), "int(value) == 0"),
    ] {
        let (code, output) = cli(&["explore", &folder.write("design.py", source), "--steps", "2000"]);
        assert!(code == 2 && output.contains(expected) && !output.contains('✓'), "{code}: {output}");
    }

    let converted =
        versions.replace("latest > redis.get(\"view:version\")", "int(latest) > int(redis.get('view:version'))");
    for source in [converted, sold_out("if int(redis.get('stock')) != 0:")] {
        assert_eq!(checked(&source, "assume.faults=0"), Verdict::Verified, "{source}");
    }
}

#[test]
fn a_word_from_redis_equals_its_string_and_the_answer_says_why() {
    let source = program(
        "paid = 0\nfor delivery in range(2):\n    if redis.get('order') == 'paid': continue\n    paid += 1\n    \
         redis.set('order', 'paid')\nself.is_done = paid == 1",
    );
    assert_eq!(checked(&source, ""), Verdict::Verified);
    let left_out = run_of(&source, "").scenario.protocol.not_modelled();
    assert!(left_out.iter().any(|it| it.en.contains("decode_responses=True")));
}

#[test]
fn an_ambiguous_value_that_only_a_fault_produces_is_an_input_error() {
    let source = "
class App(Node):
    is_done = False
    def main(self):
        try:
            redis.decr('stock')
        except Timeout:
            redis.decr('stock')
        if redis.get('stock'):
            self.is_done = True
app, redis = App(), Redis(data={'stock': 2})
assume(faults=1, reliable=[app, redis])
@always
def never_negative():
    return redis.data['stock'] >= 0
";
    let folder = Folder::new("ambiguous");
    let (code, output) = cli(&["explore", &folder.write("design.py", source), "--steps", "20000"]);
    assert!(code == 2 && output.contains("value is not None") && !output.contains('✓'), "{code}: {output}");
}

#[test]
fn a_number_in_a_time_column_is_told_its_unit() {
    let verdicts = verdicts_of(&design("outbox-claim-draft.py"), "", STEPS);
    let found = verdicts.row(program::NO_ERRORS).and_then(|row| row.counterexample.as_ref()).expect("an error");
    assert!(found.why.en.contains("seconds(0)"), "{}", found.why);
}

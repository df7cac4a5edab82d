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
fn a_result_or_an_option_that_differs_from_redis_py_has_a_warning_and_no_proof() {
    for (body, line, expected) in [
        ("redis.set('k', 1, 10)", 6, "write ex= or px="),
        ("ttl = seconds(10)\nredis.set('k', 1, ttl)", 7, "write ex= or px="),
        ("redis.pipeline().set('k', 1, 10).execute()", 6, "write ex= or px="),
        ("db.get('t', 1, 0)", 6, "“for_update” of get()"),
        ("if redis.set('k', 1, nx=True) is None: return", 6, "never None"),
        ("won = redis.set('k', 1, nx=True)\nif None == won: return", 7, "never None"),
        ("if (won := acquire()) is None: return", 6, "never None"),
        ("if redis.pttl('k') == -2: return", 6, "pttl() returns a duration"),
        ("popped = redis.zpopmin('z')\nif popped: print(popped[0][0])", 7, "not a list"),
    ] {
        let verdicts = verdicts_of(&program(&format!("{body}\nself.is_done = True")), "", STEPS);
        let is_expected = |it: &program::Warning| it.line == line && it.message.en.contains(expected);
        assert!(verdicts.warnings.iter().any(is_expected), "{body}: {:?}", verdicts.warnings);
        assert_eq!(headline(&verdicts), Verdict::NotChecked, "{body}");
    }
    assert_eq!(headline(&verdicts_of(&design("positional-ttl.py"), "", STEPS)), Verdict::NotChecked);
}

#[test]
fn calls_that_mean_the_same_are_verified() {
    for body in [
        "self.is_done = redis.set('k', 1, True) and not redis.set('k', 1, 1 < 2)",
        "won = None\ntry:\n    won = acquire()\nexcept Timeout:\n    pass\nself.is_done = won is not None",
        "self.is_done = not redis.set('new', 2, xx=True) and redis.set('old', 2, xx=True) and not redis.exists('new')",
        "try:\n    redis.set('k', 1, nx=True, xx=True)\nexcept Failed:\n    self.is_done = True",
        "self.is_done = redis.pipeline().set('old', 2, xx=True).get('old').execute() == [True, 2]",
        "redis.zadd('z', 'a', 1)\nself.is_done = redis.zrangebyscore('z', '-inf', '+inf') == ['a']",
        "self.is_done = redis.delete('old') == 1 and redis.exists('old') == 0",
    ] {
        assert_eq!(headline(&verdicts_of(&program(body), "", STEPS)), Verdict::Verified, "{body}");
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
        (program("redis.pipeline().lpush('k', 1, 2)\nself.is_done = True"), "Too many arguments"),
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
fn a_number_in_a_time_column_is_told_its_unit() {
    let verdicts = verdicts_of(&design("outbox-claim-draft.py"), "", STEPS);
    let found = verdicts.row(program::NO_ERRORS).and_then(|row| row.counterexample.as_ref()).expect("an error");
    assert!(found.why.en.contains("seconds(0)"), "{}", found.why);
}

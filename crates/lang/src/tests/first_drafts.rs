//! What people write before they have read the reference: `time.sleep`, `logging`, `:=` and redis-py's habits.

use super::network::Network;
use super::{build, with_main};

fn out(header: &str, body: &str) -> String {
    Network::of(&format!("{header}\n{}", with_main(body, "redis = Redis()"))).finished().field("a.out")
}

#[test]
fn time_sleep_takes_seconds() {
    let timed = |sleep: &str| format!("attempt, start = 2, now()\n{sleep}\nself.out = (now() - start) // ms(1)");
    for (header, sleep, millis) in [
        ("import time", "time.sleep(2)", "2000"),
        ("import time", "time.sleep(0.25)", "250"),
        ("import time", "time.sleep(min(0.1 * attempt, 1))", "200"),
        ("import time", "time.sleep(ms(5))", "5"),
        ("from time import sleep", "sleep(1)", "1000"),
    ] {
        assert_eq!(out(header, &timed(sleep)), millis, "{sleep}");
    }
}

#[test]
fn logging_changes_no_result() {
    let header = "import logging\nlogging.basicConfig(level=logging.INFO)\nlog = logging.getLogger(__name__)";
    let body = "log.info('got %s of %d', 'a', 2)\nlogging.warning(f'{1}')\nlog.exception('failed')\nself.out = 1";
    assert_eq!(out(header, body), "1");
}

#[test]
fn an_assignment_expression_binds_a_local() {
    let body = "
redis.rpush('jobs', 1)
redis.rpush('jobs', 2)
self.out = []
while (job := redis.lpop('jobs')) is not None:
    self.out.append(job)
if count := len(self.out):
    self.out += [double for it in [count] if (double := 2 * it) > 1]";
    assert_eq!(out("", body), "[1, 2, 4]");
}

#[test]
fn a_pipeline_is_one_request() {
    let body = "
with redis.pipeline() as pipe:
    pipe.incr('hits')
    pipe.expire('hits', 10)
    self.out = pipe.execute()
self.out.append(redis.ttl('hits'))
sleep(seconds(11))
self.out.append(redis.get('hits'))";
    assert_eq!(out("", body), "[1, True, 10, None]");
}

#[test]
fn a_float_outside_a_sleep_is_still_refused() {
    assert!(build(&with_main("self.out = 0.5", "")).is_err());
}

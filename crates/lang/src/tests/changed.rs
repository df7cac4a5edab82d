//! Which lines of an older program get a notice.

use super::with_main;
use crate::{VERSION, changed_lines, errors, upgraded};

const NODES: &str = "\
    \x20   sent = durable([])
class B(Node):
    def exists(self, key): pass
b, group, redis, db = B(), many(B, 2), Redis(), Database(t={})";

fn notices(source: &str) -> Vec<String> {
    assert_eq!(changed_lines(source, VERSION), [], "{source}");
    changed_lines(source, 1).iter().map(|(line, notice)| format!("{line} {}", notice.en)).collect()
}

fn assert_notice(source: &str, line: u16, expected: &str) {
    let notices = notices(source);
    let is_expected = |it: &String| it.starts_with(&format!("{line} ")) && it.contains(expected);
    assert!(matches!(&notices[..], [only] if is_expected(only)), "{source}: {notices:?}");
}

#[test]
fn a_changed_call_has_the_step_that_restores_its_meaning() {
    for (body, expected) in [
        ("redis.set('k', 1, True)", "nx=True"),
        ("redis.pipeline().set('k', 1, True)", "nx=True"),
        ("if redis.set('k', 1, nx=True) == False: pass", "bool(redis.set(…))"),
        ("self.out = redis.set('k', 1, xx=True)", "bool(redis.set(…))"),
        ("got = redis.set('k', 1, nx=True)\nif got is False: pass", "bool(redis.set(…))"),
        ("left = redis.pttl('k')", "ms(…)"),
        ("first = redis.zpopmin('k')", "[0]"),
        ("if redis.exists('k') is True: pass", "bool(…)"),
        ("gone = redis.delete('k')\nself.out = f'{gone}'", "bool(…)"),
        ("db.scan('t', limit=1)", "order_by"),
        ("self.main(wait=False)", "without wait=False"),
        ("b.exists(1, wait=False)\nself.sent = [1]", "move it above"),
        ("b.exists(1, wait=False)\nself.sent.append(1)", "move it above"),
        // The rest of the program is no longer valid.
        ("left = redis.pttl('k')\nredis.lrem('k')\nx = 0.5", "ms(…)"),
    ] {
        assert_notice(&with_main(body, NODES), 4, expected);
    }
    assert_notice(&with_main("for n in range(2):\n  self.sent += [n]\n  b.exists(n, wait=False)", NODES), 6, "move it");
}

#[test]
fn a_program_of_version_2_has_the_later_notices() {
    for (body, expected) in [
        ("if redis.get('stock') == 0: pass", Some("int(…)")),
        ("new = redis.get('a')\nif new > self.out: pass", Some("int(…)")),
        ("for id, n in redis.hgetall('k').items(): self.out = n * 2", Some("int(…)")),
        ("while page := redis.zpopmin('k'): self.out = f'{page[0][1]}'", Some("int(score)")),
        ("redis.set('k', 1, ex=ms(1500))", Some("whole seconds")),
        ("redis.expire('k', lease)\nlease = ms(500)", Some("whole seconds")),
        ("if redis.get('k') is None or redis.get('k') == 'paid' or int(redis.get('k') or 0) == 0: pass", None),
        ("self.out = (redis.get('k') or 0) + 1, redis.get('k') > 0, redis.pttl('k')", None),
        ("redis.set('k', 1, ex=seconds(1)), redis.set('k', 1, px=ms(5)), redis.expire('k', 5)", None),
    ] {
        let notices = changed_lines(&with_main(body, NODES), 2);
        assert_eq!(notices.len(), expected.iter().len(), "{body}");
        assert!(notices.iter().zip(expected).all(|((line, it), step)| *line == 4 && it.en.contains(step)), "{body}");
    }
}

#[test]
fn a_changed_component_has_it_too() {
    for (component, expected) in [
        ("Redis(data={'k': 1})", "persist=True"),
        ("many(Redis, 2, data={'k': 1}, persist=False)", "persist=True"),
        ("Redis(data={'k': 1}, persist=True)", "last second"),
        ("Queue(to=group)", "a queue of its own"),
        ("Queue(to=[a, b])", "a queue of its own"),
        ("assume(ordered=[redis, a])", "list the component"),
    ] {
        assert_notice(&format!("{}other = {component}", with_main("pass", NODES)), 10, expected);
    }
}

#[test]
fn a_line_that_means_the_same_has_none() {
    for body in [
        "redis.set('k', 1, px=seconds(1))\nself.out = set([1])",
        "if redis.set('k', 1, nx=True) and not redis.set('j', 1, nx=True): pass",
        "got = redis.set('k', 1, nx=True)\nwhile not got: pass",
        "self.out = bool(redis.set('k', 1, nx=True))",
        "self.out = redis.exists('k') == 1",
        "self.out = db.delete('t', 1) is True, b.exists(1) is True",
        "db.scan('t', order_by='id')",
        "self.sent = [1]\nb.exists(1, wait=False)\nself.out = len(self.sent)",
        "b.exists(1)\nself.sent = [1]",
    ] {
        assert_eq!(notices(&with_main(body, NODES)), [""; 0], "{body}");
    }
    for component in ["Queue(to=b)", "Redis(persist=True, appendfsync='always')", "assume(ordered=[redis])"] {
        assert_eq!(notices(&format!("{}other = {component}", with_main("pass", NODES))), [""; 0], "{component}");
    }
}

#[test]
fn a_call_with_the_old_arguments_is_upgraded_once() {
    for (old, new) in [
        ("redis.zadd('k', '锁', 100)", "redis.zadd('k', {'锁': 100})"),
        ("redis.zadd('k', (1, 2), min(3, 4), True)", "redis.zadd('k', {(1, 2): min(3, 4)}, nx=True)"),
        ("redis.zadd(key='k', member='m', score=1, nx=True)", "redis.zadd('k', {'m': 1}, nx=True)"),
        ("redis.zadd(\n'k', # why\n'm',\n1,\n)", "redis.zadd(\n'k', # why\n{'m':\n1},\n)"),
        ("redis.zadd('k', 'm', redis.incr('n', by=2))", "redis.zadd('k', {'m': redis.incr('n', amount=2)})"),
        ("redis.pipeline().lrem('k', 'v')", "redis.pipeline().lrem('k', 0, 'v')"),
        ("redis.set('k', 1, True, ms(5))", "redis.set('k', 1, nx=True, px=ms(5))"),
        ("redis.hset('k', field='f', value=1)", "redis.hset('k', key='f', value=1)"),
        ("redis.sadd(key='k', member=1)", "redis.sadd('k', 1)"),
        ("redis.lmove(source='a', destination='b')", "redis.lmove(first_list='a', second_list='b')"),
        ("redis.zrangebyscore('k', 0, 9, 1)", "redis.zrangebyscore('k', 0, 9, start=0, num=1)"),
        ("redis.zrangebyscore('k', high=9, limit=1)", "redis.zrangebyscore('k', max=9, start=0, num=1)"),
    ] {
        let [old, new] = [old, new].map(|body| with_main(body, NODES));
        assert_eq!(upgraded(&old, 1).as_ref(), Some(&new));
        assert_eq!((errors(&new), upgraded(&new, 1), upgraded(&old, VERSION)), (vec![], None, None), "{new}");
    }
}

#[test]
fn other_calls_are_not_upgraded() {
    for body in
        ["redis.set('k', 1, 30)", "b.exists(key=1)", "[2, 1].sort(key=str)", "redis.zadd('k', score=1, member='m')"]
    {
        assert_eq!(upgraded(&with_main(body, NODES), 1), None, "{body}");
    }
}

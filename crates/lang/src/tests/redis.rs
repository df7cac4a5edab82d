//! A call of `Redis` means what it means in redis-py, or is an input error. The results are those of redis-py 8 with Redis 7.

use super::network::Network;
use super::with_main;

const REDIS: &str = "
def identity(value):
    return value
redis = Redis(data={'zero': 0, 'one': 1, 'no': False, 'empty': [], 'blank': '', 'text': '0', 'pause': ms(0), 'row': {'n': 0},
                    'h': {'f': 0}, 'l': [0], 's': {0}, 'z': {(0, 0)}})";

fn result(body: &str) -> String {
    Network::of(&with_main(body, REDIS)).finished().field("a.out")
}

/// The message of the input error that the program meets, before its run or in it.
fn refusal(body: &str) -> String {
    let mut network = match super::build(&with_main(body, REDIS)) {
        Ok(system) => Network::new(system),
        Err(error) => return error.message.en.into_owned(),
    };
    while network.step(60_000_000) {}
    assert!(network.has_met_unmodelled, "{body}: {:?}", network.error());
    network.error().map(|error| error.message.en.to_string()).unwrap_or_default()
}

#[test]
fn commands_have_the_arguments_and_results_of_redis_py() {
    for (calls, expected) in CALLS {
        assert_eq!(result(&format!("self.out = [redis.{}]", calls.replace("; ", ", redis."))), expected, "{calls}");
        let queued = format!("self.out = redis.pipeline().{}.execute()", calls.replace("; ", "."));
        assert_eq!(result(&queued), expected, "{calls}");
    }
}

const CALLS: [(&str, &str); 15] = [
    ("set('k', 'a', 10); ttl('k'); set('k', 'b', None, 9000); ttl('k'); get(name='k')", "[True, 10, True, 9, 'b']"),
    (
        "set('k', 'a', xx=True); set('k', 'a', nx=True); set('k', 'b', nx=True); setnx('k', 'c')",
        "[None, True, None, False]",
    ),
    (
        "pttl('k'); set('k', 'a'); pttl('k'); expire('k', '5', xx=True); pexpire('k', 5, nx=True)",
        "[-2, True, -1, False, True]",
    ),
    (
        "set('a', 1); set('b', 1); exists('a', 'b', 'c', 'a'); delete('a', 'c', 'a'); delete('a')",
        "[True, True, 3, 1, 0]",
    ),
    ("incr('k', 5); decr('k', amount='2'); incrby('k'); set('k', '5'); incr('k'); get('k')", "[5, 3, 4, True, 6, '6']"),
    (
        "hset('k', 'a', 'x', {'b': 'y'}); hgetall('k'); hdel('k', 'a', 'c'); hincrby('k', 'n')",
        "[2, {'a': 'x', 'b': 'y'}, 1, 1]",
    ),
    (
        "lpush('k', 'a', 'b'); rpush('k', 'c', 'd'); lpop('k', 0); lpop('k', 1); rpop('k', 5); lpop('k', 2)",
        "[2, 4, [], ['b'], ['d', 'c', 'a'], None]",
    ),
    (
        "rpush('k', 'a', 'b', 'a', 'a'); lrem('k', -1, 'a'); lrem('k', 1, 'a'); lrange('k', 0, -1)",
        "[4, 1, 1, ['b', 'a']]",
    ),
    (
        "lmove('k', 'm'); rpush('k', 'a', 'b', 'c'); lmove('k', 'k', 'RIGHT', 'LEFT'); lrange('k', 0, -1)",
        "[None, 3, 'c', ['c', 'a', 'b']]",
    ),
    (
        "sadd('k', 'a', 'b', 'a'); srem('k', 'b', 'c'); smembers('k'); sismember('k', 'a'); sadd('k', 'c')",
        "[2, 1, {'a'}, 1, 1]",
    ),
    (
        "zadd('k', {'a': 1, 'b': 2}); zrangebyscore('k', '(1', '+inf'); zrangebyscore('k', '-inf', '(2')",
        "[2, ['b'], ['a']]",
    ),
    (
        "zadd('k', {'a': 1, 'b': '2', 'c': 3}); zrangebyscore('k', 0, 9, 1, 1); zrangebyscore('k', '+inf', 9)",
        "[3, ['b'], []]",
    ),
    (
        "zadd('k', {'a': 2}); zadd('k', {'a': 1}, gt=True, ch=True); zadd('k', {'a': 1, 'b': 1}, xx=True, ch=True)",
        "[1, 0, 1]",
    ),
    (
        "zadd('k', {'a': 1, 'b': 2, 'c': 3}); zpopmin('k'); zpopmin('k', 5); zpopmin('k')",
        "[3, [('a', 1)], [('b', 2), ('c', 3)], []]",
    ),
    (
        "zadd('k', {'a': 1, 'b': 2}); zrem('k', 'a', 'c'); zrangebyscore('k', 0, 2, withscores=True)",
        "[2, 1, [('b', 2)]]",
    ),
];

#[test]
fn a_pipeline_keeps_the_arguments_as_they_were_queued() {
    let body = "fields = {'a': 1}\npipe = redis.pipeline().hset('k', mapping=fields)\nfields['b'] = 2\nself.out = pipe.execute()";
    assert_eq!(result(body), "[1]");
}

#[test]
fn a_range_of_times_can_start_at_zero() {
    assert_eq!(result("redis.zadd('k', {'a': now()})\nself.out = redis.zrangebyscore('k', 0, now())"), "['a']");
}

#[test]
fn a_call_that_redis_py_refuses_or_the_model_lacks_gives_its_rewrite() {
    for (call, expected) in [
        ("zadd('k', 100, 'job')", "zadd(name, {member: score})"),
        ("zadd('k', 'job', 100, nx=True)", "zadd(name, {member: score})"),
        ("zadd('k', [(1, 'job')])", "zadd(name, {member: score})"),
        ("zadd('k', {100: 'job'})", "“job” is not a score"),
        ("zadd('k', {'job': 1}, incr=True)", "not modelled"),
        ("zrangebyscore('k', '(1.5', 2)", "“(1.5” is not a score"),
        ("zrangebyscore('k', 0, 9, 1)", "start=0, num=n"),
        ("lrem('k', 'job')", "lrem(name, 0, value)"),
        ("set('k', 1, True)", "nx=True"),
        ("set('k', None)", "store a marker"),
        ("rpush('k', 1, None)", "store a marker"),
        ("hset('k', 'f', None)", "store a marker"),
        ("hset('k', mapping={'f': None})", "store a marker"),
        ("incr('k', by=2)", "incr(name, amount, px)"),
        ("sadd('k')", "sadd(name, *values)"),
        ("delete(['a', 'b'])", "cannot be a key"),
        ("expire('k', 5, gt=True)", "“gt”"),
    ] {
        for body in [format!("redis.{call}"), format!("redis.pipeline().{call}.execute()")] {
            let message = refusal(&body);
            assert!(message.contains(expected), "{body}: {message}");
        }
    }
}

#[test]
fn the_truth_of_a_stored_zero_is_an_input_error_wherever_it_is_tested() {
    let reads = [
        "get('zero')",
        "get('no')",
        "get('empty')",
        "get('pause')",
        "hget('h', 'f')",
        "hgetall('h')['f']",
        "lpop('l')",
        "rpop('l', 1)[0]",
        "lmove('l', 'm')",
        "lrange('l', 0, -1)[0]",
        "smembers('s').pop()",
        "zrangebyscore('z', 0, 0)[0]",
        "zpopmin('z')[0][0]",
        "pipeline().get('zero').execute()[0]",
    ];
    let tests = [
        "while value: pass",
        "assert value",
        "not value",
        "bool(value)",
        "any([value])",
        "all(it for it in [value])",
        "[it for it in [value] if it]",
        "value or 5",
        "value and 5",
        "value or identity(0)",
        "1 if value else 2",
        "value and int(value) >= 0",
        "not value or int(value) > 0",
        "if value or 0: pass",
        "if identity(value): pass",
        "self.out = {'n': value}\nsleep(seconds(1))\nif self.out['n']: pass",
        "wait_until(lambda: value)",
    ];
    let reads = reads.map(|read| format!("if redis.{read}: pass"));
    for body in reads.into_iter().chain(tests.map(|test| format!("value = redis.get('zero')\n{test}"))) {
        assert!(refusal(&body).contains("value is not None"), "{body}");
    }
}

#[test]
fn a_use_that_means_the_same_for_a_string_is_accepted() {
    for (expression, expected) in [
        (
            "int(redis.get('zero') or 0), int(redis.get('absent') or 0), int(value or '0'), (value or 0) + 1",
            "(0, 0, 0, 1)",
        ),
        ("int(value) if value else 0, 0 if not value else int(value)", "(0, 0)"),
        ("value and int(value) > 0, not value or int(value) <= 0", "(False, True)"),
        (
            "value is None, value == '0', value == 1, value < 1, -value, [5][value], f'{value}', {'0': 'a'}[value]",
            "(False, True, False, True, 0, 5, '0', 'a')",
        ),
        (
            "bool(int(value)), bool(value + 0), isinstance(value, str), redis.get('no') is False",
            "(False, False, True, True)",
        ),
        (
            "bool(redis.get('one')), bool(redis.get('text')), bool(redis.get('blank')), bool(redis.get('absent'))",
            "(True, True, False, False)",
        ),
        (
            "bool(redis.incr('zero', 0)), bool(redis.exists('absent')), bool(redis.llen('absent'))",
            "(False, False, False)",
        ),
        (
            "bool(redis.zscore('z', 0)), bool(redis.hgetall('absent')), bool(redis.get('row')['n'])",
            "(False, False, False)",
        ),
        (
            "redis.get('empty') or [], redis.get('pause') + ms(1), redis.set('k', value), redis.incr('k')",
            "([], 1ms, True, 1)",
        ),
    ] {
        assert_eq!(result(&format!("value = redis.get('zero')\nself.out = {expression}")), expected, "{expression}");
    }
    assert_eq!(result("items = redis.get('empty')\nitems.append(1)\nitems.pop()\nself.out = not items"), "True");
}

#[test]
fn a_stored_number_is_its_string() {
    for (expression, expected) in [
        ("'order:' + one, one.isdigit(), len(one), repr(one), one < 'a'", "('order:1', True, 1, \"'1'\", True)"),
        (
            "one == '1', one == 'done', '0' in redis.smembers('s'), redis.get('text') in redis.lrange('l')",
            "(True, False, True, True)",
        ),
        ("one + 1, one > 0, one - one, list(range(one)), seconds(one), sum([one, one])", "(2, True, 0, [0], 1s, 2)"),
        ("int(one) == 1, 0 in [int(x) for x in redis.smembers('s')], 7 == '7'", "(True, True, False)"),
    ] {
        assert_eq!(result(&format!("one = redis.get('one')\nself.out = {expression}")), expected, "{expression}");
    }
}

#[test]
fn a_use_that_differs_for_the_string_gives_its_rewrite() {
    for (expression, expected) in [
        ("redis.get('zero') == 0", "int(value) == 0"),
        ("0 in redis.smembers('s')", "[int(x) for x in values]"),
        ("redis.hset('jobs', 2, 'cancelled'), redis.hgetall('jobs').get(2)", "str(2)"),
        ("one > redis.get('zero')", "int(a) > int(b)"),
        ("sorted([one, one])", "key=int"),
        ("one + one", "int(a) + int(b)"),
        ("2 * one", "int(value) * 2"),
        ("isinstance(one, int)", "isdigit"),
        ("one.decode()", "decode"),
        ("redis.zadd('k', {'m': 2 ** 53 + 1})", "beyond 2 ** 53"),
        ("redis.zrangebyscore('k', f'({2 ** 60}')", "beyond 2 ** 53"),
        ("redis.zscore('z', 0) + 2 ** 60", "beyond 2 ** 53"),
        ("redis.sadd('k', redis.zscore('z', 0))", "int(score)"),
    ] {
        let message = refusal(&format!("one = redis.get('one')\nself.out = {expression}"));
        assert!(message.contains(expected), "{expression}: {message}");
    }
}

#[test]
fn a_score_is_a_float_that_can_bound_the_next_page() {
    let body = "redis.zadd('k', {'a': 1, 'b': 2})\nscore = redis.zscore('k', 'a')\nself.out = [f'{score + 1}' == '2.0', score == 1]
self.out += [redis.zrangebyscore('k', bound) for bound in (f'({score}', f'({int(score)}', score + 1)]";
    assert_eq!(result(body), "[True, True, ['b'], ['b'], ['b']]");
}

#[test]
fn a_ttl_is_rounded_down_to_its_unit() {
    for (calls, expected) in [
        ("set('k', 1, ex=ms(1900)).pttl('k')", "[True, 1000]"),
        ("setex('k', ms(1900), 1).pttl('k')", "[True, 1000]"),
        ("set('k', 1, px=ms(1900)).pexpire('k', ms(500)).pttl('k')", "[True, True, 500]"),
        ("set('k', 1).expire('k', ms(500)).exists('k')", "[True, True, 0]"),
    ] {
        assert_eq!(result(&format!("self.out = redis.pipeline().{calls}.execute()")), expected, "{calls}");
    }
}

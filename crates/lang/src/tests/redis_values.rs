//! Every operation on a value from Redis has redis-py's result, or Python raises a type error, or it is an input error.
//!
//! The cases are reads × operations × operands. CPython runs them with redis-py, against a `redis-server` of its own.

use super::network::Network;
use crate::{Argument, Module, System};
use std::io::{self, Write};
use std::process::Command;
use std::sync::Arc;

/// Each `x`, after the command that stores it. Only the first [`PAIRED_READS`] meet the operands.
const READS: [&str; 11] = [
    "redis.pipeline().set('k', 0).get('k').execute()[1]",
    "redis.pipeline().incr('k', 10).get('k').execute()[1]",
    "redis.pipeline().rpush('k', 9).lpop('k').execute()[1]",
    "redis.pipeline().zadd('k', {'m': 9}).zscore('k', 'm').execute()[1]",
    "redis.pipeline().set('k', -3).get('k').execute()[1]",
    "redis.pipeline().hset('k', 'f', 1).hget('k', 'f').execute()[1]",
    "list(redis.pipeline().hset('k', 9, 'v').hgetall('k').execute()[1])[0]",
    "redis.pipeline().rpush('k', 9).lrange('k', 0, -1).execute()[1][0]",
    "redis.pipeline().sadd('k', 9).smembers('k').execute()[1].pop()",
    "redis.pipeline().zadd('k', {9: 2}).zpopmin('k').execute()[1][0][0]",
    "redis.pipeline().zadd('k', {'m': 0}).zrangebyscore('k', 0, 9, withscores=True).execute()[1][0][1]",
];
const PAIRED_READS: usize = 4;

const OPERANDS: [&str; 11] = [
    "0",
    "9",
    "True",
    "'9'",
    "'1'",
    "None",
    "[9]",
    "()",
    "redis.pipeline().set('j', 9).get('j').execute()[1]",
    "redis.pipeline().set('j', 2).get('j').execute()[1]",
    "redis.pipeline().zadd('j', {'m': 9}).zscore('j', 'm').execute()[1]",
];

const OPERATORS: &str = "+ - * // % & << == != < >= in and or";

const WITH_OPERAND: &str = "x ** 2 + y; y in [x]; x in (y,); y in {x}; x in {y, 'a', 5}; (y, 1) in {(x, 1), (5, 1)}; len({x, y}); \
    {x, 'a', '0a'} == {y, 'a', '0a'}; {x} <= {y}; len({x} & {y}); {x: 1}.get(y); {y: 1}[x]; {x: 1} == {y: 1}; [x] == [y]; \
    [x] < [y]; [x].count(y); [y].index(x); min(x, y); max([y, x]); sorted([x, y]); sum([x, y]); x[y]; x[y:]; x.startswith(y); \
    x.split(y); x.join([y, y]); x if x else y; x is None or y";

const ALONE: &str = "x; -x; +x; ~x; abs(x); not x; bool(x); int(x); str(x); repr(x); f'({x}'; f'{x!r}'; f'{[x]}'; '%s %r' % (x, x); \
    '%r' % x; '%d' % x; '{}'.format(x); len(x); list(x); list(reversed(x)); sorted(x); max(x); list(enumerate(x)); x[::-1]; [*x]; \
    x.isdigit(); x.strip('1'); '9'.replace('9', x); ','.join([x, x]); list(range(x)); [1, 2][x]; any([x]); x is True; \
    isinstance(x, int); isinstance(x, str); isinstance(x, bool); Number(x).name; Word(x).name; x == Number.NINE; x == Word.NINE; \
    matched(x); grown(x); redis.pipeline().set('v', x).get('v').execute(); \
    redis.pipeline().sadd('s', x).srem('s', 9, 'a').delete('s').execute()";

/// Valid in both languages. `READS`, `OPERANDS` and `OPERATION` stand for code.
const DEFINITIONS: &str = "
from enum import Enum, IntEnum
class Number(IntEnum):
    NINE = 9
class Word(str, Enum):
    NINE = '9'
def matched(x):
    match x:
        case 9: return 'number'
        case '10': return 'string'
        case [_]: return 'sequence'
def grown(x):
    items = []
    items += x
    return items
def read(number):
    redis.delete('k')
READS
def operand(number):
    redis.delete('j')
OPERANDS
def case(number, xs, ys):
    if number % 100 not in xs:
        xs[number % 100] = read(number % 100)
    if number // 100 not in ys:
        ys[number // 100] = operand(number // 100)
    x, y = xs[number % 100], ys[number // 100]
    try:
        return repr((OPERATION))
    except (KeyError, IndexError, ValueError, ZeroDivisionError) as error:
        return repr(error).split('(')[0]
";

const RUNNER: &str = "
import subprocess, sys, tempfile, time, redis
with tempfile.TemporaryDirectory() as folder:
    socket = folder + '/socket'
    options = ['--port', '0', '--unixsocket', socket, '--save', '', '--dir', folder]
    server = subprocess.Popen(['redis-server', *options], stdout=subprocess.DEVNULL)
    try:
        client = redis.Redis(unix_socket_path=socket, decode_responses=True)
        for attempt in range(500):
            try:
                client.ping()
                break
            except redis.ConnectionError:
                time.sleep(0.02)

        xs, ys = {}, {}
        for numbers, definitions in zip(sys.argv[1::2], sys.argv[2::2]):
            scope = {'redis': client}
            exec(definitions, scope)
            for number in numbers.split():
                try:
                    # The language has no negative zero.
                    print(scope['case'](int(number), xs, ys).replace('-0.0', '0.0'))
                except (TypeError, AttributeError):
                    print('TypeError')
    finally:
        server.kill()
        server.wait()";

struct Operation {
    code: String,
    /// An operand's position times 100, plus a read's.
    cases: Vec<u32>,
}

fn operations() -> Vec<Operation> {
    let mut binary: Vec<String> = WITH_OPERAND.split("; ").map(str::to_owned).collect();
    for operator in OPERATORS.split(' ') {
        binary.extend([format!("x {operator} y"), format!("y {operator} x")]);
    }

    let cases = |reads: usize, operands: usize| -> Vec<u32> {
        (0..operands).flat_map(|y| (0..reads).map(move |x| (100 * y + x) as u32)).collect()
    };
    let alone = ALONE.split("; ").map(|code| Operation { code: code.to_owned(), cases: cases(READS.len(), 1) });
    binary.into_iter().map(|code| Operation { code, cases: cases(PAIRED_READS, OPERANDS.len()) }).chain(alone).collect()
}

impl Operation {
    fn definitions(&self) -> String {
        let branch = |(number, code): (usize, String)| format!("    if number == {number}: return {code}\n");
        let reads: String = READS.map(str::to_owned).into_iter().enumerate().map(branch).collect();
        let operands: String = OPERANDS.map(str::to_owned).into_iter().enumerate().map(branch).collect();
        DEFINITIONS.replace("READS", &reads).replace("OPERANDS", &operands).replace("OPERATION", &self.code)
    }

    /// The result of each of these cases, or `None` for an input error. A run takes them in turn, until one stops it.
    fn results(&self, cases: &[u32]) -> Vec<Option<String>> {
        let main = "xs, ys = {}, {}\nfor number in CASES[FIRST:]:\n    self.out = f'{number} {case(number, xs, ys)}'\n    sleep(ms(1))";
        let rest = format!("FIRST = param(0, range(100))\nCASES = {cases:?}\nredis = Redis()\n{}", self.definitions());
        let module = Module::compile(&super::with_main(main, &rest));
        let module = Arc::new(module.unwrap_or_else(|error| panic!("{}: {}", self.code, error.message.en)));

        let mut results = Vec::new();
        while results.len() < cases.len() {
            let first = Argument::Number(results.len() as u32);
            let mut network = Network::new(System::new(module.clone(), &[first]).unwrap());
            while results.len() < cases.len() && network.error().is_none() && network.step(u64::MAX) {
                let out = network.field("a.out");
                results.extend(out.strip_prefix(&format!("{} ", cases[results.len()])).map(|it| Some(it.to_owned())));
            }
            if results.len() < cases.len() {
                results.push((!network.has_met_unmodelled).then(|| format!("{:?}", network.error())));
            }
        }
        results
    }
}

/// Debian's package of redis-py is only for the system's Python.
fn python_with_redis() -> Option<&'static str> {
    let succeeds = |program: &str, arguments: &[&str]| {
        Command::new(program).args(arguments).output().is_ok_and(|output| output.status.success())
    };
    let python = ["/usr/bin/python3", "python3"].into_iter().find(|it| succeeds(it, &["-I", "-c", "import redis"]));
    python.filter(|_| succeeds("redis-server", &["--version"]))
}

#[test]
fn no_operation_differs_silently_from_redis_py() {
    let Some(python) = python_with_redis() else {
        // As `faultline_testkit::skip`, which would make these tests build the simulator.
        return io::stdout().write_all(b"SKIPPED: redis-py or redis-server is not installed\n").unwrap();
    };

    let operations = operations();
    let mut command = Command::new(python);
    command.args(["-I", "-c", RUNNER]);
    for operation in &operations {
        let numbers: Vec<String> = operation.cases.iter().map(u32::to_string).collect();
        command.arg(numbers.join(" ")).arg(operation.definitions());
    }
    let output = command.output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let printed = String::from_utf8_lossy(&output.stdout);
    let mut real = printed.lines();

    let mut wrong = Vec::new();
    let [mut same, mut refused] = [0; 2];
    for operation in &operations {
        let all = operation.cases.iter().map(|case| (*case, real.next().unwrap()));
        let (cases, expected): (Vec<u32>, Vec<&str>) = all.filter(|(_, real)| *real != "TypeError").unzip();
        for ((case, real), model) in cases.iter().zip(expected).zip(operation.results(&cases)) {
            match (model, real) {
                (None, _) => refused += 1,
                (Some(model), real) if model == real => same += 1,
                (Some(model), real) => {
                    let [x, y] = [READS[*case as usize % 100], OPERANDS[*case as usize / 100]];
                    wrong.push(format!("{} is {model}, not {real}, for x = {x} and y = {y}", operation.code));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(same > 4 * refused, "{same} cases agree, and {refused} are refused");
}

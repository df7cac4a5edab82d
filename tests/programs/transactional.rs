//! Random programs with transactions, late writes, tokens and leases, and with keys that move while a statement waits.

use faultline_sim::fingerprint::mix;

/// Each sets `result` to one of a few values. `{db}` is the transaction, or the database itself.
const STATEMENTS: [&str; 19] = [
    "result = {db}.get('jobs', 1) is None",
    "result = ({db}.get('jobs', 1) or FREE)['state']",
    "result = ({db}.get('jobs', 1, for_update=True) or FREE)['state']",
    "result = ({db}.get('jobs', 1, for_update=True, nowait=True) or FREE)['state']",
    "result = ({db}.get('jobs', 1, for_share=True) or FREE)['state']",
    "result = len({db}.scan('jobs', where={'state': 0}, for_update=True, skip_locked=True))",
    "result = len([key for key in {db}.scan('jobs', where={'until <=': now()}, for_update=True)])",
    "result = {db}.update('jobs', 1, {'state': 1}, where={'state': 0})",
    "result = {db}.update('jobs', 1, {'state': 2 if result else 0})",
    "result = {db}.update('jobs', 1, {'owner': token, 'until': now() + seconds(8)}, where={'until <=': now()})",
    "result = {db}.update('jobs', 1, {'state': self.number}, where={'owner': token})",
    "result = {db}.update_where('jobs', {'state <': 2}, add={'state': 1})",
    "result = {db}.delete('jobs', 1, where={'state': 1})",
    "result = {db}.insert('jobs', 1, FREE, if_absent=True)",
    "result = {db}.insert('marks', 1, self.number)",
    "result = {db}.delete('marks', 1)",
    "result = {db}.put('marks', 1, 2 if result else 1) is None",
    "result = {db}.get('marks', 1, for_update=True)",
    "result = now() - start > seconds(3)",
];
const REDIS_COMMANDS: [&str; 5] = [
    "result = redis.set('lock', token, nx=True, px=seconds(8))",
    "result = redis.delete_if('lock', token)",
    "result = redis.get('lock') == token",
    "result = redis.set('value', 2 if result else 1)",
    "result = redis.delete('value')",
];
const DATABASES: [&str; 6] = [
    "engine='postgresql'",
    "engine='postgresql'",
    "engine='postgresql', isolation='repeatable read'",
    "engine='postgresql', isolation='serializable'",
    "engine='mysql'",
    "engine='mysql', isolation='read committed'",
];

const EVERY_LEVEL: [&str; 8] = [
    "engine='postgresql'",
    "engine='postgresql', isolation='read uncommitted'",
    "engine='postgresql', isolation='repeatable read'",
    "engine='postgresql', isolation='serializable'",
    "engine='mysql'",
    "engine='mysql', isolation='read committed'",
    "engine='mysql', isolation='read uncommitted'",
    "engine='mysql', isolation='serializable'",
];
const INDEXES: [&str; 4] = ["unique=['seats(tag)']", "unique=['seats(tag)']", "indexes=['seats(tag)']", "indexes=[]"];
const SEATS: [&str; 4] =
    ["{2: {'tag': 2}}", "{2: {'tag': 2}}", "{1: {'tag': None}, 2: {'tag': 2}}", "{2: {'tag': 2}, 3: {'tag': 3}}"];
/// Each moves the row 2 or its tag, up or down in an index, or gives its place to another row.
const MOVES: [&str; 13] = [
    "{db}.update_where('seats', {'id': 2}, add={'id': -2})",
    "{db}.update('seats', 2, {'tag': None})\n{db}.put('seats', 1, {'tag': 2})",
    "{db}.update('seats', 2, {'tag': None})\n{db}.put('seats', 3, {'tag': 2})",
    "{db}.delete('seats', 2)\n{db}.insert('seats', 1, {'tag': 2})",
    "{db}.delete('seats', 2)\n{db}.insert('seats', 2, {'tag': 2})",
    "{db}.update('seats', 2, {'id': 0})",
    "{db}.update('seats', 2, {'id': 4})",
    "{db}.update('seats', 2, {'id': 0})\n{db}.insert('seats', 2, {'tag': 1})",
    "{db}.update('seats', 2, {'tag': 1})",
    "{db}.update('seats', 2, {'tag': 4})\n{db}.upsert('seats', 1, {'tag': 2}, changes={'tag': 2})",
    "{db}.update_where('seats', {'tag': 2}, changes={'tag': 1})",
    "{db}.update_where('seats', {'tag': 2}, changes={'id': 0})",
    "{db}.delete_where('seats', {'tag': 2})\n{db}.put('seats', 0, {'tag': 2})",
];
/// Each looks for that row, or wants its place.
const LOOKUPS: [&str; 14] = [
    "sorted({db}.scan('seats', {'tag': 2}, for_update=True))",
    "sorted({db}.scan('seats', {'tag': 2}, for_share=True))",
    "sorted({db}.scan('seats', {'tag': 2}, for_update=True, skip_locked=True))",
    "sorted({db}.scan('seats', {'tag': 2}))",
    "sorted({db}.scan('seats', {'tag >=': 1}, for_update=True))",
    "sorted({db}.scan('seats', for_update=True))",
    "{db}.get('seats', 2, for_update=True)",
    "{db}.update('seats', 2, {'is_seen': True})",
    "{db}.update_where('seats', {'tag': 2}, changes={'is_seen': True})",
    "{db}.update_where('seats', {'tag >=': 1}, changes={'is_seen': True})",
    "{db}.delete_where('seats', {'tag': 2})",
    "{db}.insert('seats', 1, {'tag': 2}, if_absent=True)",
    "{db}.upsert('seats', 5, {'tag': 2}, changes={'is_seen': True})",
    "{db}.update('seats', 2, {'id': 1})",
];
/// A transaction that only locks that row. Both other statements can wait for it, also after its client has given up.
const LOCKS: [&str; 2] = ["{db}.get('seats', 2, for_update=True)", "{db}.scan('seats', {'tag': 2}, for_update=True)"];

struct Dice(u64);

impl Dice {
    fn roll(&mut self, sides: usize) -> usize {
        self.0 = mix(self.0.wrapping_add(1));
        (self.0 % sides as u64) as usize
    }

    fn pick(&mut self, choices: &[&'static str]) -> &'static str {
        choices[self.roll(choices.len())]
    }
}

/// Its invariant is always true, and reads every table and what the workers have learnt.
pub fn program(seed: u64) -> String {
    let mut dice = Dice(mix(seed));
    let has_redis = dice.roll(4) == 0;
    let mut body = Vec::new();
    if has_redis {
        for _ in 0..2 + dice.roll(2) {
            body.push(dice.pick(&REDIS_COMMANDS).to_owned());
        }
    } else {
        body.push("with db.transaction() as tx:".to_owned());
        for _ in 0..1 + dice.roll(3) {
            body.extend(step(&mut dice).into_iter().map(|line| format!("    {line}")));
        }
        if dice.roll(2) == 0 {
            body.push(dice.pick(&STATEMENTS).replace("{db}", "db"));
        }
    }

    let body = body.join("\n            ");
    let token = if body.contains("token") { "unique()" } else { "None" };
    let store = if has_redis {
        "redis = Redis(persist=True)".to_owned()
    } else {
        format!("db = Database(jobs={{1: dict(FREE)}}, marks={{}}, {})", dice.pick(&DATABASES))
    };
    let stored = if has_redis { "len(redis.data)" } else { "len(db.jobs) + len(db.marks)" };

    // Only a step that uses no field is taken at once, so the programs need both kinds.
    let on_timeout = dice.pick(&["pass", "pass", "self.outcome = ('timeout', result)"]);
    let on_failure = dice.pick(&["pass", "self.outcome = ('failed', result)"]);
    let on_success = dice.pick(&["pass", "self.outcome = result", "self.outcome = result"]);
    let (main, workers, assumptions) = match dice.roll(3) {
        0 => ("self.work()", 2, "reliable=[workers[1]]"),
        1 => ("self.work()\n        sleep(seconds(2))\n        self.work()", 1, ""),
        _ => ("self.work(wait=False)\n        self.work()", 1, ""),
    };
    format!(
        "
FREE = {{'state': 0, 'owner': None, 'until': seconds(0)}}
class Worker(Node):
    outcome = None
    def main(self):
        {main}
    def work(self):
        token, start, result = {token}, now(), None
        try:
            {body}
            {on_success}
        except Timeout:
            {on_timeout}
        except Failed:
            {on_failure}
workers = many(Worker, {workers})
{store}
assume({assumptions})
@always
def observed():
    return {stored} >= 0 and all(worker.outcome != 'never' for worker in workers)
"
    )
}

/// One node moves a key while another looks for it. Its invariant is always true, and reads the table and what was found.
pub fn moving_keys(seed: u64) -> String {
    let mut dice = Dice(mix(seed));
    let database = EVERY_LEVEL[seed as usize % EVERY_LEVEL.len()];
    let index = dice.pick(&INDEXES);
    let seats = dice.pick(&SEATS);

    let has_holder = dice.roll(3) == 0;
    let holder = if has_holder { attempt(dice.pick(&LOCKS), true) } else { String::new() };
    let mover = attempt(dice.pick(&MOVES), !has_holder);
    let finder = attempt(&format!("self.found = [{}]", dice.pick(&LOOKUPS)), dice.roll(2) == 0);
    format!(
        "
class Mover(Node):
    def main(self):{holder}{mover}
class Finder(Node):
    found = None
    def main(self):{finder}
mover, finder = Mover(), Finder()
db = Database(seats={seats}, {index}, {database})
assume(reliable=[mover, finder, db])
@always
def observed():
    return len(db.seats) >= 0 and finder.found != 'never'
"
    )
}

/// These statements in a method's body, which goes on if they fail.
fn attempt(statements: &str, is_transaction: bool) -> String {
    let body = if is_transaction {
        format!("with db.transaction() as tx:\n{statements}").replace("{db}", "tx").replace('\n', "\n    ")
    } else {
        statements.replace("{db}", "db")
    };
    let body = body.replace('\n', "\n    ");
    format!("\ntry:\n    {body}\nexcept (Timeout, Failed):\n    pass").replace('\n', "\n        ")
}

/// The lines of one step of a transaction.
fn step(dice: &mut Dice) -> Vec<String> {
    let statement = dice.pick(&STATEMENTS).replace("{db}", "tx");
    let lines = match dice.roll(12) {
        0 => format!("try:\n    {statement}\nexcept Timeout:\n    result = 'late'"),
        1 => format!("try:\n    with tx.savepoint():\n        {statement}\nexcept Failed:\n    result = 'undone'"),
        2 => format!("{statement}\nsleep(seconds(1))"),
        3 => format!("{statement}\nself.outcome = ('inside', result)"),
        4 => "result = tx.try_advisory_lock('key')".to_owned(),
        5 => "tx.advisory_lock('key')".to_owned(),
        _ => statement,
    };
    lines.lines().map(str::to_owned).collect()
}

//! A history as a program, whose property says that the model gives the same results in the same turns.

use super::schedule::{A, B, Executed, History, Outcome, Step, Table};
use crate::conformance::program::failure;

/// Longer than the second after which the model checks for a deadlock.
const TURN_SECONDS: usize = 2;
const CLIENTS: [&str; 2] = ["a", "b"];

const TEMPLATE: &str = r#"
class Client(Node):
    results = durable([])
    turn = 0

    def main(self):
        self.count_turns(wait=False)
        if self == a:
            self.script_a()
        else:
            self.script_b()

    def count_turns(self):
        for turn in range(TURNS):
            self.turn = turn
            sleep(TURN)

    def wait_for(self, turn):
        wait_until(lambda: self.turn == turn)

    def record(self, turn, result):
        self.results.append((turn, self.turn, result))

    def execute(self, connection, turn):
        self.wait_for(turn)
        try:
            self.record(turn, statement(connection, turn))
        except DuplicateKey:
            self.record(turn, "DuplicateKey")
        except Deadlock:
            self.record(turn, "Deadlock")
        except Failed:
            self.record(turn, "Failed")
SCRIPTS
a, b = Client(), Client()

@eventually
def conforms():
    results = a.results + b.results
    for model, real in zip(results, RESULTS):
        assert model == real, f"{model}, not {real}"
    assert len(results) == len(RESULTS), f"{len(results)} results"
    return db.t == AFTER
"#;

/// The two forms of a row in the model.
#[derive(Clone, Copy)]
pub enum Rows {
    Numbers,
    Dicts,
}

impl Rows {
    pub const ALL: [Rows; 2] = [Rows::Numbers, Rows::Dicts];

    fn row(self, value: Option<i64>) -> String {
        match (self, value) {
            (_, None) => "None".into(),
            (Rows::Numbers, Some(value)) => value.to_string(),
            (Rows::Dicts, Some(value)) => format!("{{'v': {value}}}"),
        }
    }

    fn table(self, table: &Table) -> String {
        let rows: Vec<String> = table.iter().map(|(key, value)| format!("{key}: {}", self.row(Some(*value)))).collect();
        format!("{{{}}}", rows.join(", "))
    }

    fn literal(self, outcome: &Outcome) -> String {
        match outcome {
            Outcome::Done | Outcome::RolledBack => "None".into(),
            Outcome::Row(value) => self.row(*value),
            Outcome::Rows(table) => self.table(table),
            Outcome::Changed(has_changed) => if *has_changed { "True" } else { "False" }.into(),
            Outcome::Id(id) => id.to_string(),
            Outcome::Raised(name) => format!("'{name}'"),
        }
    }

    /// A statement's method and arguments, without the closing parenthesis.
    fn call(self, step: Step) -> Option<String> {
        let row = |value| self.row(Some(value));
        Some(match step {
            Step::Begin | Step::Commit | Step::Rollback | Step::Disconnect => return None,
            Step::Get(key) => format!("get('t', {key}, "),
            Step::GetForUpdate(key) => format!("get('t', {key}, for_update=True, "),
            Step::Scan(value) => format!("scan('t', where={}, ", self.row(value)),
            Step::Insert(key, value) => format!("insert('t', {key}, {}, ", row(value)),
            Step::InsertIfAbsent(key, value) => format!("insert('t', {key}, {}, if_absent=True, ", row(value)),
            Step::Put(key, value) => format!("put('t', {key}, {}, ", row(value)),
            Step::Update(key, value, old) => format!("update('t', {key}, {}, where={}, ", row(value), self.row(old)),
            Step::Add(key, amount, minimum) => {
                let column = if matches!(self, Rows::Dicts) { "'v'" } else { "None" };
                format!("add('t', {key}, {amount}, column={column}, minimum={}, ", Rows::Numbers.row(minimum))
            }
            Step::Delete(key, old) => format!("delete('t', {key}, where={}, ", self.row(old)),
            Step::NextId => "next_id(".into(),
        })
    }
}

/// The method that takes one session's steps.
fn script(history: &History, session: usize) -> String {
    let mut script = format!("\n    def script_{}(self):\n", CLIENTS[session]);
    let mut write = |depth: usize, lines: &str| {
        lines.lines().for_each(|line| script += &format!("{}{line}\n", "    ".repeat(depth)));
    };
    let mut depth = 2;
    let mut connection = "db";
    for (turn, executed) in history.turns.iter().enumerate().filter(|(_, executed)| executed.session == session) {
        match executed.step {
            Step::Begin => {
                write(depth, &format!("self.wait_for({turn})\ntry:\n    with db.transaction() as tx:"));
                depth = 4;
                connection = "tx";
            }
            Step::Commit => {
                write(depth, &format!("self.wait_for({turn})"));
                write(3, &format!("self.record({turn}, None)"));
                write(2, &format!("except Failed:\n    self.record({turn}, 'Failed')"));
                depth = 2;
                connection = "db";
            }
            // A client that disconnects has crashed before its wait ends.
            Step::Rollback | Step::Disconnect => {
                let turn = if executed.step == Step::Rollback { turn } else { history.turns.len() };
                write(depth, &format!("self.wait_for({turn})\nraise ValueError()"));
                write(2, &format!("except ValueError:\n    self.record({turn}, None)"));
                depth = 2;
                connection = "db";
            }
            _ => write(depth, &format!("self.execute({connection}, {turn})")),
        }
    }
    script
}

fn source(history: &History, rows: Rows) -> String {
    let mut statements = String::new();
    let mut results = [String::new(), String::new()];
    for (turn, executed) in history.turns.iter().enumerate() {
        if let Some(call) = rows.call(executed.step) {
            statements += &format!("    if turn == {turn}:\n        return connection.{call}timeout=seconds(100))\n");
        }
        if !matches!(executed.step, Step::Begin | Step::Disconnect) {
            let result = rows.literal(&executed.outcome);
            results[executed.session] += &format!("({turn}, {}, {result}), ", executed.finished);
        }
    }
    let [before, after] = [&history.before, &history.after].map(|table| rows.table(table));
    let lines = [
        format!("TURN = seconds({TURN_SECONDS})\nTURNS = {}", history.turns.len()),
        format!("RESULTS = [{}]  # First turn, last turn and result\nAFTER = {after}", results.concat()),
        format!("db = Database(t={before})\n\ndef statement(connection, turn):\n{statements}"),
    ];
    lines.join("\n") + &TEMPLATE.replace("SCRIPTS", &(script(history, A) + &script(history, B)))
}

/// How the model differs from a history, if it does.
pub fn difference(history: &History, rows: Rows) -> Option<String> {
    let source = source(history, rows);
    let disconnects = history.turns.iter().enumerate().filter(|(_, turn)| turn.step == Step::Disconnect);
    let crash = |(turn, executed): (usize, &Executed)| {
        format!("crash={}@{}ms", CLIENTS[executed.session], turn * TURN_SECONDS * 1_000 + 100)
    };
    failure(&source, &disconnects.map(crash).collect::<Vec<_>>())
}

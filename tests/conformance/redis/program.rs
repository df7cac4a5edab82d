//! A real server's responses as a program, whose property says that the language's `Redis` gives the same ones.

use super::resp::{Response, TTL_TOLERANCE_MS};
use crate::conformance::program::failure;
use faultline_components::redis::Command;
use faultline_components::redis::script::Script;

const TEMPLATE: &str = r#"
class Client(Node):
    results = durable([])

    def main(self):
        for step, at in enumerate(TIMES):
            if now() < ms(at):
                sleep(ms(at) - now())
            try:
                self.results.append(call(step))
            except Failed:
                self.results.append("Failed")

client = Client()

@eventually
def conforms():
    for step, model in enumerate(client.results):
        real = RESULTS[step]
        if isinstance(real, tuple):
            assert real[0] <= model <= real[1], f"step {step}: {model}, not in {real}"
        else:
            assert str(model) == str(real), f"step {step}: {model}, not {real}"
    return len(client.results) == len(RESULTS)
"#;

/// The commands that the language has, with their times and the real responses.
#[derive(Default)]
pub struct Recording {
    steps: Vec<Step>,
}

struct Step {
    at_ms: u64,
    call: String,
    result: String,
}

/// A command as a method call, if the language has it.
pub fn call(command: &Command) -> Option<String> {
    Some(match command {
        // In a program, an overflow is an error of the program and not a response.
        Command::Set { value, .. } if value.parse() == Ok(i64::MAX) => return None,
        Command::Set { key, value, only_new, expires_ms } => {
            let px = expires_ms.map_or("None".to_owned(), |milliseconds| format!("ms({milliseconds})"));
            format!("set('{key}', '{value}', nx={}, px={px})", boolean(*only_new))
        }
        Command::Get { key } => format!("get('{key}')"),
        Command::Del { key } => format!("delete('{key}')"),
        Command::Pttl { key } => format!("pttl('{key}')"),
        Command::Pexpire { key, milliseconds } => format!("pexpire('{key}', ms({milliseconds}))"),
        Command::Incr { key } => format!("incr('{key}')"),
        Command::Eval(Script::DeleteIfMine { key, token }) => format!("delete_if('{key}', '{token}')"),
        Command::Eval(Script::ExpireIfMine { key, token, milliseconds }) => {
            format!("expire_if('{key}', '{token}', ms({milliseconds}))")
        }
        _ => return None,
    })
}

pub fn boolean(value: bool) -> String {
    if value { "True" } else { "False" }.to_owned()
}

/// A response as the value that the method returns. A remaining TTL is a range.
fn result(command: &Command, response: &Response) -> String {
    match (command, response) {
        (_, Response::Error(_)) => "'Failed'".to_owned(),
        (_, Response::Nil) => "None".to_owned(),
        (Command::Set { .. }, _) => boolean(true),
        (Command::Get { .. }, Response::Text(text)) => format!("'{text}'"),
        (Command::Pttl { .. }, Response::Integer(left @ 0..)) => {
            format!("({}, {})", (left - TTL_TOLERANCE_MS).max(0), left + TTL_TOLERANCE_MS)
        }
        (Command::Incr { .. } | Command::Del { .. } | Command::Pttl { .. }, Response::Integer(value)) => {
            value.to_string()
        }
        (_, Response::Integer(count)) => boolean(*count == 1),
        _ => panic!("{command:?} got {response:?}"),
    }
}

impl Recording {
    /// Records a command that the server of this name received. One that the language lacks is left out.
    pub fn push(&mut self, micros: u64, server: &str, command: &Command, response: &Response) {
        if let Some(call) = call(command) {
            let call = format!("{server}.{call}");
            let result = result(command, response);
            self.steps.push(Step { at_ms: micros / 1_000, call, result });
        }
    }

    /// Records a call and its result, both as code.
    pub fn push_call(&mut self, call: String, result: String) {
        self.steps.push(Step { at_ms: 0, call, result });
    }

    /// How the language's servers, declared by this code, differ from the recording, if they do.
    pub fn difference(&self, servers: &str, faults: &[String]) -> Option<String> {
        assert!(!self.steps.is_empty(), "nothing was recorded");
        let mut times = String::new();
        let mut results = String::new();
        let mut calls = String::new();
        for (index, Step { at_ms, call, result }) in self.steps.iter().enumerate() {
            times += &format!("{at_ms}, ");
            results += &format!("{result}, ");
            calls += &format!("    if step == {index}:\n        return {call}\n");
        }
        failure(
            &format!("TIMES = [{times}]\nRESULTS = [{results}]\n{servers}\n\ndef call(step):\n{calls}{TEMPLATE}"),
            faults,
        )
    }

    #[track_caller]
    pub fn assert_conforms(&self, servers: &str, faults: &[String]) {
        if let Some(difference) = self.difference(servers, faults) {
            panic!("the language's Redis differs from the real one: {difference}");
        }
    }
}

#[test]
fn a_different_response_is_noticed() {
    let differs = |command: Command, response: Response| {
        let mut recording = Recording::default();
        let set = Command::Set { key: "a".into(), value: "7".into(), only_new: false, expires_ms: Some(500) };
        recording.push(0, "redis", &set, &Response::Simple("OK".into()));
        recording.push(200_000, "redis", &command, &response);
        recording.difference("redis = Redis()", &[]).is_some()
    };
    let get = || Command::Get { key: "a".into() };
    let pttl = || Command::Pttl { key: "a".into() };
    assert!(!differs(get(), Response::Text("7".into())) && !differs(pttl(), Response::Integer(300)));
    assert!(differs(get(), Response::Text("8".into())) && differs(get(), Response::Nil));
    assert!(differs(pttl(), Response::Integer(500)) && differs(pttl(), Response::Integer(-1)));
}

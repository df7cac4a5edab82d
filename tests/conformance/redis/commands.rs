//! Random commands.

use crate::conformance::sequence::Choices;
use faultline_components::Word;
use faultline_components::redis::Command;
use faultline_components::redis::script::Script;

/// A small key space, so that commands conflict. The prefix isolates sequences from each other.
pub struct KeySpace {
    pub prefix: String,
}

impl KeySpace {
    pub fn word(&self, name: &str) -> Word {
        format!("{}{name}", self.prefix).into()
    }

    /// A random command; expiry times are drawn from `expiries`, in milliseconds.
    pub fn command(&self, choices: &mut Choices, expiries: &[i64]) -> Command {
        let key = self.word(choices.one_of(&["a", "a", "b", "counter"]));
        let token = Word::from(choices.one_of(&["t1", "t2", "7", "9223372036854775807"]));
        let owner = Word::from(choices.one_of(&["c1:1", "c2:1"]));
        let milliseconds = choices.one_of(expiries);
        match choices.below(23) {
            0..=2 => Command::Set { key, value: token, only_new: true, expires_ms: Some(milliseconds) },
            3 => Command::Set { key, value: token, only_new: choices.below(2) == 0, expires_ms: None },
            4 => Command::Get { key },
            5 => Command::Del { key },
            6 => Command::Exists { key },
            7 => Command::Pttl { key },
            8 => Command::Pexpire { key, milliseconds },
            9 => Command::Incr { key },
            10 => Command::Hincrby { key, field: owner, by: choices.one_of(&[1, -1, i64::MAX]) },
            11 => Command::Hexists { key, field: owner },
            12 => Command::Hget { key, field: owner },
            13 => Command::Hdel { key, field: owner },
            14 => Command::Publish { channel: self.word("channel"), text: token },
            21 => Command::Hset { key, fields: vec![(owner, 3), ("c3:1".into(), -1)] },
            22 => Command::Hgetall { key },
            number => Command::Eval(self.script(choices, number, key, owner, token, milliseconds)),
        }
    }

    fn script(
        &self,
        choices: &mut Choices,
        number: u64,
        key: Word,
        owner: Word,
        token: Word,
        milliseconds: i64,
    ) -> Script {
        let counter = self.word("counter");
        match number {
            15 => Script::DeleteIfMine { key, token },
            16 => Script::ExpireIfMine { key, token, milliseconds },
            17 => Script::SetWithFence { key, token, milliseconds, counter },
            18 => {
                let counter = (choices.below(2) == 0).then_some(counter);
                Script::Enter { key, owner, milliseconds, counter }
            }
            19 => Script::Leave {
                key,
                owner,
                milliseconds,
                channel: self.word("channel"),
                latch: self.word(choices.one_of(&["l1", "l2", "l3"])),
                latch_milliseconds: milliseconds,
            },
            _ => Script::Renew { key, owner, milliseconds },
        }
    }
}

/// The keys that a command touches.
pub fn keys(command: &Command) -> Vec<Word> {
    match command {
        Command::Set { key, .. }
        | Command::Get { key }
        | Command::Del { key }
        | Command::Exists { key }
        | Command::Pttl { key }
        | Command::Pexpire { key, .. }
        | Command::Incr { key }
        | Command::Hincrby { key, .. }
        | Command::Hset { key, .. }
        | Command::Hgetall { key }
        | Command::Hexists { key, .. }
        | Command::Hget { key, .. }
        | Command::Hdel { key, .. } => vec![key.clone()],
        Command::Eval(script) => script.arguments().0,
        Command::Publish { .. } | Command::Subscribe { .. } | Command::Unsubscribe { .. } | Command::Wait { .. } => {
            Vec::new()
        }
    }
}

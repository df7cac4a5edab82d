//! How the model relates to a log: what happened on the server, and what the sessions beside it do now.

use crate::answer::{Advice, Wait};
use faultline_text::Text;
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reproduction {
    pub outcome: Outcome,
    /// The outcome in words, such as "Reproduced: …" or "Fixed: …".
    pub text: Text,
    /// The rows and the sessions that were drafted from the log, to append to the file.
    pub draft: Option<Text>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    /// There are no sessions to check, so the answer's finding and steps are the log's.
    OnlyLogged,
    /// The answer's finding is the log's, with the steps by which the model reaches it.
    Reproduced,
    /// The sessions do not reach the logged deadlock, and the answer's findings are about them alone.
    Separate(Logged, Sessions),
}

/// What happened on the server.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Logged {
    /// "In the log, T1 and T2 wait for each other, and T2 is rolled back."
    pub sentence: Text,
    pub cycle: Vec<Wait>,
    pub cause: Option<Text>,
    /// Empty if the sessions cannot deadlock.
    pub advice: Vec<Advice>,
}

/// What sessions do that do not reach the logged deadlock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Sessions {
    /// They cannot deadlock, but do reach the logged deadlock once a change is undone.
    Fixed,
    /// They cannot deadlock, but nothing shows that they are the logged transactions.
    NoDeadlock,
    OtherDeadlock,
    /// The search did not finish, or its result is no proof.
    Undecided,
}

impl Reproduction {
    pub fn is_reproduced(&self) -> bool {
        self.outcome == Outcome::Reproduced
    }

    /// The log's deadlock and the state of the sessions, if the answer's findings are not about the log.
    pub fn separate(&self) -> Option<(&Logged, Sessions)> {
        match &self.outcome {
            Outcome::Separate(logged, sessions) => Some((logged, *sessions)),
            Outcome::OnlyLogged | Outcome::Reproduced => None,
        }
    }
}

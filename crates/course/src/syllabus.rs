//! The built-in exercises, in their order.

use crate::{Exercise, Puzzle};
use faultline_text::Text;

pub struct Track {
    pub title: Text,
    /// The ID of its puzzle, and that puzzle's file.
    opening: (&'static str, &'static str),
    pub exercises: &'static [Listed],
}

pub struct Listed {
    pub id: &'static str,
    /// The exercise as a teacher would write it.
    pub file: &'static str,
}

macro_rules! puzzle {
    ($id:literal) => {
        ($id, include_str!(concat!("../puzzles/", $id, ".toml")))
    };
}

macro_rules! exercises {
    ($($id:literal),* $(,)?) => {
        &[$(Listed { id: $id, file: include_str!(concat!("../exercises/", $id, ".toml")) }),*]
    };
}

pub static TRACKS: [Track; 6] = [
    Track {
        title: Text::new("Retries and idempotency", "重试与幂等"),
        opening: puzzle!("charge-twice"),
        exercises: exercises![
            "deliver-notification",
            "charge-once",
            "deduplicate-withdrawals",
            "numbered-edits",
            "cancel-reservation"
        ],
    },
    Track {
        title: Text::new("Databases and transactions", "数据库与事务"),
        opening: puzzle!("oversell"),
        exercises: exercises![
            "register-usernames",
            "sell-stock",
            "opposite-transfers",
            "doctors-on-call",
            "book-time-ranges"
        ],
    },
    Track {
        title: Text::new("Locks and leases", "锁与租约"),
        opening: puzzle!("overwrite-document"),
        exercises: exercises!["acquire-lock", "release-own-lock", "fenced-document", "claim-jobs", "grant-leases"],
    },
    Track {
        title: Text::new("Queues and the outbox", "消息队列与本地消息表"),
        opening: puzzle!("credit-twice"),
        exercises: exercises![
            "credit-once",
            "ship-saved-orders",
            "poison-message",
            "ordered-relay",
            "close-unpaid-orders"
        ],
    },
    Track {
        title: Text::new("Caches", "缓存"),
        opening: puzzle!("stale-price"),
        exercises: exercises![
            "leaderboard",
            "invalidate-price",
            "fill-cache",
            "prevent-stampede",
            "invalidate-despite-crashes"
        ],
    },
    Track {
        title: Text::new("Replication and consensus", "复制与共识"),
        opening: puzzle!("lose-quorum-write"),
        exercises: exercises![
            "replicate-before-confirming",
            "quorum-read",
            "two-phase-participant",
            "paxos-proposer",
            "raft-election"
        ],
    },
];

/// Every exercise with its number, from 1.
pub fn numbered() -> impl Iterator<Item = (usize, &'static Listed)> {
    (1..).zip(TRACKS.iter().flat_map(|track| track.exercises))
}

/// By its ID or its number.
pub fn listed(name: &str) -> Option<&'static Listed> {
    numbered().find(|(number, listed)| listed.id == name || name.parse() == Ok(*number)).map(|(_, listed)| listed)
}

impl Track {
    pub fn puzzle_id(&self) -> &'static str {
        self.opening.0
    }

    pub fn puzzle(&self) -> Puzzle {
        toml::from_str(self.opening.1).expect("a test reads every puzzle")
    }
}

impl Listed {
    pub fn exercise(&self) -> Exercise {
        Exercise::read(self.file).expect("a test reads every built-in exercise")
    }
}

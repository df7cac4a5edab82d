//! Test histories: linearizable or not, short, long and empty.

use faultline_sim::show::{Contradiction, Effect, Explained, History, Operation};
use faultline_sim::trace::NodeId;
use faultline_text::Text;
use faultline_text::say;

/// A history from lines of "client kind value invocation response": `w` writes, `r` reads, and `-` is no response.
pub fn history(lines: &[&str], explained: Explained) -> History {
    let operation = |line: &&str| {
        let [client, what, value, called, answered] = line.split(' ').collect::<Vec<_>>()[..] else { panic!("{line}") };
        let changes = what == "w";
        let text = if changes { say!("write {value}", "写 {value}") } else { say!("read {value}", "读到 {value}") };
        Operation {
            client: NodeId(client.parse().unwrap()),
            called: called.parse().unwrap(),
            answered: answered.parse().ok(),
            changes,
            text,
            value: value.to_owned(),
        }
    };
    History {
        title: Text::new("Client history", "客户端操作历史"),
        clients: (0..4).map(NodeId).collect(),
        initially: "0".to_owned(),
        operations: lines.iter().map(operation).collect(),
        explained,
    }
}

fn in_order(effects: &[(u32, &str)]) -> Explained {
    let effect = |(operation, holds): &(u32, &str)| Effect { operation: *operation, holds: (*holds).to_owned() };
    Explained::InOrder(effects.iter().map(effect).collect())
}

/// Eleven linearizable operations on a register. One write has no response and no effect.
pub fn healthy() -> History {
    let lines = [
        "0 w 1 1 4",
        "2 r 1 2 6",
        "1 w 2 3 7",
        "0 w 3 5 -",
        "1 r 2 8 10",
        "2 w 4 9 12",
        "1 w 5 11 14",
        "2 r 5 13 17",
        "1 r 5 15 18",
        "2 w 6 19 21",
        "1 w 7 20 22",
    ];
    let order = [(0, "1"), (1, "1"), (2, "2"), (4, "2"), (5, "4"), (6, "5"), (7, "5"), (8, "5"), (9, "6"), (10, "7")];
    history(&lines, in_order(&order))
}

/// A stale read.
pub fn broken() -> History {
    let lines = [
        "0 w 8 1 -",
        "2 w 10 2 9",
        "3 r 9 3 4",
        "3 r 10 5 6",
        "3 r 9 7 13",
        "1 r 10 8 10",
        "0 r 10 11 12",
        "2 w 11 14 16",
        "0 w 12 15 18",
        "1 w 13 17 20",
        "3 r 11 19 21",
    ];
    history(
        &lines,
        Explained::Not(Contradiction {
            operation: 4,
            excluded_by: vec![3],
            text: Text::new("b2 read 9 after it had read 10.", "b2 已经读到 10，之后却读到旧值 9。"),
            possible: Some(Text::new("could only be 8 or 10", "只可能是 8 或 10")),
        }),
    )
}

/// A violation in the first operation.
pub fn broken_at_once() -> History {
    let not = Contradiction {
        operation: 0,
        excluded_by: Vec::new(),
        text: Text::new("a1 was told 7 when 0 was the most it could be.", "a1 得到 7，而当时最多只能是 0。"),
        possible: Some(Text::new("could only be 0", "只可能是 0")),
    };
    history(&["0 r 7 1 2", "1 r 0 3 4", "0 r 0 5 6"], Explained::Not(not))
}

/// Sequential operations by four clients in turn.
pub fn long(count: u32) -> History {
    let lines: Vec<String> = (0..count)
        .map(|index| {
            let client = index % 4;
            let what = if index % 4 == 0 { "w" } else { "r" };
            let value = index / 4;
            format!("{client} {what} {value} {} {}", index * 2 + 1, index * 2 + 2)
        })
        .collect();
    let values: Vec<String> = (0..count).map(|index| (index / 4).to_string()).collect();
    let order: Vec<(u32, &str)> = (0..).zip(values.iter().map(String::as_str)).collect();
    history(&lines.iter().map(String::as_str).collect::<Vec<_>>(), in_order(&order))
}

pub fn all() -> Vec<(&'static str, History)> {
    vec![
        ("healthy", healthy()),
        ("broken", broken()),
        ("broken_at_once", broken_at_once()),
        ("long", long(200)),
        ("very_long", long(5_000)),
        ("undecided", History { explained: Explained::Undecided, ..healthy() }),
        ("empty", history(&[], in_order(&[]))),
    ]
}

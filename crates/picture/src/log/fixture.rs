//! Test logs: Figures 7 and 8 of the Raft paper, slots with a hole, a split vote and 10,000 entries.

use faultline_sim::show::{EntryState, Epoch, Lease, LogEntry, Logs, Quorum, QuorumOn, ServerLog, ServerRole};
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::NodeId;
use faultline_text::Text;
use faultline_text::say;

pub const NOW: Instant = Instant::from_micros(6_000);

/// A compact server description. `entries` holds (epoch, count) pairs, with epoch 0 for a hole; other fields are log
/// indices.
#[derive(Clone, Copy)]
pub struct Server {
    pub place: ServerRole,
    pub epoch: u32,
    pub entries: &'static [(u32, u32)],
    pub snapshot: u32,
    /// The committed prefix, and entries chosen out of order.
    pub decided: u32,
    pub chosen: &'static [u32],
    pub on_disk: u32,
    pub replaced_from: u32,
    pub new: &'static [u32],
    pub has_lease: bool,
}

pub const SERVER: Server = Server {
    place: ServerRole::Follows,
    epoch: 1,
    entries: &[],
    snapshot: 0,
    decided: 0,
    chosen: &[],
    on_disk: u32::MAX,
    replaced_from: u32::MAX,
    new: &[],
    has_lease: false,
};

impl Server {
    fn log(&self, node: usize) -> ServerLog {
        let epochs = self.entries.iter().flat_map(|(epoch, count)| (0..*count).map(|_| *epoch));
        let entries = epochs.zip(self.snapshot + 1..).map(|(epoch, number)| {
            let state = match number {
                _ if number >= self.replaced_from => EntryState::Conflicting,
                _ if number <= self.decided || self.chosen.contains(&number) => EntryState::Decided,
                _ if number > self.on_disk => EntryState::InMemory,
                _ => EntryState::OnDisk,
            };
            let is_new = self.new.contains(&number);
            (epoch > 0).then(|| LogEntry { epoch: Epoch::of(epoch), value: None, state, is_new })
        });
        ServerLog {
            node: NodeId(node as u8),
            role: self.place,
            epoch: Epoch::of(self.epoch),
            snapshot: self.snapshot,
            entries: entries.collect(),
            applied: self.decided,
            lease: self.has_lease.then(|| Lease { ends: NOW + Span::millis(6), length: Span::millis(10) }),
        }
    }
}

/// A quorum: its subject, its members, whether it decides, and its label.
type Agreed = (QuorumOn, &'static [u8], bool, Text);

fn logs(servers: &[Server], agreed: Vec<Agreed>) -> Logs {
    let quorum = |(on, servers, decides, text): Agreed| {
        let servers = servers.iter().map(|node| NodeId(*node)).collect();
        Quorum { on, servers, decides, text }
    };
    Logs {
        title: Text::new("Logs", "日志"),
        epochs: Text::new("term", "任期"),
        servers: servers.iter().enumerate().map(|(node, server)| server.log(node)).collect(),
        quorums: agreed.into_iter().map(quorum).collect(),
        broken: None,
    }
}

fn elected(by: &'static [u8], of: u8) -> Agreed {
    let votes = by.len();
    (QuorumOn::Epoch, by, true, say!("elected by {votes} of {of}", "{votes}/{of} 票当选"))
}

fn committed(entry: u32, on: &'static [u8], of: u8) -> Agreed {
    let servers = on.len();
    (QuorumOn::Entry(entry), on, true, say!("committed: on {servers} of {of}", "已提交：{servers}/{of} 台"))
}

/// Figure 8(c): an entry is on three of five servers, but not committed.
pub fn eight() -> Logs {
    let follower = Server { epoch: 4, entries: &[(1, 1), (2, 1)], decided: 1, ..SERVER };
    let servers = [
        Server { place: ServerRole::Leads, entries: &[(1, 1), (2, 1), (4, 1)], new: &[3], ..follower },
        follower,
        Server { new: &[2], ..follower },
        Server { epoch: 3, entries: &[(1, 1)], ..follower },
        Server { epoch: 3, place: ServerRole::Down, entries: &[(1, 1), (3, 1)], ..follower },
    ];
    let held = Text::new("on 3 of 5, older term", "3/5 台，旧任期");
    let agreed =
        vec![elected(&[0, 1, 2], 5), committed(1, &[0, 1, 2, 3, 4], 5), (QuorumOn::Entry(2), &[0, 1, 2], false, held)];
    logs(&servers, agreed)
}

/// Figure 8(d), after entry 2 was wrongly counted as committed.
pub fn eight_broken() -> Logs {
    let follower = Server { epoch: 5, entries: &[(1, 1), (2, 1)], decided: 2, ..SERVER };
    let servers = [
        Server { epoch: 4, place: ServerRole::Down, entries: &[(1, 1), (2, 1), (4, 1)], ..follower },
        follower,
        follower,
        Server { entries: &[(1, 1), (3, 1)], decided: 1, new: &[2], ..follower },
        Server { place: ServerRole::Leads, entries: &[(1, 1), (3, 1)], decided: 1, ..follower },
    ];
    let agreed = vec![elected(&[1, 2, 3, 4], 5), committed(1, &[0, 1, 2, 3, 4], 5)];
    Logs { broken: Some(2), ..logs(&servers, agreed) }
}

/// Figure 7: a leader and six followers with divergent logs.
pub fn seven() -> Logs {
    let server = Server { epoch: 8, ..SERVER };
    let servers = [
        Server { place: ServerRole::Leads, entries: &[(1, 3), (4, 2), (5, 2), (6, 3)], decided: 9, ..server },
        Server { entries: &[(1, 3), (4, 2), (5, 2), (6, 2)], decided: 7, ..server },
        Server { entries: &[(1, 3), (4, 1)], decided: 3, ..server },
        Server { entries: &[(1, 3), (4, 2), (5, 2), (6, 4)], decided: 9, ..server },
        Server { entries: &[(1, 3), (4, 2), (5, 2), (6, 3), (7, 2)], decided: 9, ..server },
        Server { entries: &[(1, 3), (4, 4)], decided: 5, replaced_from: 6, ..server },
        Server { entries: &[(1, 3), (2, 3), (3, 5)], decided: 3, replaced_from: 4, ..server },
    ];
    logs(&servers, vec![elected(&[0, 1, 2, 5, 6], 7), committed(9, &[0, 1, 3, 4], 7)])
}

/// Slots with values and a hole.
pub fn slots() -> Logs {
    let acceptor = Server { epoch: 2, entries: &[(1, 1), (0, 1), (1, 1)], decided: 1, chosen: &[3], ..SERVER };
    let servers = [
        Server { place: ServerRole::Leads, ..acceptor },
        acceptor,
        Server { epoch: 1, entries: &[(1, 1)], ..acceptor },
    ];
    let promised = (QuorumOn::Epoch, &[0, 1][..], true, Text::new("promised by 2 of 3", "2/3 台已承诺"));
    let chosen = (QuorumOn::Entry(1), &[0, 1, 2][..], true, Text::new("chosen: on 3 of 3", "已选定：3/3 台"));
    let mut logs = Logs { epochs: Text::new("round", "轮次"), ..logs(&servers, vec![promised, chosen]) };
    for entry in logs.servers.iter_mut().flat_map(|server| server.entries.iter_mut().flatten()) {
        entry.value = Some("x=1".to_owned());
    }
    logs
}

/// Two candidates with two votes each.
pub fn split() -> Logs {
    let server = Server { epoch: 2, entries: &[(1, 2)], decided: 2, ..SERVER };
    let candidate = Server { place: ServerRole::Asks, ..server };
    let servers = [candidate, server, candidate, Server { entries: &[(1, 1)], decided: 1, ..server }];
    let votes = |by: &'static [u8], who: &str| (QuorumOn::Epoch, by, false, say!("2 of 4 for {who}", "{who}：2/4 票"));
    logs(&servers, vec![votes(&[0, 1], "s1"), votes(&[2, 3], "s3"), committed(2, &[0, 1, 2], 4)])
}

/// Ten thousand entries on five servers.
pub fn long() -> Logs {
    const ALL: &[(u32, u32)] = &[(1, 312), (2, 1), (4, 2587), (7, 4), (9, 4096), (11, 2995), (12, 5)];
    let server = Server { epoch: 12, entries: ALL, decided: 9_997, ..SERVER };
    let servers = [
        Server { place: ServerRole::Leads, decided: 9_998, has_lease: true, ..server },
        Server { on_disk: 9_999, new: &[10_000], ..server },
        Server { entries: &[(1, 312), (2, 1), (4, 2587), (7, 4), (9, 4096), (11, 2995), (12, 3)], ..server },
        Server { entries: &[(9, 1214)], decided: 6_200, snapshot: 5_000, ..server },
        Server { entries: &[(11, 1808)], decided: 9_995, snapshot: 8_190, replaced_from: 9_996, ..server },
    ];
    logs(&servers, vec![elected(&[0, 1, 2], 5), committed(9_998, &[0, 1, 2], 5)])
}

/// One server leaves, one joins.
pub fn changed() -> Logs {
    let server = Server { epoch: 3, entries: &[(1, 3), (3, 3)], ..SERVER };
    let servers = [
        Server { place: ServerRole::Leads, decided: 5, has_lease: true, ..server },
        Server { decided: 4, on_disk: 5, new: &[6], ..server },
        Server { place: ServerRole::Left, entries: &[(1, 3), (3, 1)], decided: 3, ..server },
        Server { place: ServerRole::Learns, entries: &[(1, 2)], decided: 2, new: &[2], ..server },
    ];
    logs(&servers, vec![elected(&[0, 1], 3), committed(5, &[0, 1], 3)])
}

/// All of them, by name.
pub fn all() -> Vec<(&'static str, Logs)> {
    vec![
        ("eight", eight()),
        ("eight-broken", eight_broken()),
        ("seven", seven()),
        ("slots", slots()),
        ("split", split()),
        ("long", long()),
        ("changed", changed()),
    ]
}

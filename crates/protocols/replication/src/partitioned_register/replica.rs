//! A server's durable and in-memory replica state, shared by all strategies.

use super::message::Request;
use crate::components::causality::Siblings;
use crate::components::register::calls::listed;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// A version's sort key, compared field by field.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Tag {
    /// The leader's epoch in `strategy=lease`; otherwise 0.
    pub epoch: u32,
    /// A counter, or for last write wins, the writer's wall clock in microseconds.
    pub number: i64,
    /// Breaks ties between servers that pick the same number.
    pub writer: Option<NodeId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Version {
    pub tag: Tag,
    pub value: u32,
    /// The latest value that the writer had seen. Only the lost-write check reads this.
    pub replaces: Option<u32>,
}

impl Version {
    /// The successor of the latest version that the writer knows.
    pub fn after(known: Option<Version>, value: u32, epoch: u32, writer: Option<NodeId>) -> Version {
        let number = known.map_or(0, |known| known.tag.number) + 1;
        Version { tag: Tag { epoch, number, writer }, value, replaces: known.map(|known| known.value) }
    }
}

pub fn tag(version: Option<Version>) -> Option<Tag> {
    version.map(|version| version.tag)
}

/// The version with the greater tag, or the first on a tie.
pub fn newer(one: Option<Version>, other: Option<Version>) -> Option<Version> {
    if tag(other) > tag(one) { other } else { one }
}

/// The values that a read of this version returns.
pub fn values(version: Option<Version>) -> Vec<u32> {
    version.iter().map(|version| version.value).collect()
}

/// A replica's data. `strategy=versions` uses only `siblings`, and the other strategies only `version`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Content {
    pub version: Option<Version>,
    pub siblings: Siblings<u32>,
}

impl Content {
    pub fn of(version: Option<Version>) -> Content {
        Content { version, siblings: Siblings::default() }
    }

    /// Commutative and idempotent, so replicas that merge the same updates converge.
    pub fn merge(&mut self, other: &Content) {
        self.version = newer(self.version, other.version);
        self.siblings.merge(&other.siblings);
    }

    /// Whether merging the other would change this one.
    pub fn lacks(&self, other: &Content) -> bool {
        tag(other.version) > tag(self.version) || !self.siblings.context().includes(other.siblings.context())
    }

    /// The values that a local read returns.
    pub fn values(&self) -> Vec<u32> {
        values(self.version).into_iter().chain(self.siblings.values().copied()).collect()
    }
}

#[derive(Clone, Debug, Serialize, Named)]
#[about]
pub enum Record {
    /// A value and its version, written to the local replica.
    #[word("copy" = "data", "数据", "写入本地副本的值和版本。")]
    Copy { content: Content, made_for: Option<Request> },
    /// The server's current epoch. Earlier epochs are rejected.
    #[word("epoch", "任期", "服务器的当前任期，更早任期的请求都会被拒绝。")]
    Epoch(u32),
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    pub content: Content,
    /// Each client's last write that this server assigned a version to, for deduplication after a restart.
    written: SortedMap<NodeId, u32>,
    pub epoch: u32,
}

impl Durable for Disk {
    type Record = Record;

    fn apply(&mut self, record: &Record) {
        match record {
            Record::Copy { content, made_for } => {
                self.content.merge(content);
                if let Some(request) = made_for {
                    self.written.insert(request.client, request.number);
                }
            }
            Record::Epoch(epoch) => self.epoch = *epoch,
        }
    }
}

impl Disk {
    /// The status of a server that has no special role.
    pub fn status(&self) -> NodeStatus {
        let values = listed(&self.content.values());
        NodeStatus { word: say!("Has {values}", "值为 {}", values.zh), kind: StatusKind::Idle }
    }
}

/// The in-memory replica. It may be ahead of the disk, so it is sent to others only after an fsync.
#[derive(Clone, Debug, Serialize)]
pub struct Replica {
    pub latest: Content,
    last_requests: SortedMap<NodeId, u32>,
}

impl Replica {
    pub fn recovered(disk: &Disk) -> Replica {
        Replica { latest: disk.content.clone(), last_requests: disk.written.clone() }
    }

    /// Records the request and returns whether it is new. A duplicated write would otherwise resurrect an old value.
    pub fn takes(&mut self, request: Request) -> bool {
        let is_new = self.last_requests.get(&request.client).is_none_or(|last| *last < request.number);
        if is_new {
            self.last_requests.insert(request.client, request.number);
        }
        is_new
    }

    /// Persists a client's write before any message about it is sent, so that a server never reuses a tag.
    pub fn write<R: Role<Durable = Disk>>(&mut self, content: Content, request: Request, turn: &mut Turn<R>) {
        self.latest.merge(&content);
        turn.write(Record::Copy { content, made_for: Some(request) });
        turn.fsync();
    }

    /// Merges another server's data. Messages sent after this wait for the fsync.
    pub fn keep<R: Role<Durable = Disk>>(&mut self, content: &Content, turn: &mut Turn<R>) {
        if self.note(content, turn) {
            turn.fsync();
        }
    }

    /// Like [`Self::keep`], without the fsync. Returns whether one is needed.
    pub fn note<R: Role<Durable = Disk>>(&mut self, content: &Content, turn: &mut Turn<R>) -> bool {
        self.latest.merge(content);
        let is_new = turn.disk().content.lacks(content);
        if is_new {
            turn.write(Record::Copy { content: content.clone(), made_for: None });
        }
        is_new
    }
}

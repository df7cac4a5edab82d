//! What a server keeps of the value, in every way: on its disk, and in memory what is on its way there.

use super::message::Request;
use faultline_components::causality::Siblings;
use faultline_components::register::calls::listed;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// Orders versions, field by field.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Tag {
    /// The leader's, where leaders change; otherwise 0.
    pub epoch: u32,
    /// A counter; where the last write wins, the writer's wall clock in microseconds.
    pub number: i64,
    /// The server that made the tag: two may pick the same number.
    pub writer: Option<NodeId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Version {
    pub tag: Tag,
    pub value: u32,
    /// The newest value that its writer knew. No server reads this: lost writes are judged by it.
    pub replaces: Option<u32>,
}

impl Version {
    /// The version that follows the newest one that the writer knows.
    pub fn after(known: Option<Version>, value: u32, epoch: u32, writer: Option<NodeId>) -> Version {
        let number = known.map_or(0, |known| known.tag.number) + 1;
        Version { tag: Tag { epoch, number, writer }, value, replaces: known.map(|known| known.value) }
    }
}

pub fn tag(version: Option<Version>) -> Option<Tag> {
    version.map(|version| version.tag)
}

/// The one with the greater tag; of two equal ones the first.
pub fn newer(one: Option<Version>, other: Option<Version>) -> Option<Version> {
    if tag(other) > tag(one) { other } else { one }
}

/// What a read finds in a version.
pub fn values(version: Option<Version>) -> Vec<u32> {
    version.iter().map(|version| version.value).collect()
}

/// One copy of the value. `way=versions` uses only the siblings, all other ways only the version.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Content {
    pub version: Option<Version>,
    pub siblings: Siblings<u32>,
}

impl Content {
    pub fn of(version: Option<Version>) -> Content {
        Content { version, siblings: Siblings::default() }
    }

    /// Copies that have merged the same are equal, whatever the order.
    pub fn merge(&mut self, other: &Content) {
        self.version = newer(self.version, other.version);
        self.siblings.merge(&other.siblings);
    }

    /// Whether merging the other would change this one.
    pub fn lacks(&self, other: &Content) -> bool {
        tag(other.version) > tag(self.version) || !self.siblings.context().includes(other.siblings.context())
    }

    /// What a read finds here.
    pub fn values(&self) -> Vec<u32> {
        values(self.version).into_iter().chain(self.siblings.values().copied()).collect()
    }
}

#[derive(Clone, Debug, Serialize, Named)]
#[about]
pub enum Record {
    /// What the server adds to its copy.
    #[word("copy", "副本", "服务器写进自己副本的内容。")]
    Copy { content: Content, made_for: Option<Request> },
    /// The server follows no earlier epoch than this one.
    #[word("epoch", "任期", "服务器不再接受比这更早的任期。")]
    Epoch(u32),
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    pub content: Content,
    /// Each client's last write that this server has made a version of.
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
    /// The face of a server that has nothing else to show.
    pub fn face(&self) -> Face {
        let values = listed(&self.content.values());
        Face { word: say!("Has {values}", "值为 {}", values.zh), mood: Mood::Idle }
    }
}

/// A server's copy in memory. It may be ahead of the disk, so it is told to others only behind an fsync.
#[derive(Clone, Debug, Serialize)]
pub struct Replica {
    pub latest: Content,
    /// Each client's last request.
    taken: SortedMap<NodeId, u32>,
}

impl Replica {
    pub fn recovered(disk: &Disk) -> Replica {
        Replica { latest: disk.content.clone(), taken: disk.written.clone() }
    }

    /// Whether the request is new. A write that the network has doubled would otherwise bring an old value back.
    pub fn takes(&mut self, request: Request) -> bool {
        let is_new = self.taken.get(&request.client).is_none_or(|last| *last < request.number);
        if is_new {
            self.taken.insert(request.client, request.number);
        }
        is_new
    }

    /// Makes a client's write durable. A server does so before it tells anybody, and thus never makes a tag twice.
    pub fn write<R: Role<Durable = Disk>>(&mut self, content: Content, request: Request, turn: &mut Turn<R>) {
        self.latest.merge(&content);
        turn.write(Record::Copy { content, made_for: Some(request) });
        turn.fsync();
    }

    /// Merges what another server has. What is sent after this leaves once the disk has it.
    pub fn keep<R: Role<Durable = Disk>>(&mut self, content: &Content, turn: &mut Turn<R>) {
        if self.note(content, turn) {
            turn.fsync();
        }
    }

    /// The same without the fsync. Says whether one is needed.
    pub fn note<R: Role<Durable = Disk>>(&mut self, content: &Content, turn: &mut Turn<R>) -> bool {
        self.latest.merge(content);
        let is_news = turn.disk().content.lacks(content);
        if is_news {
            turn.write(Record::Copy { content: content.clone(), made_for: None });
        }
        is_news
    }
}

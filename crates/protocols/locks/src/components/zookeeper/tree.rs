//! The replicated state machine: znodes and sessions.

use super::{CreateMode, Error, Request, Response, SessionId, Stat, Word, Zxid, name, parent};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// A transaction: a request that the leader has validated and made deterministic.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum TreeChange {
    OpenSession {
        timeout: Span,
    },
    /// Also deletes the session's ephemeral znodes.
    CloseSession {
        session: SessionId,
    },
    Create {
        path: Word,
        data: Word,
        owner: Option<SessionId>,
    },
    Delete {
        path: Word,
    },
    SetData {
        path: Word,
        data: Word,
    },
    /// A no-op that orders a sync.
    Nothing,
    /// A no-op that orders a rejected request.
    Refuse(Error),
}

/// A change to a znode, which triggers watches.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ZnodeChange {
    Created(Word),
    Deleted(Word),
    Set(Word),
}

/// The result of applying a transaction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Applied {
    /// The response.
    pub response: Result<Response, Error>,
    pub touches: Vec<ZnodeChange>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
struct Znode {
    data: Word,
    owner: Option<SessionId>,
    created: Zxid,
    modified: Zxid,
    children_changed: Zxid,
    version: u32,
    /// The number of children ever created, which is the next sequence number.
    ever_created: u32,
    children: u32,
}

impl Znode {
    fn new(zxid: Zxid, data: Word, owner: Option<SessionId>) -> Znode {
        let created = zxid;
        let modified = zxid;
        let children_changed = zxid;
        Znode { data, owner, created, modified, children_changed, version: 0, ever_created: 0, children: 0 }
    }

    fn stat(&self) -> Stat {
        let Znode { created, modified, children_changed, version, owner, children, .. } = *self;
        // cversion counts creations and deletions.
        let child_version = self.ever_created * 2 - children;
        Stat { created, modified, children_changed, version, child_version, owner, children }
    }

    fn check_version(&self, version: Option<u32>) -> Result<(), Error> {
        let fits = version.is_none_or(|version| version == self.version);
        fits.then_some(()).ok_or(Error::BadVersion)
    }
}

/// Znodes, sessions and the last applied zxid.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Tree {
    nodes: SortedMap<Word, Znode>,
    /// Open sessions and their timeouts.
    sessions: SortedMap<SessionId, Span>,
    last_session: SessionId,
    last: Zxid,
}

impl Default for Tree {
    fn default() -> Tree {
        let root = Znode::new(Zxid::default(), "".into(), None);
        Tree {
            nodes: [("/".into(), root)].into_iter().collect(),
            sessions: SortedMap::new(),
            last_session: SessionId::default(),
            last: Zxid::default(),
        }
    }
}

impl Tree {
    /// The last applied zxid.
    pub fn last(&self) -> Zxid {
        self.last
    }

    /// The timeout of a session that is open.
    pub fn session(&self, session: SessionId) -> Option<Span> {
        self.sessions.get(&session).copied()
    }

    /// The session that was opened last.
    pub fn last_session(&self) -> SessionId {
        self.last_session
    }

    pub fn sessions(&self) -> impl Iterator<Item = (SessionId, Span)> + '_ {
        self.sessions.iter().map(|(session, timeout)| (*session, *timeout))
    }

    pub fn stat(&self, path: &str) -> Option<Stat> {
        self.nodes.get(path).map(Znode::stat)
    }

    pub fn data(&self, path: &str) -> Option<&Word> {
        self.nodes.get(path).map(|node| &node.data)
    }

    /// The paths of a node's children.
    pub fn children<'a>(&'a self, path: &'a str) -> impl Iterator<Item = &'a Word> + 'a {
        self.nodes.keys().filter(move |child| parent(child) == Some(path))
    }

    /// The path of the sequential node with that number, if it has no children.
    pub fn numbered(&self, number: u32) -> Option<Word> {
        let is_it = |(path, node): &(&Word, &Znode)| node.children == 0 && super::sequence(path) == Some(number);
        self.nodes.iter().find(is_it).map(|(path, _)| path.clone())
    }

    /// Serves a read request.
    pub fn read(&self, request: &Request) -> Result<Response, Error> {
        let node = |path: &Word| self.nodes.get(path).ok_or(Error::NoNode);
        match request {
            Request::Exists { path, .. } => node(path).map(|node| Response::Stat(node.stat())),
            Request::GetData { path, .. } => node(path).map(|node| Response::Data(node.data.clone(), node.stat())),
            Request::GetChildren { path, .. } => {
                node(path)?;
                Ok(Response::Children(self.children(path).map(|child| name(child).into()).collect()))
            }
            _ => Err(Error::BadArguments),
        }
    }

    /// Validates a request against this state and turns it into a transaction.
    pub fn decide(&self, session: SessionId, request: &Request) -> TreeChange {
        if !self.sessions.contains_key(&session) {
            return TreeChange::Refuse(Error::SessionExpired);
        }
        let decided = match request {
            Request::Create { path, data, mode } => self.creation(session, path, data, *mode),
            Request::Delete { path, version } => self.deletion(path, *version),
            Request::SetData { path, data, version } => match self.nodes.get(path) {
                None => Err(Error::NoNode),
                Some(node) => node
                    .check_version(*version)
                    .map(|()| TreeChange::SetData { path: path.clone(), data: data.clone() }),
            },
            Request::Close => Ok(TreeChange::CloseSession { session }),
            Request::Sync { .. } => Ok(TreeChange::Nothing),
            Request::Exists { .. } | Request::GetData { .. } | Request::GetChildren { .. } => Err(Error::BadArguments),
        };
        decided.unwrap_or_else(TreeChange::Refuse)
    }

    fn creation(&self, session: SessionId, path: &Word, data: &Word, mode: CreateMode) -> Result<TreeChange, Error> {
        let above = parent(path).filter(|_| path.starts_with('/')).ok_or(Error::BadArguments)?;
        let above = self.nodes.get(above).ok_or(Error::NoNode)?;
        let path = if mode.sequential { format!("{path}{:010}", above.ever_created).into() } else { path.clone() };
        if name(&path).is_empty() {
            return Err(Error::BadArguments);
        }
        if self.nodes.contains_key(&path) {
            return Err(Error::NodeExists);
        }
        if above.owner.is_some() {
            return Err(Error::NoChildrenForEphemerals);
        }
        Ok(TreeChange::Create { path, data: data.clone(), owner: mode.ephemeral.then_some(session) })
    }

    fn deletion(&self, path: &Word, version: Option<u32>) -> Result<TreeChange, Error> {
        parent(path).ok_or(Error::BadArguments)?;
        let node = self.nodes.get(path).ok_or(Error::NoNode)?;
        node.check_version(version)?;
        if node.children > 0 {
            return Err(Error::NotEmpty);
        }
        Ok(TreeChange::Delete { path: path.clone() })
    }

    /// Applies a transaction.
    pub fn apply(&mut self, zxid: Zxid, change: &TreeChange) -> Applied {
        self.last = zxid;
        let mut touches = Vec::new();
        let response = match change {
            TreeChange::OpenSession { timeout } => {
                self.last_session.0 += 1;
                self.sessions.insert(self.last_session, *timeout);
                Ok(Response::Done)
            }
            TreeChange::CloseSession { session } => {
                self.sessions.remove(session);
                let owned = self.nodes.iter().filter(|(_, node)| node.owner == Some(*session));
                let owned: Vec<Word> = owned.map(|(path, _)| path.clone()).collect();
                for path in owned {
                    self.remove(zxid, &path);
                    touches.push(ZnodeChange::Deleted(path));
                }
                Ok(Response::Done)
            }
            TreeChange::Create { path, data, owner } => {
                if let Some(above) = parent(path).and_then(|above| self.nodes.get_mut(above)) {
                    above.ever_created += 1;
                    above.children += 1;
                    above.children_changed = zxid;
                }
                let node = Znode::new(zxid, data.clone(), *owner);
                let stat = node.stat();
                self.nodes.insert(path.clone(), node);
                touches.push(ZnodeChange::Created(path.clone()));
                Ok(Response::Created(path.clone(), stat))
            }
            TreeChange::Delete { path } => {
                self.remove(zxid, path);
                touches.push(ZnodeChange::Deleted(path.clone()));
                Ok(Response::Done)
            }
            TreeChange::SetData { path, data } => match self.nodes.get_mut(path) {
                None => Err(Error::NoNode),
                Some(node) => {
                    node.data = data.clone();
                    node.version += 1;
                    node.modified = zxid;
                    touches.push(ZnodeChange::Set(path.clone()));
                    Ok(Response::Stat(node.stat()))
                }
            },
            TreeChange::Nothing => Ok(Response::Done),
            TreeChange::Refuse(error) => Err(*error),
        };
        Applied { response, touches }
    }

    fn remove(&mut self, zxid: Zxid, path: &Word) {
        if self.nodes.remove(path).is_none() {
            return;
        }
        if let Some(above) = parent(path).and_then(|above| self.nodes.get_mut(above)) {
            above.children -= 1;
            above.children_changed = zxid;
        }
    }
}

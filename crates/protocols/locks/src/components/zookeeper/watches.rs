//! Server-side one-shot watches.

use super::tree::{Tree, ZnodeChange};
use super::{Error, Event, EventKind, Request, Response, Word, Zxid, parent};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet};

/// The type of a watch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Watched {
    /// A znode's data change or deletion.
    Data,
    /// A znode's creation.
    Absence,
    /// A znode's child change or deletion.
    Children,
}

/// The watch that a read registers, if any.
pub fn left_by(request: &Request, response: &Result<Response, Error>) -> Option<(Watched, Word)> {
    let (watch, path, kind) = match request {
        Request::Exists { path, watch } if response.is_err() => (watch, path, Watched::Absence),
        Request::Exists { path, watch } | Request::GetData { path, watch } => (watch, path, Watched::Data),
        Request::GetChildren { path, watch } => (watch, path, Watched::Children),
        _ => return None,
    };
    let is_left = *watch && (response.is_ok() || kind == Watched::Absence);
    is_left.then(|| (kind, path.clone()))
}

type Watchers = SortedMap<Word, SortedSet<NodeId>>;

/// The watch table. The server treats existence and data watches alike.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Watches {
    nodes: Watchers,
    children: Watchers,
}

impl Watches {
    pub fn add(&mut self, kind: Watched, path: Word, client: NodeId) {
        let watchers = match kind {
            Watched::Data | Watched::Absence => &mut self.nodes,
            Watched::Children => &mut self.children,
        };
        match watchers.get_mut(&path) {
            Some(watching) => drop(watching.insert(client)),
            None => drop(watchers.insert(path, [client].into_iter().collect())),
        }
    }

    /// Removes a client's watches.
    pub fn forget(&mut self, client: NodeId) {
        for watchers in [&mut self.nodes, &mut self.children] {
            for (_, watching) in watchers.iter_mut() {
                watching.remove(&client);
            }
            watchers.retain(|_, watching| !watching.is_empty());
        }
    }

    /// The clients with a data or existence watch on a znode.
    pub fn of_node(&self, path: &str) -> impl Iterator<Item = NodeId> + '_ {
        self.nodes.get(path).into_iter().flatten().copied()
    }

    pub fn clear(&mut self) {
        *self = Watches::default();
    }

    /// Removes the watches that a transaction fires and returns their events in order.
    pub fn fire(&mut self, touch: &ZnodeChange) -> Vec<(NodeId, Event)> {
        let take = |watchers: &mut Watchers, path: &str| watchers.remove(path).unwrap_or_default();
        let (path, kind) = match touch {
            ZnodeChange::Created(path) => (path, EventKind::Created),
            ZnodeChange::Deleted(path) => (path, EventKind::Deleted),
            ZnodeChange::Set(path) => (path, EventKind::DataChanged),
        };
        let mut hear: SortedSet<NodeId> = take(&mut self.nodes, path);
        if kind == EventKind::Deleted {
            // A client with both kinds of watch gets one deletion event.
            hear.extend(take(&mut self.children, path));
        }
        let event = |kind, path: &str| Event { kind, path: path.into() };
        let mut heard: Vec<_> = hear.into_iter().map(|client| (client, event(kind, path))).collect();
        if let Some(above) = parent(path).filter(|_| kind != EventKind::DataChanged) {
            let watching = take(&mut self.children, above);
            heard.extend(watching.into_iter().map(|client| (client, event(EventKind::ChildrenChanged, above))));
        }
        heard
    }

    /// Re-registers a watch after a reconnect, or returns the event if it occurred after `seen`.
    pub fn renew(&mut self, tree: &Tree, kind: Watched, path: &Word, seen: Zxid, client: NodeId) -> Option<Event> {
        let stat = tree.stat(path);
        let happened = match (kind, stat) {
            (Watched::Absence, Some(_)) => Some(EventKind::Created),
            (Watched::Data | Watched::Children, None) => Some(EventKind::Deleted),
            (Watched::Data, Some(stat)) if stat.modified > seen => Some(EventKind::DataChanged),
            (Watched::Children, Some(stat)) if stat.children_changed > seen => Some(EventKind::ChildrenChanged),
            _ => None,
        };
        if happened.is_none() {
            self.add(kind, path.clone(), client);
        }
        happened.map(|kind| Event { kind, path: path.clone() })
    }
}

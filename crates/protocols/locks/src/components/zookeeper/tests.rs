//! Unit tests of the tree, watches and sessions. `ensemble` has simulations; `tests/conformance` compares with a real
//! server.

mod ensemble;

use super::sessions::Sessions;
use super::tree::{Tree, TreeChange, ZnodeChange};
use super::watches::{Watched, Watches};
use super::*;
use faultline_protocol::prelude::*;

fn word(text: &str) -> Word {
    Word::from(text)
}

const NODE: CreateMode = CreateMode { ephemeral: false, sequential: false };
const EPHEMERAL: CreateMode = CreateMode { ephemeral: true, sequential: false };
const SEQUENTIAL: CreateMode = CreateMode { ephemeral: false, sequential: true };
const QUEUE: CreateMode = CreateMode { ephemeral: true, sequential: true };

fn create(path: &str, mode: CreateMode) -> Request {
    Request::Create { path: word(path), data: word(""), mode }
}

fn delete(path: &str) -> Request {
    Request::Delete { path: word(path), version: None }
}

fn exists(path: &str, watch: bool) -> Request {
    Request::Exists { path: word(path), watch }
}

/// The path that was created, if it was.
fn created(response: &Result<Response, Error>) -> Option<&str> {
    match response {
        Ok(Response::Created(path, _)) => Some(path),
        _ => None,
    }
}

/// A tree, and the transactions that change it.
#[derive(Default)]
struct Alone {
    tree: Tree,
    touches: Vec<ZnodeChange>,
}

impl Alone {
    fn change(&mut self, change: &TreeChange) -> Result<Response, Error> {
        let applied = self.tree.apply(self.tree.last().next(), change);
        self.touches = applied.touches;
        applied.response
    }

    fn open(&mut self) -> SessionId {
        let opened = self.change(&TreeChange::OpenSession { timeout: Span::seconds(30) });
        opened.map(|_| self.tree.last_session()).expect("a session always opens")
    }

    fn send_request(&mut self, session: SessionId, request: &Request) -> Result<Response, Error> {
        if request.is_read() { self.tree.read(request) } else { self.change(&self.tree.decide(session, request)) }
    }
}

#[test]
fn sequence_numbers_are_never_reused() {
    let mut alone = Alone::default();
    let session = alone.open();
    alone.send_request(session, &create("/lock", NODE)).expect("a node");
    let names = [0, 1].map(|_| alone.send_request(session, &create("/lock/a-", QUEUE)));
    let names = names.each_ref().map(created);
    assert_eq!(names, [Some("/lock/a-0000000000"), Some("/lock/a-0000000001")]);
    alone.send_request(session, &delete("/lock/a-0000000001")).expect("a deletion");
    alone.send_request(session, &create("/lock/plain", NODE)).expect("a node");
    let next = alone.send_request(session, &create("/lock/a-", SEQUENTIAL));
    assert_eq!(created(&next), Some("/lock/a-0000000003"), "every child that ever was counts");
}

#[test]
fn invalid_requests_return_the_matching_error() {
    let mut alone = Alone::default();
    let session = alone.open();
    let mut ask = |request: &Request| alone.send_request(session, request);
    assert_eq!(created(&ask(&create("/a", EPHEMERAL))), Some("/a"));
    for (request, error) in [
        (create("/a", NODE), Error::NodeExists),
        (create("/b/c", NODE), Error::NoNode),
        (create("/a/b", NODE), Error::NoChildrenForEphemerals),
        (create("nowhere", NODE), Error::BadArguments),
        (delete("/"), Error::BadArguments),
        (delete("/b"), Error::NoNode),
        (Request::Delete { path: word("/a"), version: Some(1) }, Error::BadVersion),
        (Request::SetData { path: word("/a"), data: word("x"), version: Some(7) }, Error::BadVersion),
        (exists("/b", true), Error::NoNode),
    ] {
        assert_eq!(ask(&request), Err(error), "{request:?}");
    }
    assert_eq!(created(&ask(&create("/p", NODE))), Some("/p"));
    assert_eq!(created(&ask(&create("/p/q", NODE))), Some("/p/q"));
    assert_eq!(ask(&delete("/p")), Err(Error::NotEmpty));
}

#[test]
fn closed_session_loses_its_ephemeral_znodes_and_rejects_requests() {
    let mut alone = Alone::default();
    let first = alone.open();
    let second = alone.open();
    alone.send_request(first, &create("/kept", NODE)).expect("a node");
    alone.send_request(first, &create("/mine", EPHEMERAL)).expect("a node");
    alone.send_request(second, &create("/theirs", EPHEMERAL)).expect("a node");
    alone.send_request(first, &Request::Close).expect("an end");
    assert_eq!(alone.touches, [ZnodeChange::Deleted(word("/mine"))]);
    let left: Vec<&str> = alone.tree.children("/").map(|path| &**path).collect();
    assert_eq!(left, ["/kept", "/theirs"]);
    assert_eq!(alone.send_request(first, &create("/more", NODE)), Err(Error::SessionExpired));
}

#[test]
fn watches_fire_once_and_deletion_events_are_deduplicated() {
    let mut watches = Watches::default();
    let a = NodeId(1);
    let b = NodeId(2);
    watches.add(Watched::Data, word("/p/q"), a);
    watches.add(Watched::Children, word("/p/q"), a);
    watches.add(Watched::Children, word("/p"), b);
    let event = |kind, path| Event { kind, path: word(path) };
    let gone = ZnodeChange::Deleted(word("/p/q"));
    let first = watches.fire(&gone);
    let expected = [(a, event(EventKind::Deleted, "/p/q")), (b, event(EventKind::ChildrenChanged, "/p"))];
    assert_eq!(first, expected);
    assert_eq!(watches.fire(&gone), []);
}

#[test]
fn reregistered_watch_fires_for_a_missed_event() {
    let mut alone = Alone::default();
    let session = alone.open();
    alone.send_request(session, &create("/a", NODE)).expect("a node");
    let seen = alone.tree.last();
    let client = NodeId(1);
    let mut watches = Watches::default();
    assert_eq!(watches.renew(&alone.tree, Watched::Data, &word("/a"), seen, client), None);
    assert_eq!(watches.fire(&ZnodeChange::Set(word("/a"))).len(), 1, "it stands again");
    alone.send_request(session, &delete("/a")).expect("a deletion");
    let missed = watches.renew(&alone.tree, Watched::Data, &word("/a"), seen, client);
    assert_eq!(missed.map(|event| event.kind), Some(EventKind::Deleted));
}

#[test]
fn session_expiry_rounds_up_to_a_tick() {
    let mut sessions = Sessions::default();
    let at = |millis: u64| LocalTime::from_micros(millis * 1_000);
    sessions.touch(SessionId(1), Span::seconds(4), TICK, at(1_500));
    assert_eq!(sessions.next(), Some(at(6_000)));
    assert_eq!(sessions.expired(at(5_999)), []);
    assert_eq!(sessions.expired(at(6_000)), [SessionId(1)]);
    sessions.touch(SessionId(2), Span::seconds(4), TICK, at(2_000));
    assert_eq!(sessions.next(), Some(at(8_000)), "on a tick exactly, the next one");
    assert!(!sessions.is_connected_elsewhere(SessionId(2), NodeId(0)), "who has just begun to lead does not know yet");
    sessions.move_to(SessionId(2), NodeId(1));
    assert!(sessions.is_connected_elsewhere(SessionId(2), NodeId(0)));
    sessions.touch(SessionId(2), Span::seconds(4), TICK, at(3_000));
    assert!(!sessions.is_connected_elsewhere(SessionId(2), NodeId(1)));
}

#[test]
fn a_request_error_converts_into_a_boxed_error() {
    let error: Box<dyn std::error::Error + Send + Sync> = Error::NoNode.into();
    assert_eq!(error.to_string(), "the znode does not exist");
}

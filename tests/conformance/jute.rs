//! A minimal ZooKeeper client: one session per socket, one request at a time.
//!
//! Source: `zookeeper.jute` and `ClientCnxn` of ZooKeeper 3.8.

use super::process::Server;
use faultline_components::Word;
use faultline_locks::components::zookeeper::{Event, EventKind, Request, Response, SessionId, Stat, Zxid};
use std::io::{self, Read, Write};
use std::net::TcpStream;
use std::thread::sleep;
use std::time::{Duration, Instant};

/// The largest expected response, in bytes.
const RESPONSE_BYTES_MAX: usize = 1 << 20;
/// The timeout for server startup and for each response.
const TIMEOUT: Duration = Duration::from_secs(60);
/// The timeout for one session handshake.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(2);
/// The `xid` of a watch notification.
const EVENT: i32 = -1;

/// A session with a real server.
pub struct Session {
    stream: TcpStream,
    xid: i32,
    pub id: i64,
    pub timeout_millis: i32,
}

/// The watch events that preceded a reply, and the reply or its error code.
pub struct Exchange {
    pub events: Vec<Event>,
    pub reply: Result<Response, i32>,
}

impl Session {
    /// Opens a session, with retries: a starting server accepts connections before it serves, and closes or ignores
    /// them.
    pub fn open(server: &Server, timeout_millis: i32) -> Session {
        let since = Instant::now();
        loop {
            let mut stream = server.connect();
            stream.set_read_timeout(Some(HANDSHAKE_TIMEOUT)).expect("a socket");
            let mut frame = Frame::default();
            frame.int(0).long(0).int(timeout_millis).long(0).bytes(&[0; 16]).flag(false);
            match send(&mut stream, &frame).and_then(|()| receive(&mut stream)) {
                Ok(mut response) => {
                    let _version = response.int();
                    let timeout_millis = response.int();
                    let id = response.long();
                    stream.set_read_timeout(Some(TIMEOUT)).expect("a socket");
                    return Session { stream, xid: 0, id, timeout_millis };
                }
                Err(error) => assert!(since.elapsed() < TIMEOUT, "no session: {error}"),
            }
            sleep(Duration::from_millis(50));
        }
    }

    pub fn send_request(&mut self, request: &Request) -> Exchange {
        self.xid += 1;
        let mut frame = Frame::default();
        frame.int(self.xid).int(operation(request));
        match request {
            Request::Create { path, data, mode } => {
                let flags = i32::from(mode.ephemeral) + 2 * i32::from(mode.sequential);
                // `create2` also returns the stat. The ACL is `world:anyone` with all permissions.
                frame.text(path).bytes(data.as_bytes()).int(1).int(31).text("world").text("anyone").int(flags);
            }
            Request::Delete { path, version } => drop(frame.text(path).int(guard(*version))),
            Request::SetData { path, data, version } => {
                frame.text(path).bytes(data.as_bytes()).int(guard(*version));
            }
            Request::Exists { path, watch }
            | Request::GetData { path, watch }
            | Request::GetChildren { path, watch } => drop(frame.text(path).flag(*watch)),
            Request::Sync { path } => drop(frame.text(path)),
            Request::Close => {}
        }
        let mut events = Vec::new();
        send(&mut self.stream, &frame).expect("the server reads");
        loop {
            let mut response = receive(&mut self.stream).expect("the server answers");
            let xid = response.int();
            let _zxid = response.long();
            let error = response.int();
            if xid == EVENT {
                events.push(response.event());
                continue;
            }
            assert_eq!(xid, self.xid, "requests are answered in order");
            let reply = if error == 0 { Ok(response.response(request)) } else { Err(error) };
            return Exchange { events, reply };
        }
    }

    /// Drains pending watch events, using a ping as a barrier.
    pub fn events(&mut self) -> Vec<Event> {
        let mut frame = Frame::default();
        frame.int(-2).int(11);
        let mut events = Vec::new();
        send(&mut self.stream, &frame).expect("the server reads");
        loop {
            let mut response = receive(&mut self.stream).expect("the server answers");
            let xid = response.int();
            let _zxid = response.long();
            let _error = response.int();
            match xid {
                EVENT => events.push(response.event()),
                _ => return events,
            }
        }
    }
}

fn guard(version: Option<u32>) -> i32 {
    version.map_or(-1, |version| version as i32)
}

fn operation(request: &Request) -> i32 {
    match request {
        Request::Create { .. } => 15,
        Request::Delete { .. } => 2,
        Request::Exists { .. } => 3,
        Request::GetData { .. } => 4,
        Request::SetData { .. } => 5,
        Request::GetChildren { .. } => 8,
        Request::Sync { .. } => 9,
        Request::Close => -11,
    }
}

fn send(stream: &mut TcpStream, frame: &Frame) -> io::Result<()> {
    let mut bytes = (frame.0.len() as i32).to_be_bytes().to_vec();
    bytes.extend(&frame.0);
    stream.write_all(&bytes)
}

fn receive(stream: &mut TcpStream) -> io::Result<Received> {
    let mut length = [0; 4];
    stream.read_exact(&mut length)?;
    let length = u32::from_be_bytes(length) as usize;
    assert!(length <= RESPONSE_BYTES_MAX, "an answer of {length} bytes");
    let mut bytes = vec![0; length];
    stream.read_exact(&mut bytes)?;
    Ok(Received { bytes, at: 0 })
}

/// An outgoing frame, in network byte order.
#[derive(Default)]
struct Frame(Vec<u8>);

impl Frame {
    fn int(&mut self, number: i32) -> &mut Frame {
        self.0.extend(number.to_be_bytes());
        self
    }

    fn long(&mut self, number: i64) -> &mut Frame {
        self.0.extend(number.to_be_bytes());
        self
    }

    fn flag(&mut self, flag: bool) -> &mut Frame {
        self.0.push(u8::from(flag));
        self
    }

    fn bytes(&mut self, bytes: &[u8]) -> &mut Frame {
        self.int(bytes.len() as i32);
        self.0.extend(bytes);
        self
    }

    fn text(&mut self, text: &str) -> &mut Frame {
        self.bytes(text.as_bytes())
    }
}

/// An incoming frame with a read cursor.
struct Received {
    bytes: Vec<u8>,
    at: usize,
}

impl Received {
    fn take(&mut self, count: usize) -> &[u8] {
        self.at += count;
        &self.bytes[self.at - count..self.at]
    }

    fn int(&mut self) -> i32 {
        i32::from_be_bytes(self.take(4).try_into().expect("four bytes"))
    }

    fn long(&mut self) -> i64 {
        i64::from_be_bytes(self.take(8).try_into().expect("eight bytes"))
    }

    fn text(&mut self) -> Word {
        // Null data has length -1.
        let length = self.int().max(0) as usize;
        String::from_utf8(self.take(length).to_vec()).expect("text").into()
    }

    fn event(&mut self) -> Event {
        let kind = self.int();
        let _state = self.int();
        let path = self.text();
        let kind = match kind {
            1 => EventKind::Created,
            2 => EventKind::Deleted,
            3 => EventKind::DataChanged,
            4 => EventKind::ChildrenChanged,
            other => panic!("an event of type {other}"),
        };
        Event { kind, path }
    }

    fn zxid(&mut self) -> Zxid {
        let zxid = self.long();
        Zxid { epoch: (zxid >> 32) as u32, counter: zxid as u32 }
    }

    /// A znode's stat. The low 32 bits of the owner are enough to distinguish the sessions of one test.
    fn stat(&mut self) -> Stat {
        let created = self.zxid();
        let modified = self.zxid();
        let _created_at = self.long();
        let _modified_at = self.long();
        let version = self.int() as u32;
        let child_version = self.int() as u32;
        let _access_version = self.int();
        let owner = self.long();
        let _length = self.int();
        let children = self.int() as u32;
        let children_changed = self.zxid();
        let owner = (owner != 0).then_some(SessionId(owner as u32));
        Stat { created, modified, children_changed, version, child_version, owner, children }
    }

    fn response(&mut self, request: &Request) -> Response {
        match request {
            Request::Create { .. } => {
                let path = self.text();
                Response::Created(path, self.stat())
            }
            Request::Delete { .. } | Request::Sync { .. } | Request::Close => Response::Done,
            Request::SetData { .. } | Request::Exists { .. } => Response::Stat(self.stat()),
            Request::GetData { .. } => {
                let data = self.text();
                Response::Data(data, self.stat())
            }
            Request::GetChildren { .. } => {
                let count = self.int();
                Response::Children((0..count).map(|_| self.text()).collect())
            }
        }
    }
}

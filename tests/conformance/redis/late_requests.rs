//! A command whose client has given up on its connection, behind a delaying proxy.

use super::resp::{Connection, Response};
use super::start;
use crate::conformance::process::{Folder, installed};
use crate::conformance::program::failure;
use crate::conformance::proxy::Proxy;
use std::net::{Shutdown, TcpStream};

const PROGRAM: &str = r#"
class Client(Node):
    deleted = None
    def main(self):
        try:
            redis.set("k", "late")
        except Timeout:
            self.deleted = redis.delete("k")
client, redis = Client(), Redis()
@eventually
def conforms():
    return client.deleted == False and redis.data.get("k") == "late"
"#;

#[test]
fn a_command_lands_after_its_undo_on_another_connection() {
    let Some(program) = installed("redis-server") else { return };
    let folder = Folder::new();
    let server = start(&program, &folder, &["--appendonly", "no"]);
    let socket = server.connect();
    let proxy = Proxy::start(socket.try_clone().expect("a socket"), socket, |it| it.shutdown(Shutdown::Write));

    let mut first = Connection::new(TcpStream::connect(proxy.address).expect("the proxy listens"));
    proxy.hold(|| first.send(&["SET", "k", "late"].map(String::from)));
    drop(first);

    let mut second = Connection::new(server.connect());
    assert_eq!(second.call_raw(&["DEL", "k"]), Response::Integer(0));
    proxy.release();
    assert_eq!(second.call_raw(&["GET", "k"]), Response::Text("late".into()));

    assert_eq!(failure(PROGRAM, &["delay=client:set:redis+2s".to_owned()]), None);
}

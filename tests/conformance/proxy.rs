//! A proxy on loopback for one connection. It can hold a request until its client has given up.

use std::io::{self, Read, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{Receiver, Sender, channel};
use std::thread::{self, JoinHandle};
use std::time::Duration;

const WAIT_MAX: Duration = Duration::from_secs(60);

pub struct Proxy {
    pub address: SocketAddr,
    is_holding: Arc<AtomicBool>,
    held: Receiver<()>,
    release: Sender<()>,
    thread: JoinHandle<()>,
}

impl Proxy {
    /// `reader` and `writer` are one connection to the server, and `close` ends its sending side.
    pub fn start<S: Read + Write + Send + 'static>(
        mut reader: S,
        mut writer: S,
        close: fn(&S) -> io::Result<()>,
    ) -> Proxy {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("a free port");
        let address = listener.local_addr().expect("an address");
        let is_holding = Arc::new(AtomicBool::new(false));
        let (has_held, held) = channel();
        let (release, released) = channel();

        let holds = is_holding.clone();
        let thread = thread::spawn(move || {
            let (mut client, _) = listener.accept().expect("a client");
            drop(listener);

            // The server's last response has no reader, and its end means that it has handled everything.
            let mut responses = client.try_clone().expect("a socket");
            let downstream = thread::spawn(move || {
                let _ = io::copy(&mut reader, &mut responses);
                let _ = io::copy(&mut reader, &mut io::sink());
            });

            let mut buffer = [0; 4096];
            while let Ok(length @ 1..) = client.read(&mut buffer) {
                if holds.swap(false, Ordering::SeqCst) {
                    has_held.send(()).expect("the test waits");
                    released.recv().expect("the test releases the request");
                }
                writer.write_all(&buffer[..length]).expect("the server listens");
            }

            let _ = close(&writer);
            downstream.join().expect("no panic");
        });
        Proxy { address, is_holding, held, release, thread }
    }

    /// Holds the request that `send` sends.
    pub fn hold(&self, send: impl FnOnce()) {
        self.is_holding.store(true, Ordering::SeqCst);
        send();
        self.held.recv_timeout(WAIT_MAX).expect("a request");
    }

    /// Delivers that request, and waits until the server has closed the connection. The client must have closed it.
    pub fn release(self) {
        self.release.send(()).expect("the proxy is running");
        self.thread.join().expect("no panic");
    }
}

//! The load balancer: routes each request by cookie, IP hash or round robin.

use super::message::{Action, HttpRequest, HttpResponse, Message, Page, SetCookie};
use super::settings::{SERVER_NAMES, Settings};
use faultline_components::balancing::{Balancer as _, Fleet, Picker, Provider, Request};
use faultline_protocol::prelude::*;
use faultline_sim::role::Turn as RoleTurn;
use faultline_sim::sorted::SortedMap;
use std::net::Ipv4Addr;

type Turn<'a> = RoleTurn<'a, Balancer>;

/// A request in flight to a server.
#[derive(Clone, Serialize)]
struct InFlight {
    browser: NodeId,
    request: HttpRequest,
    server: u8,
}

/// The load balancer.
#[derive(Clone, Serialize)]
pub struct Balancer {
    #[serde(skip)]
    settings: Settings,
    /// The configured servers in the order in which they joined, indexed like `fleet`.
    members: Vec<u8>,
    fleet: Fleet,
    picker: Picker,
    awaited: SortedMap<u32, InFlight>,
    /// The number of requests sent to each server.
    sent: SortedMap<u8, u32>,
}

impl Balancer {
    /// Whether the server is in the pool.
    pub fn is_available(&self, server: u8) -> bool {
        self.fleet_index(server).is_some_and(|index| self.fleet.is_available(index))
    }

    /// The number of requests sent to the server, and the number still in flight.
    pub fn load(&self, server: u8) -> (u32, u32) {
        let in_flight = self.awaited.values().filter(|awaited| awaited.server == server).count();
        (self.sent.get(&server).copied().unwrap_or(0), in_flight as u32)
    }

    fn fleet_index(&self, server: u8) -> Option<u16> {
        self.members.iter().position(|member| *member == server).map(|index| index as u16)
    }

    /// Picks the server that the cookie names if it is available, and otherwise uses the algorithm.
    fn pick(&mut self, http_request: &HttpRequest, turn: &Turn) -> Option<u8> {
        let route = self.settings.route(http_request.cookie.as_ref());
        if let Some(server) = route.filter(|server| self.is_available(*server)) {
            return Some(server);
        }
        let address = Ipv4Addr::from(http_request.address).to_string();
        let draw = |ordinal| turn.draw("pick", &[http_request.number.into(), ordinal]);
        let request = Request { key: address.as_bytes(), draw: &draw };
        let index = self.picker.pick(&request, &self.fleet)?;
        self.members.get(usize::from(index)).copied()
    }

    fn dispatch(&mut self, browser: NodeId, request: HttpRequest, turn: &mut Turn) {
        let number = request.number;
        let Some(server) = self.pick(&request, turn) else {
            fail(browser, number, turn);
            return;
        };
        *self.sent.entry(server).or_default() += 1;
        turn.send_connected(self.settings.server(server), Message::Request(request.clone()));
        self.awaited.insert(number, InFlight { browser, request, server });
    }

    /// Adds a server to the pool or removes it. A new server is appended and the rotation restarts, as after an nginx
    /// reload.
    fn set_available(&mut self, server: u8, available: bool) {
        match self.fleet_index(server) {
            Some(index) => self.fleet.set_available(index, available),
            None if available => {
                let availability: Vec<bool> = self.members.iter().map(|member| self.is_available(*member)).collect();
                self.members.push(server);
                *self = Balancer { fleet: fleet(&self.members), picker: self.settings.picker(), ..self.clone() };
                for (index, was) in (0..).zip(availability) {
                    self.fleet.set_available(index, was);
                }
            }
            None => {}
        }
    }
}

fn fail(browser: NodeId, number: u32, turn: &mut Turn) {
    let response = HttpResponse { number, page: Page::Error, cookie: SetCookie::Keep, keeps: false };
    turn.send_connected(browser, Message::Response(response));
}

fn fleet(members: &[u8]) -> Fleet {
    let name = |member: &u8| SERVER_NAMES.get(usize::from(*member)).copied().unwrap_or("?");
    Fleet::of(members.iter().map(|member| Provider::new(name(member), 1)).collect())
}

impl Role for Balancer {
    type Message = Message;
    type Timer = faultline_components::NoTimer;
    type Durable = Diskless;
    type Setup = Settings;

    /// Starts with the configured servers.
    fn start(settings: &Settings, _turn: &mut Turn) -> Self {
        let members: Vec<u8> = (0..settings.servers).collect();
        Balancer {
            settings: *settings,
            fleet: fleet(&members),
            members,
            picker: settings.picker(),
            awaited: SortedMap::new(),
            sent: SortedMap::new(),
        }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn) {
        let server = self.settings.server_index(from);
        match (message, server) {
            (Message::Request(request), None) => self.dispatch(from, request.clone(), turn),
            (Message::Response(response), Some(server)) => {
                let is_from_server = |awaited: &&InFlight| awaited.server == server;
                if let Some(browser) =
                    self.awaited.get(&response.number).filter(is_from_server).map(|awaited| awaited.browser)
                {
                    self.awaited.remove(&response.number);
                    turn.send_connected(browser, Message::Response(response.clone()));
                }
            }
            (Message::Join, Some(server)) => self.set_available(server, true),
            (Message::Leave, Some(server)) => self.set_available(server, false),
            _ => {}
        }
    }

    fn fire(&mut self, timer: &faultline_components::NoTimer, _turn: &mut Turn) {
        match *timer {}
    }

    /// Retries a failed server's reads on another one. Writes are POSTs, which nginx does not retry once they have been
    /// sent.
    fn disconnected(&mut self, peer: NodeId, turn: &mut Turn) {
        let Some(server) = self.settings.server_index(peer) else { return };
        self.set_available(server, false);
        let lost: Vec<u32> =
            self.awaited.iter().filter(|(_, awaited)| awaited.server == server).map(|(number, _)| *number).collect();
        for number in lost {
            match self.awaited.remove(&number) {
                Some(InFlight { browser, request, .. }) if request.action == Action::View => {
                    self.dispatch(browser, request, turn)
                }
                Some(InFlight { browser, .. }) => fail(browser, number, turn),
                None => {}
            }
        }
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        if self.fleet.available().next().is_none() {
            return NodeStatus { word: Text::new("No servers", "无可用节点"), kind: StatusKind::Waiting };
        }
        NodeStatus::new("Up", "正常", if self.awaited.is_empty() { StatusKind::Idle } else { StatusKind::Busy })
    }
}

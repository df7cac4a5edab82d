//! Card fields and message labels shared by the replicated logs.

use super::client::{Client, ClientMessages, Response, Setup};
use super::voters::{count, nodes};
use faultline_protocol::prelude::*;
use faultline_sim::network::NodeSet;

/// A client with more requests is a load generator, and gets no band per request.
const BANDED_REQUESTS_MAX: u32 = 12;

/// Client state that only its card uses.
#[derive(Clone, Copy, Default)]
pub(super) struct Recent {
    /// How many requests it has begun since it started.
    pub requests: u32,
    /// When its latest request began.
    pub called: LocalTime,
    /// The last response, and when it arrived.
    pub value: Option<u32>,
    pub answered: LocalTime,
    /// After a restart, the number of increments that it requested is unknown.
    pub has_restarted: bool,
}

pub(super) struct ClientState {
    pub setup: Setup,
    pub number: u32,
    pub is_waiting: bool,
    pub recent: Recent,
}

/// The clients of a counter after an event; a client that is down has no state.
pub struct Clients(Vec<(NodeId, Option<ClientState>)>);

impl Clients {
    pub fn of<M: ClientMessages>(view: &View) -> Clients {
        Clients(view.all::<Client<M>>().map(|(node, client)| (node, client.map(Client::state))).collect())
    }

    pub fn card(&self, node: NodeId, world: &World) -> Card {
        let client = self.0.iter().find(|(other, _)| *other == node).and_then(|(_, client)| client.as_ref());
        let value = client.and_then(|client| client.recent.value);
        let mut counter = value.map_or(FieldValue::Absent, |value| FieldValue::Text(literal(value)));
        let mut card = Card::new(Icon::Client);
        let has_bands = |setup: Setup| setup.is_on_demand() || setup.wanted <= BANDED_REQUESTS_MAX;
        let waits = client.is_some_and(|client| client.is_waiting && has_bands(client.setup));
        if waits {
            card.band = Some(waiting_band());
        } else if let Some((value, client)) = value.zip(client.filter(|client| !client.is_waiting))
            && let Some((alert, expected)) = self.anomaly(node, client, value, world)
        {
            let values = literal(format_args!("{value} ≠ {expected}"));
            let label = say!("counter {values}", "计数器 {values}");
            card = card.band(Some(Band::new(BandKind::Wrong, label, values.clone()))).alert(Some(alert));
            counter = FieldValue::Wrong(values);
        }
        let requests = client.map(|client| literal(client.recent.requests));
        card.with(COUNTER, counter).optional(Text::new("requests", "请求数"), requests)
    }

    /// The anomaly in a client's latest response, if any, and the expected value.
    fn anomaly(&self, node: NodeId, client: &ClientState, value: u32, world: &World) -> Option<(Text, u32)> {
        let called = world.clock(node).instant_of(client.recent.called);
        let mut least = 0;
        let mut most = Some(0);
        for (other, state) in &self.0 {
            let known = state.as_ref().filter(|state| !state.recent.has_restarted);
            most = most.zip(known).map(|(most, state)| most + if state.setup.reads { 0 } else { state.number });
            if let Some(ClientState { recent, .. }) = state
                && world.clock(*other).instant_of(recent.answered) < called
            {
                least = least.max(recent.value.unwrap_or(0));
            }
        }
        if value < least && client.setup.reads {
            return Some((Text::new("Stale read", "读到旧值"), least));
        }
        most.filter(|most| value > *most).map(|most| (Text::new("Added twice", "重复累加"), most))
    }
}

/// The label of the replicated counter on a card.
pub const COUNTER: Text = Text::new("counter", "计数器");

/// The band of a client whose request is open.
pub fn waiting_band() -> Band {
    Band::new(BandKind::Waiting, Text::new("waiting for a response", "等待响应"), Text::new("waiting", "等待"))
}

/// The label of a client's request.
pub fn request_label(reads: bool) -> MessageLabel {
    MessageLabel::of(if reads { Text::new("read", "读取") } else { Text::new("add 1", "加 1") })
}

/// The label of a response to a client.
pub fn response_label(response: Response, context: &EventContext) -> MessageLabel {
    let not_leader = Text::new("not leader", "非 Leader");
    match response {
        Response::Value { value, .. } => {
            MessageLabel::new(say!("counter = {value}", "计数器 = {value}"), literal(format_args!("= {value}")))
        }
        Response::NotLeader { leader: Some(leader), .. } => {
            let leader = context.display_name(leader);
            MessageLabel::new(say!("redirect to {leader}", "重定向到{}", leader.zh), not_leader)
        }
        Response::NotLeader { leader: None, .. } => MessageLabel::of(not_leader),
    }
}

/// The label of a heartbeat and of its acknowledgement.
pub fn heartbeat_label() -> MessageLabel {
    MessageLabel::routine(Text::new("heartbeat", "心跳"))
}

/// The title of a client: one that only reads is told apart from those that write.
pub fn client_title(reads: bool) -> Text {
    if reads { Text::new("Reader", "读客户端") } else { Text::new("Client", "客户端") }
}

/// Servers by their numbers: "1–3", "1,2,4".
pub fn server_numbers(servers: NodeSet) -> String {
    let numbers: Vec<u8> = nodes(servers).map(|node| node.0).collect();
    match numbers[..] {
        [first, _, .., last] if usize::from(last - first) + 1 == numbers.len() => format!("{first}–{last}"),
        _ => numbers.iter().map(u8::to_string).collect::<Vec<_>>().join(","),
    }
}

/// The text of a configuration entry with these voters.
pub fn configuration_text(voters: NodeSet) -> String {
    format!("cfg{}", count(voters))
}

/// The cell of an entry that a snapshot has replaced.
pub fn snapshot_cell() -> LogCell {
    LogCell { text: "snap".to_owned(), term: 0, is_committed: true }
}

//! # Note
//!
//! **The problem.** A client wants something to be kept, and what it sends may get lost, or the answer.
//!
//! **The idea.** The server answers once it has it on its disk. The client sends again until it hears so.
//!
//! **What can go wrong.** Nothing that another attempt does not mend, as long as the server comes back.

use faultline_components::timing::{FSYNC, LATENCY};
use faultline_protocol::prelude::*;
use faultline_sim::trace;

// What travels and what is waited for. The comment is what the page says of it, in English; the attribute has the word that
// links use, and the Chinese. Each is about its first field.

#[derive(Clone, Debug, Serialize, Named)]
pub enum Message {
    /// The client wants this kept.
    #[request("keep", "保存（keep）", "客户端请求保存这条内容。")]
    Keep { number: u32 },
    /// It is on the server's disk.
    #[word("kept", "已保存（kept）", "这条内容已在服务器落盘。")]
    Kept { number: u32 },
}

/// The client has waited long enough for an answer.
#[derive(Clone, Debug, Serialize, Named)]
#[word("again", "重发", "客户端等答复超时，再发一次。")]
pub struct Again(u32);

/// What the server was asked to keep.
#[derive(Clone, Debug, Serialize, Named)]
#[word("written", "已写入（written）", "服务器要保存的内容。")]
pub struct Written {
    number: u32,
}

// What may be set: the page makes a form of it.

settings! {
    pub struct Settings {
        patience: Span = time("patience", Span::millis(1)..=Span::seconds(3_600), Span::seconds(1))
            .named("Patience", "等待时长")
            .help("How long the client waits before it sends again.", "客户端等多久没有答复就重发。"),
        latency: Span = LATENCY,
        fsync: Span = FSYNC,
    }
}

// Who does what: a state, what is durable, and one function for each thing that can happen.

const CLIENT: NodeId = NodeId(0);
const SERVER: NodeId = NodeId(1);
/// The only thing to keep.
const NUMBER: u32 = 1;

#[derive(Clone, Serialize)]
pub struct Client {
    #[serde(skip)]
    patience: Span,
    is_answered: bool,
}

impl Client {
    fn ask(&self, turn: &mut Turn<Client>) {
        turn.send(SERVER, Message::Keep { number: NUMBER });
        turn.set(Again(NUMBER), self.patience);
    }
}

impl Role for Client {
    type Message = Message;
    type Timer = Again;
    type Durable = Diskless;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Client>) -> Client {
        let client = Client { patience: settings.patience, is_answered: false };
        client.ask(turn);
        client
    }

    fn receive(&mut self, _from: NodeId, message: &Message, turn: &mut Turn<Client>) {
        if let Message::Kept { number } = *message {
            self.is_answered = true;
            turn.cancel(Again(number));
        }
    }

    fn fire(&mut self, _timer: &Again, turn: &mut Turn<Client>) {
        self.ask(turn);
    }

    fn face(&self, _disk: &Diskless) -> Face {
        match self.is_answered {
            true => Face::new("Done", "已完成", Mood::Idle),
            false => Face::new("Waiting", "等待响应", Mood::Waiting),
        }
    }
}

#[derive(Clone, Serialize)]
pub struct Server;

impl Role for Server {
    type Message = Message;
    type Timer = Again;
    type Durable = Records<Written>;
    type Setup = Settings;

    fn start(_settings: &Settings, _turn: &mut Turn<Server>) -> Server {
        Server
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Server>) {
        let Message::Keep { number } = *message else { return };
        if !turn.disk().0.iter().any(|written| written.number == number) {
            turn.write(Written { number });
            turn.fsync();
        }
        turn.send(from, Message::Kept { number });
    }

    fn face(&self, disk: &Records<Written>) -> Face {
        match disk.0.is_empty() {
            true => Face::new("Empty", "空", Mood::Idle),
            false => Face::new("Stored", "已保存", Mood::Idle),
        }
    }
}

// What is judged at every step, and said in one sentence.

const ANSWERED: Claim = eventually("answered", "The client gets its answer", "客户端最终得到答复")
    .so_far("The client has no answer yet", "客户端还没得到答复")
    .broken("The client got no answer", "客户端一直没得到答复")
    .held("The client has its answer", "客户端得到了答复")
    .source("RFC 9110, §9.2.2: what is idempotent can be repeated when no answer comes");

fn answered(_: &mut (), view: &View) -> Judgement {
    match view.node::<Client>(CLIENT) {
        Some((Some(client), _)) if client.is_answered => Judgement::Met,
        _ => Judgement::Pending(Text::new("the client waits for its answer", "客户端在等答复")),
    }
}

/// The protocol of this folder.
pub struct Note;

faultline_protocol::scenarios!(Note, "note");

impl Definition for Note {
    type Settings = Settings;
    const ID: &'static str = "note";
    const FAMILY: Family = Family::Transactions;
    const NAME: Text = Text::new("Note", "便签");
    const SUMMARY: Text = Text::new(
        "The server keeps what a client sends, and the client repeats it until it hears so.",
        "服务器保存客户端发来的内容；客户端没听到答复就一直重发。",
    );
    const MODELLED: &'static [Text] = &[Text::new("Messages that get lost, and a disk.", "会丢失的消息，以及磁盘。")];
    const NOT_MODELLED: &'static [Text] = &[Text::new("More than one client.", "多个客户端。")];
    const TERMS: &'static [Term] = terms![Message::TERMS, Written::TERMS, Again::TERMS];
    const PROPERTIES: &'static [Property] = &[ANSWERED.watched(|| watching((), answered))];
    const ENTRIES: &'static [Entry] = scenarios::ENTRIES;

    fn topology(settings: &Settings) -> Topology {
        let fsync = Distribution::Fixed(settings.fsync);
        let nodes = vec![
            node::<Client>("c", Text::new("Client", "客户端"), Position::Initiator, fsync, settings),
            node::<Server>("s", Text::new("Server", "服务器"), Position::Decider, fsync, settings),
        ];
        Topology::of(nodes, Distribution::Fixed(settings.latency), settings.latency)
    }

    /// One card for each node, in the topology's order. A band shows a state on the lifeline.
    fn cards(moment: &Moment, _world: &World, _settings: &Settings) -> Vec<Card> {
        let view = moment.view();
        let client = view.node::<Client>(CLIENT).and_then(|(client, _)| client);
        let response = client.filter(|client| client.is_answered).map(|_| Text::new("kept", "已保存"));
        let stored = view.node::<Server>(SERVER).map_or(0, |(_, disk)| disk.0.len());
        let band = Band::new(BandKind::Value, Text::new("note on disk", "内容已落盘"), Text::new("on disk", "已落盘"));
        vec![
            Card::new(Icon::Client).optional(Text::new("response", "响应"), response),
            Card::new(Icon::Database)
                .field(Text::new("notes", "条数"), literal(stored))
                .band((stored > 0).then_some(band)),
        ]
    }

    /// What each arrow says.
    fn label(message: &trace::Message, _moment: &Moment, _settings: &Settings) -> Option<MessageLabel> {
        Some(match message.payload.get()? {
            Message::Keep { .. } => {
                MessageLabel::new(Text::new("keep this note", "保存这条内容"), Text::new("keep", "保存"))
            }
            Message::Kept { .. } => MessageLabel::of(Text::new("kept", "已保存")),
        })
    }

    /// More than the arrow says, where there is more to say.
    fn narrate(moment: &Moment) -> Option<Text> {
        let Message::Keep { .. } = moment.delivered()? else { return None };
        Some(Text::new(
            "The server answers only when it is on its disk: who hears the answer can rely on it",
            "服务器落盘之后才答复：听到答复，就可以放心",
        ))
    }
}

//! Message labels: ZooKeeper's client API and, folded unless they change a server's state, the packets of Zab.

use crate::components::zookeeper::message::{FromClient, Message, PeerMessage, ToClient};
use crate::components::zookeeper::{Request, Response, name, sequence};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::sort_by_key;

/// How many children fit into a short label.
const CHILDREN_MAX: usize = 3;

/// A znode without its GUID and leading zeros: "lock-2".
pub(super) fn znode(path: &str) -> Text {
    sequence(path).map_or_else(|| literal(name(path)), |number| literal(format_args!("lock-{number}")))
}

pub(super) fn label(message: &Message, request: Option<&Message>, context: &EventContext) -> MessageLabel {
    let routine = |word| MessageLabel::routine(Text::same(word));
    let request = match request {
        Some(Message::FromClient { said, .. }) => Some(said),
        _ => None,
    };
    match message {
        Message::FromClient { said, .. } => match said {
            FromClient::Connect { session: None, .. } => MessageLabel::routine(Text::new("connect", "连接")),
            FromClient::Connect { .. } => MessageLabel::of(Text::new("reconnect", "重连")),
            FromClient::Request { request, .. } => request_label(request),
            FromClient::Ping => routine("ping"),
            FromClient::Renew { .. } => routine("setWatches"),
        },
        Message::ToClient { said, .. } => match said {
            ToClient::Connected { .. } => match request {
                Some(FromClient::Connect { session: Some(_), .. }) => {
                    MessageLabel::new(Text::new("session still valid", "会话仍有效"), Text::new("connected", "已连接"))
                }
                _ => MessageLabel::routine(Text::new("connected", "已连接")),
            },
            ToClient::Expired => MessageLabel::new(Text::new("session expired", "会话已过期"), Text::same("Expired")),
            ToClient::Reply { response: Ok(response), .. } => MessageLabel {
                is_routine: matches!(request, Some(FromClient::Request { request: Request::Close, .. })),
                ..response_label(response)
            },
            ToClient::Reply { response: Err(error), .. } => MessageLabel::of(literal(format_args!("{error:?}"))),
            ToClient::Happened { event, .. } => {
                let kind = literal(format_args!("Node{:?}", event.kind));
                MessageLabel::new(literal(format_args!("{kind} {}", znode(&event.path))), kind)
            }
            ToClient::Pong => MessageLabel { long: Text::same("ping OK"), ..routine("ping") },
            ToClient::Closed => MessageLabel::routine(Text::new("disconnect", "断开连接")),
        },
        Message::Between(said) => routine(match said {
            PeerMessage::Vote { vote, .. } => {
                let name = context.display_name(vote.leader);
                let long = say!("vote for {name}", "投给 {}", name.zh);
                return MessageLabel { long, ..MessageLabel::routine(Text::new("vote", "投票")) };
            }
            PeerMessage::Follow { .. } => "FOLLOWERINFO",
            PeerMessage::NewEpoch { .. } => "LEADERINFO",
            PeerMessage::Promised { .. } => "ACKEPOCH",
            PeerMessage::NewLeader { .. } => "NEWLEADER",
            PeerMessage::Loaded { .. } | PeerMessage::Accepted { .. } => "ACK",
            PeerMessage::UpToDate => "UPTODATE",
            PeerMessage::Forward { .. } | PeerMessage::Open { .. } => "REQUEST",
            PeerMessage::Revalidate { .. } => "REVALIDATE",
            PeerMessage::Valid { timeout, .. } => {
                let long = match timeout {
                    Some(_) => Text::new("session valid", "会话有效"),
                    None => Text::new("session expired", "会话已过期"),
                };
                return MessageLabel { long, ..MessageLabel::routine(Text::same("REVALIDATE")) };
            }
            PeerMessage::Propose(_) => "PROPOSAL",
            PeerMessage::Commit { .. } => "COMMIT",
            PeerMessage::Heartbeat | PeerMessage::Touched { .. } => "ping",
        }),
    }
}

fn request_label(request: &Request) -> MessageLabel {
    let (verb, path) = match request {
        Request::Create { .. } => {
            return MessageLabel::new(Text::new("create ephemeral znode", "create 临时顺序节点"), Text::same("create"));
        }
        Request::GetChildren { .. } => return MessageLabel::of(Text::same("getChildren")),
        Request::Close => return MessageLabel::routine(Text::same("close")),
        Request::GetData { path, watch: true } => ("watch", path),
        Request::GetData { path, .. } => ("getData", path),
        Request::Delete { path, .. } => ("delete", path),
        Request::SetData { path, .. } => ("setData", path),
        Request::Exists { path, .. } => ("exists", path),
        Request::Sync { path } => ("sync", path),
    };
    MessageLabel::new(literal(format_args!("{verb} {}", znode(path))), Text::same(verb))
}

fn response_label(response: &Response) -> MessageLabel {
    match response {
        Response::Created(path, _) => {
            let name = znode(path);
            MessageLabel::new(say!("created {name}", "已创建 {name}"), name)
        }
        Response::Children(names) => {
            let mut numbers: Vec<u32> = names.iter().filter_map(|name| sequence(name)).collect();
            sort_by_key(&mut numbers, |number| *number);
            let count = numbers.len();
            let list = numbers.iter().map(u32::to_string).collect::<Vec<_>>().join(", ");
            let short = match count {
                0..=CHILDREN_MAX => literal(format_args!("[{list}]")),
                _ => say!("{count} znodes", "{count} 个节点"),
            };
            MessageLabel::new(say!("queue [{list}]", "队列 [{list}]"), short)
        }
        Response::Done | Response::Stat(_) | Response::Data(..) => MessageLabel::of(Text::same("OK")),
    }
}

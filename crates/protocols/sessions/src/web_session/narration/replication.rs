//! Narration of session replication.

use super::super::cards::items;
use super::super::message::{Message, Page, Peer};
use super::{Event, Server, counted, role};
use faultline_protocol::prelude::*;

impl Event<'_> {
    /// The server that this event fetches a session from.
    pub(super) fn fetch_source(&self) -> Option<Text> {
        let holder = self.sent(|to, message| matches!(message, Message::Peer(Peer::Fetch { .. })).then_some(to))?;
        Some(self.context.display_name(holder))
    }

    /// The number of deltas and backups sent in this event.
    pub(super) fn replications(&self) -> usize {
        let sent = self.context.sent();
        sent.filter(|(_, message)| matches!(message, Message::Peer(Peer::Delta { .. } | Peer::Copy { .. }))).count()
    }

    pub(super) fn peer_message(&self, sender: &Text, peer: &Peer) -> Option<Text> {
        let here = self.here;
        Some(match peer {
            Peer::Delta { id, .. } => {
                let before = role::<Server>(self.context.before, self.node)?.local_session(*id);
                let after = self.server()?.local_session(*id)?;
                let session = self.session_name(*id);
                match before.map(|before| after.session.contents.lacks(&before.session.contents)) {
                    None => say!("{here} stores a replica of {session}", "{here:#}保存{session:#}副本"),
                    Some(0) => say!("{here} updates its replica of {session}", "{here:#}更新{session:#}副本"),
                    Some(lost) => {
                        let lost = items(lost);
                        say!(
                            "{here} overwrites the attribute with {sender}'s value and loses {lost}",
                            "{here:#}用{sender:#}发来的值覆盖属性，丢失了{lost:#}"
                        )
                    }
                }
            }
            Peer::Copy { id, .. } => {
                let session = self.session_name(*id);
                say!("{here} backs up {session} for {sender}", "{here:#}为{sender:#}备份{session:#}")
            }
            Peer::Stored { .. } => match self.response() {
                Some(_) => say!("{sender} has acknowledged, so {here} responds", "{sender:#}已确认，{here:#}返回响应"),
                None => say!("{sender} has acknowledged", "{sender:#}已确认"),
            },
            Peer::Whereabouts { id, located } => {
                let primary = self.context.display_name(located.primary);
                let session = self.session_name(*id);
                say!("{here} records that {session} is stored on {primary}", "{here:#}记录：{session:#}在{primary:#}上")
            }
            Peer::Gone { id, .. } => {
                let session = self.session_name(*id);
                say!("{here} invalidates {session} after the logout", "用户已登出，{here:#}删除{session:#}")
            }
            Peer::Fetch { id, .. } => {
                let session = self.session_name(*id);
                say!("{here} sends {session} to {sender}", "{here:#}把{session:#}发给{sender:#}")
            }
            Peer::Fetched { session, .. } => match (session, self.response().map(|response| response.page)) {
                (Some(_), _) => {
                    say!("{here} receives the session and becomes its primary", "{here:#}拉取到会话，成为主副本")
                }
                (None, Some(Page::PleaseLogIn)) => say!(
                    "{sender} no longer has the session, so {here} returns the login form",
                    "{sender:#}上也没有这个会话了，{here:#}返回登录页"
                ),
                (None, _) => return None,
            },
            Peer::Transfer => {
                say!(
                    "{here} sends its session state to {sender}, which is joining",
                    "{here:#}把会话信息同步给正在加入的{sender:#}"
                )
            }
            Peer::Everything { .. } => {
                let sessions = counted(self.server()?.sessions().count(), "session", "会话");
                match self.sent(|_, message| matches!(message, Message::Join).then_some(())) {
                    Some(()) => say!(
                        "{here} completes the state transfer with {sessions} and is ready for requests",
                        "{here:#}同步完成，现有{sessions:#}，可以接收请求了"
                    ),
                    None => say!("{here} applies {sender}'s session state", "{here:#}保存{sender:#}发来的会话信息"),
                }
            }
        })
    }
}

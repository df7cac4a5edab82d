//! Narration of election and Zab messages.

use super::Event;
use crate::components::zookeeper::message::PeerMessage;
use faultline_protocol::prelude::*;

impl Event<'_> {
    pub(super) fn on_peer_message(&self, from: NodeId, said: &PeerMessage) -> Option<Text> {
        let here = self.name();
        let sender = self.context.display_name(from);
        Some(match said {
            PeerMessage::Vote { settled: true, vote, .. } => {
                let leader = self.context.display_name(vote.leader);
                say!(
                    "{sender} reports that {leader} is already the leader",
                    "{sender:#}发来通知：{leader:#}已当选 Leader"
                )
            }
            PeerMessage::Vote { vote, .. } => {
                let leader = self.context.display_name(vote.leader);
                say!(
                    "{sender} votes for {leader}: the highest zxid wins, and the highest server ID breaks ties",
                    "{sender:#}投票给{leader:#}：zxid 大的优先，相同则比较 myid"
                )
            }
            PeerMessage::Follow { .. } => {
                say!("{sender} connects to {here} as a follower", "{sender:#}请求成为{here:#}的 Follower")
            }
            PeerMessage::NewEpoch { epoch } => say!(
                "{sender} proposes epoch {epoch}: a follower that accepts it rejects older leaders",
                "{sender:#}提议 epoch {epoch}：Follower 接受后会拒绝旧 Leader"
            ),
            PeerMessage::Promised { epoch, .. } => {
                say!("{sender} has accepted and persisted epoch {epoch}", "{sender:#}已接受 epoch {epoch} 并落盘")
            }
            PeerMessage::NewLeader { .. } => {
                say!("{here} replaces its state with {sender}'s snapshot", "{here:#}用{sender:#}的快照全量同步")
            }
            PeerMessage::Loaded { .. } => say!("{sender} has persisted the snapshot", "{sender:#}已将快照落盘"),
            PeerMessage::UpToDate => say!(
                "A quorum is in sync with {sender}: {here} starts serving clients",
                "多数派已与{sender:#}同步：{here:#}开始提供服务"
            ),
            PeerMessage::Forward { .. } => say!(
                "{here} assigns the request the next zxid and broadcasts the proposal",
                "{here:#}为请求分配 zxid，并广播提案"
            ),
            PeerMessage::Open { .. } => {
                say!("Creating a session is a transaction too, so it is replicated", "创建会话也是事务，同样需要复制")
            }
            PeerMessage::Revalidate { .. } => say!(
                "A client has reconnected to {sender}, so {here} validates its session",
                "有客户端重连到{sender:#}，由{here:#}校验它的会话"
            ),
            PeerMessage::Valid { timeout: Some(_), .. } => {
                say!("The session is valid: {here} accepts the client", "会话有效：{here:#}接受客户端的连接")
            }
            PeerMessage::Valid { .. } => {
                say!("The session has expired: {here} notifies the client", "会话已过期：{here:#}通知客户端")
            }
            PeerMessage::Propose(_) => say!(
                "{here} logs the proposal, which commits once a quorum has logged it",
                "{here:#}把提案写入日志，多数派写入后才能提交"
            ),
            PeerMessage::Accepted { .. } => match self.changed() {
                Some(changed) => changed,
                None => say!("{sender} has persisted the transaction", "{sender:#}已将该事务落盘"),
            },
            PeerMessage::Commit { .. } => match self.changed() {
                Some(changed) => changed,
                None => say!("The transaction is committed, and {here} applies it", "事务已提交，{here:#}应用该事务"),
            },
            PeerMessage::Heartbeat => say!(
                "{here} responds to {sender}'s ping with a list of its active sessions",
                "{here:#}响应{sender:#}的心跳，上报活跃会话"
            ),
            PeerMessage::Touched { sessions } if sessions.is_empty() => {
                say!("{sender} is alive and reports no active sessions", "{sender:#}存活，没有活跃会话要上报")
            }
            PeerMessage::Touched { .. } => say!(
                "{sender} reports its active sessions, which resets their timeouts",
                "{sender:#}上报活跃会话，这些会话的超时计时随之重置"
            ),
        })
    }
}

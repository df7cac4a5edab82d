//! Short descriptions of pending events, for the list of possible next steps.

use super::{Words, exactly};
use faultline_sim::fault::Fault;
use faultline_sim::schedule::Scheduled;
use faultline_sim::time::Instant;
use faultline_sim::trace::NodeId;
use faultline_text::Text;
use faultline_text::say;

impl Words<'_> {
    /// A scheduled action: "Stock receives “commit” from Coordinator".
    pub fn action(&self, action: &Scheduled) -> Text {
        match *action {
            Scheduled::Arrives(name) => {
                let what = self.nth(name.kind, name.ordinal);
                let from = self.name(name.from);
                let to = self.name(name.to);
                say!("{to} receives {what} from {from}", "{to:#}收到{from:#}的{what:#}")
            }
            Scheduled::Fires { node, kind, .. } => {
                let what = self.label(kind);
                let node = self.name(node);
                say!("The {what} timer fires on {node}", "{node:#}的定时器{what:#}触发")
            }
            Scheduled::Syncs(node) => self.node_event(node, Text::new("completes an fsync", "完成 fsync")),
            Scheduled::Disconnects { node, peer } => {
                let node = self.name(node);
                let peer = self.name(peer);
                say!("{node} detects that its connection to {peer} is broken", "{node:#}发现与{peer:#}的连接已断开")
            }
            Scheduled::Breaks { one, other } => {
                let one = self.name(one);
                let other = self.name(other);
                say!("The connection between {one} and {other} times out", "{one:#}与{other:#}的连接超时断开")
            }
        }
    }

    /// A fault as an event, without its time: "Stock crashes".
    pub fn step(&self, fault: &Fault) -> Text {
        match fault {
            Fault::Crash { node, .. } | Fault::PowerLoss { node, .. } => {
                self.node_event(*node, Text::new("crashes", "宕机"))
            }
            Fault::Restart { node, .. } => self.starts(*node),
            Fault::Pause { node, .. } => self.node_event(*node, Text::new("pauses", "停顿")),
            Fault::Drop { message } => {
                let message = self.message(message);
                say!("{message} is dropped", "{message:#}丢失")
            }
            Fault::First { action, .. } => self.action(action),
            other => self.fault(other),
        }
    }

    /// The end of a pause, a partition or a slow link.
    pub fn over(&self, fault: &Fault) -> Text {
        match fault {
            Fault::Pause { node, .. } => self.node_event(*node, Text::new("resumes", "恢复运行")),
            Fault::Partition { .. } => Text::new("The partition heals", "网络分区恢复"),
            _ => Text::new("Network latency returns to normal", "网络延迟恢复正常"),
        }
    }

    /// A node's first start or restart.
    pub fn starts(&self, node: NodeId) -> Text {
        self.node_event(node, Text::new("starts", "启动"))
    }

    pub fn first(&self, action: &Scheduled, at: Instant) -> Text {
        let what = self.action(action);
        let at = exactly(at);
        say!("At {at}, schedule this event first: {what}", "{at} 时优先调度：{what:#}")
    }

    fn node_event(&self, node: NodeId, predicate: Text) -> Text {
        let node = self.name(node);
        say!("{node} {predicate}", "{node:#}{predicate:#}")
    }
}

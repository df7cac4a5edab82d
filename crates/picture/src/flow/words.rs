//! The names of marks, for their labels and the legend.

use super::marks::{MarkKind, fault_mark_kind};
use faultline_figure::ShownRun;
use faultline_protocol::Protocol;
use faultline_sim::fault::Fault;
use faultline_sim::name::MessageName;
use faultline_sim::time::Span;
use faultline_text::{Language, Text, say};

impl MarkKind {
    /// The name of the mark.
    pub fn word(self) -> Text {
        match self {
            MarkKind::Durable => Text::new("fsync", "落盘"),
            MarkKind::Timer => Text::new("Timer", "定时器"),
            MarkKind::Holds => Text::new("Holder", "持有"),
            MarkKind::BelievesToHold => Text::new("Stale holder", "误以为持锁"),
            MarkKind::WaitsForLock => Text::new("Waiting", "等待中"),
            MarkKind::InDoubt => Text::new("In doubt", "结果未知"),
            MarkKind::Leads => Text::new("Leader", "Leader"),
            MarkKind::Disconnected => Text::new("Disconnected", "连接断开"),
            MarkKind::Paused => Text::new("Paused", "停顿"),
            MarkKind::Down => Text::new("Crashed", "宕机"),
            MarkKind::PowerLoss => Text::new("Power loss", "断电"),
            MarkKind::Restart => Text::new("Restart", "重启"),
            MarkKind::Dropped => Text::new("Dropped", "丢失"),
            MarkKind::CutOff => Text::new("Lost in partition", "因分区丢失"),
            MarkKind::ReceiverDown => Text::new("Receiver down", "接收方已宕机"),
            MarkKind::ConnectionBroken => Text::new("Connection lost", "连接断开"),
            MarkKind::Duplicated => Text::new("Duplicate", "重复送达"),
            MarkKind::Delayed => Text::new("Delayed", "延迟"),
            MarkKind::Partition => Text::new("Partition", "网络分区"),
            MarkKind::OneWay => Text::new("One-way partition", "单向分区"),
            MarkKind::Reset => Text::new("Connection reset", "连接重置"),
            MarkKind::SlowLink => Text::new("Slow link", "链路变慢"),
            MarkKind::ClockJump => Text::new("Clock jump", "时钟跳变"),
            MarkKind::ClockRate => Text::new("Clock drift", "时钟漂移"),
            MarkKind::Violation => Text::new("Violation", "违反"),
        }
    }

    /// What the mark looks like and means.
    pub fn meaning(self) -> Text {
        match self {
            MarkKind::Durable => {
                Text::new("Filled square: a write is on disk and survives a crash", "实心方块：写入已落盘，宕机不丢")
            }
            MarkKind::Timer => Text::new("Diamond: a timer fires or a TTL expires", "菱形：定时器触发或 TTL 到期"),
            MarkKind::Holds => {
                Text::new("Green band: holds a lock, a lease or a reservation", "绿色条：持有锁、租约或预留")
            }
            MarkKind::BelievesToHold => {
                Text::new("Dashed red band: a stale lock holder", "红色虚线条：误以为自己持有锁")
            }
            MarkKind::WaitsForLock => Text::new("Amber band: waiting for a lock", "黄色条：等待锁"),
            MarkKind::InDoubt => {
                Text::new("Amber band: prepared, and waiting for the decision", "黄色条：已准备，等待事务决定")
            }
            MarkKind::Leads => {
                Text::new("Purple band: the node considers itself the leader", "紫色条：节点认为自己是 Leader")
            }
            MarkKind::Disconnected => {
                Text::new("Two slashes: the node detects a broken connection", "双斜线：节点检测到连接断开")
            }
            MarkKind::Paused => {
                Text::new("Hatching: the node is paused; clocks keep running", "斜纹：节点停顿，时间照常流逝")
            }
            MarkKind::Down | MarkKind::PowerLoss => {
                Text::new("Hatching without a lifeline: the node is down", "斜纹且生命线中断：节点已宕机")
            }
            MarkKind::Restart => {
                Text::new("Triangle: the node restarts and recovers from disk", "三角：节点重启，从磁盘恢复")
            }
            MarkKind::Dropped | MarkKind::CutOff | MarkKind::ReceiverDown | MarkKind::ConnectionBroken => {
                Text::new("Dotted arrow with a cross: the message never arrives", "带叉号的点线：消息没有到达")
            }
            MarkKind::Duplicated => {
                Text::new("Second arrowhead: the message is delivered twice", "第二个箭头：消息重复送达")
            }
            MarkKind::Delayed => {
                Text::new("Ring: when a delayed message would have arrived", "圆环：延迟的消息本应在此到达")
            }
            MarkKind::Partition => Text::new("Zigzag: a network partition", "锯齿线：网络分区"),
            MarkKind::OneWay => Text::new(
                "Zigzag with ticks: a one-way partition that drops messages from the marked side",
                "带短线的锯齿线：这一侧发出的消息全部丢失",
            ),
            MarkKind::Reset => Text::new("Inverted triangle: a connection is reset", "倒三角：连接被重置"),
            MarkKind::SlowLink => Text::new("Dotted line: a slow link", "点线：链路变慢"),
            MarkKind::ClockJump => Text::new("Clock: the node's wall clock jumps", "时钟：系统时钟跳变"),
            MarkKind::ClockRate => Text::new("Clock: the node's clock runs fast or slow", "时钟：节点时钟偏快或偏慢"),
            MarkKind::Violation => {
                Text::new("Red dot: the event that violates the property", "红点：导致性质被违反的事件")
            }
        }
    }
}

/// The label of a fault: "Paused for 40 s".
pub(super) fn fault_label(run: &ShownRun, fault: &Fault) -> Text {
    match fault {
        Fault::Pause { lasting, .. } => {
            let lasting = lasting.short();
            say!("Paused for {lasting}", "停顿 {lasting}")
        }
        Fault::ClockJump { by_micros, .. } => {
            let sign = if *by_micros < 0 { '−' } else { '+' };
            let by = Span::micros(by_micros.unsigned_abs()).short();
            say!("Clock {sign}{by}", "时钟 {sign}{by}")
        }
        Fault::Delay { by, .. } => {
            let by = by.short();
            say!("Delayed {by}", "延迟 {by}")
        }
        Fault::Drop { .. } => MarkKind::Dropped.word(),
        Fault::Duplicate { .. } => MarkKind::Duplicated.word(),
        Fault::SlowLink { by, .. } => {
            let by = by.short();
            say!("Slow link +{by}", "链路变慢 +{by}")
        }
        Fault::CustomFault { key, .. } => {
            let [en, zh] = [Language::English, Language::SimplifiedChinese]
                .map(|language| custom_fault(run.scenario.protocol, key, language));
            Text { en: en.into(), zh: faultline_text::without_gloss(&zh).to_owned().into() }
        }
        _ => fault_mark_kind(fault).map_or(Text::NONE, MarkKind::word),
    }
}

/// The short label of a message's arrow.
pub(super) fn message_word(run: &ShownRun, name: &MessageName) -> Text {
    let mut arrows = run.trace.messages.iter().zip(&run.story().arrows);
    let found = arrows.find(|(message, _)| message.name == *name);
    found.map_or(Text::same(name.kind), |(_, arrow)| arrow.label.short.clone())
}

/// The protocol's label for a message, record, timer or custom fault kind, or else the kind itself.
pub fn term(protocol: &dyn Protocol, kind: &str, language: Language) -> String {
    let term = protocol.terms().iter().find(|term| term.kind == kind);
    term.map_or_else(|| kind.to_string(), |term| term.label.in_language(language).to_string())
}

/// A custom fault's name: its short term, or else its button's label.
pub fn custom_fault(protocol: &dyn Protocol, key: &str, language: Language) -> String {
    let named = protocol.custom_fault(key);
    match (protocol.terms().iter().any(|term| term.kind == key), named) {
        (false, Some(custom_fault)) => custom_fault.name.in_language(language).to_string(),
        _ => term(protocol, key, language),
    }
}

/// The label of a periodic tail.
pub fn repeats(period: Span) -> Text {
    let period = period.short();
    say!("repeats every {period}", "每 {period} 重复一次")
}

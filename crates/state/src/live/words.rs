//! Live's texts, shared by the app and the front page's static HTML.

use faultline_text::{Text, say};

pub const LIVE: Text = Text::new("Live", "实时");
pub const PICTURE: Text = Text::new("The running system", "运行中的系统");
pub const OPERATIONS: Text = Text::new("Operations", "操作");
pub const RECENT_EVENTS: Text = Text::new("Recent events", "最近的事件");
pub const TAP_HINT: Text =
    Text::new("Select a node, a link or a message to inject a fault.", "点击节点、链路或消息，即可注入故障。");
pub const RESTART: Text = Text::new("Restart a node", "重启节点");
pub const PARTITION: Text = Text::new("Partition…", "网络分区…");
pub const PICK_SIDE: Text = Text::new("Select the nodes on one side of the partition.", "请点选分区一侧的节点。");
pub const SPLIT: Text = Text::new("Split", "确定分区");
pub const CANCEL: Text = Text::new("Cancel", "取消");
pub const ON_CONNECTION: Text = Text::new("TCP would retransmit it if dropped.", "TCP 会重传，无法丢弃这条消息。");
pub const EXPLAIN: Text = Text::new("Explain", "查看原因");
pub const START_OVER: Text = Text::new("Start over", "重新开始");
pub const FAST_FORWARD: Text = Text::new("Fast-forward", "快进");
pub(crate) const TOO_LATE: Text = Text::new(
    "This far into a long run, add faults in Steps or the timeline.",
    "运行太长，请在步骤或时间线视图中注入此处的故障。",
);
pub const OPEN_SANDBOX: Text = Text::new("Open the sandbox", "打开沙盒");
pub const TRIES: Text = Text::new("Guided tries", "引导实验");
pub(crate) const START_TRY: Text = Text::new("Start a guided try", "开始引导实验");
pub const FREE_PLAY: Text = Text::new("Play freely", "自由操作");
pub const PLAYING: Text = Text::new("Playing…", "播放中…");
pub const RESUME: Text = Text::new("Resume", "继续播放");

pub fn next_try(name: &Text) -> Text {
    say!("{name} →", "{} →", name.zh)
}

pub fn next_topic(name: &Text) -> Text {
    say!("Next: {name} →", "下一个：{} →", name.zh)
}

pub const NEXT_QUESTION: Text = Text::new("Next question", "下一题");
/// The name of the frame in which a stop of the interview path embeds its sandbox.
pub const STOP_FRAME: &str = "faultline-stop";

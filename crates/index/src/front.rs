//! The front page's texts, shared by the app and the static HTML that precedes it.

use crate::subjects::{SCENARIO_COUNT, Subject, numbered};
use faultline_text::Text;
use faultline_text::say;

#[doc(hidden)]
pub use crate::deprecated::front::*;

/// In Chinese, the headline only breaks between its two parts.
pub const HEADLINE: [Text; 2] =
    [Text::new("See how distributed ", "看懂分布式系统"), Text::new("systems break.", "怎么出错")];
pub const PITCH: Text = Text::new(
    "Models of real protocols run in your browser. Crash a node, search for counterexamples, or check your own design.",
    "面试常问的分布式问题，用模型在浏览器里跑一遍：让节点宕机、自动搜索反例，也能检查你自己的设计。",
);
pub const CALL_TO_ACTION: Text = Text::new("Play with a Raft cluster", "试玩 Raft 集群");
/// Where the call to action leads.
pub const INVITED_SANDBOX: &str = "raft-sandbox";
pub const FINE_PRINT: Text = Text::new("No sign-up. Share any run as a link.", "无需注册，每次运行都能通过链接分享。");
pub const MANUAL: Text = Text::new("Manual", "手册");
/// The manual's folder in the site.
pub const MANUAL_FOLDER: &str = "manual";
pub const SOURCE: Text = Text::new("Source code", "源代码");
pub const SANDBOX: Text = Text::new("Play", "试玩");

pub const TOPICS: Text = Text::new("Topics", "专题");
pub const SCENARIOS: Text = Text::new("Scenarios", "场景");
pub const LEARN: Text = Text::new("Learn a topic", "学习专题");
pub const INTERVIEW: Text = Text::new("Interview path", "面试路线");
pub const INTERVIEW_INVITATION: Text = Text::new("Short answers and flashcards.", "高频题速答和闪卡自测。");
pub const INTERVIEW_FOLDER: &str = "interview";
pub const COURSE: Text = Text::new("Course", "课程");
pub const COURSE_INVITATION: Text = Text::new("Puzzles and graded exercises.", "故障挑战和自动判题的练习。");
pub const COURSE_FOLDER: &str = "course";
pub const BROWSE: Text = Text::new("Browse scenarios", "浏览场景");
pub const CHECK_SQL: Text = Text::new("Check SQL", "检查 SQL");
pub const SQL_INVITATION: Text = Text::new("Can your SQL transactions deadlock?", "你的 SQL 事务会死锁吗？");
pub const CHECK_HISTORY: Text = Text::new("Check a history", "检查操作历史");
pub const HISTORY_QUESTION: Text = Text::new("Is your Jepsen log linearizable?", "Jepsen 日志是否满足线性一致性？");
pub const HISTORY_INVITATION: Text = Text::new(
    "Drop a Jepsen, JSON or CSV history here. It is checked in your browser and never uploaded.",
    "把 Jepsen、JSON 或 CSV 格式的历史文件拖到这里。检查在浏览器里完成，不会上传。",
);
pub const PLAYGROUND: Text = Text::new("Playground", "编写协议");
pub const CHECK_DESIGN: Text = Text::new("Check your own design", "检查你自己的设计");
pub const PLAYGROUND_INVITATION: Text =
    Text::new("Model-check a few dozen lines of Python.", "用 Python 建模，自动做模型检查。");
pub const CHOOSE_FILE: Text = Text::new("Choose a file", "选择文件");

/// The placeholder of the search box.
pub const SOUGHT: Text = Text::new("failover, split brain, virtual nodes", "主从切换、空回滚、虚拟节点");

/// Where a first-time visitor begins.
pub fn start(subject: &Subject) -> Text {
    let count = numbered().count();
    let name = &subject.name;
    say!("{count} topics. Start with {name}.", "{count} 个专题，从{name:#}开始。")
}

pub fn scenario_count() -> Text {
    say!("{SCENARIO_COUNT} scenarios to replay, break and fix.", "{SCENARIO_COUNT} 个场景，可重放、可修复。")
}

pub fn topic_count(count: usize) -> Text {
    let noun = if count == 1 { "topic" } else { "topics" };
    say!("{count} {noun}", "{count} 个专题")
}

/// The name of the button that unfolds a subject's scenarios.
pub fn runs_of(subject: &Subject) -> Text {
    let name = &subject.name;
    say!("Scenarios: {name}", "场景：{name:#}")
}

/// The name of the link to a subject's sandbox.
pub fn sandbox_of(subject: &Subject) -> Text {
    let name = &subject.name;
    say!("Play: {name}", "试玩：{name:#}")
}

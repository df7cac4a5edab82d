//! The front page's texts, shared by the app and the static HTML that precedes it.

use crate::subjects::Subject;
use faultline_text::Text;
use faultline_text::say;

/// In Chinese, the headline only breaks between its two parts.
pub const HEADLINE: [Text; 2] =
    [Text::new("See how distributed ", "看懂分布式系统"), Text::new("systems break.", "怎么出错")];
pub const PITCH: Text = Text::new(
    "Every picture is a real simulation. Crash a node, find the bug and try the fix. Any run becomes a figure for your post.",
    "每张图都是一次真实的模拟。让节点宕机，找出问题，再试试怎么修复。每次运行都能导出成文章配图。",
);
pub const CALL_TO_ACTION: Text = Text::new("Learn the fundamentals", "开始面试路线");
pub const FINE_PRINT: Text = Text::new("No sign-up. Share any run as a link.", "无需注册，每次运行都能通过链接分享。");
/// The manual's folder in the site.
pub const MANUAL_FOLDER: &str = "manual";
pub const SOURCE: Text = Text::new("Source code", "源代码");
pub const SANDBOX: Text = Text::new("Play", "试玩");

pub const TOPICS: Text = Text::new("Topics", "专题");
pub const INTERVIEW: Text = Text::new("Fundamentals", "面试路线");
pub const INTERVIEW_FOLDER: &str = "interview";
pub const COURSE: Text = Text::new("Course", "课程");
pub const COURSE_FOLDER: &str = "course";
pub const CHECK_SQL: Text = Text::new("Check SQL", "检查 SQL");
pub const SQL_INVITATION: Text = Text::new("Can your SQL transactions deadlock?", "你的 SQL 事务会死锁吗？");
pub const PLAYGROUND: Text = Text::new("Playground", "编写协议");
pub const CHOOSE_FILE: Text = Text::new("Choose a file", "选择文件");

pub const TOOLS: Text = Text::new("Tools", "工具");

/// The placeholder of the search box.
pub const SOUGHT: Text = Text::new("failover, split brain, virtual nodes", "主从切换、空回滚、虚拟节点");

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

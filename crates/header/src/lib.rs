//! The header of every page. Static pages write it with [`Header::html`], and the app renders the same from these constants.

use faultline_text::{Language, Text};
use maud::{Markup, PreEscaped, html};

/// Where a link leads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// The folder of a static page.
    Page(&'static str),
    /// A path in the app.
    App(&'static str),
    /// The ID of a section of the front page.
    Section(&'static str),
}

/// The ID of the last group of topics.
pub const INCIDENTS_ID: &str = "incidents";

pub struct Entry {
    pub name: Text,
    pub target: Target,
}

const PATH: Target = Target::Page("interview");
const OWN_DESIGN: Target = Target::App("1/own");

pub const INTERVIEW: Entry = Entry { name: Text::new("Fundamentals", "面试路线"), target: PATH };
pub const TOPICS: Entry = Entry { name: Text::new("Topics", "专题"), target: Target::Section("topics") };
pub(crate) const INCIDENTS: Entry =
    Entry { name: Text::new("Incidents", "故障复盘"), target: Target::Section(INCIDENTS_ID) };
pub const SQL: Entry = Entry { name: Text::new("Check SQL", "检查 SQL"), target: Target::App("1/sql") };
pub const HISTORY: Entry =
    Entry { name: Text::new("Check a history", "检查操作历史"), target: Target::App("1/history/") };
pub(crate) const COURSE: Entry = Entry { name: Text::new("Course", "课程"), target: Target::Page("course") };
pub(crate) const MANUAL: Entry = Entry { name: Text::new("Manual", "手册"), target: Target::Page("manual") };
pub const PLAYGROUND: Entry = Entry { name: Text::new("Playground", "编写协议"), target: OWN_DESIGN };

/// Each entry, with those that open below it. A phone has none: its front page lists them.
pub static MENU: [(Entry, &[Entry]); 4] = [
    (Entry { name: Text::new("Learn", "学习"), target: PATH }, &[INTERVIEW, TOPICS, COURSE]),
    (INCIDENTS, &[]),
    (Entry { name: Text::new("Check your own", "检查自己的设计"), target: OWN_DESIGN }, &[PLAYGROUND, SQL, HISTORY]),
    (MANUAL, &[]),
];

/// The front page's three ways in, and what each has.
pub static WAYS: [(Entry, Text); 3] = [
    (
        Entry { name: Text::new("Learn the fundamentals", "按面试路线学基础"), target: PATH },
        Text::new(
            "Questions from 2PC to Raft, with short answers and systems to break.",
            "从 2PC 到 Raft 的高频题，有回答、沙盒和闪卡。",
        ),
    ),
    (
        Entry { name: Text::new("Replay a real outage", "重现真实故障"), target: Target::Section(INCIDENTS_ID) },
        Text::new(
            "GitHub, Cloudflare, Slack, AWS: run it, and switch on the fix.",
            "GitHub、Cloudflare、Slack、AWS：先重现，再修复。",
        ),
    ),
    (
        Entry { name: Text::new("Find the bug in your design", "找出自己设计里的 bug"), target: OWN_DESIGN },
        Text::new(
            "Model it in a few dozen lines of Python, and let a search try the faults.",
            "用几十行 Python 建模，自动搜索会出错的故障组合。",
        ),
    ),
];

/// The front page's tools, and what each is for.
pub static TOOLS: [(Entry, Text); 8] = [
    (
        PLAYGROUND,
        Text::new(
            "Model-check your own design, in a few dozen lines of Python.",
            "用几十行 Python 为自己的设计建模，自动做模型检查。",
        ),
    ),
    (SQL, Text::new("Can your SQL transactions deadlock?", "你的 SQL 事务会死锁吗？")),
    (HISTORY, Text::new("Is your Jepsen log linearizable?", "Jepsen 日志是否满足线性一致性？")),
    (COURSE, Text::new("Puzzles and graded exercises.", "故障挑战和自动判题的练习。")),
    (
        Entry {
            name: Text::new("Consistent hashing", "一致性哈希"),
            target: Target::Page("manual/examples/consistent-hashing"),
        },
        Text::new("An essay with figures to play, and its source.", "带可交互图的文章，附源文件。"),
    ),
    (
        Entry {
            name: Text::new("Distributed locks", "分布式锁"),
            target: Target::Page("manual/examples/distributed-locks"),
        },
        Text::new("Another, from SETNX to ZooKeeper.", "另一篇，从 SETNX 讲到 ZooKeeper。"),
    ),
    (
        Entry {
            name: Text::new("A post-mortem", "故障复盘"), target: Target::Page("manual/examples/double-refund")
        },
        Text::new("From a Mermaid diagram to a bug and its fix.", "从 Mermaid 时序图到 bug 及其修复。"),
    ),
    (MANUAL, Text::new("Embedding, the command line and CI.", "嵌入、命令行和 CI。")),
];

pub const SEARCH: Text = Text::new("Search scenarios", "搜索场景");
/// In each language, the name of the other.
pub const OTHER_LANGUAGE: Text = Text::new("中文", "EN");

/// Paths on a grid of 16 × 16.
pub mod icon {
    pub const THEME: &str = "M8 2.500a5.500 5.500 0 1 0 0 11zM8 2.500a5.500 5.500 0 0 1 0 11";
    pub const SEARCH: &str = "M7 2.500a4.500 4.500 0 1 0 0 9 4.500 4.500 0 0 0 0-9zM10.500 10.500 14 14";
    pub const CODE: &str = "M5.500 4l-4 4 4 4M10.500 4l4 4-4 4";
}

/// The header of a static page.
pub struct Header<'a> {
    pub language: Language,
    /// The path to the site's root, ending in a slash.
    pub root: &'a str,
    /// The page's own folder in the site.
    pub folder: &'a str,
    /// The URL of the page in the other language, if it has one.
    pub translation: Option<&'a str>,
}

impl Header<'_> {
    pub fn href(&self, target: Target) -> String {
        let root = self.root;
        match target {
            Target::Page(folder) if self.language == Language::English => format!("{root}{folder}/"),
            Target::Page(folder) => format!("{root}{folder}/zh/"),
            Target::App(path) => format!("{root}{}#{path}", self.query("")),
            Target::Section(id) => format!("{root}{}", self.query(id)),
        }
    }

    /// `static/boot.js` reads it. A reader of an English page may only have followed a link, and so keeps their own language.
    fn query(&self, section: &str) -> String {
        let is_kept = self.language == Language::SimplifiedChinese && !self.folder.is_empty();
        match (section, is_kept) {
            ("", false) => String::new(),
            ("", true) => "?zh".to_owned(),
            (_, false) => format!("?{section}"),
            (_, true) => format!("?{section}&zh"),
        }
    }

    fn link(&self, Entry { name, target }: &Entry) -> Markup {
        let is_current = matches!(target, Target::Page(folder) if self.folder.split('/').next() == Some(folder));
        html! { a href=(self.href(*target)) aria-current=[is_current.then_some("page")] { (name.in_language(self.language)) } }
    }

    /// The page's own `actions` come last. `static/chapter/first.js` runs the theme's button.
    pub fn html(&self, actions: &Markup) -> Markup {
        let say = |text: &Text| text.in_language(self.language).to_owned();
        let other_tag = if self.language == Language::English { "zh-Hans" } else { "en" };
        let theme = say(&Text::new("Switch the theme", "切换主题"));
        html! {
            header.bar {
                a.mark href={ (self.root) (self.query("")) } { "Faultline" }
                nav.sections aria-label=(say(&Text::new("Site", "站点"))) {
                    @for (entry, below) in &MENU {
                        div {
                            (self.link(entry))
                            @if !below.is_empty() { div { @for entry in *below { (self.link(entry)) } } }
                        }
                    }
                }
                a.quiet.write.to-playground href=(self.href(PLAYGROUND.target)) { (glyph(icon::CODE)) span { (say(&PLAYGROUND.name)) } }
                a.quiet href=(self.href(Target::Section("search"))) aria-label=(say(&SEARCH)) { (glyph(icon::SEARCH)) }
                @if let Some(href) = self.translation {
                    a.quiet href=(href) hreflang=(other_tag) lang=(other_tag) { (say(&OTHER_LANGUAGE)) }
                }
                button.quiet.theme-switch aria-label=(theme) { (glyph(icon::THEME)) }
                (actions)
            }
        }
    }
}

fn glyph(path: &str) -> Markup {
    html! {
        svg width="1rem" height="1rem" viewBox="0 0 16 16" fill="none" stroke="currentColor" stroke-width="1.5" aria-hidden="true" {
            path d=(path) {}
        }
    }
}

/// The script that every page begins with, from the site's built `index.html`. It precedes the page's own policy, which
/// therefore need not allow it.
pub fn restore_address(index: &str) -> Markup {
    let script = index.split_once("<script id=\"restore-address\">").and_then(|(_, rest)| rest.split_once("</script>"));
    html! {
        @if let Some((script, _)) = script { script { (PreEscaped(script)) } }
    }
}

/// The elements that keep a static page for offline use, given the site's built `index.html`. `root` leads to that. A development
/// site has no version, and keeps nothing.
pub fn offline(index: &str, root: &str) -> Markup {
    let version = index.split_once("name=\"faultline-version\" content=\"").and_then(|(_, rest)| rest.split_once('"'));
    html! {
        @if let Some((version, _)) = version.filter(|(version, _)| !version.is_empty()) {
            meta name="faultline-version" content=(version);
            script src={ (root) "offline.js" } type="module" {}
        }
    }
}

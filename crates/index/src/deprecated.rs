//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

mod lookup {
    use crate::lookup::Excerpt;

    impl Excerpt {
        #[deprecated = "renamed to `spans`"]
        #[doc(hidden)]
        pub fn pieces(&self) -> Vec<(&str, bool)> {
            self.spans()
        }
    }
}

pub mod references {
    use crate::references::TextSpan;

    #[deprecated = "renamed to `TextSpan`"]
    pub type Piece<'a> = crate::references::TextSpan<'a>;

    #[deprecated = "renamed to `spans`"]
    pub fn pieces(text: &str) -> Vec<TextSpan<'_>> {
        crate::references::spans(text)
    }
}

#[expect(deprecated)]
pub mod front {
    use crate::subjects::{SCENARIO_COUNT, Subject, numbered};
    use faultline_scenario::catalogue::FRONT_SCENARIOS;
    use faultline_text::{Text, say};

    #[deprecated = "the front page no longer shows it"]
    pub const COURSE_INVITATION: Text = Text::new("Puzzles and graded exercises.", "故障挑战和自动判题的练习。");

    #[deprecated = "the front page no longer shows it"]
    pub const HISTORY_QUESTION: Text = Text::new("Is your Jepsen log linearizable?", "Jepsen 日志是否满足线性一致性？");

    #[deprecated = "the front page no longer shows it"]
    pub const CHECK_DESIGN: Text = Text::new("Check your own design", "检查你自己的设计");

    #[deprecated = "the front page no longer shows it"]
    pub const PLAYGROUND_INVITATION: Text =
        Text::new("Model-check a few dozen lines of Python.", "用 Python 建模，自动做模型检查。");

    #[deprecated = "the front page no longer shows it"]
    pub const INVITED_SANDBOX: &str = "raft-sandbox";

    #[deprecated = "the front page no longer shows it"]
    pub const SCENARIOS: Text = Text::new("Scenarios", "场景");

    #[deprecated = "the front page no longer shows it"]
    pub const LEARN: Text = Text::new("Learn a topic", "学习专题");

    #[deprecated = "the front page no longer shows it"]
    pub const BROWSE: Text = Text::new("Browse scenarios", "浏览场景");

    #[deprecated = "the front page no longer shows it"]
    pub const HISTORY_INVITATION: Text = Text::new(
        "Drop a Jepsen, JSON or CSV history here. It is checked in your browser and never uploaded.",
        "把 Jepsen、JSON 或 CSV 格式的历史文件拖到这里。检查在浏览器里完成，不会上传。",
    );

    #[deprecated = "the front page no longer shows it"]
    pub fn start(subject: &Subject) -> Text {
        let count = numbered().count();
        let name = &subject.name;
        say!("{count} topics. Start with {name}.", "{count} 个专题，从{name:#}开始。")
    }

    #[deprecated = "the front page no longer shows it"]
    pub fn scenario_count() -> Text {
        say!("{SCENARIO_COUNT} scenarios to replay, break and fix.", "{SCENARIO_COUNT} 个场景，可重放、可修复。")
    }

    #[deprecated = "the front page shows a sandbox"]
    pub const INTACT_SCENARIO: &str = "redis-lock-calm";
    #[deprecated = "the front page shows a sandbox"]
    pub const INTACT_LINK: &str = "#1/redis-lock-calm?until=60s";
    #[deprecated = "the front page shows a sandbox"]
    pub const CLICK_HINT: Text = Text::new("Click a node to crash it", "点击节点，让它宕机");
    #[deprecated = "the front page shows a sandbox"]
    pub const REPLAY: Text = Text::new("Replay", "重放");

    #[deprecated = "the front page shows a sandbox"]
    pub struct Variant {
        /// The ID of its scenario.
        pub id: &'static str,
        /// Its name on the switch.
        pub name: Text,
        pub title: Text,
    }

    #[deprecated = "the front page shows a sandbox"]
    pub const VARIANTS: [Variant; 2] = [
        Variant {
            id: FRONT_SCENARIOS[0],
            name: Text::new("Plain lock", "普通锁"),
            title: Text::new("One GC pause breaks a Redis lock", "一次 GC 停顿，Redis 锁就失效了"),
        },
        Variant {
            id: FRONT_SCENARIOS[1],
            name: Text::new("With fencing", "启用 fencing"),
            title: Text::new("A fencing token protects the data", "fencing token 防止数据被覆盖"),
        },
    ];
}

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
    use faultline_scenario::catalogue::FRONT_SCENARIOS;
    use faultline_text::Text;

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

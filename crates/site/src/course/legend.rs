//! How to read a program's run, for learners who come to it without the tour.

use crate::edition::Edition;
use crate::prose::with_code;
use faultline_text::Text;
use maud::{Markup, html};

/// An exercise's counterexample has the steps.
const STEPS: [Text; 2] = [
    Text::new(
        "Each node has a column, and time runs down. An arrow is a call, with its result after “→”. A blue tag shows the fields that the step changes.",
        "每个节点占一列，时间自上而下。箭头表示一次调用，“→”后面是返回值。蓝色标签是这一步修改的字段。",
    ),
    Text::new(
        "A solid label marks a fault, amber a timeout, and red the step that violates the property. “+” shows the messages that are left out.",
        "实心标签表示故障，黄色表示超时，红色是违反性质的那一步。点“+”可以展开省略的消息。",
    ),
];

/// A puzzle has the timeline, on which a fault can be injected at any instant.
const PUZZLE: [Text; 5] = [
    Text::new(
        "Each node has a line, and each arrow is a message. A diamond is a timer: the end of a `sleep`, a timeout, or a Redis TTL that expires.",
        "每个节点有一条时间线，每个箭头是一条消息。菱形表示定时器触发：`sleep` 结束、调用超时，或者 Redis 的 TTL 到期。",
    ),
    Text::new(
        "A yellow bar is a call that waits. A blue bar shows a field's value where no call is drawn, so it may begin after the change; the node's card is always current.",
        "黄色的条表示正在等待的调用。蓝色的条显示字段的值，它只画在没有调用的地方，所以可能晚于实际的修改；节点卡片上的值始终是最新的。",
    ),
    Text::new(
        "Step back to see what the red box covers. Idle time is cut out at each //, so ticks are not evenly spaced.",
        "后退一步，就能看到被红框挡住的部分。标有 // 的地方省略了空闲时间，所以刻度并不均匀。",
    ),
    Text::new(
        "“Crash” loses a node's memory. “Power loss” also loses what it has written but not yet synced to disk.",
        "“宕机”会丢失节点内存中的数据；“断电”还会丢失已经写入、但尚未刷盘的数据。",
    ),
    Text::new(
        "If you select a spot near several arrows, the fault menu's first list chooses among them.",
        "如果点到的位置附近有多个箭头，可以在故障菜单的第一个下拉框里选择。",
    ),
];

const SQL: Text = Text::new(
    "Arrows to a database show SQL: `get` and `scan` are SELECT, `add` and `update` are UPDATE, and `put` is an upsert. X marks an exclusive row lock, and S a shared one.",
    "发往数据库的箭头用 SQL 标注：`get` 和 `scan` 是 SELECT，`add` 和 `update` 是 UPDATE，`put` 是 upsert。X 表示行上的排他锁，S 表示共享锁。",
);

pub(super) fn legend(edition: Edition, is_puzzle: bool) -> Markup {
    let texts: &[Text] = if is_puzzle { &PUZZLE } else { &STEPS };
    html! {
        details id="legend" {
            summary { (edition.say("How to read a run", "怎么看运行图")) }
            ul.bullets.small {
                @for text in texts.iter().chain([&SQL]) { li { (with_code(&edition.words(text))) } }
            }
        }
    }
}

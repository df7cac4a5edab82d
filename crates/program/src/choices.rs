//! The words for what is unspecified (`docs/reference/language.md`).

use faultline_lang::System;
use faultline_sim::choice::{ChoiceKind, ChoicePoint};
use faultline_sim::time::Span;
use faultline_text::{Text, say};

/// What a node does with an option, as a verb phrase.
pub fn taken(kind: ChoiceKind, option: u64) -> Text {
    match kind {
        ChoiceKind::SetOrder => Text::new("reads a set in another order", "按另一种顺序遍历集合"),
        ChoiceKind::RowOrder => Text::new("scans the rows in another order", "按另一种顺序扫描行"),
        ChoiceKind::IdOrder if option == 1 => Text::new("gets an ID that sorts first", "生成了排序靠前的 ID"),
        ChoiceKind::IdOrder => Text::new("gets an ID that sorts last", "生成了排序靠后的 ID"),
        ChoiceKind::TaskStart => {
            let by = Span::micros(option).short();
            say!("starts a background task {by} late", "推迟 {by} 才启动后台任务")
        }
        ChoiceKind::Consumer => Text::new("delivers a message to another consumer", "把消息投递给另一个消费者"),
        ChoiceKind::RowCount => Text::new("counts only the rows that an update changed", "只统计 UPDATE 实际修改的行"),
        ChoiceKind::LetterCase => Text::new("compares strings case-insensitively", "比较字符串时不区分大小写"),
        ChoiceKind::Resend => Text::new("resends its command after the reset", "在连接重置后重发命令"),
    }
}

/// Why a real system may do that, and how a program stops depending on it.
pub fn explained(kind: ChoiceKind) -> Text {
    match kind {
        ChoiceKind::SetOrder => Text::new(
            "The order of a set is unspecified, and differs between processes. The model also chooses it again after each wait, although Python keeps the order of an unchanged set. Write list(…) once to reuse one order, or sorted(…) if the order matters.",
            "集合的遍历顺序没有保证，不同进程可能不同。模型在每次等待之后还会重新选择顺序，而 Python 中未修改的集合顺序不变。要沿用同一个顺序，请先用 list(…) 转换一次；如果依赖具体顺序，请使用 sorted(…)。",
        ),
        ChoiceKind::RowOrder => Text::new(
            "Rows come in any order unless order_by tells them apart. Order by a unique column if it matters.",
            "order_by 无法区分的行，其顺序没有保证。如果依赖顺序，请按唯一列排序。",
        ),
        ChoiceKind::IdOrder => Text::new(
            "The values of unique() are in no order, like random UUIDs. Use a counter or next_id() as a version.",
            "unique() 的值与随机 UUID 一样没有顺序。版本号请使用计数器或 next_id()。",
        ),
        ChoiceKind::TaskStart => Text::new(
            "A background task may start after later requests. Call it without wait=False if it must come first.",
            "后台任务可能晚于之后的请求启动。如果它必须先执行，请去掉 wait=False。",
        ),
        ChoiceKind::Consumer => {
            Text::new("A queue may give any message to any consumer.", "队列可能把任意消息投递给任意一个消费者。")
        }
        ChoiceKind::RowCount => Text::new(
            "MySQL counts only the changed rows of an update, unless the client sets CLIENT_FOUND_ROWS, which PyMySQL does not by default. If yours does, write Database(found_rows=True).",
            "除非客户端设置了 CLIENT_FOUND_ROWS，否则 MySQL 只统计 UPDATE 实际修改的行，而 PyMySQL 默认不设置。如果你的客户端设置了，请写 Database(found_rows=True)。",
        ),
        ChoiceKind::LetterCase => Text::new(
            "MySQL's default collation ignores case and accents. If the strings are meant to be equal, normalize them, as with lower(). If they must differ, give the column a binary collation, and write Database(collation=\"binary\").",
            "MySQL 默认的排序规则不区分大小写和重音。如果两个字符串本应相同，请先用 lower() 等方法规范化；如果必须区分，请给该列设置二进制排序规则，并写 Database(collation=\"binary\")。",
        ),
        ChoiceKind::Resend => Text::new(
            "redis-py, Lettuce and Redisson resend a command after a reset by default, although Redis may have run it. Make the step safe to repeat: add an ID to a set instead of counting, and check a result that only the first attempt gets. If your client never resends, write Redis(resends=False).",
            "连接重置后，redis-py、Lettuce 和 Redisson 默认会重发命令，即使 Redis 可能已经执行过。请让这一步可以安全地重复：用集合记录 ID 代替计数；只有第一次执行才能得到的结果，要再查询确认。如果你的客户端不会重发，请写 Redis(resends=False)。",
        ),
    }
}

/// A choice that a proof cannot cover.
#[derive(Clone, Copy)]
pub enum Uncovered {
    /// With this one, an event has too many outcomes.
    Excess(ChoicePoint),
    /// This line, or else a component, depends on the order of two IDs.
    IdOrder(u16),
    /// This line of the top level iterates over a set.
    TopLevel(u16),
}

impl Uncovered {
    /// For an event with these choices, after all that the system has evaluated so far.
    pub fn of(system: &System, made: &[ChoicePoint]) -> Option<Uncovered> {
        let excess = faultline_sim::choice::excess(made).map(Uncovered::Excess);
        let top_level = system.line_fixing_set.map(Uncovered::TopLevel);
        top_level.or(excess).or(system.line_ordering_ids().map(Uncovered::IdOrder))
    }

    /// It continues a sentence after a colon.
    pub fn explained(self) -> Text {
        let place = |line| {
            if line == 0 { Text::new("a component", "某个组件") } else { say!("line {line}", "第 {line} 行") }
        };
        match self {
            Uncovered::Excess(ChoicePoint { kind, line, .. }) => {
                let place = place(line);
                let advice = match kind {
                    ChoiceKind::SetOrder => Text::new("Write sorted(…).", "请写成 sorted(…)。"),
                    ChoiceKind::RowOrder => Text::new("Add order_by.", "请加上 order_by。"),
                    ChoiceKind::RowCount => Text::new("Set found_rows.", "请设置 found_rows。"),
                    ChoiceKind::LetterCase => Text::new("Set collation.", "请设置 collation。"),
                    ChoiceKind::Resend => Text::new("Make fewer calls at once.", "请减少同时进行的调用。"),
                    _ => Text::new("Start fewer tasks at once.", "请减少同时启动的任务。"),
                };
                say!("{place} has too many possible orders. {advice}", "{}可能的顺序太多。{}", place.zh, advice.zh)
            }
            Uncovered::IdOrder(line) => {
                let place = place(line);
                say!(
                    "{place} depends on the order of two unique() values, which is unspecified. Use a counter or next_id() instead.",
                    "{}依赖两个 unique() 值的顺序，而这个顺序没有保证。请改用计数器或 next_id()。",
                    place.zh
                )
            }
            Uncovered::TopLevel(line) => say!(
                "line {line} reads a set at the top level, where no search can try its other orders. Write sorted(…).",
                "第 {line} 行在顶层遍历集合，搜索无法尝试它的其他顺序。请写成 sorted(…)。"
            ),
        }
    }
}

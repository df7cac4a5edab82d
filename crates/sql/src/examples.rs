//! The examples of the SQL page. In their files, a comment has both languages: `-- English | 中文`.

use crate::link::Link;
use crate::options::Options;
use faultline_database::{Engine, Isolation};
use faultline_text::{Language, Text};

#[derive(Debug, PartialEq, Eq)]
pub struct Example {
    pub id: &'static str,
    pub title: Text,
    pub engine: Engine,
    pub isolation: Isolation,
    source: &'static str,
}

macro_rules! example {
    ($id:literal, $engine:ident, $isolation:ident, $en:literal, $zh:literal) => {
        Example {
            id: $id,
            title: Text::new($en, $zh),
            engine: Engine::$engine,
            isolation: Isolation::$isolation,
            source: include_str!(concat!("../examples/", $id, ".sql")),
        }
    };
}

pub static EXAMPLES: [Example; 9] = [
    example!("gap-lock", InnoDb, RepeatableRead, "Gap lock deadlock", "间隙锁死锁"),
    example!("which-locks", InnoDb, RepeatableRead, "Which locks does it take?", "这条语句加了哪些锁？"),
    example!("lock-order", Postgres, ReadCommitted, "Transfers in opposite directions", "互相转账导致死锁"),
    example!("foreign-key", InnoDb, RepeatableRead, "Foreign key deadlock", "外键死锁"),
    example!("duplicate-key", InnoDb, RepeatableRead, "Three inserts of one key", "唯一键冲突死锁"),
    example!("two-indexes", InnoDb, RepeatableRead, "One row through two indexes", "通过两个索引删除同一行"),
    example!("lost-update", InnoDb, RepeatableRead, "Lost update", "丢失更新"),
    example!("write-skew", Postgres, RepeatableRead, "Write skew", "写偏斜"),
    example!("job-queue", Postgres, ReadCommitted, "Job queue with SKIP LOCKED", "用 SKIP LOCKED 实现任务队列"),
];

impl Example {
    pub fn named(id: &str) -> Option<&'static Example> {
        EXAMPLES.iter().find(|example| example.id == id)
    }

    /// Its options and its SQL, with the comments in one language.
    pub fn link(&self, language: Language) -> Link {
        let translated = |line: &str| match line.strip_prefix("-- ").and_then(|comment| comment.split_once(" | ")) {
            Some((en, zh)) => format!("-- {}\n", if language == Language::English { en } else { zh }),
            None => format!("{line}\n"),
        };
        let options = Options { engine: Some(self.engine), isolation: Some(self.isolation), ..Options::default() };
        Link { source: self.source.lines().map(translated).collect(), options }
    }
}

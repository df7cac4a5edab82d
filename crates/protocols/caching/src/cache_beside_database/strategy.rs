//! Cache consistency strategies, each as the sequence of a writer's steps.

use super::settings::{FillFrom, Mistake, Settings};
use faultline_protocol::prelude::*;

/// The strategy that keeps the cache consistent with the database.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Strategy {
    /// update, then delete
    #[word("delete-after", "先更新数据库，再删缓存")]
    DeleteAfter,
    /// delete, then update
    #[word("delete-before", "先删缓存，再更新数据库")]
    DeleteBefore,
    /// delayed double delete
    #[word("delete-twice", "延迟双删")]
    DeleteTwice,
    /// dual write
    #[word("set", "双写")]
    Set,
    /// lease
    #[word("lease", "租约")]
    Lease,
    /// versioned, delete on write
    #[word("version-delete", "版本号，写时删除")]
    VersionDelete,
    /// versioned, set on write
    #[word("version-set", "版本号，写时更新")]
    VersionSet,
    /// CDC invalidation
    #[word("log-delete", "订阅 binlog，删缓存")]
    LogDelete,
    /// CDC with versioned set
    #[word("log-set", "订阅 binlog，按版本更新")]
    LogSet,
}

/// One step of a write request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Step {
    Mark,
    Commit,
    Delete,
    Set,
    /// Acknowledges the write to the user.
    Answer,
    Sleep,
}

impl Strategy {
    fn steps(self) -> &'static [Step] {
        use Step::*;
        match self {
            Strategy::DeleteAfter | Strategy::Lease | Strategy::VersionDelete => &[Commit, Delete, Answer],
            Strategy::DeleteBefore => &[Delete, Commit, Answer],
            Strategy::DeleteTwice => &[Delete, Commit, Answer, Sleep, Delete],
            Strategy::Set | Strategy::VersionSet => &[Commit, Set, Answer],
            Strategy::LogDelete | Strategy::LogSet => &[Commit, Answer],
        }
    }

    /// Whether the cache accepts only versions newer than the one that it holds.
    pub(crate) fn has_versions(self) -> bool {
        matches!(self, Strategy::VersionDelete | Strategy::VersionSet | Strategy::LogSet)
    }

    pub(crate) fn follows_log(self) -> bool {
        matches!(self, Strategy::LogDelete | Strategy::LogSet)
    }
}

/// The strategy's steps, adjusted for the remote marker and the selected mistake.
pub(crate) fn recipe(settings: &Settings) -> Vec<Step> {
    let mut steps = settings.strategy.steps().to_vec();
    if let [Step::Commit, _, Step::Answer] = steps[..] {
        match settings.mistake {
            // A version is known only after the commit.
            Mistake::BeforeCommit if settings.strategy != Strategy::VersionSet => steps.swap(0, 1),
            Mistake::AnswersEarly => steps.swap(1, 2),
            _ => {}
        }
    }
    if settings.fill_from == FillFrom::Marker {
        steps.insert(0, Step::Mark);
    }
    steps
}

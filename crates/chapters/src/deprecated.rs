//! Deprecated names, kept for programs written against an earlier release. Each module here is re-exported at the
//! path that it is named after.

pub mod live {
    use crate::Search;
    use crate::live::Outcome;
    use faultline_scenario::catalogue::Catalogue;
    use faultline_scenario::parsing::Read;

    #[deprecated = "renamed to `StartedRun`"]
    pub type Tried = crate::live::StartedRun;

    #[deprecated = "renamed to `check_task`"]
    pub fn judge(task: Search, barred: &[&str], link: &str, catalogue: Catalogue) -> Read<Outcome> {
        crate::live::check_task(task, barred, link, catalogue)
    }
}

pub mod root {
    #[deprecated = "the interview path has these chapters and more, in another order"]
    pub const INTERVIEW_PATH: [&str; 15] = [
        "cap",
        "read-write-splitting",
        "isolation-levels",
        "idempotency",
        "cache-consistency",
        "cache-stampede",
        "redis-lock",
        "message-loss",
        "ordering",
        "2pc",
        "tcc",
        "outbox",
        "rate-limiting",
        "sharding",
        "raft",
    ];

    #[deprecated = "renamed to `Fix`"]
    pub type Cure = crate::Fix;
}

//! Seata's TCC fence: one status row per branch, written in the same local transaction as the business data.
//!
//! A Cancel that finds no row inserts a SUSPENDED one (an *empty rollback*). A Try fails with a duplicate key if a row
//! exists, so it runs neither twice nor after its Cancel (*anti-hanging*). A late Try throws, whereas dtm's barrier
//! returns success.
//!
//! Source: Seata, `SpringFenceHandler` and `CommonFenceStoreSqls`.

use super::service_rows::Operation;
use serde::Serialize;

/// A branch's status in the fence table; Seata's codes are 1 to 4.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Status {
    Tried,
    Committed,
    RolledBack,
    Suspended,
}

impl Status {
    pub fn word(self) -> &'static str {
        match self {
            Status::Tried => "TRIED",
            Status::Committed => "COMMITTED",
            Status::RolledBack => "ROLLBACKED",
            Status::Suspended => "SUSPENDED",
        }
    }
}

/// The response to the caller.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Response {
    /// Try: the business method's result.
    Ok,
    /// Confirm or Cancel: the business method's result. On `false` the local transaction rolls back and is retried.
    BusinessResult,
    /// Done, now or before.
    True,
    /// The operation conflicts with the row's status.
    False,
    /// There is a row already.
    DuplicateKey,
    /// A Confirm found no row.
    RecordNotExists,
}

/// The fence's decision on an incoming operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Verdict {
    /// The row afterwards, if the local transaction commits.
    pub row: Option<Status>,
    /// Seata queues the row to be deleted, whatever it says by then: safe only because it issues one try for each branch.
    pub queues_delete: bool,
    /// Whether the business runs.
    pub runs: bool,
    /// The response.
    pub response: Response,
}

/// The decision table, by existing row and incoming operation.
pub fn decide(row: Option<Status>, operation: Operation) -> Verdict {
    let stays = |response| Verdict { row, queues_delete: false, runs: false, response };
    let runs = |after, response| Verdict { row: Some(after), queues_delete: false, runs: true, response };
    match (row, operation) {
        (None, Operation::Try) => runs(Status::Tried, Response::Ok),
        (Some(_), Operation::Try) => Verdict { queues_delete: true, ..stays(Response::DuplicateKey) },
        (None, Operation::Confirm) => stays(Response::RecordNotExists),
        (Some(Status::Tried), Operation::Confirm) => runs(Status::Committed, Response::BusinessResult),
        (Some(Status::Committed), Operation::Confirm) => stays(Response::True),
        (Some(Status::RolledBack | Status::Suspended), Operation::Confirm) => stays(Response::False),
        (None, Operation::Cancel) => Verdict { row: Some(Status::Suspended), ..stays(Response::True) },
        (Some(Status::Tried), Operation::Cancel) => runs(Status::RolledBack, Response::BusinessResult),
        (Some(Status::RolledBack | Status::Suspended), Operation::Cancel) => stays(Response::True),
        (Some(Status::Committed), Operation::Cancel) => stays(Response::False),
        // The fence guards TCC alone: nothing else ever arrives at it.
        (_, Operation::Action | Operation::Compensate | Operation::Message) => stays(Response::False),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The published table: the row that is there, what arrives, the row afterwards, whether the business runs, the answer.
    const TABLE: [(&str, &str, &str, &str, &str); 15] = [
        ("none", "try", "TRIED", "yes", "ok"),
        ("TRIED", "try", "TRIED (then async DELETE)", "no", "exception DuplicateKey"),
        ("COMMITTED", "try", "COMMITTED (then async DELETE)", "no", "exception DuplicateKey"),
        ("ROLLBACKED", "try", "ROLLBACKED (then async DELETE)", "no", "exception DuplicateKey"),
        ("SUSPENDED", "try", "SUSPENDED (then async DELETE)", "no", "exception DuplicateKey"),
        ("none", "confirm", "none", "no", "exception RecordNotExists"),
        ("TRIED", "confirm", "COMMITTED", "yes", "business result"),
        ("COMMITTED", "confirm", "COMMITTED", "no", "true"),
        ("ROLLBACKED", "confirm", "ROLLBACKED", "no", "false"),
        ("SUSPENDED", "confirm", "SUSPENDED", "no", "false"),
        ("none", "cancel", "SUSPENDED", "no", "true"),
        ("TRIED", "cancel", "ROLLBACKED", "yes", "business result"),
        ("ROLLBACKED", "cancel", "ROLLBACKED", "no", "true"),
        ("SUSPENDED", "cancel", "SUSPENDED", "no", "true"),
        ("COMMITTED", "cancel", "COMMITTED", "no", "false"),
    ];

    fn row(word: &str) -> Option<Status> {
        let all = [Status::Tried, Status::Committed, Status::RolledBack, Status::Suspended];
        all.into_iter().find(|status| status.word() == word)
    }

    #[test]
    fn matches_the_published_decision_table() {
        for (there, arrives, after, runs, response) in TABLE {
            let operations = [Operation::Try, Operation::Confirm, Operation::Cancel];
            let operation = operations.into_iter().find(|operation| operation.word() == arrives).expect("an operation");
            let verdict = decide(row(there), operation);
            let delete = if verdict.queues_delete { " (then async DELETE)" } else { "" };
            assert_eq!(format!("{}{delete}", verdict.row.map_or("none", Status::word)), after, "{there}, {arrives}");
            assert_eq!(verdict.runs, runs == "yes", "{there}, {arrives}");
            let said = match verdict.response {
                Response::Ok => "ok",
                Response::BusinessResult => "business result",
                Response::True => "true",
                Response::False => "false",
                Response::DuplicateKey => "exception DuplicateKey",
                Response::RecordNotExists => "exception RecordNotExists",
            };
            assert_eq!(said, response, "{there}, {arrives}");
        }
    }
}

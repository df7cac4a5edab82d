//! Transactional workloads, which need another kind of checker.

use super::Problem;
use super::edn::Edn;
use super::record::{Field, Record};
use crate::{History, Operation};
use faultline_text::{Text, say};

const ELLE: &str = "https://github.com/jepsen-io/elle";

/// The message for a record of such a workload. `text` is the whole history.
pub fn refusal(record: &Record, text: &str) -> Option<Text> {
    let function = record.get(Field::Function).and_then(Edn::name);
    let steps = record.get(Field::Value).and_then(Edn::members).unwrap_or_default();
    let is_step = |step: &Edn| match step.members() {
        Some([function, _, _]) => matches!(function.name(), Some("r" | "w" | "append" | "read" | "write")),
        _ => false,
    };
    let has_word = |word: &str| text.contains(&format!(":{word} ")) || text.contains(&format!("\"{word}\""));
    let workload = match function {
        Some("transfer") => "bank",
        Some("send") if !steps.is_empty() => "Kafka",
        _ if function != Some("txn") && !steps.first().is_some_and(is_step) => return None,
        _ if has_word("append") => "list-append",
        _ if has_word("send") => "Kafka",
        Some("read" | "write") => "long-fork",
        _ => "rw-register",
    };
    Some(message(workload, if function == Some("txn") { " (:txn)" } else { "" }))
}

/// A bank history that ends before its first transfer has only reads of all balances.
pub(super) fn refuse_balances(history: &History) -> Result<(), Problem> {
    let reads_map =
        |operation: &Operation| operation.found().and_then(|it| history.text(it)).is_some_and(|it| it.starts_with('{'));
    let only_reads = history.failed.is_empty() && history.operations.iter().all(|operation| operation.action.is_read());
    match history.operations.iter().find(|operation| only_reads && reads_map(operation)) {
        Some(read) if history.reading.initial.is_none() => Err(Problem::at(read.response, message("bank", ""))),
        _ => Ok(()),
    }
}

fn message(workload: &str, tag: &str) -> Text {
    let checker = match workload {
        "bank" => Text::new("Jepsen's jepsen.tests.bank", "Jepsen 的 jepsen.tests.bank"),
        _ => say!("Elle ({ELLE}) or Jepsen's own checker", "Elle（{ELLE}）或 Jepsen 自带的检查器"),
    };
    say!(
        "transactions{tag} are not supported, and this is the {workload} workload; check it with {checker}",
        "不支持事务{tag}，而这是 {workload} 负载；请使用 {checker:#}"
    )
}

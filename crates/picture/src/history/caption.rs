//! The caption of a history: its linearizability verdict so far.

use super::Shown;
use faultline_sim::show::Explained;
use faultline_text::Text;

pub fn told(shown: &Shown) -> Text {
    let has_answers = shown.history.operations.iter().any(|operation| operation.answered.is_some());
    match &shown.history.explained {
        Explained::InOrder(_) if !has_answers => Text::new("No operation has completed yet.", "尚无操作返回。"),
        Explained::InOrder(_) => Text::new(
            "Linearizable so far: a valid total order of operations exists.",
            "目前满足线性一致性：所有操作存在合法的全序。",
        ),
        Explained::Not(contradiction) => contradiction.text.clone(),
        Explained::Undecided => {
            Text::new("Inconclusive: too many possible orderings to check.", "尚无结论：可能的顺序太多，无法穷举。")
        }
    }
}

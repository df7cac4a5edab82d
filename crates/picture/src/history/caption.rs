//! The caption of a history: its linearizability verdict so far.

use super::Shown;
use faultline_sim::show::Explained;
use faultline_text::Text;

pub fn told(shown: &Shown) -> Text {
    let has_answers = shown.history.operations.iter().any(|operation| operation.answered.is_some());
    match &shown.history.explained {
        Explained::InOrder(_) if !has_answers => Text::new("No operation has completed yet.", "尚无操作返回。"),
        Explained::InOrder(_) => Text::new(
            "Linearizable so far: one total order explains every response.",
            "目前满足线性一致：存在一个全序能解释所有响应。",
        ),
        Explained::Not(contradiction) => contradiction.says.clone(),
        Explained::Undecided => {
            Text::new("Undecided: there are too many possible orders to check.", "尚无结论：可能的顺序太多，无法穷举。")
        }
    }
}

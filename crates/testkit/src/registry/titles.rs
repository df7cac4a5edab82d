//! Checks of scenarios' questions, which are titles of shared links and embeds.

use faultline_scenario::catalogue::{Catalogue, Listed};
use faultline_text::Text;

/// Openings of a question or its sentences that continue another scenario. "The same message arrives twice" does not.
const OPENINGS: [&str; 5] = ["same ", "the same partition ", "what about ", "and ", "but "];
/// Phrases that compare with another scenario, wherever they are.
const PHRASES: [&str; 11] = [
    " now ",
    " this time ",
    " as before ",
    " what then ",
    " instead . ",
    " again but ",
    " in the same way ",
    " the same crash ",
    " the same pause ",
    " the same failover ",
    " the same stall ",
];
/// Words after "the same" that repeat another scenario's cast: "The same two orders…".
const COUNTS: [&str; 4] = ["two", "three", "four", "five"];
const CHINESE_PHRASES: [&str; 9] =
    ["同样", "还是这", "但这次", "这次改", "这次是", "现在怎", "那反过来", "换成", "都不变"];

/// The words with which a question refers to a neighbour in the catalogue.
fn back_reference(question: &Text) -> Option<String> {
    let lower = question.en.to_lowercase().replace(['.', '?', ':'], " .").replace(',', "");
    let english = format!(". {lower} ");
    let openings = OPENINGS.iter().map(|opening| format!(". {opening}"));
    let casts = COUNTS.iter().map(|count| format!(" the same {count} "));
    let mut phrases = openings.chain(casts).chain(PHRASES.map(String::from));
    let in_english = phrases.find(|phrase| english.contains(phrase));
    let in_chinese = || CHINESE_PHRASES.into_iter().find(|phrase| question.zh.contains(phrase)).map(String::from);
    in_english.map(|phrase| phrase.trim_matches([' ', '.']).to_owned()).or_else(in_chinese)
}

pub fn every_question_stands_alone(catalogue: Catalogue) {
    let dependent = catalogue.scenarios().filter_map(|Listed { scenario_spec, .. }| {
        back_reference(&scenario_spec.question)
            .map(|words| format!("{}: “{words}” refers to another scenario", scenario_spec.id))
    });
    let dependent: Vec<String> = dependent.collect();
    assert!(dependent.is_empty(), "A link shows a question alone, so state the situation:\n{}", dependent.join("\n"));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn references_to_a_neighbour_are_found() {
        for (en, zh, words) in [
            ("The same crash, with quorums. Who decides?", "", Some("the same crash")),
            ("Raft: Same weights. Who wins?", "", Some("same")),
            ("The same two orders run. Who wins?", "", Some("the same two")),
            ("Orders rejects its step. What now?", "", Some("now")),
            ("The response is lost again, but this time it is retried.", "", Some("this time")),
            ("Who holds the lock?", "同样的停顿，锁归谁？", Some("同样")),
            ("The same change is sent twice. Is it known?", "这次写入还在吗？", None),
            ("Waiters subscribe instead of polling. Why?", "", None),
        ] {
            assert_eq!(back_reference(&Text::new(en, zh)).as_deref(), words, "{en}");
        }
    }
}

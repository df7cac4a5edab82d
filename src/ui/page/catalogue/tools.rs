//! The tools that a search suggests beside the scenarios.

use faultline_index::front::SQL_INVITATION;
use faultline_shop::QUESTION;
use faultline_state::address::{HISTORY, SQL};
use faultline_text::{Language, Text};
use yew::prelude::*;

const SHOP_WORDS: [&str; 11] = [
    "concurren",
    "highload",
    "systemdesign",
    "bottleneck",
    "capacity",
    "qps",
    "高并发",
    "系统设计",
    "瓶颈",
    "容量",
    "压测",
];
const HISTORY_WORDS: [&str; 8] = ["histor", "lineari", "jepsen", "knossos", "maelstrom", "porcupine", "历史", "线性"];
const SQL_WORDS: [&str; 13] = [
    "sql",
    "deadlock",
    "innodb",
    "postgres",
    "gap lock",
    "next-key",
    "for update",
    "isolation",
    "死锁",
    "间隙锁",
    "临键锁",
    "行锁",
    "隔离级别",
];

fn mentions(query: &str, words: &[&str]) -> bool {
    let query = query.to_ascii_lowercase();
    words.iter().any(|word| query.contains(word))
}

pub fn shop(query: &str, language: Language) -> Option<Html> {
    let is_sought = mentions(&query.split_whitespace().collect::<String>(), &SHOP_WORDS);
    is_sought.then(|| {
        html! { <a class="to-chapter" href={format!("#{}", faultline_link::Route::Shop)}><b>{ QUESTION.in_language(language) }</b></a> }
    })
}

pub fn history(query: &str, language: Language) -> Option<Html> {
    let label = Text::new("Check your own history for linearizability", "检查你自己的历史记录是否线性一致");
    mentions(query, &HISTORY_WORDS).then(|| onward(HISTORY, &label, language))
}

/// A question about a statement's locks leads to the example that answers it.
pub fn sql(query: &str, language: Language) -> Option<Html> {
    // The product's name alone says nothing about locks.
    if !mentions(&query.to_ascii_lowercase().replace("mysql", ""), &SQL_WORDS) {
        return None;
    }

    if mentions(query, &["lock", "锁"]) && !mentions(query, &["deadlock", "死锁"]) {
        let label = Text::new("Which locks does your SQL statement take?", "你的 SQL 语句加了哪些锁？");
        return Some(onward(&format!("{SQL}?example=which-locks"), &label, language));
    }
    Some(onward(SQL, &SQL_INVITATION, language))
}

fn onward(link: &str, label: &Text, language: Language) -> Html {
    html! { <p><a class="onward" href={format!("#{link}")}>{ label.in_language(language) }</a></p> }
}

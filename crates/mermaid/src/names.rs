//! Python names for a diagram's participants, messages and conditions.

use crate::syntax::Participant;

const WORDS_MAX: usize = 3;
const BYTES_MAX: usize = 24;
/// Python's keywords, and the names that mean something in the language, in its links or in every converted program.
const RESERVED: &str = "and as assert async await break case class continue def del elif else except finally for from \
    global if import in is lambda match nonlocal not or pass raise return self try while with yield abs all any bool \
    dict enumerate int isinstance iter len list max min next range repr reversed set sorted str sum tuple zip print \
    action always assume auto dataclass days durable eventually field hours logging main many minutes ms name now \
    number param peers replace restarted seconds sender sleep sometimes stored time timeout timer unique wait_until \
    write execute multi pipeline savepoint transaction consume handled received retry at_most_once not_lost";
/// The words of a participant that say what it is, with the ending of a class's name that gives it that shape.
const SHAPES: [(&str, &str); 4] = [
    ("Client", "actor user client customer 用户 客户端"),
    ("Database", "database db postgres postgresql mysql mongodb dynamodb 数据库"),
    ("Cache", "cache redis memcached 缓存"),
    ("Queue", "queue kafka mq rabbitmq rocketmq sqs 消息队列"),
];

/// The names that a program has so far.
#[derive(Default)]
pub(crate) struct Names(Vec<String>);

impl Names {
    /// A new name from the first of these texts that has a Latin word.
    pub fn fresh(&mut self, texts: &[&str]) -> String {
        let stem = texts.iter().map(|text| slug(text)).find(|slug| !slug.is_empty()).unwrap_or_default();
        let mut name = stem.clone();
        let mut number = 1;
        while self.0.contains(&name) || RESERVED.split(' ').any(|word| word == name) {
            number += 1;
            name = format!("{stem}_{number}");
        }
        self.0.push(name.clone());
        name
    }
}

/// "POST /refundRequests $80" is `post_refund_requests`.
fn slug(text: &str) -> String {
    let mut slug = String::new();
    for word in words(text).iter().skip_while(|word| word.starts_with(|it: char| it.is_ascii_digit())).take(WORDS_MAX) {
        if slug.is_empty() {
            slug.extend(word.chars().take(BYTES_MAX));
        } else if slug.len() + word.len() < BYTES_MAX {
            slug = format!("{slug}_{word}");
        }
    }
    slug
}

fn words(text: &str) -> Vec<String> {
    let mut spaced = String::new();
    let mut follows_lower_case = false;
    for letter in text.chars() {
        if follows_lower_case && letter.is_ascii_uppercase() {
            spaced.push(' ');
        }
        spaced.push(if letter.is_ascii_alphanumeric() { letter.to_ascii_lowercase() } else { ' ' });
        follows_lower_case = letter.is_ascii_lowercase();
    }
    spaced.split_whitespace().map(str::to_owned).collect()
}

/// `Redis`, `Queue` and `Database` are built in, so no class is named after a single word unless it has an ending.
pub(crate) fn class(participant: &Participant, variable: &str) -> String {
    let described = format!("{} {}", participant.kind, participant.label);
    let last = words(&participant.label).pop().unwrap_or_default();
    let is_named = |word: &str| {
        [&*last, &participant.label.to_lowercase()].contains(&word)
            || words(&participant.kind).iter().any(|own| own == word)
            || (!word.is_ascii() && described.ends_with(word))
    };
    let shape = SHAPES.iter().find(|(_, words)| words.split(' ').any(is_named)).map(|(ending, _)| *ending);

    let name = faultline_program::proper(variable)
        .split(' ')
        .map(faultline_program::proper)
        .collect::<String>()
        .replace(' ', "");
    match shape {
        Some("Database" | "Queue") if shape == Some(&name) => format!("Main{name}"),
        Some(ending) if name.ends_with(ending) => name,
        Some(ending) => name + ending,
        None if variable.contains('_') && !name.ends_with("Error") => name,
        None => name + "Node",
    }
}

//! The names of a program's nodes and messages, which the simulator needs as `&'static str`.

use crate::description::{Description, find};
use crate::picture::LABEL_MAX;
use crate::{database, titles};
use faultline_lang::{Body, Component, Message, Module, Symbol, TimerKind, excerpt};
use faultline_protocol::Term;
use faultline_protocol::card::literal;
use faultline_text::{Text, say};
use std::sync::{Mutex, PoisonError};

pub const RECORD: &str = "durable-fields";
const SWITCH_MASTER: &str = "switch-master";
/// What the kinds of a method's response and failure add to its name.
const REPLY: &str = "-reply";
const FAILED: &str = "-failed";

/// Each distinct name is leaked once.
pub fn intern(name: &str) -> &'static str {
    static NAMES: Mutex<Vec<&'static str>> = Mutex::new(Vec::new());
    let mut names = NAMES.lock().unwrap_or_else(PoisonError::into_inner);
    let index = names.binary_search(&name).unwrap_or_else(|index| {
        names.insert(index, name.to_owned().leak());
        index
    });
    names[index]
}

/// A name as a key in links: `SEND_KEY` is `send-key`.
pub fn key(name: &str) -> &'static str {
    intern(&name.to_ascii_lowercase().replace('_', "-"))
}

pub fn timer(kind: TimerKind) -> &'static str {
    match kind {
        TimerKind::Timeout => "timeout",
        TimerKind::Sleep => "sleep",
        TimerKind::Start => faultline_sim::choice::LATE_START,
    }
}

/// For each method, the kinds of its request, its response and its failure.
#[derive(Debug)]
pub struct Kinds(Vec<(Symbol, [&'static str; 3])>);

impl Kinds {
    pub fn of(module: &Module) -> Kinds {
        let kinds = |method| {
            // In a link, a kind must not look like a node.
            let request = if module.is_variable(method) { "-request" } else { "" };
            (method, [request, REPLY, FAILED].map(|suffix| intern(&[module.name(method), suffix].concat())))
        };
        Kinds(module.methods().into_iter().map(kinds).collect())
    }

    pub fn get(&self, message: &Message) -> &'static str {
        let index = match message.body {
            Body::Request { .. } => 0,
            Body::Response { .. } => 1,
            Body::Failure { .. } | Body::Misuse { .. } => 2,
            Body::SwitchMaster { .. } => return SWITCH_MASTER,
        };
        self.0.iter().find(|(method, _)| *method == message.method).map_or("", |(_, kinds)| kinds[index])
    }

    pub fn terms(&self, module: &Module, description: Option<&Description>) -> Vec<Term> {
        let term = |kind, label, gloss| Term { kind, label, gloss };
        let has_statements = description.is_some() && module.components().any(|it| it == Component::Database);
        let mut terms = Vec::new();
        for (method, [request, response, failure]) in &self.0 {
            let method = module.name(*method);
            let declared = description.and_then(|description| find(description.messages, method));
            let statement = has_statements.then(|| database::verb(method)).flatten();
            let statement = statement.map(|verb| (Text::same(verb), Text::new("An SQL statement.", "一条 SQL 语句。")));
            let (name, gloss) = match declared.map(|view| (view.name.clone(), view.gloss.clone())).or(statement) {
                Some(texts) => texts,
                // Local methods are no messages. A description has all that are.
                None if description.is_some() || (method == "main" && !module.source.contains(".main(")) => continue,
                None => (
                    literal(excerpt(titles::label_of_method(module, method).unwrap_or(method), LABEL_MAX)),
                    Text::new("A call of this method.", "对该方法的调用。"),
                ),
            };
            terms.extend([
                term(request, name.clone(), gloss),
                term(
                    response,
                    say!("{name} response", "{name:#} 响应"),
                    Text::new("The method's return value.", "方法的返回值。"),
                ),
                term(
                    failure,
                    say!("{name} failure", "{name:#} 失败响应"),
                    Text::new("The method raised an exception.", "方法抛出了异常。"),
                ),
            ]);
        }
        terms.extend([
            term(
                SWITCH_MASTER,
                Text::same("+switch-master"),
                Text::new("Announces the new Redis primary.", "通知新的 Redis 主库。"),
            ),
            term(
                RECORD,
                Text::new("durable fields", "持久化字段"),
                Text::new("The fields that survive a crash.", "宕机后仍会保留的字段。"),
            ),
            term(
                timer(TimerKind::Timeout),
                Text::new("timeout", "超时"),
                Text::new("The time limit of a wait.", "等待的时限。"),
            ),
            term(timer(TimerKind::Sleep), Text::same("sleep"), Text::new("The end of a sleep(…).", "sleep(…) 结束。")),
            term(
                timer(TimerKind::Start),
                Text::new("task start", "任务启动"),
                Text::new("A background task starts late.", "后台任务延迟启动。"),
            ),
        ]);
        terms
    }
}

//! The words on a row.

use super::exchanges::Traffic;
use super::gaps::Gap;
use super::order::{Item, is_late, lateness};
use super::{Arrow, Leg, Source};
use crate::story::{category, hash, term};
use faultline_explanation::Component;
use faultline_protocol::card::literal;
use faultline_sim::fault::Fault;
use faultline_sim::sorted::sort_by_key;
use faultline_sim::time::Span;
use faultline_sim::trace::{EventIndex, Loss, MessageIndex, StepKind, StretchKind};
use faultline_text::{Text, counted, grouped, say};

/// How many kinds of message a fold names.
const FOLD_KINDS_MAX: usize = 2;

impl Source<'_> {
    /// A fault or a local event in a few words, or else its narration.
    pub(crate) fn local_label(self, event: EventIndex) -> Text {
        self.written_label(Item::Local(event))
            .or_else(|| self.term_of(event))
            .or_else(|| self.startup_or_timer_label(event))
            .unwrap_or_else(|| self.worded_run().scene(event).narration)
    }

    /// Only a program's events have one.
    fn startup_or_timer_label(self, event: EventIndex) -> Option<Text> {
        if !self.is_own_program() {
            return None;
        }
        if self.kind(event) != StepKind::Start {
            return self.timer_label(event);
        }

        Some(match self.local_update(event) {
            Some(update) => say!("{update} at startup", "启动时{update:#}"),
            None => Text::new("Runs its startup code", "执行启动逻辑"),
        })
    }

    pub(crate) fn expiry_label(self, index: usize) -> Text {
        self.written_label(Item::Expiry(index)).unwrap_or_else(|| self.worded_story().expiries[index].label.clone())
    }

    /// The standard name of a fault or a local event, if it has one. It does not name the node.
    pub(crate) fn term_of(self, event: EventIndex) -> Option<Text> {
        let run = self.run;
        let fault = |index| run.scenario.faults.get(usize::from(index));
        Some(match self.kind(event) {
            StepKind::Inject(index) => fault(index).map_or(Text::NONE, |fault| self.fault_label(fault)),
            StepKind::Heal(index) => match fault(index) {
                Some(Fault::Pause { .. }) => Text::new("Resumed", "恢复运行"),
                Some(Fault::Partition { .. }) => Text::new("Partition healed", "网络分区恢复"),
                _ => Text::new("Latency is back to normal", "网络延迟恢复正常"),
            },
            // A program's timers have no names of their own.
            StepKind::Fire(timer) if run.scenario.protocol.source().is_none() && self.is_timeout(event) => {
                term(run, run.trace.local(timer).name.kind)
            }
            StepKind::Disconnected(peer) => {
                let peer = self.name(peer);
                say!("Connection to {peer} lost", "与{peer:#}的连接断开")
            }
            _ => return None,
        })
    }

    /// Whether a timer is a timeout, and not a pause between two requests.
    pub fn is_timeout(self, event: EventIndex) -> bool {
        let StepKind::Fire(timer) = self.kind(event) else { return false };
        self.run.scenario.protocol.timeout_timers().contains(&self.run.trace.local(timer).name.kind)
    }

    /// "4 × create → created lock-1 … lock-4", "commit (lost: partition)".
    pub(crate) fn arrow_label(self, traffic: &Traffic, arrow: &Arrow) -> Text {
        let label = self.request_label(traffic, arrow);
        if arrow.responses.is_empty() {
            return label;
        }

        let kinds = self.response_kinds(arrow);
        let responses = joined(kinds.iter().map(|kind| self.response_label(kind, self.is_divided(arrow))), "; ");
        let en = without_topic(&label.en, &responses.en, ": ");
        let whole = say!("{label} → {en}", "{} → {}", label.zh, without_topic(&label.zh, &responses.zh, "："));

        // A picture itemises such a row, and has crosses for this.
        let lost = self.lost(arrow);
        let is_unsaid = self.is_divided(arrow) && !lost.is_empty() && self.dropped(&lost).is_none();
        if is_unsaid { joined([whole, self.unreached(&lost)].into_iter(), "; ") } else { whole }
    }

    /// Whether it is a broadcast to which not every receiver gives the same response.
    pub(crate) fn is_divided(self, arrow: &Arrow) -> bool {
        let is_partial = (1..arrow.messages.len()).contains(&arrow.responses.len());
        self.has_one_sender(&arrow.messages) && (is_partial || self.response_kinds(arrow).len() > 1)
    }

    pub(crate) fn response_kinds(self, arrow: &Arrow) -> Vec<Vec<MessageIndex>> {
        let is_exact = self.is_own_program() || (self.has_one_sender(&arrow.messages) && arrow.to.len() > 1);
        by_kind(&arrow.responses, &|message| match &self.label(message).long.en {
            words if is_exact => hash(0, &mut words.bytes()),
            words => category(0, words),
        })
    }

    pub fn response_label(self, responses: &[MessageIndex], names_senders: bool) -> Text {
        let label = self.summary(responses);
        let senders = self.names(&responses.iter().map(|it| self.message(*it).name.from).collect::<Vec<_>>());
        if names_senders { say!("{label} (from {senders})", "{}（{}）", label.zh, senders.zh) } else { label }
    }

    fn has_one_sender(self, messages: &[MessageIndex]) -> bool {
        messages.windows(2).all(|pair| self.message(pair[0]).name.from == self.message(pair[1]).name.from)
    }

    /// An arrow's label without its responses.
    pub fn request_label(self, traffic: &Traffic, arrow: &Arrow) -> Text {
        let messages = &arrow.messages;

        let mut label = self.summary(messages);
        match self.component(self.message(messages[0]).name.to) {
            Some(Component::Database) if arrow.leg == Leg::Arrival => label = self.recalled(label),
            Some(Component::Queue) => {}
            _ => {
                if let Some(call) = self.answered_call(traffic, messages[0]) {
                    label = self.outcome(&call, messages[0], &label);
                }
            }
        }
        if !self.has_one_sender(messages) {
            label = times(messages.len(), &label);
        }

        match self.remark(arrow) {
            Some(remark) => say!("{label} ({remark})", "{}（{}）", label.zh, remark.zh),
            None => label,
        }
    }

    /// A program's response is a bare value, so it names its call, if that is one word.
    fn answered_call(self, traffic: &Traffic, response: MessageIndex) -> Option<Text> {
        if !self.is_own_program() {
            return None;
        }

        let call = self.call_label(traffic.requests[response as usize]?);
        if call.en.contains(' ') { None } else { Some(call) }
    }

    /// "pay returns 7", "pay fails: no stock".
    pub fn outcome(self, call: &Text, response: MessageIndex, label: &Text) -> Text {
        match self.failure_reason(response) {
            Some(reason) => say!("{call} fails: {reason}", "{call:#}失败：{reason}"),
            None => say!("{call} returns {label}", "{call:#}返回{label:#}"),
        }
    }

    fn lost(self, arrow: &Arrow) -> Vec<MessageIndex> {
        arrow.messages.iter().copied().filter(|it| self.is_lost(*it)).collect()
    }

    fn remark(self, arrow: &Arrow) -> Option<Text> {
        let Arrow { messages, responses, leg, .. } = arrow;
        let lost = self.lost(arrow);
        match (leg, &lost[..]) {
            (Leg::Departure, _) => Some(self.departure(arrow)),
            (Leg::Arrival, []) => Some(self.arrival(messages[0])),
            (Leg::Duplicate, []) => Some(Text::new("duplicate", "重复投递")),
            (Leg::Whole, []) if self.is_own_program() && self.is_retry(messages[0]) => Some(Text::new("retry", "重试")),
            (Leg::Whole, []) => is_late(self, messages[0]).then(|| self.arrival(messages[0])),
            (_, [first, ..]) if lost.len() == messages.len() => {
                let reason = match self.loss(*first) {
                    Some(reason) if lost.iter().all(|it| self.loss(*it).as_ref() == Some(&reason)) => reason,
                    _ => Text::new("lost", "丢失"),
                };
                let is_delayed = *leg == Leg::Whole && is_late(self, *first);
                Some(if is_delayed { say!("delayed, then {reason}", "延迟，{}", reason.zh) } else { reason })
            }
            // The crosses show who misses a broadcast, and the responses name the others.
            _ if !responses.is_empty() => self.dropped(&lost),
            _ => Some(self.unreached(&lost)),
        }
    }

    fn receiver_names(self, messages: &[MessageIndex]) -> Text {
        let receivers: Vec<_> = messages.iter().map(|it| self.message(*it).name.to).collect();
        self.names(&receivers)
    }

    fn unreached(self, lost: &[MessageIndex]) -> Text {
        let receivers = self.receiver_names(lost);
        say!("does not reach {receivers}", "未送达{receivers:#}")
    }

    /// A drop is a fault, and has no other row that would name it.
    fn dropped(self, lost: &[MessageIndex]) -> Option<Text> {
        let mut dropped = lost.to_vec();
        dropped.retain(|it| self.ends(*it).any(|end| self.kind(end) == StepKind::Lose(*it, Loss::Dropped)));

        let missing = self.receiver_names(&dropped);
        if missing == Text::NONE {
            return None;
        }
        Some(say!("dropped on the way to {missing}", "发往{missing:#}的请求丢失"))
    }

    pub fn summary(self, messages: &[MessageIndex]) -> Text {
        let written = messages.iter().find_map(|message| self.written_label(Item::Send(*message)));
        let label = written.unwrap_or_else(|| self.common_label(messages));
        match messages.iter().find_map(|message| self.annotations.details.at(Item::Send(*message))) {
            Some(detail) => {
                let detail = self.expand(detail);
                say!("{label}, {detail}", "{}，{}", label.zh, detail.zh)
            }
            None => label,
        }
    }

    /// The labels of similar messages: one if they are equal, and otherwise the first and the last.
    fn common_label(self, messages: &[MessageIndex]) -> Text {
        let mut labels: Vec<(Text, MessageIndex)> = Vec::new();
        for &message in messages {
            let label = self.plain().own_label(message);
            if labels.iter().all(|(known, _)| *known != label) {
                labels.push((label, message));
            }
        }

        let is_mixed = labels.iter().any(|(label, _)| category(0, &label.en) != category(0, &labels[0].0.en));
        match &labels[..] {
            [] => Text::NONE,
            [(_, only)] => self.own_label(*only),
            _ if is_mixed && messages.iter().all(|it| self.label(*it).short == self.label(messages[0]).short) => {
                self.worded_label(messages[0]).short.clone()
            }
            [(_, first), between @ .., (_, last)] => {
                let first = self.own_label(*first);
                let last = self.own_label(*last);
                let separator = if between.is_empty() { " / " } else { " … " };
                let abridged =
                    |first: &str, last: &str| format!("{first}{separator}{}", without_common_words(first, last));
                Text { en: abridged(&first.en, &last.en).into(), zh: abridged(&first.zh, &last.zh).into() }
            }
        }
    }

    fn own_label(self, message: MessageIndex) -> Text {
        self.named_result(message).unwrap_or_else(|| self.full_label(message))
    }

    pub fn full_label(self, message: MessageIndex) -> Text {
        let usual = &self.worded_label(message).long;
        let source = self.run.scenario.protocol.source();
        let full = source.and_then(|source| source.full_label(&self.run.topology, self.message(message), usual));
        let full = full.unwrap_or_else(|| usual.clone());
        if self.has_own_labels() { self.brief_label(message, full) } else { full }
    }

    fn loss(self, message: MessageIndex) -> Option<Text> {
        let loss = self.ends(message).find_map(|end| match self.kind(end) {
            StepKind::Lose(_, loss) => Some(loss),
            _ => None,
        })?;
        Some(match loss {
            Loss::Dropped => Text::new("dropped", "丢失"),
            Loss::Partitioned => Text::new("lost: partition", "因分区丢失"),
            Loss::ReceiverDown => Text::new("lost: receiver is down", "接收方已宕机"),
            Loss::ConnectionBroken => Text::new("lost: connection broken", "连接已断开"),
        })
    }

    /// Half an arrow does not show a distant receiver.
    fn departure(self, Arrow { from, to, messages, .. }: &Arrow) -> Text {
        let is_delayed = is_late(self, messages[0]) && !self.awaits_resume(messages[0]);
        let state = if is_delayed { Text::new("delayed", "延迟") } else { Text::new("in flight", "在途") };
        match from[..] {
            [from] if to.iter().any(|to| from.abs_diff(*to) > 1) => {
                let receiver = self.receiver_names(messages);
                let state_on_way = if is_delayed { "delayed on its way" } else { "on its way" };
                say!("{state_on_way} to {receiver}", "发往{receiver:#}，{state:#}")
            }
            _ => state,
        }
    }

    /// Whether a message is late only because its receiver is paused.
    pub(crate) fn awaits_resume(self, index: MessageIndex) -> bool {
        let message = self.message(index);
        let end = self.ends(index).next().map(|end| self.at(end));
        let mut own = self.run.trace.stretches.iter().filter(|stretch| stretch.node == message.name.to);
        own.any(|it| it.what == StretchKind::Paused && it.to.map(|to| self.at(to)) == end)
    }

    fn arrival(self, message: MessageIndex) -> Text {
        if self.awaits_resume(message) {
            return Text::new("received after the pause", "停顿结束后才收到");
        }
        if !is_late(self, message) || self.run.scenario.schedule.is_some() {
            return Text::new("arrives", "到达");
        }
        let late = lateness(self, message).short();
        if self.is_ignored(message) {
            say!("arrives {late} late: ignored", "迟到 {late}，被忽略")
        } else {
            say!("arrives {late} late", "迟到 {late}")
        }
    }

    /// "Over 30 s: 12 × SET NX → nil", "30 s later".
    pub(crate) fn fold_label(self, traffic: &Traffic, gap: &Gap) -> Text {
        let requests: Vec<MessageIndex> = gap.hidden.iter().copied().filter(|it| !traffic.is_response(*it)).collect();
        if self.has_own_labels()
            && let Some(label) = self.repeated_call(&requests, gap.lasts)
        {
            return label;
        }

        let mut kinds = by_kind(&requests, &|message| category(0, &self.label(message).short.en));
        sort_by_key(&mut kinds, |kind| (self.label(kind[0]).is_routine, usize::MAX - kind.len()));

        let named = kinds.iter().take(FOLD_KINDS_MAX);
        let mut phrases: Vec<Text> = named.map(|kind| self.repeats(traffic, kind, gap.events.end)).collect();
        let others: usize = kinds.iter().skip(FOLD_KINDS_MAX).map(Vec::len).sum();
        if others > 0 {
            let messages = counted(others as u64, "other message");
            phrases.push(say!("{messages}", "另有 {} 条消息", grouped(others as u64)));
        }
        let messages = joined(phrases.into_iter(), ", ");

        let is_idle = requests.len() < 2 || requests.iter().all(|it| self.is_background(*it) && !self.is_lost(*it));
        match gap.lasts.map(Span::short) {
            Some(lasts) if is_idle => say!("{lasts} later", "{lasts} 后"),
            Some(lasts) => say!("Over {lasts}: {messages}", "{lasts} 内：{}", messages.zh),
            None => say!("Not shown: {messages}", "已省略：{}", messages.zh),
        }
    }

    /// Requests of one kind, with their response if they all get the same before the fold's `end`.
    fn repeats(self, traffic: &Traffic, requests: &[MessageIndex], end: EventIndex) -> Text {
        let shared = shared_label(requests, &|request| Some(self.folded_request_label(request)));
        let mut label = shared.unwrap_or_else(|| term(self.run, self.message(requests[0]).name.kind));
        if requests.len() > 1 {
            label = times(requests.len(), &label);
        }

        if !self.label(requests[0]).is_routine
            && let Some(response) = shared_label(requests, &|request| self.folded_response_label(traffic, request, end))
        {
            return say!("{label} → {response}", "{} → {}", label.zh, response.zh);
        }
        if requests.iter().all(|it| self.is_lost(*it)) {
            return say!("{label} (lost)", "{}（丢失）", label.zh);
        }
        label
    }

    fn folded_request_label(self, request: MessageIndex) -> Text {
        if self.has_own_labels() { self.call_label(request) } else { self.worded_label(request).short.clone() }
    }

    /// `None` unless the response to a request arrives before the fold's `end`.
    fn folded_response_label(self, traffic: &Traffic, request: MessageIndex, end: EventIndex) -> Option<Text> {
        let response = traffic.response(request)?;
        if self.is_lost(response) || self.ends(response).all(|arrival| arrival >= end) {
            return None;
        }
        Some(if self.has_own_labels() { self.full_label(response) } else { self.worded_label(response).long.clone() })
    }
}

/// The label of the first message, if all have the same.
fn shared_label(messages: &[MessageIndex], label: &dyn Fn(MessageIndex) -> Option<Text>) -> Option<Text> {
    let first = label(messages[0])?;
    messages.iter().all(|it| label(*it).as_ref() == Some(&first)).then_some(first)
}

/// "Client 1: holds the lock".
pub fn titled(names: &Text, label: &Text) -> Text {
    if *names == Text::NONE { label.clone() } else { say!("{names}: {label}", "{}：{}", names.zh, label.zh) }
}

fn times(count: usize, label: &Text) -> Text {
    let count = grouped(count as u64);
    say!("{count} × {label}", "{count} × {}", label.zh)
}

/// Groups messages by a key, in the order of first occurrence.
fn by_kind(messages: &[MessageIndex], key: &dyn Fn(MessageIndex) -> u32) -> Vec<Vec<MessageIndex>> {
    let mut kinds: Vec<(u32, Vec<MessageIndex>)> = Vec::new();
    for message in messages {
        let key = key(*message);
        match kinds.iter_mut().find(|(own, _)| *own == key) {
            Some((_, kind)) => kind.push(*message),
            None => kinds.push((key, vec![*message])),
        }
    }
    kinds.into_iter().map(|(_, kind)| kind).collect()
}

pub(super) fn joined(parts: impl Iterator<Item = Text>, separator: &str) -> Text {
    let zh = match separator {
        ", " => "、",
        "; " => "；",
        _ => separator,
    };
    let join = |all: Text, next: Text| Text {
        en: [&all.en, separator, &next.en].concat().into(),
        zh: [&all.zh, zh, &next.zh].concat().into(),
    };
    parts.reduce(join).unwrap_or_else(|| literal(""))
}

/// The end of `last`, from the first word in which it differs from `first`.
fn without_common_words<'a>(first: &str, last: &'a str) -> &'a str {
    let common = first.split_inclusive(' ').zip(last.split_inclusive(' ')).take_while(|(one, other)| one == other);
    let length: usize = common.map(|(word, _)| word.len()).sum();
    let rest = &last[length..];
    if rest.is_empty() { last } else { rest }
}

/// A response without the "order 1: " or ": order 1" that its request has too.
fn without_topic<'a>(request: &str, response: &'a str, colon: &str) -> &'a str {
    if let Some(topic) = request.split_inclusive(colon).next()
        && topic.ends_with(colon)
        && let Some(rest) = response.strip_prefix(topic)
    {
        return rest;
    }

    let Some(last_colon) = request.rfind(colon) else { return response };
    response.strip_suffix(&request[last_colon..]).unwrap_or(response)
}

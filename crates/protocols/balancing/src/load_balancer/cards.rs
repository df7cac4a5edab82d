//! State cards and message labels.

use super::balancer::Balancer;
use super::client::Client;
use super::message::Message;
use super::picks::Picks;
use super::provider::Provider;
use super::settings::{Settings, Weights};
use faultline_components::balancing::Algorithm;
use faultline_components::balancing::Index;
use faultline_components::balancing::algorithms::AlgorithmInput;
use faultline_protocol::prelude::*;

pub(super) fn cards(context: &EventContext, settings: &Settings) -> Vec<Card> {
    let view = context.view();
    let first_balancer = view.all::<Balancer>().find_map(|(_, balancer)| balancer);
    let card = |node| match (settings.provider_index(node), view.node::<Balancer>(node)) {
        (Some(index), _) => {
            let provider = view.node::<Provider>(node).and_then(|(provider, _)| provider);
            provider_card(provider, index, first_balancer, settings)
        }
        (_, Some((balancer, _))) => balancer_card(balancer, context, settings),
        _ => clients_card(view.node::<Client>(node).and_then(|(client, _)| client), settings),
    };
    view.nodes().map(card).collect()
}

fn number(value: Option<u32>) -> Option<Text> {
    value.map(literal)
}

fn listed(values: &mut dyn Iterator<Item = u32>, separator: &str) -> Text {
    literal(values.map(|value| value.to_string()).collect::<Vec<_>>().join(separator))
}

fn checked(value: Option<Text>, is_wrong: bool) -> FieldValue {
    value.map_or(FieldValue::Absent, if is_wrong { FieldValue::Wrong } else { FieldValue::Text })
}

fn clients_card(client: Option<&Client>, settings: &Settings) -> Card {
    let outcomes = client.map(Client::outcomes);
    let failed = outcomes.map(|(_, failed)| failed);
    Card::new(Icon::Client)
        .optional(Text::new("succeeded", "成功"), number(outcomes.map(|(succeeded, _)| succeeded)))
        .with(Text::new("failed", "失败"), checked(number(failed), failed > Some(0)))
        .alert((failed > Some(0) && !settings.is_sandbox).then_some(Text::new("Got 502", "收到 502")))
}

fn balancer_card(balancer: Option<&Balancer>, context: &EventContext, settings: &Settings) -> Card {
    let picks = balancer.map(Balancer::picks);
    let is_miscounted = balancer.is_some_and(|balancer| {
        let counted: u32 = balancer.fleet().providers().iter().map(|provider| provider.in_flight).sum();
        counted as usize != balancer.awaited().count()
    });
    let card = Card::new(Icon::Balancer);
    let card = match settings.algorithm.input() {
        AlgorithmInput::AtLoad => {
            let counts = balancer.map(|balancer| listed(&mut balancer.counts().into_iter(), " · "));
            card.with(Text::new("in flight", "在途计数"), checked(counts, is_miscounted))
        }
        AlgorithmInput::AtKey if settings.is_ring_sandbox() => {
            let keys = settings.keys;
            let moved = balancer.and_then(Balancer::moves).map(<[_]>::len);
            // Two changes may move equally many keys. The pool tells them apart, so that each gets its caption.
            let pool =
                balancer.map(|it| listed(&mut it.fleet().available().map(|(index, _)| u32::from(index) + 1), " "));
            card.optional(
                Text::new("keys moved", "迁移的键"),
                moved.map(|moved| say!("{moved} of {keys}", "{moved} / {keys}")),
            )
            .optional(Text::new("servers", "服务器"), pool)
        }
        AlgorithmInput::AtKey if Picks::follows_keys(settings) => {
            // The ring counts every remapped key; this counts only clients that have sent a request since.
            let moved = picks.map(|picks| picks.moved.len()).map(|moved| say!("{moved} so far", "目前 {moved} 个"));
            card.optional(Text::new("rerouted", "已迁移"), moved)
        }
        _ => {
            let latest = picks.map(|picks| &picks.latest).filter(|latest| !latest.is_empty());
            let latest = latest.map(|latest| listed(&mut latest.iter().map(|index| u32::from(*index) + 1), " "));
            card.optional(Text::new("recent picks", "最近选中"), latest)
        }
    };
    card.field(Text::new("algorithm", "算法"), algorithm_name(settings))
        .optional(Text::new("retries", "重试"), number(picks.map(|picks| picks.retries)))
        .band(balancer.and_then(|balancer| marked_down(balancer, context, settings)))
        .alert(is_miscounted.then_some(Text::new("Miscounted", "计数错误")))
}

fn marked_down(balancer: &Balancer, context: &EventContext, settings: &Settings) -> Option<Band> {
    let mut down = settings.provider_indices().filter(|index| balancer.has_marked_down(*index));
    let first = down.next()?;
    let others = down.count();
    let count = others + 1;
    let noun = settings.provider_noun();
    let name = match others {
        0 => context.display_name(settings.provider(first)),
        _ if !settings.provider_indices().any(|index| balancer.believes_well(index)) => {
            say!("all {noun}s", "全部{noun:#}")
        }
        _ => say!("{count} {noun}s", "{count} 个{noun:#}"),
    };
    let label = say!("{name} marked down", "已摘除{name:#}");
    Some(Band::new(BandKind::Waiting, label, say!("{count} down", "摘除 {count} 个")))
}

fn provider_card(provider: Option<&Provider>, index: Index, balancer: Option<&Balancer>, settings: &Settings) -> Card {
    let load = provider.map(Provider::load);
    let workers = settings.workers;
    let slowness = settings.slowness(index);
    let seen = balancer.and_then(|balancer| balancer.fleet().get(index));
    let weight = seen.map_or(settings.weight(index), |seen| seen.weight);
    let band = |kind, label: Text, short| Some(Band::new(kind, label, short));
    let status = match provider.zip(load) {
        None => None,
        Some((provider, _)) if !provider.is_member() => {
            band(BandKind::Value, Text::new("not registered", "未注册"), Text::new("offline", "未注册"))
        }
        Some((_, (_, 1..))) => band(BandKind::Waiting, Text::new("queueing", "请求排队"), Text::new("queue", "排队")),
        _ if slowness > 1 && settings.is_sandbox => {
            band(BandKind::Value, Text::new("slow", "变慢"), Text::new("slow", "变慢"))
        }
        _ if weight < settings.weight(index) => {
            band(BandKind::Value, Text::new("warming up", "预热中"), Text::new("warm-up", "预热"))
        }
        _ if settings.is_backup(index) && seen.is_some_and(|seen| !seen.available) => {
            band(BandKind::Value, Text::new("backup, unused", "备用，未启用"), Text::new("backup", "备用"))
        }
        _ => None,
    };
    let mut card = Card::new(Icon::Server).band(status);
    card = card.optional(Text::new("requests", "请求数"), number(provider.map(Provider::calls)));
    if slowness > 1 {
        card = card.field(Text::new("speed", "速度"), say!("{slowness}× slower", "慢 {slowness} 倍"));
    }
    if settings.weights != Weights::Equal {
        card = card.field(Text::new("weight", "权重"), literal(weight));
    }
    let queued = provider.map(|provider| match (provider.load().1, provider.waiting_max) {
        (waiting, peak) if waiting < peak => say!("{waiting} (peak {peak})", "{waiting}（峰值 {peak}）"),
        (waiting, _) => literal(waiting),
    });
    card = card.optional(Text::new("queued", "排队"), queued);
    card.optional(Text::new("workers", "线程"), load.map(|(busy, _)| literal(format!("{busy} / {workers}"))))
}

pub(super) fn label(message: &Message, context: &EventContext, settings: &Settings) -> MessageLabel {
    let (en, zh) = match *message {
        Message::Call { attempt: 2.., key, .. } if settings.is_ring_sandbox() => {
            return MessageLabel::of(say!("retry key {key}", "重试键 {key}"));
        }
        Message::Call { attempt: 2.., .. } => ("retry", "重试"),
        Message::Request { key, .. } | Message::Call { key, .. }
            if settings.algorithm.input() == AlgorithmInput::AtKey =>
        {
            let client = settings.key_name(key);
            let route = context.ran::<Balancer>().and_then(|(balancer, _)| balancer.picks().route(key));
            let has_moved = |route: &Index| matches!(message, Message::Call { seen, .. } if seen.picked != *route);
            let Some(route) = route.filter(has_moved) else { return MessageLabel::of(client) };
            let Text { en, zh } = context.display_name(settings.provider(route));
            return MessageLabel::new(say!("{client}, moved from {en}", "{client:#}，原属{zh}"), client);
        }
        Message::Request { .. } | Message::Call { .. } => ("request", "请求"),
        Message::Reply { .. } | Message::Response { .. } => ("200 OK", "200 OK"),
        Message::Refusal { .. } => ("queue full", "队列已满"),
        Message::Failure { .. } => return MessageLabel::new(Text::same("502 Bad Gateway"), Text::same("502")),
        Message::Check => return MessageLabel::routine(Text::new("health check", "健康检查")),
        Message::Healthy { .. } => return MessageLabel::routine(Text::new("healthy", "健康")),
        Message::Join => ("register", "注册"),
        Message::Leave => ("deregister", "注销"),
    };
    MessageLabel::of(Text::new(en, zh))
}

pub(super) fn algorithm_name(settings: &Settings) -> Text {
    let choice = <Algorithm as Choices>::ALL.iter().find(|choice| choice.key == settings.algorithm.key());
    choice.map_or(Text::NONE, |choice| choice.name.clone())
}

//! Property monitors. They check a balancer's view at each pick, independently of its algorithm.

use super::balancer::Balancer;
use super::client::Client;
use super::layout::CLIENT;
use super::message::Message;
use super::provider::Provider;
use super::seen::Seen;
use faultline_components::balancing::Index;
use faultline_components::balancing::algorithms::capacity;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// The identifiers of the properties, as links and catalogue entries name them.
pub mod property {
    use faultline_check::{PropertySpec, always, eventually, sometimes};

    pub const EXACT_CYCLES: PropertySpec = always(
        "exact-cycles",
        "Every cycle distributes requests in exact proportion to the weights",
        "每一轮里，各提供者分到的请求数正好等于权重",
    )
    .so_far("All cycles match the weights so far", "目前每轮都按权重分配")
    .broken("A cycle did not match the weights", "有一轮未按权重分配")
    .held("Every cycle matched the weights", "每轮都按权重分配")
    .source("nginx, commit 52327e06: smooth weighted round robin");
    pub const KEYS_STAY: PropertySpec = always(
        "keys-stay",
        "A key is remapped only from an unavailable node or to a newly added one",
        "键只会从不可用的节点迁出，或迁入新加入的节点",
    )
    .so_far("No unnecessary remapping so far", "目前没有多余的迁移")
    .broken("More keys moved than necessary", "有键发生了不必要的迁移")
    .held("No key was remapped needlessly", "没有多余的迁移")
    .source("Karger and others, Consistent Hashing and Random Trees, 1997");
    pub const BOUNDED: PropertySpec =
        always("bounded-load", "No provider exceeds its load bound", "已达负载上限的提供者不会被选中")
            .so_far("No load bound exceeded so far", "目前没有超过负载上限")
            .broken("A provider exceeded its bound", "有提供者超过负载上限")
            .held("No provider exceeded its bound", "提供者均未超过负载上限")
            .source("Mirrokni and others, Consistent Hashing with Bounded Loads, 2018");
    pub const LEAST_BUSY: PropertySpec = always(
        "least-busy",
        "A balancer picks the provider with the lowest in-flight count",
        "负载均衡器总是选择在途请求最少的提供者（按它自己的统计）",
    )
    .so_far("Every pick so far was the least loaded", "目前均选中在途请求最少的节点")
    .broken("Least-loaded provider was not picked", "选中了在途请求更多的节点")
    .held("Always picked the least-loaded provider", "始终选中在途请求最少的节点")
    .source("Dubbo, LeastActiveLoadBalance; nginx, least_conn");
    pub const DEAD_GET_NOTHING: PropertySpec =
        always("dead-get-nothing", "No request goes to a provider that is marked down", "不向已摘除的提供者发送请求")
            .so_far("Down providers skipped so far", "目前没有请求发往已摘除节点")
            .broken("Request sent to a provider marked down", "请求发给了已摘除节点")
            .held("Down providers were skipped", "没有请求发往已摘除节点")
            .source("HAProxy, Configuration Manual: fall; nginx: fail_timeout");
    pub const COUNTED_ONCE: PropertySpec =
        always("counted-once", "In-flight counts match the outstanding requests", "在途计数等于实际未完成的请求数")
            .so_far("Counts are correct so far", "在途计数目前正确")
            .broken("An in-flight count was wrong", "在途计数有误")
            .held("In-flight counts stayed correct", "在途计数始终正确")
            .source("Dubbo, RpcStatus.endCount: a call that fails also decrements the count");
    pub const ANSWERED: PropertySpec =
        eventually("every-request-answered", "Every request eventually succeeds", "每个请求最终都成功")
            .so_far("A request has yet to succeed", "有请求尚未成功")
            .broken("Not every request succeeded", "有请求没有成功")
            .held("Every request succeeded", "请求全部成功")
            .source("Dubbo, Cluster fault tolerance: failover; nginx: proxy_next_upstream");
    pub const QUEUED: PropertySpec = sometimes("queued", "A request waits for a worker", "有请求在排队等工作线程")
        .so_far("No request has queued yet", "还没有请求排队")
        .broken("No request had to queue", "没有请求排队")
        .held("A request had to queue", "有请求排队")
        .source("M. Mitzenmacher, The Power of Two Choices, 2001: time in queues");
    pub const RETRIED: PropertySpec = sometimes("retried", "A request is retried", "有请求被重试")
        .so_far("No request retried yet", "还没有请求重试")
        .broken("No request was retried", "没有请求重试")
        .held("A request was retried", "有请求发生了重试")
        .source("Dubbo, Cluster fault tolerance: failover; nginx: proxy_next_upstream");
}

/// All properties, in display order.
pub(crate) static PROPERTIES: &[Property] = &[
    property::EXACT_CYCLES.watched(exact_cycles),
    property::KEYS_STAY.watched(keys_stay),
    property::BOUNDED.watched(bounded),
    property::LEAST_BUSY.watched(least_busy),
    property::DEAD_GET_NOTHING.watched(dead_get_nothing),
    property::COUNTED_ONCE.watched(counted_once),
    property::ANSWERED.watched(answered),
    property::QUEUED.watched(queued),
    property::RETRIED.watched(retried),
];

/// A balancer's pick: the call that this step sent.
struct Pick<'a> {
    balancer: NodeId,
    attempt: u32,
    key: u32,
    seen: &'a Seen,
}

fn pick<'a>(view: &View<'a>) -> Option<Pick<'a>> {
    let message = view.sent()?;
    match message.payload.get::<Message>()? {
        Message::Call { attempt, key, seen, .. } => {
            Some(Pick { balancer: message.name.from, attempt: *attempt, key: *key, seen })
        }
        _ => None,
    }
}

/// The balancer at which this step happens, in a sandbox.
fn sandbox_balancer<'a>(view: &View<'a>) -> Option<&'a Balancer> {
    view.node::<Balancer>(view.step.node)?.0.filter(|balancer| balancer.settings().is_sandbox)
}

/// For a step at a balancer.
fn provider_name(view: &View, index: Index) -> Text {
    name_with_title(view, index, &Text::new("Provider", "提供者"))
}

fn name_with_title(view: &View, index: Index, title: &Text) -> Text {
    let number = index + 1;
    let usual = say!("{title} {number}", "{title:#} {number}");
    match view.node::<Balancer>(view.step.node) {
        Some((Some(balancer), _)) => view.name_or(balancer.settings().provider(index), usual),
        _ => usual,
    }
}

/// A balancer's picks since its view last changed or the last cycle ended.
#[derive(Clone, Default, Serialize)]
struct Cycle {
    /// Each provider's weight, or 0 if it is unavailable.
    weights: Vec<u32>,
    picks: Vec<u32>,
}

pub(super) fn exact_cycles() -> Box<dyn Monitor> {
    watching::<SortedMap<NodeId, Cycle>>(SortedMap::new(), |cycles, view| {
        let Some(Pick { balancer, seen, .. }) = pick(view) else { return MonitorOutput::Unchanged };
        let weight = |provider: &super::seen::SeenProvider| if provider.available { provider.weight } else { 0 };
        let weights: Vec<u32> = seen.providers.iter().map(weight).collect();
        let cycle = cycles.entry(balancer).or_default();
        if cycle.weights != weights {
            *cycle = Cycle { picks: vec![0; weights.len()], weights };
        }
        if let Some(picks) = cycle.picks.get_mut(usize::from(seen.picked)) {
            *picks += 1;
        }
        let made: u32 = cycle.picks.iter().sum();
        if made < cycle.weights.iter().sum() {
            return MonitorOutput::Unchanged;
        }
        let picks = std::mem::replace(&mut cycle.picks, vec![0; cycle.weights.len()]);
        let uneven = (0..).zip(picks.iter().zip(&cycle.weights)).find(|(_, (picks, weight))| picks != weight);
        match uneven {
            None => MonitorOutput::Unchanged,
            Some((index, (picks, weight))) => {
                let name = provider_name(view, index);
                MonitorOutput::Broken(say!(
                    "{name} got {picks} of {made} consecutive requests, but its weight is {weight}",
                    "连续 {made} 个请求中，{name:#}分到 {picks} 个，按权重应为 {weight} 个"
                ))
            }
        }
    })
}

/// A key's last provider, and the providers available at the time.
#[derive(Clone, Serialize)]
struct Route {
    provider: Index,
    available: Vec<bool>,
}

/// A sandbox shows every key's owner, so a move counts even if no request has observed it.
fn needless_move(view: &View) -> Option<Text> {
    let moved = sandbox_balancer(view)?.moves()?.iter().find(|moved| moved.is_needless)?;
    let key = moved.key;
    let title = Text::new("Server", "服务器");
    let from = name_with_title(view, moved.from, &title);
    let to = name_with_title(view, moved.to, &title);
    Some(say!(
        "Key {key} moves from {from} to {to}, although neither server joined or left",
        "键 {key} 从{from:#}迁移到了{to:#}，但两者都没有上线或下线"
    ))
}

pub(super) fn keys_stay() -> Box<dyn Monitor> {
    watching::<SortedMap<(NodeId, u32), Route>>(SortedMap::new(), |routes, view| {
        if let Some(why) = needless_move(view) {
            return MonitorOutput::Broken(why);
        }

        // A retry always changes provider, so it is not a remapping.
        let Some(Pick { balancer, attempt: 1, key, seen }) = pick(view) else { return MonitorOutput::Unchanged };
        let available: Vec<bool> = seen.providers.iter().map(|provider| provider.available).collect();
        let is = |available: &[bool], index: Index| available.get(usize::from(index)).copied().unwrap_or(false);
        let route = Route { provider: seen.picked, available };
        let Some(before) = routes.insert((balancer, key), route.clone()) else { return MonitorOutput::Unchanged };
        let moved = before.provider != route.provider;
        if moved && is(&route.available, before.provider) && is(&before.available, route.provider) {
            let from = provider_name(view, before.provider);
            let to = provider_name(view, route.provider);
            return MonitorOutput::Broken(say!(
                "Client {key} is remapped from {from} to {to}, although neither provider joined or left",
                "客户端 {key} 从{from:#}迁移到了{to:#}，但两者都没有上线或下线"
            ));
        }
        MonitorOutput::Unchanged
    })
}

pub(super) fn bounded() -> Box<dyn Monitor> {
    watching((), |(), view| {
        let Some(Pick { balancer, seen, .. }) = pick(view) else { return MonitorOutput::Unchanged };
        let settings = view.node::<Balancer>(balancer).and_then(|(role, _)| role).map(Balancer::settings);
        let (Some(settings), Some(chosen)) = (settings, seen.chosen()) else { return MonitorOutput::Unchanged };
        let in_flight = 1 + seen.available().map(|provider| u64::from(provider.in_flight)).sum::<u64>();
        let weights = seen.available().map(|provider| u64::from(provider.weight)).sum();
        let bound = capacity(settings.factor_hundredths, in_flight, chosen.weight, weights);
        let load = u64::from(chosen.in_flight) + 1;
        if !chosen.available || load <= bound {
            return MonitorOutput::Unchanged;
        }
        let name = provider_name(view, seen.picked);
        MonitorOutput::Broken(say!(
            "{name} now has {load} of the balancer's {in_flight} in-flight requests, exceeding its load bound of {bound}",
            "负载均衡器共有 {in_flight} 个在途请求，{name:#}占了 {load} 个，超过上限 {bound}"
        ))
    })
}

pub(super) fn dead_get_nothing() -> Box<dyn Monitor> {
    watching((), |(), view| {
        let Some(Pick { seen, .. }) = pick(view) else { return MonitorOutput::Unchanged };
        if seen.chosen().is_none_or(|chosen| chosen.available) {
            return MonitorOutput::Unchanged;
        }
        let name = provider_name(view, seen.picked);
        MonitorOutput::Broken(say!(
            "The balancer sends a request to {name}, which it has marked down",
            "负载均衡器已摘除{name:#}，却仍向它发送请求"
        ))
    })
}

pub(super) fn least_busy() -> Box<dyn Monitor> {
    watching((), |(), view| {
        let Some(Pick { seen, .. }) = pick(view) else { return MonitorOutput::Unchanged };
        let Some(chosen) = seen.chosen() else { return MonitorOutput::Unchanged };
        let least_loaded = (0..)
            .zip(&seen.providers)
            .filter(|(_, provider)| provider.available)
            .min_by_key(|(_, provider)| provider.in_flight);
        match least_loaded {
            Some((idle, provider)) if chosen.available && provider.in_flight < chosen.in_flight => {
                let busy = provider_name(view, seen.picked);
                let idle = provider_name(view, idle);
                let more = chosen.in_flight;
                let less = provider.in_flight;
                MonitorOutput::Broken(say!(
                    "The balancer picks {busy}, with {more} in flight; {idle} has {less}",
                    "负载均衡器选了{busy:#}（{more} 个在途请求），而{idle:#}只有 {less} 个"
                ))
            }
            _ => MonitorOutput::Unchanged,
        }
    })
}

pub(super) fn counted_once() -> Box<dyn Monitor> {
    watching((), |(), view| {
        let node = view.step.node;
        let Some(balancer) = view.node::<Balancer>(node).and_then(|(role, _)| role) else {
            return MonitorOutput::Unchanged;
        };
        let wrong = (0..).zip(balancer.fleet().providers()).find_map(|(index, provider)| {
            let awaited = balancer.awaited().filter(|(_, awaited)| awaited.provider == index).count() as u32;
            (awaited != provider.in_flight).then_some((index, provider.in_flight, awaited))
        });
        match wrong {
            None => MonitorOutput::Unchanged,
            Some((index, counted, awaited)) => {
                let name = provider_name(view, index);
                MonitorOutput::Broken(say!(
                    "The balancer's in-flight count for {name} is {counted}, but the actual number is {awaited}",
                    "负载均衡器记录{name:#}有 {counted} 个在途请求，实际为 {awaited} 个"
                ))
            }
        }
    })
}

pub(super) fn answered() -> Box<dyn Monitor> {
    watching((), |(), view| {
        let client = view.node::<Client>(CLIENT).and_then(|(role, _)| role);
        let Some(client) = client else {
            return MonitorOutput::Pending(say!("The clients are down", "客户端已宕机"));
        };
        if let Some(number) = client.first_failed() {
            return MonitorOutput::Broken(say!("Request {number} failed", "请求 {number} 失败"));
        }
        match client.unanswered() {
            None => MonitorOutput::Met,
            Some(number) => {
                MonitorOutput::Pending(say!("Request {number} has no response", "请求 {number} 尚未收到响应"))
            }
        }
    })
}

pub(super) fn queued() -> Box<dyn Monitor> {
    watching((), |(), view| {
        let provider = view.node::<Provider>(view.step.node).and_then(|(role, _)| role);
        if provider.is_some_and(|provider| provider.load().1 > 0) {
            MonitorOutput::Met
        } else {
            MonitorOutput::Unchanged
        }
    })
}

pub(super) fn retried() -> Box<dyn Monitor> {
    watching((), |(), view| match pick(view) {
        Some(Pick { attempt: 2.., .. }) => MonitorOutput::Met,
        _ => MonitorOutput::Unchanged,
    })
}

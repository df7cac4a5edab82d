//! The load and hash ring panels, and each provider's weight, share and queue.

use super::balancer::Balancer;
use super::cards::algorithm_name;
use super::layout::CLIENT;
use super::provider::Provider;
use super::settings::{Settings, Weights};
use faultline_components::balancing::algorithms::AlgorithmInput;
use faultline_components::balancing::{Balancer as _, Index, Provider as Seen};
use faultline_protocol::prelude::*;
use faultline_sim::show::contents::{Item, Mark, Section};
use faultline_sim::trace::StretchKind;

pub(super) fn panels(context: &EventContext, world: &World, settings: &Settings) -> Vec<Panel> {
    let nodes = world.nodes();
    let balancer = |node: NodeId| look::<Balancer>(&*nodes[node.index()])?.0;
    let mut panels = vec![Panel::Loads(loads(world, settings))];
    // All balancers hash alike, but their membership views may differ; the first one's is shown.
    let first = settings.balancer_nodes().find_map(|node| Some((node, balancer(node)?)));
    if settings.algorithm.input() != AlgorithmInput::AtKey || settings.has_endless_traffic() {
        panels.push(contents(world, settings));
    } else if let Some((node, balancer)) = first {
        panels.push(Panel::Ring(ring(context, node, balancer, settings)));
    }
    panels
}

fn contents(world: &World, settings: &Settings) -> Panel {
    let balancer = |node: NodeId| look::<Balancer>(&*world.nodes()[node.index()])?.0;
    let has_weights = settings.weights != Weights::Equal;
    let mut sections = vec![Section::fields(CLIENT, 2)];
    for node in settings.balancer_nodes() {
        sections.push(Section::record(node, short_algorithm_name(settings), Vec::new()));
        if has_weights {
            let picks = balancer(node).into_iter().flat_map(|balancer| &balancer.picks().latest);
            let cells = picks.map(|index| Item::new(literal(index + 1), Text::NONE, Mark::Value));
            sections.push(Section::queue(node, Text::new("latest picks", "最近选中"), cells.collect()));
        }
    }

    let loads = loads(world, settings).nodes;
    let all: u32 = loads.iter().map(|load| load.requests).sum();
    let first = settings.balancer_nodes().find_map(balancer);
    for (index, Load { node, requests, .. }) in settings.provider_indices().zip(loads) {
        let weight = first.and_then(|it| it.fleet().get(index)).map_or(settings.weight(index), |seen| seen.weight);
        let percent = (100 * requests + all / 2).checked_div(all).unwrap_or(0);
        let mut rows = vec![Item::new(Text::new("share", "占比"), literal(format_args!("{percent}%")), Mark::Plain)];
        if has_weights {
            rows.insert(0, Item::new(Text::new("weight", "权重"), literal(weight), Mark::Plain));
        }
        sections.push(Section::record(node, Text::NONE, rows));

        let provider = look::<Provider>(&*world.nodes()[node.index()]).and_then(|(provider, _)| provider);
        let [serving, waiting] = provider.map(Provider::requests).unwrap_or_default();
        sections.push(Section::requests(node, &serving, &waiting));
    }
    Panel::Contents(sections)
}

/// Without the product in parentheses.
fn short_algorithm_name(settings: &Settings) -> Text {
    let Text { en, zh } = algorithm_name(settings);
    let [en, zh] = [en, zh].map(|name| name.split(['(', '（']).next().unwrap_or_default().trim().to_owned());
    say!("{en}", "{zh}")
}

fn loads(world: &World, settings: &Settings) -> Loads {
    let nodes = world.nodes();
    let balancers: Vec<&Balancer> =
        settings.balancer_nodes().filter_map(|node| look::<Balancer>(&*nodes[node.index()])?.0).collect();
    let load = |index: Index| {
        let node = settings.provider(index);
        let provider = look::<Provider>(&*nodes[node.index()]).and_then(|(role, _)| role);
        let in_flight = |balancer: &&Balancer| balancer.fleet().get(index).map_or(0, |seen| seen.in_flight);
        Load {
            node,
            available: balancers.iter().any(|balancer| balancer.believes_well(index)),
            requests: provider.map_or(0, Provider::calls),
            in_flight: balancers.iter().map(in_flight).sum(),
            waiting: provider.map_or(0, |provider| provider.load().1),
        }
    };
    Loads { title: Text::new("Load", "负载"), nodes: settings.provider_indices().map(load).collect() }
}

/// The ring's membership in one balancer's view.
fn ring(context: &EventContext, node: NodeId, balancer: &Balancer, settings: &Settings) -> HashRing {
    let fleet = balancer.fleet();
    let earlier = balancer.earlier_fleet();
    let owner = |(index, provider): (Index, &Seen)| Owner {
        node: settings.provider(index),
        available: provider.available,
        was_available: earlier.as_ref().map_or(provider.available, |earlier| earlier.is_available(index)),
        weight: provider.weight,
        full: provider.available && balancer.picker().is_full(index, fleet),
        outage: outage(context, settings.provider(index), balancer),
    };
    let name = match (settings.balancers, node.index()) {
        (1, _) => Text::new("Balancer", "负载均衡器"),
        (_, number) => say!("Balancer {number}", "负载均衡器 {number}"),
    };
    HashRing {
        title: say!("Key ownership, as seen by {name}", "键的归属（{name:#}的视图）"),
        owners: (0..).zip(fleet.providers()).map(owner).collect(),
        change: balancer.change().map(|change| change.cause),
        seed: balancer.seed,
    }
}

fn outage(context: &EventContext, provider: NodeId, balancer: &Balancer) -> Option<OwnerOutage> {
    let stretch = context.trace.stretches.iter().rfind(|stretch| {
        let is_now = stretch.from <= context.event && stretch.to.is_none_or(|to| to > context.event);
        stretch.node == provider && is_now && matches!(stretch.what, StretchKind::Down | StretchKind::Paused)
    })?;
    let since = context.trace.event(stretch.from).at;
    Some(OwnerOutage {
        is_pause: stretch.what == StretchKind::Paused,
        is_after_change: balancer.change().is_none_or(|change| change.at.as_micros() <= since.as_micros()),
    })
}

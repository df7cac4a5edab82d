//! The load and hash ring panels.

use super::balancer::Balancer;
use super::provider::Provider;
use super::settings::Settings;
use faultline_components::balancing::algorithms::AlgorithmInput;
use faultline_components::balancing::{Balancer as _, Index, Provider as Seen};
use faultline_protocol::prelude::*;

pub(super) fn panels(world: &World, settings: &Settings) -> Vec<Panel> {
    let nodes = world.nodes();
    let balancer = |node: NodeId| look::<Balancer>(&*nodes[node.index()])?.0;
    let mut panels = vec![Panel::Loads(loads(world, settings))];
    // All balancers hash alike, but their membership views may differ; the first one's is shown.
    let first = settings.balancer_nodes().find_map(|node| Some((node, balancer(node)?)));
    if let Some((node, balancer)) = first.filter(|_| settings.algorithm.input() == AlgorithmInput::AtKey) {
        panels.push(Panel::Ring(ring(node, balancer, settings)));
    }
    panels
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
fn ring(node: NodeId, balancer: &Balancer, settings: &Settings) -> HashRing {
    let fleet = balancer.fleet();
    let earlier = balancer.earlier_fleet();
    let owner = |(index, provider): (Index, &Seen)| Owner {
        node: settings.provider(index),
        available: provider.available,
        was_available: earlier.as_ref().map_or(provider.available, |earlier| earlier.is_available(index)),
        weight: provider.weight,
        full: provider.available && balancer.picker().is_full(index, fleet),
    };
    let name = match (settings.balancers, node.index()) {
        (1, _) => Text::new("Balancer", "负载均衡器"),
        (_, number) => say!("Balancer {number}", "负载均衡器 {number}"),
    };
    HashRing {
        title: say!("Key ownership, as seen by {name}", "键的归属（{name:#}的视图）"),
        owners: (0..).zip(fleet.providers()).map(owner).collect(),
        changed: earlier.is_some(),
    }
}

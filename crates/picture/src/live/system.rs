//! What a layout depends on, whatever the picture's size: the nodes' roles, tiers and links, and the room for their contents.
//!
//! A sandbox's system is that of all its tries together, so that no node moves between them. It has a place for each node
//! that only another try has. Their IDs follow those of the run's nodes.

use super::layout::{self, Grid, Layout, Need, Problem, Role};
use super::links::{self, Link};
use super::tiers::{self, Tier};
use crate::card::Form;
use crate::contents::{Contents, Detail};
use crate::flow::Area;
use crate::svg::Style;
use faultline_figure::ShownRun;
use faultline_figure::live::{sample, variants};
use faultline_protocol::card::{FieldValue, Icon};
use faultline_scenario::run::Scene;
use faultline_sim::trace::NodeId;
use faultline_text::Language;

pub(super) struct System {
    /// The nodes' IDs in links, and what they ask for.
    names: Vec<&'static str>,
    needs: Vec<Need>,
    tiers: Vec<Tier>,
    grid: Grid,
    /// The links that are drawn, in ascending order, and those that the layout makes room for.
    pub links: Vec<Link>,
    planned_links: Vec<Link>,
    /// For each of the run's nodes.
    pub icons: Vec<Icon>,
    pub is_under_load: bool,
}

/// The scene in which every node has started.
pub(super) fn first_scene(run: &ShownRun) -> Scene {
    run.scene((run.topology.nodes.len() as u32).saturating_sub(1))
}

pub(super) fn icons(run: &ShownRun, scene: &Scene) -> Vec<Icon> {
    (0..run.topology.nodes.len()).map(|node| scene.cards.get(node).map_or(Icon::Server, |card| card.icon)).collect()
}

impl System {
    pub fn of(run: &ShownRun, scene: &Scene, language: Language, is_under_load: bool) -> System {
        let mut system = System {
            names: Vec::new(),
            needs: Vec::new(),
            tiers: Vec::new(),
            grid: match run.composition() {
                composition if composition.authored.is_some_and(|it| it.has_grid) => Grid::Fixed,
                composition if composition.grid.is_empty() => Grid::Free,
                _ => Grid::Preferred,
            },
            links: Vec::new(),
            planned_links: Vec::new(),
            icons: icons(run, scene),
            is_under_load,
        };
        system.enrol(run, scene, language);
        let variants = variants(run);
        for variant in &variants {
            system.enrol(variant, &first_scene(variant), language);
        }

        let own = sample(run);
        system.links = system.links_in(own.as_ref().unwrap_or(run));
        if own.is_some() && !run.scenario.values.is_sandbox() {
            system.link_namesakes(run);
        }
        let plain = variants.first().filter(|plain| plain.scenario.values != run.scenario.values).and_then(sample);
        system.planned_links = plain.as_ref().map_or_else(|| system.links.clone(), |plain| system.links_in(plain));
        // A link that only a fault leads to moves no node.
        if !run.scenario.values.is_sandbox() && !run.is_composed() {
            system.add_links(system.links_in(run).into_iter());
        }
        if let Some(played) = plain.or(own) {
            system.enrol(&played, &played.scene(played.len()), language);
        }

        system.tiers = tiers::of(run, scene, &system.names, &system.planned_links);
        system.find_peers(scene);
        system.equalise();
        system
    }

    /// Makes room for the nodes of a run, as they are in one of its scenes.
    fn enrol(&mut self, run: &ShownRun, scene: &Scene, language: Language) {
        for (icon, node) in icons(run, scene).into_iter().zip((0..=u8::MAX).map(NodeId)) {
            let name = run.topology.name(node);
            let index = self.names.iter().position(|known| *known == name).unwrap_or(self.names.len());
            if index == self.names.len() {
                let role = if icon == Icon::Client { Role::Client } else { Role::Card(Form::of(icon)) };
                self.names.push(name);
                self.needs.push(Need { role, has_queue: false, name_px: 0.0, heights: Default::default() });
            }

            let name_px = Style::NAME.width(run.topology.display_name(node).in_language(language));
            self.needs[index].name_px = self.needs[index].name_px.max(name_px);
            self.make_room(index, scene, node);
        }
    }

    fn make_room(&mut self, index: usize, scene: &Scene, node: NodeId) {
        for (level, detail) in Detail::ALL.into_iter().enumerate() {
            let contents = self.contents(scene, node, detail);
            let need = &mut self.needs[index];
            let [one, two] = need.heights[level];
            need.heights[level] = [one.max(contents.height(1)), two.max(contents.height(2))];
            need.has_queue |= contents.has_requests();
        }
    }

    /// Three peers without logs have room for their contents, which say more than a disc.
    fn find_peers(&mut self, scene: &Scene) {
        let mut values = scene.cards.iter().flat_map(|card| &card.fields).map(|field| &field.value);
        let has_logs = values.any(|value| matches!(value, FieldValue::Log { .. }));
        let peers = self.tiers.iter().find(|tier| tier.are_peers && (has_logs || tier.nodes.len() > 3));
        let Some(peers) = peers else { return };

        for node in &peers.nodes {
            self.needs[node.index()].role = Role::Peer;
        }
    }

    /// Gives the nodes of one role in one tier the same size.
    fn equalise(&mut self) {
        for tier in &self.tiers {
            for (node, other) in tier.nodes.iter().flat_map(|node| tier.nodes.iter().map(move |other| (node, other))) {
                let other = self.needs[other.index()];
                let need = &mut self.needs[node.index()];
                if need.role != other.role {
                    continue;
                }

                need.name_px = need.name_px.max(other.name_px);
                for (own, other) in need.heights.as_flattened_mut().iter_mut().zip(other.heights.as_flattened()) {
                    *own = own.max(*other);
                }
            }
        }
    }

    /// Between the nodes that talk in a run, which may have other IDs.
    fn links_in(&self, run: &ShownRun) -> Vec<Link> {
        let nodes = (0..run.topology.nodes.len() as u8).map(NodeId);
        let ids: Vec<Option<usize>> =
            nodes.map(|node| self.names.iter().position(|name| *name == run.topology.name(node))).collect();

        let mut links = Vec::new();
        for message in &run.trace.messages {
            if let Some((from, to)) = ids[message.name.from.index()].zip(ids[message.name.to.index()]) {
                insert(&mut links, links::between(NodeId(from as u8), NodeId(to as u8)));
            }
        }
        links
    }

    /// One request reaches one of several workers, but any of them could have had it.
    fn link_namesakes(&mut self, run: &ShownRun) {
        let nodes = (0..run.topology.nodes.len() as u8).map(NodeId);
        let idle: Vec<NodeId> = nodes.filter(|node| self.links.iter().all(|link| !link.contains(node))).collect();
        for (from, to) in self.links.clone().into_iter().flat_map(|[one, other]| [(one, other), (other, one)]) {
            for &twin in &idle {
                if tiers::are_namesakes(run, twin, from) && !tiers::are_namesakes(run, from, to) {
                    insert(&mut self.links, links::between(twin, to));
                }
            }
        }
    }

    pub(crate) fn add_links(&mut self, links: impl Iterator<Item = Link>) {
        for link in links {
            insert(&mut self.links, link);
        }
    }

    pub fn contents(&self, scene: &Scene, node: NodeId, detail: Detail) -> Contents {
        let contents = Contents::of(scene, node, detail);
        match scene.cards.get(node.index()).map(|card| card.icon) {
            Some(Icon::Server | Icon::Database | Icon::Queue) if self.is_under_load => contents.under_load(),
            Some(Icon::Queue) => contents.in_pipe(),
            _ => contents,
        }
    }

    /// The height of a node's contents in one column, at one of [`Detail::ALL`].
    pub fn contents_px(&self, node: NodeId, detail: usize) -> f64 {
        self.needs[node.index()].heights[detail][0]
    }

    /// Makes room for a scene's contents too. Returns whether they need more.
    pub fn grow(&mut self, scene: &Scene) -> bool {
        let before = self.needs.clone();
        for index in 0..self.icons.len() {
            self.make_room(index, scene, NodeId(index as u8));
        }
        self.equalise();
        self.needs != before
    }

    /// Leaves these nodes without a place.
    pub fn hide(&mut self, hidden: &[NodeId]) {
        for tier in &mut self.tiers {
            tier.nodes.retain(|node| !hidden.contains(node));
        }
        self.tiers.retain(|tier| !tier.nodes.is_empty());
        self.planned_links.retain(|link| !link.iter().any(|end| hidden.contains(end)));
    }

    /// The run's nodes that have a place.
    pub fn lanes(&self) -> Vec<Vec<NodeId>> {
        let own = |tier: &Tier| tier.nodes.iter().copied().filter(|node| node.index() < self.icons.len()).collect();
        self.tiers.iter().map(own).filter(|lane: &Vec<NodeId>| !lane.is_empty()).collect()
    }

    pub fn arrange(&self, sides: &[Vec<NodeId>], field: Area) -> Option<Layout> {
        let System { needs, tiers, planned_links: links, grid, .. } = self;
        let mut layout = layout::arrange(Problem { needs, tiers, grid: *grid, links, sides, field })?;
        layout.slots.truncate(self.icons.len());
        Some(layout)
    }
}

fn insert(links: &mut Vec<Link>, link: Link) {
    if link[0] != link[1]
        && let Err(index) = links.binary_search(&link)
    {
        links.insert(index, link);
    }
}

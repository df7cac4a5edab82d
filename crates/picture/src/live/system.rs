//! What a layout depends on, whatever the picture's size: the nodes' tiers, their links and the room for their contents.

use super::layout::{self, Layout, Need, Problem};
use super::links::{self, Link};
use super::tiers::{self, Tier};
use crate::contents::{Contents, Detail};
use crate::flow::Area;
use crate::svg::Style;
use faultline_protocol::card::FieldValue;
use faultline_scenario::live::sample;
use faultline_scenario::run::{Run, Scene};
use faultline_sim::trace::{NodeId, StepKind};
use faultline_text::Language;

pub(super) struct System {
    tiers: Vec<Tier>,
    /// In ascending order.
    pub links: Vec<Link>,
    /// For each node.
    needs: Vec<Need>,
    has_timers: Vec<bool>,
}

impl System {
    pub fn of(run: &Run, scene: &Scene, language: Language) -> System {
        let tiers = tiers::of(run, scene);
        let mut values = scene.cards.iter().flat_map(|card| &card.fields).map(|field| &field.value);
        let has_logs = values.any(|value| matches!(value, FieldValue::Log { .. }));

        // Three peers without logs have room for their cards, which say more.
        let has_discs = |tier: &&Tier| tier.are_peers && (has_logs || tier.nodes.len() > 3);
        let discs = tiers.iter().find(has_discs).map_or(&[][..], |tier| &tier.nodes);
        let need = |node: NodeId| Need {
            is_disc: discs.contains(&node),
            name_px: Style::NAME.width(run.topology.display_name(node).in_language(language)),
            heights: Default::default(),
        };
        let needs: Vec<Need> = (0..run.topology.nodes.len() as u8).map(NodeId).map(need).collect();

        let mut system = System { has_timers: vec![false; needs.len()], needs, tiers, links: Vec::new() };
        // A sandbox looks the same whatever has been played in it.
        let sample = sample(run);
        let trace = &sample.as_ref().unwrap_or(run).trace;
        system.add_links(trace.messages.iter().map(|message| links::between(message.name.from, message.name.to)));
        for step in trace.steps.iter().filter(|step| matches!(step.kind, StepKind::Set(_))) {
            system.has_timers[step.node.index()] = run.scenario.schedule.is_none();
        }

        system.grow(scene);
        system
    }

    pub fn add_links(&mut self, links: impl Iterator<Item = Link>) {
        for link in links.filter(|[one, other]| one != other) {
            if let Err(index) = self.links.binary_search(&link) {
                self.links.insert(index, link);
            }
        }
    }

    pub fn contents(&self, scene: &Scene, node: NodeId, detail: Detail) -> Contents {
        let contents = Contents::of(scene, node, detail);
        if detail.has_timer && self.has_timers[node.index()] { contents.with_countdown() } else { contents }
    }

    /// Makes room for a scene's contents too. Returns whether they need more.
    pub fn grow(&mut self, scene: &Scene) -> bool {
        let mut needs = self.needs.clone();
        for (need, node) in needs.iter_mut().zip(0..=u8::MAX) {
            for (heights, detail) in need.heights.iter_mut().zip(Detail::ALL) {
                let contents = self.contents(scene, NodeId(node), detail);
                *heights = [heights[0].max(contents.height(1)), heights[1].max(contents.height(2))];
            }
        }
        std::mem::replace(&mut self.needs, needs) != self.needs
    }

    pub fn arrange(&self, sides: &[Vec<NodeId>], field: Area) -> Option<Layout> {
        layout::arrange(Problem { needs: &self.needs, tiers: &self.tiers, links: &self.links, sides, field })
    }
}

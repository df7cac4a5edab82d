//! Plays in a sandbox through its controls, as a user does.

use crate::{Catalogue, ShownRun, scenario};
use faultline_check::{PropertyKind, Verdict};
use faultline_figure::live::horizon::run_beyond;
use faultline_figure::live::{Choice, Guide, Input, Observer, Pace, Stop, Tool};
use faultline_protocol::card::{Field, FieldValue};
use faultline_scenario::link::Link;
use faultline_scenario::run::Scene;
use faultline_sim::random::draw;
use faultline_sim::show::Panel;
use faultline_sim::show::contents::Form;
use faultline_sim::time::Instant;
use faultline_sim::trace::{EventIndex, NodeId};
use faultline_text::Text;
use std::fmt;

#[non_exhaustive]
pub struct Player {
    /// It continues some way beyond `now`.
    pub run: ShownRun,
    pub now: Instant,
}

impl Player {
    /// Opens a link such as `1/raft-sandbox`.
    pub fn open(catalogue: Catalogue, link: &str) -> Player {
        let scenario = scenario(catalogue, link);
        let now = run_beyond(scenario.clone(), Instant::START).warmed_up();
        Player { run: run_beyond(scenario, now), now }
    }

    /// Presses a button by its English name. A menu item is `Read › Replica 2`.
    #[track_caller]
    pub fn press(&mut self, name: &str) -> &mut Player {
        self.choose(self.buttons(), name)
    }

    /// Chooses the item of a node's menu that begins with `name`.
    #[track_caller]
    pub fn tap(&mut self, node: &str, name: &str) -> &mut Player {
        let menu = Observer::default().controls(&self.run, self.event()).of_node(self.node(node));
        self.choose(enabled("", &menu), name)
    }

    /// The same for the first message of this kind that is in flight.
    #[track_caller]
    pub fn tap_message(&mut self, kind: &str, name: &str) -> &mut Player {
        let mut observer = Observer::default();
        let mut messages = observer.moment(&self.run, self.event()).flights.into_iter().map(|flight| flight.message);
        let message = messages.find(|it| self.run.trace.message(*it).name.kind == kind).expect("a message in flight");

        let menu = observer.controls(&self.run, self.event()).of_message(message, self.now);
        self.choose(enabled("", &menu), name)
    }

    /// Separates these nodes from the others.
    #[track_caller]
    pub fn partition(&mut self, side: &[&str]) -> &mut Player {
        let side: Vec<NodeId> = side.iter().map(|node| self.node(node)).collect();
        self.apply(&Input::partition(&self.run, &side).expect("two sides"))
    }

    /// Watches for so many seconds of playback, at normal speed.
    pub fn watch(&mut self, seconds: f64) -> &mut Player {
        let pace = Pace::of(&self.run);
        self.now = self.now.max(pace.instant_at(pace.position_of(self.now) + seconds * 1_000.0));
        self.run = run_beyond(self.run.scenario.clone(), self.now);
        self
    }

    /// Presses random buttons other than settings. `faults` names the items of the nodes' menus to use too, such as "Crash".
    pub fn play_randomly(&mut self, seed: u64, clicks: u64, faults: &[&str]) -> &mut Player {
        for click in 0..clicks {
            let random = |purpose, count: usize| draw(seed, purpose, &[click]) as usize % count.max(1);
            let node = NodeId(random("node", self.run.topology.nodes.len()) as u8);
            let menu = enabled("", &Observer::default().controls(&self.run, self.event()).of_node(node));

            let mut choices = self.buttons();
            choices.retain(|(_, input)| !matches!(input, Input::Set(..)));
            choices.extend(menu.into_iter().filter(|(name, _)| faults.iter().any(|fault| name.starts_with(fault))));
            if let Some((_, input)) = choices.get(random("choice", choices.len())) {
                self.apply(input);
            }
            self.watch([0.3, 1.5, 4.0, 12.0][random("wait", 4)]);
        }
        self
    }

    /// The enabled buttons, with those that restart a node and heal a partition.
    pub fn buttons(&self) -> Vec<(String, Input)> {
        let mut observer = Observer::default();
        let controls = observer.controls(&self.run, self.event());
        let repairs = [controls.recovery(), controls.heal()].into_iter().flatten().map(Tool::Button);

        let of_tool = |tool: Tool| match tool {
            Tool::Button(_) => enabled("", tool.choices()),
            _ => enabled(&format!("{} › ", tool.name()), tool.choices()),
        };
        controls.toolbar().into_iter().chain(repairs).flat_map(of_tool).collect()
    }

    pub fn event(&self) -> EventIndex {
        self.run.trace.event_at(self.now)
    }

    pub fn scene(&self) -> Scene {
        self.run.scene(self.event())
    }

    /// A node's English status; empty while it is down.
    #[track_caller]
    pub fn status(&self, node: &str) -> String {
        self.scene().nodes[self.node(node).index()]
            .role_status
            .as_ref()
            .map_or_else(String::new, |it| it.word.to_string())
    }

    /// The English text of a field on a node's card; empty if it has no value.
    #[track_caller]
    pub fn field(&self, node: &str, label: &str) -> String {
        let fields = &self.scene().cards[self.node(node).index()].fields;
        match fields.iter().find(|field| field.label.en == label).map(|field| &field.value) {
            Some(FieldValue::Text(text) | FieldValue::Wrong(text)) => text.to_string(),
            Some(FieldValue::Abridged(texts)) => texts[0].to_string(),
            Some(FieldValue::Absent) => String::new(),
            _ => panic!("{node} has no text for {label}: {fields:?}"),
        }
    }

    /// The IDs of the safety properties that are violated by now.
    pub fn violations(&self) -> Vec<&'static str> {
        let safety = self.run.verdicts.iter().filter(|it| it.property.kind == PropertyKind::Always);
        let violated = safety.filter(|it| matches!(it.verdict, Verdict::Violated { at, .. } if at <= self.event()));
        violated.map(|it| it.property.id).collect()
    }

    /// The IDs of the liveness properties that stay unmet if the user does nothing more.
    pub fn unmet(&self) -> Vec<&'static str> {
        let liveness = self.run.verdicts.iter().filter(|it| it.property.kind == PropertyKind::Eventually);
        let stuck = liveness.filter(|it| it.verdict != Verdict::Holds && it.turns.last() <= Some(&self.event()));
        stuck.map(|it| it.property.id).collect()
    }

    /// Follows one of its sandbox's tries to the result. `look` sees every stop, with its instruction or the result.
    #[track_caller]
    pub fn follow(&mut self, index: usize, look: &mut dyn FnMut(&Player, &Stop)) -> &mut Player {
        let mut guide = Guide::start(&self.run, index).expect("a try");
        self.now = self.run.warmed_up();
        loop {
            self.run = run_beyond(guide.scenario.clone(), self.now);
            let Some(stop) = guide.stop(&self.run, &Pace::of(&self.run)) else {
                panic!("try {index} is stuck: {self}")
            };
            self.now = stop.at;
            self.run = run_beyond(guide.scenario.clone(), stop.at);

            look(self, &stop);
            if stop.choice.is_none() {
                return self;
            }
            guide = guide.past(&self.run, &stop);
        }
    }

    /// What the nodes hold, in English: `p1: stock = 99`, `b: dedup table: order 1 = processed`, `mq: topic: 1 2`.
    pub fn contents(&self) -> Vec<String> {
        let scene = self.scene();
        let mut lines = Vec::new();
        for (node, card) in self.run.topology.nodes.iter().zip(&scene.cards) {
            lines.push(format!(
                "{}: {}",
                node.name,
                card.alert.as_ref().map_or(self.status(node.name), Text::to_string)
            ));
            for Field { label, value } in &card.fields {
                if let FieldValue::Text(text) | FieldValue::Wrong(text) = value {
                    lines.push(format!("{}: {label} = {text}", node.name));
                }
            }
        }

        let sections =
            scene.panels.iter().flat_map(|panel| if let Panel::Contents(all) = panel { &all[..] } else { &[] });
        for section in sections {
            let title = if section.title == Text::NONE { String::new() } else { format!("{}: ", section.title) };
            let start = format!("{}: {title}", self.run.topology.name(section.node));
            match &section.form {
                Form::Table(items, _) | Form::Queue(items) if items.is_empty() => lines.push(start + "empty"),
                Form::Record(items) | Form::Table(items, _) => {
                    lines.extend(items.iter().map(|item| format!("{start}{} = {}", item.key, item.value)));
                }
                Form::Queue(items) => lines.push(start + &Vec::from_iter(items.iter().map(|it| &*it.key.en)).join(" ")),
                Form::Fields(_) | Form::Bar(_) | Form::Lease(_) => {}
            }
        }

        let stale =
            scene.panels.iter().flat_map(|panel| if let Panel::Stale(nodes) = panel { &nodes[..] } else { &[] });
        lines.extend(stale.map(|node| format!("{}: copy = stale", self.run.topology.name(*node))));
        lines
    }

    pub fn link(&self) -> String {
        Link::of(self.run.scenario.clone()).to_string()
    }

    pub fn apply(&mut self, input: &Input) -> &mut Player {
        let applied = input.apply(&self.run, self.now);
        self.now = applied.at;
        self.run = run_beyond(applied.scenario, applied.at);
        self
    }

    #[track_caller]
    fn choose(&mut self, choices: Vec<(String, Input)>, name: &str) -> &mut Player {
        let matching = choices.iter().filter(|(known, _)| known.starts_with(name));
        let Some((_, input)) = matching.min_by_key(|(known, _)| known.len()) else {
            panic!("{name} is not enabled in {}: {:?}", self.link(), Vec::from_iter(choices.iter().map(|it| &it.0)))
        };
        self.apply(input)
    }

    #[track_caller]
    fn node(&self, name: &str) -> NodeId {
        self.run.topology.named(name).expect("a node's ID")
    }
}

fn enabled(prefix: &str, choices: &[Choice]) -> Vec<(String, Input)> {
    choices.iter().filter_map(|choice| Some((format!("{prefix}{}", choice.name), choice.input.clone()?))).collect()
}

/// What the user sees, for a failing test's message.
impl fmt::Display for Player {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        let moment = Observer::default().moment(&self.run, self.event());
        writeln!(formatter, "{} at {}", self.link(), self.now)?;

        for ((node, card), timer) in self.run.topology.nodes.iter().zip(self.scene().cards).zip(moment.countdowns) {
            let status = card.alert.map_or_else(|| self.status(node.name), |alert| alert.to_string());
            let timer = timer.map(|timer| format!("{} {}", timer.name, timer.to.since(self.now)));
            let fields = Vec::from_iter(card.fields.iter().map(|field| (&field.label.en, &field.value)));
            writeln!(formatter, "  {}: {status} {timer:?} {fields:?}", node.name)?;
        }
        writeln!(formatter, "  in flight: {:?}", Vec::from_iter(moment.flights.iter().map(|it| &it.label.long.en)))?;
        moment.captions.iter().try_for_each(|caption| writeln!(formatter, "  {}: {}", caption.at, caption.text))
    }
}

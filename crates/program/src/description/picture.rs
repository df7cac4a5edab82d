//! The cards, statuses and arrow labels that a description declares.

use super::render::{Presentation, Renamed, Renderer};
use super::{FieldView, Query, find, node_view};
use crate::database;
use crate::node::ProgramNode;
use crate::payload::Item;
use faultline_lang::{Body, Component, Observed, Snapshot};
use faultline_protocol::card::{Band, Card, FieldValue, LogCell, MessageLabel};
use faultline_sim::show::{NodeStatus, StatusKind};
use faultline_sim::trace::Message;
use faultline_text::Text;

impl Presentation {
    pub fn cards(&self, nodes: &[&ProgramNode], renamed: Renamed) -> Vec<Card> {
        let snapshot = |node: u8| nodes[usize::from(node)].latest();
        let mut renderer = self.renderer(nodes[0].system(), &snapshot).with_names(renamed);
        nodes.iter().map(|node| self.card(&mut renderer, node)).collect()
    }

    fn card(&self, renderer: &mut Renderer, node: &ProgramNode) -> Card {
        let view = node_view(self.description, node.system(), node.me).filter(|_| node.process.error().is_none());
        let Some(view) = view else { return crate::picture::card(node) };
        renderer.inspector.bind_nodes(&[Some(node.me)]);
        let field = |card: Card, (label, when, field): &(Text, Option<Query>, FieldView)| match field {
            _ if when.is_some_and(|condition| !renderer.is_true(condition)) => card,
            FieldView::Text { text, wrong: Some(wrong) } if renderer.is_true(*wrong) => {
                card.with(label.clone(), FieldValue::Wrong(renderer.text(text)))
            }
            FieldView::Text { text, .. } => {
                card.optional(label.clone(), (!renderer.is_absent(text)).then(|| renderer.text(text)))
            }
            FieldView::Log(query) => {
                let cells = if let Observed::Items(cells) = renderer.value(*query) { cells } else { Vec::new() };
                card.log(label.clone(), cells.len() as u32, &|index| Self::cell(renderer, &cells[index as usize - 1]))
            }
        };
        let card = view.fields.iter().fold(Card { voters: view.voters, ..Card::new(view.icon) }, field);
        let band = node.process.memory().and_then(|_| renderer.first(view.band));
        card.band(band.map(|(long, short, kind)| Band::new(kind, long, short)))
            .alert(renderer.first(view.alert).map(|(text, ..)| text))
    }

    fn cell(renderer: &Renderer, cell: &Observed) -> Option<LogCell> {
        let Observed::Items(parts) = cell else { return None };
        let [text, Observed::Int(term), Observed::Bool(is_committed)] = &parts[..] else { return None };
        Some(LogCell { text: renderer.show(text).en.into_owned(), term: *term as u32, is_committed: *is_committed })
    }

    pub fn status(&self, node: &ProgramNode) -> NodeStatus {
        let system = node.system();
        let snapshot = |other| if other == node.me { node.latest() } else { Snapshot::Initial };
        let mut renderer = self.renderer(system, &snapshot);
        renderer.inspector.bind_nodes(&[Some(node.me)]);
        let declared = node_view(self.description, system, node.me).and_then(|view| renderer.first(view.status));
        NodeStatus { word: declared.map_or(Text::new("Up", "运行中"), |(word, ..)| word), kind: StatusKind::Idle }
    }

    pub fn label(&self, nodes: &[&ProgramNode], message: &Message, renamed: Renamed) -> Option<MessageLabel> {
        let system = nodes[0].system();
        let sent = Item::message(&*message.payload)?;
        let shown_or = |values, empty: Text| match system.observe(values).first() {
            Some(Observed::None) | None => empty,
            Some(value) => Some(self.show(value, renamed)).filter(|text| !text.en.is_empty()).unwrap_or(empty),
        };
        if crate::picture::is_statement(system, message) {
            return crate::picture::label(system, message);
        }
        if system.component(message.name.from.0) == Some(Component::Database) {
            let value = if let Body::Response { value, .. } = &sent.body {
                Some(shown_or(value, Text::same("OK")))
            } else {
                None
            };
            return database::response_label(system, sent).or(value).map(MessageLabel::of);
        }
        let view = find(self.description.messages, system.module.name(sent.method))?;
        let (values, rules, default) = match &sent.body {
            Body::Request { arguments, .. } => (arguments, view.request, view.name.clone()),
            Body::Response { value, .. } => (value, view.response, shown_or(value, Text::same("OK"))),
            Body::Failure { message, .. } => {
                return Some(MessageLabel::of(shown_or(message, Text::new("error", "失败"))));
            }
            Body::Misuse { .. } | Body::SwitchMaster { .. } => return None,
        };
        let snapshot = |node: u8| nodes[usize::from(node)].latest();
        let mut renderer = self.renderer(system, &snapshot).with_names(renamed);
        renderer.inspector.bind_values(values);
        let label = renderer.first(rules).map(|(long, short, is_routine)| MessageLabel { long, short, is_routine });
        Some(label.unwrap_or_else(|| MessageLabel::of(default)))
    }
}

//! Replaces the names and comments that a source declares with the texts of its description.

use super::{Description, NodeView, find};
use faultline_check::{Property, VerdictTexts};
use faultline_lang::System;
use faultline_protocol::parameter::Choice;
use faultline_protocol::{CustomFault, Parameter, ParameterKind};
use faultline_specs::program::PropertyText;

pub(crate) fn describe_parameter(description: &Description, parameter: &mut Parameter) {
    let Some(text) = find(description.parameters, parameter.key) else { return };
    parameter.name = text.name.clone();
    parameter.help = text.help.clone();
    parameter.source = text.source.clone();
    if let ParameterKind::Choice(choices) = &mut parameter.kind {
        let describe = |declared: &Choice| {
            let choice = text.choices.iter().find(|choice| choice.key == declared.key).unwrap_or(declared);
            Choice { name: choice.name.clone(), ..*choice }
        };
        *choices = choices.iter().map(describe).collect::<Vec<_>>().leak();
    }
}

pub(crate) fn describe_property(description: &Description, property: &mut Property) {
    let Some(text) = find(description.properties, property.id) else { return };
    let PropertyText { so_far, broken, held, .. } = text;
    property.text = VerdictTexts { so_far: so_far.clone(), broken: broken.clone(), held: held.clone() };
    property.title = text.title.clone();
    property.source = text.source;
}

pub(crate) fn describe_action(description: &Description, action: &mut CustomFault) {
    if let Some(text) = find(description.actions, action.key) {
        action.name = text.name.clone();
        action.help = text.help.clone();
    }
}

pub(crate) fn node_view(description: &Description, system: &System, node: u8) -> Option<&'static NodeView> {
    find(description.nodes, &system.names[usize::from(node)])
        .or_else(|| find(description.nodes, system.class_name(node)))
}

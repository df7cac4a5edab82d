//! The controls that an author can list, and their IDs.

use super::ids::id_of;
use super::{Button, Command, Control, ControlKind, Target};
use crate::ShownRun;
use faultline_program::BUILT_IN_KEYS;
use faultline_protocol::{CustomFault, Parameter, ParameterKind, Value};
use faultline_scenario::Scenario;
use faultline_sim::time::Span;
use faultline_sim::topology::Topology;
use faultline_sim::trace::NodeId;
use faultline_text::{Text, say};

/// A slider's stops, in tenths of the parameter's default.
const TENTHS: [u64; 9] = [1, 2, 5, 10, 15, 20, 30, 50, 100];
/// A slider over so few numbers has them all.
const NUMBERS_MAX: u32 = 12;

const GENERAL: [(&str, Text, ControlKind); 7] = [
    ("recover", Text::new("Recover", "恢复"), ControlKind::Recover),
    ("seed", Text::new("New seed", "换个种子"), ControlKind::Seed),
    ("reset", Text::new("Reset", "重置"), ControlKind::Reset),
    ("scrubber", Text::new("Scrubber", "进度条"), ControlKind::Scrubber),
    ("narration", Text::new("Narration", "解说"), ControlKind::Narration),
    ("tap", Text::new("Fault menus in the picture", "图中的故障菜单"), ControlKind::Tap),
    ("tries", Text::new("The sandbox's tries", "沙盒自带的实验"), ControlKind::Tries),
];

/// All that a figure of this run can list: its own controls first.
pub fn offered(run: &ShownRun) -> Vec<Control> {
    offered_beside(&run.unedited().composition().controls, &run.scenario)
}

pub(super) fn offered_beside(own: &[Control], scenario: &Scenario) -> Vec<Control> {
    let protocol = scenario.protocol;
    let topology = protocol.topology(&scenario.values);
    let is_sandbox = scenario.values.is_sandbox();
    let operations = protocol.operations().iter().filter(|_| is_sandbox).chain(protocol.custom_faults());

    let mut further: Vec<Control> = operations.filter_map(|it| operation(it, &topology)).collect();
    further.extend(protocol.parameters().iter().map(setting));
    let key = Control { id: "key".to_owned(), name: Text::new("Key", "key"), kind: ControlKind::Key(String::new()) };
    further.extend(protocol.hashing().map(|_| key));
    further.extend(general().filter(|control| is_sandbox || control.kind != ControlKind::Tries));
    further.extend(topology.nodes.iter().flat_map(|node| faults_at(node.name)));

    let mut all = own.to_vec();
    for control in further {
        if all.iter().all(|known| known.id != control.id) {
            all.push(control);
        }
    }
    all
}

/// Outside a sandbox: a program's actions, and the parameters that a user's own declares. A run without actions is watched.
pub(super) fn derived(scenario: &Scenario) -> Vec<Control> {
    let protocol = scenario.protocol;
    let mut controls = Vec::new();
    if protocol.source().is_some() {
        let topology = protocol.topology(&scenario.values);
        controls.extend(protocol.custom_faults().iter().filter_map(|action| operation(action, &topology)));
    }

    let is_watched = controls.is_empty();
    let is_declared = |it: &&Parameter| scenario.own_source().is_some() && !BUILT_IN_KEYS.contains(&it.key);
    controls.extend(protocol.parameters().iter().filter(is_declared).map(setting));
    if is_watched {
        controls.extend(general().filter(|it| matches!(it.kind, ControlKind::Scrubber | ControlKind::Narration)));
    }
    controls
}

fn general() -> impl Iterator<Item = Control> {
    GENERAL.into_iter().map(|(id, name, kind)| Control { id: id.to_owned(), name, kind })
}

/// A menu of nodes if several have it, and `None` if none does.
fn operation(declared: &CustomFault, topology: &Topology) -> Option<Control> {
    let arguments: String = declared.arguments.iter().map(|argument| format!(".{}", argument.minimum)).collect();
    let mut buttons = Vec::new();
    for node in (0..topology.nodes.len() as u8).map(NodeId).filter(|node| (declared.applies)(*node, topology)) {
        let id = topology.name(node);
        let command = Command::Do(vec![format!("{id}:{}{arguments}", declared.key)]);
        buttons.push(Button { name: say!("{{@{id}}}", "{{@{id}}}"), command, adds: None });
    }

    let name = declared.name.clone();
    let kind = match &mut buttons[..] {
        [] => return None,
        [only] => ControlKind::Button(vec![Button { name: name.clone(), ..only.clone() }]),
        _ => ControlKind::Menu(buttons),
    };
    Some(Control { id: declared.key.to_owned(), name, kind })
}

fn faults_at(id: &str) -> [Control; 3] {
    let target = || Target::Node(id.to_owned());
    [
        (say!("Crash {{@{id}}}", "让{{@{id}}}宕机"), Command::Crash(target())),
        (say!("Pause {{@{id}}}", "让{{@{id}}}停顿"), Command::Pause(target())),
        (say!("Isolate {{@{id}}}", "隔离{{@{id}}}"), Command::Isolate(target())),
    ]
    .map(|(name, command)| {
        let kind = ControlKind::Button(vec![Button { name: name.clone(), command, adds: None }]);
        Control { id: id_of(&kind, &[]), name, kind }
    })
}

fn setting(parameter: &Parameter) -> Control {
    let mut values: Vec<Value> = match parameter.kind {
        ParameterKind::Choice(choices) => choices.iter().map(|choice| Value::Choice(choice.key)).collect(),
        ParameterKind::Number { minimum, maximum, .. } if maximum - minimum <= NUMBERS_MAX => {
            (minimum..=maximum).map(Value::Number).collect()
        }
        ParameterKind::Number { minimum, maximum, default } => {
            let stops = TENTHS.map(|tenths| u64::from(default.max(1)) * tenths / 10);
            stops.map(|stop| Value::Number(stop.clamp(minimum.into(), maximum.into()) as u32)).into()
        }
        ParameterKind::Time { minimum, maximum, default } => {
            let usual = if default == Span::ZERO { maximum.as_micros() / 1_000 } else { default.as_micros() };
            let stops = TENTHS.map(|tenths| Span::micros(usual / 10 * tenths).clamp(minimum, maximum));
            (default == Span::ZERO).then_some(default).into_iter().chain(stops).map(Value::Time).collect()
        }
    };
    values.dedup();

    let kind = ControlKind::Setting(parameter.key, values.into_iter().map(|value| (None, value)).collect());
    Control { id: parameter.key.to_owned(), name: parameter.name.clone(), kind }
}

//! What pictures call a program's nodes and messages: a `# label:` comment's text, or else a name made from the code's.

use faultline_lang::{Component, Module, System, excerpt};
use faultline_protocol::card::literal;
use faultline_text::{Text, say};

/// At the end of the line that creates a node or defines a method.
pub const LABEL: &str = "# label: ";
const NAME_MAX: usize = 40;
const ACRONYMS: [&str; 14] =
    ["api", "atm", "cdn", "crm", "db", "dlq", "dns", "erp", "gc", "lb", "mq", "sms", "ttl", "wal"];

fn label_on(line: &str) -> Option<&str> {
    Some(line.split_once(LABEL)?.1.trim()).filter(|label| !label.is_empty())
}

pub fn label_of_method<'a>(module: &'a Module, method: &str) -> Option<&'a str> {
    if !module.source.contains(LABEL) {
        return None;
    }
    let start = format!("def {method}(");
    module.source.lines().filter(|line| line.trim_start().starts_with(&start)).find_map(label_on)
}

/// The members of a group share a label, and the topology numbers them.
pub(crate) fn of_node(system: &System, node: u8) -> Text {
    let variable = &system.names[usize::from(node)];
    let spec = &system.nodes[usize::from(node)];
    if let Some(label) = label_on(system.module.line(spec.at.line)) {
        return literal(excerpt(label, NAME_MAX));
    }

    let name = proper(variable);
    match (spec.component, &spec.schema, &**variable) {
        (_, Some(schema), "db") => Text::same(schema.engine.name()),
        (Some(Component::Queue), _, "dead") => Text::new("DLQ", "死信队列"),
        (Some(Component::Queue), ..) if variable.ends_with('s') && variable.len() > 3 => {
            say!("{name} queue", "{name} 队列")
        }
        (Some(Component::Redis), ..) if variable.len() == 1 => literal(format!("Redis {name}")),
        _ if system.names.iter().filter(|other| proper(other) == name).count() > 1 => literal(variable),
        _ => literal(name),
    }
}

/// `order_api2` is "Order API 2".
pub fn proper(variable: &str) -> String {
    let stem = variable.trim_end_matches(|letter: char| letter.is_ascii_digit());
    let (stem, number) = if stem.len() > 1 { variable.split_at(stem.len()) } else { (variable, "") };
    let words = stem.split(['_', ' ']).chain([number]).filter(|word| !word.is_empty());
    let words = words.map(|word| if ACRONYMS.contains(&word) { word.to_ascii_uppercase() } else { word.to_owned() });

    let mut name = words.collect::<Vec<_>>().join(" ");
    if let Some(initial) = name.get_mut(..1) {
        initial.make_ascii_uppercase();
    }
    name
}

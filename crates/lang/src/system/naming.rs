//! Node names. Links refer to nodes by them, so these rules are part of the language.

use super::NodeSpec;
use crate::bytecode::Module;
use crate::error::Result;
use crate::runtime::heap::Heap;
use crate::runtime::value::Value;

/// In a link, these words name a timer or a disk write.
const RESERVED: [&str; 5] = ["timer", "write", "durable", "timeout", "sleep"];

/// A node is named after the first variable that holds it, or else after its class. `workers` gives `worker1`, `worker2`.
pub fn names(module: &Module, heap: &Heap, globals: &[Value], nodes: &[NodeSpec]) -> Result<Vec<String>> {
    let mut names = vec![String::new(); nodes.len()];
    let class = |node: u8| module.name(module.classes[nodes[usize::from(node)].class].name).to_ascii_lowercase();
    let mut offer = |node: u8, name: String| {
        if names[usize::from(node)].is_empty() {
            let numbered = (2..).map(|number| format!("{name}_{number}"));
            names[usize::from(node)] =
                std::iter::once(name.clone()).chain(numbered).find(|name| !names.contains(name)).unwrap_or_default();
        }
    };

    for (global, value) in module.globals.iter().zip(globals) {
        let Some(variable) = global.map(|(name, _)| module.name(name)) else { continue };
        if let Value::Node(node) = value {
            offer(*node, variable.to_owned());
        }
        let members = heap
            .contents(*value)
            .iter()
            .filter_map(|item| if let Value::Node(node) = item { Some(*node) } else { None });
        for (node, number) in members.zip(1..=nodes.len()) {
            let class = class(node);
            let stem = if variable.starts_with(&class) {
                &class
            } else {
                variable.strip_suffix('s').filter(|stem| !stem.is_empty()).unwrap_or(variable)
            };
            offer(node, format!("{stem}{number}"));
        }
    }

    // The nodes that no variable holds.
    for (node, spec) in (0..).zip(nodes) {
        let name =
            if spec.group.len() > 1 { format!("{}{}", class(node), node - spec.group.start + 1) } else { class(node) };
        offer(node, name);
    }

    let is_method = |name: &str| {
        module.symbol(name).is_some_and(|name| !module.is_variable(name) && module.methods().contains(&name))
    };
    if let Some((name, node)) =
        names.iter().zip(nodes).find(|(name, _)| RESERVED.contains(&name.as_str()) || is_method(name))
    {
        fail!(
            node.at,
            "A node cannot be named “{name}”. Assign it to a variable with another name.",
            "节点不能命名为“{name}”。请把它赋给其他名称的变量。"
        );
    }
    Ok(names)
}

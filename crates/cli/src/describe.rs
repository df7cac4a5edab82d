//! `faultline describe`: a protocol's nodes, parameters, properties, messages and faults.

use super::options;
use super::{Conclusion, Failure, help};
use clap::{Arg, Command};
use faultline_check::Property;
use faultline_export::json::text;
use faultline_protocol::{Argument, CustomFault, Parameter, ParameterKind, Protocol, Values, disk};
use faultline_scenario::Scenario;
use faultline_scenario::assumptions::statement;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::notation::FAULTS;
use faultline_scenario::run::Run;
use faultline_sim::topology::Topology;
use faultline_sim::trace::{NodeId, StepKind};
use faultline_text::Text;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::io::{self, Write};
use std::iter::once;

pub(super) fn command() -> Command {
    Command::new("describe")
        .about("Show a protocol's parameters, faults, messages, properties and assumptions")
        .arg(
            Arg::new("protocol")
                .value_name("PROTOCOL")
                .required(true)
                .help("A protocol ID, the ID of one of its scenarios, or a .py file"),
        )
        .arg(options::json())
        .after_help(help::notes(
            "These are the names that a link can use. Parameters come with their ranges and sources. Sandboxes and their \
             operations are listed last. A sandbox can be run and exported, but it has no workload to search, sweep, compare or check.",
            &[("Show what a link to the Redis lock can set", "describe redis-lock")],
        ))
}

pub(super) fn describe(
    catalogue: Catalogue,
    id: &str,
    as_json: bool,
    out: &mut dyn Write,
) -> Result<Conclusion, Failure> {
    let protocol = catalogue.protocol(id).or_else(|| catalogue.find(id).map(|listed| listed.protocol));
    let is_program = protocol.is_none() && id.contains(['.', '/']);
    let protocol = if is_program { Some(super::open(catalogue, id)?.scenario.protocol) } else { protocol };
    let protocol = protocol.ok_or_else(|| {
        let known: Vec<&str> = catalogue.protocols().map(Protocol::id).collect();
        Failure::Input(format!("unknown protocol “{id}”; expected one of: {}", known.join(", ")))
    })?;
    let description = Description::of(catalogue, protocol);
    if as_json {
        writeln!(out, "{:#}", description.json())?
    } else {
        description.write(out)?
    }
    Ok(Conclusion::Done)
}

struct Description {
    protocol: &'static dyn Protocol,
    /// The topology with default parameters.
    topology: Topology,
    /// That of its first sandbox, in which its operations apply.
    sandbox: Option<Topology>,
    /// The kinds that occur in the protocol's scenarios.
    messages: BTreeSet<&'static str>,
    records: BTreeSet<&'static str>,
    timers: BTreeSet<&'static str>,
}

impl Description {
    fn of(catalogue: Catalogue, protocol: &'static dyn Protocol) -> Description {
        let topology = protocol.topology(&Values::defaults(protocol.parameters()));
        let [mut messages, mut records, mut timers] = [const { BTreeSet::new() }; 3];
        for listed in catalogue.scenarios().filter(|listed| listed.protocol.id() == protocol.id()) {
            let trace = Run::of(listed.scenario()).trace;
            messages.extend(trace.messages.iter().map(|message| message.name.kind));
            for step in &trace.steps {
                match step.kind {
                    StepKind::Write(record) => records.insert(trace.local(record).name.kind),
                    StepKind::Set(timer) => timers.insert(trace.local(timer).name.kind),
                    _ => continue,
                };
            }
        }

        let sandbox = protocol.sandboxes().first().and_then(|sandbox| catalogue.find(sandbox.spec.id));
        let sandbox = sandbox.map(|listed| protocol.topology(&listed.scenario().values));
        Description { protocol, topology, sandbox, messages, records, timers }
    }

    fn kinds(&self) -> [(&'static str, &'static str, &BTreeSet<&'static str>); 3] {
        [
            ("messages", "drop=<from>:<message>:<to>, crash=<node>@after:<message>:<to>", &self.messages),
            ("records", "crash=<node>@after:write:<record>", &self.records),
            ("timers", "crash=<node>@before:timer:<timer>", &self.timers),
        ]
    }

    fn gloss(&self, kind: &str) -> &'static Text {
        const NONE: &Text = &Text::same("");
        self.protocol.terms().iter().find(|term| term.kind == kind).map_or(NONE, |term| &term.gloss)
    }

    /// The protocol-specific faults, plus the disk faults if any node has a disk.
    fn custom_faults(&self) -> impl Iterator<Item = &'static CustomFault> {
        let disk_faults = disk::CUSTOM_FAULTS.iter().filter(|custom_fault| !self.targets(custom_fault).is_empty());
        self.protocol.custom_faults().iter().chain(disk_faults)
    }

    /// The nodes to which a protocol-specific fault or an operation applies.
    fn targets(&self, custom_fault: &CustomFault) -> Vec<&'static str> {
        let is_operation = self.protocol.operations().iter().any(|operation| operation.key == custom_fault.key);
        let topology = self.sandbox.as_ref().filter(|_| is_operation).unwrap_or(&self.topology);

        let nodes = (0..topology.nodes.len() as u8).map(NodeId);
        nodes.filter(|node| (custom_fault.applies)(*node, topology)).map(|node| topology.name(node)).collect()
    }

    fn write(&self, out: &mut dyn Write) -> io::Result<()> {
        let protocol = self.protocol;
        writeln!(out, "{}: {}\n{}", protocol.id(), protocol.name(), protocol.summary())?;
        writeln!(out, "\nNodes")?;
        for (id, node) in self.nodes().zip((0..=u8::MAX).map(NodeId)) {
            writeln!(out, "  {id:<20} {}", self.topology.display_name(node))?;
        }
        writeln!(out, "\nParameters: 1/{}?<parameter>=<value>", protocol.id())?;
        for Parameter { key, name, kind, source, .. } in protocol.parameters() {
            writeln!(out, "  {key:<20} {name}: {}\n{:23}{source}", values(kind), "")?;
        }
        writeln!(out, "\nProperties")?;
        for Property { id, kind, title, source, .. } in protocol.properties() {
            writeln!(out, "  {id:<28} {}: {title}\n{:31}{source}", kind.word(), "")?;
        }
        writeln!(out, "\n{}", statement(&Scenario::of(protocol)))?;
        for (title, usage, kinds) in self.kinds().into_iter().filter(|(.., kinds)| !kinds.is_empty()) {
            writeln!(out, "\n{}{}: {usage}", title[..1].to_uppercase(), &title[1..])?;
            for kind in kinds {
                writeln!(out, "  {kind:<20} {}", self.gloss(kind))?;
            }
        }
        writeln!(out, "\nFault examples")?;
        for (_, example) in FAULTS.iter().filter(|(key, _)| *key != "do") {
            writeln!(out, "  {example}")?;
        }
        if self.custom_faults().next().is_some() {
            writeln!(out, "\nProtocol-specific faults: do=<node>@<time>:<fault>")?;
        }
        self.custom_faults().try_for_each(|custom_fault| self.write_custom_fault(custom_fault, out))?;
        self.write_sandboxes(out)
    }

    fn write_sandboxes(&self, out: &mut dyn Write) -> io::Result<()> {
        if !self.protocol.sandboxes().is_empty() {
            writeln!(out, "\nSandboxes: 1/<sandbox>")?;
        }
        for sandbox in self.protocol.sandboxes() {
            writeln!(out, "  {:<28} {}", sandbox.spec.id, sandbox.spec.question)?;
        }

        if !self.protocol.operations().is_empty() {
            let place = if self.protocol.sandboxes().is_empty() { "" } else { " in a sandbox" };
            writeln!(out, "\nOperations{place}: do=<node>@<time>:<operation>")?;
        }
        self.protocol.operations().iter().try_for_each(|operation| self.write_custom_fault(operation, out))
    }

    fn write_custom_fault(&self, custom_fault: &CustomFault, out: &mut dyn Write) -> io::Result<()> {
        let CustomFault { key, name, arguments, .. } = custom_fault;
        let arguments = arguments.iter().map(|argument| format!(".<{}>", argument.key));
        let key = once((*key).to_owned()).chain(arguments).collect::<String>();
        let targets = self.targets(custom_fault);
        if targets.is_empty() && self.protocol.source().is_some() {
            return Ok(());
        }
        writeln!(out, "  {key:<28} {name} ({})", targets.join(", "))
    }

    fn nodes(&self) -> impl Iterator<Item = &'static str> {
        self.topology.nodes.iter().map(|node| node.name)
    }

    fn custom_fault_json(&self, custom_fault: &CustomFault) -> Value {
        let CustomFault { key, name, help, arguments, .. } = custom_fault;
        let arguments = arguments.iter().map(|argument| {
            let Argument { key, name, minimum, maximum, .. } = argument;
            json!({ "key": key, "name": text(name), "minimum": minimum, "maximum": maximum })
        });
        json!({
            "key": key, "name": text(name), "help": text(help), "nodes": self.targets(custom_fault),
            "arguments": arguments.collect::<Vec<_>>(),
        })
    }

    fn json(&self) -> Value {
        let protocol = self.protocol;
        let properties = protocol.properties().iter().map(|Property { id, kind, title, source, .. }| {
            json!({ "id": id, "kind": kind.word(), "title": text(title), "source": source })
        });
        let custom_faults = self.custom_faults().map(|custom_fault| self.custom_fault_json(custom_fault));
        let operations = protocol.operations().iter().map(|operation| self.custom_fault_json(operation));
        let sandboxes =
            protocol.sandboxes().iter().map(|it| json!({ "id": it.spec.id, "title": text(&it.spec.question) }));

        let mut object = json!({
            "id": protocol.id(),
            "name": text(&protocol.name()),
            "summary": text(&protocol.summary()),
            "nodes": self.nodes().collect::<Vec<_>>(),
            "parameters": protocol.parameters().iter().map(parameter).collect::<Vec<_>>(),
            "properties": properties.collect::<Vec<_>>(),
            "assumptions": text(&statement(&Scenario::of(protocol))),
            "faults": FAULTS.map(|(key, example)| json!({ "key": key, "example": example })),
            "interventions": custom_faults.collect::<Vec<_>>(),
            "operations": operations.collect::<Vec<_>>(),
            "sandboxes": sandboxes.collect::<Vec<_>>(),
        });
        for (title, _, kinds) in self.kinds() {
            let kinds = kinds.iter().map(|kind| json!({ "key": kind, "meaning": text(self.gloss(kind)) }));
            object[title] = kinds.collect();
        }
        object
    }
}

/// A parameter's range or choices, with its default.
fn values(kind: &ParameterKind) -> String {
    match kind {
        ParameterKind::Number { minimum, maximum, default } => format!("{minimum} to {maximum}, {default} by default"),
        ParameterKind::Time { minimum, maximum, default } => format!("{minimum} to {maximum}, {default} by default"),
        ParameterKind::Choice(choices) => {
            let choices = choices.iter().zip(0..).map(|(choice, index)| match choice.breaks {
                _ if index == 0 => format!("{} by default", choice.key),
                Some(property) => format!("{} (breaks {property})", choice.key),
                None => choice.key.to_owned(),
            });
            choices.collect::<Vec<_>>().join(", ")
        }
    }
}

fn parameter(parameter: &Parameter) -> Value {
    let Parameter { key, name, help, kind, source } = parameter;
    let mut object = match kind {
        ParameterKind::Number { minimum, maximum, default } => {
            json!({ "kind": "number", "minimum": minimum, "maximum": maximum, "default": default })
        }
        ParameterKind::Time { minimum, maximum, default } => json!({
            "kind": "time", "minimum": minimum.to_string(), "maximum": maximum.to_string(), "default": default.to_string(),
        }),
        ParameterKind::Choice(choices) => {
            let choices = choices.iter().map(|choice| {
                let mut object = json!({ "key": choice.key, "name": text(&choice.name) });
                if let Some(property) = choice.breaks {
                    object["breaks"] = property.into();
                }
                object
            });
            json!({ "kind": "choice", "choices": choices.collect::<Vec<_>>(), "default": parameter.default().to_string() })
        }
    };
    object["key"] = (*key).into();
    for (field, value) in [("name", name), ("help", help), ("source", source)] {
        object[field] = text(value);
    }
    object
}

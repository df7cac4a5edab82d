//! A program's properties and actions.
//!
//! The engine takes plain function pointers for both, so there is one instantiation for each possible index.

use crate::description::find;
use crate::names;
use crate::node::ProgramNode;
use crate::payload::Hashing;
use faultline_check::{Monitor, MonitorOutput, Property, PropertyKind, VerdictTexts, View, always};
use faultline_lang::{Component, Error, EvidenceWatch, Module, Observation, Snapshot, excerpt, limits};
use faultline_protocol::CustomFault;
use faultline_protocol::card::literal;
use faultline_sim::fingerprint::Hasher;
use faultline_sim::topology::Topology;
use faultline_sim::trace::NodeId;
use faultline_text::{Text, say};
use std::sync::Arc;

pub const NO_ERRORS: &str = "no-errors";
/// The most characters of a docstring that a verdict or a button shows.
const TITLE_MAX: usize = 80;

macro_rules! instantiations {
    ($function:ident: $($index:literal)*) => { [$($function::<$index>),*] };
}

const MONITORS: [fn() -> Box<dyn Monitor>; limits::PROPERTIES] =
    instantiations!(monitor: 0 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 22 23 24 25 26 27 28 29 30);
const APPLIES: [fn(NodeId, &Topology) -> bool; limits::ACTIONS] =
    instantiations!(applies: 0 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15);

fn title(name: &str, docstring: Option<&String>) -> Text {
    literal(excerpt(docstring.map_or(name, |text| text.trim_end_matches(['.', '。'])), TITLE_MAX))
}

pub fn properties(module: &Module) -> Vec<Property> {
    let property = |(declared, monitor): (&faultline_lang::Property, _)| {
        let title = title(&declared.name, declared.docstring.as_ref());
        let (kind, so_far, broken) = match declared.kind {
            faultline_lang::PropertyKind::Always => {
                (PropertyKind::Always, title.clone(), say!("Violated: {title}", "违反性质：{title:#}"))
            }
            faultline_lang::PropertyKind::Eventually => (
                PropertyKind::Eventually,
                say!("Pending: {title}", "尚未达成：{title:#}"),
                say!("Not met: {title}", "未达成：{title:#}"),
            ),
            faultline_lang::PropertyKind::Sometimes => (
                PropertyKind::Sometimes,
                say!("Not seen yet: {title}", "尚未出现：{title:#}"),
                say!("Not seen: {title}", "未出现：{title:#}"),
            ),
        };
        let text = VerdictTexts { so_far, broken, held: title.clone() };
        Property { id: names::key(&declared.name), kind, title, text, source: "", monitor }
    };
    let no_errors = always(NO_ERRORS, "No run-time error occurs", "没有运行时错误")
        .broken("The program stopped with an error", "程序运行出错")
        .source("an uncaught exception or a loop that never waits stops the node");
    module
        .properties
        .iter()
        .zip(MONITORS)
        .map(property)
        .chain([no_errors.watched(|| Box::new(NoErrors::default()))])
        .collect()
}

fn monitor<const INDEX: usize>() -> Box<dyn Monitor> {
    Box::new(Declared {
        index: INDEX,
        is_settled: false,
        is_quiet: false,
        steps_left: limits::RUN_STEPS,
        limit: None,
        failed_line: None,
        evidence: EvidenceWatch::default(),
    })
}

/// Evaluates a property whenever a node's visible fields change.
#[derive(Clone)]
struct Declared {
    index: usize,
    /// A `sometimes` property that has been seen.
    is_settled: bool,
    /// Whether its latest result was nothing to report. That follows from the nodes, so it is no part of the identity.
    is_quiet: bool,
    steps_left: u32,
    limit: Option<Arc<Text>>,
    failed_line: Option<u16>,
    evidence: EvidenceWatch,
}

impl Monitor for Declared {
    fn observe(&mut self, view: &View) -> MonitorOutput {
        let node = |node: u8| ProgramNode::of(view.process(NodeId(node)));
        let is_due = view.step.kind.is_event() && !self.is_settled && self.limit.is_none();
        let Some(acting) = is_due.then(|| node(view.step.node.0)).flatten().filter(|node| node.has_changed) else {
            return MonitorOutput::Unchanged;
        };
        // Most events change only fields that the property never reads.
        if self.is_quiet
            && let (Some(before), Snapshot::Up(after)) = (&acting.before, acting.snapshot())
            && acting.system().look_alike(self.index, acting.me, before, after)
        {
            return MonitorOutput::Unchanged;
        }
        self.is_quiet = false;

        let properties = &acting.system().module.properties;
        // The properties share one budget.
        self.steps_left = self.steps_left.min(limits::RUN_STEPS / properties.len() as u32);
        let snapshot = |other| node(other).unwrap_or(acting).snapshot();
        let result = acting.system().evaluate(self.index, &snapshot, &mut self.steps_left);
        let before = acting.before.as_ref();
        let event =
            Observation { property: self.index, node: acting.me, before, snapshot: &snapshot, is_true: result.is_ok() };
        // Nothing warns of the catalogue's programs.
        if acting.instance.own_presentation().is_none() {
            self.evidence.observe(acting.system(), &event);
        }
        self.failed_line = result.as_ref().err().map(|failure| failure.line);

        let declared_why = || {
            let presentation = acting.presentation()?;
            let text = find(presentation.description.properties, names::key(&properties[self.index].name))?;
            Some(presentation.renderer(acting.system(), &snapshot).with_names(view.renamed()).text(text.why.as_ref()?))
        };
        match (properties[self.index].kind, result) {
            (_, Err(failure)) if failure.is_limit => {
                if let Some(error) = failure.unmodelled {
                    acting.instance.first_unmodelled.get_or_init(|| *error);
                }
                acting.instance.first_limit.get_or_init(|| failure.why.clone());
                self.limit = Some(Arc::new(failure.why));
                MonitorOutput::Unchanged
            }
            (faultline_lang::PropertyKind::Always, Ok(())) | (faultline_lang::PropertyKind::Sometimes, Err(_)) => {
                self.is_quiet = true;
                MonitorOutput::Unchanged
            }
            (faultline_lang::PropertyKind::Always, Err(failure)) => {
                MonitorOutput::Broken(declared_why().unwrap_or(failure.why))
            }
            (faultline_lang::PropertyKind::Eventually, Err(failure)) => {
                MonitorOutput::Pending(declared_why().unwrap_or(failure.why))
            }
            (kind, Ok(())) => {
                self.is_settled = kind == faultline_lang::PropertyKind::Sometimes;
                MonitorOutput::Met
            }
        }
    }

    fn hash_into(&self, hasher: &mut Hasher) {
        self.evidence.identify(&mut Hashing(hasher.bytes(&[self.is_settled.into()])));
    }

    fn cloned(&self) -> Box<dyn Monitor> {
        Box::new(self.clone())
    }

    fn limit(&self) -> Option<&Text> {
        self.limit.as_deref()
    }

    fn failed_line(&self) -> Option<u16> {
        self.failed_line
    }
}

#[derive(Clone, Default)]
struct NoErrors {
    failed_line: Option<u16>,
}

impl Monitor for NoErrors {
    fn observe(&mut self, view: &View) -> MonitorOutput {
        let node = view.step.kind.is_event().then(|| ProgramNode::of(view.process(view.step.node))).flatten();
        let node = node.filter(|node| !node.process.is_at_limit());
        match node.and_then(|node| Some((&node.system().names[usize::from(node.me)], node.process.error()?))) {
            Some((name, error)) => {
                self.failed_line = Some(error.at.line);
                MonitorOutput::Broken(stopped(&view.name_or(view.step.node, literal(name)), error))
            }
            None => MonitorOutput::Unchanged,
        }
    }

    fn hash_into(&self, _hasher: &mut Hasher) {}

    fn cloned(&self) -> Box<dyn Monitor> {
        Box::new(self.clone())
    }

    fn failed_line(&self) -> Option<u16> {
        self.failed_line
    }
}

pub fn stopped(name: &Text, error: &Error) -> Text {
    let error = on_line(error);
    say!("{name} stops on {error}", "{name:#} 出错，{error:#}")
}

pub(crate) fn at_limit(name: &str, error: &Error) -> Text {
    let error = on_line(error);
    say!("{name} reaches a limit of the simulator on {error}", "{name} 达到模拟器的上限，{error:#}")
}

pub fn unmodelled(name: &str, error: &Error) -> Text {
    let error = on_line(error);
    say!("{name} uses something that is not supported on {error}", "{name} 使用了不支持的写法，{error:#}")
}

/// An error with its line, and without a full stop.
pub fn on_line(error: &Error) -> Text {
    let line = error.at.line;
    let message = error.message.without_full_stop();
    say!("line {line}: {message}", "第 {line} 行：{}", message.zh)
}

fn is_failover(module: &Module, action: &str) -> bool {
    action == "failover" && module.components().any(|component| component == Component::Redis)
}

/// The keys of the program's own actions. Redis's failover is a fault.
pub fn actions(module: &Module) -> Vec<&'static str> {
    let all = module.actions.iter().map(|(action, _)| module.name(*action));
    all.filter(|name| !is_failover(module, name)).map(names::key).collect()
}

pub fn custom_faults(module: &Module) -> Vec<CustomFault> {
    let custom_fault = |((action, docstring), applies): (&(_, Option<String>), _)| {
        let name = module.name(*action);
        let (title, help) = if is_failover(module, name) {
            (
                Text::new("Failover", "故障转移"),
                Text::new("Promotes this replica and redirects the clients.", "把该从库提升为主库，并通知客户端。"),
            )
        } else {
            (title(name, docstring.as_ref()), say!("Runs the action {name}().", "执行动作 {name}()。"))
        };
        CustomFault { key: names::key(name), name: title, help, applies, arguments: &[] }
    };
    module.actions.iter().zip(APPLIES).map(custom_fault).collect()
}

fn applies<const INDEX: usize>(node: NodeId, topology: &Topology) -> bool {
    has_action(node, topology, INDEX)
}

fn has_action(node: NodeId, topology: &Topology, index: usize) -> bool {
    let Some(node) = topology.nodes.get(node.index()).and_then(|spec| ProgramNode::of(&*spec.node)) else {
        return false;
    };
    node.instance
        .actions
        .get(index)
        .is_some_and(|(action, _)| node.system().nodes[usize::from(node.me)].actions.contains(action))
}

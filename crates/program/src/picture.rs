//! Cards, arrow labels and line marks, derived from a program's fields and calls.

use crate::node::ProgramNode;
use crate::payload::Item;
use crate::{contents, database, redis, titles};
use faultline_lang::{Body, Component, PropertyKind, System, Wait, excerpt, limits};
use faultline_protocol::EventContext;
use faultline_protocol::card::{Band, BandKind, Card, FieldValue, Icon, MessageLabel, literal};
use faultline_sim::show::ProgramMarks;
use faultline_sim::trace::{Message, NodeId, StepKind};
use faultline_text::Text;

/// The most characters of a label, and of its short form.
pub(crate) const LABEL_MAX: usize = 40;
const SHORT_MAX: usize = 16;
/// Of a statement in a sentence, and of a label that may wrap.
const STATEMENT_MAX: usize = 120;

fn icon(node: &ProgramNode) -> Icon {
    let class = node.system().class_name(node.me);
    match node.system().component(node.me) {
        Some(Component::Database) => Icon::Database,
        Some(Component::Redis) => Icon::Cache,
        Some(Component::Queue) => Icon::Queue,
        None if class.ends_with("Client") || class.ends_with("User") => Icon::Client,
        None if class.ends_with("Coordinator") => Icon::Coordinator,
        None if class.ends_with("Database") => Icon::Database,
        None if class.ends_with("Cache") => Icon::Cache,
        None if class.ends_with("Queue") => Icon::Queue,
        None => Icon::Server,
    }
}

fn is_empty(value: &str) -> bool {
    matches!(value, "None" | "{}" | "[]" | "set()")
}

/// A field's value, followed by what last changed in it if it is a dict: with the paths, with the keys only, and the
/// last entry alone.
fn wordings(node: &ProgramNode, index: usize) -> Vec<String> {
    let mut all = vec![node.shown()[index].1.clone()];
    if let Some(changes) = node.changes(index).filter(|_| all[0].starts_with('{')) {
        let join = |form: usize| changes.iter().map(|change| &*change[form]).collect::<Vec<_>>().join(", ");
        for part in [0, 1].map(join).into_iter().chain(changes.last().map(|[_, entry]| entry.clone())) {
            if all.last().is_some_and(|longer| part.len() < longer.len()) {
                all.push(part);
            }
        }
    }
    all
}

/// The calls that the node waits for, or else its first field.
fn band(node: &ProgramNode) -> Option<Band> {
    let band = |kind, label: &str, short: &str| {
        Band::new(kind, literal(excerpt(label, LABEL_MAX)), literal(excerpt(short, SHORT_MAX)))
    };
    let waiting = node.process.tasks().iter().filter(|task| matches!(task.wait, Wait::Response { .. }));
    let calls: Vec<String> = waiting.map(|task| node.system().awaited(&task.wait)).collect();
    if let Some(last) = calls.last() {
        let others = calls.iter().filter(|call| *call != last).count();
        let suffix = match (calls.len(), others) {
            (1, _) => String::new(),
            (count, 0) => format!(" ×{count}"),
            (count, _) => format!(" +{}", count - 1),
        };
        let method = excerpt(last.rsplit('.').next().unwrap_or_default(), SHORT_MAX);
        let [label, short] = [excerpt(last, LABEL_MAX), method].map(|call| literal(call + &suffix));
        return Some(Band { tasks: calls.len() as u8, ..Band::new(BandKind::Waiting, label, short) });
    }
    let (name, value) = node.shown().first().filter(|(_, value)| !is_empty(value))?;
    let all = wordings(node, 0);
    let fitting = |most: usize| all.iter().find(|it| it.chars().count() <= most).or(all.last()).unwrap_or(value);
    let long = fitting(LABEL_MAX.saturating_sub(name.len() + 3));
    let label = format!("{name}{} {long}", if long == value { " =" } else { ":" });
    Some(band(BandKind::Value, &label, fitting(SHORT_MAX)))
}

pub fn card(node: &ProgramNode) -> Card {
    let field = |card: Card, (index, (name, value)): (usize, &(String, String))| match wordings(node, index) {
        all if all.len() > 1 => card.with(literal(name), FieldValue::Abridged(all.iter().map(literal).collect())),
        _ => card.optional(literal(name), (!is_empty(value)).then(|| literal(value))),
    };
    let alert = node.process.error().map(|_| Text::new("Error", "出错"));
    let card = node.shown().iter().enumerate().fold(Card::new(icon(node)), field);
    card.band(node.process.memory().and_then(|_| band(node))).alert(alert)
}

/// A message in full and in short: `charge(order-1, 30)` and `charge`.
pub fn message(system: &System, message: &Message) -> Option<(String, String)> {
    let sent = Item::message(&*message.payload)?;
    let method = system.module.name(sent.method);
    let content = system.content(sent, message.name.to.0);
    let has_result = match system.component(message.name.from.0) {
        Some(Component::Redis) => true,
        Some(_) => matches!(method, "get" | "read"),
        None => system.module.has_result(sent.method),
    };
    let reply = match (system.component(message.name.from.0), system.component(message.name.to.0)) {
        (Some(Component::Redis), _) => redis::reply(method, &content),
        (None, Some(Component::Queue)) => Some("ack"),
        _ => None,
    };
    if let (Body::Response { .. }, Some(reply)) = (&sent.body, reply) {
        return Some((reply.to_owned(), reply.to_owned()));
    }
    // A failure's text has the names in the code, which a label is there to replace.
    match (&sent.body, titles::label_of_method(&system.module, method)) {
        (Body::Request { .. }, Some(label)) => return Some((label.to_owned(), label.to_owned())),
        (Body::Failure { .. }, Some(_)) => return Some(("Failed".to_owned(), "Failed".to_owned())),
        _ => {}
    }

    Some(match sent.body {
        Body::Request { .. } => {
            match is_statement(system, message).then(|| database::wordings(system, sent, message.name.to.0)).flatten() {
                Some(sql) => (database::fitting(&sql, STATEMENT_MAX), database::fitting(&sql, SHORT_MAX)),
                None => (format!("{method}({content})"), method.to_owned()),
            }
        }
        Body::Response { .. } if content == "None" && !has_result => ("OK".to_owned(), "OK".to_owned()),
        Body::Response { .. } => (content.clone(), content),
        Body::Failure { .. } | Body::Misuse { .. } => {
            (content.clone(), content.split(':').next().unwrap_or_default().to_owned())
        }
        Body::SwitchMaster { .. } => ("+switch-master".to_owned(), "switch".to_owned()),
    })
}

/// Whether a message goes to a `Database`. The code for those is loaded only then.
pub fn is_statement(system: &System, message: &Message) -> bool {
    system.component(message.name.to.0) == Some(Component::Database)
}

pub fn label(system: &System, sent: &Message) -> Option<MessageLabel> {
    if is_statement(system, sent)
        && let Some(label) = database::request_label(system, Item::message(&*sent.payload)?, sent.name.to.0)
    {
        return Some(label);
    }
    let (long, short) = message(system, sent)?;
    Some(MessageLabel::new(literal(excerpt(&long, LABEL_MAX)), literal(excerpt(&short, SHORT_MAX))))
}

/// `None` if the `usual` label is an author's, or the message was sent in the worker.
pub fn full_label(system: &System, sent: &Message, usual: &Text) -> Option<Text> {
    label(system, sent).filter(|label| label.long == *usual)?;
    let content = Item::message(&*sent.payload)?;
    let to = sent.name.to.0;
    let method = system.module.name(content.method);

    let call =
        || (!is_statement(system, sent)).then(|| format!("{method}({})", system.content_naming(content, to, true)));

    let label = match (&content.body, system.component(sent.name.from.0), system.component(to)) {
        (Body::Request { .. }, _, Some(Component::Redis)) => {
            redis::command(method, &system.named_arguments(content, to)).or_else(call)
        }
        (Body::Request { .. }, ..) if titles::label_of_method(&system.module, method).is_some() => None,
        (Body::Request { .. }, ..) if !is_statement(system, sent) => call(),
        (Body::Response { .. }, None, Some(Component::Queue)) => None,
        (Body::Response { .. }, None, _) => Some(system.content_naming(content, to, true)).filter(|it| it != "None"),
        (_, Some(Component::Database), _) => {
            if let Some(label) = database::response_label(system, content) {
                return Some(label);
            }
            None
        }
        _ => None,
    };
    let label = label.or_else(|| Some(message(system, sent)?.0))?;
    Some(literal(excerpt(&label, STATEMENT_MAX)))
}

pub fn marks(context: &EventContext, nodes: &[&ProgramNode]) -> ProgramMarks {
    let step = context.step();
    let acting = nodes[context.step().node.index()];
    // An fsync completes the handler before it.
    let has_run = matches!(step.kind, StepKind::Durable(_)) || crate::narration::has_run(context);
    let ran = acting.report.iter().filter(|_| has_run).flat_map(|report| report.lines.clone()).collect();
    let report = acting.report.iter().filter(|_| crate::narration::has_run(context));
    let printed = report.flat_map(|report| report.printed.clone()).collect();
    let waiting = nodes.iter().flat_map(|node| node.process.tasks().iter().map(|task| (NodeId(node.me), task.line)));
    let errors =
        nodes.iter().filter_map(|node| node.process.error()).map(|error| (error.at.line, error.message.clone()));
    let system = acting.system();
    let mut steps = limits::RUN_STEPS;
    let invariants =
        system.module.properties.iter().enumerate().filter(|(_, property)| property.kind == PropertyKind::Always);
    let mut failed: Vec<_> = errors.collect();
    let mut blamed = Vec::new();
    for (index, property) in invariants {
        let result = system.evaluate(index, &|node| nodes[usize::from(node)].snapshot(), &mut steps);
        let Some(failure) = result.err().filter(|failure| !failure.is_limit) else { continue };

        // An author's verdict cites the last line that ran, which may be a helper's. A reader looks for the property.
        let is_declared = acting.instance.own_presentation().is_some();
        failed.push((if is_declared { property.at.line } else { failure.line }, Text::new("violated", "被违反")));
        for (node, field) in failure.read.into_iter().filter(|_| !is_declared) {
            blamed.push((NodeId(node), contents::title(system.component(node), system.module.name(field))));
        }
    }
    ProgramMarks { ran, waiting: waiting.filter(|(_, line)| *line > 0).collect(), failed, blamed, printed }
}

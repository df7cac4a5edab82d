//! Compiles the `[sandbox.<id>]` tables of `scenarios.toml`. Node IDs and operations need a run, so the family's tests
//! check them.
//!
//! A sandbox's ID begins with its protocol's and ends in `-sandbox`.
//!
//! # Keys
//!
//! - `title`, `hint`: its name, and what to try. The hint stays on screen if there are no tries, so it must not
//!   describe the current state.
//! - `subjects` (optional): the subjects whose cards and chapters link to it. A subject has at most one sandbox.
//! - `about`, `run`: as for a scenario. `until` is a little after the warm-up.
//! - `warm-up` (optional): the time at which playback starts.
//! - `outage`: the length of a pause and of a long delay. Choose a little more than the timeout that matters.
//! - `tiers`: the grid, from the clients on, such as `["c1", "(s1 s2 s3)"]`. Parentheses make a circle. It has the
//!   nodes of all tries, at most 8.
//! - `traffic` (optional), for a sandbox about load: the age at which a request is `late`, the virtual time of one
//!   `second` of playback, and the kinds of message that are `drops`. The chart shows the latency, or with `backlog`
//!   and `limit` the requests at that node.
//! - `control`: at most 6 tables, the most inviting first.
//! - `try` (optional): the guided experiments, whose keys are in `sandboxes/tries.rs`.
//!
//! # Controls
//!
//! | A control with | Is |
//! | --- | --- |
//! | `name` and `do = ["p4:join", "p5:join"]` | a button for the first of these operations that has an effect |
//! | `name` and `crash` or `pause` | a button for that fault at the `"leader"` or the `"holder"` |
//! | `either = [buttons]` | the first of these buttons that is possible |
//! | `name` and `menu = [buttons]` | a menu |
//! | `name`, `set` and `values` | a parameter: a menu for a choice, and otherwise a slider |
//!
//! The items of `values` are either all strings, or all tables with a `name` and a `value`.

mod tries;

use crate::document::{Node, Result, list};
use crate::scenarios::{Compiler, micros};
use crate::tree::Tree;
use std::collections::BTreeMap;

const MODULE: &str = "faultline_protocol::sandbox";
const KEYS: [&str; 11] =
    ["title", "hint", "subjects", "about", "run", "warm-up", "outage", "tiers", "traffic", "control", "try"];

/// Empty if the protocol has no sandbox.
pub fn compile(root: Node, compiler: &mut Compiler) -> Result<String> {
    let all = list(root.entries_of("sandbox")?, |(id, node)| sandbox(id, node, compiler))?;
    Ok(if all.is_empty() { all } else { format!("pub static SANDBOXES: &[Sandbox] = &[{all}];\n") })
}

/// The table from subjects to their sandboxes.
pub fn by_subject(tree: &Tree, is_subject: &dyn Fn(&str) -> bool) -> Result<String> {
    let mut table = BTreeMap::new();
    for document in tree.named("scenarios.toml") {
        for (id, node) in document.root().entries_of("sandbox")? {
            for name in node.items_of("subjects")? {
                let subject = name.str()?;
                if !is_subject(subject) || table.insert(subject, id).is_some() {
                    return Err(name.error(format!("`{subject}` is no subject, or already has a sandbox")));
                }
            }
        }
    }
    Ok(format!("const SANDBOXES: &[(&str, &str)] = &{:?};", Vec::from_iter(table)))
}

fn sandbox(id: &str, node: Node, compiler: &mut Compiler) -> Result<String> {
    node.with_keys(&KEYS)?;
    if !id.ends_with("-sandbox") {
        return Err(node.error("a sandbox's ID ends with `-sandbox`"));
    }

    let title = node.get("title")?.text()?;
    let hint = node.get("hint")?.text()?;
    let about = compiler.property(node.get("about")?.str()?, node.get("about")?);
    let run = compiler.run(node.optional("run").map_or(Ok(Vec::new()), Node::query)?)?;
    let spec = format!(
        "ScenarioSpec {{ id: {id:?}, question: {title}, answer: {hint}, about: {about}, {run} \
         rests_on: None, suggestions: &[], expected: Expectations::of(&[]) }}"
    );

    let warm_up = node.optional("warm-up").map_or(Ok("Span::ZERO".to_owned()), span)?;
    let outage = span(node.get("outage")?)?;
    let tiers = list(node.get("tiers")?.items()?, Node::literal)?;
    let controls = list(node.get("control")?.items()?, |node| control(node, compiler))?;
    let tries = tries::compile(&node.items_of("try")?, compiler)?;
    let lessons = tries::lessons(node, compiler)?;
    let traffic = node.optional("traffic").map_or(Ok("None".to_owned()), traffic)?;
    Ok(format!(
        "Sandbox::new({spec}, {warm_up}, {outage}, &[{tiers}], const {{ &[{controls}] }})\
         .with(const {{ &[{tries}] }}).teaching(const {{ &[{lessons}] }}, {traffic})"
    ))
}

fn traffic(node: Node) -> Result<String> {
    node.with_keys(&["backlog", "limit", "late", "second", "drops"])?;
    let late = span(node.get("late")?)?;
    let second = span(node.get("second")?)?;
    let drops = list(node.items_of("drops")?, Node::literal)?;

    let (gauge, limit) = match node.optional("backlog") {
        Some(id) => (format!("Backlog({})", id.literal()?), node.get("limit")?.number_in(0..=1_000_000)?.to_string()),
        None => ("Latency".to_owned(), format!("{late}.as_micros()")),
    };
    Ok(format!("Some({MODULE}::Traffic::new({MODULE}::Gauge::{gauge}, {limit}, {late}, {second}, &[{drops}]))"))
}

/// A query of parameters only.
fn settings(query: Option<Node>, compiler: &mut Compiler) -> Result<String> {
    let pairs = query.map_or(Ok(Vec::new()), Node::query)?;
    list(pairs, |(key, value, node)| Ok(format!("({})", compiler.parameter(key, value, node))))
}

fn span(node: Node) -> Result<String> {
    let micros = micros(node.str()?).ok_or_else(|| node.error("expected a time such as 12ms or 1.5s"))?;
    Ok(format!("Span::micros({micros})"))
}

fn control(node: Node, compiler: &mut Compiler) -> Result<String> {
    let name = || node.get("name")?.text();
    let variant = if let Some(alternatives) = node.optional("either") {
        node.with_keys(&["either"])?;
        format!("Button(const {{ &[{}] }})", list(alternatives.items()?, command)?)
    } else if let Some(items) = node.optional("menu") {
        node.with_keys(&["name", "menu"])?;
        format!("Menu({}, const {{ &[{}] }})", name()?, list(items.items()?, command)?)
    } else if let Some(key) = node.optional("set") {
        node.with_keys(&["name", "set", "values"])?;
        let mut value = |value: Node| {
            compiler.parameter(key.str()?, value.str()?, value);
            value.literal()
        };
        let values = node.get("values")?.items()?;
        if values.iter().all(|value| value.string().is_some()) {
            format!("Setting({}, {}, &[{}])", name()?, key.literal()?, list(values, value)?)
        } else {
            let named = list(values, |it| Ok(format!("({}, {})", it.get("name")?.text()?, value(it.get("value")?)?)))?;
            format!("NamedSetting({}, {}, const {{ &[{named}] }})", name()?, key.literal()?)
        }
    } else {
        format!("Button(const {{ &[{}] }})", command(node)?)
    };
    Ok(format!("{MODULE}::Control::{variant}"))
}

fn command(node: Node) -> Result<String> {
    let mut entries = node.with_keys(&["name", "do", "crash", "pause"])?.entries()?;
    entries.retain(|(key, _)| *key != "name");

    let variant = match entries[..] {
        [("do", operations)] => format!("Do(&[{}])", list(operations.items()?, Node::literal)?),
        [("crash", role)] => format!("Crash({})", condition(role)?),
        [("pause", role)] => format!("Pause({})", condition(role)?),
        _ => return Err(node.error("a button has exactly one of do, crash and pause")),
    };
    Ok(format!("({}, {MODULE}::Command::{variant})", node.get("name")?.text()?))
}

fn condition(role: Node) -> Result<&'static str> {
    match role.str()? {
        "leader" => Ok("ConditionKind::Leads"),
        "holder" => Ok("ConditionKind::Holds"),
        other => Err(role.error(format!("unknown role `{other}`; expected leader or holder"))),
    }
}

//! Scenarios of programs that users write (`docs/reference/language.md`).

mod input_error;
pub mod marks;
pub mod notices;
pub mod stored;

pub use input_error::InputError;

use crate::Scenario;
use crate::assumed::in_force;
use crate::catalogue::Catalogue;
use crate::link::is_reserved;
use crate::notation::Notation;
use crate::window::long_enough;
use faultline_link::Address;
use faultline_link::parsing::{InputSlice, Read};
use faultline_program::LANGUAGE_VERSION;
pub use faultline_program::examples::{EXAMPLES, Example, TEMPLATE};
pub use faultline_program::preemption::PREEMPT;
pub use faultline_program::specification::Specification;
pub use faultline_program::{Error, ID, Location, NO_ERRORS, SOURCE_BYTES, upgraded};
use faultline_protocol::Protocol;
pub use faultline_protocol::Warning;
use faultline_sim::fault::Fault;
use faultline_text::{Text, say};

/// The path of every program's link. Without `code`, it opens the first example.
pub const PATH: &str = "1/own";
/// The key of the source in a link.
pub const CODE: &str = "code";
/// The comment with which a copy names the catalogue program whose labels it keeps.
const LABELS: &str = "# labels: ";

pub fn compile(source: &str) -> Result<&'static dyn Protocol, Box<Error>> {
    faultline_program::compile(source, |key| key == CODE || is_reserved(key))
}

/// As [`compile`], with the labels of the catalogue program that the source is a copy of.
pub fn compile_in(source: &str, catalogue: Catalogue) -> Result<&'static dyn Protocol, Box<Error>> {
    let program = compile(source)?;
    let original = source.lines().find_map(|line| catalogue.protocol(line.strip_prefix(LABELS)?.trim()));
    Ok(original.and_then(|original| original.source()?.lend_labels(program)).unwrap_or(program))
}

/// Every error of a source that [`compile`] has refused with this one.
pub fn all_errors(source: &str, first: Error) -> Vec<Error> {
    Some(faultline_program::errors(source)).filter(|all| !all.is_empty()).unwrap_or_else(|| vec![first])
}

/// A program as the `code` of a link, or all of its errors.
pub fn code_of(source: &str) -> Result<&'static str, Vec<Error>> {
    let compiled = compile(source).map_err(|first| all_errors(source, *first))?;
    Ok(compiled.source().map_or("", |source| source.encoded()))
}

/// The warnings of a user's program, by line. `is_searched` adds those that rest on the runs of a finished search.
pub fn warnings(scenario: &Scenario, is_searched: bool) -> Vec<Warning> {
    let Some(source) = scenario.own_source() else { return Vec::new() };
    let mut warnings = source.warnings(&scenario.protocol.topology(&scenario.values), scenario.until);
    // What the source shows is usually the cause of what the runs show.
    if is_searched && warnings.is_empty() {
        warnings = source.observed_warnings(&scenario.values);
        warnings.extend(erased_evidence(scenario));
    }
    faultline_sim::sorted::sort_by_key(&mut warnings, |warning| warning.line);
    warnings
}

/// The warnings about the properties that a crash has satisfied by erasing their evidence. They rest on the runs of a
/// finished search, which may also have crashed nodes that the assumptions spare.
pub fn erased_evidence(scenario: &Scenario) -> Vec<Warning> {
    if scenario.own_source().is_none() {
        return Vec::new();
    }

    let topology = scenario.protocol.topology(&scenario.values);
    let assumptions = in_force(scenario, &topology);
    let can_crash = |node| {
        let is_own = |fault: &Fault| matches!(fault, Fault::Crash { node: own, .. } | Fault::PowerLoss { node: own, .. } if *own == node);
        (assumptions.faults > 0 && !assumptions.reliable.contains(&node)) || scenario.faults.iter().any(is_own)
    };
    faultline_program::erased_evidence(&topology, &can_crash)
}

/// The program that a link's `code` carries.
pub fn read(path: InputSlice, address: &Address, catalogue: Catalogue) -> Read<&'static dyn Protocol> {
    let code = address.value(CODE);
    let decoded = |code: InputSlice| {
        stored::unpack(code.text(), notices::version_of(address.text())).ok_or_else(|| {
            code.bad(
                Text::new("the program is truncated or corrupted", "程序不完整或已损坏"),
                Text::new("Ask for the full link or the .py file", "请向分享者索取完整链接或 .py 文件"),
            )
        })
    };
    compile_in(&code.map_or_else(|| Ok(EXAMPLES[0].source.to_owned()), decoded)?, catalogue).map_err(|error| {
        let Location { line, column, .. } = error.at;
        let Text { en, zh } = error.message;
        let en = en.trim_end_matches('.');
        let zh = zh.trim_end_matches('。');
        let what =
            say!("the program has an error on line {line}, column {column}", "程序第 {line} 行第 {column} 列有错误");
        code.unwrap_or(path).bad(what, say!("{en}", "{zh}"))
    })
}

/// The link of a file's program, whose `code` this is. A file is written for today's language, unless its query says otherwise.
pub fn link_of_code(code: &str, query: &str) -> String {
    let has_model = query.split('&').any(|pair| pair.starts_with("model="));
    let model = if has_model { String::new() } else { format!("&model={LANGUAGE_VERSION}") };
    format!("{PATH}?{query}{model}&{CODE}={code}")
}

/// The number and text of each line that no run of this program and its parameters has reached so far. Empty for a
/// built-in protocol.
pub fn unreached_lines(scenario: &Scenario) -> Vec<(u16, String)> {
    scenario.protocol.source().map_or_else(Vec::new, |source| source.unreached_lines(&scenario.values))
}

/// The same run with a catalogue program as the user's own, for editing. `None` for a protocol in Rust.
pub fn copy(scenario: &Scenario) -> Option<Scenario> {
    let source = scenario.protocol.source()?;
    let id = scenario.protocol.id();
    let note =
        format!("\n# The picture uses the original's labels. Remove the next line to see all fields.\n{LABELS}{id}\n");
    let labelled = || source.lend_labels(compile(&[source.text(), &note].concat()).ok()?);
    let copied = carried(scenario, (id != ID).then(labelled).flatten().or_else(|| compile(source.text()).ok())?);
    Some(Scenario { until: scenario.until, schedule: scenario.schedule.clone(), ..copied })
}

/// A scenario of an edited program, with the seed, the changed parameters and assumptions, and the faults that still apply.
pub fn carried(from: &Scenario, to: &'static dyn Protocol) -> Scenario {
    let mut scenario =
        Scenario { seed: from.seed, until: from.until, assumed: from.assumed.clone(), ..Scenario::of(to) };
    for old in from.protocol.parameters() {
        let changed = from.values.get(old.key).filter(|value| *value != old.default());
        if let Some((value, new)) = changed.zip(to.parameters().iter().find(|new| new.key == old.key))
            && let Ok(value) = new.parse(&value.to_string())
        {
            scenario.values.set(new.key, value);
        }
    }
    if to.conflict(&scenario.values).is_some() {
        scenario.values = Scenario::of(to).values;
    }
    let before = from.protocol.topology(&from.values);
    let after = to.topology(&scenario.values);
    let old = Notation::new(from.protocol, &before);
    let new = Notation::new(to, &after);
    scenario.faults = from.faults.iter().filter_map(|fault| new.fault(&old.write(fault)).ok()).collect();
    long_enough(scenario)
}

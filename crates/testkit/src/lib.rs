//! Test support: the checks that every protocol must pass, and helpers for the tests of single protocols.

mod player;
pub mod registry;
mod source_files;

pub use faultline_check::PropertySpec;
use faultline_check::Verdict;
use faultline_check::measure::Measure;
pub use faultline_figure::ShownRun;
pub use faultline_scenario::Scenario;
pub use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::catalogue::Listed;
use faultline_scenario::link::Link;
pub use faultline_scenario::run::Run;
use faultline_text::Text;
pub use player::Player;
pub use source_files::{SourceFiles, stocked};
use std::collections::BTreeMap;
use std::io::{self, Write};
use std::sync::{Mutex, OnceLock};
use std::{env, thread};

/// Every scenario of a catalogue with its run. Each is simulated once, for all tests of a program.
pub fn runs(catalogue: Catalogue) -> &'static [(Listed, ShownRun)] {
    type Runs = OnceLock<Vec<(Listed, ShownRun)>>;
    static BY_PROTOCOLS: Mutex<BTreeMap<Vec<&str>, &Runs>> = Mutex::new(BTreeMap::new());
    let protocols = catalogue.protocols().map(|protocol| protocol.id()).collect();
    let runs = *BY_PROTOCOLS.lock().unwrap().entry(protocols).or_insert_with(|| Box::leak(Box::default()));
    runs.get_or_init(|| catalogue.scenarios().map(|listed| (listed, ShownRun::of(listed.scenario()))).collect())
}

/// Whether tests should rewrite the files that they compare with.
pub fn is_blessing() -> bool {
    env::var_os("FAULTLINE_BLESS").is_some_and(|value| value == "1")
}

/// Reports that a test returns early for lack of a server or data. `cargo xtask test` counts it as skipped.
pub fn skip(reason: &str) {
    // The test runner names each thread after its test, and hides what `println!` prints in one that passes.
    let line = format!("SKIPPED: {}: {reason}\n", thread::current().name().unwrap_or_default());
    let _ = io::stdout().write_all(line.as_bytes());
}

/// Parses a link into a scenario, and panics if it is invalid.
pub fn scenario(catalogue: Catalogue, link: &str) -> Scenario {
    Link::read(link, catalogue).unwrap_or_else(|bad| panic!("{link}: {}", bad.sentence())).scenario
}

/// Parses CSV test vectors, which may have quoted fields, without the header.
pub fn table<const COLUMNS: usize>(text: &str) -> Vec<[String; COLUMNS]> {
    let lines = csv::Reader::from_reader(text.as_bytes()).into_deserialize::<Vec<String>>();
    lines.map(|line| line.unwrap().try_into().unwrap()).collect()
}

/// Splits unquoted CSV into rows, without the header.
pub fn rows(table: &'static str) -> impl Iterator<Item = Vec<&'static str>> {
    table.lines().skip(1).map(|line| line.split(',').collect())
}

/// The value of one of the run's measures.
#[track_caller]
pub fn measured(run: &Run, id: &str) -> u64 {
    measure(run, id).value.unwrap_or_else(|| panic!("{id} has no value"))
}

/// One of the run's measures.
#[track_caller]
pub fn measure(run: &Run, id: &str) -> Measure {
    run.measures().into_iter().find(|measure| measure.id == id).unwrap_or_else(|| panic!("no measure {id}"))
}

/// Whether the property holds at the end of the run.
pub fn holds(run: &Run, spec: PropertySpec) -> bool {
    run.verdicts.iter().find(|result| result.property.id == spec.id).unwrap().verdict == Verdict::Holds
}

/// Declares the helpers `scenario` and `run` for the protocols of one family. They know no other
/// family, so that its tests build without the others.
#[macro_export]
macro_rules! family_helpers {
    ($protocols:expr) => {
        pub const FAMILY: $crate::Catalogue = $crate::Catalogue($protocols);

        pub fn scenario(link: &str) -> $crate::Scenario {
            $crate::scenario(FAMILY, link)
        }

        pub fn run(link: &str) -> $crate::Run {
            $crate::Run::of(scenario(link))
        }
    };
}

/// # Panics
/// If the text mentions a node that the run does not have.
fn expanded(run: &ShownRun, template: &Text) -> Text {
    let text = run.expand_mentions(template);
    assert!(!text.en.contains("{@") && !text.zh.contains("{@"), "a mention of an unknown node: {text:?}");
    text
}

//! A suggestion does what its label says. Each is applied as the page applies it.

use crate::catalogue::runs;
use faultline_content::document::{self, Document};
use faultline_figure::ShownRun;
use faultline_figure::difference::Edit;
use faultline_protocol::card::BandKind;
use faultline_protocol::scenario::{SuggestedChange, Suggestion};
use faultline_scenario::catalogue::Listed;
use faultline_scenario::untriggered::untriggered;
use faultline_sim::fault::Fault;
use faultline_state::breaking::offers::{read, suggested_at};
use faultline_state::breaking::purpose::{Purpose, by_effect};
use faultline_state::edit::edit;
use faultline_state::verdict::fails;
use std::collections::BTreeSet;
use std::path::Path;
use std::{fmt, fs};

pub struct Edited {
    pub listed: &'static Listed,
    pub suggestion: &'static Suggestion,
    pub before: &'static ShownRun,
    pub after: ShownRun,
}

impl fmt::Display for Edited {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        write!(formatter, "{}, “{}”", self.listed.scenario_spec.id, self.suggestion.name)
    }
}

fn apply(run: &ShownRun, suggestion: &Suggestion) -> ShownRun {
    let place = || format!("{}, “{}”", run.scenario.origin.unwrap().scenario_spec.id, suggestion.name);
    let change = read(run, suggested_at(run, run.story().decisive), suggestion);
    let edited = edit(run, &change.unwrap_or_else(|| panic!("{} changes nothing", place())));
    ShownRun::of(edited.unwrap_or_else(|why| panic!("{}: {why}", place())).scenario)
}

pub fn fails_question(run: &ShownRun) -> bool {
    run.asked().is_some_and(fails)
}

pub fn applied(id: &str, name: &str) -> ShownRun {
    let run = crate::catalogue::run(&format!("1/{id}"));
    let suggestions = run.scenario.origin.unwrap().scenario_spec.suggestions;
    apply(&run, suggestions.iter().find(|suggestion| suggestion.name.en == name).unwrap())
}

pub fn edited_runs() -> impl Iterator<Item = Edited> {
    runs().iter().flat_map(|(listed, before)| {
        let edited = move |suggestion| Edited { listed, suggestion, before, after: apply(before, suggestion) };
        listed.scenario_spec.suggestions.iter().map(edited)
    })
}

#[test]
fn removing_the_standby_keeps_the_crash() {
    let run = applied("tcc-stand-by-finishes", "Remove the standby");
    assert!(run.scenario.faults.len() == 1 && run.trace.applied(0));
    assert!(fails_question(&run));
}

#[test]
fn the_fix_of_an_early_read_returns_the_committed_value() {
    let run = applied("raft-mistake-reads-too-early", "Append a no-op on election");
    assert!(run.verdicts.iter().all(|result| !fails(result)));
    assert!(
        run.outline().rows.iter().any(|row| row.sentence.en.contains("Reader") && row.label.en.contains("counter = 1"))
    );
}

#[test]
fn the_holder_is_crashed_only_once_it_has_the_lock() {
    let run = applied("zookeeper-lock-leader-dies", "Crash the holder");
    assert!(has_role(&run, BandKind::Held, run.scenario.faults.len() - 1), "{:?}", run.scenario.faults);
}

/// The role that a suggestion names as the target of its fault.
fn named_role(suggestion: &Suggestion) -> Option<BandKind> {
    let (verb, object) = suggestion.name.en.split_once(" the ")?;
    let role = match object.split(' ').next()? {
        "holder" => BandKind::Held,
        "leader" | "primary" => BandKind::Leader,
        _ => return None,
    };
    (["Crash", "Pause", "Partition"].contains(&verb) && matches!(suggestion.change, SuggestedChange::Fault(_)))
        .then_some(role)
}

/// Whether the picture shows a fault's node, or one on the first side of a partition, in this role just before it.
fn has_role(run: &ShownRun, role: BandKind, fault: usize) -> bool {
    let nodes = match &run.scenario.faults[fault] {
        Fault::Partition { groups, .. } => groups[0].clone(),
        other => other.node().into_iter().collect(),
    };
    let Some(step) = run.trace.injected[fault].first() else { return false };
    let scene = run.scene(run.trace.event_of(*step) - 1);
    nodes.iter().any(|node| {
        let is_called_leader = role == BandKind::Leader
            && scene.nodes[node.index()].role_status.as_ref().is_some_and(|it| it.word.en == "Leader");
        is_called_leader || scene.cards[node.index()].band.as_ref().is_some_and(|band| band.kind == role)
    })
}

/// A property that a fix gives up, because that is its lesson.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct TradeOff {
    scenario: String,
    suggestion: String,
    property: String,
}

/// The `gives-up` keys of the suggestions in a `scenarios.toml`, for each scenario that offers them.
fn declared_in(path: &Path) -> document::Result<Vec<TradeOff>> {
    let document = Document::parse(path.to_owned(), &fs::read_to_string(path).unwrap())?;
    let root = document.root();

    let mut declared = Vec::new();
    for (id, scenario) in root.entries_of("scenario")? {
        for key in scenario.items_of("suggest")? {
            let suggestion = root.get("suggestion")?.get(key.str()?)?;
            let name = suggestion.get("name")?.get("en")?.str()?;
            for (property, _) in suggestion.entries_of("gives-up")? {
                declared.push(TradeOff { scenario: id.into(), suggestion: name.into(), property: property.into() });
            }
        }
    }
    Ok(declared)
}

fn declared_trade_offs() -> BTreeSet<TradeOff> {
    let mut declared = BTreeSet::new();
    for family in fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("crates/protocols")).unwrap() {
        for protocol in fs::read_dir(family.unwrap().path().join("src")).unwrap() {
            let path = protocol.unwrap().path().join("scenarios.toml");
            if path.is_file() {
                declared.extend(declared_in(&path).unwrap());
            }
        }
    }
    declared
}

fn is_named_fix(suggestion: &Suggestion) -> bool {
    suggestion.name.en == "Fix the mistake"
}

/// The properties that fail only after a suggestion, if it is a fix.
fn trade_offs(Edited { listed, suggestion, before, after }: &Edited) -> Vec<TradeOff> {
    let is_setting = matches!(suggestion.change, SuggestedChange::Parameter(..));
    let is_fix = is_named_fix(suggestion) || (is_setting && by_effect(before, after) == Purpose::Fix);
    if !is_fix {
        return Vec::new();
    }

    let mut found = Vec::new();
    for problem in Edit::between(before, after).new_problems() {
        found.push(TradeOff {
            scenario: listed.scenario_spec.id.into(),
            suggestion: suggestion.name.en.to_string(),
            property: problem.property.id.into(),
        });
    }
    found
}

/// The rules that a suggestion breaks.
fn broken_rules(Edited { suggestion, before, after, .. }: &Edited) -> Vec<&'static str> {
    let line = Edit::of(after).and_then(|edit| edit.sentence()).map(|line| line.to_string()).unwrap_or_default();
    let has_untriggered = untriggered(after).next().is_some();

    let mut broken = Vec::new();
    match suggestion.change {
        SuggestedChange::Protocol(_) => return broken,
        SuggestedChange::Fault(_) | SuggestedChange::Instead(_) => {
            if has_untriggered {
                broken.push("every fault triggers");
            }
        }
        SuggestedChange::Parameter(..) => {
            let has_all = after.scenario.faults.len() == before.scenario.faults.len();
            if !has_all && !line.contains("no longer applies") {
                broken.push("it says that a fault is gone");
            }
            if has_untriggered && !fails_question(after) && !line.contains("no longer triggers") {
                broken.push("it says that a fault does not trigger");
            }
        }
    }

    if let Some(role) = named_role(suggestion)
        && !has_role(after, role, after.scenario.faults.len() - 1)
    {
        broken.push("it hits the node that it names");
    }
    if is_named_fix(suggestion) && fails_question(after) {
        broken.push("the mistake is fixed");
    }
    broken
}

mod release {
    use super::*;
    use faultline_state::breaking::offers::offers;
    use faultline_state::breaking::purpose;
    use faultline_state::{Action, Browser, ScenarioEdit, State, Theme, address, partial_run};
    use faultline_text::{Language, Text};

    fn page(link: &str) -> State {
        address::first(link, Browser { language: Language::English, theme: Theme::Auto, still: true, framed: false })
    }

    /// The scenario's own suggestions that the page offers.
    fn offered(state: &State) -> Vec<(Text, ScenarioEdit)> {
        let player = &state.player;
        purpose::find_out(player);
        let suggestions = player.scenario_spec.map_or(&[][..], |spec| spec.0.suggestions);
        let all = offers(player, &purpose::known(player).unwrap()).into_iter();
        let own = all.filter(|offer| suggestions.iter().any(|suggestion| suggestion.name == offer.name));
        own.filter_map(|offer| Some((offer.name, offer.change?))).collect()
    }

    /// Why a change should not have been offered.
    fn flaw(before: &ShownRun, change: &ScenarioEdit) -> Option<&'static str> {
        let Ok(edited) = edit(before, change) else { return Some("is refused") };
        let after = partial_run::begin(edited.scenario);
        let injects = matches!(change, ScenarioEdit::Add(_) | ScenarioEdit::Faults(_));
        if partial_run::is_begun(&after) {
            None
        } else if !purpose::differs(before, &after) {
            Some("changes nothing")
        } else {
            (injects && untriggered(&after).count() > untriggered(before).count())
                .then_some("leaves a fault untriggered")
        }
    }

    #[test]
    #[ignore = "release"]
    fn a_suggestion_is_offered_only_if_it_applies_also_after_another() {
        let mut wrong = Vec::new();
        for listed in crate::catalogue::KNOWN.scenarios() {
            let id = listed.scenario_spec.id;
            let opened = page(&format!("1/{id}"));
            let first = offered(&opened);
            for missing in
                listed.scenario_spec.suggestions.iter().filter(|it| first.iter().all(|(name, _)| *name != it.name))
            {
                let run = &opened.player.run;
                let change = read(run, suggested_at(run, run.story().decisive), missing);
                if change.is_some_and(|change| flaw(run, &change).is_none()) {
                    wrong.push(format!("{id}: “{}” applies, but is not offered", missing.name));
                }
            }

            for (taken, change) in first {
                wrong.extend(flaw(&opened.player.run, &change).map(|flaw| format!("{id}: “{taken}” {flaw}")));
                // A link to another protocol names no scenario, and so has no suggestions.
                let keeps_scenario = !matches!(change, ScenarioEdit::Protocol(_));
                let state = opened.after(Action::Try(taken.clone(), change)).unwrap();
                let second = offered(&state);
                for (name, change) in &second {
                    let flaw = if *name == taken { Some("is offered again") } else { flaw(&state.player.run, change) };
                    wrong.extend(flaw.map(|flaw| format!("{id}, after “{taken}”: “{name}” {flaw}")));
                }

                // Another scenario's trials replace the cached ones, as a reload does.
                offered(&page("1/2pc-all-yes?seed=99"));
                let reloaded = offered(&page(&address::of(&state)));
                if keeps_scenario && !reloaded.iter().map(|(name, _)| name).eq(second.iter().map(|(name, _)| name)) {
                    wrong.push(format!("{id}, after “{taken}”: a reload changes the suggestions"));
                }
            }
        }
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }

    #[test]
    #[ignore = "release"]
    fn every_suggestion_does_what_its_label_says() {
        let mut wrong = Vec::new();
        let mut found = BTreeSet::new();
        for edited in edited_runs() {
            for rule in broken_rules(&edited) {
                wrong.push(format!("{edited}: {rule}"));
            }
            found.extend(trade_offs(&edited));
        }

        let declared = declared_trade_offs();
        for undeclared in found.difference(&declared) {
            wrong.push(format!("a fix has a new problem without `gives-up`: {undeclared:?}"));
        }
        for absent in declared.difference(&found) {
            wrong.push(format!("`gives-up` names a problem that the fix does not have: {absent:?}"));
        }
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }
}

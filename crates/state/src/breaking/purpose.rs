//! Tries suggestions on the run on screen: whether each applies, and which group it belongs to. Unless a suggestion injects
//! a fault or switches the protocol, its own run decides the group.

use super::offers::{is_applied, now, open_change, read, suggested_at};
use crate::edit::edit;
use crate::shared::Shared;
use crate::verdict::{PropertyStatus, at_end, changes, fails};
use crate::{PlayerState, ScenarioEdit, ScenarioHandle, partial_run, playhead, words};
use faultline_figure::ShownRun;
use faultline_figure::difference::Edit;
use faultline_protocol::scenario::{SuggestedChange, Suggestion};
use faultline_scenario::Scenario;
use faultline_scenario::node_map::NodeMap;
use faultline_scenario::run::PropertyVerdict;
use faultline_scenario::untriggered::untriggered;
use faultline_sim::fault::Fault;
use faultline_sim::time::Instant;
use faultline_text::Text;
use std::cell::RefCell;
use std::rc::Rc;

/// The groups of actions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// Injects a fault, or makes a property fail.
    Break,
    /// Makes a failing property hold under the same faults.
    Fix,
    Ask,
    Compare,
    /// Any other edit.
    WhatIf,
}

impl Purpose {
    /// In the order in which they are shown.
    pub const ALL: [Purpose; 5] = [Purpose::Break, Purpose::Fix, Purpose::WhatIf, Purpose::Ask, Purpose::Compare];

    pub fn title(self) -> Text {
        match self {
            Purpose::Break => words::BREAK_SHORT,
            Purpose::Fix => words::FIX,
            Purpose::WhatIf => words::WHAT_IF,
            Purpose::Ask => words::ASK,
            Purpose::Compare => words::COMPARE,
        }
    }
}

/// What a suggestion does to the run on screen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Trial {
    pub purpose: Purpose,
    /// Whether it changes the run, and its faults trigger.
    pub applies: bool,
}

/// The trials of an entry's suggestions, and the scenario and the meaning of `now` that they were made for.
struct Cached {
    entry: ScenarioHandle,
    scenario: Scenario,
    now: Instant,
    trials: Rc<[Trial]>,
}

thread_local! {
    /// The latest result: each suggestion takes a run.
    static CACHE: RefCell<Option<Cached>> = const { RefCell::new(None) };
}

/// The trials of the suggestions, as far as they are known without a run. They may be presumed, or out of date: see
/// [`is_current`].
pub fn known(player: &PlayerState) -> Option<Rc<[Trial]>> {
    let Some(spec) = player.scenario_spec else { return Some(Rc::from([])) };
    let known = CACHE.with_borrow(|known| Some(known.as_ref().filter(|known| known.entry == spec)?.trials.clone()));
    // A restart is nearly always a fix. Presuming so lets the list appear with the page instead of moving it later.
    let presumed = |suggestion: &Suggestion| {
        let purpose = match suggestion.change {
            SuggestedChange::Fault(fault) if fault.starts_with("restart=") => Purpose::Fix,
            _ => static_purpose(suggestion)?,
        };
        Some(Trial { purpose, applies: true })
    };
    // Only the scenario that they were written for is known to suit them.
    known.or_else(|| player.written()?.0.suggestions.iter().map(presumed).collect())
}

/// Whether the purposes in [`known`] are those of the run on screen.
pub fn is_tried(player: &PlayerState) -> bool {
    player.scenario_spec.is_none() || tried_at(player).is_some()
}

/// Whether [`known`] is up to date for the run on screen and its playhead. Playback does not wait for trials.
pub fn is_current(player: &PlayerState) -> bool {
    let Some(spec) = player.scenario_spec else { return true };
    let follows_playhead = !player.playing && spec.0.suggestions.iter().any(depends_on_playhead);
    tried_at(player).is_some_and(|then| !follows_playhead || then == now(player))
}

/// What `now` meant when the suggestions were tried on the run on screen, if they have been.
fn tried_at(player: &PlayerState) -> Option<Instant> {
    let fits = |known: &&Cached| Some(known.entry) == player.scenario_spec && known.scenario == player.run.scenario;
    CACHE.with_borrow(|known| Some(known.as_ref().filter(fits)?.now))
}

fn depends_on_playhead(suggestion: &Suggestion) -> bool {
    matches!(suggestion.change, SuggestedChange::Fault(fault) if fault.contains("@now"))
}

/// Tries the suggestions on the run on screen.
pub fn find_out(player: &PlayerState) {
    let Some(entry) = player.scenario_spec else { return };
    let now = now(player);
    let earlier = known(player).filter(|_| is_tried(player));
    let trials = entry.0.suggestions.iter().enumerate().map(|(index, suggestion)| match &earlier {
        Some(earlier) if depends_on_playhead(suggestion) => {
            Trial { applies: applied(player, now, suggestion).is_some(), ..earlier[index] }
        }
        Some(earlier) => earlier[index],
        None => trial(player, now, suggestion),
    });
    CACHE.set(Some(Cached { entry, scenario: player.run.scenario.clone(), now, trials: trials.collect() }));
}

fn trial(player: &PlayerState, now: Instant, suggestion: &Suggestion) -> Trial {
    // Running another protocol would download its chunk.
    if matches!(suggestion.change, SuggestedChange::Protocol(_)) {
        return Trial { purpose: Purpose::Compare, applies: true };
    }

    let after = applied(player, now, suggestion);
    let purpose = static_purpose(suggestion).unwrap_or_else(|| match (&after, player.run.origin()) {
        (Some(after), _) if !depends_on_playhead(suggestion) => by_effect(&player.run, after),
        // One that was applied stays in the group that it has in its scenario.
        (None, Some(origin)) if is_applied(player, suggestion) => simulated_purpose(origin, suggestion),
        _ => simulated_purpose(&player.run, suggestion),
    });
    Trial { purpose, applies: after.is_some() }
}

/// The run after a suggestion, if that applies.
fn applied(player: &PlayerState, now: Instant, suggestion: &Suggestion) -> Option<Shared<ShownRun>> {
    let before = &player.run;
    let change = open_change(player, now, suggestion)?;
    let after = partial_run::begin(edit(before, &change).ok()?.scenario);
    // The rest of a partial run is unknown.
    if partial_run::is_begun(&after) {
        return Some(after);
    }

    let is_triggered = match change {
        ScenarioEdit::Add(_) => untriggered(&after).all(|fault| untriggered(before).any(|known| known == fault)),
        ScenarioEdit::Faults(_) => untriggered(&after).next().is_none(),
        // A setting may avoid a fault, which the page then says.
        _ => true,
    };
    (is_triggered && differs(before, &after)).then_some(after)
}

/// Whether an edit has changed anything that the page shows.
pub fn differs(before: &ShownRun, after: &ShownRun) -> bool {
    let verdicts =
        |run: &ShownRun| run.verdicts.iter().map(|it| (it.property.id, it.verdict.word())).collect::<Vec<_>>();
    // The same messages may leave the nodes in other states, such as with other locks.
    let has_other_state = || before.story().steps.iter().any(|event| before.scene(*event) != after.scene(*event));
    before.digest != after.digest
        || verdicts(before) != verdicts(after)
        || before.measures() != after.measures()
        || has_other_state()
}

/// A suggestion's purpose, if it is clear without a simulation.
fn static_purpose(suggestion: &Suggestion) -> Option<Purpose> {
    match suggestion.change {
        SuggestedChange::Protocol(_) => Some(Purpose::Compare),
        // A restart or an operator's action may help or harm.
        SuggestedChange::Fault(fault) if !fault.starts_with("restart=") && !fault.starts_with("do=") => {
            Some(Purpose::Break)
        }
        SuggestedChange::Fault(_) | SuggestedChange::Instead(_) | SuggestedChange::Parameter(..) => None,
    }
}

/// A suggestion's purpose, found by applying it at the decisive event.
fn simulated_purpose(run: &ShownRun, suggestion: &Suggestion) -> Purpose {
    let at = suggested_at(run, playhead::resting_event(run));
    let edited = read(run, at, suggestion).and_then(|change| edit(run, &change).ok());
    edited.map_or(Purpose::WhatIf, |edited| by_effect(run, &partial_run::begin(edited.scenario)))
}

/// Classifies an edit by its effect on the verdicts. Making the asked property hold is a fix even at the cost of
/// availability, which the headline then names. At the cost of data it is only a trade-off, and removing, weakening or
/// avoiding a fault is no fix either.
pub fn by_effect(before: &ShownRun, after: &ShownRun) -> Purpose {
    let earlier = |result: &PropertyVerdict| before.verdicts.iter().find(|was| was.property.id == result.property.id);
    let is_worse = |is: &PropertyVerdict| fails(is) && earlier(is).is_none_or(|was| at_end(is) < at_end(was));
    let harms = after.verdicts.iter().any(is_worse);
    let asked = before.asked().filter(|asked| fails(asked));
    let is_fixed = |(was, is): &(&PropertyVerdict, &PropertyVerdict)| {
        let counts = asked.map_or(!harms, |asked| asked.property.id == was.property.id);
        counts && fails(was) && at_end(is) == PropertyStatus::Holds
    };
    let is_about_data =
        |result: &PropertyVerdict| !after.scenario.protocol.service_properties().contains(&result.property.id);
    if changes(before, after).iter().any(is_fixed) && has_same_faults(before, after) {
        let edit = Edit::between(before, after);
        let is_trade_off = edit.new_problems().any(is_about_data) || edit.adds_mistake();
        if is_trade_off { Purpose::WhatIf } else { Purpose::Fix }
    } else if harms {
        Purpose::Break
    } else {
        Purpose::WhatIf
    }
}

/// Whether an edited run is complete and was hit by every fault of the original.
fn has_same_faults(before: &ShownRun, after: &ShownRun) -> bool {
    let map = NodeMap { protocol: after.scenario.protocol, from: &before.topology, to: &after.topology };
    let is_kept = |fault| map.fault(fault).is_some_and(|fault| after.scenario.faults.contains(&fault));
    before.scenario.faults.iter().all(is_kept) && untriggered(after).next().is_none() && !partial_run::is_begun(after)
}

/// The group of an edit that was not a suggestion.
pub(crate) fn of_edit(before: &Scenario, after: &Scenario) -> Purpose {
    let is_injected = |fault: &Fault| !before.faults.contains(fault) && !matches!(fault, Fault::Restart { .. });
    if before.protocol.id() != after.protocol.id() {
        Purpose::Compare
    } else if before.values == after.values && after.faults.iter().any(is_injected) {
        Purpose::Break
    } else {
        Purpose::WhatIf
    }
}

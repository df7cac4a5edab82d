//! A pair tells the truth about what its change did.

use super::suggestions::{Edited, applied, edited_runs};
use crate::catalogue::run;
use faultline_check::Verdict;
use faultline_figure::ShownRun;
use faultline_figure::difference::Edit;
use faultline_figure::outline::{Ending, Row, RowKind};
use faultline_figure::pair::Pair;
use faultline_picture::steps::pair::PairPicture;
use faultline_scenario::untriggered::untriggered;
use faultline_sim::fault::Fault;
use faultline_sim::time::Instant;
use faultline_sim::trace::MessageIndex;
use faultline_text::Language;

fn pair(run: &ShownRun) -> Pair<'_> {
    Pair::of(run, run.outline(), run.counterpart().unwrap())
}

fn sentence(run: &ShownRun) -> String {
    Edit::of(run).and_then(|edit| edit.sentence()).unwrap().to_string()
}

fn verdicts<'p>(pair: &'p Pair) -> [&'p Row; 2] {
    pair.sides.each_ref().map(|side| side.rows.iter().find(|row| row.is_verdict()).unwrap())
}

/// Each side's row on the band.
fn band<'p>(pair: &'p Pair) -> [Option<&'p Row>; 2] {
    pair.sides.each_ref().map(|side| side.rows.iter().find(|row| row.is_first_difference))
}

fn is_green(row: &Row) -> bool {
    row.kind == RowKind::Verdict(Ending::Holds) && !row.is_neutral
}

#[test]
fn fencing_adds_no_retries_and_its_band_is_the_rejected_write() {
    let fenced = run("1/redis-lock-pause?fencing=on");
    let pair = pair(&fenced);
    let steps = pair.sides.each_ref().map(|side| side.rows.iter().filter(|row| row.number.is_some()).count());
    assert_eq!(steps, [7, 7]);

    let [accepted, rejected] = band(&pair).map(Option::unwrap);
    assert!(accepted.is_culprit && rejected.label.en.contains("stale token"), "{rejected:?}");
    assert_eq!(pair.sides[1].title.en, "After: Write with fencing tokens");
    assert!(is_green(verdicts(&pair)[1]));
}

#[test]
fn a_fix_leads_with_what_it_restores_and_then_says_what_still_fails() {
    let fenced = run("1/redis-lock-pause?fencing=on");
    let verdict = fenced.outline().verdict().unwrap();
    assert!(is_green(verdict) && verdict.label.en == "Newer data was never overwritten", "{verdict:?}");
    assert!(verdict.details[0].en.starts_with("Still: ✗"), "{verdict:?}");

    let sentence = sentence(&fenced);
    assert!(
        sentence
            .starts_with("Write with fencing tokens: newer data was never overwritten in this run (still failing: ")
    );
}

#[test]
fn turning_off_check_quorum_is_no_fix() {
    let edited = run("1/raft-leader-cut-off?step-down=off");
    let pair = pair(&edited);
    let [before, after] = verdicts(&pair);
    assert!(before.label == after.label && before.is_neutral && after.is_neutral, "{before:?} {after:?}");
}

#[test]
fn equal_verdicts_say_who_has_committed_and_who_has_aborted() {
    let edited = run("1/3pc-refuses-pre-commit-quorum?termination=on");
    let pair = pair(&edited);
    let [before, after] = verdicts(&pair).map(|row| row.sentence.en.to_lowercase());
    assert!(before.contains("committed") && after.contains("aborted"), "{before} {after}");
    assert!(sentence(&edited).to_lowercase().contains("aborted"), "{}", sentence(&edited));

    let undone = sentence(&run("1/saga-refused-after-the-pivot?refuse=p2"));
    assert!(undone.contains("every order is fully applied or undone"), "{undone}");
}

#[test]
fn the_band_of_an_added_fault_is_that_fault() {
    let crashed = run("1/notify-slow-receiver?crash=n@8.0075s");
    assert_eq!(band(&pair(&crashed))[1].unwrap().label.en, "Crashed");

    let duplicated = run("1/2pc-all-yes?twice=c:commit.1:p1+10ms");
    let pair = pair(&duplicated);
    assert!(band(&pair)[1].unwrap().label.en.contains("duplicate"), "{:?}", band(&pair));
}

#[test]
fn a_suggestion_has_its_own_words_in_the_heading_and_the_sentence() {
    let name = "Crash the coordinator mid-preCommit";
    let crashed = applied("3pc-all-yes", name);
    assert_eq!(pair(&crashed).sides[1].title.en, format!("After: {name}"));
    assert!(sentence(&crashed).starts_with(&format!("{name}: ")), "{}", sentence(&crashed));
}

#[test]
fn two_rings_have_the_same_form() {
    let before = run("1/load-balancer-ring-loses-a-provider");
    for suggestion in before.scenario.origin.unwrap().scenario_spec.suggestions {
        let after = applied("load-balancer-ring-loses-a-provider", &suggestion.name.en);
        let picture = PairPicture::of(&Pair::of(&after, after.outline(), &before), 1366.0, Language::English);
        let svg: String = picture.bands.iter().map(|band| &*band.strip.svg).collect();
        let tables = svg.matches(">Keys before<").count() + svg.matches(">Keys<").count();
        assert!(tables != 1, "{}", suggestion.name);
    }
}

/// The requests and other messages that a row shows, as opposed to the responses that come with them.
fn messages(row: &Row) -> &[MessageIndex] {
    if let RowKind::Messages(arrow) = &row.kind { &arrow.messages } else { &[] }
}

/// A message that both runs send at the same time under the same name is the same event, whatever the pair takes for one.
fn one_sided(pair: &Pair) -> Option<String> {
    let all = pair.sides.each_ref().map(|side| identities(side.run));
    for (own, other) in [(0, 1), (1, 0)] {
        let mut shown = Vec::new();
        for row in &pair.sides[other].rows {
            let RowKind::Messages(arrow) = &row.kind else { continue };
            shown.extend(arrow.messages.iter().chain(&arrow.responses).map(|it| all[other][*it as usize]));
        }

        for row in &pair.sides[own].rows {
            let mut events = messages(row).iter().map(|it| all[own][*it as usize]);
            if events.any(|it| all[other].contains(&it) && !shown.contains(&it)) {
                return Some(row.sentence.to_string());
            }
        }
    }
    None
}

/// Each message's sender, kind and receiver, when it is sent, and how many such messages precede it.
fn identities(run: &ShownRun) -> Vec<([&'static str; 3], Instant, usize)> {
    let mut all: Vec<([&str; 3], Instant, usize)> = Vec::new();
    for message in &run.trace.messages {
        let name = [run.topology.name(message.name.from), message.name.kind, run.topology.name(message.name.to)];
        let sent = run.trace.steps[message.sent as usize].at;
        let earlier = all.iter().rev().take_while(|it| it.1 == sent).filter(|it| it.0 == name).count();
        all.push((name, sent, earlier));
    }
    all
}

fn failures(run: &ShownRun) -> Vec<&'static str> {
    run.verdicts.iter().filter(|it| it.fails()).map(|it| it.property.id).collect()
}

/// The IDs of the properties whose sentence heads a closing row.
fn stated(run: &ShownRun, row: &Row) -> Vec<&'static str> {
    let mut ids = Vec::new();
    for result in &run.verdicts {
        let says = &result.property.text;
        if [&says.so_far, &says.broken, &says.held]
            .iter()
            .any(|it| row.label == **it || row.details.first() == Some(it))
        {
            ids.push(result.property.id);
        }
    }
    ids
}

/// The first event at which a fault that only the second run has does anything.
fn first_added_fault(before: &ShownRun, after: &ShownRun) -> Option<u32> {
    let mut events = Vec::new();
    for (index, fault) in
        after.scenario.faults.iter().enumerate().filter(|(_, it)| !before.scenario.faults.contains(it))
    {
        let hit = after.trace.messages.iter().find(|message| Fault::message(fault) == Some(message.name));
        let step = hit.map(|message| message.sent).or(after.trace.injected[index].first().copied());
        events.extend(step.map(|step| after.trace.event_of(step)));
    }
    events.into_iter().min()
}

/// The last band of each node that has one.
fn final_states(run: &ShownRun) -> Vec<(&'static str, String)> {
    let open = run.story().bands.iter().filter(|span| span.to.is_none());
    let mut states: Vec<_> = open.map(|span| (run.topology.name(span.node), span.band.label.to_string())).collect();
    states.sort();
    states
}

fn broken_rules(Edited { before, after, .. }: &Edited) -> Vec<String> {
    let pair = Pair::of(after, after.outline(), before);
    let [left, right] = pair.sides.each_ref().map(|side| side.run);
    let edit = Edit::between(left, right);
    let is_related = !pair.lines.is_empty();
    let mut broken = Vec::new();

    if is_related && let Some(row) = one_sided(&pair) {
        broken.push(format!("only one side has “{row}”"));
    }

    let closings = pair.sides.each_ref().map(|side| side.rows.iter().find(|row| row.is_verdict()));
    let is_tested = [left, right].iter().all(|run| untriggered(run).next().is_none() && !run.ending.is_limit());
    if is_tested && edit.property().is_some() {
        let [ours, theirs] =
            [0, 1].map(|side| closings[side].map_or(Vec::new(), |row| stated(pair.sides[side].run, row)));
        if !ours.iter().any(|id| theirs.contains(id)) {
            broken.push(format!("it ends in {ours:?} and {theirs:?}"));
        }
    }

    let [was, is] = [left, right].map(failures);
    let is_improvement = is.len() < was.len() && is.iter().all(|id| was.contains(id));
    if closings[0].is_some_and(is_green) || (closings[1].is_some_and(is_green) && !is_improvement) {
        broken.push("it is green".to_owned());
    }

    let has_same_settings = left.scenario.values == right.scenario.values;
    if is_related
        && has_same_settings
        && let Some(fault) = first_added_fault(left, right)
    {
        let row = band(&pair)[1];
        if row.is_none_or(|row| {
            row.event < fault && row.begins < right.trace.event(fault).at && !matches!(row.kind, RowKind::Fault(_))
        }) {
            broken.push(format!("its band is at {:?}", row.map(|row| &row.sentence.en)));
        }
    }

    let sentence = edit.sentence().map(|it| it.to_string()).unwrap_or_default();
    if sentence.contains("as before") || sentence.contains("no difference") {
        let words = |run: &ShownRun| {
            run.verdicts.iter().map(|it| (it.property.id, it.verdict == Verdict::Holds)).collect::<Vec<_>>()
        };
        let mut states = [left, right].map(final_states);
        for own in &mut states {
            own.retain(|(name, _)| left.topology.named(name).and(right.topology.named(name)).is_some());
        }
        if was != is
            || states[0] != states[1]
            || words(left).iter().any(|(id, holds)| words(right).contains(&(id, !holds)))
        {
            broken.push(format!("it says “{sentence}”"));
        }
    }
    broken
}

mod release {
    use super::*;

    #[test]
    #[ignore = "release"]
    fn the_pair_of_every_suggestion_tells_the_truth() {
        let mut wrong = Vec::new();
        for edited in edited_runs() {
            wrong.extend(broken_rules(&edited).into_iter().map(|rule| format!("{edited}: {rule}")));
        }
        assert!(wrong.is_empty(), "{} in all:\n{}", wrong.len(), wrong.join("\n"));
    }
}

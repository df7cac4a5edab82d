//! Tests that each export format is well formed and matches the run.

use super::*;
use faultline_catalogue::CATALOGUE;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_sim::trace::{StepKind, Trace};
use std::collections::BTreeMap;

const CATALOGUE_OF_ALL: Catalogue = Catalogue(CATALOGUE);

pub(crate) fn made(text: &str) -> (ShownRun, Link) {
    let link = Link::read(text, CATALOGUE_OF_ALL).unwrap_or_else(|bad| panic!("{}", bad.sentence()));
    (ShownRun::of(link.scenario.clone()), link)
}

pub(crate) fn written(text: &str, form: Form) -> String {
    let (run, link) = made(text);
    Export::of_shown(&run, &link)
        .and_then(|export| export.write(form))
        .unwrap_or_else(|sentence| panic!("{}", sentence.en))
}

/// The host and vector clock of each entry of a ShiViz log.
fn clocks(log: &str) -> Vec<(String, BTreeMap<String, u32>)> {
    // The first line is the run's link.
    let (address, log) = log.split_once('\n').expect("a log has lines");
    assert!(address.starts_with("1/"), "{address}");
    let lines: Vec<&str> = log.lines().collect();
    assert_eq!(lines.len() % 2, 0);
    let read = |pair: &[&str]| {
        let (host, clock) = pair[1].split_once(' ').expect("a host and its clock");
        (host.to_owned(), serde_json::from_str(clock).expect("a clock is JSON"))
    };
    lines.chunks(2).map(read).collect()
}

fn delivered(trace: &Trace) -> usize {
    trace.events.iter().filter(|step| matches!(trace.steps[**step as usize].kind, StepKind::Deliver(_))).count()
}

#[test]
fn a_part_holds_the_events_between_two_instants() {
    let (run, _) = made("1/2pc-all-yes");
    let whole = EventRange::of(&run, Range::default()).unwrap();
    assert_eq!(whole, EventRange { first: 0, last: run.len() - 1 });
    let at = |event| run.trace.event(event).at;
    let range = EventRange::of(&run, Range { from: Some(at(5)), to: Some(at(9)) }).unwrap();
    assert!(range.contains(5) && range.contains(9));
    assert!(range.events().all(|event| (at(5)..=at(9)).contains(&at(event))));
    assert_eq!(EventRange::of(&run, Range { from: Some(at(9)), to: Some(at(5)) }), None);
}

#[test]
fn a_shiviz_log_has_valid_vector_clocks() {
    for id in ["2pc-coordinator-dies", "3pc-between-two-pre-commits", "2pc-decision-lost"] {
        let mut seen: BTreeMap<String, u32> = BTreeMap::new();
        let clocks = clocks(&written(&format!("1/{id}"), Form::ShiViz));
        for (host, clock) in &clocks {
            // A host's own counter increases by one, and no other counter is ahead of its host.
            let own = seen.entry(host.clone()).or_default();
            *own += 1;
            assert_eq!(clock[host], *own, "{id}");
            for (other, acted) in clock {
                assert!(seen.get(other).is_some_and(|so_far| acted <= so_far), "{id}: {host} knows {acted} of {other}");
            }
        }
        // Messages propagate clocks.
        assert!(clocks.iter().any(|(_, clock)| clock.len() > 2), "{id}");
    }
}

#[test]
fn vector_clocks_restart_at_the_start_of_a_range() {
    let clocks = clocks(&written("1/2pc-all-yes?play=3ms-", Form::ShiViz));
    let mut seen: BTreeMap<&String, u32> = BTreeMap::new();
    for (host, clock) in &clocks {
        *seen.entry(host).or_default() += 1;
        assert_eq!(clock[host], seen[host]);
        assert!(clock.iter().all(|(other, acted)| seen.get(other).is_some_and(|so_far| acted <= so_far)));
    }
}

#[test]
fn a_diagram_has_an_arrow_for_each_delivery_and_each_loss() {
    let (run, _) = made("1/2pc-decision-lost");
    let text = written("1/2pc-decision-lost?picture=timeline", Form::Mermaid);
    assert!(text.contains("\nsequenceDiagram\n"));
    let arrows =
        |line: &str| text.lines().filter(|text| text.trim_start().split(':').next().unwrap().contains(line)).count();
    assert_eq!(arrows(">>"), delivered(&run.trace));
    let lost = run.trace.steps.iter().filter(|step| matches!(step.kind, StepKind::Lose(..))).count();
    assert!(lost > 0);
    assert_eq!(arrows("-x"), lost);
    // A message in flight at the end of the range has an arrow too.
    let range = written("1/2pc-all-yes?picture=timeline&play=-500us", Form::Mermaid);
    assert!(range.contains("cl-)c: order"), "{range}");
}

#[test]
fn a_table_has_a_row_for_each_event_and_a_trace_a_line() {
    let (run, _) = made("1/2pc-all-yes");
    let table = written("1/2pc-all-yes", Form::Table);
    assert_eq!(table.lines().count(), run.len() as usize + 2);
    assert_eq!(table.lines().last().unwrap().split('\t').next(), Some("1/2pc-all-yes"));
    let lines = written("1/2pc-all-yes", Form::Json);
    assert_eq!(lines.lines().count(), run.len() as usize + run.verdicts.len() + 1);
    assert!(lines.lines().all(|line| serde_json::from_str::<serde_json::Value>(line).is_ok()));
    let range = written("1/2pc-all-yes?play=2ms-4ms", Form::Table);
    assert!(range.lines().count() > 3 && range.lines().count() < run.len() as usize);
}

#[test]
fn json_lists_the_faults_that_did_not_apply() {
    for (faults, missed) in
        [("crash=c@3ms", &[][..]), ("crash=c@3ms&crash=c@after:commit.7:p1", &["crash=c@after:commit.7:p1"])]
    {
        let text = written(&format!("1/2pc?{faults}"), Form::Json);
        let end: serde_json::Value = serde_json::from_str(text.lines().last().unwrap()).unwrap();
        assert_eq!(end["did_not_apply"], serde_json::json!(missed));
    }
}

#[test]
fn an_animation_is_monotonic_and_respects_reduced_motion() {
    let text = written("1/2pc-coordinator-dies?picture=timeline", Form::Animation);
    assert!(text.contains("@keyframes slides{0.000%"));
    assert!(text.contains("@media (prefers-reduced-motion:reduce){.cover,.said{animation:none}}"));
    assert!(!text.contains("<script"));
    // Keyframes are monotonic in time and position.
    let frames = text.split("@keyframes slides{").nth(1).unwrap().split("}}").next().unwrap();
    let stops: Vec<(f64, f64)> = frames
        .split('}')
        .filter_map(|stop| {
            let (percent, rest) = stop.split_once("%{transform:translateX(")?;
            Some((percent.parse().ok()?, rest.strip_suffix("px)")?.parse().ok()?))
        })
        .collect();
    assert!(stops.len() > 6, "{frames}");
    assert!(stops.windows(2).all(|pair| pair[0].0 <= pair[1].0 && pair[0].1 <= pair[1].1), "{stops:?}");
}

/// Office applications don't support custom properties, and fall back to black.
#[test]
fn every_mark_has_inline_colours() {
    for (theme, ground, ink) in [("", "#FFFFFF", "#14212B"), ("?theme=dark", "#151E25", "#E4EBEF")] {
        let text = written(&format!("1/2pc-coordinator-dies{theme}"), Form::Picture);
        assert!(!text.contains("var("), "a colour is only named");
        assert!(text.contains(&format!("<rect class=\"ground\" fill=\"{ground}\"")));
        for mark in text.split('<').filter(|tag| tag.starts_with("path ") || tag.starts_with("text ")) {
            let is_painted = |with: &str| mark.contains(&format!(" {with}=\"#"));
            assert!(is_painted("fill") || is_painted("stroke"), "{mark}");
        }
        assert!(text.contains(&format!("fill=\"{ink}\"")));
        // Without a fixed theme, the dark colours are in a media query.
        assert_eq!(text.contains("@media (prefers-color-scheme:dark)"), theme.is_empty());
        assert!(text.contains("#E4EBEF"));
    }
}

#[test]
fn a_picture_reaches_from_the_cause_to_the_decisive_event_unless_told_otherwise() {
    let width =
        |text: &str| -> f64 { text.split(" width=\"").nth(1).unwrap().split('"').next().unwrap().parse().unwrap() };
    let mut with_faults = 0;
    let mut without_cause = Vec::new();
    for &(listed, ref run) in faultline_testkit::runs(CATALOGUE_OF_ALL) {
        let link = Link::of_scenario(listed);
        let id = listed.scenario_spec.id;
        let range = picture::Framing::for_export(&Export::of_shown(run, &link).unwrap()).unwrap().range;
        assert_eq!(range.last, run.story().decisive, "{id}");
        with_faults += usize::from(!run.scenario.faults.is_empty());
        if !run.scenario.faults.is_empty() && !range.contains(run.story().cause) {
            without_cause.push(id);
        }
    }
    println!("{} of {with_faults} pictures begin after their first fault", without_cause.len());
    assert!(without_cause.len() * 10 <= with_faults, "these pictures lack their first fault: {without_cause:?}");
    let picture = written("1/raft-leader-cut-off?picture=timeline", Form::Picture);
    assert!(width(&picture) < 1_400.0);
    assert!(picture.contains("<text class=\"caption\"") && picture.contains(">Server 1<"), "a title and node names");
    assert!(width(&written("1/raft-leader-cut-off?picture=timeline&play=0us-", Form::Picture)) > width(&picture));
}

/// Mermaid's limit is in UTF-16 code units: a Chinese character is three bytes but one unit.
#[test]
fn a_diagram_may_be_as_long_in_chinese_as_in_english() {
    let sizes = ["en", "zh"].map(|language| {
        let text = written(
            &format!("1/2pc?orders=47&until=400ms&play=0us-260ms&picture=timeline&lang={language}"),
            Form::Mermaid,
        );
        (text.len(), text.chars().count())
    });
    assert!(sizes[1].0 > 50_000 && sizes[1].1 < 50_000, "{sizes:?} tells nothing: choose another part");
}

#[test]
fn an_empty_range_is_rejected() {
    let (run, link) = made("1/2pc-all-yes?play=100us-200us");
    let sentence = Export::of_shown(&run, &link).err().expect("nothing happens there");
    assert!(sentence.en.contains("Nothing happens"));
}

#[test]
fn ruler_ticks_are_never_clipped() {
    for id in ["redis-lock-pause", "2pc-coordinator-dies", "zookeeper-lock-herd"] {
        for form in [Form::Picture, Form::Animation] {
            let picture = written(&format!("1/{id}?picture=timeline"), form);
            let ticks = picture.split("<text class=\"tick\"").skip(1);
            let mut count = 0;
            for tick in ticks {
                let middle: f64 = tick.split(" x=\"").nth(1).and_then(|x| x.split('"').next()?.parse().ok()).unwrap();
                let text = tick.split(['>', '<']).nth(1).unwrap();
                assert!(
                    middle >= faultline_picture::text_metrics::width(text) / 2.0 - 0.1,
                    "{id}: “{text}” at {middle}"
                );
                count += 1;
            }
            assert!(count > 0, "{id} says no time");
        }
    }
}

//! The event table over the whole catalogue: text in both languages, causes before effects, and filters that neither
//! drop nor reorder events.

use faultline_catalogue::CATALOGUE;
use faultline_figure::ShownRun;
use faultline_figure::edits::encoding::encode;
use faultline_picture::table::{Cause, Causes, Filter, Sort, Table};
use faultline_protocol::annotation::{Annotation, Figure};
use faultline_protocol::card::literal;
use faultline_scenario::catalogue::Catalogue;
use faultline_sim::trace::{EventIndex, NodeId};
use faultline_text::Language;

/// Longer runs are covered by the performance tests.
const EVENTS_MAX: EventIndex = 3_000;
const LANGUAGES: [Language; 2] = [Language::English, Language::SimplifiedChinese];

/// Every scenario's run, with its id.
fn runs() -> impl Iterator<Item = (&'static str, &'static ShownRun)> {
    let all = crate::catalogue::runs().iter().map(|(listed, run)| (listed.scenario_spec.id, run));
    all.filter(|(_, run)| run.len() <= EVENTS_MAX)
}

fn all_of(table: &Table, filter: &Filter) -> Vec<EventIndex> {
    table.matching(filter, 0, u32::MAX)
}

#[test]
fn every_event_has_text_in_both_languages_and_exports_as_six_columns() {
    let mut seen = 0;
    for (id, run) in runs() {
        let causes = Causes::of_run(run);
        for language in LANGUAGES {
            let table = Table::of(run, language);
            for event in 0..run.len() {
                assert!(!table.event(event).is_empty(), "{id}: event {event} has no text");
                seen += 1;
            }
            let text = table.tab_separated(0..run.len(), &causes);
            assert_eq!(text.lines().count(), 1 + run.len() as usize, "{id}: a heading and a line for each event");
            for line in text.lines() {
                assert_eq!(line.matches('\t').count(), 5, "{id}: {line:?}");
            }
        }
    }
    assert!(seen > 0, "the catalogue has runs to show");
}

#[test]
fn causes_precede_their_effects_and_refer_to_scenario_faults() {
    for (id, run) in runs() {
        let causes = Causes::of_run(run);
        for event in 0..run.len() {
            match causes.of(run, event) {
                Some(Cause::Event(origin)) => {
                    assert!(origin < event, "{id}: event {event} follows from {origin}");
                    let effects = &run.trace.steps_of(origin)[1..];
                    assert!(!effects.is_empty(), "{id}: event {origin} is a cause and has effects");
                }
                Some(Cause::Fault(fault)) => assert!(usize::from(fault) < run.scenario.faults.len(), "{id}"),
                None => {}
            }
        }
    }
}

#[test]
fn node_and_kind_filters_partition_the_events_in_order() {
    for (id, run) in runs() {
        let table = Table::of(run, Language::English);
        let nodes =
            (0..run.topology.nodes.len() as u8).map(|node| Filter { node: Some(NodeId(node)), ..Filter::default() });
        let sorts = Sort::ALL.iter().map(|sort| Filter { sort: Some(*sort), ..Filter::default() });
        for filters in [nodes.collect::<Vec<_>>(), sorts.collect()] {
            let mut covered = Vec::new();
            for filter in &filters {
                let found = all_of(&table, filter);
                assert!(found.is_sorted(), "{id}: a filter never sorts");
                covered.extend(found);
            }
            covered.sort_unstable();
            assert_eq!(covered, (0..run.len()).collect::<Vec<_>>(), "{id}: {filters:?}");
        }
    }
}

#[test]
fn a_text_filter_finds_its_row_and_can_run_in_slices() {
    let listed = Catalogue(CATALOGUE).scenarios().next().expect("the catalogue has a scenario");
    let run = ShownRun::of(listed.scenario());
    for language in LANGUAGES {
        let table = Table::of(&run, language);
        for event in (0..run.len()).step_by(7) {
            let words = table.event(event);
            let filter = Filter { text: words.to_uppercase(), ..Filter::default() };
            assert!(all_of(&table, &filter).contains(&event), "{words:?} finds itself, ignoring case");
            let slices: Vec<_> = (0..run.len()).step_by(5).flat_map(|from| table.matching(&filter, from, 5)).collect();
            assert_eq!(slices, all_of(&table, &filter));
        }
        let nothing = Filter { text: "no row says this".into(), ..Filter::default() };
        assert!(all_of(&table, &nothing).is_empty());
    }
}

#[test]
fn a_text_filter_ignores_the_case_of_every_alphabet() {
    let names = Figure::from_iter([Annotation::Rename("c".into(), literal("Émetteur"))]);
    let run = crate::catalogue::run("1/2pc").with_figure_edits(encode(&names).unwrap());
    let table = Table::of(&run, Language::English);

    for text in ["Émetteur", "émetteur"] {
        assert!(!all_of(&table, &Filter { text: text.into(), ..Filter::default() }).is_empty(), "{text}");
    }
}

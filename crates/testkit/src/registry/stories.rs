//! Checks of the event on which a scenario opens, and of its annotations.

use crate::{expanded, runs};
use faultline_figure::ShownRun;
use faultline_protocol::annotation::{Annotation, Name};
use faultline_scenario::catalogue::Catalogue;
use faultline_sim::trace::StepKind;
use std::collections::BTreeSet;

pub fn every_scenario_rests_on_its_declared_event(catalogue: Catalogue) {
    for (listed, run) in runs(catalogue) {
        let (id, Some(name)) = (listed.scenario_spec.id, listed.scenario_spec.rests_on) else { continue };

        let Some(event) = run.find_event(name, 0) else {
            let known: BTreeSet<String> = (0..run.len()).flat_map(|event| run.event_names(event)).collect();
            panic!("{id}: `rests-on` names no event: `{name}`. The run has:\n{}", Vec::from_iter(known).join("\n"));
        };
        let story = run.story();
        assert_eq!(story.decisive, event, "{id}: `{name}` comes before the failure, which the picture must show");
        assert!(story.is_step(event), "{id}: `{name}` is not a key step");
        if let StepKind::Deliver(message) | StepKind::Lose(message, _) = run.trace.event(event).kind {
            assert!(!story.is_folded(message), "{id}: the message of `{name}` is folded");
        }
    }
}

fn with_names(run: &ShownRun, annotation: &Annotation) -> Annotation {
    use Annotation::{Detail, Fold, Label, Note, Reason};

    let mut annotation = annotation.clone();
    if let Note(_, text) | Fold(_, text) | Label(_, text) | Detail(_, text) | Reason(text) = &mut annotation {
        *text = expanded(run, text);
    }
    annotation
}

pub fn every_annotation_is_in_the_picture(catalogue: Catalogue) {
    for (listed, run) in runs(catalogue) {
        let id = listed.scenario_spec.id;
        let outline = run.outline();
        let unknown = &outline.annotations().unknown;
        assert!(unknown.is_empty(), "{id}: the run has no {unknown:?}. Its trace is in tests/golden/{id}.txt");

        let is_result = |name: &Name| {
            run.verdicts.iter().any(|it| it.property.id == *name) || run.measures().iter().any(|it| it.id == *name)
        };
        let written = listed.protocol.annotations().iter().filter(|(own, _)| *own == id);
        let annotations: Vec<&Annotation> = written.flat_map(|(_, figure)| figure.annotations()).collect();

        let digest = run.digest.short();
        assert!(
            annotations.is_empty() || annotations.contains(&&Annotation::Digest(digest)),
            "{id}: its run has changed. Check its texts in annotations.toml against it, and set `digest = \"{digest:08x}\"`"
        );
        for annotation in annotations {
            let annotation = &with_names(run, annotation);
            let is_shown = match annotation {
                Annotation::Note(_, text) => outline.rows.iter().any(|row| row.note.as_ref() == Some(text)),
                Annotation::Fold(_, text) => outline.rows.iter().any(|row| row.label == *text),
                // A message's label is followed by its fate and its response.
                Annotation::Label(_, text) => outline.rows.iter().any(|row| row.label.en.contains(&*text.en)),
                Annotation::Detail(_, text) | Annotation::Reason(text) => {
                    outline.rows.iter().any(|row| row.sentence.en.contains(&*text.en))
                }
                Annotation::Culprit(_) => outline.rows.iter().any(|row| row.is_culprit),
                Annotation::Results(names) => names.iter().all(is_result),
                Annotation::Charts(charts) => charts.iter().all(|position| *position < run.charts().len()),
                _ => true,
            };
            assert!(is_shown, "{id}: the picture lacks {annotation:?}");
        }
    }
}

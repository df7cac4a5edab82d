//! Every scenario's preview card and exports.

use super::runs;
use faultline_export::card;
use faultline_figure::ShownRun;
use faultline_picture::panel::{Kind, Topic};
use faultline_picture::steps::stage;
use faultline_picture::svg::TOKENS;
use faultline_scenario::link::Picture;
use faultline_text::Language;

/// An element, and the start of its class.
type Mark = (&'static str, &'static str);

const STEPS_MARKS: &[Mark] = &[("rect", "card"), ("path", "stem"), ("rect", "number")];

/// A subject's `data-panel`, and the marks that it has in every scenario.
fn subject_marks(topic: Topic) -> (&'static str, &'static [Mark]) {
    match topic {
        Topic::Panel(Kind::Queue | Kind::Lock) | Topic::RowLocks => ("queue", &[("rect", "idle")]),
        Topic::Panel(Kind::Ring) => ("ring", &[("text", "tally")]),
        Topic::Panel(Kind::Shards { .. }) => ("shards", &[("rect", "place")]),
        Topic::Panel(Kind::Tables { .. }) => ("tables", &[("rect", "card")]),
        Topic::Panel(Kind::Views { .. }) => ("views", &[("text", "name")]),
        Topic::Charts => ("charts", &[("path", "series"), ("path", "playhead")]),
        Topic::Nodes => ("nodes", &[("text", "name")]),
        // Logs and lists may be empty.
        Topic::Logs => ("logs", &[("path", "hatch"), ("text", "name")]),
        Topic::Lists => ("lists", &[("text", "name"), ("text", "key")]),
        _ => panic!("no marks are listed for {topic:?}"),
    }
}

fn assert_marks(id: &str, picture: &str, marks: &[Mark]) {
    for (element, class) in marks {
        assert!(picture.contains(&format!("<{element} class=\"{class}")), "{id}: no {element}.{class}");
    }
}

fn assert_run_is_drawn(id: &str, card: &str, run: &ShownRun) {
    let (key, marks) = subject_marks(Topic::of(run));

    // Checked apart, because the steps and the subject share some classes.
    let Some((steps, subject)) = card.split_once(&format!("data-panel=\"{key}\"")) else {
        panic!("{id}: the {key} panel is missing");
    };

    let has_bars = key == "charts" && subject.contains("<rect class=\"activation");
    assert_marks(id, subject, if has_bars { &[("text", "key")] } else { marks });
    if key == "nodes" {
        assert!(subject.contains(" class=\"body"), "{id}: no node has a shape");
    }
    if key == "ring" {
        assert!(subject.contains("class=\"arc ") || subject.contains("class=\"mark tint"), "{id}: no arcs or buckets");
    }
    if stage::suited_to(run) == Picture::Steps {
        assert_marks(id, steps, STEPS_MARKS);
    }
}

#[test]
fn every_card_has_a_fitting_question_literal_colours_and_its_own_marks() {
    for &(listed, ref run) in runs() {
        for language in [Language::English, Language::SimplifiedChinese] {
            let card = card::write(listed, run, language);
            let id = listed.scenario_spec.id;
            let lines = card.matches("<text class=\"said\"").count();
            assert!((1..=2).contains(&lines), "{id}: {lines} lines");
            let is_named = |token: &str| card.contains(&format!("var(--{token})"));
            assert!(!TOKENS.iter().any(|(token, ..)| is_named(token)), "{id}: a colour is only named");
            assert_run_is_drawn(id, &card, run);
        }
    }
}

mod release {
    use super::*;
    use faultline_export::{Export, Form};
    use faultline_scenario::catalogue::Listed;
    use faultline_scenario::link::Link;

    #[test]
    #[ignore = "release"]
    fn every_scenario_exports_in_every_format_unless_too_long() {
        for &(listed, ref run) in runs() {
            let Listed { scenario_spec, .. } = listed;
            let link = Link::of_scenario(listed);
            for language in [Language::English, Language::SimplifiedChinese] {
                let link = Link { language: Some(language), ..link.clone() };
                let has_database = listed.protocol.source().is_some_and(|source| source.has_database());
                for form in Form::ALL.iter().filter(|form| has_database || **form != Form::Sql) {
                    match Export::of_shown(run, &link).and_then(|export| export.write(*form)) {
                        Ok(text) => assert!(text.len() > 200, "{} as {}: {text}", scenario_spec.id, form.word()),
                        Err(sentence) => {
                            assert!(
                                sentence.en.contains("choose a shorter part"),
                                "{} as {}",
                                scenario_spec.id,
                                form.word()
                            );
                            assert!(run.len() > 200, "{} as {} is short", scenario_spec.id, form.word());
                        }
                    }
                }
            }
        }
    }
}

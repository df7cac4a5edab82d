//! An edited run: the figure that it inherits, the line that says what changed, and its pair.

use super::steps::assert_fits;
use super::suggestions::{applied, edited_runs};
use crate::catalogue::{KNOWN, run};
use faultline_export::{Export, Form};
use faultline_figure::ShownRun;
use faultline_figure::difference::Edit;
use faultline_figure::outline::{Row, RowKind};
use faultline_figure::pair::Pair;
use faultline_picture::panel::Topic;
use faultline_picture::steps::pair::{Contents, PairPicture};
use faultline_picture::steps::stage::suited_to;
use faultline_protocol::scenario::SuggestedChange;
use faultline_scenario::link::{Link, Picture};
use faultline_text::Language;

const KEY_PER_ATTEMPT: &str = "1/idempotent-request-answer-lost?mistake=key-per-attempt";

fn columns(run: &ShownRun) -> Vec<&str> {
    run.outline().columns.iter().map(|column| &*column.name.en).collect()
}

fn texts(run: &ShownRun) -> Vec<String> {
    let texts = |row: &Row| [Some(row.label.to_string()), row.note.as_ref().map(ToString::to_string)];
    run.outline().rows.iter().flat_map(texts).flatten().collect()
}

fn changed(run: &ShownRun) -> String {
    Edit::of(run).and_then(|edit| edit.sentence()).unwrap().to_string()
}

fn listed(run: &ShownRun) -> String {
    Edit::of(run).unwrap().changes().iter().map(ToString::to_string).collect::<Vec<_>>().join("\n")
}

fn pair(run: &ShownRun) -> Pair<'_> {
    Pair::of(run, run.outline(), run.counterpart().unwrap())
}

#[test]
fn a_seed_or_a_length_that_changes_nothing_visible_keeps_the_figure() {
    let original = run("1/2pc-coordinator-dies");
    for edit in ["seed=2", "until=7s"] {
        let edited = run(&format!("1/2pc-coordinator-dies?{edit}"));
        assert_eq!(texts(&edited), texts(&original), "{edit}");
    }
}

#[test]
fn a_fix_keeps_the_columns_and_loses_the_texts_of_the_old_outcome() {
    let fixed = run("1/3pc-ready-decides-alone?mistake=none");
    assert_eq!(columns(&fixed), ["Coordinator", "Stock", "Orders", "Payments"]);

    let texts = texts(&fixed).join("\n");
    assert!(!texts.contains("takes over as coordinator"), "a fold's text may be about the setting: {texts}");
    assert!(!texts.contains("The bug") && !texts.contains("Aborts in READY"), "{texts}");

    let rows = &fixed.outline().rows;
    assert!(rows.iter().all(|row| !row.is_culprit));
    assert_eq!(fixed.outline().reached(fixed.outline().resting_event(&fixed)), rows.len());
}

#[test]
fn a_broadcast_brings_no_columns_that_the_origin_leaves_out() {
    assert_eq!(columns(&run("1/tcc-empty-rollback?guard=seata")), ["Initiator", "Coordinator", "Stock"]);
}

#[test]
fn a_group_splits_only_for_the_node_that_differs() {
    let crashed = applied("redlock-late-replies", "Crash one instance");
    assert_eq!(columns(&crashed), ["Client 1", "Redis 1, 3, 4, 5", "Redis 2", "Client 2"]);
}

#[test]
fn only_a_pair_has_a_band() {
    let edited = run(KEY_PER_ATTEMPT);
    assert!(edited.outline().rows.iter().all(|row| !row.is_first_difference));

    let pair = pair(&edited);
    let marked: Vec<&Row> = pair.sides[1].rows.iter().filter(|row| row.is_first_difference).collect();
    assert!(matches!(marked[..], [row] if row.label.en.contains("key 2")), "{marked:?}");
    assert!(pair.sides.iter().all(|side| side.rows.last().unwrap().is_verdict()));
}

#[test]
fn a_pass_in_a_pair_claims_only_its_own_run() {
    let edited = run(KEY_PER_ATTEMPT);
    let pair = pair(&edited);
    let [passing, failing] = pair.sides.each_ref().map(|side| side.rows.last().unwrap());
    assert!(passing.details[0].en == "In this run" && passing.sentence.en.starts_with("In this run: ✓"), "{passing:?}");
    assert!(!failing.sentence.en.contains("In this run"), "{failing:?}");
}

#[test]
fn a_phone_draws_the_common_beginning_once() {
    let edited = run(KEY_PER_ATTEMPT);
    let pair = pair(&edited);
    let bands = |width| -> Vec<[Option<usize>; 2]> {
        let bands = PairPicture::of(&pair, width, Language::English).bands;
        bands.iter().filter_map(|it| if let Contents::Rows(rows) = it.contents { Some(rows) } else { None }).collect()
    };

    let all = pair.sides[0].rows.len() + pair.sides[1].rows.len();
    assert_eq!([1366.0, 390.0].map(|width| bands(width).iter().flatten().flatten().count()), [all, all]);
    // A stacked band draws one row, which in the common beginning stands for both sides.
    assert_eq!(bands(390.0).len(), all - pair.beginning().len());
}

#[test]
fn one_line_names_the_setting_and_its_effect() {
    let line = changed(&run(KEY_PER_ATTEMPT));
    assert!(line.ends_with(": the customer was charged twice.") && !line.contains('→'), "{line}");
    assert_eq!(listed(&run(KEY_PER_ATTEMPT)), "Mistake: none → a new key for each attempt");

    let line = changed(&run("1/notify-alipay-hour?schedule=wechat"));
    assert!(line.contains("WeChat") && line.contains("at 34 min instead of 1 h 24 min"), "{line}");

    let line = changed(&run("1/leader-follower-more-followers?followers=4"));
    assert!(line.contains(": “Throughput (requests/s)” goes from "), "{line}");
    assert!(Edit::of(&run("1/notify-alipay-hour")).is_none());
}

#[test]
fn other_sides_of_a_partition_are_a_change_but_a_new_node_on_one_is_not() {
    let line = listed(&run("1/raft-leader-cut-off?servers=5&partition=c1,s2/s1,s3,s4,s5@300ms+700ms"));
    assert!(line.contains("Added") && line.contains("Removed"), "{line}");

    let line = listed(&run("1/raft-leader-cut-off?servers=5&partition=c1,s1,s4/s2,s3,s5@300ms+700ms"));
    assert!(!line.contains("Added") && !line.contains("Removed"), "{line}");
}

#[test]
fn an_exported_pair_has_both_verdicts_and_not_the_original_answer() {
    let beside = format!("{KEY_PER_ATTEMPT}&view=compare&beside=idempotent-request-answer-lost");
    for (text, form) in [(format!("{KEY_PER_ATTEMPT}&picture=pair"), Form::Picture), (beside, Form::Small)] {
        let link = Link::read(&text, KNOWN).unwrap();
        let picture = Export::of_shown(&ShownRun::of(link.scenario.clone()), &link).unwrap().write(form).unwrap();
        for phrase in [">Before<", ">After: ", ">key difference<", "No order was charged twice", "The customer was"] {
            assert!(picture.contains(phrase), "{text} lacks {phrase}");
        }
        assert!(!picture.contains(">No. "), "{text}");
    }
}

/// The nodes that have a column, if the other run has them too.
fn shown_nodes(run: &ShownRun, other: &ShownRun) -> Vec<&'static str> {
    let nodes = run.outline().columns.iter().flat_map(|column| &column.nodes);
    nodes
        .map(|node| run.topology.nodes[node.index()].name)
        .filter(|name| other.topology.named(name).is_some())
        .collect()
}

fn is_stable(before: &ShownRun, after: &ShownRun) -> bool {
    let [old, new] = [shown_nodes(before, after), shown_nodes(after, before)];
    let arrows =
        |run: &ShownRun| run.outline().rows.iter().filter(|row| matches!(row.kind, RowKind::Messages(_))).count();
    let picture = |run: &ShownRun| (suited_to(run) == Picture::Subject).then(|| Topic::of(run));

    new.iter().filter(|name| old.contains(name)).eq(&old)
        && after.outline().columns.len() <= before.outline().columns.len() + 1
        && arrows(after) <= arrows(before) + 4
        && picture(after) == picture(before)
}

mod release {
    use super::*;

    #[test]
    #[ignore = "release"]
    fn nine_settings_of_ten_keep_the_figure_stable() {
        let settings = edited_runs().filter(|it| matches!(it.suggestion.change, SuggestedChange::Parameter(..)));
        let stable: Vec<bool> = settings.map(|it| is_stable(it.before, &it.after)).collect();

        let count = stable.iter().filter(|is_stable| **is_stable).count();
        println!("{count} of {}", stable.len());
        assert!(stable.len() > 1_600 && count * 10 >= stable.len() * 9);
    }

    #[test]
    #[ignore = "release"]
    fn nothing_overlaps_or_leaves_a_pair() {
        for edited in edited_runs().step_by(5) {
            let pair = Pair::of(&edited.after, edited.after.outline(), edited.before);
            for width in [390.0, 680.0, 1366.0] {
                for language in [Language::English, Language::SimplifiedChinese] {
                    let picture = PairPicture::of(&pair, width, language);
                    let strips = picture.bands.iter().map(|band| &band.strip);
                    assert_fits(strips, width, &format!("{edited} at {width} px in {language:?}"));
                }
            }
        }
    }
}

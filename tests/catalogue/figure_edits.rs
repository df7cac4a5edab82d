//! A user's edits of a figure: they change what they name and nothing else, and never the run.

use super::steps::assert_fits;
use crate::catalogue::{KNOWN, run, runs};
use faultline_export::{Export, Form};
use faultline_figure::ShownRun;
use faultline_figure::draft::Draft;
use faultline_figure::edits::encoding::encode;
use faultline_figure::outline::sheet::Sheet;
use faultline_figure::outline::{Reason, Row, RowKind};
use faultline_figure::pair::Pair;
use faultline_picture::steps::Steps;
use faultline_protocol::annotation::{Annotation, Extra, Figure, Name};
use faultline_protocol::card::literal;
use faultline_scenario::link::Link;
use faultline_sim::trace::NodeId;
use faultline_text::{Language, Text};

const CHARGED_TWICE: &str = "1/idempotent-request-answer-lost?mistake=key-per-attempt";
const PAY: &str = "1/own?drop=bank:charge-reply:api";

fn edited(run: &ShownRun, edits: impl IntoIterator<Item = Annotation>) -> ShownRun {
    run.with_figure_edits(encode(&Figure::from_iter(edits)).unwrap())
}

fn rename(node: &'static str, name: &str) -> Annotation {
    Annotation::Rename(node.into(), literal(name))
}

fn note(row: &'static str, text: &str) -> Annotation {
    Annotation::Note(row.into(), literal(text))
}

fn omit(row: impl Into<Name>) -> Annotation {
    Annotation::Omit(vec![row.into()].into())
}

fn sheet(run: &ShownRun) -> Sheet {
    Draft::of(run, None).sheets.remove(0)
}

fn sentences(rows: &[Row]) -> Vec<&str> {
    rows.iter().map(|row| &*row.sentence.en).collect()
}

fn reasons(run: &ShownRun) -> Vec<Reason> {
    run.outline().unapplied.iter().map(|unapplied| unapplied.reason).collect()
}

fn export(run: &ShownRun, query: &str, form: Form) -> String {
    let link = Link { scenario: run.scenario.clone(), ..Link::read(query, KNOWN).unwrap() };
    Export::of_shown(run, &link).unwrap().write(form).unwrap()
}

/// Every scenario, and a program, whose rows are chosen by rules.
fn each_run(check: impl Fn(&ShownRun, &str)) {
    for (listed, run) in runs().iter() {
        check(run, listed.scenario_spec.id);
    }
    check(&run(PAY), PAY);
}

#[test]
fn every_row_takes_a_note_and_stays_as_it_is() {
    each_run(|run, id| {
        let sheet = sheet(run);
        assert_eq!(sentences(&sheet.outline.rows), sentences(&run.outline().rows), "{id}");

        let numbered =
            sheet.outline.rows.iter().zip(&sheet.handles).filter_map(|(row, it)| row.number.zip(it.name.clone()));
        let noted = edited(run, numbered.map(|(number, name)| Annotation::Note(name, literal(number))));
        assert_eq!(sentences(&noted.outline().rows), sentences(&run.outline().rows), "{id}");
        assert!(noted.outline().rows.iter().all(|row| row.note == row.number.map(literal)), "{id}");
        assert_eq!((reasons(&noted), noted.digest), (vec![], run.digest), "{id}");
    });
}

#[test]
fn hiding_every_row_leaves_the_faults_and_the_verdict() {
    each_run(|run, id| {
        let names = sheet(run).handles.into_iter().filter_map(|handle| handle.name);
        let hidden = edited(run, names.map(omit));

        let is_fault = |row: &&Row| match &row.kind {
            RowKind::Messages(arrow) => {
                let names: Vec<_> = arrow.messages.iter().map(|message| run.trace.message(*message).name).collect();
                run.scenario.faults.iter().any(|fault| fault.message().is_some_and(|name| names.contains(&name)))
            }
            kind => matches!(kind, RowKind::Fault(_) | RowKind::Verdict(_)),
        };
        let [before, after] = [run, &hidden]
            .map(|run| run.outline().rows.iter().filter(is_fault).map(|row| row.sentence.clone()).collect::<Vec<_>>());
        assert_eq!(before, after, "{id}");
        assert!(reasons(&hidden).iter().all(|reason| *reason == Reason::Protected), "{id}");

        let numbers: Vec<u32> = hidden.outline().rows.iter().filter_map(|row| row.number).collect();
        assert!(numbers.iter().copied().eq(1..=numbers.len() as u32), "{id}");
        assert_fits(Steps::of(hidden.outline(), 390.0, Language::English).strips(), 390.0, id);
    });
}

#[test]
fn a_fault_and_the_verdict_cannot_be_reworded() {
    let label = |row: &'static str| Annotation::Label(row.into(), literal("All is well"));
    let original = run("1/2pc-coordinator-dies");
    let reworded = edited(&original, [label("verdict"), label("crash=c@after:p3:yes.1 begins")]);
    assert_eq!(sentences(&reworded.outline().rows), sentences(&original.outline().rows));
    assert_eq!(reasons(&reworded), [Reason::Protected; 2]);

    let dropped = edited(&run(CHARGED_TWICE), [label("s1 sends paid to c")]);
    assert!(dropped.outline().rows.iter().any(|row| row.label.en == "All is well (dropped)"));
}

#[test]
fn a_new_name_is_used_in_columns_notes_narration_and_live() {
    for (link, node, old) in [(CHARGED_TWICE, "s2", "Instance 2"), (PAY, "bank", "Bank")] {
        let run = edited(&run(link), [rename(node, "Stripe")]);
        let narration = run.scenes().map(|scene| scene.narration.en.into_owned()).collect::<String>();
        let [steps, mermaid] = [Form::Picture, Form::Mermaid].map(|form| export(&run, link, form));
        let live = export(&run, &format!("{link}&picture=live"), Form::Picture);
        for text in [narration, steps, mermaid, live] {
            assert!(text.contains("Stripe") && !text.contains(old), "{text}");
        }
    }
}

#[test]
fn rows_can_be_folded_shown_and_marked() {
    let original = run(CHARGED_TWICE);
    let run = edited(
        &original,
        [
            omit("c sends pay to s1"),
            omit("s1 sends insert-and-charge to db"),
            Annotation::Fold("s1 sends paid to c".into(), literal("The first attempt succeeds")),
            Annotation::Culprit("c fires timeout".into()),
            Annotation::Columns(vec!["db".into(), "c".into()].into()),
            Annotation::Without(Extra::Times),
            Annotation::Without(Extra::Tags),
            Annotation::Without(Extra::Notes),
        ],
    );
    let outline = run.outline();
    assert_eq!(
        sentences(&outline.rows)[..2],
        ["The first attempt succeeds", "Instance 1 to Client: paid 100, receipt 1 (dropped)"]
    );
    assert_eq!(outline.rows.iter().position(|row| row.is_culprit), Some(2));
    assert_eq!([&outline.columns[0].name.en, &outline.columns[1].name.en], ["Database", "Client"]);
    assert!(outline.rows.iter().all(|row| row.at.is_none() && row.effects.is_empty() && row.note.is_none()));

    let polling = super::run("1/redis-lock-pause");
    let (name, _) = sheet(&polling).handles.into_iter().flat_map(|handle| handle.folded).next().expect("a fold");
    let shown = edited(&polling, [Annotation::Keep(vec![name].into())]);
    assert!(shown.outline().steps.len() > polling.outline().steps.len() && reasons(&shown).is_empty());
}

#[test]
fn after_an_edit_of_the_run_a_changed_or_missing_row_is_listed() {
    let original = run(CHARGED_TWICE);
    let digest = |row: &'static str| {
        let handle = sheet(&original).handles.into_iter().find(|handle| handle.name.as_deref() == Some(row));
        Annotation::RowDigest(row.into(), handle.expect(row).digest)
    };
    let edits = ["c sends pay to s1", "c sends pay to s2"].map(|row| [note(row, "Ours"), digest(row)]).concat();
    assert_eq!(reasons(&edited(&original, edits.clone())), []);

    let fixed = edited(&run("1/idempotent-request-answer-lost"), edits.clone());
    assert!(matches!(reasons(&fixed)[..], [Reason::Changed(_)]), "the retry has another key");
    assert_eq!(fixed.outline().rows.iter().filter(|row| row.note == Some(literal("Ours"))).count(), 2);

    let calm = edited(&run(&format!("{CHARGED_TWICE}&faults=none")), edits);
    assert!(matches!(reasons(&calm)[..], [Reason::Changed(_), Reason::Missing]), "the first attempt gets its response");
    assert!(calm.outline().unapplied[1].sentence().en.contains("“Ours” on `c sends pay to s2`"));
    let on_page = [0, 1].map(|index| calm.outline().unapplied[index].sentence_in(&calm).en);
    assert!(on_page[0].contains("on the row “") && on_page[1].contains("on a row that is not shown"), "{on_page:?}");
}

#[test]
fn a_pair_shares_names_and_hidden_rows_but_not_notes() {
    let edits = [
        rename("c", "Checkout"),
        omit("c sends pay to s1"),
        note("c sends pay to s2", "A new key"),
        note("beside: c sends pay to s2", "The same key"),
    ];
    let run = edited(&run(CHARGED_TWICE), edits);
    let pair = Pair::of(&run, run.outline(), run.counterpart().unwrap());
    for (side, note) in pair.sides.iter().zip(["The same key", "A new key"]) {
        assert_eq!(side.columns[0].name, Text::same("Checkout"));
        assert!(side.rows[0].label.en.starts_with("INSERT"), "{:?}", side.rows[0].label);
        assert_eq!(side.rows.iter().find(|row| row.label.en.starts_with("pay")).unwrap().note, Some(literal(note)));
    }

    assert_eq!(Draft::of(&run, run.counterpart()).unapplied, []);
    assert_eq!(Draft::unapplied(&run, None)[0].reason, Reason::Unpaired);
    assert_eq!(pair.renamed(0).unwrap().topology.display_name(NodeId(0)), Text::same("Checkout"));
}

#[test]
fn a_typical_figure_adds_under_600_characters_and_its_file_reopens_it() {
    let run = edited(
        &run(CHARGED_TWICE),
        [
            Annotation::Title(literal("Why our payment retry charged twice")),
            rename("c", "Checkout"),
            rename("s1", "Billing API"),
            rename("db", "Card processor"),
            omit("s1 sends insert-and-charge to db"),
            Annotation::Label("c sends pay to s2".into(), literal("POST /pay, key 2")),
            note("c sends pay to s2", "Our SDK made the key inside the retry loop."),
            Annotation::RowDigest("c sends pay to s2".into(), 0x1234),
            note("c fires timeout", "网关在一秒后断开连接，客户端无法知道扣款是否已经成功。"),
            Annotation::RowDigest("c fires timeout".into(), 0xabcd),
        ],
    );
    let [plain, whole] = [run.unedited(), &run].map(|run| Link::of(run.scenario.clone()).to_string());
    assert!(whole.len() - plain.len() < 600, "{whole}");

    let link = faultline_export::carrier::read(export(&run, CHARGED_TWICE, Form::Picture).as_bytes(), KNOWN).unwrap();
    assert_eq!(ShownRun::of(link.scenario).figure_edits(), run.figure_edits());
}

#[test]
fn a_users_text_stays_text_in_every_image() {
    let text = "<script>&amp;\"' ]]> --> %%{";
    let edits = [Annotation::Title(literal(text)), Annotation::Caption(literal(text)), rename("c", text)];
    let edits = edits
        .into_iter()
        .chain([note("c fires timeout", text), Annotation::Label("c sends pay to s1".into(), literal(text))]);
    let run = edited(&run(CHARGED_TWICE), edits);

    for picture in ["steps", "pair", "subject", "timeline", "live"] {
        for form in [Form::Picture, Form::Small, Form::Animation] {
            let svg = export(&run, &format!("{CHARGED_TWICE}&picture={picture}"), form);
            let document =
                roxmltree::Document::parse(&svg).unwrap_or_else(|error| panic!("{picture}, {form:?}: {error}"));
            assert!(document.descendants().all(|node| !node.has_tag_name("script")), "{picture}, {form:?}");
            assert!(document.descendants().any(|node| node.text() == Some(text)), "{picture}, {form:?}");
        }
    }
}

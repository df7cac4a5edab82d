use super::*;
use crate::{Browser, Theme, address};
use faultline_figure::outline::{Reason, Row};
use faultline_protocol::Value;
use faultline_protocol::annotation::{Annotation, Figure};
use faultline_text::Language;

fn page(link: &str) -> State {
    address::first(link, Browser { language: Language::English, theme: Theme::Auto, still: false, framed: false })
}

fn with(state: &State, edit: Annotation) -> State {
    state.after(changing(state, &[FigureEdit::Set(edit)]).unwrap()).unwrap()
}

fn titled(link: &str) -> State {
    with(&page(link), Annotation::Title(Text::same("Ours")))
}

#[test]
fn an_edit_is_in_the_address_and_can_be_undone() {
    let state = titled("1/2pc-coordinator-dies");
    assert_eq!(page(&address::of(&state)).player.title(), Text::same("Ours"));
    assert!(state.player.written().is_some(), "the scenario's answer still applies");

    let undone = state.after(Action::Undo).unwrap();
    assert!(!address::of(&undone).contains("figure.edits"));
    assert_eq!(undone.after(Action::Redo).unwrap().player.title(), Text::same("Ours"));
}

#[test]
fn a_name_survives_a_change_of_the_run_but_not_another_link() {
    let state = with(&page("1/2pc-coordinator-dies"), Annotation::Rename("c".into(), Text::same("Ours")));
    let other = address::CATALOGUE.protocol("3pc").unwrap();
    for change in [ScenarioEdit::Seed(9), ScenarioEdit::Remove(0), ScenarioEdit::Protocol(other)] {
        let topology = &state.after(Action::Change(change)).unwrap().player.run.topology;
        assert_eq!(topology.display_name(topology.named("c").unwrap()), Text::same("Ours"));
    }
    assert!(state.after(Action::Visit("1/2pc-all-yes".into())).unwrap().player.run.figure_edits().is_none());
}

#[test]
fn the_address_keeps_the_edits_while_the_unedited_figure_is_shown() {
    let renamed = with(&page("1/2pc-coordinator-dies"), Annotation::Rename("c".into(), OURS));
    let has_name = |state: &State| state.player.run.topology.renamed.iter().any(|(_, name)| *name == OURS);
    let hidden = renamed.after(Action::HideEdits(true)).unwrap();
    let changed = hidden.after(Action::Change(ScenarioEdit::Seed(9))).unwrap();
    for state in [&hidden, &changed] {
        assert!(state.player.run.figure_edits().is_none());
        assert!(has_name(&page(&address::of(state))));
        assert!(has_name(&state.after(Action::HideEdits(false)).unwrap()));
    }
    assert!(has_name(&changed.after(Action::Undo).unwrap()));

    let elsewhere = hidden.after(Action::Visit("1/2pc-all-yes".into())).unwrap();
    assert!(!address::of(&elsewhere).contains("figure.edits"));
}

#[test]
fn a_failing_scenario_is_paired_with_its_fix() {
    let state = titled("1/2pc-coordinator-dies");
    purpose::find_out(&state.player);
    let paired = state.after(pairing(&state.player).expect("it has a fix")).unwrap();
    assert_eq!(paired.diagram(), Picture::Pair);
    assert!(!fails(paired.player.other_run().unwrap()));
    assert_eq!(address::of(&paired).matches("figure.edits").count(), 1);
}

#[test]
fn an_embed_that_reveals_opens_on_its_first_step() {
    for option in ["reveal=1", "view=reveal", "reveal=1&picture=timeline&t=1s"] {
        let state = page(&format!("1/2pc-coordinator-dies?embed=1&{option}"));
        assert!(state.hides_future() && !state.player.playing && state.diagram() == Picture::Steps, "{option}");
        assert_eq!(state.player.cursor, state.player.outline().steps[0], "{option}");
        assert!(address::of(&state).contains("view=reveal"), "{option}");
    }
    assert!(!page("1/2pc-coordinator-dies?reveal=1").hides_future());
}

const PAUSE: &str = "1/redis-lock-pause";
const OURS: Text = Text::same("Ours");

fn fencing(state: &State, choice: &'static str) -> State {
    state.after(Action::Change(ScenarioEdit::Set("fencing", Value::Choice(choice)))).unwrap()
}

fn paired(state: &State) -> State {
    state.after(Action::Picture(Picture::Pair)).unwrap()
}

/// A title, a caption, and a note on the last row, which is also the cause.
fn claims(state: &State) -> [Annotation; 4] {
    let handles = resolved::of(state).draft().sheets.remove(0).handles;
    let row = handles.into_iter().rev().find_map(|handle| handle.name).unwrap();
    [Annotation::Title(OURS), Annotation::Caption(OURS), Annotation::Note(row.clone(), OURS), Annotation::Culprit(row)]
}

fn annotated(link: &str) -> State {
    let opened = page(link);
    claims(&opened).into_iter().fold(opened, |state, claim| with(&state, claim))
}

/// For each side, whether it has the note, and whether that row is the cause.
fn marks(state: &State) -> Vec<(bool, bool)> {
    let of_rows = |rows: &[Row]| {
        let noted = rows.iter().find(|row| row.note == Some(OURS));
        (noted.is_some(), noted.is_some_and(|row| row.is_culprit))
    };
    match resolved::of(state).pair() {
        Some(pair) => pair.sides.iter().map(|side| of_rows(&side.rows)).collect(),
        None => vec![of_rows(&state.player.outline().rows)],
    }
}

fn has_headings(state: &State) -> [bool; 2] {
    [state.player.title() == OURS, resolved::of(state).caption() == OURS]
}

#[test]
fn claims_stay_with_the_bug_when_it_is_fixed() {
    let version_1 = encoding::encode(&Figure::from_iter(claims(&page(PAUSE)))).unwrap().unwrap();
    assert!(version_1.starts_with("1."));

    for bug in [annotated(PAUSE), page(&format!("{PAUSE}?figure.edits={version_1}"))] {
        assert_eq!((marks(&bug), has_headings(&bug)), (vec![(true, true)], [true; 2]));

        let fixed = page(&address::of(&fencing(&bug, "on")));
        assert_eq!((marks(&fixed), has_headings(&fixed)), (vec![(false, false)], [false; 2]));
        assert!(fixed.player.outline().rows.iter().all(|row| !row.is_culprit));
        let reasons: Vec<Reason> = resolved::of(&fixed).unapplied().iter().map(|it| it.reason).collect();
        assert_eq!(reasons, [Reason::OtherRun; 4]);

        let pair = page(&address::of(&paired(&fixed)));
        assert_eq!((marks(&pair), has_headings(&pair)), (vec![(true, true), (false, false)], [true; 2]));
        assert_eq!(resolved::of(&pair).unapplied(), []);

        let back = fencing(&fixed, "off");
        assert_eq!((marks(&back), has_headings(&back)), (vec![(true, true)], [true; 2]));
    }
}

#[test]
fn claims_that_were_hidden_or_reset_do_not_return_on_the_fix() {
    let version_1 = encoding::encode(&Figure::from_iter(claims(&page(PAUSE)))).unwrap().unwrap();
    let bug = page(&format!("{PAUSE}?figure.edits={version_1}"));

    let hidden = fencing(&bug.after(Action::HideEdits(true)).unwrap(), "on");
    let reset = fencing(&bug.after(Action::Change(ScenarioEdit::Figure(None))).unwrap(), "on");
    for fixed in [hidden.after(Action::HideEdits(false)).unwrap(), reset.after(restoring(&reset.player)).unwrap()] {
        assert_eq!(marks(&paired(&fixed)), [(true, true), (false, false)]);
    }
}

#[test]
fn editing_the_fix_leaves_the_claims_about_the_bug() {
    let fixed = fencing(&annotated(PAUSE), "on");
    let [_, _, Annotation::Note(row, _), cause] = claims(&fixed) else { panic!("the third claim is the note") };
    let pair = with(&with(&paired(&fixed), Annotation::Note(row, Text::same("Rejected"))), cause);
    let pair = with(&pair, Annotation::Title(Text::same("Reworded")));
    assert_eq!(marks(&pair), [(true, true), (false, false)]);

    let alone = pair.after(Action::Picture(Picture::Steps)).unwrap();
    let has_note =
        |state: &State| state.player.outline().rows.iter().any(|row| row.note == Some(Text::same("Rejected")));
    assert!(has_note(&alone) && alone.player.title().en != "Reworded");

    let bug = fencing(&alone, "off");
    assert!(!has_note(&bug) && bug.player.title().en == "Reworded");
    assert_eq!(marks(&bug), [(true, true)]);
}

#[test]
fn a_pair_shows_the_run_that_was_written_about() {
    let varied = annotated(&format!("{PAUSE}?lease=20s"));
    assert_eq!(marks(&paired(&fencing(&varied, "on"))), [(true, true), (false, false)]);

    let other = address::CATALOGUE.protocol("3pc").unwrap();
    let switched = annotated("1/2pc-coordinator-dies").after(Action::Change(ScenarioEdit::Protocol(other))).unwrap();
    assert_eq!(marks(&switched), [(false, false)]);
    assert_eq!(marks(&paired(&switched)), [(false, false), (true, true)]);
}

#[test]
fn a_claim_about_another_run_can_be_confirmed_or_discarded() {
    let fixed = fencing(&annotated(PAUSE), "on");
    let changes = [FigureEdit::Set(Annotation::Title(OURS)), FigureEdit::Discard(Annotation::Caption(OURS))];
    let reviewed = fixed.after(changing(&fixed, &changes).unwrap()).unwrap();
    assert_eq!(resolved::of(&reviewed).unapplied().len(), 2);
    assert_eq!([has_headings(&reviewed), has_headings(&fencing(&reviewed, "off"))], [[true, false]; 2]);
}

#[test]
fn a_sandbox_keeps_its_title_whatever_is_played() {
    let state = titled("1/redis-lock-sandbox?view=controls");
    assert_eq!(state.after(Action::Change(ScenarioEdit::Seed(9))).unwrap().player.title(), OURS);
}

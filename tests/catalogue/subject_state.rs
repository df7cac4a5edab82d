//! The state that the page shows beside the steps agrees with them.

use crate::catalogue::run;
use faultline_figure::ShownRun;
use faultline_picture::panel::{Painter, Subject};
use faultline_protocol::card::BandKind;
use faultline_scenario::run::Scene;
use faultline_text::Language;

fn opening_scene(run: &ShownRun) -> Scene {
    run.scene(run.outline().resting_event(run))
}

fn description(run: &ShownRun, scene: &Scene) -> String {
    Subject::alone(run, 540.0).draw(&mut Painter::default(), run, Language::English, scene).0.description
}

fn opening_description(link: &str) -> String {
    let run = run(link);
    description(&run, &opening_scene(&run))
}

#[test]
fn a_blocked_statement_has_a_band_until_its_lock_is_free() {
    let run = run("1/database-gap-locks-deadlock");
    let rows = run.outline().rows.iter();
    let waiting = rows.filter(|row| row.lifelines[0].band == Some(BandKind::Waiting));
    let sentences: Vec<&str> = waiting.map(|row| &*row.sentence.en).collect();
    assert_eq!(sentences, ["Alice to Database: INSERT INTO orders (id, no) VALUES (3, 13) [Alice: Waits for a lock]"]);
}

#[test]
fn a_first_election_shows_the_votes_beside_the_empty_logs() {
    assert!(opening_description("1/raft-split-vote").contains("voted for: Server 2"));
}

#[test]
fn an_evicted_provider_is_not_shown_as_registered() {
    assert!(opening_description("1/service-registry-false-eviction").contains("Provider P1, Evicted"));
}

#[test]
fn a_ring_with_a_full_node_says_that_keys_skip_it() {
    assert!(opening_description("1/load-balancer-bounded-load").contains("Full servers are skipped"));
}

#[test]
fn an_owner_that_is_releasing_the_lock_does_not_await_a_notification() {
    let run = run("1/zookeeper-lock-calm");
    let is_releasing =
        |scene: &Scene| scene.nodes.iter().flat_map(|node| &node.role_status).any(|it| it.word.en == "Releasing");
    let scene = run.scenes().find(is_releasing).unwrap();
    assert!(description(&run, &scene).contains("owner"));
}

#[test]
fn a_caption_gives_the_change_because_the_card_has_the_total_of_all_rows() {
    for (link, change) in [("1/tcc-suspension", "(stock -1)"), ("1/saga-step-called-twice", "(revenue +¥30)")] {
        let caption = opening_scene(&run(link)).narration;
        assert!(caption.en.contains(change), "{caption}");
    }
}

//! The abstraction reaches every state that the simulator does, and its reductions change nothing that an invariant sees.

use super::*;
use crate::programs::broken::{Broken, TUNING};
use crate::programs::soundness::{generated, generated_ordered};
use crate::programs::transactional;
use faultline_abstraction::{Budget, Design, Meter, Proof, Prover, Reduction};
use faultline_check::PropertyKind;
use faultline_lang::{Call, ID_MARK, ID_RANKS, Identity, Snapshot, System};
use faultline_program::ProgramNode;
use faultline_scenario::Scenario;
use faultline_scenario::assumed;
use faultline_scenario::assumed::{Assumed, in_force};
use faultline_scenario::assumptions::free_actions;
use faultline_sim::driver::{Driver, Limits};
use faultline_sim::time::{Instant, Span};
use std::collections::BTreeSet;

/// The fields that invariants read, without the values of timestamps and unique IDs.
#[derive(Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct View(Vec<Vec<u8>>);

impl Identity for View {
    fn bytes(&mut self, bytes: &[u8]) {
        self.0.push(bytes.to_vec());
    }
    fn number(&mut self, _: u64) {}
    fn time(&mut self, _: i64) {}
    fn call(&mut self, _: Call) {}
}

impl View {
    fn of(system: &System, nodes: &[Snapshot]) -> View {
        let invariants = system.module.properties.iter().filter(|it| it.kind == faultline_lang::PropertyKind::Always);
        let fields: Vec<_> = invariants.flat_map(|it| system.module.fields_read_by(it)).collect();

        let mut view = View::default();
        for (node, snapshot) in (0..).zip(nodes) {
            system.packed_fields(node, *snapshot, &fields).expect("small fields").identify(&mut view);
        }
        view.number_ids();
        view
    }

    /// Replaces each ID by its position among them. A packed string starts with its length.
    fn number_ids(&mut self) {
        let is_mark = |letter| ID_RANKS.contains(&letter) || ID_MARK.contains(letter);
        let mut ids: Vec<Vec<u8>> = Vec::new();
        for bytes in &mut self.0 {
            let mut start = 1;
            while start < bytes.len() {
                let text = bytes.get(start..start + usize::from(bytes[start - 1])).unwrap_or_default().to_vec();
                if str::from_utf8(&text).is_ok_and(|text| text.starts_with(is_mark)) {
                    let number = ids.iter().position(|id| *id == text).unwrap_or(ids.len());
                    bytes.splice(start - 1..start + text.len(), [u8::MAX, number as u8]);
                    ids.extend((number == ids.len()).then_some(text));
                }
                start += 1;
            }
        }
    }
}

fn prover(scenario: &Scenario, properties: u32, work: u64, without: &[Reduction]) -> Prover {
    let topology = scenario.protocol.topology(&scenario.values);
    let actions = free_actions(scenario, &topology).unwrap_or(0);
    let design = Design::of(&topology, &in_force(scenario, &topology), actions, Instant::START + scenario.until);
    Prover::new(without.iter().copied().fold(design.expect("a program"), Design::without), properties, Budget::of(work))
}

/// The first pass with duplicates that finishes, or else the narrow one, and the views so far. It checks nothing, so it also covers a broken design.
fn explored(scenario: &Scenario, work: u64, without: &[Reduction]) -> (Option<Proof>, BTreeSet<View>) {
    let mut prover = prover(scenario, 0, work, without);
    while !prover.is_done() && prover.proof().is_none_or(|proof| proof.is_narrow) {
        prover.advance();
    }
    (prover.proof().cloned(), views_of(scenario, &prover))
}

fn views_of(scenario: &Scenario, prover: &Prover) -> BTreeSet<View> {
    let topology = scenario.protocol.topology(&scenario.values);
    let system = ProgramNode::of(&*topology.nodes[0].node).expect("a program").system();
    let mut views = BTreeSet::new();
    prover.visit_views(&mut |nodes| views.extend([View::of(system, nodes)]));
    views
}

/// Follows sampled runs with up to six faults, for as long as they are within the proof's bounds.
fn assert_reaches_the_samples(
    name: &str,
    scenario: &Scenario,
    proof: Option<&Proof>,
    views: &BTreeSet<View>,
    runs: u32,
) {
    let scenario = Scenario { assumed: assumed::with(scenario, Assumed::Faults(6)), ..scenario.clone() };
    let request =
        Request { properties: vec![program::NO_ERRORS.to_owned()], ..Request::of(&Link::of(scenario.clone())) };
    let mut sampler = Search::new(&request, KNOWN).expect("a search");
    let topology = scenario.protocol.topology(&scenario.values);
    let bounds = proof.filter(|proof| proof.is_bounded()).map(|proof| &proof.bounds);

    for _ in 0..runs {
        let faults = sampler.next_sample();
        let limits = Limits { events_max: 400, ..Limits::default() };
        let mut driver = Driver::new(&topology, scenario.seed, faults, Instant::START + Span::seconds(7_200), limits)
            .without_digest();
        let mut meter = Meter::of(faults);
        let mut events = 0;

        while driver.advance(&mut meter).is_none() && bounds.is_none_or(|bounds| bounds.contain(&meter)) {
            let nodes: Vec<_> = driver.nodes().iter().filter_map(|node| ProgramNode::of(&**node)).collect();
            if std::mem::replace(&mut events, driver.events()) != events {
                let view = View::of(nodes[0].system(), &nodes.iter().map(|node| node.snapshot()).collect::<Vec<_>>());
                let shown = || nodes.iter().map(|node| node.shown().to_vec()).collect::<Vec<_>>();
                assert!(views.contains(&view), "{name} misses {:?} at {:?} with {faults:#?}", shown(), driver.now());
            }
        }
    }
}

/// Returns whether the abstraction is small enough to tell.
fn assert_is_sound(name: &str, link: &Link, work: u64, runs: u32) -> bool {
    let (Some(proof), views) = explored(&link.scenario, work, &[]) else { return false };
    assert_reaches_the_samples(name, &link.scenario, Some(&proof), &views, runs);
    true
}

/// Returns the reductions that save states.
fn assert_reductions_are_exact(name: &str, link: &Link, work: u64) -> Vec<Reduction> {
    let is_comparable = |proof: &Proof| !proof.bounds.limits_workload && !proof.is_narrow;
    let (reduced, expected) = explored(&link.scenario, work, &[]);
    let Some(reduced) = reduced.filter(is_comparable) else { return Vec::new() };
    let saves = |reduction: &Reduction| {
        let (proof, views) = explored(&link.scenario, 4 * work, &[*reduction]);
        // Some designs have no end of states without it.
        let Some(proof) = proof.filter(is_comparable) else {
            assert!(views.is_subset(&expected), "{name} has more views without {reduction:?}");
            return true;
        };
        // Reused IDs stay within their bound for longer.
        let may_add = Reduction::COARSE.contains(reduction) || *reduction == Reduction::Ids;
        let agrees = views == expected || (may_add && views.is_subset(&expected));
        assert!(agrees, "{name} without {reduction:?}: {} views, not {}", views.len(), expected.len());
        proof.states > reduced.states
    };
    Reduction::ALL.iter().copied().filter(saves).collect()
}

/// With every switch on, and with its liveness properties as invariants, so that the abstraction sees their fields.
fn fixed(source: &str) -> Link {
    link_of(&source.replace("param(False)", "param(True)").replace("@eventually", "@always"), "")
}

#[test]
fn it_reaches_the_sampled_states_of_small_examples() {
    // Each buyer that can crash can leave a late `COMMIT`, and two have too many states.
    for (file, query) in
        [("cache.py", ""), ("commit.py", ""), ("oversell.py", "assume.reliable=buyer2"), ("quorum.py", "")]
    {
        assert!(assert_is_sound(file, &link_of(source_of(file), query), 1_000_000, 100), "{file}");
    }
}

/// The programs in `abstraction/`. Each exercises one part of the semantics.
fn cases() -> Vec<String> {
    let folder =
        std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/programs/abstraction")).expect("a folder");
    folder.map(|file| std::fs::read_to_string(file.expect("a file").path()).expect("text")).collect()
}

#[test]
fn it_reaches_the_sampled_states_of_each_part_of_the_semantics() {
    for source in cases() {
        assert!(assert_covers_the_full_search(&source, 300_000, 300), "{source}");
    }
}

#[test]
fn a_narrow_proof_reaches_the_sampled_states_within_its_bounds() {
    let mut narrow = 0;
    for source in cases().into_iter().chain([source_of("pay.py").to_owned()]) {
        let scenario = fixed(&source).scenario;
        let mut prover = prover(&scenario, 0, 300_000, &[]);
        while !prover.is_done() && prover.proof().is_none() {
            prover.advance();
        }

        if let Some(proof) = prover.proof().filter(|proof| proof.is_narrow) {
            assert_reaches_the_samples(&source, &scenario, Some(proof), &views_of(&scenario, &prover), 200);
            narrow += 1;
        }
    }
    assert!(narrow >= 2);
}

/// Whether the abstraction alone proves the first property.
pub(super) fn proves(source: &str, work: u64) -> bool {
    proved(&link_of(source, ""), 1, work) != 0
}

/// Which of these properties it proves, as bits.
pub(super) fn proved(link: &Link, properties: u32, work: u64) -> u32 {
    let mut prover = prover(&link.scenario, properties, work, &[]);
    while !prover.is_done() {
        prover.advance();
    }
    prover.proof().filter(|proof| !proof.is_narrow).map_or(0, |proof| proof.properties)
}

#[test]
fn it_proves_nothing_that_a_rare_run_violates() {
    let undone_start = "fsync=10ms&do=client@0ms:stall-disk&do=replica@1ms:failover&power=client@30ms&restart=client@40ms\
                        &do=client@41ms:resume-disk&partition=primary/replica@0ms+1s";
    for (file, witness) in [
        ("unsent-command.py", "pause=writer@before:set:redis+50ms&crash=redis@10ms&restart=redis@20ms"),
        ("costly-restart.py", "crash=server@20ms"),
        ("undone-start.py", undone_start),
        ("zero-ttl.py", "jump=replica@0ms-1s"),
    ] {
        assert_eq!(violated(&run_of(&design(file), witness)), ["holds"], "{file}");
        assert!(!proves(&design(file), 1_000_000), "{file}");
    }
}

#[test]
fn it_reaches_the_sampled_states_of_every_example() {
    for example in EXAMPLES {
        // With resent tokens, `lock.py` has no proof, and so no bounds within which its states are complete.
        let source = example.source.replace("\"always\"), Store()", "\"always\", resends=False), Store()");
        let scenario = fixed(&source).scenario;
        let (proof, views) = explored(&scenario, 1_500_000, &[]);
        assert_reaches_the_samples(example.file, &scenario, proof.as_ref(), &views, 500);
    }
}

#[test]
fn it_reaches_the_sampled_states_of_generated_programs_and_of_the_corpus() {
    let sources = (0..40).map(generated).chain(Broken::all(TUNING).into_iter().map(|broken| broken.source));
    let checked = sources.filter(|source| assert_is_sound(source, &fixed(source), 100_000, 200));
    assert!(checked.count() >= 40);
}

#[test]
fn it_reaches_the_sampled_states_of_generated_programs_with_an_ordered_connection() {
    let checked = (0..8).map(generated_ordered).filter(|source| assert_is_sound(source, &fixed(source), 100_000, 200));
    assert!(checked.count() >= 6);
}

#[test]
fn each_reduction_saves_states_and_changes_no_view() {
    let examples = EXAMPLES.iter().map(|example| example.source.to_owned());
    let sources = examples
        .chain(cases())
        .chain((0..12).map(generated))
        .chain((0..6).map(transactional::program))
        .chain(Broken::all(TUNING).into_iter().map(|it| it.source));
    let saving: Vec<_> = sources.flat_map(|it| assert_reductions_are_exact(&it, &fixed(&it), 30_000)).collect();
    for reduction in Reduction::ALL.iter() {
        assert!(saving.contains(reduction), "{reduction:?}");
    }
}

#[test]
fn it_proves_no_program_of_the_broken_corpus() {
    for Broken { file, source, .. } in Broken::all(TUNING) {
        let is_invariant = link_of(&source, "").scenario.protocol.properties()[0].kind == PropertyKind::Always;
        assert!(!(is_invariant && proves(&source, 3_000_000)), "{file}");
    }
}

/// The reduced search has all views of sampled runs, and of the full search as far as that gets. Returns whether it has ended.
pub(super) fn assert_covers_the_full_search(source: &str, work: u64, runs: u32) -> bool {
    let scenario = link_of(source, "").scenario;
    let (Some(proof), views) = explored(&scenario, work, &[]) else { return false };
    assert_reaches_the_samples(source, &scenario, Some(&proof), &views, runs);

    if !proof.is_narrow && !proof.bounds.limits_workload {
        let reductions =
            [Reduction::COARSE, &[Reduction::Slots, Reduction::Ids, Reduction::Failures, Reduction::LoopValues]]
                .concat();
        let (_, full) = explored(&scenario, work, &reductions);
        assert!(full.is_subset(&views), "the reductions hide {} views of {source}", full.difference(&views).count());
    }
    true
}

#[test]
fn the_reductions_hide_nothing_in_random_transactions() {
    let ended = (0..24).filter(|seed| assert_covers_the_full_search(&transactional::program(*seed), 100_000, 100));
    assert!(ended.count() >= 12);
}

#[test]
fn the_reductions_hide_nothing_when_keys_move() {
    let ended = (0..64).filter(|seed| assert_covers_the_full_search(&transactional::moving_keys(*seed), 100_000, 20));
    assert!(ended.count() >= 52);
}

mod release {
    use super::*;

    #[test]
    #[ignore = "release"]
    fn the_reductions_hide_nothing_when_many_keys_move() {
        let ended =
            (64..2_000).filter(|seed| assert_covers_the_full_search(&transactional::moving_keys(*seed), 200_000, 50));
        assert!(ended.count() >= 1_700);
    }

    #[test]
    #[ignore = "release"]
    fn the_reductions_hide_nothing_in_many_random_transactions() {
        let ended =
            (24..400).filter(|seed| assert_covers_the_full_search(&transactional::program(*seed), 500_000, 300));
        assert!(ended.count() >= 250);
    }
}

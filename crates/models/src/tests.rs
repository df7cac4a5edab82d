use super::transaction_commit::TransactionCommit;
use super::two_phase::TwoPhase;
use super::*;
use faultline_check::search::{End, Outcome};
use std::collections::BTreeSet;

fn search(name: &str, values: &[u32]) -> Report<()> {
    let model = ReferenceModel::of(name).unwrap();
    (model.search)(values, Options::default(), &mut |_| None).unwrap()
}

/// Asserts that the search completes with these counts (distinct, generated, depth) and these violations.
#[track_caller]
fn assert_counts(name: &str, values: &[u32], expected: (u64, u64, u32), violated: &[&str]) {
    let report = search(name, values);
    assert_eq!(report.end, End::Complete);
    assert_eq!((report.distinct, report.generated, report.depth), expected);
    let found: Vec<_> = report.findings.iter().filter(|one| one.outcome.is_broken()).map(|one| one.id).collect();
    assert_eq!(found, violated);
}

#[test]
fn transaction_commit_counts_as_published() {
    // tlaplus/Examples, transaction_commit: manifest.json for TCommit.cfg and TwoPhase.cfg.
    assert_counts("TCommit", &[3], (34, 94, 7), &[]);
    assert_counts("TwoPhase", &[3], (288, 1_146, 11), &[]);
    // Stateright, examples/2pc.rs.
    assert_counts("two-phase", &[5], (8_832, 58_146, 17), &[]);
    // TwoPhase.tla: "a configuration with 50816 reachable states".
    assert_eq!(search("two-phase", &[6]).distinct, 50_816);
}

#[test]
fn atomic_commitment_counts_as_published() {
    // tlaplus/Examples, acp: manifest.json for ACP_SB_TLC.cfg and ACP_NB_TLC.cfg.
    assert_counts("ACP_SB", &[3], (54_944, 218_352, 21), &["ac5"]);
    assert_counts("ACP_NB", &[2], (4_284, 23_988, 19), &[]);
}

#[test]
fn deciding_before_forwarding_violates_agreement() {
    let report = search("acp-nb-wrong", &[2]);
    let agreement = &report.findings[0];
    let Outcome::Violated { path, .. } = &agreement.outcome else { panic!("{:?}", agreement.outcome) };
    let names: Vec<&str> = path.steps.iter().map(|(name, ())| name.as_str()).collect();
    assert_eq!(names.iter().filter(|name| **name == "coordDie").count(), 1);
    assert_eq!(names.iter().filter(|name| name.starts_with("parDie")).count(), 1);
    assert!(names.last().unwrap().starts_with("abortOnTimeout"), "{names:?}");
}

#[test]
fn paxos_counts_as_published() {
    // tlaplus/Examples, PaxosHowToWinATuringAward: manifest.json for MCPaxosTiny.cfg.
    assert_counts("paxos-tiny", &[3, 2, 2], (3_921, 23_563, 17), &[]);
}

#[test]
fn voting_counts_as_published() {
    // tlaplus/Examples, Paxos: manifest.json for MCVoting.cfg.
    let by_symmetry = ReferenceModel::of("MCVoting").unwrap().by_symmetry.unwrap();
    let report = by_symmetry(&[3, 2, 2], Options::default(), &mut |_| None).unwrap();
    assert_eq!((report.distinct, report.generated, report.depth), (77, 451, 11));
    assert!(report.findings.iter().all(|finding| !finding.outcome.is_broken()), "{:?}", report.findings);
}

#[test]
fn simplified_paxos_counts_as_published() {
    // tlaplus/Examples, SimplifiedFastPaxos: manifest.json for Paxos.cfg.
    let by_symmetry = ReferenceModel::of("simplified-paxos").unwrap().by_symmetry.unwrap();
    let report = by_symmetry(&[4, 3, 3], Options::default(), &mut |_| None).unwrap();
    assert_eq!((report.distinct, report.generated, report.depth), (1_207, 13_290, 22));
    assert!(report.findings.iter().all(|finding| !finding.outcome.is_broken()), "{:?}", report.findings);
}

#[test]
fn the_replicated_log_counts_as_published() {
    // tlaplus/Examples, FiniteMonotonic: manifest.json for MCReplicatedLog.cfg.
    assert_counts("MCReplicatedLog", &[3, 2, 4], (1_363, 17_425, 13), &[]);
}

#[test]
fn sailfish_counts_as_published() {
    // tlaplus/Examples, dag-consensus: manifest.json for TLCSailfish1.cfg.
    assert_counts("TLCSailfish1", &[5], (109_604, 314_144, 16), &[]);
}

#[test]
fn registers_count_as_in_stateright() {
    // Stateright 0.31, the tests of examples/single-copy-register.rs, linearizable-register.rs and paxos.rs.
    assert_eq!(search("stateright-single-copy", &[1, 2]).distinct, 93);
    assert_eq!(search("stateright-abd", &[2, 2]).distinct, 544);
    let paxos = search("stateright-paxos", &[3, 2]);
    assert_eq!(paxos.distinct, 16_668);
    for report in [search("stateright-single-copy", &[1, 2]), search("stateright-abd", &[2, 2]), paxos] {
        assert_eq!(report.end, End::Complete);
        assert_eq!(report.findings[0].outcome, Outcome::Holds);
        assert!(matches!(report.findings[1].outcome, Outcome::Seen(_)));
    }
}

/// The counterexamples of Stateright's tests, which are shortest.
#[test]
fn unreplicated_registers_are_not_linearizable() {
    let report = search("stateright-single-copy", &[2, 2]);
    let Outcome::Violated { path, .. } = &report.findings[0].outcome else { panic!() };
    let names: Vec<&str> = path.steps.iter().map(|(name, ())| name.as_str()).collect();
    assert_eq!(names.len(), 4);
    assert!(names[0].contains("Put(") && names[1].contains("PutOk(") && names[2].contains("Get("), "{names:?}");
    assert!(names[3].contains("GetOk(") && names[3].contains("'\\0'"), "{names:?}");
}

/// Interned IDs of node states and messages depend on thread scheduling, but reported results do not.
#[test]
fn results_do_not_depend_on_thread_count() {
    for (name, values) in [("stateright-paxos", &[3, 2][..]), ("stateright-single-copy", &[2, 3]), ("ACP_NB", &[2])] {
        let model = ReferenceModel::of(name).unwrap();
        let sequential = search(name, values);
        let parallel = Options { threads: 3, ..Options::default() };
        let parallel = (model.search)(values, parallel, &mut |_| None).unwrap();
        assert_eq!(
            (parallel.end, parallel.distinct, parallel.generated),
            (sequential.end, sequential.distinct, sequential.generated)
        );
        assert_eq!(parallel.findings, sequential.findings);
    }
}

#[test]
fn exact_state_comparison_gives_the_same_results() {
    for (name, values) in
        [("ACP_NB", &[2][..]), ("paxos", &[3, 2, 2]), ("two-phase", &[4]), ("stateright-abd", &[2, 2])]
    {
        let model = ReferenceModel::of(name).unwrap();
        let exact = Options { exact: true, ..Options::default() };
        let exact = (model.search)(values, exact, &mut |_| None).unwrap();
        let hashed = search(name, values);
        assert_eq!((exact.distinct, exact.generated), (hashed.distinct, hashed.generated));
        assert_eq!(exact.findings, hashed.findings);
    }
}

#[test]
fn oversized_constants_are_rejected() {
    let paxos = ReferenceModel::of("Paxos").unwrap();
    let error = (paxos.search)(&[5, 4, 8], Options::default(), &mut |_| None).unwrap_err();
    assert!(error.contains("at most 128 fit"), "{error}");
}

#[test]
fn models_are_found_by_their_names_and_have_sensible_constants() {
    for model in CATALOGUE {
        assert_eq!(ReferenceModel::of(model.id).unwrap().id, model.id);
        for name in model.names {
            assert_eq!(ReferenceModel::of(name).unwrap().id, model.id, "{name}");
        }
        for constant in model.constants {
            assert!((constant.minimum..=constant.maximum).contains(&constant.default), "{}", constant.key);
        }
    }
    assert!(ReferenceModel::of("three-phase").is_none());
}

#[test]
fn a_watcher_can_end_a_search() {
    let model = ReferenceModel::of("two-phase").unwrap();
    let report = (model.search)(&[6], Options::default(), &mut |_| Some(End::Time)).unwrap();
    assert_eq!(report.end, End::Time);
    assert!(report.findings.iter().any(|finding| finding.outcome == Outcome::Undecided));
}

/// The number of states up to permutation of resource managers, by canonicalising every reachable state.
fn orbits<M: Symmetric<State = u64>>(model: &M) -> u64 {
    let mut seen = BTreeSet::new();
    let mut representatives = BTreeSet::new();
    let mut stack = model.initial_states();
    let mut actions = Vec::new();
    while let Some(state) = stack.pop() {
        if seen.insert(state) {
            representatives.insert(model.representative(&state));
            actions.clear();
            model.actions(&state, &mut actions);
            stack.extend(actions.iter().filter_map(|action| model.next_state(&state, action)));
        }
    }
    representatives.len() as u64
}

#[test]
fn symmetry_changes_no_verdict() {
    for rms in 1..=5 {
        let expected = [orbits(&TransactionCommit { rms }), orbits(&TwoPhase { rms })];
        for (name, expected) in ["t-commit", "two-phase"].into_iter().zip(expected) {
            let model = ReferenceModel::of(name).unwrap();
            let options = Options { exact: true, ..Options::default() };
            let reduced = model.by_symmetry.unwrap()(&[rms], options, &mut |_| None).unwrap();
            let unreduced = search(name, &[rms]);
            assert_eq!((reduced.end, reduced.distinct), (End::Complete, expected), "{name} {rms}");
            let verdicts = |report: &Report<()>| -> Vec<_> {
                report
                    .findings
                    .iter()
                    .map(|one| (one.id, one.outcome.word(), one.outcome.path().map(|path| path.steps.len())))
                    .collect()
            };
            assert_eq!(verdicts(&reduced), verdicts(&unreduced), "{name} {rms}");
            assert!(rms == 1 || reduced.distinct < unreduced.distinct);
        }
    }
}

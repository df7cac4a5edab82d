//! The largest published state count. `crates/models` tests the others.

use faultline_check::search::{End, Options, Outcome};
use faultline_models::ReferenceModel;

#[test]
fn multi_paxos_counts_as_published_and_commits_two_commands() {
    let model = ReferenceModel::of("multipaxos-smr").unwrap();
    let by_symmetry = model.by_symmetry.unwrap();
    let report = by_symmetry(&[3, 1, 1, 2], Options::default(), &mut |_| None).unwrap();
    // tlaplus/Examples, MultiPaxos-SMR: manifest.json for MultiPaxos_MC_small.cfg.
    assert_eq!(report.end, End::Complete);
    assert_eq!((report.distinct, report.generated, report.depth), (343_796, 736_012, 28));
    let [linearizability, same_commands] = &report.findings[..] else { panic!("{:?}", report.findings) };
    assert!(!linearizability.outcome.is_broken(), "the published invariant holds");
    let Outcome::Violated { path, .. } = &same_commands.outcome else { panic!("{:?}", same_commands.outcome) };
    assert_eq!(path.steps.last().map(|(name, ())| name.as_str()), Some("HandleCommitNotice(s1)"));
}

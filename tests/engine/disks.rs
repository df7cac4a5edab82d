//! A stalled disk completes no fsync while its node keeps running.

use faultline_catalogue::CATALOGUE;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::run::Run;
use faultline_sim::trace::StepKind;

fn run(link: &str) -> Run {
    Run::of(Link::read(link, Catalogue(CATALOGUE)).unwrap_or_else(|bad| panic!("{}", bad.sentence())).scenario)
}

/// When the node's fsyncs completed, in milliseconds.
fn fsyncs(run: &Run, node: &str) -> Vec<u64> {
    let here = run.trace.steps.iter().filter(|step| run.topology.name(step.node) == node);
    here.filter(|step| matches!(step.kind, StepKind::Durable(_))).map(|step| step.at.as_micros() / 1_000).collect()
}

#[test]
fn an_fsync_waits_until_the_stall_ends() {
    // Before the fsync begins, while it is pending, and while its completion waits for a paused process.
    for stall in [
        "do=p1@0ms:stall-disk",
        "do=p1@before:durable:prepared.1:stall-disk",
        "pause=p1@before:durable:prepared.1+20ms&do=p1@15ms:stall-disk",
    ] {
        assert!(fsyncs(&run(&format!("1/2pc?{stall}&until=1s")), "p1").is_empty(), "{stall}");
        let resumed = run(&format!("1/2pc?{stall}&do=p1@500ms:resume-disk&until=1s"));
        assert_eq!(fsyncs(&resumed, "p1").first(), Some(&500), "{stall}");
        assert!(resumed.verdicts.iter().all(|result| result.verdict.word() == "holds"), "{stall}");
    }
}

#[test]
fn a_raft_leader_with_a_stalled_disk_keeps_sending_heartbeats() {
    let run = run("1/raft?do=s1@250ms:stall-disk&until=2s");
    assert!(fsyncs(&run, "s1").iter().all(|at| *at < 250));
    let heartbeat = run.trace.messages.iter().rfind(|sent| sent.name.kind == "heartbeat").expect("a heartbeat");
    assert_eq!(run.topology.name(heartbeat.name.from), "s1");
    assert!(run.trace.steps[heartbeat.sent as usize].at.as_micros() > 1_900_000);
}

#[test]
fn only_a_disk_can_stall_and_only_a_stall_can_end() {
    assert!(Link::read("1/raft?do=c1@0ms:stall-disk", Catalogue(CATALOGUE)).is_err());
    assert!(!run("1/2pc?do=p1@1ms:resume-disk").trace.applied(0));
}

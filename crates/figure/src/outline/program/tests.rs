//! The rules for a user's program, on counterexamples of the corpus.

use super::diagnosis::replay;
use super::execution::state_before;
use crate::ShownRun;
use crate::fixture::scenario;
use faultline_explanation::TracedProgram;
use faultline_program::ProgramNode;
use faultline_scenario::program::code_of;

fn source(program: &str) -> String {
    let path = format!("{}/../../tests/programs/corpus/tuning/{program}.py", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(path).unwrap()
}

/// Most rules must do without an author's fix.
fn told(program: &str, query: &str) -> String {
    steps(&source(program).replace("FIX", "SWITCH"), query)
}

/// The rows and notes, one to a line. The red row has a star.
fn steps(source: &str, query: &str) -> String {
    let code = code_of(source).unwrap();
    let run = ShownRun::of(scenario(&format!("1/own?{query}&code={code}")));

    let mut lines = Vec::new();
    for row in &run.outline().rows {
        let star = if row.is_culprit { "*" } else { "" };
        lines.push(format!("{star}{} {}", row.number.unwrap_or(0), row.sentence));
        lines.extend(row.note.iter().map(ToString::to_string));
    }
    lines.join("\n")
}

#[test]
fn a_late_write_that_overwrites_a_newer_one_is_the_red_row() {
    let steps = told("shard-backfill-with-dual-writes", "delay=backfill:put:new+2.1s");
    assert!(steps.contains("*5 Backfill"), "{steps}");
    assert!(steps.contains("after the newer one of step 4 and overwrites its result."), "{steps}");
}

#[test]
fn an_upsert_does_not_repeat_its_values() {
    let steps = told("shard-backfill-with-dual-writes", "delay=backfill:put:new+2.1s");
    assert!(steps.contains("upsert users[ann] = {email: ann@old.example}"), "{steps}");
    assert!(!steps.contains("ON CONFLICT"), "{steps}");
}

#[test]
fn an_upsert_that_adds_is_written_out() {
    let steps = told(
        "scheduler-interest-catch-up",
        "until=94h\
         &crash=cron@before:write:durable-fields\
         &restart=cron@336400s\
         &crash=cron@after:upsert:db*3\
         &restart=cron@5606min",
    );
    assert!(steps.contains("SET cents = interest.cents + 5"), "{steps}");
    assert!(!steps.contains("upsert"), "{steps}");
}

#[test]
fn a_late_request_says_what_it_removes_and_who_gave_up() {
    let steps = told(
        "registry-redeploy-same-address",
        "delay=service:register:registry+1s\
         &do=service@after:registry:register-reply*2:redeploy\
         &delay=service:deregister:registry+3.1s",
    );
    assert!(steps.contains("endpoints[10.0.0.7] removed"), "{steps}");
    assert!(steps.contains("Service has stopped waiting, but that does not cancel the request"), "{steps}");
}

#[test]
fn a_late_append_overwrites_nothing() {
    let steps = told("lease-journal-then-command", "delay=controller1:program:switch*2+15s");
    assert!(steps.contains("which step 4 has since made stale"), "{steps}");
    assert!(!steps.contains("overwrites"), "{steps}");
    assert!(!steps.contains("same request"), "{steps}");
}

#[test]
fn a_late_request_is_not_red_if_another_completes_the_violation() {
    let steps = told("transaction-joint-overdraft", "delay=atm1:commit:db+1s");
    assert!(steps.contains("*7 ATM 2"), "{steps}");
    assert!(steps.contains("ATM 1 has not committed yet"), "{steps}");
}

#[test]
fn a_duplicate_is_red_and_idle_acknowledgements_have_no_row() {
    let steps = told("scheduler-failure-report", "delay=worker:download:source+1s&twice=worker:report:scheduler+5.1s");
    assert!(steps.contains("*9 Worker"), "{steps}");
    assert!(steps.contains("which overwrites the result of step 8."), "{steps}");
    assert!(!steps.contains("Scheduler to Worker"), "{steps}");
}

#[test]
fn the_end_of_a_pause_has_no_row_if_it_comes_too_late() {
    let steps = told("2pc-cooperative-termination", "pause=coordinator@before:finish:branch2+10s");
    assert!(steps.contains("finish(commit) → OK"), "{steps}");
    assert!(!steps.contains("Resumed"), "{steps}");
    assert!(!steps.contains("in flight"), "{steps}");
}

#[test]
fn a_wait_for_a_condition_times_out() {
    let steps = told("2pc-cooperative-termination", "pause=coordinator@before:finish:branch2+10s");
    assert!(steps.contains("Branch 2: Gives up waiting after 10 s"), "{steps}");
    assert!(!steps.contains("self."), "{steps}");
}

#[test]
fn a_resumed_node_has_a_note_on_what_it_missed() {
    let steps = told(
        "config-canary-bake-time",
        "until=2h\
         &do=deployer@63min:release\
         &do=deployer@before:timer:sleep:release\
         &pause=deployer@before:timer:sleep.1+40s",
    );
    assert!(steps.contains("6 Canary: Is no longer healthy"), "{steps}");
    assert!(steps.contains("read in step 4, which has been stale since step 6"), "{steps}");
    assert!(!steps.contains("halted"), "{steps}");
}

#[test]
fn a_deadline_that_has_passed_has_a_note() {
    let steps = told("tcc-reservation-expiry", "until=16min&pause=agent@before:reserve:venue2+15min");
    assert!(steps.contains("deadline = 15 min"), "{steps}");
    assert!(steps.contains("because its deadline had just passed"), "{steps}");
    assert!(!steps.contains("stale"), "{steps}");
    assert!(!steps.contains("Venue 2 sets"), "{steps}");
}

#[test]
fn a_time_check_in_a_comprehension_is_quoted() {
    let steps = told("idempotency-key-retention", "until=26h&delay=client:transfer:api+25h");
    assert!(
        steps.contains("discards key-1, because 25 h had passed on its clock, over the retention (24 h)"),
        "{steps}"
    );
    assert!(!steps.contains("90000"), "{steps}");
}

#[test]
fn a_durable_write_survives_a_crash() {
    let steps = told(
        "shard-moved-back",
        "do=east@10ms:drain\
         &do=west@after:install-reply:east:drain\
         &crash=east@before:durable:durable-fields*3\
         &restart=east@2s\
         &do=east@3s:drain",
    );
    assert!(steps.contains("install(epoch=2) (retry)"), "{steps}");
    assert!(!steps.contains("only in memory"), "{steps}");
}

#[test]
fn a_run_without_the_action_is_no_comparison() {
    let steps = told(
        "config-rollback-targets",
        "do=rollout@after:timer:timeout*2:roll-back&oneway=host1,host2,host3/rollout@2s+6ms",
    );
    assert!(steps.contains("Host 2 has already processed apply()"), "{steps}");
    assert!(!steps.contains("never sends"), "{steps}");
}

#[test]
fn a_pause_is_not_blamed_on_the_disk() {
    let steps = told("payment-dated-key", "until=3h&pause=payroll@after:write:durable-fields+100min");
    assert!(steps.contains("pay() times out"), "{steps}");
    assert!(steps.contains("a different “key” than in step 4, and Bank applies both"), "{steps}");
    assert!(!steps.contains("disk"), "{steps}");
}

#[test]
fn faults_that_are_all_needed_get_no_note() {
    let steps = told(
        "2pc-unlogged-abort",
        "drop=stock1:prepare-reply:coordinator&crash=coordinator@after:finish:stock1&restart=coordinator@2s",
    );
    assert!(!steps.contains("The property holds"), "{steps}");
    assert!(!steps.contains("done"), "{steps}");
}

#[test]
fn a_delayed_broadcast_is_one_row() {
    let steps = told(
        "quorum-commit-on-five-nodes",
        "twice=follower1:ack:leader+10us\
         &delay=leader:replicate:follower2+3ms\
         &delay=leader:replicate:follower3+3ms\
         &delay=leader:replicate:follower4+3ms",
    );
    assert!(steps.contains("Followers 2–4: replicate([command 1]) (delayed on its way to Followers 2–4)"), "{steps}");
    assert!(!steps.contains("arrives"), "{steps}");
}

#[test]
fn each_restart_names_its_node_and_its_loss() {
    let steps = told(
        "lock-redlock-three-servers",
        "crash=b@after:set-reply:worker1&restart=b@7s&crash=a@after:worker2:delete_if&restart=a@8s",
    );
    assert!(steps.contains("A: Restarted\nRedis A has no persistence, so the crash loses “lock”"), "{steps}");
    assert!(steps.contains("B: Restarted\nRedis B has no persistence"), "{steps}");
}

#[test]
fn a_slow_clock_prolongs_a_wait() {
    let steps = told("cache-takedown-wait", "rate=edge@0ms-500000&rate=origin@0ms+500000");
    assert!(steps.contains("12 s on Edge's clock really takes 24 s, and is not over yet"), "{steps}");
}

#[test]
fn a_restarted_node_starts_over() {
    let steps = told(
        "2pc-unlogged-abort",
        "drop=stock1:prepare-reply:coordinator&crash=coordinator@after:finish:stock1&restart=coordinator@2s",
    );
    assert!(steps.contains("Coordinator starts over from step 1."), "{steps}");
    assert!(steps.contains("ignores it, because its outcome was “abort”"), "{steps}");
}

#[test]
fn the_bug_is_what_the_fix_changes() {
    for (program, query, bug) in [
        (
            "raft-become-follower",
            "crash=server1@100ms&restart=server1@6s",
            "Server 3 clears “voted_for”, although term 1 was the same",
        ),
        (
            "inbox-last-event",
            "delay=queue:consume:meter+5.1s",
            "Meter applies it, although number 1 was below its last number (2)",
        ),
        (
            "registry-ephemeral-entry",
            "drop=registry:join-reply:broker",
            "Registry does not update the stored entry for /brokers/1 from 1 to 2",
        ),
        (
            "dead-letter-redrive",
            "pause=mailer@before:queue:consume+10s",
            "Redriver uses “redriver-1” as the id instead of “shop-1”",
        ),
    ] {
        let steps = steps(&source(program), query);
        assert!(steps.contains(&format!("The bug: {bug}")), "{steps}");
        assert!(!told(program, query).contains("The bug"), "{program}");
    }
}

#[test]
fn what_only_follows_from_a_lost_field_is_not_the_bug() {
    let query = "delay=worker1:write:storage+16s&crash=storage@17.1s&restart=storage@20s";
    let steps = steps(&source("fencing-storage-gateway"), query);
    assert!(steps.contains("kept its highest token only in memory, so the crash resets it from 2 to 0"), "{steps}");
    assert!(steps.contains("accepts it, because token 1 was above its highest token (0)"), "{steps}");
    assert!(!steps.contains("The bug"), "{steps}");
}

#[test]
fn a_fallback_names_its_constant() {
    let steps = told("config-fetch-at-startup", "crash=app@4.1s&restart=app@4.2s&crash=config@3s");
    assert!(steps.contains("With no response from Config, App falls back to the defaults"), "{steps}");
}

#[test]
fn a_constant_is_named_and_begin_shares_a_row() {
    let steps = told("inventory-flash-sale-counter", "do=replica@1s:failover");
    assert!(steps.starts_with("0 Settings: stock = 1"), "{steps}");
    assert!(steps.contains("Buyer 1 to PostgreSQL: BEGIN; INSERT"), "{steps}");
}

#[test]
fn a_traced_replay_prints_and_sends_what_its_run_does() {
    for program in ["2pc-unlogged-abort", "lock-redlock-three-servers", "raft-become-follower", "tcc-coupon-budget"] {
        let run = ShownRun::of(scenario(&format!("1/own?code={}", code_of(&source(program)).unwrap())));
        let activities = replay(&TracedProgram::of(&run.topology).unwrap(), &run);
        assert_eq!(activities.len(), run.len() as usize, "{program}");

        let reports = (0..).zip(&activities).filter_map(|(event, it)| Some((event, it.report.as_ref()?)));
        for (event, traced) in reports {
            let node = state_before(&run, run.trace.event(event).node, event + 1).unwrap();
            let plain = ProgramNode::of(&*node).unwrap().report.as_ref().unwrap();
            let [traced, plain] = [traced, plain].map(|report| format!("{:?}", (&report.sends, &report.printed)));
            assert_eq!(traced, plain, "{program}, event {event}");
        }
    }
}

const TICKET_GATE: &str = "
class Gate(Node):
    used = False

    def enter(self):
        if self.used:
            return False
        self.used = True
        return True

class Fan(Node):
    inside = durable(False)

    def main(self):
        sleep(seconds(self.number))
        self.inside = gate.enter()

gate, fans = Gate(), many(Fan, 2)

@always
def once():
    return not all(fan.inside for fan in fans)
";

#[test]
fn the_loss_of_a_test_and_set_flag_is_the_red_row() {
    let steps = steps(TICKET_GATE, "crash=gate@1.2s&restart=gate@2s");
    assert!(steps.contains("*3 Gate: Restarted\nGate kept “used” only in memory"), "{steps}");
}

#[test]
fn a_task_that_has_not_started_by_the_violation_gets_a_note() {
    let source = "
class App(Node):
    ready = False
    bad = False
    def init(self):
        self.ready = True
    def main(self):
        self.init(wait=False)
        sleep(ms(50))
        self.bad = not self.ready
app = App()
@always
def ok():
    return not app.bad
";
    for late in ["50", "80"] {
        let steps = steps(source, &format!("unspecified=app:task-start+{late}ms"));
        assert_eq!(steps.matches(&format!("starts a background task {late} ms late.")).count(), 1, "{steps}");
    }
}

#[test]
fn a_programs_writes_and_transactions_are_counted_in_plain_words() {
    let code = code_of("class App(Node):\n    n = durable(0)\napp, db = App(), Database(t={})\n").unwrap();
    for (fault, words) in [
        ("power=app@before:durable:durable-fields*2", "just before it syncs its 2nd write to disk"),
        ("crash=app@after:write:durable-fields", "just after it makes its 1st durable write"),
        ("reset=db/app@2ms~1", "Reset the connection of the 1st open transaction between"),
    ] {
        let run = ShownRun::of(scenario(&format!("1/own?{fault}&code={code}")));
        let said =
            faultline_scenario::words::Words::new(run.scenario.protocol, &run.topology).fault(&run.scenario.faults[0]);
        assert!(said.en.contains(words), "{said}");
    }
}

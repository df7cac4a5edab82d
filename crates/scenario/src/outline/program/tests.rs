//! The rules for a user's program, on counterexamples of the corpus.

use crate::fixture::scenario;
use crate::program::code_of;
use crate::run::Run;

/// The rows and notes, one to a line. The red row has a star.
fn told(program: &str, query: &str) -> String {
    let path = format!("{}/../../tests/programs/corpus/tuning/{program}.py", env!("CARGO_MANIFEST_DIR"));
    // These rules must do without an author's fix.
    let code = code_of(&std::fs::read_to_string(path).unwrap().replace("FIX", "SWITCH")).unwrap();
    let run = Run::of(scenario(&format!("1/own?{query}&code={code}")));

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
    assert!(steps.contains("upsert() of step 4, but arrives later and overwrites users[ann][email]."), "{steps}");
    assert!(steps.contains("overwrites a newer value (step 5)"), "{steps}");
}

#[test]
fn an_upsert_and_a_verdict_do_not_repeat_values() {
    let steps = told("shard-backfill-with-dual-writes", "delay=backfill:put:new+2.1s");
    assert!(steps.contains("upsert(users, id = "), "{steps}");
    assert!(steps.contains("New: users = {ann: {email: ann@old.example}, …}"), "{steps}");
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
    assert!(!steps.contains("upsert("), "{steps}");
}

#[test]
fn a_message_that_dies_with_its_sender_has_one_row() {
    let steps = told(
        "scheduler-interest-catch-up",
        "until=94h\
         &crash=cron@before:write:durable-fields\
         &restart=cron@336400s\
         &crash=cron@after:upsert:db*3\
         &restart=cron@5606min",
    );
    assert!(steps.contains("(lost: the sender crashes)"), "{steps}");
    assert!(steps.contains("; Cron crashes (step 6)"), "{steps}");
    assert!(!steps.contains("in flight"), "{steps}");
}

#[test]
fn a_late_request_says_what_it_removes_and_who_gave_up() {
    let steps = told(
        "registry-redeploy-same-address",
        "delay=service:register:registry+1s\
         &do=service@after:registry:register-reply*2:redeploy\
         &delay=service:deregister:registry+3.1s",
    );
    assert!(steps.contains("removes endpoints[10.0.0.7]"), "{steps}");
    assert!(steps.contains("Service gave up at step 2, but Registry still applies"), "{steps}");
}

#[test]
fn a_late_append_overwrites_nothing() {
    let steps = told("lease-journal-then-command", "delay=controller1:program:switch*2+15s");
    assert!(steps.contains("before the program() of step 5, but arrives later."), "{steps}");
    assert!(!steps.contains("overwrites"), "{steps}");
    assert!(!steps.contains("The same request"), "{steps}");
}

#[test]
fn a_late_request_is_not_red_if_another_completes_the_violation() {
    let steps = told("transaction-joint-overdraft", "delay=atm1:commit:db+1s");
    assert!(steps.contains("*9 ATM 2"), "{steps}");
}

#[test]
fn a_duplicate_is_red_and_idle_acknowledgements_have_no_row() {
    let steps = told("scheduler-failure-report", "delay=worker:download:source+1s&twice=worker:report:scheduler+5.1s");
    assert!(steps.contains("*9 Worker"), "{steps}");
    assert!(steps.contains("It overwrites state, which step 8 had set."), "{steps}");
    assert!(!steps.contains("Scheduler to Worker"), "{steps}");
}

#[test]
fn the_end_of_a_pause_has_no_row_if_it_comes_too_late() {
    let steps = told("2pc-cooperative-termination", "pause=coordinator@before:finish:branch2+10s");
    assert!(steps.contains("finish(commit) → OK"), "{steps}");
    assert!(steps.contains("meanwhile Branch 2 times out (step 4)"), "{steps}");
    assert!(!steps.contains("Resumed"), "{steps}");
    assert!(!steps.contains("in flight"), "{steps}");
}

#[test]
fn a_timeout_names_its_condition() {
    let steps = told("2pc-cooperative-termination", "pause=coordinator@before:finish:branch2+10s");
    assert!(steps.contains("The wait for record != \"prepared\" times out"), "{steps}");
    assert!(!steps.contains("self."), "{steps}");
}

#[test]
fn a_field_keeps_its_owner_beside_a_variable_of_its_name() {
    let steps = told("raft-become-follower", "crash=server1@before:timer:sleep&restart=server1@6s");
    assert!(steps.contains("term (1) was not greater than Server 3.term (1)"), "{steps}");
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
    assert!(steps.contains("leak_memory() wakes up after 25 s"), "{steps}");
    assert!(steps.contains("does not know that Canary changed at step 7"), "{steps}");
    assert!(!steps.contains("halted"), "{steps}");
}

#[test]
fn a_deadline_that_has_passed_has_a_note() {
    let steps = told("tcc-reservation-expiry", "until=16min&pause=agent@before:reserve:venue2+15min");
    assert!(steps.contains("deadline = 15 min"), "{steps}");
    assert!(steps.contains("Venue 1 found that now() (15 min) was just past deadline (15 min)"), "{steps}");
    assert!(steps.contains("between reserve() (step 1) and reserve() (step 4)"), "{steps}");
    assert!(!steps.contains("does not know"), "{steps}");
    assert!(!steps.contains("Venue 2 found"), "{steps}");
}

#[test]
fn a_time_check_in_a_comprehension_is_quoted() {
    let steps = told("idempotency-key-retention", "until=26h&delay=client:transfer:api+25h");
    assert!(steps.contains("now() - v[\"at\"] (25 h) exceeded RETENTION (24 h)"), "{steps}");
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
    assert!(steps.contains("it wrote to disk: serving = True"), "{steps}");
    assert!(steps.contains("after it applies install(), but before it responds"), "{steps}");
    assert!(!steps.contains("only in memory"), "{steps}");
}

#[test]
fn a_run_without_the_action_is_no_comparison() {
    let steps = told(
        "config-rollback-targets",
        "do=rollout@after:timer:timeout*2:roll-back&oneway=host1,host2,host3/rollout@2s+6ms",
    );
    assert!(steps.contains("so the apply response is lost (step 4)"), "{steps}");
    assert!(!steps.contains("without faults"), "{steps}");
}

#[test]
fn a_pause_is_not_blamed_on_the_disk() {
    let steps = told("payment-dated-key", "until=3h&pause=payroll@after:write:durable-fields+100min");
    assert!(steps.contains("pay times out"), "{steps}");
    assert!(steps.contains("before its pause"), "{steps}");
    assert!(steps.contains("applies both this pay() and that of step 4"), "{steps}");
    assert!(!steps.contains("disk"), "{steps}");
}

#[test]
fn several_causes_are_only_listed() {
    let steps = told(
        "2pc-unlogged-abort",
        "drop=stock1:prepare-reply:coordinator&crash=coordinator@after:finish:stock1&restart=coordinator@2s",
    );
    assert!(steps.contains("is dropped (step 2); Coordinator crashes (step 5)."), "{steps}");
    assert!(!steps.contains("done = True"), "{steps}");
}

#[test]
fn the_cause_names_what_happens_while_a_response_is_delayed() {
    let steps = told("id-block-allocation", "delay=db:add-reply:service1+1s");
    assert!(steps.contains("meanwhile Service 2's UPDATE takes effect (step 3)"), "{steps}");
}

#[test]
fn a_delayed_broadcast_is_one_cause() {
    let steps = told(
        "quorum-commit-on-five-nodes",
        "twice=follower1:ack:leader+10us\
         &delay=leader:replicate:follower2+3ms\
         &delay=leader:replicate:follower3+3ms\
         &delay=leader:replicate:follower4+3ms",
    );
    assert!(steps.contains("the replicate request to Followers 2–4 is delayed"), "{steps}");
}

#[test]
fn each_restart_names_its_node_and_its_loss() {
    let steps = told(
        "lock-redlock-three-servers",
        "crash=b@after:set-reply:worker1&restart=b@7s&crash=a@after:worker2:delete_if&restart=a@8s",
    );
    assert!(steps.contains("A: Restarted\nA has lost what was only in memory"), "{steps}");
    assert!(steps.contains("B: Restarted\nB has lost"), "{steps}");
}

#[test]
fn a_slow_clock_prolongs_a_wait() {
    let steps = told("cache-takedown-wait", "rate=edge@0ms-500000&rate=origin@0ms+500000");
    assert!(steps.contains("Edge is still waiting: 12 s on its clock takes 24 s"), "{steps}");
}

#[test]
fn a_restarted_node_starts_over() {
    let steps = told(
        "2pc-unlogged-abort",
        "drop=stock1:prepare-reply:coordinator&crash=coordinator@after:finish:stock1&restart=coordinator@2s",
    );
    assert!(steps.contains("Coordinator starts over, and sends prepare() again."), "{steps}");
    assert!(steps.contains("outcome (abort) was already set"), "{steps}");
}

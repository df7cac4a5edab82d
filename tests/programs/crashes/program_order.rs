//! Sends and durable changes keep the program's order.

use super::*;
use faultline_sim::trace::StepKind;

/// A job that must not mail twice. `body` is its `main`.
fn job(body: &str) -> String {
    let body = body.replace('\n', "\n        ");
    format!(
        "
class Job(Node):
    sent = durable([])
    def main(self):
        {body}
    def record(self):
        self.sent.append(1)
class Mailer(Node):
    mails = durable(0)
    def send(self):
        self.mails = min(self.mails + 1, 2)
job, mailers = Job(), many(Mailer, 2)
assume(faults=1, duplicates=False, reliable=mailers)
@always
def at_most_once():
    return mailers[0].mails <= 1
"
    )
}

/// The sends, writes and completed fsyncs of the first node.
fn order_of(run: &ShownRun) -> String {
    let letter = |kind| match kind {
        StepKind::Send(_) => Some('S'),
        StepKind::Write(_) => Some('W'),
        StepKind::Durable(_) => Some('D'),
        _ => None,
    };
    run.trace.steps.iter().filter(|step| step.node.0 == 0).filter_map(|step| letter(step.kind)).collect()
}

#[test]
fn a_crash_between_a_send_and_its_record_repeats_the_send() {
    let source = design("send-then-record.py");
    assert_eq!(violated(&run_of(&source, "crash=job@after:send:mailer&restart=job@1s")), ["at-most-once"]);

    for body in [
        "if not self.sent:\n    mailers[0].send(wait=False)\n    self.sent = [1]",
        "if not self.sent:\n    mailers.send(wait=False)\n    self.sent.append(1)",
        "alias = self.sent\nif not alias:\n    mailers[0].send(wait=False)\n    alias += [1]",
        // The other task runs once this one waits.
        "if not self.sent:\n    self.record(wait=False)\n    mailers.send()",
    ] {
        assert_is_broken(&job(body));
    }
    assert_is_correct(&job("if not self.sent:\n    self.record()\n    mailers.send(wait=False)"));
}

#[test]
fn a_request_on_a_connection_can_arrive_before_its_record_is_on_disk() {
    let source = job("if not self.sent:\n    mailers[0].send(wait=False)\n    self.record()");
    let ordered = rewritten(&source, "duplicates=False", "ordered=job");
    assert_eq!(checked(&ordered, ""), Verdict::Violated);
    assert!(!proves(&ordered, WORK));
}

#[test]
fn each_change_is_synced_before_the_next_send() {
    let (write, send) = ("self.record()\n", "mailers[0].send(wait=False)\n");
    for (steps, expected) in [
        (&[write, write, send, send][..], "WDSS"),
        (&[send, send, write], "SSWD"),
        (&[write, send, write, send], "WDSWDS"),
        (&[send, write, send, "self.sent.clear()"], "SWDSWD"),
    ] {
        assert_eq!(order_of(&run_of(&job(&steps.concat()), "")), expected);
    }
}

#[test]
fn a_later_event_waits_for_the_rest_of_an_earlier_one() {
    let source = "
class Writer(Node):
    count = durable(0)
    def main(self):
        for _ in range(2):
            self.step()
            self.step()
            sleep(ms(1))
    def step(self):
        self.count += 1
        reader.note(self.count, wait=False)
class Reader(Node):
    seen = []
    def note(self, count):
        self.seen.append(count)
writer, reader = Writer(), Reader()
@always
def in_order_and_synced():
    return reader.seen == [1, 2, 3, 4][:len(reader.seen)] and len(reader.seen) <= writer.count
";
    let run = run_of(source, "fsync=10ms&crash=writer@1s");
    assert_eq!((order_of(&run).as_str(), violated(&run)), ("WDSWDSWDSWDS", vec![]));
}

#[test]
fn a_response_leaves_before_a_background_task_writes() {
    let source = "
class Client(Node):
    is_confirmed = False
    def main(self):
        api.place()
        self.is_confirmed = True
class Api(Node):
    is_saved = durable(False)
    def place(self):
        self.save(wait=False)
    def save(self):
        self.is_saved = True
client, api = Client(), Api()
assume(faults=1, reliable=client)
@eventually
def saved():
    return api.is_saved or not client.is_confirmed
";
    assert_eq!(violated(&run_of(source, "crash=api@after:place-reply:client&restart=api@1s")), ["saved"]);
}

#[test]
fn properties_see_what_came_before_a_send() {
    let counted = job("self.begun = 1\nmailers[0].send(wait=False)\nself.record()");
    let counted = rewritten(&counted, "    sent = ", "    begun = 0\n    sent = ");
    let reliable = rewritten(&counted, "reliable=mailers", "reliable=[job, mailers]");
    assert_is_correct(&rewritten(&reliable, "mails <= 1", "mails <= job.begun"));

    // Even without a fault, the mail can arrive before the record is on disk.
    let recorded = rewritten(&reliable, "mails <= 1", "mails <= len(job.sent)");
    assert_eq!(checked(&recorded, "assume.faults=0"), Verdict::Violated);
    assert!(!proves(&recorded, WORK));
}

/// Two handlers of one node, each with a random sequence of sends and changes.
fn staged(draws: &mut Draws) -> String {
    let mut body = || {
        let steps = [
            "self.count = min(2, self.count + 1)",
            "self.marks.add(1)",
            "self.marks.clear()",
            "self.note = 1 - self.note",
            "sink.add(wait=False)",
            "sink.add(wait=False)",
        ];
        [(); 4].map(|()| draws.among(&steps)).join("\n        ")
    };
    let (first, second) = (body(), body());
    let then = draws.among(&["self.other(wait=False)\n        sink.add()", "sleep(seconds(2))\n        self.other()"]);
    let assumed = draws.among(&["duplicates=False", "duplicates=False, reliable=job", "ordered=job"]);
    let program = format!(
        "
class Job(Node):
    count = durable(0)
    marks = durable(set())
    note = 0
    def main(self):
        {first}
        {then}
    def other(self):
        {second}
class Sink(Node):
    count = durable(0)
    def add(self):
        self.count = min(2, self.count + 1)
job, sink = Job(), Sink()
assume({assumed})"
    );
    with_outcomes(&program, "always", "job.count, len(job.marks) + job.note, sink.count")
}

fn assert_both_provers_cover(seeds: std::ops::Range<u64>, pairs: bool) {
    assert_the_checker_reaches_every_outcome(staged, seeds.clone(), pairs);
    for source in seeds.map(|seed| staged(&mut Draws(seed))) {
        assert!(assert_covers_the_full_search(&source, 1_000_000, 100), "{source}");
    }
}

#[test]
fn both_provers_reach_the_states_of_random_programs() {
    assert_both_provers_cover(0..3, false);
}

mod release {
    #[test]
    #[ignore = "release"]
    fn both_provers_reach_the_states_of_many_random_programs() {
        super::assert_both_provers_cover(3..40, false);
        super::assert_both_provers_cover(40..46, true);
    }
}

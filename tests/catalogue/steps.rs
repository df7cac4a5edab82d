//! The outline of a run, and its sequence diagram.

use crate::catalogue::{KNOWN, run, runs};
use faultline_chapters::CHAPTERS;
use faultline_export::{Export, Form};
use faultline_figure::ShownRun;
use faultline_figure::outline::{Arrow, Leg, Outline, Row, RowKind};
use faultline_picture::flow::Area;
use faultline_picture::steps::stage::suited_to;
use faultline_picture::steps::{Steps, Strip};
use faultline_protocol::annotation::{Annotation, Figure, Name, Names};
use faultline_protocol::card::BandKind;
use faultline_scenario::catalogue::Listed;
use faultline_scenario::link::{Link, Picture};
use faultline_sim::fault::Fault;
use faultline_sim::trace::{EventIndex, MessageIndex, NodeId, StepIndex, StepKind};
use faultline_text::{Language, Text};
use std::sync::OnceLock;

fn sentences(outline: &Outline) -> Vec<String> {
    outline.rows.iter().map(|row| row.sentence.to_string()).collect()
}

/// A run whose rows the rules choose, as they do if it has no origin.
fn plain(link: &str) -> ShownRun {
    drawn(link, [])
}

fn drawn(link: &str, annotations: impl IntoIterator<Item = Annotation>) -> ShownRun {
    run(link).with_figure(&annotations.into_iter().collect())
}

fn names(names: &[&str]) -> Names {
    names.iter().map(|name| Name::from((*name).to_owned())).collect()
}

fn plain_runs() -> &'static [(Listed, ShownRun)] {
    static RUNS: OnceLock<Vec<(Listed, ShownRun)>> = OnceLock::new();
    RUNS.get_or_init(|| {
        KNOWN.scenarios().map(|it| (it, ShownRun::of(it.scenario()).with_figure(&Figure::default()))).collect()
    })
}

/// Every scenario with its annotations, and without.
fn both_ways() -> impl Iterator<Item = &'static (Listed, ShownRun)> {
    runs().iter().chain(plain_runs())
}

/// Without annotations, each phrase is in a later row than the one before it.
#[track_caller]
fn assert_tells(link: &str, phrases: &[&str]) {
    let all = sentences(plain(link).outline());
    let mut rows = all.iter();
    for phrase in phrases {
        assert!(rows.any(|row| row.contains(phrase)), "{link} lacks “{phrase}” in its place:\n{}", all.join("\n"));
    }
}

fn arrows(outline: &Outline) -> impl Iterator<Item = &Arrow> {
    outline.rows.iter().filter_map(|row| if let RowKind::Messages(arrow) = &row.kind { Some(arrow) } else { None })
}

#[test]
fn an_outline_tells_the_causes_in_order() {
    assert_tells(
        "1/redis-lock-pause",
        &[
            "Client 1 to Redis: SET lock NX PX 30000 → OK",
            "Client 1: Paused for 40 s",
            "× SET NX → nil",
            "TTL expires",
            "Client 2 to Redis: SET lock NX PX 30000 → OK",
            "Client 2 to Storage",
            "Client 1: Resumed",
            "Client 1 to Storage",
            "✗",
        ],
    );
    assert_tells("1/raft-stale-read", &["Partition", "Server 2: Leader", "counter = 2", "read → counter = 1", "✗"]);
    assert_tells("1/rate-limiter-get-then-incr", &["2 × GET → 1", "INCR → 2", "INCR → 3", "✗"]);
    assert_tells("1/redlock-pause-fenced", &["TTL expires", "token 2", "token 1", "stale token", "✓"]);
}

#[test]
fn a_delayed_message_has_a_row_at_each_end() {
    assert_tells(
        "1/cache-beside-database-late-fill",
        &["SET price 100 (delayed)", "DEL price", "SET price 100 (arrives"],
    );
}

#[test]
fn sequential_requests_are_no_broadcast() {
    assert_tells(
        "1/saga-last-step-refused",
        &["to Orders: compensate", "to Payments: compensate", "to Stock: compensate"],
    );
}

#[test]
fn a_quorum_is_not_undercounted() {
    assert_tells("1/redlock-calm", &["to Redis 1–5: SET lock NX PX 30000 → OK: acquired"]);
}

#[test]
fn nodes_that_behave_alike_share_a_column_and_the_sides_of_a_partition_are_adjacent() {
    let herd = plain("1/zookeeper-lock-herd");
    let names: Vec<&str> = herd.outline().columns.iter().map(|column| &*column.name.en).collect();
    assert_eq!(names, ["Client 1", "Clients 2–5", "ZooKeeper", "Storage"]);

    let stale = run("1/raft-stale-read");
    let last = stale.outline().rows.last().unwrap();
    assert_eq!(last.lifelines.iter().filter(|lifeline| lifeline.has_wall).count(), 1);
}

#[test]
fn a_run_that_is_too_long_for_a_story_has_an_outline() {
    assert!(!run("1/raft").story().is_detailed);
    assert_tells("1/raft", &["RequestVote", "AppendEntries"]);
}

#[test]
fn opening_every_fold_shows_every_message() {
    for run in [plain("1/redis-lock-pause"), run("1/redis-lock-pause"), run("1/2pc-coordinator-and-database-gone")] {
        assert_unfolds(&run);
    }
}

fn assert_unfolds(run: &ShownRun) {
    let mut outline = run.outline().clone();
    for _ in 0..run.trace.messages.len() {
        let Some(fold) = outline.rows.iter().find_map(|row| row.fold.clone()) else { break };
        outline = outline.opening(run, fold.events);
    }

    for message in 0..run.trace.messages.len() as MessageIndex {
        assert!(
            arrows(&outline).any(|it| it.messages.contains(&message) || it.responses.contains(&message)),
            "{message}"
        );
    }
}

fn export(text: &str, form: Form) -> String {
    let link = Link::read(text, KNOWN).unwrap();
    Export::of_shown(&ShownRun::of(link.scenario.clone()), &link).unwrap().write(form).unwrap()
}

#[test]
fn exports_have_the_steps_unless_the_link_names_another_picture() {
    let mermaid = export("1/zookeeper-lock-herd?picture=steps", Form::Mermaid);
    assert!(mermaid.lines().count() < 30 && mermaid.contains("as Clients 3–5"), "{mermaid}");
    assert!(mermaid.contains("NodeDeleted lock-0"), "{mermaid}");
    assert!(export("1/zookeeper-lock-herd?picture=timeline", Form::Mermaid).lines().count() > 100);

    // The answer is about the scenario's own settings.
    assert!(export("1/redis-lock-pause", Form::Picture).contains(">A stale write."));
    assert!(!export("1/redis-lock-pause?picture=steps&fencing=on", Form::Picture).contains(">A stale write."));
    assert!(!export("1/redis-lock-pause?picture=timeline", Form::Picture).contains(">A stale write."));
}

/// What the requests of a row do at each node: the event, and whether it is a send, which follows that event's delivery.
fn moments(run: &ShownRun, arrow: &Arrow) -> Vec<(NodeId, (EventIndex, bool))> {
    let trace = &run.trace;
    let mut all = Vec::new();
    for message in arrow.messages.iter().map(|index| trace.message(*index)) {
        if matches!(arrow.leg, Leg::Whole | Leg::Departure) {
            all.push((message.name.from, (trace.event_of(message.sent), true)));
        }
        if let [end] = message.ends[..]
            && arrow.leg != Leg::Departure
            && matches!(trace.steps[end as usize].kind, StepKind::Deliver(_))
        {
            all.push((message.name.to, (trace.event_of(end), false)));
        }
    }
    all
}

#[test]
fn every_column_reads_in_its_true_order() {
    for (listed, run) in both_ways() {
        let id = listed.scenario_spec.id;
        let outline = run.outline();
        let rows: Vec<_> = arrows(outline).map(|arrow| moments(run, arrow)).collect();
        for (index, later) in rows.iter().enumerate() {
            for (node, moment) in rows[..index].iter().flatten() {
                assert!(later.iter().all(|(other, own)| other != node || own >= moment), "{id}: arrow {index}");
            }
        }

        for (index, arrow) in arrows(outline).enumerate().filter(|(_, it)| it.leg == Leg::Departure) {
            let mut earlier = arrows(outline).take(index).flat_map(|other| &other.messages);
            assert!(
                !earlier.any(|message| arrow.messages.contains(message)),
                "{id}: a message arrives before it is sent"
            );
        }

        assert!(outline.rows.is_sorted_by_key(|row| row.event), "{id}");
        assert!(outline.rows.iter().filter_map(|row| row.at).is_sorted(), "{id}");
    }
}

fn is_omitted(listed: &Listed, run: &ShownRun, step: StepIndex) -> bool {
    let is_its_name = |name: &Name| run.find_event(name, 0) == Some(run.trace.event_of(step));
    let written = listed.protocol.annotations().iter().filter(|(id, _)| *id == listed.scenario_spec.id);
    let mut annotations = written.flat_map(|(_, figure)| figure.annotations());
    run.outline().annotations().has_rows()
        && annotations.any(|it| matches!(it, Annotation::Omit(names) if names.iter().any(is_its_name)))
}

#[test]
fn every_fault_and_every_violation_has_a_row() {
    for (listed, run) in both_ways() {
        let id = listed.scenario_spec.id;
        let outline = run.outline();
        for (fault, steps) in run.scenario.faults.iter().zip(&run.trace.injected).filter(|(_, steps)| !steps.is_empty())
        {
            let has_row = match (fault.message(), fault.node()) {
                (Some(name), _) => arrows(outline)
                    .flat_map(|arrow| arrow.messages.iter().chain(&arrow.responses))
                    .any(|message| run.trace.message(*message).name == name),
                _ if is_omitted(listed, run, steps[0]) => matches!(fault, Fault::CustomFault { .. }) || fault.is_recovery(),
                (_, Some(node)) if !fault.is_recovery() => outline.rows.iter().any(|row| {
                    matches!(&row.kind, RowKind::Fault(columns) if columns.iter().any(|it| outline.columns[*it].nodes.contains(&node)))
                }),
                _ => true,
            };
            assert!(has_row, "{id}: {fault:?}");
        }

        // The page opens with the cause and the verdict in view.
        if run.story().note.as_ref().is_some_and(|note| note.is_violation) {
            let shown = &outline.rows[..outline.reached(outline.resting_event(run))];
            assert!(shown.iter().any(|row| row.is_culprit && !row.label.en.is_empty()), "{id}");
            assert!(shown.iter().any(|row| matches!(row.kind, RowKind::Verdict(_))), "{id}");
        }
    }
}

#[test]
fn four_outlines_of_five_have_at_most_fourteen_rows() {
    for all in [runs(), plain_runs()] {
        let short = all.iter().filter(|(_, run)| run.outline().rows.len() <= 14).count();
        println!("{short} of {}", all.len());
        assert!(short * 5 >= all.len() * 4);
    }
}

#[test]
fn annotations_hide_neither_a_fault_nor_a_violation() {
    let kept = Annotation::Keep(names(&["c1 sends set to m", "c9 starts"]));
    let run = drawn("1/redis-lock-pause", [kept, Annotation::Results(names(&["only-the-owner-releases"]))]);
    let rows = sentences(run.outline()).join("\n");
    for phrase in ["Paused for 40 s", "Client 1 to Storage", "✗ Newer data was overwritten"] {
        assert!(rows.contains(phrase), "{rows}");
    }
    assert_eq!(run.outline().annotations().unknown, ["c9 starts"]);
}

#[test]
fn a_harmful_fault_cannot_be_omitted() {
    let run = run("1/redis-lock-pause");
    let pause: &str = &run.event_names(run.trace.event_of(run.trace.injected[0][0]))[0];
    let run = drawn(
        "1/redis-lock-pause",
        [Annotation::Keep(names(&["c1 sends set to m"])), Annotation::Omit(names(&[pause]))],
    );

    assert!(sentences(run.outline()).join("\n").contains("Paused for 40 s"));
    assert_eq!(run.outline().annotations().unknown, [pause]);
}

#[test]
fn a_broadcast_has_an_arrow_for_each_kind_of_response() {
    let run = plain("1/2pc-one-no");
    let vote = run.outline().rows.iter().find(|row| row.label.en.starts_with("prepare")).unwrap();
    let [(request, _), (response, arrow), ..] = &vote.itemised[..] else { panic!("{vote:?}") };

    assert_eq!([&request.en, &response.en], ["prepare", "no"]);
    assert_eq!(run.outline().columns[arrow.from[0]].name.en, "Payments");
}

/// A tag is a band, or a field that a restart resets.
fn can_have_tag(run: &ShownRun, prefix: &str) -> bool {
    let starts = (0..run.len()).filter(|event| run.trace.event(*event).kind == StepKind::Start);
    let mut fields = starts.flat_map(|event| run.scene(event).cards).flat_map(|card| card.fields);
    run.story().bands.iter().any(|span| span.band.label.en.starts_with(prefix))
        || fields.any(|it| it.label.en.starts_with(prefix) || prefix.starts_with(&format!("{}:", it.label.en)))
}

/// A protocol's scenarios often share one list, so a prefix is stale only if none of them has it.
#[test]
fn every_hidden_tag_is_one_that_its_protocol_shows() {
    let mut stale = Vec::new();
    for (listed, _) in runs().iter().filter(|(_, run)| run.story().is_detailed) {
        let written = listed.protocol.annotations().iter().filter(|(id, _)| *id == listed.scenario_spec.id);
        let siblings = || runs().iter().filter(|(other, _)| other.protocol.id() == listed.protocol.id());

        for annotation in written.flat_map(|(_, figure)| figure.annotations()) {
            let Annotation::HideTags(tags) = annotation else { continue };
            let unused = tags.iter().filter(|tag| !siblings().any(|(_, run)| can_have_tag(run, tag)));
            stale.extend(unused.map(|tag| (listed.scenario_spec.id, tag)));
        }
    }
    assert!(stale.is_empty(), "{stale:?}");
}

#[test]
fn a_leaders_bar_ends_where_its_successor_is_named() {
    let run = run("1/raft-mistake-old-answers-counted");
    let row = run.outline().rows.iter().find(|row| row.sentence.en.contains("Leader, term 3")).unwrap();
    let bars: Vec<_> = row.lifelines.iter().map(|lifeline| lifeline.band).collect();
    assert_eq!(bars, [Some(BandKind::Leader), None, None, None, None]);
}

#[test]
fn a_loss_comes_after_its_crash_and_before_its_partition_heals() {
    assert_tells("1/resharding-half-written", &["Crashed", "lost: connection broken"]);
    assert_tells("1/raft-mistake-previous-not-checked", &["Partition", "RequestVote term 2", "Partition healed"]);
}

fn overlap(one: &Area, other: &Area) -> bool {
    let shared = |from: f64, length: f64, other_from: f64, other_length: f64| {
        (from + length).min(other_from + other_length) - from.max(other_from) > 0.5
    };
    shared(one.x, one.width, other.x, other.width) && shared(one.y, one.height, other.y, other.height)
}

pub fn assert_fits<'a>(strips: impl Iterator<Item = &'a Strip>, width: f64, place: &str) {
    for (number, strip) in strips.enumerate() {
        for (index, area) in strip.boxes.iter().enumerate() {
            let is_inside = area.x >= 0.0 && area.x + area.width <= width && area.y + area.height <= strip.height;
            let is_clear = !strip.boxes[..index].iter().any(|other| overlap(area, other));
            assert!(is_inside && is_clear, "{place}, strip {number}: {area:?}");
        }
    }
}

#[test]
fn nothing_overlaps_or_leaves_the_picture() {
    for (listed, run) in both_ways() {
        for width in [360.0, 390.0, 680.0, 1366.0] {
            for language in [Language::English, Language::SimplifiedChinese] {
                let steps = Steps::of(run.outline(), width, language);
                assert_fits(
                    steps.strips(),
                    width,
                    &format!("{} at {width} px in {language:?}", listed.scenario_spec.id),
                );
            }
        }
    }
}

#[test]
fn a_negative_reservation_is_named_as_such() {
    assert_tells("1/tcc-mistake-reply-before-fsync", &["Power loss", "Below zero: reserved = -1"]);
}

#[test]
fn a_restart_names_what_it_has_lost() {
    assert_tells("1/paxos-mistake-forget", &["Crashed", "Restarted [Acceptor 1: accepted: X (1.1) → none"]);
}

#[test]
fn a_response_that_differs_names_its_sender() {
    assert_tells("1/2pc-one-no", &["prepare → no (from Payments)"]);
}

#[test]
fn a_note_names_a_cause_that_changes_no_card() {
    let run = plain("1/cache-beside-database-token-kept");
    let delete = run.outline().rows.iter().find(|row| row.label.en.starts_with("DEL")).unwrap();
    assert_eq!(delete.note.as_ref().map(|note| &*note.en), Some("The delete does not revoke the lease"));
}

#[test]
fn a_run_about_load_or_distribution_opens_on_its_subject() {
    for (id, picture) in [
        ("service-chain-outage-stays", Picture::Subject),
        ("load-balancer-ring-gains-a-provider", Picture::Subject),
        ("zookeeper-lock-herd", Picture::Steps),
        ("raft-stale-read", Picture::Steps),
    ] {
        assert_eq!(suited_to(&run(&format!("1/{id}"))), picture, "{id}");
    }
}

#[test]
fn the_subject_is_exported_alone_under_its_answer() {
    for (id, panel, phrase) in [
        ("load-balancer-ring-gains-a-provider", "ring", ">About a quarter"),
        ("zookeeper-lock-herd", "queue", " woken<"),
        ("service-chain-budget", "charts", "Database stall (2 s)"),
        ("raft-stale-read", "logs", ">Server 3<"),
        ("2pc-coordinator-dies", "nodes", ">Crashed<"),
    ] {
        let picture = export(&format!("1/{id}?picture=subject"), Form::Picture);
        assert!(picture.contains(&format!("data-panel=\"{panel}\"")) && picture.contains(phrase), "{id}");
        assert!(!picture.contains("shaft"), "{id}");
    }

    // Four shards have four tables each, and use one of them.
    let tables = export("1/resharding-empty-tables?picture=subject", Form::Picture);
    assert_eq!([">empty<", ">rows: "].map(|tile| tables.matches(tile).count()), [12, 4]);
}

#[test]
fn every_caption_of_a_chapter_has_its_message_in_view_and_no_guess_is_given_away() {
    let mut problems = Vec::new();
    for chapter in CHAPTERS {
        let guess = &chapter.guess.story;
        for (link, steps) in
            [(chapter.calm.run, chapter.calm.steps), (guess.run, guess.steps), (chapter.fix.run, chapter.fix.steps)]
        {
            let run = run(link);
            let mut outline = run.outline().clone();
            for step in steps.iter().filter(|_| suited_to(&run) == Picture::Steps) {
                outline = outline.narrating(&run, step.event).unwrap_or(outline);
                let shown = &outline.rows[..outline.reached(step.event)];

                if let StepKind::Deliver(message) | StepKind::Lose(message, _) = run.trace.event(step.event).kind {
                    let has_it = |row: &Row| matches!(&row.kind, RowKind::Messages(it) if it.messages.contains(&message) || it.responses.contains(&message));
                    problems.extend((!shown.iter().any(has_it)).then(|| format!("{link} hides: {}", step.words)));
                }
                let tells = |row: &Row| row.is_culprit || matches!(row.kind, RowKind::Verdict(_));
                if std::ptr::eq(step, &guess.steps[0]) && shown.iter().any(tells) {
                    problems.push(format!("{link} gives its answer away"));
                }
            }
        }
    }
    assert!(problems.is_empty(), "{problems:#?}");
}

#[test]
fn the_effects_of_concurrent_writes_are_in_their_order() {
    assert_tells("1/saga-lost-update", &["stock 10 → 9", "stock 9 → 6", "stock 6 → 10"]);
}

#[test]
fn remapped_keys_are_filled_in_their_buckets() {
    let picture = export("1/load-balancer-modulo-loses-a-provider?picture=subject", Form::Picture);
    assert!(picture.contains(">8 of 12 keys<") && picture.contains("mod 3 = 2<"));
    assert_eq!(["class=\"asks ", "class=\"hollow "].map(|mark| picture.matches(mark).count()), [8, 4]);

    let ring = export("1/load-balancer-ring-loses-a-provider?picture=subject", Form::Picture);
    assert!(ring.contains("class=\"arc ") && !ring.contains("mod 3"));
}

#[test]
fn a_reworded_message_keeps_its_response() {
    let run = drawn("1/redis-lock-calm", [Annotation::Label("c1 sends set to m".into(), Text::new("acquire", "加锁"))]);
    assert!(sentences(run.outline()).iter().any(|row| row.contains("acquire → OK")));
}

#[test]
fn an_authors_heading_keeps_the_computed_verdict() {
    let heading = Annotation::Label("verdict".into(), Text::new("Data is lost", "数据丢失"));
    let computed = plain("1/redis-lock-pause").outline().verdict().unwrap().label.clone();

    let run = drawn("1/redis-lock-pause", [heading]);
    assert!(run.outline().verdict().unwrap().sentence.en.starts_with(&format!("✗ Data is lost. {computed}")));
}

#[test]
fn a_chapter_marks_the_mistake_once_it_has_told_the_failure() {
    let red = |outline: &Outline| outline.rows.iter().find(|row| row.is_culprit).map(|row| row.label.to_string());
    let guess = &CHAPTERS.iter().find(|chapter| chapter.id == "mq-transactions").unwrap().guess.story;
    let run = run(guess.run);

    let mut outline = run.outline().clone();
    for step in guess.steps {
        outline = outline.narrating(&run, step.event).unwrap_or(outline);
    }
    assert!(red(&outline).is_some_and(|label| label.contains("ROLLBACK")), "{:?}", red(&outline));
}

#[test]
fn text_and_mermaid_say_which_part_of_a_broadcast_is_lost() {
    let rows = sentences(run("1/raft-lease-read").outline());
    assert!(rows.iter().any(|row| row.contains("granted (from Server 3); does not reach Server 1")), "{rows:#?}");

    let mermaid = export("1/raft-lease-read?picture=steps", Form::Mermaid);
    for line in ["s2->>s3: 6. RequestVote term 2\n", "s2-xs1: #8203;\n", "s3-->>s2: granted\n"] {
        assert!(mermaid.contains(line), "{line} in {mermaid}");
    }
}

#[test]
fn a_queue_alone_opens_while_its_clients_wait() {
    let run = run("1/zookeeper-lock-calm");
    let [subject, steps] = [Picture::Subject, Picture::Steps].map(|picture| run.outline().opening_event(&run, picture));
    assert!(subject < steps);

    let picture = export("1/zookeeper-lock-calm?picture=subject", Form::Picture);
    assert!([">Client 1<", ">Client 2<", ">Client 3<"].iter().all(|name| picture.contains(name)));
}

#[test]
fn a_scenario_opens_once_its_last_tag_is_true_unless_it_fails() {
    for (id, caption) in
        [("redis-lock-holder-dies", "Client 2 now holds the lock"), ("paxos-mistake-forget", "safety is violated")]
    {
        let run = run(&format!("1/{id}"));
        let narration = run.scene(run.outline().resting_event(&run)).narration;
        assert!(narration.en.contains(caption), "{narration}");
    }
}

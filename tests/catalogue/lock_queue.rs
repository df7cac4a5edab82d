//! The lock queue panel, checked against the traces and verdicts of the same runs.

use super::live::{SIZES, frame};
use crate::catalogue::KNOWN;
use faultline_check::Verdict;
use faultline_figure::ShownRun;
use faultline_locks::components::locking::property;
use faultline_picture::live::Stage;
use faultline_protocol::Protocol;
use faultline_scenario::catalogue::Listed;
use faultline_sim::show::{
    Condition, ConditionKind, HoldEnd, Holder, LockState, Panel, Queue, ResourceWrite, WaitsOn, WriterStatus,
};
use faultline_sim::time::Instant;
use faultline_sim::trace::{NodeId, StretchKind};
use faultline_testkit::Player;
use faultline_text::Language;

/// The scenarios of all lock protocols.
fn locks() -> impl Iterator<Item = Listed> {
    let guards = |protocol: &dyn Protocol| protocol.properties().iter().any(|it| it.id == property::NO_STALE_WRITE.id);
    KNOWN.scenarios().filter(move |listed| guards(listed.protocol))
}

fn run(id: &str) -> ShownRun {
    ShownRun::of(KNOWN.find(id).unwrap_or_else(|| panic!("no scenario {id}")).scenario())
}

fn queue(panels: &[Panel]) -> &Queue {
    let mut queues = panels.iter().filter_map(|panel| match panel {
        Panel::Queue(queue) => Some(queue),
        _ => None,
    });
    queues.next_back().expect("a lock has a queue")
}

fn holder(queue: &Queue) -> Option<&Holder> {
    match &queue.lock {
        LockState::Held(holder) => Some(holder),
        _ => None,
    }
}

/// Every write of a run: its client, whether it was accepted, and its status.
fn writes(run: &ShownRun) -> Vec<(&'static str, bool, WriterStatus)> {
    let scene = run.scene(run.len() - 1);
    let summary = |write: &ResourceWrite| (run.topology.name(write.node), write.accepted, write.status);
    queue(&scene.panels).writes.iter().map(summary).collect()
}

#[test]
fn the_panel_matches_the_conditions_in_the_trace() {
    for listed in locks() {
        let run = ShownRun::of(listed.scenario());
        for scene in run.scenes() {
            let what = format!("{}, event {}", listed.scenario_spec.id, scene.event);
            let queue = queue(&scene.panels);
            let nodes_in = |kind: ConditionKind| -> Vec<NodeId> {
                let is = |what: &StretchKind| matches!(what, StretchKind::Condition(Condition { kind: lasts, .. }) if *lasts == kind);
                let now = |from: u32, to: Option<u32>| from <= scene.event && to.is_none_or(|to| to > scene.event);
                let all =
                    run.trace.stretches.iter().filter(|stretch| is(&stretch.what) && now(stretch.from, stretch.to));
                let mut nodes: Vec<NodeId> = all.map(|stretch| stretch.node).collect();
                nodes.sort_unstable();
                nodes
            };
            let sorted = |mut nodes: Vec<NodeId>| {
                nodes.sort_unstable();
                nodes
            };
            // Independent servers may have several holders; the panel shows one.
            let holders = nodes_in(ConditionKind::Holds);
            assert_eq!(holders.is_empty(), holder(queue).is_none(), "{what}");
            assert!(holder(queue).is_none_or(|holder| holders.contains(&holder.node)), "{what}");
            let stale_holders = queue.stale_holders.iter().map(|stale_holder| stale_holder.node).collect();
            assert_eq!(nodes_in(ConditionKind::BelievesToHold), sorted(stale_holders), "{what}");
            let waiters = queue.waiters.iter().filter(|waiter| waiter.since.is_some()).map(|waiter| waiter.node);
            assert_eq!(nodes_in(ConditionKind::WaitsForLock), sorted(waiters.collect()), "{what}");
            let since = holder(queue).map(|holder| holder.since).into_iter();
            let since = since.chain(queue.stale_holders.iter().map(|stale_holder| stale_holder.since));
            assert!(
                since.chain(queue.waiters.iter().filter_map(|waiter| waiter.since)).all(|at| at <= scene.at),
                "{what}"
            );
        }
    }
}

#[test]
fn a_stale_overwrite_is_marked_at_the_violation() {
    for listed in locks() {
        let run = ShownRun::of(listed.scenario());
        let checked =
            run.verdicts.iter().find(|checked| checked.property.id == property::NO_STALE_WRITE.id).expect("a property");
        let broken: Option<Instant> = match &checked.verdict {
            Verdict::Violated { at, .. } => Some(run.trace.event(*at).at),
            _ => None,
        };
        let scene = run.scene(run.len() - 1);
        let mut overtaken = queue(&scene.panels)
            .writes
            .iter()
            .filter(|write| write.accepted && write.status == WriterStatus::Overtaken);
        assert_eq!(overtaken.next().map(|write| write.at), broken, "{}", listed.scenario_spec.id);
    }
}

#[test]
fn writes_are_marked_by_the_order_of_grants() {
    use WriterStatus::{Current, Overtaken, Stale};
    assert_eq!(writes(&run("redis-lock-calm")), [("c1", true, Current), ("c2", true, Current)]);
    assert_eq!(writes(&run("redis-lock-pause")), [("c2", true, Current), ("c1", true, Overtaken)]);
    assert_eq!(writes(&run("redis-lock-pause-fenced")), [("c2", true, Current), ("c1", false, Overtaken)]);
    assert_eq!(writes(&run("redis-lock-late-but-first")), [("c1", true, Stale), ("c2", true, Current)]);
}

/// The holder works 70 s under a lease of 30 s, which is renewed every 10 s.
#[test]
fn the_watchdog_renews_the_lease() {
    let run = run("redis-lock-watchdog");
    let scenes: Vec<_> = run.scenes().collect();
    let of_first = |scene: &faultline_scenario::run::Scene| {
        holder(queue(&scene.panels)).filter(|holder| holder.node == NodeId(0)).map(|holder| holder.renewals)
    };
    assert_eq!(
        scenes.iter().filter_map(of_first).max(),
        Some(7),
        "at 10, 20 … 70 s, with its last write still under way"
    );
    let lease = scenes.iter().filter_map(|scene| holder(queue(&scene.panels))?.lease);
    assert!(lease.clone().all(|lease| lease.length.as_micros() == 30_000_000));
    let ends: Vec<Instant> = lease.map(|lease| lease.ends).collect();
    assert!(ends.is_sorted(), "a renewal never shortens it");
}

#[test]
fn waiters_show_whether_they_poll_or_subscribe() {
    let waits = |id: &str| -> Vec<WaitsOn> {
        let run = run(id);
        let all = run.scenes().flat_map(|scene| queue(&scene.panels).waiters.clone()).collect::<Vec<_>>();
        all.into_iter().map(|waiter| waiter.waits_on).collect()
    };
    let polls = waits("redis-lock-calm");
    assert!(polls.iter().any(|on| matches!(on, WaitsOn::Poll { at: Some(_) })));
    assert!(!polls.iter().any(|on| matches!(on, WaitsOn::Subscription { .. })), "nobody subscribes");
    let subscriptions = waits("redis-lock-redisson");
    assert!(subscriptions.iter().any(|on| matches!(on, WaitsOn::Subscription { until: Some(_) })));
    assert!(!subscriptions.iter().any(|on| matches!(on, WaitsOn::Poll { .. })), "nobody polls");
}

#[test]
fn lock_metrics_match_the_run() {
    let measured = |id: &str, line: &str| {
        let all = run(id).measures();
        all.into_iter().find(|measure| measure.id == line).unwrap_or_else(|| panic!("no {line}")).value
    };
    assert_eq!(measured("redis-lock-calm", "grants"), Some(2));
    assert_eq!(measured("redis-lock-calm", "only-believed"), Some(0));
    assert_eq!(measured("redis-lock-calm", "freed-after"), None, "nobody crashes");
    // Granted at 1 ms for 30 s, and the holder crashes at 500 ms. The lock counts as free on expiry, before the next
    // request.
    assert_eq!(measured("redis-lock-holder-dies", "freed-after"), Some(29_501_000));
    // Three one-way trips: the release notification, the waiter's request and the response.
    assert_eq!(measured("redis-lock-redisson", "hand-over"), Some(3_000));
    assert_eq!(measured("redis-lock-redisson", "polls-per-grant"), Some(0));
    // The lease expires at 30.001 s. The client is paused until 41.002 s, writes, and releases on the response.
    let believed = measured("redis-lock-pause", "only-believed").expect("a time");
    assert!((11_001_000..11_010_000).contains(&believed), "{believed}");
}

#[test]
fn only_the_holders_own_unlock_is_a_release() {
    use HoldEnd::{Deleted, Released, SessionExpired};
    for (link, expected) in [
        ("zookeeper-lock-calm", Some((Released, 1))),
        ("zookeeper-lock-holder-dies", Some((SessionExpired, 1))),
        ("zookeeper-lock?servers=3&session=4s&work=5s&think=0ms&crash=c1@3s&until=12s", Some((SessionExpired, 1))),
        ("zookeeper-lock-pause", Some((SessionExpired, 1))),
        ("zookeeper-lock-operator", Some((Deleted, 1))),
        // The fourth client is woken at the same tick, but by the third one's session.
        (
            "zookeeper-lock?clients=4&session=4s&think=0ms&crash=c1@500ms&crash=c3@500ms&until=9s",
            Some((SessionExpired, 1)),
        ),
        // Both waiters have subscribed.
        ("redis-lock-redisson", Some((Released, 2))),
        // Redis publishes no expiry.
        ("redis-lock-redisson?crash=c1@500ms", None),
    ] {
        let run = crate::catalogue::run(&format!("1/{link}"));
        let mut ends = run.scenes().filter_map(|scene| queue(&scene.panels).ended.clone());
        let first = ends.by_ref().find(|ended| ended.node == NodeId(0));
        let woken = ends.take_while(|ended| ended.node == NodeId(0)).last().or(first);
        assert_eq!(woken.map(|ended| (ended.how, ended.woken.len())), expected, "{link}");
    }
}

fn results(player: &Player, language: Language) -> Vec<String> {
    let mut stage = Stage::of(&player.run, SIZES[0], language);
    frame(&player.run, &mut stage, player.now);
    stage.results()
}

#[test]
fn a_crashed_holders_headline_is_its_crash_and_then_its_expired_session() {
    let mut player = Player::open(KNOWN, "1/zookeeper-lock-sandbox");
    player.press("Queue a client").watch(6.0).press("Crash the holder").watch(0.5);
    assert_eq!(results(&player, Language::English), ["Client 1 has crashed, and still holds the lock"]);

    player.watch(20.0);
    assert_eq!(results(&player, Language::English), ["1 woken when Client 1's session expired"]);
    assert_eq!(results(&player, Language::SimplifiedChinese), ["唤醒 1 个（客户端 1 的会话过期）"]);
}

#[test]
fn a_crowds_refusals_are_not_announced() {
    let mut player = Player::open(KNOWN, "1/redis-lock-sandbox");
    player.press("Add a client").watch(6.0);
    assert!(queue(&player.scene().panels).waiters.iter().any(|waiter| waiter.refusals > 0), "{player}");
    assert_eq!(results(&player, Language::English), ["Client 1 holds the lock"]);
}

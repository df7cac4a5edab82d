//! What the stage says without words: its colours, shapes, dots and outcomes, and that it stays still.

use super::live::{SIZES, frame, sandboxes};
use crate::catalogue::{KNOWN, run};
use faultline_figure::ShownRun;
use faultline_figure::live::{Grade, Observer, Outcome, Pace};
use faultline_figure::outline::RowKind;
use faultline_figure::ownership::Colour;
use faultline_picture::flow::Area;
use faultline_picture::live::figure::{Animation, Figure};
use faultline_picture::live::{Key, Sprite, Stage};
use faultline_sim::time::{Instant, Span};
use faultline_testkit::Player;
use faultline_text::Language;
use std::collections::{BTreeMap, BTreeSet};

/// The end of a try, on a laptop.
struct Ending {
    player: Player,
    outcome: Outcome,
    sprites: Vec<Sprite>,
}

impl Ending {
    fn of(sandbox: &str, index: usize) -> Ending {
        let mut player = Player::open(KNOWN, &format!("1/{sandbox}-sandbox"));
        let mut outcome = None;
        player.follow(index, &mut |_, stop| outcome = stop.outcome.clone());

        let mut stage = Stage::of(&player.run, SIZES[2], Language::English);
        stage.mark(outcome.as_ref());
        let sprites = frame(&player.run, &mut stage, player.now);
        Ending { player, outcome: outcome.unwrap(), sprites }
    }

    fn node(&self, name: &str) -> &Sprite {
        node(&self.sprites, &self.player.run, name)
    }

    /// The element of a node that has these words, after those that are drawn just before it.
    fn row(&self, name: &str, words: &str) -> String {
        let elements = self.node(name).elements();
        let position = elements.iter().position(|element| element.contains(&format!(">{words}<")));
        let position = position.unwrap_or_else(|| panic!("{name} does not show {words}: {elements:#?}"));
        elements[position.saturating_sub(1)..=position].concat()
    }

    fn dots_at(&self, name: &str) -> usize {
        let node = self.player.run.topology.named(name).unwrap();
        self.sprites.iter().filter(|sprite| matches!(sprite.key, Key::Queued(own, ..) if own == node)).count()
    }
}

fn node<'s>(sprites: &'s [Sprite], run: &ShownRun, name: &str) -> &'s Sprite {
    sprites.iter().find(|sprite| sprite.key == Key::Node(run.topology.named(name).unwrap())).unwrap()
}

fn texts(sprite: &Sprite) -> Vec<&str> {
    sprite.elements().into_iter().filter(|element| element.starts_with("<text")).collect()
}

#[test]
fn the_lock_and_the_data_have_their_owners_colours() {
    let broken = Ending::of("redis-lock", 1);
    assert!(broken.node("c1").svg.contains("body client fill0") && broken.node("c2").svg.contains("body client fill1"));
    assert!(broken.row("m", "Client 2").contains("fill1"));
    assert!(broken.row("r", "Client 1").contains("fill0"));
    assert!(broken.node("r").svg.contains("struck stroke1") && broken.node("r").svg.contains("body wrong"));

    let fixed = Ending::of("redis-lock", 2);
    assert!(fixed.row("r", "Client 2").contains("fill1"));
    assert!(!fixed.node("r").svg.contains("struck") && fixed.node("r").svg.contains("body good"));
    assert_eq!((fixed.outcome.grade, fixed.outcome.failure.map(|it| it.id)), (Grade::Good, Some("one-holder")));
}

#[test]
fn a_lock_that_one_client_hands_on_has_the_next_ones_colour() {
    assert!(Ending::of("redis-lock", 0).row("m", "Client 2").contains("fill1"));
}

#[test]
fn a_release_wakes_the_next_waiter_or_the_whole_herd() {
    let count =
        |ending: &Ending, words: &str| ending.sprites.iter().map(|it| it.svg.matches(words).count()).sum::<usize>();
    let marks = [">1 woken<", ">4 woken<", " woken fill", ">gets the lock<", ">waits again<", "class=\"watch"];
    let [chain, herd] = [0, 3].map(|index| Ending::of("zookeeper-lock", index));
    assert_eq!(marks.map(|mark| count(&chain, mark)), [1, 0, 1, 1, 0, 1]);
    assert_eq!(marks.map(|mark| count(&herd, mark)), [0, 1, 4, 1, 3, 3]);
}

#[test]
fn every_lock_can_add_a_client_that_asks_for_it() {
    for lock in ["redis-lock", "redlock", "memcached-lock"] {
        let mut player = Player::open(KNOWN, &format!("1/{lock}-sandbox"));
        player.press("Add a client").watch(2.0).press("Add a client");
        assert_eq!(player.status("c4"), "Acquiring", "{player}");
    }
}

#[test]
fn the_front_pages_tries_show_only_the_lock_and_the_writes() {
    for index in 0..3 {
        let Player { run, now, .. } = Ending::of("redis-lock", index).player;
        let mut observer = Observer::default();
        let mut kinds = BTreeSet::new();
        for event in run.trace.event_at(run.warmed_up())..=run.trace.event_at(now) {
            let mut moment = observer.moment(&run, event);
            moment.trim_for(&run, &run.composition().tries[index]);
            kinds.extend(moment.flights.iter().map(|flight| run.trace.message(flight.message).name.kind));
        }
        assert!(
            kinds.contains("write") && !kinds.iter().any(|it| it.contains("subscribe") || it.contains("renew")),
            "{kinds:?}"
        );
    }
}

#[test]
fn an_ending_keeps_its_decisive_messages() {
    let ending = Ending::of("notify", 2);
    let messages: Vec<_> = ending.sprites.iter().filter(|it| matches!(it.key, Key::Message(_))).collect();
    assert!(matches!(&messages[..], [only] if only.svg.contains("statement")));
    assert!(ending.node("b").svg.contains("¥30"), "the message has arrived");
}

#[test]
fn a_rejected_write_rests_at_its_receiver_and_says_so() {
    let ending = Ending::of("aws-2025", 2);
    let write = ending.sprites.iter().find(|it| matches!(it.key, Key::Message(_))).unwrap();
    assert!(write.svg.contains(">Apply 2 (rejected)<") && !write.svg.contains("delayed"), "{}", write.svg);

    let [label, receiver] = [write, ending.node("route53")].map(|sprite| sprite.bounds.unwrap());
    let around = Area { x: label.x - 20.0, y: label.y - 20.0, width: label.width + 40.0, height: label.height + 40.0 };
    assert!(around.meets(&receiver), "{label:?} is far from {receiver:?}");
}

#[test]
fn a_value_has_the_colour_of_the_client_that_wrote_it() {
    let stale = Ending::of("cache-beside-database", 1);
    assert!(stale.node("c").svg.contains("tint fill0") && stale.node("db").svg.contains("tint fill1"));

    // The replica that the partition cuts off still has Client 1's earlier value, although Client 2 has just read it.
    let partitioned = Ending::of("partitioned-register", 1);
    assert!(!partitioned.node("s2").svg.contains("fill1") && !partitioned.node("s2").svg.contains("struck"));
}

#[test]
fn each_order_keeps_its_colour_through_the_outbox_and_the_broker() {
    let ending = Ending::of("outbox", 0);
    for (order, colour) in [(1, "fill0"), (2, "fill1")] {
        assert!(ending.row("a", &format!("order {order}")).contains(colour));
        assert!(ending.row("b", &format!("order {order}")).contains(colour));
        assert!(ending.row("mq", &order.to_string()).contains(colour));
    }
}

#[test]
fn steps_have_the_same_colours() {
    let run = run("1/redis-lock-pause");
    let outline = run.outline();
    let colours: BTreeMap<_, _> = outline.columns.iter().map(|it| (it.name.en.to_string(), it.colour)).collect();
    assert_eq!([colours["Client 1"], colours["Client 2"], colours["Redis"]], [Some(Colour(0)), Some(Colour(1)), None]);

    for row in &outline.rows {
        let RowKind::Messages(arrow) = &row.kind else { continue };
        let client = arrow.from.iter().chain(&arrow.to).find_map(|column| outline.columns[*column].colour);
        assert_eq!(row.colour, client, "{}", row.label);
    }
}

#[test]
fn a_programs_workers_have_colours_without_declaring_any() {
    let source = "
class Worker(Node):
    def main(self):
        redis.set('owner', self.name)

redis = Redis()
workers = many(Worker, 2)
";
    let run = ShownRun::of(faultline_scenario::Scenario::of(faultline_scenario::program::compile(source).unwrap()));
    let sprites = frame(&run, &mut Stage::of(&run, SIZES[2], Language::English), run.trace.end());

    let nodes: Vec<&Sprite> = sprites.iter().filter(|sprite| matches!(sprite.key, Key::Node(_))).collect();
    for colour in ["dark fill0", "dark fill1"] {
        assert_eq!(nodes.iter().filter(|node| node.svg.contains(colour)).count(), 1, "{colour}");
    }
    assert!(node(&sprites, &run, "redis").svg.contains("mark fill1"));
}

#[test]
fn every_dot_is_a_request_and_the_chart_counts_them() {
    for (sandbox, queued) in [("cache-under-load-stream", 11), ("peak-shaving-stream", 22)] {
        let ending = Ending::of(sandbox, 1);
        let requests = ending.player.contents().into_iter().find(|line| line.starts_with("db: requests")).unwrap();
        assert_eq!((ending.dots_at("db"), requests.split(' ').count() - 2), (queued, queued), "{requests}");

        let chart = ending.sprites.iter().find(|sprite| sprite.key == Key::Subject).unwrap();
        assert_eq!(chart.description.as_deref(), Some(&*format!("Requests at Database {queued}")));
        assert!(ending.outcome.headline.en.starts_with(&queued.to_string()));
    }
}

#[test]
fn round_robin_fills_the_slow_providers_queue_and_least_active_does_not() {
    // Three workers and a queue of eight.
    let broken = Ending::of("load-balancer-stream", 1);
    assert!(broken.dots_at("p1") >= 10 && broken.dots_at("p2") <= 3);
    assert!(broken.sprites.iter().any(|sprite| sprite.svg.contains("late")));
    assert!(Ending::of("load-balancer-stream", 2).dots_at("p1") <= 5);
}

#[test]
fn a_providers_failover_is_not_red() {
    let mut player = Player::open(KNOWN, "1/load-balancer-weights-sandbox");
    assert_eq!(player.watch(3.0).tap("p1", "Crash").watch(40.0).violations(), [""; 0]);
}

#[test]
fn nodes_keep_their_places_across_tries() {
    let mut moved = BTreeSet::new();
    // The ring's servers stand where their points are.
    for mut player in sandboxes().filter(|player| !player.link().contains("ring-sandbox")) {
        let composition = player.run.composition().clone();
        let sandbox = player.run.scenario.sandbox().unwrap();
        let mut places = BTreeMap::new();
        for index in 0..composition.tries.len() {
            let mut stages = Vec::new();
            player.follow(index, &mut |Player { run, now, .. }, _| {
                if stages.is_empty() {
                    stages.extend(SIZES.map(|size| Stage::of(run, size, Language::English)));
                }
                if !Observer::default().moment(run, run.trace.event_at(*now)).partitions.is_empty() {
                    return;
                }

                // A longer queue needs other places.
                let clients = run.topology.nodes.iter().filter(|node| node.name.starts_with('c')).count();
                for (screen, stage) in stages.iter_mut().enumerate() {
                    for sprite in frame(run, stage, *now) {
                        let Key::Node(node) = sprite.key else { continue };
                        let place = sprite.at * stage.zoom();
                        if (*places.entry((screen, clients, run.topology.name(node))).or_insert(place) - place).length()
                            > 0.5
                        {
                            moved.insert(format!("{} in try {index} at {:?}", sandbox.spec.id, SIZES[screen]));
                        }
                    }
                }
            });
        }
    }
    assert!(moved.is_empty(), "{moved:#?}");
}

#[test]
fn an_untouched_sandbox_is_quiet() {
    for player in sandboxes() {
        let sprites = frame(&player.run, &mut Stage::of(&player.run, SIZES[2], Language::English), player.now);
        for sprite in sprites.iter().filter(|sprite| matches!(sprite.key, Key::Node(_))) {
            for noise in [">Idle<", ">Up<", ">Ready<", ">–<"] {
                assert!(!sprite.svg.contains(noise), "{}: {noise}", player.link());
            }
        }
    }
}

#[test]
fn no_text_changes_between_two_events() {
    for link in ["1/redis-lock-pause", "1/2pc-all-yes", "1/raft-stale-read"] {
        let run = run(link);
        let mut stage = Stage::of(&run, SIZES[0], Language::English);
        let mut observer = Observer::default();
        for event in 0..run.len().min(60) - 1 {
            let shot = stage.shot(&run, &run.scene(event), &observer.moment(&run, event));
            let [from, to] = [event, event + 1].map(|event| run.trace.event(event).at);
            let later = from + Span::micros(to.since(from).as_micros() / 2);
            let [first, second] = [from, later].map(|at| shot.frame(at.as_micros() as f64));

            // A lease's expiry and a message's loss are not events of their own.
            for (one, other) in
                first.iter().zip(&second).filter(|(_, it)| !it.svg.contains("expired") && !it.svg.contains("dropped"))
            {
                assert_eq!(texts(one), texts(other), "{link} {event}");
            }
        }
    }
}

/// The left and the right edge of each rectangle in some SVG.
fn spans(svg: &str) -> Vec<(f64, f64)> {
    let number = |rect: &str, name: &str| -> f64 {
        let value = rect.split_once(&format!(" {name}=\"")).and_then(|(_, rest)| rest.split_once('"'));
        value.map_or(0.0, |(value, _)| value.parse().unwrap())
    };
    let rects = svg.split("<rect").skip(1).filter_map(|rest| Some(rest.split_once('>')?.0));
    rects.map(|rect| (number(rect, "x"), number(rect, "x") + number(rect, "width"))).collect()
}

#[test]
fn the_edge_of_a_phone_cuts_no_padlock() {
    let mut player = Player::open(KNOWN, "1/redis-lock-sandbox");
    player.press("Add a client").watch(2.0);
    for size in SIZES {
        let sprites = frame(&player.run, &mut Stage::of(&player.run, size, Language::English), player.now);
        let holder = node(&sprites, &player.run, "c1");
        assert!(holder.svg.contains("shackle"), "{player}");
        assert!(spans(&holder.svg).iter().all(|(left, _)| holder.at.x + left >= 0.0), "{size:?}");
    }
}

#[test]
fn a_gif_has_the_whole_of_a_status_that_is_wider_than_its_client() {
    let run = run("1/redis-lock-pause?figure.hide=m&figure.controls=");
    let pace = Pace::of(&run);
    let figure = Figure::of(&run, &pace, Language::English, 800.0);
    let position = pace.position_of(Instant::START + Span::seconds(35));
    let sheet =
        Animation::of(&figure, &[position, pace.position_of(Instant::START + Span::micros(41_003_000))]).into_sheet();

    let cell = sheet.svg.split("<svg x=").find(|cell| cell.contains("still thinks")).expect("a false belief");
    let view_box = cell.split_once("viewBox=\"").unwrap().1.split_once('"').unwrap().0;
    let numbers: Vec<f64> = view_box.split(' ').map(|number| number.parse().unwrap()).collect();
    let zoom = cell.split_once("scale(").map_or(1.0, |(_, rest)| rest.split_once(')').unwrap().0.parse().unwrap());
    for (left, right) in spans(cell.split_once("</svg>").unwrap().0) {
        assert!(numbers[0] <= left * zoom && right * zoom <= numbers[0] + numbers[2], "{left}–{right} in {view_box}");
    }
}

mod release {
    use super::*;
    use faultline_sim::trace::StepKind;

    #[test]
    #[ignore = "release"]
    fn no_ending_draws_a_delivered_message_as_in_flight() {
        let mut delivered = 0;
        for listed in KNOWN.sandboxes() {
            let sandbox = listed.scenario_spec.id.strip_suffix("-sandbox").unwrap();
            let tries = run(&format!("1/{sandbox}-sandbox")).composition().tries.len();
            for index in 0..tries {
                let Ending { player, outcome, .. } = Ending::of(sandbox, index);
                let trace = &player.run.trace;
                for size in SIZES {
                    let mut stage = Stage::of(&player.run, size, Language::English);
                    stage.mark(Some(&outcome));
                    for sprite in frame(&player.run, &mut stage, player.now) {
                        let Key::Message(message) = sprite.key else { continue };
                        let last = trace.message(message).ends.last().map(|end| trace.steps[*end as usize]);
                        let has_arrived =
                            last.is_some_and(|step| step.at <= player.now && matches!(step.kind, StepKind::Deliver(_)));
                        let description = sprite.description.unwrap();
                        let says_so = description.ends_with("(delivered)") || description.ends_with("(rejected)");
                        assert_eq!(says_so, has_arrived, "{sandbox}, try {index}: {description}");
                        delivered += usize::from(has_arrived);
                    }
                }
            }
        }
        assert!(delivered > 0);
    }
}

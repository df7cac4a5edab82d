//! The reason under *Beyond its assumptions* has all that its run needs, and nothing else.

use super::*;
use faultline_check::PropertyKind;
use faultline_protocol::assumptions::DUPLICATES;
use faultline_protocol::{Assumptions, Clocks};
use faultline_scenario::Scenario;
use faultline_scenario::assumed::in_force;
use faultline_scenario::assumptions::{breach, free_actions};
use faultline_search::verdicts::Beyond;
use faultline_sim::disk::{RESUME, STALL};
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{NodeId, Stretch, StretchKind};

const STEPS: u64 = 40_000;

/// What a design tolerates.
#[derive(Clone)]
struct Granted {
    assumptions: Assumptions,
    actions: usize,
    may_stay_down: Vec<NodeId>,
    may_stay_stalled: Vec<NodeId>,
    allows_endless_partition: bool,
}

impl Granted {
    fn of(run: &ShownRun) -> Granted {
        Granted {
            assumptions: in_force(&run.scenario, &run.topology),
            actions: free_actions(&run.scenario, &run.topology).unwrap_or(0).into(),
            may_stay_down: Vec::new(),
            may_stay_stalled: Vec::new(),
            allows_endless_partition: false,
        }
    }

    /// Grants exactly what a phrase says, as its reader would.
    fn grant(&mut self, phrase: &str, run: &ShownRun) {
        let assumptions = &mut self.assumptions;
        let is_named = |node: &NodeId, name| run.topology.display_name(*node).en.replace(' ', "") == name;
        let mut words =
            phrase.split(' ').filter(|word| !["with", "if"].contains(word)).map(str::to_owned).collect::<Vec<_>>();
        // "Worker 1" is one name.
        if words.len() > 2 && words[0].starts_with(char::is_uppercase) && words[1].parse::<u8>().is_ok() {
            let number = words.remove(1);
            words[0] += &number;
        }
        let nodes = (0..run.topology.nodes.len() as u8).map(NodeId);
        let node = |name| nodes.clone().find(|node| is_named(node, name)).unwrap_or_else(|| panic!("{phrase}"));
        let length = |number, unit| Some(format!("{number}{unit}").parse::<Span>().expect("a length"));
        match words.iter().map(String::as_str).collect::<Vec<_>>()[..] {
            [count, "fault" | "faults"] => assumptions.faults = count.parse().expect("a number"),
            [count, "action" | "actions"] => self.actions = count.parse().expect("a number"),
            [name, "never", "restarts"] => self.may_stay_down.push(node(name)),
            [name, "has", "a", "disk", "that", "stays", "stalled"] => self.may_stay_stalled.push(node(name)),
            ["a", "partition", "never", "heals"] => self.allows_endless_partition = true,
            ["a", "pause", "lasts", number, unit] => assumptions.pause_max = length(number, unit),
            ["a", "node", "stays", "down", "too", "long", "(for", "example", number, unit, ..] => {
                assumptions.downtime_max = length(number, unit.trim_end_matches(';'));
            }
            ["a", .., "lasts", number, unit] => assumptions.delay_max = length(number, unit),
            ["a", "message", "is", "duplicated"] => assumptions.excluded.retain(|key| *key != DUPLICATES),
            [name, "crashes" | "pauses"] | [name, "starts", "a", "background", "task", _, _, "late"] => {
                assumptions.reliable.retain(|it| *it != node(name));
            }
            [name, "has", "a", "faulty", "clock"] => {
                assumptions.reliable.retain(|it| *it != node(name));
                assumptions.clocks = Clocks::Unreliable;
            }
            [name, "has", "a", "stalled", "disk"] => {
                assumptions.reliable.retain(|it| *it != node(name));
                assumptions.pause_max = None;
            }
            _ => panic!("an unknown reason: {phrase}"),
        }
    }

    fn contains(&self, run: &ShownRun, is_liveness: bool, violation: Instant) -> bool {
        let Scenario { faults, protocol, .. } = &run.scenario;
        let is_action = |it: &&Fault| matches!(it, Fault::CustomFault { key, .. } if protocol.requests().contains(key));
        let is_counted = |it: &&Fault| !(it.is_recovery() || it.is_free_choice() || matches!(it, Fault::First { .. }));
        let count =
            faults.iter().filter(is_counted).count() - faults.iter().filter(is_action).count().min(self.actions);

        let is_endless = |it: &Fault| is_liveness && matches!(it, Fault::Partition { lasting: None, .. });
        let is_allowed = |it: &Fault| {
            if is_endless(it) { self.allows_endless_partition } else { breach(&self.assumptions, it).is_none() }
        };
        let of_disks =
            |wanted| faults.iter().filter(move |it| matches!(it, Fault::CustomFault { key, .. } if *key == wanted));
        let has_resumed = of_disks(STALL)
            .filter_map(Fault::node)
            .all(|node| self.may_stay_stalled.contains(&node) || of_disks(RESUME).any(|it| it.node() == Some(node)));
        let down = down_at_the_end(run);
        let has_recovered =
            down.len() <= self.assumptions.stops.into() || down.iter().all(|node| self.may_stay_down.contains(node));
        let is_in_time = |stretch: &Stretch| {
            let at = |event| run.trace.event(event).at;
            let ends =
                if is_liveness { stretch.to.map(at) } else { Some(stretch.to.map_or(violation, at).min(violation)) };
            self.assumptions.downtime_max.zip(ends).is_none_or(|(longest, ends)| ends <= at(stretch.from) + longest)
        };
        let restarts_in_time = run.trace.stretches.iter().filter(|it| it.what == StretchKind::Down).all(is_in_time);
        restarts_in_time
            && count <= self.assumptions.faults.into()
            && faults.iter().all(is_allowed)
            && ((has_recovered && has_resumed) || !is_liveness)
    }
}

fn down_at_the_end(run: &ShownRun) -> Vec<NodeId> {
    let lasting = run.trace.stretches.iter().filter(|it| it.what == StretchKind::Down && it.to.is_none());
    lasting.map(|it| it.node).collect()
}

fn phrases(beyond: &Beyond) -> Vec<&str> {
    let (_, condition) = beyond.sentence.en.split_once("” is violated ").expect("a reason");
    let condition = condition.split(". Threshold").next().expect("a reason").trim_end_matches('.');
    let phrases = condition.split(", ").flat_map(|part| part.split(" and "));
    phrases.map(|phrase| phrase.trim_end_matches(" (a background task that starts over 100 ms late)")).collect()
}

fn assert_is_exact(beyond: &Beyond) {
    let found = &beyond.counterexample;
    let scenario = Link::read(&found.link, KNOWN).expect("a link").scenario;
    let is_liveness = scenario.property(&found.property).is_ok_and(|it| it.kind == PropertyKind::Eventually);
    let run = ShownRun::of(scenario.clone());
    let context = format!("{} {}", beyond.sentence, found.link);

    let phrases = phrases(beyond);
    let granting = |phrases: &[&str]| {
        let mut granted = Granted::of(&run);
        for phrase in phrases.iter() {
            granted.grant(phrase, &run);
        }
        granted.contains(&run, is_liveness, found.instant)
    };
    assert!(granting(&phrases) && !granting(&[]), "{context}");

    // One assumption covers all faults of a node, and one number both faults and actions.
    for phrase in &phrases {
        let subject = |phrase: &str| match phrase.split(' ').collect::<Vec<_>>()[..] {
            [.., "fault" | "faults" | "action" | "actions"] => "number".to_owned(),
            ["if", name, "crashes" | "pauses" | "starts", ..] | ["if", name, "has", "a", "faulty" | "stalled", _] => {
                name.to_owned()
            }
            _ => phrase.to_owned(),
        };
        let others: Vec<&str> = phrases.iter().copied().filter(|other| subject(other) != subject(phrase)).collect();
        assert!(!granting(&others), "“{phrase}” is needless: {context}");
    }

    // The violation needs each fault, and each node that is said to stay down.
    let holds = |faults: Vec<Fault>| {
        let run =
            ShownRun::of(Scenario { faults, until: scenario.until.times(2) + Span::seconds(120), ..scenario.clone() });
        // Without an earlier fault, a restart at a fixed time can come too late.
        let mut granted = Granted::of(&run);
        for phrase in phrases.iter() {
            granted.grant(phrase, &run);
        }
        let is_too_late =
            granted.assumptions.downtime_max.is_some() && !granted.contains(&run, is_liveness, found.instant);
        !violated(&run).contains(&&*found.property) || is_too_late
    };
    for index in (0..scenario.faults.len()).filter(|index| !scenario.faults[*index].is_recovery()) {
        assert!(holds([&scenario.faults[..index], &scenario.faults[index + 1..]].concat()), "fault {index}: {context}");
    }
    for name in phrases.iter().filter_map(|it| it.strip_prefix("if ")?.strip_suffix(" never restarts")) {
        let mut nodes = (0..run.topology.nodes.len() as u8).map(NodeId);
        let node = nodes.find(|node| run.topology.display_name(*node).en == name).expect("a node");
        let restart = Fault::Restart { node, injection_point: InjectionPoint::At(Instant::START + scenario.until) };
        assert!(holds([&scenario.faults[..], &[restart]].concat()), "{name} may restart: {context}");
    }
}

/// Each breaks something else first. `NODES` stands for all of a program's nodes.
const ASSUMPTIONS: [&str; 6] = [
    "assume.faults=0&assume.max-downtime=100ms",
    "assume.faults=0",
    "assume.faults=1&assume.stops=1",
    "assume.reliable=NODES&assume.max-delay=100ms",
    "assume.faults=0&assume.reliable=NODES&assume.max-pause=100ms&assume.max-delay=100ms&assume.clocks=synchronized",
    "assume.max-pause=100ms&assume.max-delay=100ms&assume.clocks=synchronized",
];

/// Checks every reason, and returns their phrases.
fn reasons(source: &str, query: &str) -> Vec<String> {
    let names: Vec<&str> = run_of(source, "").topology.nodes.iter().map(|node| node.name).collect();
    let verdicts = verdicts_of(source, &query.replace("NODES", &names.join(",")), STEPS);
    verdicts.beyond.iter().for_each(assert_is_exact);
    verdicts.beyond.iter().map(|beyond| phrases(beyond).join(" + ")).collect()
}

#[test]
fn a_node_that_must_stay_down_is_the_reason_and_not_the_number_of_faults() {
    let reasons = reasons(&design("restart-replays-request.py"), "assume.faults=1");
    assert!(matches!(&reasons[..], [only] if only.ends_with("never restarts") && !only.contains('+')), "{reasons:?}");
}

const LEASE: &str = "\
class Holder(Node):
    has_overrun = durable(False)
    def main(self):
        expiry = now() + seconds(10)
        sleep(seconds(1))
        self.has_overrun = now() > expiry
holder = Holder()
@always
def within_the_lease():
    return not holder.has_overrun
";

const OUTAGE: &str = "\
class Server(Node):
    def ping(self):
        pass
class Client(Node):
    has_given_up = False
    def main(self):
        for attempt in range(10):
            try:
                return server.ping()
            except Timeout:
                pass
        self.has_given_up = True
client, server = Client(), Server()
@always
def served():
    return not client.has_given_up
";

const COUNTED: &str = "\
class Server(Node):
    hits = 0
    @action
    def click(self):
        self.hits += 1
    def hit(self):
        self.hits += 1
class Client(Node):
    def main(self):
        server.hit(wait=False)
client, server = Client(), Server()
@always
def few():
    return server.hits <= 2
";

#[test]
fn each_kind_of_assumption_is_named_with_what_the_run_needs() {
    let with = |source: &str, options: &str| reasons(&format!("{source}assume({options})\n"), "");
    assert_eq!(with(LEASE, "max_pause=seconds(2), clocks='synchronized'"), ["if a pause lasts 9.1 s"]);
    let lengths =
        with(OUTAGE, "faults=1, reliable=[client], max_pause=seconds(2), max_delay=ms(500), max_downtime=seconds(2)");
    assert!(lengths[0].starts_with("if a node stays down too long ") && !lengths[0].contains('+'), "{lengths:?}");
    assert_eq!(with(LEASE, "faults=0, reliable=[holder]").len(), 1);
    assert_eq!(with(COUNTED, "faults=0, actions=1, duplicates=False, reliable=[client]"), ["with 2 actions"]);

    let once = rewritten(&rewritten(COUNTED, "    @action\n", ""), "<= 2", "<= 1");
    assert_eq!(with(&once, "duplicates=False, reliable=[client]").len(), 1);
}

fn reasons_of_all(sources: impl Iterator<Item = String>) -> Vec<String> {
    sources.flat_map(|source| ASSUMPTIONS.map(|query| reasons(&source, query))).flatten().collect()
}

#[test]
fn granting_a_reason_puts_its_run_inside_and_no_reason_is_needless() {
    let sources = ["commit.py", "lock.py"].map(|file| source_of(file).to_owned());
    let all = reasons_of_all(sources.into_iter().chain([LEASE.to_owned()]).chain((0..4).map(soundness::generated)));
    for kind in ["fault", "never restarts", "crashes", "lasts", " + "] {
        assert!(all.iter().any(|reason| reason.contains(kind)), "{kind}: {all:#?}");
    }
}

mod release {
    use super::*;

    #[test]
    #[ignore = "release"]
    fn the_reasons_of_many_programs_are_exact() {
        let examples = EXAMPLES.iter().map(|example| example.source.to_owned());
        let corpus = broken::Broken::all(broken::TUNING).into_iter().map(|broken| broken.source);
        assert!(reasons_of_all(examples.chain(corpus).chain((4..40).map(soundness::generated))).len() >= 100);
    }
}

//! Load-balancing algorithms, checked against other projects' published test vectors (`tests/vectors/`).

#[path = "support/command.rs"]
mod command;

use command::streams;
use faultline_catalogue::CATALOGUE;
use faultline_cli::{BAD_INPUT, FINE};
use faultline_components::balancing::algorithms::{EnvoyRing, Maglev, NginxRing, NginxSmooth, jump};
use faultline_components::balancing::{Balancer, Fleet, Provider, Request};
use faultline_figure::wire::WireShownRun;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::run::Run;
use serde_json::Value;
use std::collections::BTreeSet;
use std::fs;

/// The rows of a CSV file, without its header.
fn rows(name: &str) -> Vec<Vec<String>> {
    let path = format!("{}/tests/vectors/{name}", env!("CARGO_MANIFEST_DIR"));
    let text = fs::read_to_string(path).unwrap();
    let rows: Vec<Vec<String>> = text.lines().skip(1).map(fields).collect();
    assert!(!rows.is_empty());
    rows
}

/// Splits a CSV line. Quoted fields may contain commas and escaped quotes.
fn fields(line: &str) -> Vec<String> {
    let mut fields = vec![String::new()];
    let mut quoted = false;
    let mut characters = line.chars().peekable();
    while let Some(character) = characters.next() {
        let last = fields.last_mut().unwrap();
        match character {
            '"' if quoted && characters.peek() == Some(&'"') => last.extend(characters.next()),
            '"' => quoted = !quoted,
            ',' if !quoted => fields.push(String::new()),
            other => last.push(other),
        }
    }
    fields
}

fn numbers<T: std::str::FromStr<Err: std::fmt::Debug>>(field: &str) -> Vec<T> {
    field.split(' ').map(|number| number.parse().unwrap()).collect()
}

fn fleet(names: &str, weights: &[u32]) -> Fleet {
    Fleet::of(names.split(' ').zip(weights).map(|(name, weight)| Provider::new(name, *weight)).collect())
}

fn request(key: &[u8]) -> Request<'_> {
    Request { key, draw: &|_| 0 }
}

/// A temporary file of keys, removed on drop.
struct KeyFile(std::path::PathBuf);

impl KeyFile {
    fn of(name: &str, lines: &[String]) -> KeyFile {
        let path = std::env::temp_dir().join(format!("faultline-{}-{name}", std::process::id()));
        fs::write(&path, lines.join("\n")).unwrap();
        KeyFile(path)
    }

    fn path(&self) -> &str {
        self.0.to_str().unwrap()
    }
}

impl Drop for KeyFile {
    fn drop(&mut self) {
        let _ = fs::remove_file(&self.0);
    }
}

#[test]
fn nginx_smooth_has_the_published_running_weights() {
    let fleet = fleet("a b c", &[5, 1, 1]);
    let mut smooth = NginxSmooth::default();
    for row in rows("smooth_wrr.csv") {
        let picked = smooth.pick(&request(b""), &fleet).unwrap();
        assert_eq!(&*fleet.get(picked).unwrap().name, row[3], "pick {}", row[1]);
        let after: Vec<i64> = numbers(&row[4]);
        assert_eq!(smooth.current_weights().collect::<Vec<_>>(), after, "pick {}", row[1]);
    }
}

#[test]
fn jump_has_the_published_buckets() {
    for row in rows("jump_hash.csv") {
        let [key, buckets, expected] = [0, 1, 2].map(|column: usize| row[column].parse::<u64>().unwrap());
        assert_eq!(u64::from(jump(key, buckets as u32)), expected, "{row:?}");
    }
}

#[test]
fn maglev_has_the_published_tables() {
    for row in rows("maglev.csv") {
        let hosts = row[0].split(' ').count();
        assert_eq!(row[1], format!("1/{hosts} each"));
        let fleet = fleet(&row[0], &vec![1; hosts]);
        let mut maglev = Maglev::new(row[2].parse().unwrap());
        assert_eq!(maglev.table(&fleet), numbers::<u16>(&row[3]), "{}", row[0]);
    }
}

#[test]
fn envoys_rings_are_the_published_ones() {
    for row in rows("envoy_ring.csv") {
        let fleet = fleet(&row[0], &numbers::<u32>(&row[1]));
        let mut ring = EnvoyRing::new(row[2].parse().unwrap());
        let points: Vec<String> =
            ring.ring(&fleet).points().iter().map(|point| format!("{}:{}", point.position, point.owner)).collect();
        assert_eq!(points.join(" "), row[3], "{}", row[4]);
    }
}

/// Routing recorded from a real nginx: four equal servers, three weighted ones, and one server down.
#[test]
fn nginx_ring_routes_keys_like_nginx() {
    let servers = ["127.0.0.1:8101", "127.0.0.1:8102", "127.0.0.1:8103", "127.0.0.1:8104"];
    let all = fleet(&servers.join(" "), &[1; 4]);
    let mut without = all.clone();
    without.set_available(1, false);
    let weighted = fleet(&servers[..3].join(" "), &[3, 2, 1]);
    for (column, fleet) in [(1, all), (2, weighted), (3, without)] {
        let mut ring = NginxRing::default();
        for row in rows("nginx_ring.csv") {
            let picked = ring.pick(&request(row[0].as_bytes()), &fleet).unwrap();
            assert_eq!(servers[usize::from(picked)], format!("127.0.0.1:{}", row[column]), "{} of {column}", row[0]);
        }
    }
}

/// Envoy's `HostWeightedLargeRing` test: 6,144 points, and each host's share of 6,000 evenly spaced keys.
#[test]
fn a_large_ring_distributes_keys_like_envoy() {
    let fleet = fleet("127.0.0.1:90 127.0.0.1:91 127.0.0.1:92", &[1, 2, 3]);
    let mut ring = EnvoyRing::new(6_144);
    let ring = ring.ring(&fleet);
    assert_eq!(ring.points().len(), 6_144);
    let mut counts = [0; 3];
    for number in 0..6_000 {
        counts[usize::from(ring.owner(number * (u64::MAX / 6_000)).unwrap())] += 1;
    }
    assert_eq!(counts, [987, 1_932, 3_081]);
}

/// Properties that are checked only for the algorithms that guarantee them.
const GUARANTEES: [&str; 4] = ["exact-cycles", "keys-stay", "bounded-load", "least-busy"];

fn link(text: &str) -> Link {
    Link::read(text, Catalogue(CATALOGUE)).unwrap_or_else(|bad| panic!("{}", bad.sentence()))
}

#[test]
fn an_algorithm_is_checked_only_against_its_guarantees() {
    for (parameters, guaranteed) in [
        ("algorithm=random", &[][..]),
        ("algorithm=weighted-random", &[]),
        ("algorithm=round-robin", &["exact-cycles"]),
        // Plain round robin ignores weights.
        ("algorithm=round-robin&weights=3-2-1", &[]),
        ("algorithm=round-robin&warm-up=1s", &[]),
        ("algorithm=naive-weighted&weights=3-2-1", &["exact-cycles"]),
        ("algorithm=nginx-smooth&weights=3-2-1", &["exact-cycles"]),
        ("algorithm=dubbo-smooth", &["exact-cycles"]),
        ("algorithm=least-active", &["least-busy"]),
        ("algorithm=least-connections", &["least-busy"]),
        ("algorithm=least-connections&weights=3-2-1", &[]),
        ("algorithm=shortest-response", &[]),
        ("algorithm=two-choices", &[]),
        ("algorithm=dubbo-ring", &["keys-stay"]),
        ("algorithm=nginx-ring", &["keys-stay"]),
        ("algorithm=ketama", &["keys-stay"]),
        ("algorithm=envoy-ring", &["keys-stay"]),
        ("algorithm=bounded-load", &["keys-stay", "bounded-load"]),
        ("algorithm=maglev", &["keys-stay"]),
        ("algorithm=jump", &["keys-stay"]),
        ("algorithm=rendezvous", &["keys-stay"]),
        ("algorithm=modulo", &["keys-stay"]),
        ("algorithm=ip-hash", &["keys-stay"]),
    ] {
        let run = Run::of(link(&format!("1/load-balancer?{parameters}")).scenario);
        let result = run.verdicts.iter().map(|result| result.property.id);
        let (some, all): (Vec<&str>, Vec<&str>) = result.partition(|id| GUARANTEES.contains(id));
        assert_eq!((some, all.len()), (guaranteed.to_vec(), 5), "{parameters}");
        // The wire format keeps each verdict with its property.
        let decoded = WireShownRun::of(&run.clone().into()).into_run(run.scenario.clone()).unwrap();
        let verdicts = |run: &Run| {
            run.verdicts.iter().map(|result| (result.property.id, result.verdict.clone())).collect::<Vec<_>>()
        };
        assert_eq!(verdicts(&decoded), verdicts(&run), "{parameters}");
    }
}

#[test]
fn searching_for_a_property_that_is_not_guaranteed_is_an_error() {
    let expected = "is not checked, because load-balancer does not guarantee it with these parameters";
    for arguments in [
        &["explore", "load-balancer", "--property", "least-busy"][..],
        &["explore", "1/load-balancer?algorithm=least-active", "--property", "keys-stay"],
        &["check", "load-balancer", "--set", "algorithm=modulo", "--property", "exact-cycles"],
    ] {
        let (code, out, err) = streams(arguments);
        assert_eq!((code, out.as_str()), (BAD_INPUT, ""), "{arguments:?}");
        assert!(err.contains(expected) && err.contains("; expected one of: "), "{arguments:?}: {err}");
    }
    let asked = link("1/load-balancer?algorithm=round-robin");
    let properties = || vec!["least-busy".to_owned()];
    let explored = faultline_search::Request { properties: properties(), ..faultline_search::Request::of(&asked) };
    let checked = faultline_search::Request { properties: properties(), ..faultline_search::Request::of(&asked) };
    for bad in [explored.parameters(Catalogue(CATALOGUE)).err(), checked.model(Catalogue(CATALOGUE)).err()] {
        let sentence = bad.unwrap().sentence();
        assert!(sentence.en.contains(expected) && sentence.zh.contains("不保证该性质"), "{sentence}");
        assert!(sentence.en.contains("exact-cycles") && !sentence.en.contains("keys-stay"), "{sentence}");
    }
}

/// As in nginx and Dubbo, a retry skips providers that the request failed on. Envoy ejects an outlier after five
/// failures.
#[test]
fn a_request_is_tried_once_at_each_provider() {
    for (id, retried) in [
        ("load-balancer-silent-death", None),
        ("load-balancer-mistake-ignores-health", None),
        ("load-balancer-all-failed", None),
        ("load-balancer-outlier-leaves", Some(5)),
    ] {
        let run = Run::of(link(&format!("1/{id}")).scenario);
        let calls = run.trace.messages.iter().map(|message| message.name).filter(|name| name.kind == "call");
        let mut tried = BTreeSet::new();
        let mut requests = BTreeSet::new();
        for call in calls {
            assert!(tried.insert((call.subject, call.to)), "{id}: {call:?} is a second attempt at the same provider");
            requests.insert(call.subject);
        }
        let retries = tried.len() - requests.len();
        assert!(retries > 0 && retried.is_none_or(|retried| retried == retries), "{id}: {retries} retries");
    }
}

const MEMCACHED: &str =
    "10.0.1.1:600,10.0.1.2:300,10.0.1.3:200,10.0.1.4:350,10.0.1.5:1000,10.0.1.6:800,10.0.1.7:950,10.0.1.8:100";

#[test]
fn pick_sends_every_key_where_libmemcached_does() {
    let rows = rows("ketama_weighted.csv");
    let keys: Vec<String> = rows.iter().map(|row| row[0].clone()).collect();
    let file = KeyFile::of("ketama", &keys);
    let (code, out, err) = streams(&["pick", "ketama", "--providers", MEMCACHED, "--keys", file.path()]);
    assert_eq!((code, err.as_str()), (FINE, ""));
    let expected: Vec<String> = rows.iter().map(|row| format!("{}\t{}", row[0], row[1])).collect();
    assert_eq!(out.lines().collect::<Vec<_>>(), expected);
    // An explicit default port changes nothing.
    let with_port = MEMCACHED.replace(':', ":11211:");
    let (_, out, _) = streams(&["pick", "ketama", "--providers", &with_port, "--keys", file.path()]);
    assert_eq!(out.replace(":11211", "").lines().collect::<Vec<_>>(), expected);
}

#[test]
fn pick_prints_the_round_robin_order() {
    let (code, out, err) = streams(&["pick", "nginx-smooth", "--providers", "a:5,b:1,c:1", "--requests=7"]);
    assert_eq!((code, err.as_str()), (FINE, ""));
    let picked: Vec<&str> = out.lines().map(|line| line.split_once('\t').unwrap().1).collect();
    assert_eq!(picked.join(" "), "a a b a c a a");
    // Smooth, naive and unweighted round robin over weights 3, 2 and 1.
    for (algorithm, order) in
        [("dubbo-smooth", "a b a c b a"), ("naive-weighted", "a a a b b c"), ("round-robin", "a b c a b c")]
    {
        let (_, out, _) = streams(&["pick", algorithm, "--providers", "a:3,b:2,c:1", "--requests", "6", "--json"]);
        let picks: Value = serde_json::from_str(&out).unwrap();
        let picked: Vec<&str> =
            picks["picks"].as_array().unwrap().iter().map(|pick| pick["provider"].as_str().unwrap()).collect();
        assert_eq!(picked.join(" "), order, "{algorithm}");
    }
}

/// nginx's `ip_hash` tests: thirty 127.0.x networks over two and three servers.
#[test]
fn pick_distributes_networks_like_nginx_ip_hash() {
    let keys: Vec<String> = (1..=30).map(|network| format!("127.0.{network}.2")).collect();
    let file = KeyFile::of("ip-hash", &keys);
    for (providers, shares) in [("a,b", vec![15, 15]), ("a,b,c", vec![10, 10, 10])] {
        let (code, out, _) = streams(&["pick", "ip-hash", "--providers", providers, "--keys", file.path(), "--json"]);
        let report: Value = serde_json::from_str(&out).unwrap();
        let counted: Vec<u64> =
            report["providers"].as_array().unwrap().iter().map(|one| one["picks"].as_u64().unwrap()).collect();
        assert_eq!((code, counted), (FINE, shares));
    }
}

#[test]
fn pick_reports_invalid_arguments() {
    let file = KeyFile::of("bad", &["127.0.0.1".to_owned(), "nobody".to_owned()]);
    let missing = format!("{}-not-there", file.path());
    for (arguments, named) in [
        (&["pick"][..], "not provided:\n  --providers <LIST>\n  <ALGORITHM>"),
        (&["pick", "magic"], "'magic' for '<ALGORITHM>'\n  [possible values: random, weighted-random"),
        (&["pick", "modulo"], "not provided:\n  --providers"),
        (&["pick", "modulo", "--providers"], "a value is required for '--providers"),
        (&["pick", "modulo", "--providers", "a,,b"], "provider 2 of --providers is empty"),
        (&["pick", "modulo", "--providers", "a,b,a"], "“a” appears twice"),
        (&["pick", "modulo", "--providers", "a,b:0"], "weight “0” for “b”: expected an integer from 1 to 1000000"),
        (&["pick", "modulo", "--providers", "a,b:many"], "invalid weight “many” for “b”"),
        (&["pick", "modulo", "--providers", "::1:5"], "“::1:5” looks like an IPv6 address: write it in brackets"),
        (&["pick", "modulo", "--providers", "a,:5"], "“:5” has no name"),
        (&["pick", "modulo", "--providers", "a,b"], "modulo hashes keys: pass --keys"),
        (
            &["pick", "random", "--providers", "a", "--requests", "0"],
            "'0' for '--requests <N>': expected an integer from 1",
        ),
        (&["pick", "random", "--providers", "a", "--fast"], "unexpected argument '--fast'"),
        (&["pick", "random", "maglev", "--providers", "a"], "unexpected argument 'maglev'"),
        (&["pick", "maglev", "--providers", "a", "--set", "table-size=100"], "must be a prime, not “100”"),
        (
            &["pick", "maglev", "--providers", "a", "--set", "size=7"],
            "unknown parameter “size”; expected one of: virtual-nodes",
        ),
        (&["pick", "random", "--providers", "a", "--keys", &missing], "cannot be read"),
        (&["pick", "ip-hash", "--providers", "a,b", "--keys", file.path()], "line 2: “nobody” is not an IP address"),
        (
            &["pick", "random", "--providers", "a", "--requests", "2", "--keys", file.path()],
            "'--requests <N>' cannot be used with '--keys",
        ),
    ] {
        let (code, out, err) = streams(arguments);
        assert_eq!((code, out.as_str()), (BAD_INPUT, ""), "{arguments:?}");
        assert!(err.contains(named), "{arguments:?}: {err}");
    }
}

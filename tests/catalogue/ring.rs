//! What the hash ring's picture says after each thing that a reader can do to it.

use super::live::{SIZES, frame};
use crate::catalogue::KNOWN;
use faultline_figure::live::Observer;
use faultline_picture::live::{Key, Stage};
use faultline_testkit::Player;
use faultline_text::Language;

/// Server 3's point is at 10 o'clock and Server 2's at 6, so it has the four keys between them.
const THIRD_SERVERS_KEYS: [&str; 4] = ["pam", "ema", "raj", "bea"];

fn open(query: &str) -> Player {
    Player::open(KNOWN, &format!("1/load-balancer-ring-sandbox?{query}"))
}

/// What a screen reader is told, with a key in the field.
fn results(player: &Player, language: Language, key: &str) -> Vec<String> {
    let mut stage = Stage::of(&player.run, SIZES[1], language);
    stage.look_up(key);
    frame(&player.run, &mut stage, player.now);
    stage.results()
}

fn headline(player: &Player) -> String {
    results(player, Language::English, "").remove(0)
}

/// The names on the chips that have this class.
fn named(player: &Player, size: (f64, f64), class: &str) -> Vec<String> {
    let mut names = Vec::new();
    for sprite in frame(&player.run, &mut Stage::of(&player.run, size, Language::English), player.now) {
        for pair in sprite.elements().windows(2).filter(|_| !matches!(sprite.key, Key::Node(_))) {
            let text = pair[1].strip_suffix("</text>").and_then(|text| text.rsplit_once('>'));
            let name = text.map(|(_, text)| text.chars().take_while(char::is_ascii_lowercase).collect::<String>());
            names.extend(name.filter(|name| name.len() == 3 && pair[0].contains(&format!("class=\"{class}"))));
        }
    }
    names.sort();
    names
}

fn sorted<const N: usize>(mut names: [&str; N]) -> [&str; N] {
    names.sort_unstable();
    names
}

#[test]
fn the_moved_keys_have_their_names_on_every_screen() {
    let mut ring = open("");
    ring.press("Add a server").watch(2.0);
    let mut buckets = open("algorithm=modulo");
    buckets.press("Add a server").watch(2.0);

    let composed = (390.0, Stage::height(&ring.run, 390.0, Language::English));
    for size in SIZES.into_iter().chain([composed]) {
        assert_eq!(named(&ring, size, "asks"), sorted(["tia", "sid", "vic"]), "{size:?}");
        assert_eq!(named(&buckets, size, "asks").len(), 9, "{size:?}");
    }
}

#[test]
fn a_crashed_server_keeps_its_keys_until_it_is_marked_down_and_has_not_left() {
    let mut player = open("");
    player.press("Add a server").watch(2.0).tap("p3", "Crash").watch(2.0);
    assert_eq!(
        headline(&player),
        "Server 3 has crashed, but is still in the pool. It keeps its 4 keys until the balancer marks it down."
    );
    assert_eq!(
        results(&player, Language::SimplifiedChinese, "")[0],
        "服务器 3 已宕机，但尚未被摘除。被负载均衡器摘除之前，4 个 key 仍归它。"
    );
    for size in SIZES {
        assert_eq!(named(&player, size, "body fault"), sorted(THIRD_SERVERS_KEYS), "{size:?}");
        assert_eq!(named(&player, size, "asks"), [""; 0], "no key has moved since the crash");
    }

    for _ in 0..12 {
        if headline(&player).starts_with("Server 3 has crashed") {
            player.press("Send a request").watch(8.0);
        }
    }
    assert!(headline(&player).starts_with("4 of 12 keys moved when Server 3 was marked down."), "{player}");
    assert_eq!(named(&player, SIZES[0], "asks"), sorted(THIRD_SERVERS_KEYS));

    player.tap("p3", "Restart").watch(4.0);
    assert!(headline(&player).starts_with("4 of 12 keys moved when Server 3 came back."), "{player}");
}

#[test]
fn a_change_after_a_crash_has_the_headline() {
    let mut player = open("");
    player.tap("p3", "Crash").watch(2.0).press("Add a server").watch(2.0);
    assert!(headline(&player).starts_with("3 of 12 keys moved when Server 4 joined."), "{player}");
}

#[test]
fn removing_the_server_that_was_just_added_has_its_count() {
    let mut player = open("");
    player.press("Add a server").watch(2.0).press("Remove a server").watch(2.0);

    let captions = Observer::default().moment(&player.run, player.event()).captions;
    assert_eq!(captions.last().unwrap().text.en, "Server 4 leaves: 3 of 12 keys move, from Server 4 to Server 2");
    assert_eq!(headline(&player), "3 of 12 keys moved when Server 4 left. 25% of all possible keys move.");
}

#[test]
fn neither_an_angle_nor_a_remainder_is_called_a_keys_hash() {
    let answer = |query| results(&open(query), Language::English, "cy").pop().unwrap();
    assert_eq!(answer("algorithm=modulo"), "Server 1 has “cy”. hash mod 360 = 180, and 180 mod 3 = 0.");
    assert!(answer("").starts_with("Server 3 has “cy”. Its hash, scaled to a circle, is at 220°."), "{}", answer(""));
}

#[test]
fn a_refusal_names_the_range_that_a_sandbox_has() {
    let refusal = |link: &str| faultline_scenario::link::Link::read(link, KNOWN).err().unwrap().to_string();
    for (key, range, values) in [
        ("virtual-nodes", "1 to 160", ["0", "161", "10001"]),
        ("keys", "1 to 100", ["many", "101", "10001"]),
        ("ring-size", "1 to 1024", ["0", "1025", "65537"]),
        ("every", "8ms to ", ["1us", "7ms", "soon"]),
    ] {
        for value in values {
            let refusal = refusal(&format!("1/load-balancer-ring-sandbox?{key}={value}"));
            assert!(refusal.contains(&format!("In a sandbox, {key} must be from {range}")), "{refusal}");
        }
    }
    assert!(refusal("1/load-balancer?virtual-nodes=10001").contains("from 1 to 10000"));
}

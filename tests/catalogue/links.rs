//! Link tests on the real catalogue: round trips of random scenarios, the corpus of released links, and the examples in
//! `docs/reference/links.md`.

use crate::catalogue::KNOWN;
use crate::lease;
use crate::wild::{LIMITS, Picks, any_picks, any_scenario, cases, with_faults};
use faultline_catalogue::CATALOGUE;
use faultline_figure::ShownRun;
use faultline_figure::talk;
use faultline_figure::talk::Talk;
use faultline_protocol::Protocol;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::{Link, mismatch};
use faultline_scenario::notation::{Notation, is_fault_key};
use proptest::prelude::*;
use std::collections::HashMap;
use std::fs;
use std::path::PathBuf;
use std::sync::LazyLock;

/// The catalogue plus one external protocol.
static ALL: LazyLock<Vec<&'static dyn Protocol>> = LazyLock::new(|| {
    let mut all = CATALOGUE.to_vec();
    all.push(&lease::Lease);
    all
});

/// A scenario of any protocol, with faults on events that actually occur.
fn scenario() -> impl Strategy<Value = Scenario> {
    let faults = prop::collection::vec(any_picks(), 0..6);
    (any::<prop::sample::Index>(), any::<u64>(), any::<[u32; 24]>(), faults).prop_map(
        |(protocol, seed, parameters, faults): (prop::sample::Index, u64, [u32; 24], Vec<Picks>)| {
            with_faults(any_scenario(ALL[protocol.index(ALL.len())], seed, &parameters), &faults)
        },
    )
}

proptest! {
    #![proptest_config(cases(192))]

    #[test]
    fn a_random_scenario_round_trips_and_runs_to_the_same_digest(scenario in scenario()) {
        let run = ShownRun::within(scenario.clone(), LIMITS);
        let link = Link::of(scenario).sharing(&run, None);
        let text = link.to_string();
        prop_assert!(text.len() < 2_000, "{}", text);
        let again = Link::read(&text, Catalogue(&ALL));
        let again = again.map_err(|error| TestCaseError::fail(format!("{text}: {}", error.sentence())))?;
        prop_assert_eq!(again.to_string(), text.clone());
        let rerun = ShownRun::within(again.scenario.clone(), LIMITS);
        prop_assert_eq!(again.digest.and_then(|digest| mismatch(digest, rerun.digest)), None);
        prop_assert_eq!((rerun.digest, rerun.len()), (run.digest, run.len()), "{}", text);
        // The first, middle and last events are narrated in both languages.
        for event in [0, run.len() / 2, run.len().saturating_sub(1)] {
            let scene = run.scene(event);
            prop_assert!(!scene.narration.en.is_empty() && !scene.narration.zh.is_empty(), "{} event {}", text, event);
        }
    }

    #[test]
    fn a_corrupted_link_parses_or_gives_a_valid_error(scenario in scenario(), at in 0usize..400, noise in "\\PC{0,6}") {
        let mut text = Link::of(scenario).to_string();
        let at = at.min(text.len());
        text.insert_str(at, &noise);
        if let Err(error) = Link::read(&text, Catalogue(&ALL)) {
            prop_assert!(text.get(error.range.clone()).is_some(), "{:?} in {}", error.range, text);
            prop_assert!(error.nearest.is_some());
            prop_assert!(!error.sentence().zh.is_empty());
        }
    }
}

/// Each case is a link as chat apps, email or people mangle it, and the text that the notice lists as ignored.
#[test]
fn a_mangled_link_opens_and_lists_the_ignored_text() {
    const ORIGINAL: &str = "1/redis-lock-pause?seed=7&t=41s";
    let once = ORIGINAL.replace('?', "%3F").replace('&', "%26").replace('=', "%3D").replace('/', "%2F");
    for (mangled, ignored) in [
        ("1/redis-lock-pause?seed=7&amp;t=41s", ""),
        ("1/redis-lock-pause?seed=7&amp;amp;t=41s", ""),
        ("1/redis-lock-pause&seed=7&t=41s", ""),
        ("1/redis-lock-pause?seed=7?t=41s", ""),
        ("redis-lock-pause?seed=7&t=41s", ""),
        ("1/redis-lock-pause/?seed=7&t=41s", ""),
        ("  1/redis-lock-pause?seed=7&t=41s \n", ""),
        ("https://example.org/lab/#1/redis-lock-pause?\r\nseed=7&\r\nt=41s", ""),
        ("1/redis-lock-pause？seed＝7＆t＝41s", ""),
        ("1/redis-lock-pause?seed=7&#038;t=41s", ""),
        ("https://example.org/lab/#1/redis-lock-pause?seed=7&#x26;t=41s", ""),
        ("1/redis-lock-pause\\?seed\\=7\\&t\\=41s", ""),
        ("https://example.org/lab/#/1/redis-lock-pause?seed=7&t=41s", ""),
        ("https://example.org/lab/s/redis-lock-pause/?seed=7&t=41s", ""),
        ("https://example.org/lab/s/redis-lock-pause/zh/?seed=7&t=41s", ""),
        ("1/redis-lock-pause?seed=7&t=41 s", ""),
        ("1/redis-lock-pause?seed=7&t=41000%20ms", ""),
        ("1/redis-lock-pause?seed=7&t=41s#?secret=AbC123xyZ9", ""),
        ("https://example.org/lab/#1/redis-lock-pause?seed=7&#038;t=41s#?secret=AbC123xyZ9#?secret=0a1b2c3d4e", ""),
        ("https://example.org/lab/s/redis-lock-pause/?seed=7&t=41s#?secret=AbC123xyZ9", ""),
        ("1/redis-lock-pause?seed=7&t=41s%23?secret=AbC123xyZ9", "“#?secret=AbC123xyZ9”"),
        ("1/redis-lock-pause?seed=7&t=41s#comments", "“#comments”"),
        ("https://example.org/lab/#1/redis-lock-pause?seed=7&t=41s#_=_", "“#_=_”"),
        (&once, ""),
        (&format!("https://example.org/lab/%23{}", once.replace('%', "%25")), ""),
        ("1/redis-lock-pause?seed=7&t=41s)", "“)”"),
        ("(https://example.org/lab/#1/redis-lock-pause?seed=7&t=41s).", "“).”"),
        ("<1/redis-lock-pause?seed=7&t=41s>", "“>”"),
        ("1/redis-lock-pause?seed=7&t=41s],", "“],”"),
        ("1/redis-lock-pause?seed=7&t=41s%EF%BC%89%E3%80%82", "“)。”"),
        ("1/redis-lock-pause?seed=7&t=41s，看看这个", "“,看看这个”"),
        ("看：https://example.org/lab/#1/redis-lock-pause?seed=7&t=41s（暂停）", "“(暂停)”"),
        ("1/redis-lock-pause?seed=7&t=41s:~:text=lease%20ended", "“:~:text=lease ended”"),
        ("1/redis-lock-pause?seed=7&t=41s&from=timeline&isappinstalled=0", "“from=timeline”, “isappinstalled=0”"),
        ("1/redis-lock-pause?seed=7&t=41s%20%E2%80%8B", "invisible characters"),
        ("1/redis-lock-pause?seed=7\u{200b}&t=41s\u{feff}", "invisible characters"),
        ("1/redis-lock-pause?seed=7&t=41s&utm_source=chat&utm_medium=a", "“utm_source=chat”, “utm_medium=a”"),
        ("1/redis-lock-pause?fbclid=IwAR0&seed=7&t=41s", "“fbclid=IwAR0”"),
        ("1/redis-lock-pause?seed=7&t=41s)&fbclid=IwAR0", "“fbclid=IwAR0”, “)”"),
    ] {
        let link = Link::read(mangled, KNOWN).unwrap_or_else(|error| panic!("{mangled}: {}", error.sentence()));
        assert_eq!(link.to_string(), ORIGINAL, "{mangled}");
        let note = link.warning().map_or_else(String::new, |note| note.en.to_string());
        assert_eq!(note.strip_prefix("Ignored extra text in the link: ").unwrap_or(&note), ignored);
    }
    assert_eq!(Link::read(ORIGINAL, KNOWN).ok().and_then(|link| link.warning()), None);
}

/// Ambiguous text is never dropped silently. It is an error, with its position in the original input.
#[test]
fn ambiguous_text_is_reported_as_an_error() {
    for (mangled, part, instead) in [
        ("1/2pc?seed=7&amp;crahs=c@12ms", "crahs", Some("crash")),
        ("1/2pc?colour=red&t=2ms)", "colour=red", Some("")),
        ("1/2pc-coordinator-dyes?t=2ms", "2pc-coordinator-dyes", Some("2pc-coordinator-dies")),
        ("1/2pc?drop=c:comit.1:p1", "comit", Some("commit")),
        ("1/2pc?seed=1 2", "1 2", None),
        ("#1/2pc?seed=1#2&t=1ms", "1#2", None),
        ("1/2pc?seed=7&utm_source=chat&t=4", "4", None),
        ("https://example.org/#1/2pc?crash=c@12…", "…", None),
        ("1/2pc-coordinator-d...", "...", None),
        ("1/2pc?seed=7&from=5ms", "from", Some("drop")),
        ("1/2pc?seed=七", "七", None),
        ("1/2pc?until=5s和t=1ms", "5s和t=1ms", None),
        ("1/2pc?until=5s and more", "5s and more", None),
    ] {
        let error = Link::read(mangled, KNOWN).expect_err(mangled);
        assert_eq!((error.part.as_str(), &mangled[error.range.clone()]), (part, part), "{}", error.sentence());
        assert_eq!(error.instead.as_deref(), instead, "{mangled}");
    }
}

#[test]
fn every_kind_of_link_is_the_same_with_the_fragment_of_wordpress() {
    use faultline_link::Address;
    for link in [
        "",
        "1/",
        "1/2pc-coordinator-dies?t=0us&lang=en&picture=timeline&embed=1",
        "1/own?code=eJwDAAAAAAE",
        "1/sql?engine=mysql&embed=1",
        "1/shop?load=1000",
        "1/compare/locks",
        "1/history/eJwDAAAAAA_",
        "1/talk?runs=2pc",
    ] {
        for page in ["", "#", "https://example.org/lab/#"] {
            let framed = format!("{page}{link}#?secret=AbC123xyZ9");
            let written = Address::read(&framed, |address| Ok::<_, ()>(address.text().to_owned()));
            assert_eq!(written.as_deref(), Ok(link), "{framed}");
            assert_eq!((Address::of(&framed).text(), Address::of(&framed).note()), (link, None), "{framed}");
        }
    }
}

#[test]
fn no_parameter_collides_with_a_tracking_parameter() {
    for protocol in CATALOGUE {
        for parameter in protocol.parameters() {
            assert!(
                faultline_link::Address::of(&format!("1/a?{}=1", parameter.key)).note().is_none(),
                "{} of {}",
                parameter.key,
                protocol.id()
            );
        }
    }
}

#[test]
fn no_id_collides_with_the_talk_path() {
    assert!(KNOWN.find(talk::NAME).is_none() && KNOWN.protocol(talk::NAME).is_none());
}

fn corpus_path() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/corpus/links.txt")
}

/// A line of the corpus: a released link, its digest, and its digest under the current model if that is a later one.
struct Released {
    link: String,
    digest: String,
    current_digest: Option<String>,
}

impl Released {
    fn parse(line: &str) -> Released {
        let mut fields = line.split(' ').map(str::to_owned);
        let link = fields.next().unwrap_or_default();
        let digest = fields.next().unwrap_or_default();
        Released { link, digest, current_digest: fields.next() }
    }

    fn line(&self) -> String {
        let current = self.current_digest.as_ref().map_or_else(String::new, |digest| format!(" {digest}"));
        format!("{} {}{current}\n", self.link, self.digest)
    }
}

/// The corpus holds released links, which must open forever. If one no longer matches its digest, the behaviour has changed:
/// bump the model version instead of editing the digest. `FAULTLINE_BLESS=1` adds new scenarios and records how the links of
/// earlier models replay; it never removes a line.
#[test]
fn every_link_of_the_corpus_opens_and_replays() {
    let is_blessing = faultline_testkit::is_blessing();
    let mut corpus: Vec<Released> = fs::read_to_string(corpus_path()).unwrap().lines().map(Released::parse).collect();
    for (listed, run) in crate::catalogue::runs().iter().filter(|_| is_blessing) {
        for link in [Link::of_scenario(*listed), Link::of(listed.scenario())] {
            let link = link.sharing(run, None).to_string();
            if corpus.iter().all(|released| released.link != link) {
                corpus.push(Released { link, digest: run.digest.to_string(), current_digest: None });
            }
        }
    }
    // Most links are the catalogue's own scenarios, which have been simulated already.
    let key = |scenario: &Scenario| Link::of(scenario.clone()).to_string();
    let mut digests: HashMap<_, _> =
        crate::catalogue::runs().iter().map(|(_, run)| (key(&run.scenario), run.digest)).collect();
    let mut failures = Vec::new();
    for Released { link: text, digest, current_digest } in &mut corpus {
        let link = Link::read(text, KNOWN).unwrap_or_else(|error| panic!("{text}: {}", error.sentence()));
        let is_outdated = link.scenario.version != link.scenario.protocol.version();
        assert_eq!(link.warning().is_some(), is_outdated, "{text}: {:?}", link.warning());
        let now = digests.entry(key(&link.scenario)).or_insert_with(|| ShownRun::of(link.scenario).digest).to_string();
        if is_outdated && is_blessing {
            *current_digest = Some(now.clone());
        }
        let expected = if is_outdated { current_digest.as_ref() } else { Some(&*digest) };
        if expected != Some(&now) {
            failures
                .push(format!("{text}: {now} instead of {}", expected.map_or("no recorded digest", String::as_str)));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    if is_blessing {
        fs::write(corpus_path(), corpus.iter().map(Released::line).collect::<String>()).unwrap();
    }
    let is_missing = |id: &&str| !corpus.iter().any(|released| released.link.starts_with(&format!("1/{id}?")));
    let missing: Vec<&str> = KNOWN.scenarios().map(|listed| listed.scenario_spec.id).filter(is_missing).collect();
    assert!(missing.is_empty(), "FAULTLINE_BLESS=1 adds {}", missing.join(", "));
}

/// Every code span in `docs/reference/links.md` that looks like a link, or part of one, must parse.
#[test]
fn the_examples_in_the_reference_parse() {
    let path = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("docs/reference/links.md");
    let reference = fs::read_to_string(path).unwrap();
    let mut read = 0;
    for quoted in reference.split('`').skip(1).step_by(2) {
        let key = quoted.split_once('=').map_or("", |(key, _)| key);
        let whole = match quoted {
            "key=value" => continue,
            _ if quoted.starts_with("1/sql?") => {
                faultline_sql::Link::parse(quoted, faultline_text::Language::English).expect(quoted);
                continue;
            }
            _ if key == "scene" => {
                let text = format!("1/{}?{quoted}", talk::NAME);
                let talk = Talk::read(&text, KNOWN).unwrap_or_else(|error| panic!("{quoted}: {}", error.sentence()));
                assert!(talk.scenes.iter().all(|scene| scene.link.is_ok()), "{quoted}");
                assert_eq!(talk.to_string(), text, "the reference shows canonical forms");
                continue;
            }
            _ if key == talk::SLIDE => {
                Talk::read(&format!("1/{}?scene=2pc&{quoted}", talk::NAME), KNOWN).expect(quoted);
                continue;
            }
            _ if quoted.contains("1/2pc") => quoted.trim_matches(|c| c == '\'' || c == '\n').to_owned(),
            _ if !key.is_empty() && !key.contains([' ', '\n']) => format!("1/2pc?{quoted}"),
            _ => continue,
        };
        let link = whole.rsplit([' ', '\'']).find(|part| !part.is_empty()).unwrap_or(&whole);
        let opened = Link::read(link, KNOWN).unwrap_or_else(|error| panic!("{quoted}: {}", error.sentence()));
        if is_fault_key(key) {
            let topology = opened.scenario.protocol.topology(&opened.scenario.values);
            let notation = Notation::new(opened.scenario.protocol, &topology);
            assert_eq!(notation.write(&opened.scenario.faults[0]), quoted, "the reference shows canonical forms");
        }
        read += 1;
    }
    assert!(read > 30, "only {read} parts of links were found in the reference");
}

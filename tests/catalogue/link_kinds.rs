//! Links as they are stored and as chats pass them on, of every kind.

use crate::catalogue::KNOWN;
use faultline_link::packing::pack;
use faultline_scenario::link::Link;
use faultline_state::{Browser, Route, address};
use faultline_text::Language;

#[test]
fn an_old_key_opens_the_same_run_and_is_written_in_standard_terms() {
    for (stored, written) in [
        ("1/2pc?cut=c/p1@1ms", "1/2pc?partition=c/p1@1ms"),
        ("1/2pc?beside=2pc;cut=c/p1@1ms", "1/2pc?beside=2pc;partition=c/p1@1ms"),
        ("1/cache-beside-database?way=lease", "1/cache-beside-database?strategy=lease"),
        ("1/service-chain?timeout=77ms&patience=1s", "1/service-chain?timeout=77ms&user-timeout=1s"),
        ("1/paxos?back-off=7ms", "1/paxos?backoff=7ms"),
        ("1/redis-lock?replica=on&do=s@1s:fail-over", "1/redis-lock?replica=on&do=s@1s:failover"),
        ("1/2pc?view=topology", "1/2pc?view=topology&picture=live"),
    ] {
        assert_eq!(Link::read(stored, KNOWN).unwrap().to_string(), written);
    }
    assert_eq!(faultline_shop::Design::read("1/shop?patience=7").unwrap().to_string(), "1/shop?timeout=7");
    assert_eq!(Link::read("1/paxos?back-off=7ms&backoff=8ms", KNOWN).unwrap_err().part, "backoff");
}

#[test]
fn a_program_keeps_parameters_with_the_names_of_keys() {
    let parameters = "way = param(1, range(1, 6))\npartition = param(1, range(1, 6))\nref = param(1, range(1, 6))\n";
    let code = pack(&format!("{parameters}class A(Node):\n    def main(self):\n        pass\na, b = A(), A()\n"));
    let link = Link::read(&format!("1/own?way=2&partition=3&ref=4&cut=a/b@1ms&code={code}"), KNOWN).unwrap();
    let text = link.to_string();
    assert!(text.starts_with("1/own?way=2&partition=3&ref=4&partition=a/b@1ms&"), "{text}");
    assert_eq!(Link::read(&text, KNOWN).unwrap(), link);
}

/// The address of what a link opens, with the contents that the page reads later.
fn opened(text: &str) -> String {
    let browser = Browser { language: Language::English, theme: Default::default(), still: true, framed: false };
    let state = address::first(text, browser);
    match &state.route {
        Route::InvalidLink { problem, .. } => panic!("{text}: {problem}"),
        Route::Sql(link) => faultline_sql::Link::parse(link, Language::English).unwrap().to_string(),
        Route::History(packed) => faultline_export::history::link::read(packed).unwrap().0,
        _ => address::of(&state),
    }
}

#[test]
fn every_kind_of_link_survives_what_chats_do_to_it() {
    let history = pack("register nil\n0 :invoke :write 1\n0 :ok :write 1\n");
    for link in [
        "1/2pc?seed=7&crash=c@12ms".to_owned(),
        format!("1/own?seed=7&code={}", pack(faultline_scenario::program::EXAMPLES[1].source)),
        "1/sql?isolation=serializable&example=gap-lock".to_owned(),
        format!("1/sql?engine=mysql&property=%E4%B8%8D%E8%B6%85%E5%8D%96&code={}", pack("-- session A\nSELECT 1;")),
        "1/shop?load=1000&on=index".to_owned(),
        "1/talk?scene=2pc;seed=7&scene=3pc".to_owned(),
        "1/compare/locks".to_owned(),
        format!("1/history/{history}"),
    ] {
        let separator = if link.contains('?') { '&' } else { '?' };
        for mangled in [
            format!("{link})."),
            format!("{link}。你看看"),
            format!("_{link}_"),
            format!("{link}?spm=a1"),
            format!("{link}{separator}from=timeline&utm_source=chat"),
            format!("({link}{separator}from=timeline)."),
            format!("https://example.org/?from=timeline#{}", link.replace('&', "&amp;")),
            link.replace('&', "\\&"),
            link.replace('&', "\n&"),
            link.replace('%', "%25").replace('&', "%26").replace('=', "%3D").replace('?', "%3F"),
        ] {
            assert_eq!(opened(&mangled), opened(&link), "{mangled}");
        }
    }
}

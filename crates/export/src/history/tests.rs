use super::*;
use faultline_history::Specification;
use faultline_picture::history::Window;
use faultline_sim::show::Contradiction;
use faultline_text::Language;
use proptest::prelude::*;

/// A history from comma-separated operations: `0 write 1` (complete), `0 write 1 ?` (invocation), `0 write 1 !`
/// (response).
fn text(operations: &str) -> String {
    let lines = |operation: &str| {
        let (process, rest) = operation.split_once(' ').unwrap();
        let said = rest.trim_end_matches(['?', '!']);
        let asked = if said.starts_with("read") { "read nil" } else { said };
        let call = format!("{process} :invoke :{asked}\n");
        let answer = format!("{process} :ok :{said}\n");
        match rest.chars().last() {
            Some('?') => call,
            Some('!') => answer,
            _ => call + &answer,
        }
    };
    operations.split(", ").map(lines).collect()
}

fn file(text: &str) -> Result<Opened, Text> {
    open(Source::File(text.into()), None, &|_| {})
}

fn linked(link: &str) -> Result<Opened, Text> {
    open(Source::Link(link.to_owned()), None, &|_| {})
}

fn contradiction(opened: &Opened) -> Option<&Contradiction> {
    match &opened.keys[0].history.explained {
        Explained::Not(contradiction) => Some(contradiction),
        _ => None,
    }
}

#[test]
fn a_contradiction_names_its_few_operations_and_what_was_possible() {
    for (operations, says, few, possible) in [
        (
            "0 write 5, 0 write 7 ?, 1 read 7, 2 read 5",
            "p2 read 5 after p1 had read 7, and nobody wrote 5 in between.",
            &[0, 2][..],
            "7",
        ),
        (
            "0 write 9 ?, 1 write 10 ?, 3 write 8 ?, 2 read 9, 2 read 10, 2 read 9",
            "p2 read 9 after it had read 10, and nobody wrote 9 in between.",
            &[3, 4],
            "8 or 10",
        ),
        ("0 write 1, 1 read nil", "p1 read nil after p0 had written 1, and nobody wrote nil in between.", &[0], "1"),
        ("0 write 1, 1 read 2, 0 write 2", "p1 read 2, which nobody had written.", &[], "1"),
        // Two writes of 1 can't explain three separate reads of it.
        (
            "0 write 1 ?, 1 write 1 ?, 2 read 1, 2 write 2, 2 read 1, 2 write 3, 2 read 3, 2 read 1",
            "No linearization explains why p2 read 1.",
            &[0, 1, 2, 3, 4, 5],
            "3",
        ),
    ] {
        let opened = file(&text(operations)).unwrap();
        let found = contradiction(&opened).expect(operations);
        assert_eq!((&*found.text.en, &*found.excluded_by), (says, few));
        assert_eq!(found.possible.as_ref().unwrap().en, format!("could only be {possible}"));
    }
}

#[test]
fn the_specification_is_found_and_a_broken_key_comes_first() {
    let keys = "0 :invoke :write [a 1]\n0 :ok :write [a 1]\n1 :invoke :read [b nil]\n1 :ok :read [b 0]\n";
    let opened = file(keys).unwrap();
    assert_eq!(opened.reading.specification, Specification::KeyValue);
    assert_eq!(
        opened.keys.iter().map(|key| (&*key.name, key.lines[0].number)).collect::<Vec<_>>(),
        [("b", 4), ("a", 2)]
    );
    assert_eq!(opened.otherwise.unwrap().initial.as_deref(), Some("0"));
    assert_eq!(
        file(&format!("{keys}1 :ok :read [b 0]")).unwrap_err().en,
        "Line 5: process 1 has a response without an invocation."
    );
}

#[test]
fn a_link_opens_the_same_history_and_holds_nothing_else_of_the_file() {
    for text in [
        include_str!("../../../../tests/histories/lost-write.edn"),
        include_str!("../../../../tests/histories/overlapping.txt"),
        include_str!("../../../../tests/histories/zero-at-first.log"),
        include_str!("../../../../tests/histories/lock.jsonl"),
        include_str!("../../../../tests/histories/timeout.csv"),
        "client,op,value,start,end\na,add,1,0,9\na,add,2,1,5\nnemesis,pause,,2,6\nb,read,[1],7,8\n",
        "2 :ok :read 9\n1 :invoke :read nil\n1 :ok :read 9\n",
        "0 :invoke :write [nil 1]\n0 :ok :write [1 1]\n0 :invoke :cas [nil [1 3]]\n0 :ok :cas [5 [1 3]]\n1 :invoke :read [nil nil]\n",
        "0 :invoke :append [k \"值 \\\"\\n\"]\n0 :ok :append [k 1]\n1 :invoke :read [k nil]\n1 :ok :read [k {:a [1]}]\n",
    ] {
        let opened = file(text).unwrap();
        let link = opened.link.as_deref().unwrap();
        let again = linked(link).unwrap();
        assert!(opened.keys.iter().map(|key| &key.history).eq(again.keys.iter().map(|key| &key.history)), "{text}");
        assert!(opened.keys.iter().map(|key| &key.faults).eq(again.keys.iter().map(|key| &key.faults)), "{text}");
        assert!(!link::read(link).unwrap().0.contains("n1"));
        // The first links had no terminator.
        for end in 0..link.len() - 1 {
            assert!(linked(&link[..end]).unwrap_err().en.contains("cut"));
        }
    }
}

#[test]
fn a_failed_write_that_was_read_is_drawn_and_kept_in_the_link() {
    let opened = file(&format!("{}0 :fail :write 7\n{}", text("0 write 1, 0 write 7 ?"), text("1 read 7"))).unwrap();
    for opened in [linked(opened.link.as_deref().unwrap()).unwrap(), opened] {
        let key = &opened.keys[0];
        let found = contradiction(&opened).unwrap();
        assert_eq!((found.operation, &*found.excluded_by, key.lines[1].number), (2, &[1][..], 4));
        assert_eq!(key.history.operations[1].text.en, "write 7 (:fail)");
    }
}

#[test]
fn a_fault_is_a_band_over_the_operations_that_it_overlaps() {
    let opened = file(include_str!("../../../../tests/histories/lock.jsonl")).unwrap();
    let key = &opened.keys[0];
    let picture = key.picture(Window::opening(&key.history, 800.0), 800.0, Language::English);
    let [band] = &picture.bands[..] else { panic!("{:?}", picture.bands) };
    let inside = picture.bars.iter().filter(|bar| band.from < bar.to && bar.from < band.to);
    assert_eq!(inside.map(|bar| key.lines[bar.operation as usize].number).collect::<Vec<_>>(), [9]);
    assert_eq!(band.label.as_ref().unwrap().words, "partition");
}

#[test]
fn gzip_is_decompressed_up_to_the_limit() {
    let gzip = |bytes: &[u8]| {
        let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
        std::io::Write::write_all(&mut encoder, bytes).unwrap();
        encoder.finish().unwrap()
    };
    // Concatenated members, as `cat a.gz b.gz` gives.
    let bytes = [gzip(text("0 write 1").as_bytes()), gzip(text("1 read 1").as_bytes())].concat();
    assert!(is_likely(&bytes));
    let opened = open(Source::File(bytes.clone()), None, &|_| {}).unwrap();
    assert_eq!(opened.detected.en, "Format: gzip, Jepsen text, one record per event. Data type: register.");
    for (bytes, says) in [
        (bytes[..bytes.len() - 9].to_vec(), "cut off or corrupted"),
        (gzip(&[b' '; 1 << 21]), "larger than 1 MB when decompressed"),
        (b"PK\x03\x04".to_vec(), "save it as CSV"),
    ] {
        assert!(file::text(bytes, 1 << 20).unwrap_err().en.contains(says), "{says}");
    }
}

#[test]
fn a_released_link_stays_readable() {
    let opened = linked("eJwrSk3PLC5JLVIw5TJUsMrMK8vPTlWwKi_KLElVMAcJ5WcjuEYIFUWpiSkKeZk5IDGQEjDflAsA7U8YQw").unwrap();
    assert!(contradiction(&opened).unwrap().text.en.starts_with("p2 read 5 after p1 had written 7"));
}

#[test]
fn a_new_process_reuses_a_free_lane() {
    let rounds = (1..=300).map(|round| format!("{round} write {round} ?, 0 read {round}"));
    let opened = file(&text(&rounds.collect::<Vec<_>>().join(", "))).unwrap();
    assert_eq!(opened.keys[0].clients, ["c1", "c2"]);
    assert_eq!(opened.keys[0].history.operations[2].text.en, "p2: write 2");
    assert!(matches!(&opened.keys[0].history.explained, Explained::InOrder(effects) if effects.len() == 600));
}

#[test]
fn histories_that_cannot_be_checked_or_drawn_are_rejected() {
    let crowd =
        ["?", "!"].map(|end| (0..300).map(|process| text(&format!("{process} read nil {end}"))).collect::<String>());
    for (text, says) in
        [("", "no operation"), (&*text("0 write 1"), "nothing to check"), (&crowd.concat(), "256 concurrent clients")]
    {
        assert!(file(text).unwrap_err().en.contains(says), "{says}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(1_000))]

    #[test]
    fn only_possible_values_are_linearizable(steps in prop::collection::vec((0usize..4, 0u8..3, 0u8..4, 0u8..4), 2..20)) {
        let mut waiting: [Option<String>; 4] = Default::default();
        let mut lines = vec![text("0 write 0 ?"), text("0 write 0 !")];
        for (process, kind, one, other) in steps {
            let fresh = [format!("read {one}"), format!("write {one}"), format!("cas [{one} {other}]")];
            lines.push(text(&match waiting[process].take() {
                Some(said) => format!("{process} {said} !"),
                None => format!("{process} {} ?", waiting[process].insert(fresh[usize::from(kind)].clone())),
            }));
        }
        let Ok(opened) = file(&lines.concat()) else { return Ok(()) };
        let Some(Contradiction { operation, possible: Some(possible), .. }) = contradiction(&opened) else { return Ok(()) };
        let wrong = &opened.keys[0].lines[*operation as usize];
        for value in ["0", "1", "2", "3"] {
            let fixed = lines[..wrong.number - 1].concat() + &wrong.text[..wrong.text.len() - 1] + value;
            prop_assert_eq!(contradiction(&file(&fixed).unwrap()).is_none(), possible.en.contains(value), "{}", fixed);
        }
    }
}

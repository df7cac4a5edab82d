//! What a proof leaves out is named in the verdict's first two sentences, and searched before the verdict is given.

use super::*;
use crate::command::cli;
use crate::programs::folder::Folder;
use faultline_search::STEPS_DEFAULT;

const STEPS: u64 = 100_000;

/// Each has a proof, and a violation inside its assumptions among the runs that the proof leaves out.
const WITNESSES: [&str; 3] = ["pile-up.py", "slow-both-ways.py", "race-after-delay.py"];

fn assert_is_violated(file: &str, query: &str) {
    assert_eq!(headline(&verdicts_of(&design(file), query, STEPS_DEFAULT)), Verdict::Violated, "{file}?{query}");
}

#[test]
fn a_violation_that_a_proof_leaves_out_is_found() {
    for file in WITNESSES {
        assert_is_violated(file, "");
    }
}

/// The correct twins of the witnesses, and two designs with several proofs.
fn correct() -> [(String, &'static str, &'static str); 5] {
    [
        (rewritten(&design("pile-up.py"), "<= POOL", ">= 0"), "attempts=20", "at most"),
        (design("slow-both-ways.py"), "ttl=8s", "slow links"),
        (design("race-after-delay.py"), "same-index=on", "races inside SQL statements"),
        (design("orders.py"), "save-first=on", "disk stalls"),
        (source_of("pay.py").to_owned(), "send-key=on&assume.faults=1", "slow links"),
    ]
}

#[test]
fn the_second_sentence_names_all_that_any_row_leaves_out() {
    for (source, query, expected) in correct() {
        let DefaultSearchReport { brief, verdicts, steps, .. } = report_within(&source, query, 3 * STEPS);
        assert!(!verdicts.has_violation() && steps >= 3 * STEPS, "{query}: {steps} steps, {verdicts:#?}");
        assert_eq!(brief.result.en.matches(". ").count(), 0, "{brief:#?}");

        let sentence = brief.scope[0].en.split(". ").next().expect("a sentence");
        assert!(sentence.contains(expected), "{query}: {brief:#?}");
        for row in verdicts.rows.iter().filter(|row| !row.exceptions.en.is_empty()) {
            let inside = row.exceptions.en.trim().trim_start_matches("(with ").trim_start_matches('(');
            let phrases = inside.trim_end_matches(')').replace("except for ", "").replace(" and ", ", ");
            for phrase in phrases.split([',', ';']) {
                assert!(sentence.contains(phrase.trim()), "“{phrase}” is not in: {sentence}");
            }
            assert!(!row.any_faults && !row.detail.en.contains("any number"), "{row:#?}");
        }
        assert!(!brief.summary().en.contains("any number") && !brief.summary().zh.contains("任意次"), "{brief:#?}");
        assert!(!verdicts.assumptions.expect("a sentence").en.contains("any number"));
    }
}

#[test]
fn the_terminal_and_the_summary_of_a_folder_have_that_sentence() {
    let folder = Folder::new("exceptions");
    let source = rewritten(&design("race-after-delay.py"), "param(False)", "param(True)");
    let file = folder.write("jobs.py", source.clone());
    let sentence = report_within(&source, "", 30_000).brief.scope[0].en.to_string();
    assert!(sentence.contains("races inside SQL statements"), "{sentence}");

    let (_, terminal) = cli(&["explore", &file, "--steps", "30000"]);
    assert_eq!(terminal.lines().nth(1), Some(&*sentence), "{terminal}");

    let summary = folder.write("summary.md", String::new());
    cli(&["explore", &file, "--steps", "30000", "--markdown", &summary]);
    let summary = std::fs::read_to_string(summary).expect("a summary");
    assert!(summary.split("<details>").next().is_some_and(|it| it.contains(&sentence)), "{summary}");
}

#[test]
fn no_row_is_verified_before_its_exceptions_are_searched() {
    let request =
        Request { steps_max: STEPS, ..Request::of(&link_of(&design("race-after-delay.py"), "same-index=on")) };
    let mut search = Search::new(&request, KNOWN).expect("a search");
    while !search.advance(2_000) {
        assert_ne!(headline(&search.verdicts()), Verdict::Verified);
    }
    assert_eq!(headline(&search.verdicts()), Verdict::Verified);
}

#[test]
fn a_proof_without_exceptions_ends_the_search() {
    let DefaultSearchReport { brief, verdicts, steps, .. } =
        report_within(source_of("quorum.py"), "overlap=on", STEPS_DEFAULT);
    assert!(verdicts.rows[0].any_faults && steps < STEPS_DEFAULT / 2, "{steps} steps, {verdicts:#?}");
    assert_eq!(brief.scope[0].en, "The proof covers this workload for any number of faults.");
}

#[test]
fn plain_reads_have_no_races() {
    let source = "\
class Reader(Node):
    stock = 1
    def main(self):
        self.stock = db.get('stock', 1)
readers, db = many(Reader, 2), Database(stock={1: 1})
@always
def in_stock():
    return all(reader.stock == 1 for reader in readers)
";
    assert!(verdicts_of(source, "", STEPS).rows[0].any_faults);

    let row = &verdicts_of(&rewritten(source, "1)\nreaders", "1, for_update=True)\nreaders"), "", STEPS).rows[0];
    assert!(!row.any_faults && row.exceptions.en.contains("races inside SQL statements"), "{row:#?}");
}

#[test]
fn a_lookup_that_waits_can_miss_a_key_that_moves() {
    for engine in ["mysql", "postgresql"] {
        assert_is_violated("waiting-lookup-misses.py", &format!("engine={engine}"));
    }
    assert!(!abstraction::proves(&design("waiting-lookup-misses.py"), 1_000_000));
}

mod release {
    use super::*;

    #[test]
    #[ignore = "release"]
    fn the_neighbours_of_the_witnesses_are_violated_too() {
        let piles =
            ["pool=6&attempts=7", "pool=12", "pool=25&attempts=26", "pool=29&attempts=30", "start=1s", "start=2min"];
        let slow = [
            "ttl=6s",
            "ttl=4500ms",
            "calls=20&ttl=15s",
            "calls=5&ttl=3500ms",
            "longest-delay=900ms&ttl=8500ms",
            "timeout=5s&longest-delay=3s&ttl=40s",
        ];
        let races = ["gap=1s", "gap=4s", "gap=1h", "rows=4", "rows=8&gap=10min", "assume.faults=1"];
        for (file, queries) in WITNESSES.into_iter().zip([piles, slow, races]) {
            for query in queries {
                assert_is_violated(file, query);
            }
        }
    }
}

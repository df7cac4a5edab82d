//! The exercises, the puzzles, and what the grader refuses. `tests/programs/grades.rs` has the grades that need long searches.

use crate::puzzle::Attempt;
use crate::{Exercise, Grade, Grader, TRACKS, listed};
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_search::Request;
use faultline_search::default_search::{Options, Search};
use faultline_search::{Search as _, Verdict};
use faultline_text::Language;

fn exercise(id: &str) -> Exercise {
    listed(id).unwrap_or_else(|| panic!("no exercise {id}")).exercise()
}

fn grader(exercise: Exercise) -> Grader {
    Grader::new(exercise).unwrap_or_else(|why| panic!("{why}"))
}

#[test]
fn every_exercise_is_complete_in_both_languages() {
    for listed in TRACKS.iter().flat_map(|track| track.exercises) {
        let Exercise { title, brief, hints, explanation, chinese, given, .. } = listed.exercise();
        assert!(hints.len() >= 2, "{}", listed.id);
        for text in [title, brief, explanation].iter().chain(&hints) {
            assert!(text.en != text.zh && !text.zh.is_ascii(), "{}: {}", listed.id, text.en);
        }
        let properties = given.split("\n@").skip(1).filter_map(|rest| rest.split_once("def ")?.1.split_once('('));
        let mut ids: Vec<String> = properties.map(|(name, _)| name.replace('_', "-")).collect();
        ids.sort();
        assert_eq!(ids, chinese.0.into_keys().collect::<Vec<_>>(), "{}", listed.id);
    }
}

#[test]
fn an_answer_reaches_only_what_the_exercise_allows() {
    let grader = grader(exercise("ship-saved-orders"));
    let solution = exercise("ship-saved-orders").solution;
    let in_method =
        |code: &str| solution.replace("    def main", &format!("    def cheat(self):\n        {code}\n\n    def main"));
    for (answer, message) in [
        (in_method("return ORDERS"), "“ORDERS” belongs to the given code"),
        (in_method("return f'{ORDERS}'"), "“ORDERS” belongs"),
        (in_method("return [ORDERS for ORDERS in []] + ORDERS"), "“ORDERS” belongs"),
        (in_method("sender().consume(1)"), "“consume” belongs"),
        (in_method("other = queue"), "may use only db, queue.publish"),
        (in_method("return now()"), "without now()"),
        (format!("{solution}\nORDERS = []"), "already uses the name “ORDERS”"),
        (format!("{solution}\ndef set(items=None):\n    return {{}}"), "already uses the name “set”"),
        (format!("{solution}\nclass Timeout(Failed): pass"), "already uses the name “Timeout”"),
        (format!("{solution}\nassume(faults=0)"), "An answer has only the class Api"),
        (format!("{solution}\nEASY = assume(faults=0)"), "cannot use assume"),
        (format!("{solution}\nhelper = Api()"), "cannot use Api"),
        (format!("{solution}\nclass Helper(Node): pass"), "An answer has only the class Api"),
        (format!("{solution}\n@always\ndef fine():\n    return True"), "cannot add properties"),
        (format!("{solution}\n\"\"\""), "quote"),
        (solution.replace("Api", "Server"), "must define “class Api(Node):”"),
        (solution.replace("def place", "def put"), "The given code cannot use your answer"),
        (String::new(), "must define"),
    ] {
        let grade = grader.grade(&answer);
        assert!(
            matches!(grade, Grade::Rejected(_)) && grade.summary().en.contains(message),
            "{}\n{answer}",
            grade.summary()
        );
    }
}

#[test]
fn a_pasted_answer_may_reuse_a_given_name_locally_and_fails_on_its_own_lines() {
    let answer = "Here it is:\n```python\nclass Api(Node):\n    def pay(self, customer, amount):\n        api = {}\n        bank.charge(api[customer], amount)\n```\n";
    let Grade::Failed(failure) = grader(exercise("charge-once")).grade(answer) else { panic!("it does not fail") };
    assert_eq!((&*failure.property, failure.workload), ("no-errors", 1));
    assert!(failure.why.en.contains("line 6"), "{}", failure.why);
}

#[test]
fn a_mistake_in_an_exercise_is_not_blamed_on_an_answer() {
    let file = listed("charge-once").expect("an exercise").file;
    let error = |file: &str| Exercise::read(file).and_then(Grader::new).err().expect("an error").en;
    for (from, to, message) in [
        ("version = 1", "version = 2\nnew = 0", "it has version 2"),
        ("class = ", "klass = ", "unknown field `klass`"),
        ("title.zh", "title.cn", "a text is a string"),
        ("ORDERS = {\"a\"", "ORDER = {\"a\"", "its own solution does not pass"),
        ("bank.charge(order, amount)", "pass", "is violated in workload 1"),
    ] {
        assert!(file.contains(from), "{from}");
        let error = error(&file.replace(from, to));
        assert!(error.contains(message), "{to}: {error}");
    }
}

#[test]
fn every_puzzle_is_solved_by_its_fewest_faults_and_by_no_fewer() {
    for (id, puzzle) in TRACKS.iter().map(|track| (track.puzzle_id(), track.puzzle())) {
        let link = puzzle.link(Language::SimplifiedChinese);
        assert!(
            puzzle.code(Language::English).is_ascii() && !puzzle.code(Language::SimplifiedChinese).is_ascii(),
            "{id}"
        );
        let solved = |link: &str| Attempt::of(link, puzzle.fewest).unwrap().solved;
        assert_eq!(solved(&link), None, "{id}");
        assert_eq!(solved(&puzzle.solved_link(Language::English).unwrap().to_string()), Some(puzzle.fewest), "{id}");
        if puzzle.fewest > 1 {
            let fewer = Link::read(&format!("{link}&assume.faults={}", puzzle.fewest - 1), Catalogue(&[])).unwrap();
            let request = Request::of(&fewer);
            let options = Options { looks_beyond: false, ..Options::of(&request) };
            let verdicts = Search::with(&request, options, Catalogue(&[])).unwrap().run();
            assert_eq!(verdicts.rows[0].verdict, Verdict::Verified, "{id}: {}", verdicts.rows[0].detail);
        }
    }
}

#[test]
fn a_puzzle_is_not_solved_by_a_fault_that_its_design_excludes_and_needless_faults_count() {
    let link = TRACKS[0].puzzle().solved_link(Language::English).unwrap();
    let attempt = |more: &str| Attempt::of(&format!("{link}&{more}"), 1).unwrap();
    let excluded = attempt("crash=bank@50s");
    assert!(excluded.solved.is_none() && excluded.headline.en.contains("does not allow"), "{excluded:?}");
    let stays_down = Attempt::of(&format!("{}&crash=api@2ms", TRACKS[0].puzzle().link(Language::English)), 1).unwrap();
    assert!(stays_down.detail.en.starts_with("API stays down"), "{stays_down:?}");
    assert_eq!(attempt("pause=api@50s+1s").headline.en, "Solved with 2 faults. It can be done with 1");
}

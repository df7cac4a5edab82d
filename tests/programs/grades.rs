//! The course's grader against answers whose grades are known from reading them.
//!
//! `crates/course/answers/` has further answers to each exercise: a correct one of another shape, and tempting wrong
//! ones with the property that they violate. The slow tier grades the wrong ones, the starters, lazy answers derived
//! from those, and the correct answers to each track's first exercise. The release tier grades the other correct
//! answers.

use faultline_course::{Exercise, Grade, Grader, Listed, TRACKS, listed};

/// Starts each answer in `crates/course/answers/`, and is followed by `pass`, `rejected` or the violated property.
const MARK: &str = "# Expected: ";

fn exercise(id: &str) -> Exercise {
    listed(id).unwrap_or_else(|| panic!("no exercise {id}")).exercise()
}

fn grader(exercise: Exercise) -> Grader {
    Grader::new(exercise).unwrap_or_else(|why| panic!("{why}"))
}

fn outcome(grade: &Grade) -> &str {
    match grade {
        Grade::Failed(failure) => &failure.property,
        Grade::Passed { .. } => "pass",
        other => other.word(),
    }
}

/// The starter with one body for all its methods.
fn lazy(starter: &str, body: &str) -> String {
    let is_declaration =
        |line: &&str| line.starts_with("class ") || line.starts_with("    ") && !line.starts_with("     ");
    let completed = |line: &str| {
        if line.starts_with("    def ") { format!("{line}\n        {body}\n") } else { format!("{line}\n") }
    };
    starter.lines().filter(is_declaration).map(completed).collect()
}

#[test]
fn a_pass_explains_only_the_words_that_it_uses() {
    // The other workloads get a shorter search, which need not end with a proof.
    let mut exercise = exercise("release-own-lock");
    exercise.workloads.truncate(1);
    let Grade::Passed { scope, .. } = grader(exercise.clone()).grade(&exercise.solution) else { panic!("no pass") };
    assert!(matches!(&scope[..], [_, verified] if verified.en.contains("is a proof")), "{scope:?}");

    // The timed model checker proves nothing about a design that reads a TTL.
    let answer = exercise.solution.replace("redis.delete_if", "redis.pttl(\"lock\")\n        redis.delete_if");
    let Grade::Passed { scope, .. } = grader(exercise.clone()).grade(&answer) else { panic!("no pass") };
    let [assumed, sampled, partitions] = &scope[..] else { panic!("{scope:?}") };
    // This Redis has no replica to fail over to.
    assert!(!assumed.en.contains("actions"), "{assumed}");
    assert!(sampled.en.contains("is not a proof"), "{sampled}");
    assert!(partitions.en.starts_with("Partitions of up to"), "{partitions}");
}

#[test]
fn no_lazy_answer_passes() {
    let bodies = [
        "pass",
        "return True",
        "return False",
        "raise Failed('busy')",
        "while True: pass",
        "while True: sleep(seconds(1))",
    ];
    for listed in TRACKS.iter().flat_map(|track| track.exercises) {
        let grader = grader(listed.exercise());
        let starter = listed.exercise().starter;
        for answer in bodies.map(|body| lazy(&starter, body)) {
            let grade = grader.grade(&answer);
            assert!(
                matches!(grade, Grade::Failed(_) | Grade::Undecided { .. }),
                "{}: {}\n{answer}",
                listed.id,
                grade.summary()
            );
        }
    }
}

#[test]
fn a_search_that_cannot_finish_is_no_pass() {
    let answer = exercise("deliver-notification")
        .solution
        .replace("                    pass", "                    self.tries += 1");
    let grade = grader(exercise("deliver-notification"))
        .grade(&answer.replace("messages = []", "messages = []\n    tries = 0"));
    assert!(matches!(grade, Grade::Undecided { .. }), "{}", grade.summary());
}

/// Grades the solutions, starters and other answers that are selected by their expected grade.
fn assert_grades<'a>(exercises: impl Iterator<Item = &'a Listed>, is_selected: fn(&str) -> bool) {
    let mut wrong = Vec::new();
    for listed in exercises {
        let exercise = listed.exercise();
        let grader = grader(listed.exercise());
        let path = format!("{}/crates/course/answers/{}.py", env!("CARGO_MANIFEST_DIR"), listed.id);
        let file = std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path}: {error}"));
        let others: Vec<(&str, &str)> = file.split(MARK).filter_map(|part| part.split_once('\n')).collect();
        assert!(others.iter().any(|(expected, _)| *expected == "pass"), "{path} has no correct answer");

        let answers = [("pass", &*exercise.solution), ("a failure", &exercise.starter)].into_iter().chain(others);
        for (expected, answer) in answers.filter(|(expected, _)| is_selected(expected)) {
            let grade = grader.grade(answer);
            let actual = outcome(&grade);
            if actual != expected && !(expected == "a failure" && matches!(grade, Grade::Failed(_))) {
                wrong.push(format!("{}: expected {expected}, but {actual} {}\n{answer}", listed.id, grade.summary()));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn every_wrong_answer_gets_its_grade() {
    assert_grades(TRACKS.iter().flat_map(|track| track.exercises), |expected| expected != "pass");
}

#[test]
fn the_correct_answers_to_the_first_exercise_of_every_other_track_pass() {
    assert_grades(TRACKS.iter().step_by(2).map(|track| &track.exercises[0]), |expected| expected == "pass");
}

/// A correct answer takes the whole search, for every workload.
mod release {
    use super::*;

    #[test]
    #[ignore = "release"]
    fn the_correct_answers_to_the_other_exercises_pass() {
        let others = TRACKS.iter().enumerate().flat_map(|(index, track)| &track.exercises[(index + 1) % 2..]);
        assert_grades(others, |expected| expected == "pass");
    }
}

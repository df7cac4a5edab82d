//! Tests that every chapter matches its runs.

use super::live::{Order, Outcome, PICTURES_MAX, answer, check_task};
use super::*;
use faultline_catalogue::CATALOGUE;
use faultline_check::Verdict;
use faultline_figure::ShownRun;
use faultline_index::subjects::numbered;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_sim::trace::StepKind;
use std::ops::RangeInclusive;

const KNOWN: Catalogue = Catalogue(CATALOGUE);

fn chapter(id: &str) -> &'static Chapter {
    CHAPTERS.iter().find(|chapter| chapter.id == id).expect("a chapter")
}

fn run(link: &str) -> ShownRun {
    ShownRun::of(Link::read(link, KNOWN).unwrap_or_else(|bad| panic!("{link}: {}", bad.sentence())).scenario)
}

fn ends<'a>(run: &'a ShownRun, property: &str) -> &'a Verdict {
    let result = run.verdicts.iter().find(|result| result.property.id == property);
    &result.unwrap_or_else(|| panic!("no property {property}")).verdict
}

fn checked_run(story: &Story, lengths: RangeInclusive<usize>) -> ShownRun {
    let run = run(story.run);
    assert!(lengths.contains(&story.steps.len()), "{}: {} steps", story.run, story.steps.len());
    assert!(story.steps.is_sorted_by_key(|step| step.event), "{}: the steps go back", story.run);
    let last = story.steps.last().expect("steps");
    assert!(last.event < run.len(), "{}: there is no event {}", story.run, last.event);
    run
}

#[test]
fn every_chapter_matches_its_runs() {
    for chapter in CHAPTERS {
        let id = chapter.id;
        let calm = checked_run(&chapter.calm, 5..=7);
        let broken: Vec<&str> = calm
            .verdicts
            .iter()
            .filter(|result| matches!(result.verdict, Verdict::Violated { .. } | Verdict::NotYet { .. }))
            .map(|result| result.property.id)
            .collect();
        assert!(broken.is_empty(), "{id}: the calm run breaks {broken:?}");

        let (property, expected) = chapter.guess.shown_by;
        let told = checked_run(&chapter.guess.story, 3..=7);
        assert_eq!(ends(&told, property).word(), expected.word(), "{id}: the guess");
        if let Verdict::Violated { at, .. } = ends(&told, property) {
            let steps = chapter.guess.story.steps;
            assert!(steps[0].event < *at, "{id}: the picture gives the answer away");
            assert!(steps.iter().any(|step| step.event >= *at), "{id}: the steps end before event {at}");
        }
        assert!(chapter.guess.right < chapter.guess.options.len(), "{id}");

        let fixed = checked_run(&Story { run: chapter.fix.run, steps: chapter.fix.steps }, 2..=4);
        assert_eq!(ends(&fixed, property).word(), "holds", "{id}: the fix does not restore the property");
    }
}

#[test]
fn the_message_of_every_step_is_drawn() {
    let mut hidden = Vec::new();
    for Chapter { id, calm, guess, fix, .. } in CHAPTERS {
        for (link, steps) in [(calm.run, calm.steps), (guess.story.run, guess.story.steps), (fix.run, fix.steps)] {
            let run = run(link);
            let story = run.story();
            for Step { event, words, .. } in steps {
                if let StepKind::Deliver(message) | StepKind::Lose(message, _) = run.trace.event(*event).kind
                    && story.is_detailed
                    && story.is_folded(message)
                {
                    hidden.push(format!("{id}: {words}"));
                }
            }
        }
    }
    assert!(hidden.is_empty(), "the picture folds the messages of these steps:\n{}", hidden.join("\n"));
}

fn checked(task: &Task, link: &str) -> Outcome {
    check_task(task.search, task.barred, link, KNOWN).unwrap_or_else(|bad| panic!("{link}: {}", bad.sentence()))
}

#[test]
fn a_second_or_barred_fault_does_not_solve_a_task() {
    let task = &chapter("zookeeper-lock").task;
    let headline = |faults| checked(task, &format!("1/zookeeper-lock-cut-off?{faults}")).headline.en;
    assert_eq!(headline("partition=c1/z1@1s+60s"), "Solved");
    assert!(headline("pause=c1@1s+60s").contains("another kind"));
    assert!(headline("partition=c1/z1@1s+60s&crash=r@1s").contains("a single fault"));
}

#[test]
fn a_failed_attempt_says_why() {
    let task = &chapter("zookeeper-lock").task;
    let links = task.attempts.iter().map(|attempt| attempted(task, attempt, KNOWN).expect("a link").to_string());
    assert!(links.map(|link| checked(task, &link)).any(|outcome| outcome.headline.en.ends_with("” still holds")));
}

#[test]
fn follow_ups_lead_to_scenarios_and_chapters_to_subjects() {
    for chapter in CHAPTERS {
        assert!((3..=7).contains(&chapter.follow_ups.len()), "{}", chapter.id);
        for follow_up in chapter.follow_ups {
            assert!(KNOWN.find(follow_up.run).is_some(), "{}: no scenario {}", chapter.id, follow_up.run);
        }
        let leads = numbered().any(|(_, subject)| subject.chapter().as_deref() == Some(chapter.id));
        assert!(leads, "no subject leads to {}", chapter.id);
    }
    let led = numbered().filter(|(_, subject)| subject.chapter().is_some()).count();
    assert_eq!(led, CHAPTERS.len(), "a subject leads to a chapter that is none");
}

#[test]
fn no_answer_cites_the_simulation() {
    let english = ["the run ", "the run,", "the runs", "this run", "these runs", "this model", "simulat", " here"];
    let chinese = ["模拟", "运行结果", "这次运行", "本例", "本模型", "这里"];

    for Chapter { id, answer, follow_ups, .. } in CHAPTERS {
        for text in follow_ups.iter().map(|asked| &asked.better).chain([answer]) {
            let both = format!(" {} {}", text.en, text.zh).to_lowercase();
            assert_eq!(english.iter().chain(&chinese).find(|phrase| both.contains(**phrase)), None, "{id}: {both}");
        }
    }
}

#[test]
fn no_follow_up_question_continues_another() {
    let openings = ["So ", "And ", "Then ", "What about ", "那", "它", "反过来", "同样"];

    for FollowUp { question, .. } in CHAPTERS.iter().flat_map(|chapter| chapter.follow_ups) {
        for text in [&question.en, &question.zh] {
            assert!(!openings.iter().any(|opening| text.starts_with(*opening)), "{text}");
            assert!(!text.ends_with("呢？") && !text.ends_with(" instead?"), "{text}");
        }
    }
}

#[test]
fn every_released_flashcard_keeps_its_key() {
    for key in include_str!("released-cards.txt").lines() {
        let (id, card) = key.split_once('.').expect("a chapter and a card");
        let chapter = chapter(id);
        let is_kept = chapter.follow_ups.iter().any(|asked| chapter.card_key(asked) == key);
        assert!(is_kept, "{id}: add `card = {card:?}` to the follow-up that was reworded");
    }
}

#[test]
fn a_late_try_says_what_it_leaves_frozen() {
    let run = run(chapter("tcc").guess.story.run);
    let Verdict::Violated { why, .. } = ends(&run, "nothing-stays-reserved") else { panic!("it holds") };
    assert_eq!(why.zh, "仍有 1 件库存被冻结，既未确认也未释放");
}

#[test]
fn a_search_streams_valid_runs_and_then_its_outcome() {
    let reports = |order: &str| {
        let mut reports: Vec<serde_json::Value> = Vec::new();
        answer(order, KNOWN, &mut |report| reports.push(serde_json::from_str(&report).expect("JSON")));
        reports
    };
    let search = Search { run: "1/redis-lock-pause?faults=none", property: "no-stale-write", faults: "", at_most: 0 };
    let mut all = reports(&serde_json::to_string(&Order::Search { search, draw_every: 1 }).expect("plain data"));
    let outcome = all.pop().expect("an outcome")["outcome"].take();
    let (progress, tried): (Vec<_>, Vec<_>) = all.into_iter().partition(|report| report["progress"].is_object());
    let percents: Vec<_> = progress.iter().map(|report| report["progress"]["percent"].as_u64()).collect();
    assert!(percents[0] == Some(0) && percents.is_sorted(), "{percents:?}");
    let first = &outcome["verdicts"][0];
    assert!(first["sign"] == "✗" && first["verdict"] == "violated", "{first}");
    assert!(outcome["broken"] == true && outcome["coverage"][1].is_array(), "{outcome}");
    assert!((10..=PICTURES_MAX).contains(&(tried.len() as u64)), "{}", tried.len());
    for report in tried {
        assert!(!run(report["tried"]["link"].as_str().expect("a link")).scenario.faults.is_empty());
    }
    assert!(reports("{}")[0]["refused"]["zh"].is_string());
}

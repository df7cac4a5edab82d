//! Every chapter's searches, tasks and tables. `crates/chapters` tests its text and its runs.

use super::{KNOWN, run};
use faultline_chapters::live::{Outcome, check_task};
use faultline_chapters::{Attempt, CHAPTERS, Chapter, Search, Task, asking};
use faultline_check::Verdict;
use faultline_figure::ShownRun;
use faultline_search::Request;
use faultline_search::default_search;

fn ends<'a>(run: &'a ShownRun, property: &str) -> &'a Verdict {
    let result = run.verdicts.iter().find(|result| result.property.id == property);
    &result.unwrap_or_else(|| panic!("no property {property}")).verdict
}

fn outcome(search: Search) -> Outcome {
    faultline_chapters::live::outcome(&search, KNOWN, 0, &mut drop)
        .unwrap_or_else(|bad| panic!("{}: {}", search.run, bad.sentence()))
}

fn checked(task: &Task, link: &str) -> Outcome {
    check_task(task.search, task.barred, link, KNOWN).unwrap_or_else(|bad| panic!("{link}: {}", bad.sentence()))
}

#[test]
fn a_task_starts_unsolved_and_one_of_its_attempts_solves_it() {
    for Chapter { id, task, .. } in CHAPTERS {
        assert_eq!(ends(&run(task.search.run), task.search.property).word(), "holds", "{id}: it is solved already");
        let solves = |attempt: &&Attempt| {
            let link = faultline_chapters::attempted(task, attempt, KNOWN)
                .unwrap_or_else(|bad| panic!("{id}: {}", bad.sentence()));
            let injected = ShownRun::of(link.scenario.clone()).trace.injected.clone();
            assert!(injected.iter().all(|steps| !steps.is_empty()), "{id}: “{}” never triggers", attempt.name);
            checked(task, &link.to_string()).broken
        };
        assert_eq!(task.attempts.iter().filter(solves).count(), 1, "{id}");
    }
}

#[test]
fn the_search_solves_every_task_by_its_rules() {
    for Chapter { id, task, .. } in CHAPTERS {
        let found = outcome(task.search).link.unwrap_or_else(|| panic!("{id}: nothing was found"));
        assert!(checked(task, &found).broken, "{id}: {found}");
    }
}

#[test]
fn the_first_search_is_the_default_one_and_the_further_one_finds_something() {
    for Chapter { id, search, further, .. } in CHAPTERS {
        let request = Request::of(&asking(search.run, search.property, KNOWN).expect("a link"));
        let report = default_search::Search::new(&request, KNOWN).expect("a search").report();
        assert!(search.faults.is_empty() && report.coverage.properties[0].id == search.property, "{id}");
        assert!(report.coverage.kinds.len() > 3, "{id}");
        assert!(further.as_ref().is_none_or(|(_, search)| outcome(*search).broken), "{id}");
    }
}

#[test]
fn every_table_cell_matches_its_search() {
    for table in CHAPTERS.iter().filter_map(|chapter| chapter.table.as_ref()) {
        for row in table.rows {
            for (_, property) in table.columns {
                let Outcome { broken, headline, .. } = outcome(table.search(row, property));
                assert_eq!(broken, row.breaks.contains(property), "{}: {property}", row.run);
                assert!(!headline.en.starts_with("Inconclusive"), "{}: {property}", row.run);
            }
        }
    }
}

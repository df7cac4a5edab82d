//! The search that runs independent statements in one order, against the search of every order.

use crate::recordings::{all_random, source};
use crate::{checked, file, one_level};
use faultline_sql::{Answer, Budget, Verdict};

fn unreduced() -> Budget {
    let mut budget = one_level();
    budget.reduces = false;
    budget
}

fn verdicts(answer: &Answer) -> Vec<Verdict> {
    answer.findings.iter().map(|finding| finding.verdict).collect()
}

/// Returns the verdicts, and whether the reduction has saved any states.
fn compare(source: &str, query: &str) -> Option<(Vec<Verdict>, bool)> {
    let full = checked(source, query, unreduced()).ok()?;
    let reduced = checked(source, query, one_level()).unwrap();
    for (expected, actual) in verdicts(&full).into_iter().zip(verdicts(&reduced)) {
        assert!(expected == actual || expected == Verdict::NoViolationFound, "{expected:?} for {query}\n{source}");
    }
    Some((verdicts(&full), reduced.states < full.states))
}

#[test]
fn random_sessions_have_the_same_verdicts() {
    let every = std::env::var("FAULTLINE_SQL_RECORDINGS").map_or(5, |_| 1);
    let compared = all_random().into_iter().step_by(every).filter_map(|mut recording| {
        recording.steps.retain(|step| step.session != 'z');
        compare(&source(&recording), &format!("engine={}&isolation={}", recording.engine.name(), recording.isolation))
    });
    let (all, savings): (Vec<_>, Vec<_>) = compared.unzip();

    for verdict in [Verdict::Verified, Verdict::Violated] {
        assert!(all.iter().any(|verdicts| verdicts[0] == verdict) && all.iter().any(|it| it.last() == Some(&verdict)));
    }
    assert!(savings.iter().filter(|has_saved| **has_saved).count() * 4 > savings.len());
}

#[test]
fn independent_statements_do_not_multiply_the_states() {
    let rows = Vec::from_iter((1..=40).map(|id| format!("({id}, 0)"))).join(", ");
    let setup = format!("CREATE TABLE t (id INT PRIMARY KEY, v INT); INSERT INTO t VALUES {rows};");
    let sessions = |shared: [&[u32]; 3]| {
        let session = |(ids, first): (&[u32], u32)| {
            let ids = (first..first + 6).chain(ids.iter().copied());
            format!(
                "BEGIN; {} COMMIT;",
                String::from_iter(ids.map(|id| format!("UPDATE t SET v = v + 1 WHERE id = {id}; ")))
            )
        };
        let sessions = Vec::from_iter(shared.into_iter().zip([10, 20, 30]).map(session));
        file(&setup, &Vec::from_iter(sessions.iter().map(String::as_str)))
    };

    for engine in ["engine=mysql", "engine=postgresql"] {
        let ordered = checked(&sessions([&[1, 2], &[1, 2], &[1, 2]]), engine, one_level()).unwrap();
        assert_eq!(ordered.verdict(), Verdict::Verified);
        assert!(ordered.states < 3_000, "{engine}: {}", ordered.states);

        let crossed = checked(&sessions([&[1, 2], &[2, 3], &[3, 1]]), engine, one_level()).unwrap();
        assert_eq!(crossed.findings[0].verdict, Verdict::Violated);
    }
}

#[test]
fn a_search_stops_at_its_memory_budget_with_an_answer() {
    let session = "BEGIN; UPDATE t SET v = v + 1 WHERE id = 1; UPDATE t SET v = v + 1 WHERE id = 2; COMMIT;";
    let mut budget = one_level();
    budget.memory_bytes = 100_000;

    let answer = checked(&file(crate::TABLE, &[session; 6]), "engine=mysql", budget).unwrap();
    assert_eq!((answer.verdict(), answer.is_out_of_memory), (Verdict::NoViolationFound, true));
    assert!(answer.scope.en.contains("memory budget"), "{}", answer.scope);
}

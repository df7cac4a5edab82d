//! From SQL text to its answer.

mod advice;
mod answers;
mod caveats;
mod designs;
mod doubts;
mod indexes;
mod layouts;
mod links;
mod log_values;
mod logs;
mod orm_logs;
mod posts;
mod recordings;
mod reduction;
mod split;
mod variants;

use faultline_sql::{Answer, Budget, Error, Example, Options, check};
use faultline_text::Language;

const TABLE: &str = "CREATE TABLE t (id INT PRIMARY KEY, v INT); INSERT INTO t VALUES (1, 10), (2, 20);";

fn example(id: &str) -> String {
    Example::named(id).unwrap().link(Language::English).source
}

/// Sessions A, B and so on, whose statements are on lines 3, 5 and so on.
fn file(setup: &str, sessions: &[&str]) -> String {
    sessions
        .iter()
        .zip('A'..)
        .fold(format!("{setup}\n"), |text, (sql, name)| format!("{text}-- session {name}\n{sql}\n"))
}

fn one_level() -> Budget {
    let mut budget = Budget::PAGE;
    budget.other_levels = false;
    budget
}

fn checked(source: &str, query: &str, budget: Budget) -> Result<Answer, Error> {
    let options = Options::parse(query)?;
    check(&faultline_sql_parser::parse(source, options.engine).unwrap(), &options, budget, &mut |_| None)
}

fn answer(source: &str, query: &str) -> Answer {
    checked(source, query, one_level()).unwrap()
}

/// As the page answers it.
fn answered(source: &str, query: &str) -> Result<Answer, Vec<Error>> {
    faultline_sql_parser::answer(source, &Options::parse(query).unwrap(), Budget::PAGE, &mut |_| None)
}

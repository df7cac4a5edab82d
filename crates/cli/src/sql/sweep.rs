//! `faultline sweep` of SQL: a search at every combination of one or two options.

use super::design::Design;
use super::search::{Searched, one_level};
use crate::options::Parsed;
use crate::progress::Progress;
use crate::{Conclusion, Failure};
use clap::ArgMatches;
use faultline_search::Verdict;
use faultline_search::default_search::ExplainedCounterexample;
use faultline_search::sweep::{Axis, Cell, Grid, Outcome, VALUES_MAX};
use faultline_sql::{Answer, Engine, engine_word, level_word, levels};
use faultline_text::{Text, say};
use std::io::Write;

pub(crate) fn sweep(arguments: &ArgMatches, out: &mut dyn Write) -> Result<Conclusion, Failure> {
    let mut design = super::open(arguments)?.with_properties(arguments.text("property").as_slice());
    design.link.options.forget_run();
    let answer = design.replay()?;
    // The engines' default levels differ, and a sweep changes only what it varies.
    design.link.options.isolation = Some(answer.isolation);
    let axes = axes(&arguments.texts("vary"), &answer)?;

    // The first axis varies fastest, as the columns of a grid do.
    let mut points = vec![design.clone()];
    for Axis { key, values } in &axes {
        let with_value = |value| points.iter().map(move |point| point.clone().with_option(key, value));
        points = values.split(',').flat_map(with_value).collect::<Result<_, _>>()?;
    }

    let budget = one_level(arguments.number("steps"));
    let progress = Progress::start();
    let mut searches = Vec::new();
    for (done, point) in (0..).zip(&points) {
        searches.push(Searched::watched(point, budget, &mut |_| {
            progress.show_part("Sweeping", done, points.len() as u64, "cell");
            None
        }));
    }
    drop(progress);

    let properties: Vec<&str> = answer.findings.iter().map(|finding| finding.property.as_str()).collect();
    let labelled =
        |Axis { key, values }: &Axis| (say!("{key}", "{key}"), values.split(',').map(str::to_owned).collect());
    let title = super::text::title(&design, &answer);
    let unvaried = say!("Unless varied: {title}.", "未扫描的选项：{title}。");
    let grid = Grid {
        property: properties.join(","),
        title: Text { en: properties.join("” or “").into(), zh: properties.join("”或“").into() },
        axes: axes.iter().map(labelled).collect(),
        faults: caveats(&searches).into_iter().fold(unvaried, |all, next| say!("{all}\n{next}", "{all:#}\n{next:#}")),
        cells: points.iter().zip(&searches).map(|(point, search)| cell(point, search)).collect(),
    };

    crate::sweep::report(&grid, &axes, arguments, out)?;
    // SQL that the model refuses for one engine may still run on it, so that cell is not checked.
    Ok(Conclusion::worst(
        searches.iter().map(|search| search.as_ref().map_or(Conclusion::NotChecked, Searched::conclusion)),
    ))
}

/// What qualifies a cell without a violation, each once.
fn caveats(searches: &[Result<Searched, Failure>]) -> Vec<&Text> {
    let passes = searches.iter().flatten().filter(|it| !it.verdicts.has_violation());
    let mut texts = Vec::new();
    for note in passes.flat_map(|it| &it.answer.findings).flat_map(|it| it.caveats.iter().chain(&it.remark)) {
        if !texts.contains(&&note.text) {
            texts.push(&note.text);
        }
    }
    texts
}

fn axes(given: &[&str], answer: &Answer) -> Result<Vec<Axis>, Failure> {
    let given = if given.is_empty() { &["isolation"] } else { given };
    let axes = given.iter().map(|text| axis(text, answer)).collect::<Result<Vec<_>, _>>()?;
    match &axes[..] {
        [_] => Ok(axes),
        [first, second] if first.key != second.key => Ok(axes),
        _ => Err(Failure::Input("--vary takes one option, or two different ones".to_owned())),
    }
}

fn axis(text: &str, answer: &Answer) -> Result<Axis, Failure> {
    let (key, values) = text.split_once('=').unwrap_or((text, ""));
    let plan = answer.plans.iter().find(|plan| key == format!("index.{}", plan.line));
    let defaults = match (key, plan) {
        ("engine", _) => [Engine::InnoDb, Engine::Postgres].map(engine_word).to_vec(),
        ("isolation", _) => levels(answer.engine).iter().copied().map(level_word).collect(),
        ("faults", _) => vec!["0", "1"],
        (_, Some(plan)) => [&plan.index].into_iter().chain(&plan.alternatives).map(String::as_str).collect(),
        _ => {
            return Err(Failure::Input(format!(
                "SQL cannot vary “{key}”; use engine, isolation, faults, or index.LINE for a statement that searches a table"
            )));
        }
    };

    if values.split(',').count() > VALUES_MAX {
        return Err(Failure::Input(format!("--vary {key} takes at most {VALUES_MAX} values")));
    }
    let values = if values.is_empty() { defaults.join(",") } else { values.to_owned() };
    Ok(Axis { key: key.to_owned(), values })
}

fn cell(design: &Design, search: &Result<Searched, Failure>) -> Cell {
    let outcome = match search {
        Ok(searched) => outcome(searched),
        Err(failure) => Outcome::Refused(say!("{failure}", "{failure}")),
    };
    let link = match &outcome {
        Outcome::Violated(found) => found.run.link.clone(),
        _ => design.to_string(),
    };
    Cell { link, outcome }
}

fn outcome(Searched { answer, verdicts, .. }: &Searched) -> Outcome {
    if let Some(run) = verdicts.rows.iter().find_map(|row| row.counterexample.clone()) {
        return Outcome::Violated(ExplainedCounterexample { violation: run.why.clone(), faults: Vec::new(), run });
    }
    match answer.headline().and_then(|finding| verdicts.row(&finding.property)) {
        Some(row) if row.verdict == Verdict::Verified => Outcome::verified(row),
        Some(row) if row.verdict == Verdict::NotChecked => Outcome::NotChecked(row.detail.clone()),
        // Each state ends a different partial run.
        _ if verdicts.is_complete() => Outcome::Complete { runs: answer.states },
        _ => Outcome::Incomplete { runs: answer.states },
    }
}

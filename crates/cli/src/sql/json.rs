//! The answer for SQL as JSON. Each command has the keys that it has for a program; what SQL lacks is `null`.

use super::design::Design;
use super::search::{Searched, explanation, qualified};
use super::shown_run;
use super::text::narration;
use crate::verdicts;
use faultline_check::PropertyKind;
use faultline_check::search::End;
use faultline_export::json::text;
use faultline_picture::sql::main_steps;
use faultline_search::verdicts::Row;
use faultline_sql::answer::{Advice, Finding, Level, Lock, Note, Plan, Run, Status, Step, Variant, Wait};
use faultline_sql::log::{Outcome, Reproduction, Sessions};
use faultline_sql::reading::{Proposal, Proposed, Section};
use faultline_sql::{Answer, NO_DEADLOCK, Options, SERIALIZABLE, Verdict, engine_word, level_word};
use serde_json::{Value, json};

pub(super) fn explored(searched: &Searched) -> Value {
    let faults = searched.design.link.options.faults;
    let object = json!({
        "scenario": searched.design.to_string(),
        "faults": if faults == 0 { String::new() } else { format!("disconnect={faults}") },
        "standing": match searched.answer.verdict() {
            Verdict::Violated => "found",
            Verdict::Verified => "covered",
            Verdict::NoViolationFound | Verdict::NotChecked => "out-of-runs",
        },
        "covered_at_most": searched.verdicts.is_complete().then_some(faults),
        "coverage": [],
        "unreached_lines": [],
        "states": searched.answer.states,
        "properties": verdicts::properties(&searched.verdicts),
        "sentence": text(&searched.brief().result),
    });
    let absent =
        ["from_us", "to_us", "untriggered", "runs", "merged", "repeating", "candidates", "steps", "runs_per_second"];
    with_common_keys(object, &absent, searched)
}

/// `limit` is what has stopped the search, if it is incomplete.
pub(super) fn checked(searched: &Searched, limit: End) -> Value {
    let Searched { design, answer, verdicts, .. } = searched;
    let path = |run: &Run| run.steps.iter().map(|step| narration(answer, step).en).collect::<Vec<_>>();
    let property = |(finding, row): (&Finding, &Row)| {
        let found = row.counterexample.as_ref();
        json!({
            "property": row.property,
            "kind": PropertyKind::Always.word(),
            "title": row.title.en,
            "verdict": match finding.verdict {
                Verdict::Violated => "violated",
                Verdict::Verified => "holds",
                Verdict::NoViolationFound | Verdict::NotChecked => "not-judged",
            },
            "why": found.map(|found| &found.why.en),
            "path": finding.counterexample.as_ref().map(path),
            "trapped_among": null,
            "random_walk": false,
            "link": found.map(|found| &found.link),
            "order_only": found.map(|_| true),
        })
    };
    let end = match answer.verdict() {
        Verdict::Verified => End::Complete,
        _ if verdicts.is_complete() => End::Decided,
        _ => limit,
    };

    let object = json!({
        "protocol": "sql",
        "partial_order": true,
        "symmetry": false,
        "faults": { "disconnect": design.link.options.faults },
        "end": end.word(),
        "distinct": answer.states,
        "threads": 1,
        "properties": answer.findings.iter().zip(&verdicts.rows).map(property).collect::<Vec<_>>(),
    });
    let absent =
        ["timers", "generated", "depth", "frontier", "states_per_second", "memory_bytes", "identity", "collision_odds"];
    with_common_keys(object, &absent, searched)
}

fn with_common_keys(mut object: Value, absent: &[&str], searched: &Searched) -> Value {
    let Searched { design, answer, verdicts, .. } = searched;
    for key in absent.iter() {
        object[key] = Value::Null;
    }
    object["at_most"] = design.link.options.faults.into();
    object["complete"] = verdicts.is_complete().into();
    object["seconds"] = searched.elapsed.as_secs_f64().into();
    object["peak_memory_bytes"] = searched.peak_memory_bytes.into();
    verdicts::add_to_json(verdicts, &mut object);

    let note = |it: &Note| json!({ "line": it.line.map(|line| design.origin.line(line)), "message": text(&it.text) });
    let wait = |it: &Wait| json!({ "waiter": it.waiter.en, "waits": text(&it.text), "victim": it.is_victim });
    let advice = |it: &Advice| json!({ "text": text(&it.text), "isolation": it.isolation, "sql": it.sql, "link": design.link_of_fix(answer, it) });
    for (index, finding) in answer.findings.iter().enumerate() {
        let row = &mut object["verdicts"][index];
        let level = |level: &Level| (level_word(level.isolation), qualified(level.verdict, finding).word());
        row["sentence"] = text(&finding.sentence);
        row["caveats"] = finding.caveats.iter().map(note).collect();
        row["needs"] = finding.counterexample.as_ref().and_then(|run| run.variant.as_ref()).map(variant).into();
        row["other_levels"] = finding.other_levels.iter().map(level).collect();
        row["needs_race"] = finding.counterexample.as_ref().map(|run| run.needs_race).into();
        row["cause"] = finding.cause.as_ref().map(text).into();
        row["cycle"] = finding.cycle.iter().map(wait).collect();
        row["advice"] = finding.advice.iter().map(advice).collect();
    }

    let plan = |plan: &Plan| json!({ "line": design.origin.line(plan.line), "index": plan.index, "alternatives": plan.alternatives });
    object["engine"] = engine_word(answer.engine).into();
    object["isolation"] = level_word(answer.isolation).into();
    object["plans"] = answer.plans.iter().map(plan).collect();
    object["events"] = events(design, answer).collect();
    object["other_engine"] = answer.other_engine.as_ref().map(text).into();
    object["log"] = answer.reproduction.as_ref().map(reproduction).into();
    object["date"] = answer.date.map(|date| date.to_string()).into();
    object["proposal"] = answer.proposal.as_ref().map(|it| proposal(design, it)).into();
    object
}

fn variant(variant: &Variant) -> Value {
    let mut options = Options::default();
    options.choices = variant.choices.clone();
    json!({ "condition": text(&variant.condition), "options": options.to_string() })
}

fn proposal(design: &Design, proposal: &Proposal) -> Value {
    let statement = |Proposed { line, section, sql }: &Proposed| {
        let (section, name) = match section {
            Section::Setup => ("setup", None),
            Section::Session(name) => ("session", Some(name)),
            Section::Assertion(name) => ("assertion", Some(name)),
        };
        json!({ "line": design.origin.line(*line), "section": section, "name": name, "sql": sql })
    };
    json!({
        "guesses": proposal.guesses.iter().map(text).collect::<Vec<_>>(),
        "guessed_schema": proposal.guessed_schema,
        "statements": proposal.statements.iter().map(statement).collect::<Vec<_>>(),
        "sql": proposal.sql(),
    })
}

fn reproduction(reproduction: &Reproduction) -> Value {
    let outcome = match reproduction.outcome {
        Outcome::OnlyLogged => "not-reproduced",
        Outcome::Reproduced => "reproduced",
        Outcome::Separate(_, Sessions::Fixed) => "fixed",
        Outcome::Separate(_, Sessions::NoDeadlock) => "no-deadlock",
        Outcome::Separate(_, Sessions::OtherDeadlock) => "other-deadlock",
        Outcome::Separate(_, Sessions::Undecided) => "undecided",
    };
    json!({
        "reproduced": reproduction.is_reproduced(),
        "outcome": outcome,
        "sentence": text(&reproduction.text),
        "logged": reproduction.separate().map(|(logged, _)| text(&logged.sentence)),
        "draft": reproduction.draft.as_ref().map(|it| &it.en),
    })
}

/// JSON Lines: the steps of a run, its verdicts and a summary. The link contains all the SQL, so without the code there is
/// none, and the rest has only the statements, the locks and the assertion that the run's picture shows.
pub(super) fn run_lines(design: &Design, answer: &Answer, has_code: bool) -> String {
    let run = shown_run(answer);
    let verdict = |finding: &Finding| {
        let found = finding.counterexample.as_ref();
        let is_told = has_code || answer.headline().is_some_and(|shown| shown.property == finding.property);
        let is_named = is_told || [NO_DEADLOCK, SERIALIZABLE].contains(&finding.property.as_str());
        json!({
            "property": is_named.then_some(&finding.property),
            "kind": PropertyKind::Always.word(),
            "verdict": match finding.verdict {
                Verdict::Violated => "violated",
                Verdict::NotChecked => "not-judged",
                Verdict::Verified | Verdict::NoViolationFound => "holds",
            },
            "at_event": found.map(|run| run.key_step),
            "why": found.filter(|_| is_told).map(|_| text(&explanation(finding))),
            "expected": null,
        })
    };
    let ending = json!({
        "events": run.steps.len(),
        "ending": "quiescent",
        "end_us": null,
        "digest": null,
        "did_not_apply": [],
        "link": has_code.then(|| design.link_of(answer, run, &[])),
    });

    let drawn = main_steps(run);
    let mut steps = Vec::new();
    for (index, mut event) in events(design, answer).enumerate() {
        if !has_code && index != run.key_step {
            event["locks"] = Value::Null;
        }
        if has_code || drawn.contains(&index) {
            steps.push(event);
        }
    }

    let lines = steps.into_iter().chain(answer.findings.iter().map(verdict)).chain([ending]);
    lines.map(|line| format!("{line}\n")).collect()
}

fn events(design: &Design, answer: &Answer) -> impl Iterator<Item = Value> {
    let lock = |lock: &Lock| {
        json!({
            "table": lock.table,
            "index": lock.index,
            "mode": lock.mode,
            "data": lock.data,
            "waiting": lock.is_waiting,
            "implicit": lock.is_implicit,
        })
    };
    let event = move |(index, step): (usize, &Step)| {
        json!({
            "event": index,
            "at_us": null,
            "what": if step.is_continued { "continue" } else { "statement" },
            "node": answer.sessions[step.session],
            "effects": [],
            "narration": text(&narration(answer, step)),
            "line": step.line.map(|line| design.origin.line(line)),
            "sql": step.sql,
            "status": match step.status {
                Status::Done => "done",
                Status::Interrupted => "interrupted",
                Status::Waiting => "waiting",
                Status::Failed => "failed",
            },
            "locks": step.locks.iter().map(lock).collect::<Vec<_>>(),
        })
    };
    shown_run(answer).steps.iter().enumerate().map(event)
}

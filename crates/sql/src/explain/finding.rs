//! A property's question, and the sentence that answers it.

use super::caveat::Caveats;
use super::deadlock::Cycle;
use super::{advice, anomaly, cause, run, words};
use crate::answer::{Finding, Run, Status, Verdict};
use crate::error::Error;
use crate::options::level_title;
use crate::run::{Design, Trace, committed_rows};
use crate::schedule::Schedule;
use crate::search::{Conclusion, Property, Results, evaluate};
use crate::variants::is_run_twice;
use crate::workload::{Assertion, Command, Session};
use faultline_text::{Text, say};
use std::collections::BTreeSet;

pub(super) fn of(
    design: &Design,
    property: Property,
    conclusion: &Conclusion,
    results: &Results,
    caveats: &Caveats,
) -> Result<Finding, Error> {
    let name = property.name();
    let (title, question, violation) = wording(property);
    let verdict = caveats.verdict(property, conclusion);
    let warnings = caveats.of_pass(property, conclusion);
    let remark = (verdict == Verdict::Verified).then(|| caveats.remark(property)).flatten();

    let mut counterexample = None;
    let mut cycle = None;
    let sentence = match conclusion {
        Conclusion::Violated(schedule) => {
            let trace = Trace::shown(design, schedule)?;
            if matches!(property, Property::NoDeadlock) {
                cycle = Cycle::of(design, &trace);
            }
            let sentence = violated(design, property, &trace, counterexample.insert(run(design, &trace)))?;
            let sentence = sentence.or_else(|| Some(cycle.as_ref()?.sentence(design, &trace)));
            sentence.unwrap_or_else(|| say!("This run violates “{name}”.", "这次运行违反了“{name}”。"))
        }
        Conclusion::Holds | Conclusion::Unclear(_) => {
            let warning = warnings.first().map(|(kind, note)| kind.sentence(property, &note.text));
            warning.unwrap_or_else(|| verified(design, property, results))
        }
        Conclusion::HoldsWithoutRaces => say!(
            "No {violation} in any order of whole statements; the search of races inside statements did not finish.",
            "整条语句无论如何交错，都没有{violation:#}；语句内部的竞争没有搜索完。"
        ),
        Conclusion::HoldsInGivenRun => say!(
            "No {violation} found in this run; other interleavings were not checked.",
            "这次运行中未发现{violation:#}；没有检查其他交错顺序。"
        ),
        Conclusion::Unknown => {
            say!("No {violation} found, but the search did not finish.", "未发现{violation:#}，但搜索没有完成。")
        }
    };

    let additions = own_levels(design).into_iter().chain(remark.iter().map(|it| it.text.clone()));
    let sentence = additions.fold(sentence, |sentence, more| say!("{sentence} {more}", "{sentence:#}{more:#}"));

    let cause =
        cycle.as_ref().zip(counterexample.as_ref()).and_then(|(it, run)| cause::of(design, run, &it.conflicts()));
    let is_detected = cycle.as_ref().is_some_and(|cycle| cycle.victim.is_some());
    Ok(Finding {
        property: name.to_owned(),
        title: if verdict == Verdict::Violated { violated_title(property) } else { title },
        question,
        verdict,
        sentence,
        caveats: warnings.into_iter().map(|(_, note)| note).collect(),
        remark,
        counterexample,
        other_levels: Vec::new(),
        cause: cause.map(|cause| cause.text()),
        cycle: cycle.map(|cycle| cycle.waits(design)).unwrap_or_default(),
        advice: Vec::from_iter(is_detected.then(|| advice::retry(design.schema().engine))),
    })
}

/// The verdict is shown under the selected level, which may not be the one that ran.
fn own_levels(design: &Design) -> Option<Text> {
    let levels = BTreeSet::from_iter(design.commands().filter_map(Command::chosen_level));
    let names = Text::list(levels.iter().map(|level| {
        let title = level_title(*level);
        let name = title.en.to_lowercase();
        say!("{name}", "{title:#}")
    }));
    (!levels.is_empty()).then(|| {
        say!(
            "Where the SQL sets {names}, that overrides the selected level.",
            "SQL 中指定了{names:#}的事务按其指定的级别运行，不受所选隔离级别的影响。"
        )
    })
}

/// The finding for a deadlock that no search has found.
pub(crate) fn deadlock(sentence: Text, run: Run) -> Finding {
    let property = Property::NoDeadlock;
    Finding {
        property: property.name().to_owned(),
        title: violated_title(property),
        question: wording(property).1,
        verdict: Verdict::Violated,
        sentence,
        caveats: Vec::new(),
        remark: None,
        counterexample: Some(run),
        other_levels: Vec::new(),
        cause: None,
        cycle: Vec::new(),
        advice: Vec::new(),
    }
}

/// A crossed-out "No deadlock" under "Yes" would read as a contradiction.
fn violated_title(property: Property) -> Text {
    match property {
        Property::NoDeadlock => Text::new("Deadlock", "死锁"),
        Property::Serializable => Text::new("Not serializable", "结果不可串行化"),
        Property::Assertion(_) => wording(property).0,
    }
}

/// A property's title, its question, and what its violation is called.
fn wording(property: Property) -> (Text, Text, Text) {
    let name = property.name();
    match property {
        Property::NoDeadlock => (
            Text::new("No deadlock", "无死锁"),
            Text::new("Can these transactions deadlock?", "这些事务会死锁吗？"),
            Text::new("deadlock", "死锁"),
        ),
        Property::Serializable => (
            Text::new("Serializable result", "结果可串行化"),
            Text::new("Is every outcome serializable?", "每种结果都是可串行化的吗？"),
            Text::new("anomaly", "并发异常"),
        ),
        Property::Assertion(_) => (
            words::verbatim(name),
            say!("Does “{name}” always hold?", "“{name}”总是成立吗？"),
            say!("violation of “{name}”", "违反“{name}”的情况"),
        ),
    }
}

fn verified(design: &Design, property: Property, results: &Results) -> Text {
    let name = property.name();
    let claim = match property {
        Property::NoDeadlock if is_run_twice(design) => Text::new(
            "Not against itself with the same values. To check other values, add a session that has them",
            "用相同的参数同时执行两次，不会死锁。要检查其他参数，请再添加一个会话",
        ),
        Property::NoDeadlock if design.sessions.len() == 1 => Text::new(
            "No, but there is only one session. Begin each connection with `-- session NAME`",
            "不会，但这里只有一个会话。每个连接的语句都应以 `-- session 名称` 开头",
        ),
        Property::NoDeadlock => Text::new("No: no interleaving deadlocks", "不会：任何交错顺序都不会死锁"),
        Property::Serializable => {
            Text::new("Yes: every outcome matches some serial order", "是：每种结果都与某个串行顺序一致")
        }
        Property::Assertion(_) => {
            say!("Yes: “{name}” holds after every interleaving", "是：无论如何交错，“{name}”最终都成立")
        }
    };

    let [serialization_failure, ..] = &results.examples;
    match serialization_failure {
        Some(_) => say!(
            "{claim}, but a transaction can get a serialization failure (40001), and must then be retried.",
            "{claim:#}，但事务可能遇到串行化失败（40001），需要重试。"
        ),
        None if matches!(property, Property::NoDeadlock) && may_be_last_statements(design) => say!(
            "{claim}. If these statements are from a deadlock log, paste the log itself: it omits the earlier ones that took the locks.",
            "{claim:#}。如果这些语句摘自死锁日志，请直接粘贴日志：日志不包含此前加锁的语句。"
        ),
        None => say!("{claim}.", "{claim:#}。"),
    }
}

/// A deadlock log has one statement for each transaction.
fn may_be_last_statements(design: &Design) -> bool {
    design.sessions.len() > 1
        && design.workload.assertions.is_empty()
        && design.sessions.iter().all(is_one_locking_query)
}

fn is_one_locking_query(session: &Session) -> bool {
    let mut queries = session.commands.iter().filter(|command| command.query().is_some());
    queries.next().is_some_and(|only| only.locks()) && queries.next().is_none()
}

/// Also points the run at the step that the sentence is about.
fn violated(design: &Design, property: Property, trace: &Trace, run: &mut Run) -> Result<Option<Text>, Error> {
    Ok(match property {
        Property::NoDeadlock => {
            if trace.last.is_stuck() {
                run.key_step =
                    run.steps.iter().rposition(|step| step.status == Status::Waiting).unwrap_or(run.key_step);
            }
            for step in run.steps.iter_mut().skip(run.key_step + 1) {
                step.is_minor = true;
            }
            None
        }
        Property::Serializable => anomaly::sentence(design, trace).map(|(sentence, subject)| {
            let place = subject.map(|it| (it.session, design.command(it.session, it.command).line));
            let step =
                run.steps.iter().rposition(|step| step.line.is_some_and(|line| place == Some((step.session, line))));
            run.key_step = step.unwrap_or(run.key_step);
            sentence
        }),
        Property::Assertion(assertion) => Some(failed_assertion(design, assertion, trace)?),
    })
}

fn failed_assertion(design: &Design, assertion: &Assertion, trace: &Trace) -> Result<Text, Error> {
    let name = &assertion.name;
    let result = words::rows(&evaluate(design, assertion, &trace.last)?.1.rows);
    let rows = assertion.command.query().map_or(Text::NONE, |query| {
        let table = words::verbatim(&design.schema().tables[query.table].name);
        let rows = words::rows(&committed_rows(&trace.last.database, query.table));
        say!("{table} ends with {rows}, and ", "{table:#}最终为 {rows:#}，")
    });

    let serial = Trace::of(design, &Schedule::default())?;
    let failure =
        trace.reports().find_map(|(_, report)| report.command.and(report.error()).map(|error| (report.session, error)));
    let circumstance = if Property::Assertion(assertion).is_violated_by(design, &serial)? {
        Text::new("; it also fails without concurrency", "；即使没有并发，它也不成立")
    } else if let Some((session, error)) = failure {
        let session = words::name(design, session);
        let error = words::error(design.schema().engine, error);
        say!("; {session} gets {error} and does not retry", "；{session:#}遇到{error:#}，且没有重试")
    } else {
        Text::NONE
    };
    Ok(say!(
        "No: {rows}“{name}” returns {result}{circumstance}.",
        "不是：{rows:#}“{name}”返回 {result:#}{circumstance:#}。"
    ))
}

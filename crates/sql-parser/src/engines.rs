//! The answer for a text that suits both engines: the worse of the two, with a line on the other.

use faultline_database::Engine;
use faultline_sql::{Answer, Budget, Error, Options, Verdict, Watch, check, level_title};
use faultline_text::{Text, say};

use crate::script::Line;
use crate::{paste, read};

type Outcome = Result<Answer, Vec<Error>>;

pub(crate) fn answer(lines: &[Line], options: &Options, budget: Budget, watch: &mut Watch) -> Outcome {
    let mut on = |engine: Option<Engine>, budget| -> Outcome {
        check(&read(lines, engine, options.date)?.workload, options, budget, watch).map_err(|error| vec![error])
    };
    let is_one_run = options.order.as_ref().is_some_and(|order| !order.0.is_empty());
    let Some(likelier) = (options.engine.is_none() && !is_one_run).then(|| paste::open_engine(lines)).flatten() else {
        return on(options.engine, budget);
    };
    let rival = if likelier == Engine::InnoDb { Engine::Postgres } else { Engine::InnoDb };

    let first = on(Some(likelier), budget);
    // Only the engine that is shown needs its other levels.
    let mut one_level = budget;
    one_level.other_levels = false;
    let second = on(Some(rival), one_level);

    let (mut answer, other) = if severity(&second) <= severity(&first) {
        (first?, second)
    } else if budget.other_levels {
        (on(Some(rival), budget)?, first)
    } else {
        (second?, first)
    };
    answer.other_engine = Some(comparison(&answer, &other));
    Ok(answer)
}

/// A warning on one engine must not hide behind a proof on the other.
fn severity(outcome: &Outcome) -> Option<(Verdict, bool)> {
    let answer = outcome.as_ref().ok()?;
    let has_warning = answer.verdict() == Verdict::Verified && answer.findings.iter().any(|it| it.has_warning());
    Some((answer.verdict(), has_warning))
}

fn comparison(shown: &Answer, other: &Outcome) -> Text {
    let [own, name] = match shown.engine {
        Engine::InnoDb => [Engine::InnoDb, Engine::Postgres],
        Engine::Postgres => [Engine::Postgres, Engine::InnoDb],
    }
    .map(Engine::name);
    let start = say!(
        "The text suits both engines, and this answer is for {own}.",
        "这段 SQL 没有指明数据库，以上结论针对 {own}。"
    );

    let other = match other {
        Ok(other) => other,
        Err(errors) => {
            let cause = errors.first().map_or(Text::NONE, |error| error.message.clone());
            return say!(
                "This answer is for {own}, because {name} cannot run the text. {cause}",
                "{name} 无法执行这段 SQL，因此以上结论针对 {own}。{cause:#}"
            );
        }
    };
    let level = level_title(other.isolation);
    let word = level.en.to_lowercase();
    let pairs = shown.findings.iter().zip(&other.findings);
    let difference = pairs
        .filter(|(ours, theirs)| ours.verdict != theirs.verdict)
        .max_by_key(|(ours, _)| shown.headline().is_some_and(|it| it.property == ours.property));
    match difference.map(|(_, theirs)| (&theirs.question, &theirs.sentence)) {
        Some((question, sentence)) => {
            say!(
                "{start} {name} differs at {word}. {question} {sentence}",
                "{start:#}{name} 在{level:#}级别下结论不同。{question:#}{sentence:#}"
            )
        }
        None => {
            say!("{start} {name} has the same verdicts at {word}.", "{start:#}{name} 在{level:#}级别下的结论相同。")
        }
    }
}

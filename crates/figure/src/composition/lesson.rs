//! A counterexample as three tries: the run without faults, the counterexample, and its fix. The runs supply the sentences.

use super::change::{Change, query, text};
use super::record::{deed, time_of};
use super::{Entry, blank, inputs};
use crate::ShownRun;
use crate::edits::{FigureEdit, Runs, encoding, stored_after};
use crate::live::{Played, violations};
use crate::neighbours::fix_description;
use faultline_protocol::Value;
use faultline_scenario::words::Words;
use faultline_sim::fault::Fault;
use faultline_sim::sorted::sort_by_key;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::EventIndex;
use faultline_text::{Text, say};

/// The most characters of a sentence.
const SENTENCE_MAX: usize = 240;

/// The edit that gives a failing run's figure its tries. Each is played first, and left out unless it ends as its kind says.
/// `None` if that leaves no counterexample.
pub fn lesson(run: &ShownRun, fix: Option<(&'static str, Value)>) -> Option<FigureEdit> {
    let property = run.failed()?.property.id;
    let given = blank(&run.scenario).faults;
    let actions = run.scenario.faults.iter().filter(|fault| given.contains(fault) || run.is_action(fault));
    let calm = run.with_faults(actions.cloned().collect());
    let about = Entry::of_word("about", property);

    let mut work = vec![Entry::of_word("kind", "work"), about.clone()];
    work.push(text("result", &Text::new("Without a fault, it works.", "没有故障时，一切正常。")));
    work.extend(steps(&calm, &given, calm.trace.end()));

    let violation = violations(run).find(|(_, own)| own.id == property).map(|(event, _)| event);
    let last = violation.unwrap_or(run.len().saturating_sub(1));
    let mut broken = vec![Entry::of_word("kind", "break"), about];
    broken.push(text("result", &violation.map_or_else(|| why_unmet(run), |event| narration(run, event))));
    broken.extend(violation.map(|event| Entry::of_word("focus", run.topology.name(run.trace.event(event).node))));
    let in_flight = Span::micros(run.topology.base_latency.as_micros() / 2);
    broken.extend(steps(run, &given, run.trace.event(last).at + in_flight));

    let fixed = fix.and_then(|setting| fixed(run, &broken, setting));
    let mut tries: Vec<Entry> = [work, broken].into_iter().chain(fixed).map(|it| Entry::of_entries("", it)).collect();

    let drafted = run.with_figure_edits(encoding::encode(stored_after(&[edit(run, &tries)], Runs::alone(run))).ok()?);
    let ends_as_written = |index| {
        let played = Played::whole(&drafted, index);
        played.is_some_and(|played| {
            played.stops.last().and_then(|it| it.outcome.as_ref()).is_some_and(|it| it.is_as_recorded)
        })
    };
    if !drafted.composition().has_own_tries() || !ends_as_written(1) {
        return None;
    }
    if !ends_as_written(2) {
        tries.truncate(2);
    }
    if !ends_as_written(0) {
        tries.remove(0);
    }
    Some(edit(run, &tries))
}

/// The run's inputs have become the steps of the tries.
fn edit(run: &ShownRun, tries: &[Entry]) -> FigureEdit {
    let mut keys = vec![Entry::of_entries("controls", Vec::new()), Entry::of_entries("try", tries.to_vec())];
    keys.push(inputs::entry(&blank(&run.scenario)));
    FigureEdit::Compose(Change::Put(Entry::of_entries("", keys)))
}

/// The keys `step` and `ends`. A step stops just before its fault, and says what has happened last.
fn steps(run: &ShownRun, given: &[Fault], end: Instant) -> [Entry; 2] {
    let mut timed = Vec::new();
    for fault in run.scenario.faults.iter().filter(|fault| !given.contains(fault)) {
        let at = time_of(run, fault).filter(|at| *at <= end);
        timed.extend(at.map(|at| (Instant::from_micros(at.as_micros().saturating_sub(1)), fault)));
    }
    sort_by_key(&mut timed, |(at, _)| *at);

    let words = Words::new(run.scenario.protocol, &run.topology);
    let mut since = run.warmed_up();
    let mut steps = Vec::new();
    for (at, fault) in timed {
        let sender = run.trace.messages.iter().find(|message| Some(message.name) == fault.message());
        let latest = sender.map_or(run.trace.event_at(at), |message| run.trace.event_of(message.sent));
        let has_begun = run.trace.event(latest).at > Instant::START || sender.is_some();
        let said =
            if has_begun && !run.is_action(fault) { narration(run, latest) } else { sentence(&words.fault(fault)) };

        let mut step = vec![Entry::of_word("wait", at.since(since)), text("say", &said)];
        step.extend(deed(run, fault));
        steps.push(Entry::of_entries("", step));
        since = since.max(at);
    }
    [Entry::of_word("ends", end.since(since).max(Span::micros(1))), Entry::of_entries("step", steps)]
}

fn fixed(run: &ShownRun, broken: &[Entry], (key, value): (&'static str, Value)) -> Option<Vec<Entry>> {
    let parameter = run.scenario.protocol.parameters().iter().find(|parameter| parameter.key == key)?;
    let name = &parameter.name;
    let named = parameter.named(value);
    let change = match fix_description(parameter) {
        Some(words) => say!("The fix: {words}", "修复方法：{words}"),
        None => say!("Now with {name}: {named}", "现在{name:#}为{named:#}"),
    };

    let mut keys =
        vec![Entry::of_word("kind", "fix"), query("set", &[(key, value)]), text("repeat", &sentence(&change))];
    keys.push(text("result", &Text::new("The same steps now do no harm.", "同样的步骤不再造成问题。")));
    keys.extend(broken.iter().filter(|entry| ["about", "focus", "ends"].contains(&&*entry.key)).cloned());
    Some(keys)
}

fn narration(run: &ShownRun, event: EventIndex) -> Text {
    sentence(&run.scene(event).narration)
}

fn why_unmet(run: &ShownRun) -> Text {
    let culprit = run.outline().rows.iter().find(|row| row.is_culprit);
    culprit.map_or(Text::new("It never happens.", "它始终没有发生。"), |row| sentence(&row.sentence))
}

fn sentence(words: &Text) -> Text {
    let Text { en, zh } = words.without_full_stop();
    let [en, zh] = [en, zh].map(|words| encoding::cleaned(&words.chars().take(SENTENCE_MAX).collect::<String>()));
    say!("{en}.", "{zh}。")
}

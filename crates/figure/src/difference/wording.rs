//! An edit in words: its name, one sentence about its effect, and the list of all that it changes.

use super::outcome::result;
use super::{Edit, FinalState, Impact, Setting};
use crate::ShownRun;
use crate::measures::value;
use crate::neighbours::fix_description;
use crate::suggested;
use faultline_check::{PropertyKind, Verdict};
use faultline_protocol::Value;
use faultline_protocol::scenario::SuggestedChange;
use faultline_scenario::notation::Notation;
use faultline_scenario::run::PropertyVerdict;
use faultline_scenario::untriggered::untriggered;
use faultline_scenario::words::{Words, instant, span};
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::time::Instant;
use faultline_text::{Text, say};

/// How many changes a name has.
const NAMED_MAX: usize = 2;

/// The changes that no suggestion has accounted for yet.
struct Unnamed<'e> {
    settings: Vec<&'e Setting>,
    added: Vec<&'e Fault>,
    removed: Vec<&'e Fault>,
}

impl Edit<'_> {
    /// "Write with fencing tokens: newer data was never overwritten in this run." `None` if nothing was changed.
    pub fn sentence(&self) -> Option<Text> {
        let name = self.name()?;
        let mut effect = self.effect();
        if self.impact() != Impact::Inconclusive && untriggered(self.after).next().is_some() {
            effect = say!("a fault no longer triggers, and {effect}", "有故障不再触发，{}", effect.zh);
        }
        if let Some(fault) = self.orphaned().next() {
            let fault = fault_name(self.before, fault);
            effect = say!("“{fault}” no longer applies, and {effect}", "“{}”不再适用，{}", fault.zh, effect.zh);
        }
        Some(say!("{name}: {effect}.", "{}：{}。", name.zh, effect.zh))
    }

    /// A heading for each run.
    pub fn titles(&self) -> [Text; 2] {
        if !self.before.scenario.shares_names_with(&self.after.scenario) {
            return [self.before, self.after].map(|run| run.scenario.protocol.name());
        }

        let old = abridged(self.settings.iter().filter_map(Setting::old_words).collect());
        [(Text::new("Before", "改动前"), old), (Text::new("After", "改动后"), self.name())].map(|title| match title {
            (when, Some(what)) => say!("{when}: {what}", "{}：{}", when.zh, what.zh),
            (when, None) => when,
        })
    }

    /// Each setting and fault that it changes: "Lease: 30 s → 60 s".
    pub fn changes(&self) -> Vec<Text> {
        let mut all = Vec::new();
        for setting in &self.settings {
            let [name, old, new] = setting.words();
            all.push(say!("{name}: {old} → {new}", "{}：{} → {}", name.zh, old.zh, new.zh));
        }
        for fault in &self.added {
            let name = fault_name(self.after, fault);
            all.push(say!("Added: {name}", "加入：{}", name.zh));
        }
        for fault in &self.removed {
            let name = fault_name(self.before, fault);
            all.push(say!("Removed: {name}", "去掉：{}", name.zh));
        }
        all.extend(self.seed_or_length());
        all
    }

    /// Whether it consists of suggestions of the first run's scenario.
    pub fn is_suggested(&self) -> bool {
        let (names, rest) = self.suggestions();
        let has_same_seed = self.before.scenario.seed == self.after.scenario.seed;
        !names.is_empty() && rest.settings.is_empty() && rest.added.is_empty() && has_same_seed
    }

    /// In the words of the suggestions that make it, as far as there are any.
    fn name(&self) -> Option<Text> {
        if !self.before.scenario.shares_names_with(&self.after.scenario) {
            return None;
        }

        let (mut names, rest) = self.suggestions();
        names.extend(rest.settings.iter().map(|setting| setting.new_words()));
        names.extend(rest.added.iter().map(|fault| fault_name(self.after, fault)));
        for fault in rest.removed {
            let name = fault_name(self.before, fault);
            names.push(say!("Without the fault ({name})", "去掉故障（{}）", name.zh));
        }
        names.extend(self.seed_or_length());
        abridged(names)
    }

    fn suggestions(&self) -> (Vec<Text>, Unnamed<'_>) {
        let mut removed = self.removed.clone();
        removed.retain(|fault| self.orphaned().all(|orphan| orphan != *fault));
        let mut rest = Unnamed { settings: self.settings.iter().collect(), added: self.added.clone(), removed };

        let mut names = Vec::new();
        for suggestion in self.before.scenario.origin.iter().flat_map(|origin| origin.scenario_spec.suggestions) {
            if self.account_for(&suggestion.change, &mut rest) {
                names.push(suggestion.name.clone());
            }
        }
        (names, rest)
    }

    /// Takes a suggestion's change out of the `rest`, and says whether it was there.
    fn account_for(&self, change: &SuggestedChange, rest: &mut Unnamed) -> bool {
        match *change {
            SuggestedChange::Parameter(key, text) => {
                let position = rest
                    .settings
                    .iter()
                    .position(|it| it.parameter.key == key && it.parameter.parse(text) == Ok(it.new));
                position.map(|position| rest.settings.remove(position)).is_some()
            }
            SuggestedChange::Fault(text) => {
                let position = rest.added.iter().position(|fault| self.is_written_as(fault, text));
                position.map(|position| rest.added.remove(position)).is_some()
            }
            SuggestedChange::Instead(texts) => {
                let notation = Notation::new(self.after.scenario.protocol, &self.after.topology);
                let faults: Option<Vec<Fault>> = texts.iter().map(|text| notation.fault(text).ok()).collect();
                let has_faults = !rest.added.is_empty() || !rest.removed.is_empty();
                let is_made = has_faults && faults.as_ref() == Some(&self.after.scenario.faults);
                if is_made {
                    rest.added.clear();
                    rest.removed.clear();
                }
                is_made
            }
            SuggestedChange::Protocol(_) => false,
        }
    }

    /// A suggestion's `now` may have been any time.
    fn is_written_as(&self, fault: &Fault, text: &str) -> bool {
        let now = if let Some(InjectionPoint::At(at)) = fault.injection_point() { at } else { Instant::START };
        suggested::fault(self.before, text, now).as_ref() == Some(fault)
    }

    /// An edit extends the run as needed, so its length counts only by itself.
    fn seed_or_length(&self) -> Option<Text> {
        let [was, is] = [&self.before.scenario, &self.after.scenario];
        let seed = is.seed;
        let until = span(is.until);
        if was.seed != is.seed {
            return Some(say!("Seed {seed}", "种子 {seed}"));
        }
        let is_alone = self.settings.is_empty() && self.keeps_faults_exactly();
        (is_alone && was.until != is.until).then(|| say!("Run until {until}", "运行到 {until}"))
    }

    /// What happens instead, as a clause.
    fn effect(&self) -> Text {
        if self.impact() == Impact::Inconclusive {
            return self.doubt();
        }

        let problem = self.new_problem();
        if let Some(restored) = self.restored() {
            let restored = clause(self.after, restored);
            let restored = say!("{restored} in this run", "本次运行中{restored:#}");
            let Some(failure) = problem.or(self.after.verdicts.iter().find(|it| it.fails())) else { return restored };
            let failure = clause(self.after, failure);
            let kind = if problem.is_some() { "new problem" } else { "still failing" };
            return despite(&restored, kind, &failure);
        }

        let is_asked =
            |it: &&PropertyVerdict| self.after.asked().is_some_and(|asked| asked.property.id == it.property.id);
        if let Some(changed) = problem.or(self.changed_verdict().filter(is_asked)) {
            return clause(self.after, changed);
        }

        let other_verdict = self.changed_verdict().map(|changed| clause(self.after, changed));
        let difference = self.measure().or_else(|| self.delay()).or_else(|| self.final_state()).or(other_verdict);
        let Some(difference) = difference else { return self.sameness() };
        match self.after.failed() {
            Some(failed) => despite(&difference, "still failing", &clause(self.after, failed)),
            None => difference,
        }
    }

    fn doubt(&self) -> Text {
        if self.after.ending.is_limit() {
            Text::new("the run is incomplete, so there is no verdict yet", "运行尚未完成，还没有结论")
        } else if untriggered(self.after).next().is_some() {
            Text::new("a fault no longer triggers, so this run proves nothing", "有故障不再触发，本次运行不能说明问题")
        } else {
            Text::new("this run proves nothing", "本次运行不能说明问题")
        }
    }

    /// The measures of a run that is cut short are not final.
    fn measure(&self) -> Option<Text> {
        if self.after.ending.is_limit() {
            return None;
        }

        let [was, is] = self.changed_measures().into_iter().next()?;
        let name = &is.name;
        let [was, is] = [&was, &is].map(value);
        Some(say!("“{name}” goes from {was} to {is}", "“{}”从{was:#}变为{is:#}", name.zh))
    }

    fn final_state(&self) -> Option<Text> {
        let FinalState { nodes, labels } = self.final_states().into_iter().next()?;
        let topology = &self.after.topology;
        let nodes = Text::list(nodes.iter().filter_map(|name| Some(topology.display_name(topology.named(name)?))));
        Some(match labels {
            [Some(was), Some(is)] => say!(
                "the final state of {nodes} is “{is}” instead of “{was}”",
                "{nodes:#}的最终状态从“{}”变为“{}”",
                was.zh,
                is.zh
            ),
            [None, Some(is)] => say!("the final state of {nodes} is “{is}”", "{nodes:#}的最终状态是“{}”", is.zh),
            [was, None] => {
                let was = was?;
                say!("the final state of {nodes} is no longer “{was}”", "{nodes:#}的最终状态不再是“{}”", was.zh)
            }
        })
    }

    /// When the last step of the first run's figure happens, if the edit has moved it.
    fn delay(&self) -> Option<Text> {
        let (label, times) = self.before.outline().last_step_in(self.before, self.after)?;
        let [was, is] = times.map(instant);
        Some(say!("“{label}” happens at {is} instead of {was}", "“{}”的时刻从 {was} 变为 {is}", label.zh))
    }

    fn sameness(&self) -> Text {
        let main = self.property().and_then(|property| result(self.after, property));
        match main {
            Some(main) if self.before.digest != self.after.digest => {
                let verdict = clause(self.after, main);
                if self.has_same_ending() {
                    say!("{verdict}, as before", "{}，与改动前相同", verdict.zh)
                } else {
                    verdict
                }
            }
            _ => Text::new("it makes no difference in this run", "对本次运行没有影响"),
        }
    }
}

impl Setting {
    /// Whether it is the switch that a program offers as its fix.
    fn is_fix(&self) -> bool {
        self.parameter.key == "fix" || fix_description(self.parameter).is_some()
    }

    fn new_words(&self) -> Text {
        let [name, _, new] = self.words();
        match self.new {
            value if self.is_mistake(value) => say!("With the mistake “{new}”", "加入错误“{}”", new.zh),
            _ if self.is_mistake(self.old) => Text::new("Without the mistake", "改正错误"),
            Value::Choice("on") if self.is_fix() => Text::new("With the fix", "应用修复"),
            Value::Choice("off") if self.is_fix() => Text::new("Without the fix", "撤销修复"),
            Value::Choice("on") => say!("{name} turned on", "开启{name:#}"),
            Value::Choice("off") => say!("{name} turned off", "关闭{name:#}"),
            _ => say!("{name} set to {new}", "{name:#}改为{new:#}"),
        }
    }

    /// `None` for the absence of a mistake, which goes without saying.
    fn old_words(&self) -> Option<Text> {
        let [name, old, _] = self.words();
        Some(match self.old {
            value if self.is_mistake(value) => say!("With the mistake “{old}”", "存在错误“{}”", old.zh),
            _ if self.is_mistake(self.new) => return None,
            Value::Choice("on") if self.is_fix() => Text::new("With the fix", "已修复"),
            Value::Choice("off") if self.is_fix() => Text::new("Without the fix", "未修复"),
            Value::Choice("on") => say!("{name} on", "开启{name:#}"),
            Value::Choice("off") => say!("{name} off", "关闭{name:#}"),
            _ => say!("{name} ({old})", "{}（{}）", name.zh, old.zh),
        })
    }
}

/// A failure's English text may be only a noun, so it cannot follow "but".
fn despite(effect: &Text, kind: &str, failure: &Text) -> Text {
    say!("{effect} ({kind}: {failure})", "{}，但{failure:#}", effect.zh)
}

/// What has become of a property, to go inside a sentence.
fn clause(run: &ShownRun, result: &PropertyVerdict) -> Text {
    if run.scenario.own_source().is_none() {
        return uncapitalised(run.verdict_text(result, run.len().saturating_sub(1)), run);
    }

    // A user's property has one sentence for all its results.
    let title = &result.property.title;
    let status = match result.verdict {
        Verdict::Holds if result.property.kind == PropertyKind::Sometimes => Text::new("is reached", "出现了"),
        Verdict::Holds => Text::new("holds", "成立"),
        Verdict::Violated { .. } => Text::new("is violated", "被违反"),
        Verdict::NotYet { .. } => Text::new("is not met", "未达成"),
        Verdict::NotSeen => Text::new("is not reached", "未出现"),
    };
    say!("“{title}” {status}", "“{}”{}", title.zh, status.zh)
}

/// A node's name, the protocol's and an abbreviation keep their capitals.
fn uncapitalised(text: &Text, run: &ShownRun) -> Text {
    let word = text.en.split([' ', '\'']).next().unwrap_or_default();
    let protocol = run.scenario.protocol.name();
    let mut names = run.topology.nodes.iter().map(|node| &node.title).chain([&protocol]);
    let is_name = word.len() > 1 && names.any(|name| name.en.split(' ').next() == Some(word));

    let mut text = text.clone();
    let has_one_capital = word.chars().skip(1).all(|letter| !letter.is_uppercase());
    if !is_name
        && has_one_capital
        && let Some(initial) = text.en.to_mut().get_mut(..1)
    {
        initial.make_ascii_lowercase();
    }
    text
}

fn fault_name(run: &ShownRun, fault: &Fault) -> Text {
    Words::new(run.scenario.protocol, &run.topology).fault(fault)
}

fn abridged(mut items: Vec<Text>) -> Option<Text> {
    let more = items.len().saturating_sub(NAMED_MAX);
    items.truncate(NAMED_MAX);
    items.extend((more > 0).then(|| say!("{more} more", "另有 {more} 项")));
    items.into_iter().reduce(|all, next| say!("{all}; {next}", "{}；{}", all.zh, next.zh))
}

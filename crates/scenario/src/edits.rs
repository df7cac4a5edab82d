//! What distinguishes two runs, and what that does to the result.

use crate::figures::value;
use crate::node_map::NodeMap;
use crate::run::{PropertyVerdict, Run};
use crate::untriggered::untriggered;
use crate::words::{Words, instant, span};
use faultline_check::{Measure, Verdict};
use faultline_protocol::card::literal;
use faultline_protocol::{Parameter, Value};
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::topology::Topology;
use faultline_sim::trace::StepKind;
use faultline_text::{Text, say};

/// How many changes a title or a sentence names, and how many measures.
const TITLED_MAX: usize = 2;
const NAMED_MAX: usize = 3;
const MEASURES_MAX: usize = 2;

/// The step from one run to another.
pub struct Edit<'a> {
    before: &'a Run,
    after: &'a Run,
    pub(crate) settings: Vec<Setting>,
    /// The faults that only the first run has, and those that only the second has.
    pub(crate) removed: Vec<&'a Fault>,
    added: Vec<&'a Fault>,
}

pub(crate) struct Setting {
    parameter: &'static Parameter,
    pub old: Value,
    new: Value,
}

impl Setting {
    /// Its name, its old value and its new value.
    pub fn words(&self) -> [Text; 3] {
        let named = |value| match value {
            Value::Time(time) => literal(span(time)),
            value => self.parameter.named(value),
        };
        [self.parameter.name.clone(), named(self.old), named(self.new)]
    }
}

impl<'a> Edit<'a> {
    pub fn between(before: &'a Run, after: &'a Run) -> Edit<'a> {
        let mut edit = Edit { before, after, settings: Vec::new(), removed: Vec::new(), added: Vec::new() };
        let [was, is] = [&before.scenario, &after.scenario];
        if !was.shares_names_with(is) {
            return edit;
        }

        let setting = |parameter: &'static Parameter| {
            let setting =
                Setting { parameter, old: was.values.get(parameter.key)?, new: is.values.get(parameter.key)? };
            (setting.old != setting.new).then_some(setting)
        };
        edit.settings = is.protocol.parameters().iter().filter_map(setting).collect();

        let map = NodeMap { protocol: is.protocol, from: &before.topology, to: &after.topology };
        edit.added = is.faults.iter().collect();
        for (index, fault) in was.faults.iter().enumerate() {
            let moved = map.fault(fault).or_else(|| reanchored(before, index, map));
            let is_kept = |own: &&Fault| moved.as_ref().is_some_and(|moved| is_same(own, moved, map));
            match edit.added.iter().position(is_kept) {
                Some(kept) => drop(edit.added.remove(kept)),
                None => edit.removed.push(fault),
            }
        }
        edit
    }

    /// Of a run from its origin.
    pub fn of(run: &'a Run) -> Option<Edit<'a>> {
        Some(Edit::between(run.origin()?, run))
    }

    /// Whether it adds a fault, and changes no setting.
    pub(crate) fn only_injects(&self) -> bool {
        !self.added.is_empty() && self.settings.is_empty()
    }

    pub(crate) fn keeps_faults_exactly(&self) -> bool {
        self.removed.is_empty() && self.added.is_empty()
    }

    /// "Lease: 30 s → 60 s. Result: ✗ Two holders → ✓ One holder at a time." `None` if nothing was changed.
    pub fn sentence(&self) -> Option<Text> {
        let changes = abridged(self.changes(), NAMED_MAX)?;
        let sentences = [say!("Changed: {changes}", "已改动：{changes:#}")].into_iter().chain(self.effects());
        let sentences = sentences.map(|it| say!("{it}.", "{it:#}。"));
        sentences.reduce(|all, next| say!("{all} {next}", "{}{}", all.zh, next.zh))
    }

    /// A heading for each run, with what only that one has.
    pub fn titles(&self) -> [Text; 2] {
        let runs = [self.before, self.after];
        if !self.before.scenario.shares_names_with(&self.after.scenario) {
            return runs.map(|run| run.scenario.protocol.name());
        }

        let faults = [&self.removed, &self.added];
        [0, 1].map(|side| {
            let setting = |setting: &Setting| {
                let [name, old, new] = setting.words();
                let value = if side == 0 { old } else { new };
                say!("{name} = {value}", "{} = {}", name.zh, value.zh)
            };
            let mut own: Vec<Text> = self.settings.iter().map(setting).collect();
            own.extend(faults[side].iter().map(|fault| fault_name(runs[side], fault)));
            own.extend(self.seed_or_length(runs[side]));
            if own.is_empty() && !faults[1 - side].is_empty() {
                own.push(Text::new("without that fault", "没有该故障"));
            }

            let when = [Text::new("Before", "改动前"), Text::new("After", "改动后")][side].clone();
            abridged(own, TITLED_MAX).map_or(when.clone(), |own| say!("{when}: {own}", "{when:#}：{own:#}"))
        })
    }

    /// The properties that fail only in the second run.
    pub fn new_problems(&self) -> impl Iterator<Item = &'a PropertyVerdict> + use<'a> {
        let before = self.before;
        self.after
            .verdicts
            .iter()
            .filter(move |is| is.fails() && !result(before, is).is_some_and(PropertyVerdict::fails))
    }

    /// The measures that the question asks about, where they differ.
    pub(crate) fn changed_measures(&self) -> Vec<(Measure, Measure)> {
        let scenario = &self.before.scenario;
        let mut ids: Vec<&str> = self.before.outline().annotations().result_ids().collect();
        ids.extend(
            scenario.protocol.answering(&scenario.values).iter().filter(|id| !ids.contains(id)).collect::<Vec<_>>(),
        );
        if ids.is_empty() {
            return Vec::new();
        }

        let measures = [self.before, self.after].map(Run::measures);
        let both = |id: &&str| {
            let [was, is] = measures.each_ref().map(|all| all.iter().find(|measure| measure.id == *id).cloned());
            was.zip(is).filter(|(was, is)| value(was) != value(is))
        };
        ids.iter().filter_map(both).collect()
    }

    fn changes(&self) -> Vec<Text> {
        let setting = |setting: &Setting| {
            let [name, old, new] = setting.words();
            say!("“{name}” {old} → {new}", "“{}”{} → {}", name.zh, old.zh, new.zh)
        };
        let map =
            NodeMap { protocol: self.after.scenario.protocol, from: &self.before.topology, to: &self.after.topology };
        let removed = |fault: &&Fault| {
            let name = fault_name(self.before, fault);
            match map.fault(fault) {
                Some(_) => say!("removed “{name}”", "去掉“{name:#}”"),
                None => say!("“{name}” no longer applies", "“{name:#}”不再适用"),
            }
        };
        let added = |fault: &&Fault| {
            let name = fault_name(self.after, fault);
            say!("added “{name}”", "加入“{name:#}”")
        };

        let mut all: Vec<Text> = self.settings.iter().map(setting).collect();
        all.extend(self.added.iter().map(added));
        all.extend(self.removed.iter().map(removed));
        all.extend(self.seed_or_length(self.after));
        all
    }

    /// An edit extends the run as needed, so its length counts only by itself.
    fn seed_or_length(&self, run: &Run) -> Option<Text> {
        let [was, is] = [&self.before.scenario, &self.after.scenario];
        let seed = run.scenario.seed;
        let until = span(run.scenario.until);
        if was.seed != is.seed {
            return Some(say!("seed {seed}", "种子 {seed}"));
        }
        let is_alone = self.settings.is_empty() && self.keeps_faults_exactly();
        (is_alone && was.until != is.until).then(|| say!("run until {until}", "运行到 {until}"))
    }

    fn effects(&self) -> Vec<Text> {
        let measure = |(was, is): &(Measure, Measure)| {
            let name = &is.name;
            let [was, is] = [was, is].map(value);
            say!("{name}: {was} → {is}", "{name:#}：{} → {}", was.zh, is.zh)
        };
        let asked = self.after.asked().map(|asked| asked.property.id);
        let problem = self.new_problems().find(|problem| Some(problem.property.id) != asked).map(|problem| {
            let problem = &problem.property.says.broken;
            say!("New problem: {problem}", "新问题：{problem:#}")
        });

        // The measures of a run that is cut short are not final.
        let measures = if self.after.ending.is_limit() { Vec::new() } else { self.changed_measures() };
        let mut all: Vec<Text> = self.verdict().into_iter().collect();
        all.extend(measures.iter().take(MEASURES_MAX).map(measure));
        all.extend(problem);
        if all.is_empty() && !self.after.ending.is_limit() {
            all.push(match self.before.digest == self.after.digest {
                true => Text::new("It makes no difference in this run", "对本次运行没有影响"),
                false => Text::new("The verdict is the same", "结论不变"),
            });
            all.extend(self.delay());
        }
        all
    }

    /// When the last step of the first run's figure happens, if the edit has moved it.
    fn delay(&self) -> Option<Text> {
        let (label, times) = self.before.outline().last_step_in(self.before, self.after)?;
        let [was, is] = times.map(instant);
        Some(say!("“{label}”: at {was} → at {is}", "“{label:#}”的时刻：{was} → {is}"))
    }

    /// What has become of the headline property, unless that is the same.
    fn verdict(&self) -> Option<Text> {
        let is = self.after.asked()?;
        if !is.fails() && self.after.ending.is_limit() {
            return None;
        }
        if !is.fails() && untriggered(self.after).next().is_some() {
            return Some(Text::new(
                "A fault no longer triggers, so this run proves nothing",
                "有故障不再触发，本次运行不能说明问题",
            ));
        }

        let was = result(self.before, is).or(self.before.asked());
        let said = |run: &Run, result| run.verdict_text(result, run.len().saturating_sub(1));
        let now = said(self.after, is);
        match was {
            Some(was)
                if was.property.id == is.property.id && was.fails() == is.fails() && said(self.before, was) == now =>
            {
                None
            }
            // A user's property has one sentence for all its results.
            Some(was) if was.property.id == is.property.id && self.after.scenario.own_source().is_some() => {
                let title = &is.property.title;
                let [was, is] = [was, is].map(status);
                Some(say!("“{title}”: {was} → {is}", "“{title:#}”：{was:#} → {is:#}"))
            }
            Some(was) if was.property.id == is.property.id => {
                let was = said(self.before, was);
                Some(say!("Verdict: “{was}” → “{now}”", "结论：“{was:#}” → “{now:#}”"))
            }
            _ => Some(say!("Verdict: “{now}”", "结论：“{now:#}”")),
        }
    }
}

/// The faults of a run in another topology. One that waits for a message of a removed node is injected a little earlier.
pub fn carried_faults(run: &Run, to: &Topology) -> Vec<Fault> {
    let map = NodeMap { protocol: run.scenario.protocol, from: &run.topology, to };
    let carried = |(index, fault)| map.fault(fault).or_else(|| reanchored(run, index, map));
    run.scenario.faults.iter().enumerate().filter_map(carried).collect()
}

/// The same fault, after the last message that its node has received from one that still exists.
fn reanchored(run: &Run, index: usize, map: NodeMap) -> Option<Fault> {
    let mut fault = run.scenario.faults.get(index)?.clone();
    let node = fault.node()?;
    let earlier = &run.trace.steps[..*run.trace.struck.get(index)?.first()? as usize];
    let received = earlier.iter().rev().filter(|step| step.node == node && matches!(step.kind, StepKind::Deliver(_)));
    received.filter_map(|step| run.trace.anchor(step.kind)).find_map(|anchor| {
        *fault.target_mut()?.1 = InjectionPoint::After(anchor);
        map.fault(&fault)
    })
}

fn status(result: &PropertyVerdict) -> Text {
    match result.verdict {
        Verdict::Holds => Text::new("holds", "成立"),
        Verdict::Violated { .. } => Text::new("violated", "被违反"),
        Verdict::NotYet { .. } => Text::new("not met", "未达成"),
        Verdict::NotSeen => Text::new("not reached", "未出现"),
    }
}

/// Whether the same properties fail in both runs.
pub(crate) fn fail_alike(one: &Run, other: &Run) -> bool {
    let failed = |run: &Run| run.verdicts.iter().filter(|it| it.fails()).map(|it| it.property.id).collect::<Vec<_>>();
    failed(one) == failed(other)
}

/// The result of the same property in another run.
fn result<'r>(run: &'r Run, other: &PropertyVerdict) -> Option<&'r PropertyVerdict> {
    run.verdicts.iter().find(|own| own.property.id == other.property.id)
}

/// Whether a fault is the `moved` one. An edit gives new nodes a side of a partition, but a link may give them another, or none.
fn is_same(fault: &Fault, moved: &Fault, map: NodeMap) -> bool {
    let without_new_nodes = |fault: &Fault| {
        let mut fault = fault.clone();
        if let Fault::Partition { groups, .. } = &mut fault {
            groups.iter_mut().for_each(|side| side.retain(|node| map.from.named(map.to.name(*node)).is_some()));
        }
        fault
    };
    without_new_nodes(fault) == without_new_nodes(moved)
}

fn fault_name(run: &Run, fault: &Fault) -> Text {
    Words::new(run.scenario.protocol, &run.topology).fault(fault)
}

fn abridged(mut items: Vec<Text>, most: usize) -> Option<Text> {
    let more = items.len().saturating_sub(most);
    items.truncate(most);
    items.extend((more > 0).then(|| say!("{more} more", "另有 {more} 项")));
    items.into_iter().reduce(|all, next| say!("{all}; {next}", "{}；{}", all.zh, next.zh))
}

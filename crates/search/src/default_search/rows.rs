//! The default search's verdicts.

use super::findings::Finding;
use super::report::Status;
use super::search::Search;
use crate::checker::End;
use crate::fault_injection::{Counterexample, SearchRequest};
use crate::random_walk::mistakes;
use crate::verdicts::{Beyond, Row, Verdict, Verdicts};
use faultline_check::{Property, PropertyKind};
use faultline_protocol::parameter::Choice;
use faultline_scenario::assumptions::stated;
use faultline_scenario::notation::Notation;
use faultline_scenario::program::warnings;
use faultline_text::{Text, counted, grouped, say};

impl crate::Search for Search {
    fn advance(&mut self, steps: u32) -> bool {
        self.run_slice(steps)
    }

    fn verdicts(&self) -> Verdicts {
        let scenario = &self.setup.scenario;
        let topology = &self.setup.topology;
        let all = || self.setup.properties.iter().zip(&self.findings.0);
        let beyond = all().filter(|(_, finding)| finding.counterexample.is_none()).filter_map(|(property, finding)| {
            let (found, breach) = finding.beyond.as_ref()?;
            let title = &property.title;
            let condition = breach.condition(scenario, topology);
            let sentence = say!("“{title}” is violated {condition}.", "{condition:#}，“{title:#}”就不成立。");
            Some(Beyond { sentence, counterexample: Counterexample::of(found) })
        });

        let warnings = match self.status {
            Status::Searching => Vec::new(),
            status => warnings(scenario, status != Status::Found),
        };
        let mut verdicts = Verdicts::warned(scenario, self.rows(), warnings);
        verdicts.beyond = beyond.collect();
        verdicts.assumptions = Some(stated(&self.setup.assumptions, scenario, topology));

        if self.status != Status::Found {
            verdicts.left_out.extend(self.truncation());
            verdicts.left_out.extend(self.unexposed_mistakes(&verdicts));
            verdicts.notes.extend(self.suspect_run(&verdicts).into_iter().chain(self.notes()));
        }
        verdicts
    }
}

impl Search {
    /// What the runs show, regardless of any warning.
    pub(crate) fn rows(&self) -> Vec<Row> {
        let all = self.setup.properties.iter().zip(&self.findings.0).enumerate();
        all.map(|(index, (property, finding))| self.row(index, property, finding)).collect()
    }

    fn row(&self, index: usize, property: &Property, finding: &Finding) -> Row {
        if let Some(found) = &finding.counterexample {
            return Row {
                threshold: finding.threshold.clone(),
                ..Row::violated(property, Some(Counterexample::of(found)))
            };
        }

        let proof = self.proof(index);
        let is_finished = self.status != Status::Found && self.is_finished();
        let verified_faults = proof.map(|(faults, _)| faults);
        let obstacle = self.obstacle(index, finding, verified_faults);
        if property.kind == PropertyKind::Sometimes {
            let is_finished = is_finished && obstacle.is_none() && self.truncation().is_none();
            return Row::reachable(&self.setup.scenario, property, finding.is_reached, is_finished);
        }

        let row = match (obstacle, proof) {
            (Some(why), _) => Row::not_checked(property, &why),
            (None, Some((faults, states))) if faults == self.setup.budget.in_all() && !self.setup.is_restricted => {
                let number = grouped(states);
                let states = counted(states, "state");
                Row::verified(property, say!("verified: {states}", "已验证：{number} 个状态"))
            }
            (None, _) => Row::no_violation(property, self.extent(property, proof), is_finished),
        };
        Row { verified_faults, ..row }
    }

    /// Why finding no violation of a property says nothing. A proof makes up for the runs with as many faults.
    fn obstacle(&self, index: usize, finding: &Finding, verified_faults: Option<u8>) -> Option<Text> {
        let is_unproved = |faults: u8| verified_faults.is_none_or(|verified| verified < faults);
        if self.status == Status::Found {
            return Some(Row::STOPPED);
        }
        if self.untriggered.is_some() {
            return Some(Text::new("one of the run's own faults never triggered", "本次运行自带的故障未被触发"));
        }

        let truncated = self.truncated.as_ref().filter(|runs| runs.faults < 2 && is_unproved(runs.faults));
        let pending = finding.pending_with.filter(|faults| is_unproved(*faults)).map(|_| Row::PENDING);
        let doubt = self.checker.as_ref().and_then(|checker| checker.results()[index].doubt.clone());
        finding.limit.clone().or_else(|| truncated.map(|runs| runs.limit.clone())).or(pending).or(doubt)
    }

    fn extent(&self, property: &Property, proof: Option<(u8, u64)>) -> Text {
        let runs = counted(self.runs, "run");
        let number = grouped(self.runs);
        let most = self.setup.budget.in_all();
        let (runs, number) = match if self.walked.contains(&property.id) { self.walks } else { 0 } {
            0 => (runs, format!("运行 {number} 次")),
            walks => (
                format!("{runs} and {}", counted(walks, "random walk")),
                format!("运行 {number} 次、随机游走 {} 次", grouped(walks)),
            ),
        };

        match proof {
            Some((faults, states)) if faults == most => {
                let number = grouped(states);
                let states = counted(states, "state");
                say!("no violation with the chosen faults: all {states}", "所选故障下未发现反例：共 {number} 个状态")
            }
            Some((0, _)) => {
                say!(
                    "verified without faults; no violation in {runs} with faults",
                    "无故障时已验证；注入故障后{number}，未发现反例"
                )
            }
            Some((faults, _)) => {
                let verified = counted(faults.into(), "fault");
                let tried = most.min(2);
                match tried > faults {
                    true => say!(
                        "verified with up to {verified}; no violation in {runs} with up to {tried}",
                        "不超过 {faults} 个故障时已验证；不超过 {tried} 个故障时{number}，未发现反例"
                    ),
                    false => say!("verified with up to {verified}", "不超过 {faults} 个故障时已验证"),
                }
            }
            None => say!("no violation in {runs}", "{number}，未发现反例"),
        }
    }

    /// The runs that a limit has cut short, unless the model checker covers them.
    fn truncation(&self) -> Option<Text> {
        let truncated = self.truncated.as_ref().filter(|runs| runs.faults > 0 && !self.is_verified())?;
        let runs = counted(truncated.runs, "run");
        let number = grouped(truncated.runs);
        let limit = &truncated.limit;
        Some(say!("the rest of {runs}, in which {limit}", "{number} 次运行的后续部分，其中{limit:#}"))
    }

    /// The deliberate mistakes that are switched on and have no counterexample. Many need more servers or another workload.
    fn unexposed_mistakes(&self, verdicts: &Verdicts) -> Vec<Text> {
        let scenario = &self.setup.scenario;
        let is_exposed = |id| verdicts.row(id).is_none_or(|row| row.verdict == Verdict::Violated);
        let unexposed = mistakes(scenario).filter(|(_, mistake)| mistake.breaks.is_some_and(|id| !is_exposed(id)));

        let clause = |(key, mistake): (&str, &Choice)| {
            let parameter = scenario.protocol.parameters().iter().find(|parameter| parameter.key == key)?;
            let (_, listed) = SearchRequest::recorded(self.catalogue, scenario.protocol, parameter, mistake)?;
            let name = &mistake.name;
            let id = listed.entry.id;
            Some(say!(
                "the settings and faults that expose “{name}” in the scenario {id}",
                "场景 {id} 中让“{name:#}”暴露的配置和故障"
            ))
        };
        unexposed.filter_map(clause).collect()
    }

    /// The faults after which a liveness property of a user's program stayed pending. They are often its bug.
    fn suspect_run(&self, verdicts: &Verdicts) -> Option<Text> {
        let scenario = &self.setup.scenario;
        let topology = &self.setup.topology;
        scenario.own_source()?;
        let mut all = verdicts.rows.iter().zip(&self.findings.0);
        let (Row { title, .. }, finding) =
            all.find(|(row, finding)| row.verdict == Verdict::NotChecked && !finding.pending_example.is_empty())?;

        let notation = Notation::new(scenario.protocol, topology);
        let faults = finding.pending_example.iter().map(|fault| notation.write(fault)).collect::<Vec<_>>().join("&");
        Some(say!(
            "“{title}” stayed pending after {faults}. Add that to the run to see why. Only a repeated state proves a violation, so cap any counter that grows forever.",
            "注入 {faults} 之后，“{title:#}”一直未达成。把这些故障加入运行即可查看原因。只有状态重复才能证明违反，因此请给无限增长的计数器设上限。"
        ))
    }

    fn notes(&self) -> Vec<Text> {
        let Some(checker) = &self.checker else {
            let pairs_only = Text::new(
                "The model checker does not apply here, so no run had more than two added faults.",
                "这里无法使用模型检查，因此每次运行最多只注入了两个故障。",
            );
            return Vec::from_iter((self.setup.budget.in_all() > 2).then_some(pairs_only));
        };

        let has_proof = checker.results().iter().any(|conclusion| conclusion.proof.is_some());
        let limit = match checker.statistics().end {
            Some(End::Limit(limit)) => Some(say!("The model checker stopped: {limit}.", "模型检查已停止：{limit:#}。")),
            Some(End::Memory) => {
                Some(Text::new("The model checker stopped at its memory limit.", "模型检查达到内存上限，已停止。"))
            }
            _ => None,
        };
        [checker.gap(), checker.simplification().filter(|_| has_proof), limit].into_iter().flatten().collect()
    }
}

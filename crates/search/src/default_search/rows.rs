//! The default search's verdicts.

use super::evidence::stopped_short;
use super::exceptions::Stated;
use super::execution::Setup;
use super::findings::Finding;
use super::reasons::Excluded;
use super::report::Status;
use super::search::Search;
use crate::brief::Path;
use crate::checker::{End, Proof};
use crate::fault_injection::{Counterexample, Found};
use crate::fault_space::is_preemption;
use crate::verdicts::{Beyond, Row, Verdict, Verdicts};
use faultline_check::{Property, PropertyKind};
use faultline_protocol::{Parameter, Value};
use faultline_scenario::assumptions::{stated, stated_for_any_faults};
use faultline_scenario::notation::Notation;
use faultline_scenario::program::{NO_ERRORS, warnings};
use faultline_sim::fault::Fault;
use faultline_sim::time::Span;
use faultline_text::{Text, counted, grouped, say};

const UNTRIED: Text =
    Text::new("the budget ran out before every single fault was tried", "预算用完时还没有试完所有单个故障");

impl Search {
    pub(super) fn current_verdicts(&self) -> Verdicts {
        let scenario = &self.setup.scenario;
        let topology = &self.setup.topology;
        let mut beyond = Vec::new();
        for finding in self.findings.0.iter().filter(|finding| finding.counterexample.is_none()) {
            let is_listed = finding.beyond.as_ref().is_some_and(Excluded::has_only_more_faults);
            let with_more_faults = finding.with_more_faults.as_ref().filter(|_| !is_listed);
            beyond.extend(finding.beyond.iter().chain(with_more_faults).map(|excluded| self.beyond(excluded)));
        }

        let warnings = match self.status {
            Status::Searching => Vec::new(),
            status => warnings(scenario, status != Status::Found),
        };
        let mut verdicts = Verdicts::warned(scenario, self.rows(), warnings);
        verdicts.beyond = beyond;
        let is_unlimited =
            |(row, property): (&Row, &&Property)| row.any_faults || property.kind == PropertyKind::Sometimes;
        let state = if verdicts.rows.iter().zip(&self.setup.properties).all(is_unlimited) {
            stated_for_any_faults
        } else {
            stated
        };
        verdicts.assumptions = Some(state(&self.setup.space.assumptions, scenario, topology));

        if self.status != Status::Found {
            verdicts.left_out.extend(self.truncation());
            verdicts.left_out.extend(self.unexposed_mistakes(&verdicts));
            let suspect = self.suspect_run(&verdicts).into_iter();
            verdicts.notes = suspect.chain(self.notes(&verdicts)).chain(self.evidence_notes(&verdicts)).collect();
        }
        verdicts
    }

    /// What the runs show, regardless of any warning.
    pub(crate) fn rows(&self) -> Vec<Row> {
        let all = self.setup.properties.iter().zip(&self.findings.0).enumerate();
        all.map(|(index, (property, finding))| self.row(index, property, finding)).collect()
    }

    fn row(&self, index: usize, property: &Property, finding: &Finding) -> Row {
        if let Some(found) = &finding.counterexample {
            let threshold = self.reordering(found, finding.exceeds_default).or(finding.threshold.clone());
            return Row { threshold, ..Row::violated(property, Some(Counterexample::of(found))) };
        }

        let proof = self.proof(index);
        let is_finished = self.status != Status::Found && self.is_finished();
        let any_faults = self.any_faults_proof(index);
        let verified_faults = any_faults.map(|_| self.setup.space.budget.in_all()).or(proof.map(|proof| proof.faults));
        let obstacle = self.obstacle(index, finding, verified_faults);
        if property.kind == PropertyKind::Sometimes {
            let is_finished = is_finished && obstacle.is_none() && self.truncation().is_none();
            return Row::reachable(&self.setup.scenario, property, finding.is_reached, is_finished);
        }

        let space = &self.setup.space;
        let stated = self.stated_proof(index);
        let exceptions = self.exceptions(stated.as_slice());
        // What a proof leaves out is searched before it counts.
        let is_final = self.status != Status::Searching || exceptions.is_empty();
        let row = match (obstacle, stated.filter(|_| is_final)) {
            (Some(why), _) => Row::not_checked(property, &why),
            (_, Some(stated @ Stated::Untimed(proof))) if self.is_unlimited(stated) => {
                Row::proved_for_any_faults(property, proof.states)
            }
            (_, Some(Stated::Untimed(proof))) => Row::proved(property, exceptions.parenthesis(), proof.states),
            (_, Some(Stated::Timed(proof))) if proof.faults == space.budget.in_all() && !space.is_restricted => {
                Row::proved(property, exceptions.parenthesis(), proof.states)
            }
            _ => Row::no_violation(property, self.extent(property, proof.filter(|_| is_final)), is_finished),
        };
        Row { verified_faults, ..row }
    }

    /// The first violating path of the model checker that no timed run reproduces.
    pub(super) fn unreproduced_path(&self) -> Option<Path> {
        let conclusions = self.checker.as_ref()?.results().iter().zip(&self.findings.0);
        for ((conclusion, finding), property) in conclusions.zip(&self.setup.properties) {
            if let (Some(path), None) = (&conclusion.path, &finding.counterexample) {
                let title = &property.title;
                let heading = say!("The path that violates “{title}”:", "违反“{title:#}”的路径：");
                return Some(Path { heading, steps: path.clone() });
            }
        }
        None
    }

    fn beyond(&self, excluded: &Excluded) -> Beyond {
        let title = &excluded.found.property.title;
        let condition = excluded.condition(&self.setup);
        let threshold = excluded.threshold.as_ref().map_or(Text::NONE, |it| say!(" {it}", "{it:#}"));
        let sentence = say!(
            "“{title}” is violated {condition}.{threshold}",
            "{condition:#}，“{title:#}”就可能不成立。{threshold:#}"
        );
        Beyond { sentence, counterexample: Counterexample::of(&excluded.found) }
    }

    /// Why finding no violation of a property says nothing. A proof makes up for the runs with as many faults.
    fn obstacle(&self, index: usize, finding: &Finding, verified_faults: Option<u8>) -> Option<Text> {
        let is_unproved = |faults: u8| verified_faults.is_none_or(|verified| verified < faults);
        if self.status == Status::Found {
            return Some(Row::STOPPED);
        }
        if self.tally.untriggered.is_some() {
            return Some(Text::new("one of the run's own faults never triggered", "本次运行自带的故障未被触发"));
        }

        let truncated =
            self.tally.truncated.as_ref().filter(|runs| !runs.is_bound && runs.faults < 2 && is_unproved(runs.faults));
        let pending = finding.pending_with.filter(|faults| is_unproved(*faults)).map(|_| Row::PENDING);
        let doubt = self.checker.as_ref().and_then(|checker| checker.results()[index].doubt.clone());
        let known = finding.limit.clone().or_else(|| truncated.map(|runs| runs.limit.clone())).or(pending).or(doubt);
        if self.status == Status::Searching {
            return known;
        }

        let has_untried = self.has_untried_single_faults() && is_unproved(1) && !finding.is_reached;
        known.or_else(|| self.short_counter(index).as_ref().map(stopped_short)).or(has_untried.then_some(UNTRIED))
    }

    /// Whether a row is not checked only for want of budget, as is a `@sometimes` property that is not reached yet.
    pub(super) fn lacks_only_budget(&self, index: usize) -> bool {
        let Some((property, finding)) = self.setup.properties.get(index).zip(self.findings.0.get(index)) else {
            return false;
        };
        let row = self.row(index, property, finding);
        let is_untried = self.obstacle(index, finding, row.verified_faults) == Some(UNTRIED);
        row.verdict == Verdict::NotChecked && (is_untried || property.kind == PropertyKind::Sometimes)
    }

    /// Whether the budget has ended before a program met every single fault.
    pub(super) fn has_untried_single_faults(&self) -> bool {
        let has_faults = self.setup.space.budget.in_all() > 0;
        self.setup.is_strict && has_faults && !self.planner.has_tried_single_faults() && self.lacks_proof(1)
    }

    fn extent(&self, property: &Property, proof: Option<Proof>) -> Text {
        let runs = counted(self.tally.runs, "run");
        let number = grouped(self.tally.runs);
        let most = self.setup.space.budget.in_all();
        let (runs, number) = match self.walks.count_for(property) {
            0 => (runs, format!("运行 {number} 次")),
            walks => (
                format!("{runs} and {}", counted(walks, "random walk")),
                format!("运行 {number} 次、随机游走 {} 次", grouped(walks)),
            ),
        };

        let Some(proof @ Proof { faults, states, .. }) = proof else {
            return say!("no violation in {runs}", "{number}，未发现反例");
        };
        let exclusions = self.exceptions(&[Stated::Timed(proof)]).parenthesis();
        let zh = &exclusions.zh;
        if faults == most {
            let number = grouped(states);
            let states = counted(states, "state");
            say!(
                "no violation with the chosen faults{exclusions}: all {states}",
                "所选故障下未发现反例{zh}：共 {number} 个状态"
            )
        } else if faults == 0 {
            say!(
                "verified without faults{exclusions}; no violation in {runs} with faults",
                "无故障时已验证{zh}；注入故障后{number}，未发现反例"
            )
        } else {
            let verified = counted(faults.into(), "fault");
            say!(
                "verified with up to {verified}{exclusions}; no violation in {runs} with up to {most}",
                "不超过 {faults} 个故障时已验证{zh}；不超过 {most} 个故障时{number}，未发现反例"
            )
        }
    }

    /// A counterexample may force an order of events with entries that look like faults.
    fn reordering(&self, found: &Found, exceeds_default: bool) -> Option<Text> {
        if found.added.iter().any(is_preemption) {
            return Some(Text::new(
                "A race inside a statement: the database runs another session while one is preempted. That does not count as a fault.",
                "语句内部的竞争：一个会话被抢占时，数据库执行了另一个会话。抢占不计为故障。",
            ));
        }

        let kind = |fault: &Fault| if let Fault::Choose { pick, .. } = fault { Some(pick.kind) } else { None };
        if let Some(kind) = found.added.iter().find_map(kind) {
            return Some(faultline_program::choices::explained(kind));
        }

        let space = &self.setup.space;
        let is_forced = (!exceeds_default && space.count(&found.added) > space.budget.in_all())
            || found.added.iter().any(|fault| matches!(fault, Fault::First { .. }));
        (is_forced && !found.is_order_only()).then_some(Text::new(
            "Reordering: the short delays and “first” entries only choose the order of events. They do not count as faults.",
            "乱序：其中的短延迟和 first 条目只用于指定事件顺序，不计为故障。",
        ))
    }

    /// The runs that a limit has cut short, unless the model checker covers them.
    fn truncation(&self) -> Option<Text> {
        let truncated = self.tally.truncated.as_ref().filter(|runs| runs.faults > 0 && !self.is_verified())?;
        let runs = counted(truncated.runs, "run");
        let number = grouped(truncated.runs);
        let limit = &truncated.limit;
        Some(say!("the rest of {runs}, in which {limit}", "{number} 次运行的后续部分，其中{limit:#}"))
    }

    /// The catalogue's scenarios for the deliberate mistakes that have no counterexample.
    fn unexposed_mistakes(&self, verdicts: &Verdicts) -> Vec<Text> {
        let is_unexposed = |id| verdicts.row(id).is_some_and(|row| row.verdict != Verdict::Violated);
        self.recorded.iter().filter(|it| is_unexposed(it.property)).map(|it| it.clause.clone()).collect()
    }

    /// The faults after which a liveness property of a program stayed pending. They are often its bug.
    pub(super) fn suspect_run(&self, verdicts: &Verdicts) -> Option<Text> {
        let scenario = &self.setup.scenario;
        let topology = &self.setup.topology;
        scenario.protocol.source()?;
        let is_pending = |(index, (row, finding)): &(usize, (&Row, &Finding))| {
            row.verdict == Verdict::NotChecked
                && self.obstacle(*index, finding, row.verified_faults) == Some(Row::PENDING)
        };
        let mut pending = verdicts.rows.iter().zip(&self.findings.0).enumerate().filter(is_pending);
        let (_, (_, finding)) = pending.find(|(_, (_, finding))| !finding.pending_example.is_empty())?;

        let notation = Notation::new(scenario.protocol, topology);
        let faults = finding.pending_example.iter().map(|fault| notation.write(fault)).collect::<Vec<_>>().join("&");
        Some(say!(
            "It stayed pending after {faults}. Add that to the run to see why, and cap any counter that grows forever.",
            "注入 {faults} 之后，该性质一直未达成。请把这些故障加入运行查看原因，并给无限增长的计数器设上限。"
        ))
    }

    fn notes(&self, verdicts: &Verdicts) -> Vec<Text> {
        let longest = self.tally.longest_partition.short();
        let partition = (self.tally.longest_partition > Span::ZERO && !self.is_verified())
            .then(|| say!("Partitions of up to {longest} were tried.", "尝试过的网络分区最长为 {longest}。"));
        let Some(checker) = &self.checker else { return Vec::from_iter(partition) };

        let has_proof = verdicts.rows.iter().any(|row| row.verified_faults.is_some() && self.is_claimed(row));
        let scope = has_proof.then(|| self.workload()).into_iter().chain(self.further_proofs(verdicts));
        let reason = self.any_faults_obstacle().map(|reason| {
            say!("No proof for any number of faults: {reason}", "未能证明任意次故障下都成立：{}", reason.zh)
        });
        let gaps = [checker.gap(), self.checker_limit()].into_iter().flatten().filter(|_| !self.is_verified());
        self.unreproduced_path()
            .map(|path| path.paragraph())
            .into_iter()
            .chain(scope)
            .chain(self.gaps_tried())
            .chain(reason)
            .chain(gaps)
            .chain(partition)
            .collect()
    }

    /// Whether a row is about one of the design's own guarantees, or the only one.
    fn is_claimed(&self, row: &Row) -> bool {
        row.property != NO_ERRORS || self.setup.properties[0].id == NO_ERRORS
    }

    /// Why an invariant has no proof for any number of faults, unless a run that violates it shows why.
    pub(super) fn any_faults_obstacle(&self) -> Option<&Text> {
        let is_unexplained = |index: &usize| {
            let finding = &self.findings.0[*index];
            self.setup.properties[*index].kind == PropertyKind::Always
                && self.any_faults_proof(*index).is_none()
                && !finding.is_refuted()
        };
        let unproved = (0..self.findings.0.len()).filter(is_unexplained);
        unproved.filter(|_| !self.has_counterexample()).find_map(|index| self.any_faults.reason(index))
    }

    pub(super) fn checker_limit(&self) -> Option<Text> {
        match self.checker.as_ref()?.statistics().end? {
            End::Limit(limit) => Some(say!("The model checker stopped: {limit}.", "模型检查已停止：{limit:#}。")),
            End::Memory => {
                Some(Text::new("The model checker stopped at its memory limit.", "模型检查达到内存上限，已停止。"))
            }
            _ => None,
        }
    }

    /// The runs that were aimed at what no proof covers.
    fn gaps_tried(&self) -> Option<Text> {
        let count = Some(self.races.runs + self.guided.runs).filter(|runs| *runs > 0)?;
        let runs = counted(count, "run");
        let number = grouped(count);
        Some(if self.guided.runs > 0 {
            say!(
                "What the proof leaves out was searched in {runs}, but not exhaustively.",
                "另用 {number} 次运行搜索了证明未覆盖的情况（未穷尽）。"
            )
        } else {
            say!(
                "Races inside SQL statements were tried in {runs}, without further faults and not exhaustively.",
                "另用 {number} 次运行尝试了 SQL 语句内部的竞争（未叠加其他故障，也未穷尽）。"
            )
        })
    }

    /// Where the rows say less than the two proofs have shown together.
    fn further_proofs(&self, verdicts: &Verdicts) -> Vec<Text> {
        let mut is_uncounted = false;
        let mut timed = Vec::new();
        for (index, row) in verdicts.rows.iter().enumerate().take(self.findings.0.len()) {
            if let Some(Stated::Untimed(proof)) = self.stated_proof(index)
                && row.verdict == Verdict::Verified
                && self.is_claimed(row)
            {
                is_uncounted |= !proof.counts_faults && row.exceptions != Text::NONE;
                timed.extend(proof.is_bounded().then(|| self.proof(index)));
            }
        }

        let mut notes = Vec::from_iter(is_uncounted.then_some(Text::new(
            "Apart from what the parentheses leave out, the proof of the invariants does not depend on the number of faults.",
            "除括号中未覆盖的情况外，不变式的证明与故障次数无关。",
        )));
        let weakest = timed.into_iter().min_by_key(|proof| proof.map(|it| it.faults)).flatten();
        if let Some(proof @ Proof { faults: count @ 1.., .. }) = weakest {
            let faults = counted(count.into(), "fault");
            let exceptions = self.exceptions(&[Stated::Timed(proof)]).parenthesis();
            notes.push(say!(
                "Without the bounds in parentheses, the same properties are verified with up to {faults}{exceptions}.",
                "不满足括号中的前提时，这些性质在不超过 {count} 个故障时已验证{}。",
                exceptions.zh
            ));
        }
        notes
    }

    /// The nodes and the settings that a proof is about. Times are left out, since they rarely shape the workload.
    fn workload(&self) -> Text {
        let Setup { scenario, topology, injector, .. } = &self.setup;
        let nodes = Text::list(injector.nodes().map(|node| topology.display_name(node)));
        let setting = |parameter: &Parameter| {
            let value = scenario.values.get(parameter.key).filter(|value| !matches!(value, Value::Time(_)))?;
            let name = &parameter.name;
            let value = parameter.named(value);
            scenario
                .protocol
                .applies(&scenario.values, parameter.key)
                .then(|| say!("{name}: {value}", "{}：{}", name.zh, value.zh))
        };

        let parts = scenario.protocol.parameters().iter().filter_map(setting);
        let parts = parts.fold(nodes, |all, next| say!("{all}; {next}", "{}；{}", all.zh, next.zh));
        say!("The proof is for this workload only: {parts}.", "证明只针对当前负载：{}。", parts.zh)
    }
}

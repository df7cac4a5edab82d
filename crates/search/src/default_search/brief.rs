//! The default search's verdicts in their short form.

use super::findings::Finding;
use super::report::{ExplainedCounterexample, Status};
use super::search::Search;
use crate::brief::{Brief, NextStep};
use crate::checker::{Checker, End};
use crate::request::LONGER_FACTOR;
use crate::verdicts::{Row, Verdict, Verdicts};
use faultline_check::PropertyKind;
use faultline_program::ProgramNode;
use faultline_scenario::program::{InputError, NO_ERRORS, unreached_lines};
use faultline_scenario::words::{instant, span};
use faultline_sim::fault::Fault;
use faultline_text::{Text, counted, grouped, say};

/// More faults than this are counted, and not described.
const FAULTS_DESCRIBED_MAX: usize = 2;
const NEEDS_DUPLICATE: Text = Text::new(
    "It needs a duplicate. If each call arrives at most once, as one HTTP request does, write assume(duplicates=False).",
    "该反例需要消息重复。如果每次调用最多送达一次（例如单个 HTTP 请求），请写 assume(duplicates=False)。",
);
const HAS_PATH: Text = Text::new(
    "No timing was found for the order of that path. It may be a real bug: check whether your system can take its steps.",
    "没有找到能产生该路径顺序的时序。这可能是真实的 bug：请对照详情中的路径，检查你的系统是否可能按该顺序执行。",
);
const HAS_TIMED_PATH: Text = Text::new(
    "That path depends on clock readings, such as two that are equal. It may be a real bug: check whether your system can take its steps.",
    "该路径依赖时钟读数，例如两次读数相等。这可能是真实的 bug：请对照详情中的路径，检查你的系统是否可能按该顺序执行。",
);

impl Search {
    /// `lead` is the counterexample to show first.
    pub(super) fn brief(&self, verdicts: &Verdicts, lead: Option<&ExplainedCounterexample>) -> Brief {
        let brief = match lead {
            Some(found) => self.refutation(verdicts, found),
            None => self.negative_result(verdicts),
        };
        Brief { omitted: self.omitted(verdicts), ..brief }
    }

    fn refutation(&self, verdicts: &Verdicts, found: &ExplainedCounterexample) -> Brief {
        let ExplainedCounterexample { violation, run, .. } = found;
        let is_own_run = !run.is_new() && run.instant.as_micros() <= self.setup.scenario.until.as_micros();
        let result = if is_own_run {
            say!("This run already violates a property. {violation}.", "这次运行本身已有性质不成立。{}。", violation.zh)
        } else {
            say!("Counterexample found. {violation}.", "找到反例。{}。", violation.zh)
        };

        let cause = (!is_own_run).then(|| self.cause(found));
        let scope = cause.into_iter().chain(self.other_properties(verdicts, &run.property)).collect();
        let exceeding = self.finding(found).filter(|it| it.exceeds_default).and_then(|it| it.counterexample.as_ref());
        let advice = exceeding.map(|found| self.setup.default_advice(found));
        let next = advice.or(self.needs_duplicated_call(found).then_some(NEEDS_DUPLICATE)).map(NextStep::Change);
        Brief { scope, next, ..Brief::new(Verdict::Violated, result) }
    }

    fn finding(&self, ExplainedCounterexample { run, .. }: &ExplainedCounterexample) -> Option<&Finding> {
        self.findings.0.iter().find(|it| it.counterexample.as_ref().is_some_and(|it| it.property.id == run.property))
    }

    fn added_faults(&self, found: &ExplainedCounterexample) -> &[Fault] {
        self.finding(found).and_then(|finding| finding.counterexample.as_ref()).map_or(&[], |found| &found.added)
    }

    /// A `Queue` does deliver twice, so only the calls of a program's own nodes count.
    fn needs_duplicated_call(&self, found: &ExplainedCounterexample) -> bool {
        let topology = &self.setup.topology;
        let mut senders = self.added_faults(found).iter().filter_map(|fault| match fault {
            Fault::Duplicate { message, .. } => ProgramNode::of(&*topology.nodes[message.from.index()].node),
            _ => None,
        });
        senders.any(|node| node.system().component(node.me).is_none())
    }

    fn cause(&self, found: &ExplainedCounterexample) -> Text {
        let ExplainedCounterexample { faults, run, .. } = found;
        let finding = self.finding(found);
        let amounts = finding.and_then(|finding| finding.counterexample.as_ref()).map(|it| self.setup.amounts(it));
        let (count, actions) = amounts.unwrap_or_default();
        let actions = if self.setup.is_program() { actions } else { 0 };
        // Any more only choose the order of events.
        let has_more = finding.is_some_and(|finding| finding.exceeds_default);
        let count = if has_more { count } else { count.min(self.setup.space.budget.in_all()) };
        let described = faults.iter().cloned().reduce(|all, next| say!("{all}; {next}", "{all:#}；{next:#}"));

        match described {
            _ if run.order.is_some() => Text::new("It takes one particular order of events.", "它需要特定的事件顺序。"),
            None => {
                let at = instant(run.instant);
                say!("It needs no added fault, and happens after {at}.", "不需要注入故障，运行到 {at} 时就会发生。")
            }
            Some(described) if faults.len() <= FAULTS_DESCRIBED_MAX && count == 0 => {
                say!("It needs no fault: {described}.", "不需要故障：{described:#}。")
            }
            Some(_) if count == 0 && actions > 1 => {
                say!("It needs no fault, only {actions} actions.", "不需要故障，只需要 {actions} 个动作。")
            }
            Some(_) if count == 0 => Text::new(
                "It needs no fault, only one particular order of events.",
                "不需要故障，只需要特定的事件顺序。",
            ),
            Some(described) if faults.len() <= FAULTS_DESCRIBED_MAX => {
                say!("Injected: {described}.", "注入的故障：{described:#}。")
            }
            Some(_) if actions > 0 => {
                let amounts = [counted(count.into(), "fault"), counted(actions.into(), "action")].join(" and ");
                say!("It takes {amounts}.", "它需要 {count} 个故障和 {actions} 个动作。")
            }
            Some(_) => {
                let faults = counted(count.into(), "fault");
                say!("It takes {faults}.", "它需要 {count} 个故障。")
            }
        }
    }

    /// Beside a counterexample for this property.
    fn other_properties(&self, verdicts: &Verdicts, shown: &str) -> Option<Text> {
        let violated = verdicts.rows.iter().filter(|row| row.verdict == Verdict::Violated && row.property != shown);
        let headline = verdicts.rows.first()?;
        let title = &headline.title;

        match (violated.count(), headline.verdict) {
            (0, Verdict::Verified) => {
                let limits = self.limits(&verdicts.rows[..1], |_| true);
                Some(say!("“{title}” is verified{limits}.", "“{title:#}”已验证{}。", limits.zh))
            }
            (0, Verdict::NoViolationFound) => {
                Some(say!("No violation of “{title}” was found.", "未发现“{title:#}”的反例。"))
            }
            (0, _) => None,
            (1, _) => Some(Text::new("1 other property is violated.", "另有 1 条性质不成立。")),
            (count, _) => Some(say!("{count} other properties are violated.", "另有 {count} 条性质不成立。")),
        }
    }

    fn negative_result(&self, verdicts: &Verdicts) -> Brief {
        let (verdict, _) = verdicts.headline(&self.setup.scenario);
        if let Some(error) = InputError::of_search(&self.setup.scenario).filter(|_| !verdicts.has_violation()) {
            return refusal(&error, verdicts);
        }

        // A search that has only run out of budget still says how far it has got.
        let mut unchecked =
            (0..verdicts.rows.len()).filter(|index| verdicts.rows[*index].verdict == Verdict::NotChecked);
        let lacks_only_budget = verdict == Verdict::NotChecked
            && self.has_untried_single_faults()
            && unchecked.all(|index| self.lacks_only_budget(index));
        let progress = if lacks_only_budget { Verdict::NoViolationFound } else { verdict };

        let worst = verdicts.rows.iter().find(|row| row.verdict == verdict).map(|row| (&row.title, &row.detail));
        let result = match (verdict, worst, &self.tally.untriggered) {
            (Verdict::Violated, Some((title, _)), _) => {
                say!("No run reaches “{title}”.", "没有任何运行能达到“{title:#}”。")
            }
            (.., Some(warning)) => warning.clone(),
            _ if lacks_only_budget => Text::new("Not checked: the budget ran out.", "未检查：预算已用完。"),
            (Verdict::NotChecked, Some((title, detail)), _) => {
                say!("“{title}” was {detail}.", "“{title:#}”{detail:#}。")
            }
            (Verdict::Verified, ..) if !verdicts.left_out.is_empty() => {
                Text::new("Verified, but only the chosen properties were checked.", "已验证，但只检查了所选的性质。")
            }
            (Verdict::Verified, ..) => Text::new("Verified: no property is violated.", "已验证：所有性质都成立。"),
            _ if self.lacks_only_liveness(verdicts) && self.status == Status::Complete => Text::new(
                "The invariants are verified, but liveness was only sampled.",
                "不变式已验证；活性只做了抽样检查。",
            ),
            _ if self.lacks_only_liveness(verdicts) => Text::new(
                "The invariants are verified, but liveness was only sampled, until the budget ran out.",
                "不变式已验证；活性只做了抽样检查，且预算已用完。",
            ),
            _ if self.status == Status::Complete => {
                Text::new("No violation found, but this is not a proof.", "未发现反例，但这不是证明。")
            }
            _ => Text::new(
                "Incomplete: no violation found before the budget ran out. This is not a proof.",
                "搜索未完成：预算用完之前未发现反例，但这不是证明。",
            ),
        };

        let extent = match progress {
            Verdict::Verified => self.proof_scope(verdicts),
            Verdict::NoViolationFound => Some(self.search_scope(verdicts)),
            Verdict::NotChecked | Verdict::Violated => None,
        };
        let evidence = if verdict == Verdict::Verified { self.brief_evidence(verdicts) } else { None };
        let has_all_races = verdicts.weakest_proof().is_some_and(|row| row.any_faults) && verdict == Verdict::Verified;
        let extent = extent.map(|extent| if has_all_races { extent } else { self.with_races(extent) });
        let scope = extent.into_iter().chain(self.first_beyond()).chain(evidence).collect();
        let path = self.unreproduced_path().filter(|_| verdict == Verdict::NotChecked);
        Brief { scope, next: self.next_step(progress, verdicts), path, ..Brief::new(verdict, result) }
    }

    /// Authors do not think of a few milliseconds of jitter as a fault.
    fn with_races(&self, extent: Text) -> Text {
        if !self.setup.is_strict || self.setup.space.budget.in_all() > 0 {
            return extent;
        }
        say!(
            "{extent} faults=0 also excludes races in which a message is late.",
            "{}faults=0 也排除了由消息延迟引起的竞争。",
            extent.zh
        )
    }

    fn proof_scope(&self, verdicts: &Verdicts) -> Option<Text> {
        let weakest = verdicts.weakest_proof()?;
        let faults = proved_faults(weakest.any_faults, weakest.verified_faults?);
        let limits = self.limits(&verdicts.rows, |row| row.verdict == Verdict::Verified);
        Some(say!(
            "The proof covers this workload {faults}{limits}.",
            "证明覆盖当前负载{faults:#}的情况{}。",
            limits.zh
        ))
    }

    /// Every bound and exception of the wanted rows' proofs, as a clause that follows their extent.
    fn limits(&self, rows: &[Row], is_wanted: fn(&Row) -> bool) -> Text {
        let mut proofs = Vec::new();
        for (index, (row, property)) in rows.iter().zip(&self.setup.properties).enumerate() {
            if is_wanted(row) && property.kind != PropertyKind::Sometimes {
                proofs.extend(self.stated_proof(index));
            }
        }
        self.stated_exceptions(&proofs).clause()
    }

    /// Whether the design has invariants of its own, and every property that is not verified is about liveness.
    fn lacks_only_liveness(&self, verdicts: &Verdicts) -> bool {
        let mut has_invariant = false;
        for (row, property) in verdicts.rows.iter().zip(&self.setup.properties) {
            if row.verdict != Verdict::Verified && property.kind != PropertyKind::Eventually {
                return false;
            }
            has_invariant |= property.kind == PropertyKind::Always && property.id != NO_ERRORS;
        }
        has_invariant
    }

    /// The most faults with which every invariant and liveness property is verified.
    pub(super) fn least_verified(&self, verdicts: &Verdicts) -> Option<u8> {
        let checked = verdicts.rows.iter().zip(&self.setup.properties);
        let checked = checked.filter(|(_, property)| property.kind != PropertyKind::Sometimes);
        checked.map(|(row, _)| row.verified_faults).min().flatten()
    }

    /// What is proved, and then what was only tried.
    fn search_scope(&self, verdicts: &Verdicts) -> Text {
        let narrow = self.narrow_result();
        let proved = match (verdicts.rows.first(), self.least_verified(verdicts)) {
            _ if self.lacks_only_liveness(verdicts) => {
                let liveness = narrow.map(|result| say!("Liveness: {result}", "活性：{}", result.zh));
                let sentences = self.proof_scope(verdicts).into_iter().chain(liveness);
                sentences.fold(Text::NONE, |all, next| say!("{all}{next} ", "{}{}", all.zh, next.zh))
            }
            _ if narrow.is_some() => narrow.map_or(Text::NONE, |result| say!("{result} ", "{}", result.zh)),
            (Some(Row { verdict: Verdict::Verified, title, any_faults, verified_faults: Some(faults), .. }), _) => {
                let faults = proved_faults(*any_faults, *faults);
                let limits = self.limits(&verdicts.rows[..1], |_| true);
                say!("“{title}” is verified {faults}{limits}. ", "“{title:#}”在{faults:#}时已验证{}。", limits.zh)
            }
            (_, Some(faults)) => {
                let faults = proved_faults(false, faults);
                let limits = self.limits(&verdicts.rows, |_| true);
                say!("Verified {faults}{limits}. ", "{faults:#}时已验证{}。", limits.zh)
            }
            _ => Text::NONE,
        };

        let runs = counted(self.tally.runs, "run");
        let number = grouped(self.tally.runs);
        let faults = proved_faults(false, self.setup.space.budget.in_all());
        let from = self.planner.scope.from.map(instant);
        let after = from.map_or(Text::NONE, |from| say!(" after {from}", "{from} 之后"));
        let gap = if self.setup.is_program() && !self.planner.has_tried_single_faults() && self.lacks_proof(1) {
            Text::new(", but not every single fault", "，但未试完所有单个故障")
        } else {
            Text::NONE
        };
        say!(
            "{proved}Tried {runs} {faults}{after}{gap}.",
            "{}已尝试 {number} 次运行（{}{}）{}。",
            proved.zh,
            after.zh,
            faults.zh,
            gap.zh
        )
    }

    /// Hardly any design makes progress through a fault that never ends, so only the details say that.
    fn first_beyond(&self) -> Option<Text> {
        let findings = self.findings.0.iter();
        let mut all = findings.flat_map(|finding| finding.beyond.iter().chain(&finding.with_more_faults));
        let condition = all.find(|excluded| !excluded.is_permanent())?.condition(&self.setup);
        Some(say!("Beyond its assumptions, it fails {condition}.", "在假设之外：{condition:#}，就有性质不成立。"))
    }

    fn next_step(&self, verdict: Verdict, verdicts: &Verdicts) -> Option<NextStep> {
        if let Some(warning) = verdicts.warning_sentences().next() {
            return Some(NextStep::Change(warning));
        }

        let longer = self.can_go_further().then_some(NextStep::SearchLonger);
        match verdict {
            Verdict::NotChecked => {
                let reads_clock = self.checker.as_ref().is_some_and(Checker::reads_clock);
                let path = self.unreproduced_path().map(|_| if reads_clock { HAS_TIMED_PATH } else { HAS_PATH });
                let advice = path.or_else(|| self.suspect_run(verdicts)).or_else(|| self.event_limit_advice());
                advice.or_else(|| self.short_counter_advice()).map(NextStep::Change)
            }
            Verdict::NoViolationFound if self.status != Status::Complete && self.needs_only_budget() => longer,
            Verdict::NoViolationFound => self.why_no_proof(verdicts, longer),
            Verdict::Verified | Verdict::Violated => None,
        }
    }

    /// Whether a larger budget is the best advice for an unfinished search. It is not if a program has something that
    /// rules out a proof, or if it would neither end in one nor finish the single faults.
    fn needs_only_budget(&self) -> bool {
        let Some(checker) = self.checker.as_ref().filter(|_| self.setup.is_program()) else {
            return true;
        };
        checker.gap().is_none() && self.planner.may_finish_single_faults_with(LONGER_FACTOR)
    }

    /// A fault outlasts the longest wait, and so does every loop that polls meanwhile.
    fn event_limit_advice(&self) -> Option<Text> {
        self.tally.truncated.as_ref().filter(|runs| runs.is_event_limit && self.setup.is_program())?;
        let longest = span(self.durations.longest());
        Some(say!(
            "A loop runs too often during the longest wait, {longest}. Shorten that wait, or sleep longer in the loop.",
            "在最长的等待（{longest}）期间，有循环执行的次数过多。请缩短该等待，或加长循环中的 sleep。"
        ))
    }

    /// Whether a larger budget may find a counterexample or a proof. The sampler never runs out of runs, but memory does.
    pub(super) fn can_go_further(&self) -> bool {
        let is_out_of_memory = self.checker.as_ref().is_some_and(|it| it.statistics().end == Some(End::Memory));
        match self.status {
            _ if InputError::of_search(&self.setup.scenario).is_some() => false,
            Status::Complete => !self.is_verified() && !is_out_of_memory,
            Status::Incomplete => !self.is_verified(),
            Status::Searching | Status::Found => false,
        }
    }

    fn omitted(&self, verdicts: &Verdicts) -> Vec<Text> {
        let scenario = &self.setup.scenario;
        let has_exceptions = verdicts.rows.iter().any(|row| row.exceptions != Text::NONE);
        let has_unreached = !verdicts.has_violation() && !unreached_lines(scenario).is_empty();

        let parts = [
            (true, Text::new("each property", "各条性质")),
            (has_exceptions, Text::new("bounds", "边界")),
            (has_exceptions, Text::new("exceptions", "例外")),
            (!verdicts.left_out.is_empty(), Text::new("what was not checked", "未检查的内容")),
            (!verdicts.warnings.is_empty(), Text::new("warnings", "警告")),
            (has_unreached, Text::new("unreached lines", "未执行到的行")),
            (true, Text::new("assumptions", "假设")),
            (!scenario.protocol.not_modelled().is_empty(), Text::new("what is not modelled", "未建模的内容")),
        ];
        parts.into_iter().filter(|(is_there, _)| *is_there).map(|(_, noun)| noun).collect()
    }
}

fn refusal(error: &InputError, verdicts: &Verdicts) -> Brief {
    let problem = error.problem();
    let result = say!("Input error: {problem}.", "输入有误：{problem:#}。");
    // A warning often has the line of a mistake that is about the whole program, such as a misspelled `main`.
    let scope = verdicts.warning_sentences().take(1).filter(|_| error.line().is_none()).collect();
    Brief { scope, next: Some(NextStep::Change(error.advice())), ..Brief::new(Verdict::NotChecked, result) }
}

pub(super) fn proved_faults(is_unlimited: bool, count: u8) -> Text {
    let faults = counted(count.into(), "fault");
    match count {
        _ if is_unlimited => Text::new("for any number of faults", "发生任意次故障"),
        0 => Text::new("without faults", "没有故障"),
        _ => say!("with up to {faults}", "最多发生 {count} 个故障"),
    }
}

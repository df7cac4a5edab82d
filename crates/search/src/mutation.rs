//! Mutation testing: weakens a passing program one safeguard at a time, and searches each variant.

use crate::Request;
use crate::Search as _;
use crate::default_search::{Options, Search};
use crate::searchable;
use crate::verdicts::{Row, Verdict, Verdicts};
use faultline_link::parsing::{InputSlice, Read};
use faultline_protocol::{Mutant, ParameterKind, Value};
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::program::{self, NO_ERRORS};
use faultline_text::{Text, counted, say};
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;

/// Most variants fail at once, so all get a short search before any gets the whole budget.
const SHORT_STEPS: u64 = 20_000;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    Pending,
    /// The row of a property that the variant violates.
    Needed(Row),
    /// The variant's row with the weakest pass. Only one that is verified shows that the safeguard makes no difference.
    NoDifference(Row),
    /// The row of a property that its search could not decide.
    Undecided(Row),
    /// No run of the original reaches the line.
    Unreached,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Safeguard {
    pub line: u16,
    /// The text of that line.
    pub code: String,
    /// How the variant differs.
    pub change: Text,
    pub outcome: Outcome,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MutationReport {
    /// Once the search of the program itself is over. If it has a violation, nothing is weakened.
    pub original: Option<Verdicts>,
    /// In the order of their lines.
    pub safeguards: Vec<Safeguard>,
}

pub struct Mutation {
    report: MutationReport,
    /// One for each safeguard.
    variants: Vec<Scenario>,
    /// The safeguards still to be searched, each with its budget. The first is in progress.
    queue: VecDeque<(usize, u64)>,
    search: Option<Search>,
    steps_max: u64,
    catalogue: Catalogue,
}

impl Mutation {
    /// Only the request's program, its parameters and its budget matter.
    pub fn new(request: &Request, catalogue: Catalogue) -> Read<Mutation> {
        let scenario = searchable(Link::read(&request.link, catalogue)?)?.scenario;
        let Some(own) = program::copy(&Scenario { faults: Vec::new(), schedule: None, ..scenario.clone() }) else {
            let what = Text::new(
                "only a program can be weakened, and this protocol is built in",
                "该协议是内置的，只有程序才能做变异测试",
            );
            return Err(InputSlice::of(scenario.protocol.id())
                .bad(what, Text::new("Give a .py file or its link", "请提供 .py 文件或其链接")));
        };

        let steps_max = request.steps_max;
        let search = Some(Search::new(&Request { steps_max, ..Request::of(&Link::of(own)) }, catalogue)?);
        Ok(Mutation {
            report: MutationReport::default(),
            variants: Vec::new(),
            queue: VecDeque::new(),
            search,
            steps_max,
            catalogue,
        })
    }

    pub fn report(&self) -> &MutationReport {
        &self.report
    }

    /// Goes on for about this many steps. Says whether all variants have been searched.
    pub fn advance(&mut self, steps: u32) -> bool {
        let Some(search) = &mut self.search else { return true };
        let is_over = search.advance(steps.min(SHORT_STEPS as u32));

        match self.queue.front().copied() {
            // The queue is empty only while the original is searched.
            None if is_over => {
                let verdicts = crate::Search::verdicts(search);
                let scenario = search.scenario().clone();
                if !verdicts.has_violation() {
                    self.plan(&scenario);
                }
                self.report.original = Some(verdicts);
            }
            None => return false,
            Some((index, steps_max)) => {
                match outcome(search.rows(), is_over) {
                    Outcome::Pending => return false,
                    needed @ Outcome::Needed(Row { counterexample: Some(_), .. }) => {
                        self.report.safeguards[index].outcome = needed
                    }
                    _ if steps_max < self.steps_max => self.queue.push_back((index, self.steps_max)),
                    other => self.report.safeguards[index].outcome = other,
                }
                self.queue.pop_front();
            }
        }

        self.search = self.queue.front().and_then(|(index, steps_max)| {
            let request = Request { steps_max: *steps_max, ..Request::of(&Link::of(self.variants[*index].clone())) };
            Search::with(&request, Options { looks_beyond: false, ..Options::of(&request) }, self.catalogue).ok()
        });
        self.search.is_none()
    }

    fn plan(&mut self, scenario: &Scenario) {
        let Some(source) = scenario.protocol.source() else { return };
        let unreached = program::unreached_lines(scenario);
        let weakened = source.mutants(&scenario.values).into_iter().filter_map(|Mutant { line, change, source }| {
            let variant = program::carried(scenario, program::compile_in(&source, self.catalogue).ok()?);
            (variant.values == scenario.values).then_some((line, change, variant))
        });
        let mut all: Vec<_> = switches(scenario, source.text()).into_iter().chain(weakened).collect();
        faultline_sim::sorted::sort_by_key(&mut all, |(line, ..)| *line);

        for (index, (line, change, variant)) in all.into_iter().enumerate() {
            let text = source.text().lines().nth(usize::from(line) - 1).unwrap_or_default();
            let code = text.trim().replace(char::is_control, " ");

            // A line that no run of the original has reached is reported as not checked, without a search.
            let is_reached = unreached.iter().all(|(other, _)| *other != line);
            self.queue.extend(is_reached.then_some((index, SHORT_STEPS.min(self.steps_max))));
            let outcome = if is_reached { Outcome::Pending } else { Outcome::Unreached };
            self.report.safeguards.push(Safeguard { line, code, change, outcome });
            self.variants.push(variant);
        }
    }
}

/// For each switch that is on: its line, and the scenario with it off.
fn switches(scenario: &Scenario, source: &str) -> Vec<(u16, Text, Scenario)> {
    let is_on = |parameter: &&faultline_protocol::Parameter| {
        matches!(parameter.kind, ParameterKind::Choice([one, other]) if [one.key, other.key].contains(&"off"))
            && scenario.values.get(parameter.key) == Some(Value::Choice("on"))
    };
    let turned_off = |parameter: &faultline_protocol::Parameter| {
        let name = &parameter.name;
        let mut variant = scenario.clone();
        let line = source.lines().position(|line| line.contains(&*name.en) && line.contains("param("))?;
        variant.values.set(parameter.key, Value::Choice("off"));
        let change = say!("with {name} off", "关闭 {name:#}");
        scenario.protocol.conflict(&variant.values).is_none().then_some((line as u16 + 1, change, variant))
    };

    scenario.protocol.parameters().iter().filter(is_on).filter_map(turned_off).collect()
}

/// A violation of one of the design's own properties ends a variant's search. A run-time error says less.
///
/// A variant that passes inherits the default search's misses: unless it is verified, its safeguard may still be
/// needed.
fn outcome(mut rows: Vec<Row>, is_over: bool) -> Outcome {
    let rank = |row: &Row| match (row.verdict, row.counterexample.is_some()) {
        (Verdict::Violated, true) => u8::from(row.property == NO_ERRORS),
        (Verdict::Violated, false) => 2,
        (Verdict::NotChecked, _) => 3,
        (Verdict::NoViolationFound, _) => 4 + u8::from(row.is_complete),
        (Verdict::Verified, _) => 6,
    };

    faultline_sim::sorted::sort_by_key(&mut rows, rank);
    match rows.into_iter().next().filter(|row| is_over || rank(row) == 0) {
        None => Outcome::Pending,
        Some(row) if row.verdict == Verdict::Violated => Outcome::Needed(row),
        Some(row) if !row.is_complete => Outcome::Undecided(row),
        Some(row) => Outcome::NoDifference(row),
    }
}

impl Outcome {
    /// Its name in JSON and in style sheets.
    pub fn word(&self) -> &'static str {
        match self {
            Outcome::Needed(_) => "needed",
            Outcome::NoDifference(Row { verdict: Verdict::Verified, .. }) => "no-difference",
            Outcome::NoDifference(_) => "no-violation-found",
            Outcome::Undecided(_) => "undecided",
            Outcome::Unreached => "unreached",
            Outcome::Pending => "pending",
        }
    }

    pub fn row(&self) -> Option<&Row> {
        match self {
            Outcome::Needed(row) | Outcome::NoDifference(row) | Outcome::Undecided(row) => Some(row),
            Outcome::Pending | Outcome::Unreached => None,
        }
    }

    fn heading(&self) -> Text {
        match self {
            Outcome::Needed(_) => Text::new("Needed", "必不可少"),
            Outcome::NoDifference(Row { verdict: Verdict::Verified, .. }) => {
                Text::new("Made no difference", "去掉后没有影响")
            }
            Outcome::NoDifference(_) => Text::new("No violation found without it", "去掉后未发现反例"),
            Outcome::Undecided(_) | Outcome::Unreached => crate::verdicts::NOT_CHECKED,
            Outcome::Pending => Text::new("Not searched yet", "尚未搜索"),
        }
    }
}

impl Safeguard {
    /// The change and what follows from it: “without durable: “No write is lost” is violated”.
    pub fn sentence(&self) -> Text {
        let result = match &self.outcome {
            Outcome::Needed(Row { title, counterexample: Some(_), .. }) => {
                say!("“{title}” is violated", "“{title:#}”被违反")
            }
            Outcome::Needed(Row { title, .. }) => say!("no run reaches “{title}”", "没有任何运行能达到“{title:#}”"),
            Outcome::Undecided(Row { verdict: Verdict::NoViolationFound, detail, .. }) => {
                say!("{detail}, but the search did not finish", "{detail:#}，但搜索未完成")
            }
            Outcome::Undecided(Row { title, detail, .. }) => say!("“{title}” was {detail}", "“{title:#}”{detail:#}"),
            Outcome::NoDifference(row) => row.detail.clone(),
            Outcome::Unreached => Text::new("no run reaches this line", "这一行从未执行"),
            Outcome::Pending => return self.change.clone(),
        };

        let change = &self.change;
        say!("{change}: {result}", "{change:#}：{result:#}")
    }
}

impl MutationReport {
    pub const TITLE: Text = Text::new("Do my properties notice?", "我的性质能发现问题吗？");

    pub const ADVICE: Text = Text::new(
        "A safeguard that made no difference is redundant with another, serves something that no property states, or needs a larger workload. Where only no violation was found, it may also guard against faults that the search did not try.",
        "去掉后没有影响的保护措施，可能与其他措施重复，可能保护的目标没有写成性质，也可能需要更大的负载才起作用。如果只是未发现反例，它防范的也可能是搜索没有尝试到的故障。",
    );

    /// The safeguards under their headings, the needed ones first.
    pub fn groups(&self) -> Vec<(Text, Vec<&Safeguard>)> {
        let words: [&[&str]; 5] =
            [&["needed"], &["no-difference"], &["no-violation-found"], &["undecided", "unreached"], &["pending"]];
        let group = |words: &[&str]| {
            let members: Vec<_> = self.safeguards.iter().filter(|it| words.contains(&it.outcome.word())).collect();
            Some((members.first()?.outcome.heading(), members))
        };
        words.into_iter().filter_map(group).collect()
    }

    pub fn count(&self, word: &str) -> usize {
        self.safeguards.iter().filter(|safeguard| safeguard.outcome.word() == word).count()
    }

    /// Whether a variant has passed, so that the [advice](MutationReport::ADVICE) applies.
    pub fn has_unneeded(&self) -> bool {
        self.safeguards.iter().any(|safeguard| matches!(safeguard.outcome, Outcome::NoDifference(_)))
    }

    /// The answer, or the progress, in one line.
    pub fn summary(&self) -> Text {
        let all = self.safeguards.len();
        let needed = self.count("needed");
        let variants = counted(all as u64, "variant");
        let searched = all - self.count("pending");

        match &self.original {
            None => Text::new("The search of the unchanged program has not finished.", "对原程序的搜索尚未完成。"),
            Some(original) if original.has_violation() => Text::new(
                "The program already violates a property. Fix that first: only a passing program is weakened.",
                "程序本身已经违反性质。请先修复：只有通过检查的程序才能做变异测试。",
            ),
            _ if all == 0 => Text::new("The program has no safeguard to weaken.", "程序中没有可以去掉的保护措施。"),
            _ if searched < all => {
                say!("Searched {searched} of {variants}.", "共 {all} 个变体，已搜索 {searched} 个。")
            }
            _ if needed == 0 && self.safeguards.iter().all(|it| matches!(it.outcome, Outcome::NoDifference(_))) => {
                say!(
                    "Your properties notice none of {variants}, so they may be too weak.",
                    "{all} 个变体都没有违反性质，性质可能写得太弱。"
                )
            }
            _ => {
                let noticed =
                    say!("Your properties notice {needed} of {variants}", "{all} 个变体中，{needed} 个违反了性质");
                let line =
                    self.other_counts().fold(noticed, |line, next| say!("{line}; {next}", "{}，{}", line.zh, next.zh));
                say!("{line}.", "{}。", line.zh)
            }
        }
    }

    /// A clause for each other outcome that occurs.
    fn other_counts(&self) -> impl Iterator<Item = Text> {
        let idle = self.count("no-difference");
        let sampled = self.count("no-violation-found");
        let unchecked = self.count("undecided") + self.count("unreached");
        let clauses = [
            (idle, say!("{idle} made no difference", "{idle} 个没有影响")),
            (sampled, say!("no violation was found in {sampled}", "{sampled} 个未发现反例")),
            (unchecked, say!("{unchecked} could not be checked", "{unchecked} 个未能完成检查")),
        ];
        clauses.into_iter().filter(|(count, _)| *count > 0).map(|(_, clause)| clause)
    }
}

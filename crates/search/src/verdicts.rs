//! What every search reports: one of four verdicts for each property, and what the search did not check.

use crate::fault_injection::Counterexample;
use faultline_check::{Property, PropertyKind};
use faultline_scenario::Scenario;
use faultline_scenario::program::{InputError, NO_ERRORS, Warning, warnings};
use faultline_text::{Text, counted, grouped, say};
use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    /// By a counterexample inside the assumptions, or because no run reaches a `@sometimes` property.
    Violated,
    /// For every interleaving and every fault timing inside the assumptions, except what the row's detail names.
    Verified,
    /// In the runs that were tried.
    NoViolationFound,
    NotChecked,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Row {
    /// The property's ID.
    pub property: String,
    pub title: Text,
    pub verdict: Verdict,
    /// The verdict in words, with its extent or its reason.
    pub detail: Text,
    pub counterexample: Option<Counterexample>,
    /// How long the counterexample's faults must last, or that some of them only reorder events, in a sentence.
    pub threshold: Option<Text>,
    /// The most faults with which the model checker has verified it.
    pub verified_faults: Option<u8>,
    /// Whether it is verified for any number of faults, with no bound or exception. `verified_faults` is then the assumed number.
    #[serde(default)]
    pub any_faults: bool,
    /// What its proof leaves out, in parentheses that follow the word "verified". Empty if there is nothing, or no proof.
    pub exceptions: Text,
    /// Whether the search did all that it planned for this property.
    pub is_complete: bool,
}

/// A violation that needs a fault that the assumptions exclude.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Beyond {
    /// "“No write is lost” is violated if the disk is wiped".
    pub sentence: Text,
    pub counterexample: Counterexample,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Verdicts {
    /// The headline property first.
    pub rows: Vec<Row>,
    /// In a sentence. `None` if the user chose the faults.
    pub assumptions: Option<Text>,
    pub beyond: Vec<Beyond>,
    /// What no row covers, such as the faults and properties that the options leave out. Each follows [`NOT_CHECKED`].
    pub left_out: Vec<Text>,
    /// Sentences that qualify the rows.
    pub notes: Vec<Text>,
    /// The signs that a user's program checks nothing. A pass that one of them casts doubt on counts as not checked.
    pub warnings: Vec<Warning>,
}

pub const ASSUMPTIONS: Text = Text::new("Assumptions", "假设");
pub const NOT_MODELLED: Text = Text::new("Not modelled", "未建模");
pub const NOT_CHECKED: Text = Text::new("Not checked", "未检查");
const ANY_FAULTS: Text = Text::new("verified for any number of faults", "任意次故障下均已验证");
pub const BEYOND: Text = Text::new("Beyond its assumptions", "超出假设的情况");

impl Verdict {
    pub fn sign(self) -> &'static str {
        match self {
            Verdict::Violated => "✗",
            Verdict::Verified => "✓",
            Verdict::NoViolationFound => "○",
            Verdict::NotChecked => "!",
        }
    }

    /// Its name in JSON and in style sheets.
    pub fn word(self) -> &'static str {
        match self {
            Verdict::Violated => "violated",
            Verdict::Verified => "verified",
            Verdict::NoViolationFound => "no-violation-found",
            Verdict::NotChecked => "not-checked",
        }
    }
}

impl Row {
    /// Reasons for not checking a property.
    pub(crate) const STOPPED: Text = Text::new("the search stopped at a counterexample", "搜索在找到反例后停止");
    pub(crate) const NOT_REACHED: Text = Text::new("not reached before the search stopped", "搜索停止前未出现");
    pub(crate) const PENDING: Text = Text::new(
        "still pending when some runs ended without repeating a state",
        "部分运行直到结束都未达成，也没有回到先前的状态",
    );

    fn new(property: &Property, verdict: Verdict, detail: Text, is_complete: bool) -> Row {
        Row::titled(property.id.to_owned(), property.title.clone(), verdict, detail, is_complete)
    }

    fn titled(property: String, title: Text, verdict: Verdict, detail: Text, is_complete: bool) -> Row {
        Row {
            property,
            title,
            verdict,
            detail,
            counterexample: None,
            threshold: None,
            verified_faults: None,
            any_faults: false,
            exceptions: Text::NONE,
            is_complete,
        }
    }

    pub(crate) fn violated(property: &Property, counterexample: Option<Counterexample>) -> Row {
        let detail = match &counterexample {
            Some(found) if !found.is_new() => Text::new("violated without an added fault", "不注入额外故障也不成立"),
            _ => Text::new("violated", "不成立"),
        };
        Row { counterexample, ..Row::new(property, Verdict::Violated, detail, true) }
    }

    pub(crate) fn verified(property: &Property, detail: Text) -> Row {
        Row::new(property, Verdict::Verified, detail, true)
    }

    /// A proof with every assumed fault.
    pub(crate) fn proved(property: &Property, exceptions: Text, states: u64) -> Row {
        let number = grouped(states);
        let states = counted(states, "state");
        let detail = say!("verified{exceptions}: {states}", "已验证{}：{number} 个状态", exceptions.zh);
        Row { exceptions, ..Row::verified(property, detail) }
    }

    pub(crate) fn proved_for_any_faults(property: &Property, states: u64) -> Row {
        let number = grouped(states);
        let states = counted(states, "state");
        let detail = say!("{ANY_FAULTS}: {states}", "{ANY_FAULTS:#}：{number} 个状态");
        Row { any_faults: true, ..Row::verified(property, detail) }
    }

    pub(crate) fn no_violation(property: &Property, detail: Text, is_complete: bool) -> Row {
        Row::new(property, Verdict::NoViolationFound, detail, is_complete)
    }

    pub(crate) fn not_checked(property: &Property, why: &Text) -> Row {
        Row::new(property, Verdict::NotChecked, not_checked(why), false)
    }

    fn never_reached(property: &Property) -> Row {
        Row::new(property, Verdict::Violated, Text::new("never reached", "不可达"), true)
    }

    /// Withdraws a pass if a warning applies to its property.
    pub(crate) fn doubt(&mut self, scenario: &Scenario, warnings: &[Warning]) {
        let Some(property) = scenario.properties().find(|it| it.id == self.property && it.id != NO_ERRORS) else {
            return;
        };

        let applies = |warning: &&Warning| match &warning.property {
            Some(id) => id == property.id,
            None => property.kind != PropertyKind::Sometimes,
        };
        if let Some(Warning { line, .. }) = warnings.iter().find(applies)
            && matches!(self.verdict, Verdict::Verified | Verdict::NoViolationFound)
        {
            self.withdraw(&say!("line {line} has a warning", "第 {line} 行有警告"));
        }
    }

    /// Turns the row into one that is not checked.
    pub(crate) fn withdraw(&mut self, why: &Text) {
        *self = Row::titled(self.property.clone(), self.title.clone(), Verdict::NotChecked, not_checked(why), false);
    }

    /// A reachability property. A user's says that the model does something useful, so it must be reached. The catalogue's
    /// name situations, such as a thundering herd, that need not occur.
    pub(crate) fn reachable(scenario: &Scenario, property: &Property, is_reached: bool, is_finished: bool) -> Row {
        match (is_reached, scenario.own_source().is_some(), is_finished) {
            (true, ..) => Row::verified(property, Text::new("reached", "可达")),
            (_, false, _) => Row::no_violation(property, Text::new("not reached", "未出现"), true),
            (_, true, true) => Row::never_reached(property),
            (_, true, false) => Row::not_checked(property, &Row::NOT_REACHED),
        }
    }
}

impl Verdicts {
    /// These rows of a scenario's properties. The others are listed as left out.
    pub(crate) fn of(scenario: &Scenario, rows: Vec<Row>) -> Verdicts {
        Verdicts::searched(scenario, rows, warnings(scenario, false))
    }

    /// The same with the source's warnings, after a search that may not have run all of the program.
    pub(crate) fn searched(scenario: &Scenario, rows: Vec<Row>, mut warnings: Vec<Warning>) -> Verdicts {
        if rows.iter().all(|row| row.verdict != Verdict::Violated) {
            warnings.extend(faultline_scenario::program::erased_evidence(scenario));
        }
        Verdicts::warned(scenario, rows, warnings)
    }

    pub(crate) fn warned(scenario: &Scenario, mut rows: Vec<Row>, warnings: Vec<Warning>) -> Verdicts {
        for row in rows.iter_mut() {
            row.doubt(scenario, &warnings);
        }
        if let Some(error) = InputError::of_run(scenario) {
            withdraw_all_but_refuted(scenario, &mut rows, &error.problem());
        }
        let left_out = skipped(scenario, &rows).into_iter().collect();

        if scenario.protocol.source().is_some_and(|source| source.warning().is_some()) {
            let why = InputError::NoProperty.problem();
            let title = Text::new("The design's guarantees", "设计应满足的性质");
            rows.push(Row::titled(String::new(), title, Verdict::NotChecked, not_checked(&why), false));
        }

        Verdicts { rows, left_out, warnings, ..Verdicts::default() }
    }

    pub fn row(&self, property: &str) -> Option<&Row> {
        self.rows.iter().find(|row| row.property == property)
    }

    /// Each warning with its line.
    pub fn warning_sentences(&self) -> impl Iterator<Item = Text> {
        let sentence =
            |Warning { line, message, .. }: &Warning| say!("Line {line}: {message}", "第 {line} 行：{message:#}");
        self.warnings.iter().map(sentence)
    }

    /// What the search has left out.
    pub fn left_out_sentences(&self) -> impl Iterator<Item = Text> {
        self.left_out.iter().map(|what| say!("{NOT_CHECKED}: {what}.", "{NOT_CHECKED:#}：{what:#}。"))
    }

    pub fn has_violation(&self) -> bool {
        self.rows.iter().any(|row| row.verdict == Verdict::Violated)
    }

    /// The worst verdict, in a few words.
    pub fn headline(&self, scenario: &Scenario) -> (Verdict, Text) {
        let count = |verdict| self.rows.iter().filter(|row| row.verdict == verdict).count();
        let properties = |count| if count == 1 { "1 property".to_owned() } else { format!("{count} properties") };
        // A situation that a catalogue protocol never gets into is no gap in the proof.
        let is_situation =
            |row: &Row| scenario.property(&row.property).is_ok_and(|it| it.kind == PropertyKind::Sometimes);
        let is_verified = self.rows.iter().all(|row| row.verdict == Verdict::Verified || is_situation(row));

        match (count(Verdict::Violated), count(Verdict::NotChecked)) {
            (0, 0) if is_verified => (Verdict::Verified, self.proof_headline()),
            (0, 0) => {
                (Verdict::NoViolationFound, Text::new("No violation found; not exhaustive", "未发现反例（未穷尽）"))
            }
            (0, count) => {
                let properties = properties(count);
                (Verdict::NotChecked, say!("{properties} not checked", "{count} 条性质未检查"))
            }
            (count, _) => {
                let properties = properties(count);
                (Verdict::Violated, say!("{properties} violated", "{count} 条性质不成立"))
            }
        }
    }

    /// The verified row that covers the fewest runs. A summary quotes its exceptions.
    pub(crate) fn weakest_proof(&self) -> Option<&Row> {
        let proofs = self.rows.iter().filter(|row| row.verdict == Verdict::Verified && row.verified_faults.is_some());
        proofs.min_by_key(|row| (row.any_faults, row.exceptions == Text::NONE))
    }

    fn proof_headline(&self) -> Text {
        let weakest = self.weakest_proof();
        let exceptions = weakest.map_or(Text::NONE, |row| row.exceptions.clone());
        if weakest.is_some_and(|row| row.any_faults) {
            Text::new("Verified for any number of faults", "任意次故障下均已验证")
        } else {
            say!("Verified under the assumptions{exceptions}", "在假设范围内已验证{}", exceptions.zh)
        }
    }

    /// Whether every property was checked as far as planned.
    pub fn is_complete(&self) -> bool {
        self.rows.iter().all(|row| row.is_complete)
    }
}

/// Only a run that violates a property says anything about a program with an input error.
fn withdraw_all_but_refuted(scenario: &Scenario, rows: &mut [Row], why: &Text) {
    for row in rows {
        let is_reachability = scenario.property(&row.property).is_ok_and(|it| it.kind == PropertyKind::Sometimes);
        if row.verdict != Verdict::Violated || is_reachability {
            row.withdraw(why);
        }
    }
}

fn not_checked(why: &Text) -> Text {
    say!("not checked: {why}", "未检查：{why:#}")
}

/// The titles of the scenario's properties that have no row.
pub(crate) fn skipped(scenario: &Scenario, rows: &[Row]) -> Option<Text> {
    let skipped = scenario.properties().filter(|property| rows.iter().all(|row| row.property != property.id));
    let titles: Vec<Text> =
        skipped.map(|property| &property.title).map(|title| say!("“{title}”", "“{title:#}”")).collect();
    (!titles.is_empty()).then(|| Text::list(titles))
}

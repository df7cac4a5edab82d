//! A link, resolved: everything about its figure that no outlet may decide for itself.

use crate::ShownRun;
use crate::difference::Edit;
use crate::draft::Draft;
use crate::edits::{Runs, caption_in, title_in};
use crate::kind::Wanted;
use crate::outline::Unapplied;
use crate::pair::Pair;
use crate::{names, question};
use faultline_protocol::ScenarioSpec;
use faultline_protocol::annotation::Figure;
use faultline_scenario::link::{Link, Picture};
use faultline_scenario::side_by_side::carry;
use faultline_text::{Text, say};

/// A title has no room for more changed settings.
const CHANGES_MAX: usize = 3;

/// What a link shows. It is immutable, and a pure function of the link.
pub struct Resolved<'a> {
    run: &'a ShownRun,
    entry: Option<&'static ScenarioSpec>,
    picture: Picture,
    /// The second run that the link names.
    named: Option<Named<'a>>,
}

enum Named<'a> {
    Simulated(Box<ShownRun>),
    Given(&'a ShownRun),
}

/// The run that a link names for its pair, if it shows one. Without it, a pair has the [counterpart](ShownRun::counterpart).
pub fn named_run(link: &Link, run: &ShownRun) -> Option<ShownRun> {
    if link.diagram() != Some(Picture::Pair) {
        return None;
    }
    if let Some(beside) = &link.beside {
        return Some(ShownRun::of(beside.clone()));
    }

    // A sandbox's clicks mean nothing to another protocol.
    let protocol = link.compare.first()?;
    if run.scenario.values.is_sandbox() { None } else { Some(ShownRun::of(carry(run, *protocol).scenario)) }
}

/// A sandbox has no workload of its own that another run could repeat.
pub(crate) fn counterpart(run: &ShownRun) -> Option<&ShownRun> {
    if run.scenario.values.is_sandbox() { None } else { run.counterpart() }
}

impl<'a> Resolved<'a> {
    /// `run` is that of the link's scenario.
    pub fn of(link: &Link, run: &'a ShownRun) -> Resolved<'a> {
        let named = named_run(link, run);
        let picture = Wanted::of(link).picture_beside(run, named.as_ref());
        let named = named.map(|named| Named::Simulated(Box::new(named)));
        Resolved { run, entry: link.scenario_spec, picture, named }
    }

    /// For the page, which keeps the parts of a link apart and has simulated both runs. `picture` is from [`Wanted`].
    pub fn of_parts(
        run: &'a ShownRun,
        entry: Option<&'static ScenarioSpec>,
        picture: Picture,
        named: Option<&'a ShownRun>,
    ) -> Resolved<'a> {
        let named = if picture == Picture::Pair { named.map(Named::Given) } else { None };
        Resolved { run, entry, picture, named }
    }

    /// The link's own run, with the user's edits.
    pub fn run(&self) -> &'a ShownRun {
        self.run
    }

    pub fn picture(&self) -> Picture {
        self.picture
    }

    /// The run beside it. Only a pair has one.
    pub fn other(&self) -> Option<&ShownRun> {
        match &self.named {
            _ if self.picture != Picture::Pair => None,
            Some(Named::Simulated(run)) => Some(run),
            Some(Named::Given(run)) => Some(run),
            None => counterpart(self.run),
        }
    }

    pub fn pair(&self) -> Option<Pair<'_>> {
        Some(Pair::of(self.run, self.run.outline(), self.other()?))
    }

    pub fn runs(&self) -> Runs<'_> {
        Runs { own: self.run, other: self.other() }
    }

    /// The user's edits that it shows, if its link has any.
    pub fn edits(&self) -> Option<Figure> {
        // The condition keeps the code of edits out of the page's initial load.
        self.run.scenario.figure_edits.as_ref()?;
        self.run.figure_edits_beside(self.other())
    }

    /// A pair has that of either run.
    pub fn edited_title(&self) -> Option<Text> {
        title_in(&self.edits()?).cloned()
    }

    pub fn edited_caption(&self) -> Option<Text> {
        caption_in(&self.edits()?).cloned()
    }

    /// Whether it is Live, as its author has composed it.
    pub fn is_composed(&self) -> bool {
        self.picture == Picture::Live && self.run.is_composed()
    }

    /// The user's title, which may be empty, the question while it applies, or else the protocol's name.
    pub fn title(&self) -> Text {
        if let Some(title) = self.edited_title() {
            return title;
        }
        if let Some(sandbox) = self.run.scenario.sandbox() {
            return sandbox.spec.question.clone();
        }

        match self.entry {
            Some(spec) if question::is_extended(spec, self.run) || question::is_varied(spec, self.run) => {
                spec.question.clone()
            }
            _ => self.run.scenario.protocol.name(),
        }
    }

    /// The title in a file. A page says beside its question what has been changed, but a file travels alone.
    pub fn file_title(&self) -> Text {
        let title = self.title();
        let scenario = &self.run.scenario;
        let is_inherited = self.edited_title().is_none() && self.picture != Picture::Pair;
        let Some(origin) = scenario.origin.filter(|_| is_inherited).map(|origin| origin.scenario()) else {
            return title;
        };

        let mut changes = Vec::new();
        for parameter in scenario.protocol.parameters() {
            if let Some(value) =
                scenario.values.get(parameter.key).filter(|it| Some(*it) != origin.values.get(parameter.key))
            {
                changes.push(parameter.with_value(value));
            }
        }

        // A question is about its scenario's settings, and a sandbox's title only names its topic.
        let is_question = !scenario.values.is_sandbox() && title != scenario.protocol.name();
        let subject = if is_question && !changes.is_empty() { scenario.protocol.name() } else { title };
        if is_question && changes.is_empty() && scenario.faults != origin.faults {
            changes.push(Text::new("with more faults", "加入了其他故障"));
        } else if is_question && changes.is_empty() && scenario.seed != origin.seed {
            let seed = scenario.seed;
            changes.push(say!("seed {seed}", "种子 {seed}"));
        }
        if changes.is_empty() {
            return subject;
        }
        if changes.len() > CHANGES_MAX {
            changes = vec![Text::new("with other settings", "已修改设置")];
        }
        let changes = Text::list(changes);
        say!("{subject} ({changes})", "{}（{}）", subject.zh, changes.zh)
    }

    /// The text under the title: the user's, or else the answer. A pair says what its change did. It may be empty.
    pub fn caption(&self) -> Text {
        if let Some(caption) = self.edited_caption() {
            return caption;
        }
        if self.picture == Picture::Pair {
            return self.change().unwrap_or(Text::NONE);
        }
        self.answer().cloned().unwrap_or(Text::NONE)
    }

    /// The scenario's answer, which applies only to the run that it was written for.
    pub fn answer(&self) -> Option<&'static Text> {
        let spec = self.entry?;
        // A sandbox has a hint in its place, and beside another run it would seem to be about both.
        let is_alone = !self.run.scenario.values.is_sandbox() && self.picture != Picture::Pair;
        (is_alone && question::is_answered(spec, self.run)).then_some(&spec.answer)
    }

    /// What to try in a sandbox: the user's caption, or else the sandbox's own hint.
    pub fn hint(&self) -> Option<&'a Text> {
        let sandbox = self.run.scenario.sandbox()?;
        Some(self.run.edited_caption().unwrap_or(&sandbox.spec.answer))
    }

    /// One sentence about the change from the run's origin, unless the user has given it a title of its own, or it is shown
    /// beside some other run.
    pub fn change(&self) -> Option<Text> {
        let origin = self.run.origin()?;
        if self.edited_title().is_some() || self.other().is_some_and(|other| other.scenario != origin.scenario) {
            return None;
        }

        let renamed = names::lent_to(origin, self.run);
        Edit::between(renamed.as_ref().unwrap_or(origin), self.run).sentence()
    }

    pub fn draft(&self) -> Draft {
        Draft::of(self.run, self.other())
    }

    /// The user's edits that it does not show, or that may no longer be true.
    pub fn unapplied(&self) -> Vec<Unapplied> {
        Draft::unapplied(self.run, self.other())
    }
}

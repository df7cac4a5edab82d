//! A draft is its text, its faults and its figure: none is lost, and none passes to another design.

use super::*;
use crate::drafts::tests::Profile;
use crate::{Browser, ScenarioEdit, Theme, figure, live};
use faultline_figure::edits::FigureEdit;
use faultline_protocol::annotation::Annotation;
use faultline_scenario::link::Picture;
use faultline_scenario::notation::Notation;
use faultline_scenario::program::stored::with_source;
use faultline_sim::random::draw;
use faultline_text::say;
use std::collections::BTreeMap;

const BROWSER: Browser = Browser { language: Language::English, theme: Theme::Auto, still: true, framed: false };
const TWICE: Answers = Answers { twice: Some(1), lost: None };
const LOST: Answers = Answers { twice: None, lost: Some(1) };

/// Designs have the same node, so that the faults of one would fit another.
fn design(number: u64) -> String {
    let fields: String = (0..4).map(|field| format!("    field_{field}_of_design_{number} = {number}\n")).collect();
    format!("\"\"\"Design {number}\"\"\"\nclass Shop(Node):\n{fields}    def main(self): pass\nshop = Shop()\n")
}

fn diagram(number: u64) -> String {
    format!("sequenceDiagram\n  title Flow {number}\n  Shop->>Bank: charge {number}\n  Bank-->>Shop: paid\n")
}

/// The playground's component, without the DOM.
struct Page {
    profile: Profile,
    drafts: Drafts<Profile>,
    state: State,
    playground: Playground,
}

impl Page {
    fn open(profile: &Profile, link: &str) -> Page {
        let mut drafts = profile.drafts();
        let state = address::first(link, BROWSER);
        let playground = Playground::new(&mut drafts, &state, link == PATH);
        let mut page = Page { profile: profile.clone(), drafts, state, playground };
        page.change(|_, _| {});
        page
    }

    fn with(text: &str) -> Page {
        let mut page = Page::open(&Profile::default(), PATH);
        page.paste(text);
        page
    }

    fn reload(&mut self) {
        *self = Page::open(&self.profile, &address::of(&self.state));
    }

    fn change(&mut self, change: impl FnOnce(&mut Playground, &mut Drafts<Profile>)) {
        change(&mut self.playground, &mut self.drafts);
        let actions = self.playground.actions(&self.state);
        self.dispatch(actions);
    }

    fn dispatch(&mut self, actions: Vec<Action>) {
        let before = self.state.clone();
        for action in actions {
            self.state = self.state.after(action).unwrap_or_else(|| self.state.clone());
        }
        if self.state.acts != before.acts {
            let state = self.state.clone();
            self.change(|playground, drafts| playground.follow(drafts, &before, &state, false));
        }
    }

    fn edit(&mut self, text: &str, input: Input) {
        self.change(|playground, drafts| playground.edit(drafts, text.to_owned(), input));
        self.change(Playground::compile);
    }

    fn paste(&mut self, text: &str) {
        self.edit(text, Input::Clipboard);
    }

    fn answer(&mut self, answers: Answers) {
        self.change(|playground, drafts| playground.answer(drafts, answers));
    }

    fn entitle(&mut self, title: &str) {
        let edit = FigureEdit::Set(Annotation::Title(say!("{title}", "{title}")));
        self.dispatch(vec![figure::changing(&self.state, &[edit]).unwrap()]);
    }

    fn crash_shop(&mut self, at_ms: u64) {
        self.inject(&format!("crash=shop@{at_ms}ms"));
    }

    fn inject(&mut self, fault: &str) {
        let run = &self.state.player.run;
        let fault = Notation::new(run.scenario.protocol, &run.topology).fault(fault);
        self.dispatch(vec![Action::Change(ScenarioEdit::Faults(vec![fault.unwrap()]))]);
    }

    /// The faults and the figure on the screen, as a link has them.
    fn work(&self) -> Vec<String> {
        work_in(&address::of(&self.state))
    }

    fn contents(&self) -> Vec<Content> {
        self.profile.drafts().list(Kind::Program).into_iter().map(|draft| draft.content).collect()
    }

    fn has_run(&self) -> bool {
        self.state.route == Route::Scenario
    }
}

fn work_in(link: &str) -> Vec<String> {
    let is_work = |pair: &&str| ["crash=", "do=", "figure."].iter().any(|key| pair.starts_with(key));
    link.split(['?', '&']).filter(is_work).map(str::to_owned).collect()
}

/// A design with a fault and a figure, and those two.
fn worded(text: &str) -> (Page, Vec<String>) {
    let mut page = Page::with(text);
    page.answer(TWICE);
    page.crash_shop(5);
    page.entitle("Ours");
    let work = page.work();
    assert_eq!(work.len(), 2);
    (page, work)
}

#[test]
fn a_diagram_is_one_draft_which_keeps_its_figure_through_answers_pastes_and_reloads() {
    let (mut page, work) = worded(&diagram(1));
    for answers in [LOST, Answers::default(), TWICE] {
        page.answer(answers);
    }
    assert_eq!(page.work(), work);

    page.change(|playground, drafts| playground.open_example(drafts, &TEMPLATE));
    page.paste(&diagram(1));
    page.answer(TWICE);
    assert_eq!(page.work(), work);

    page.reload();
    assert!(matches!(page.playground.mermaid, Some(Mermaid::Converted { answers: TWICE, .. })));
    page.change(Playground::show_diagram);
    assert_eq!((page.playground.text(), page.has_run()), (&*diagram(1), false));
    page.change(Playground::convert);
    assert_eq!((page.work(), page.contents().len()), (work, 1));
}

#[test]
fn the_tries_of_a_counterexample_stay_in_the_one_draft() {
    const DIAGRAM: &str = "sequenceDiagram\n  Shop->>Bank: charge\n  Bank-->>Shop: paid\n";
    let mut page = Page::with(DIAGRAM);
    page.answer(TWICE);
    page.inject("drop=bank:charge-reply:shop");
    page.dispatch(vec![figure::making_lesson(&page.state).unwrap(), Action::Picture(Picture::Live)]);
    page.entitle("Ours");
    let work = page.work();
    let assert_whole = |page: &Page| {
        assert_eq!((page.work(), page.state.tries().len(), page.contents().len()), (work.clone(), 2, 1));
        assert!(page.playground.draft(&page.drafts).is_some());
    };

    page.dispatch(vec![Action::Live(live::Command::StartTry(1))]);
    page.reload();
    assert_whole(&page);

    for answers in [LOST, TWICE] {
        page.answer(answers);
    }
    assert_whole(&page);

    page.change(|playground, drafts| playground.open_example(drafts, &TEMPLATE));
    page.paste(DIAGRAM);
    assert_whole(&page);
}

#[test]
fn editing_the_program_of_a_diagram_keeps_the_diagram() {
    let (mut page, work) = worded(&diagram(1));
    page.edit(&format!("{}#", page.playground.text()), Input::Typing);
    assert!(page.playground.mermaid.is_none());
    assert_eq!(page.work(), work);
    assert!(page.drafts.converted_from(&diagram(1)).is_some());
}

#[test]
fn another_design_gets_no_fault_no_figure_and_no_run_of_the_old_one() {
    for (other, input, has_run) in [
        (design(2), Input::Clipboard, true),
        (diagram(2), Input::Clipboard, true),
        (design(2) + "(", Input::Clipboard, false),
        ("(".to_owned(), Input::Typing, false),
        (String::new(), Input::Typing, false),
    ] {
        let (mut page, work) = worded(&design(1));
        page.edit(&other, input);
        assert_eq!((page.work(), page.has_run()), (vec![], has_run), "{other}");
        let worked: Vec<_> = page.contents().into_iter().filter(|draft| !work_in(&draft.link).is_empty()).collect();
        assert!(matches!(&worked[..], [only] if only.text == design(1)), "{other}: {worked:?}");

        page.change(Playground::undo);
        assert_eq!((page.playground.text(), page.work()), (&*design(1), work), "{other}");
    }
}

#[test]
fn a_revision_that_is_pasted_back_keeps_them() {
    let (mut page, work) = worded(&design(1));
    page.paste(&format!("# Revised\n{}# Done\n", design(1)));
    assert_eq!(page.work(), work);
}

#[test]
fn a_link_with_the_same_text_leaves_the_draft_alone() {
    let (mut page, work) = worded(&design(1));
    page.dispatch(vec![Action::Visit(with_source("1/own?crash=shop@9ms", &design(1), 2))]);
    assert!(page.playground.draft(&page.drafts).is_none());
    page.crash_shop(7);
    page.entitle("Theirs");
    page.edit(&(design(1) + "#"), Input::Typing);

    let stored: Vec<_> = page.contents().into_iter().map(|draft| (draft.text, work_in(&draft.link))).collect();
    assert_eq!(stored, [(design(1) + "#", page.work()), (design(1), work)]);
}

#[test]
fn wording_the_figure_of_an_example_makes_it_a_draft() {
    let mut page = Page::open(&Profile::default(), PATH);
    assert_eq!(page.contents(), []);
    page.entitle("Ours");
    let work = page.work();
    page.change(|playground, drafts| playground.open_example(drafts, &EXAMPLES[0]));
    assert_eq!(page.work(), [""; 0]);
    assert_eq!(Page::open(&page.profile, PATH).work(), work);
}

#[test]
fn a_link_that_no_longer_compiles_keeps_its_faults_and_its_figure_while_it_is_corrected() {
    let (page, work) = worded(&design(1));
    let refused = design(1).replace("def main(self): pass", "def main(self): pass\n    def __str__(self): pass");
    let mut page = Page::open(&Profile::default(), &with_source(&address::of(&page.state), &refused, 1));
    assert_eq!((page.playground.text(), page.work(), page.has_run()), (&*refused, work.clone(), false));

    let half_corrected = refused.replace("__str__", "de scribe");
    page.edit(&half_corrected, Input::Typing);
    page.reload();
    assert_eq!((page.playground.text(), page.has_run()), (&*half_corrected, false));

    let corrected = refused.replace("__str__", "describe");
    page.edit(&corrected.replace("shop =", "store ="), Input::Typing);
    page.edit(&corrected, Input::Typing);
    assert_eq!((page.work(), page.has_run(), page.contents().len()), (work, true, 1));
}

#[test]
fn an_older_draft_is_upgraded_in_place() {
    let old = design(1).replace("pass", "redis.zadd('k', 'm', 1)") + "redis = Redis()\n";
    let profile = Profile::default();
    profile.drafts().save(&Content::new(&with_source("1/own?crash=shop@5ms", &old, 1), &old), None);

    let page = Page::open(&profile, PATH);
    assert_eq!(page.playground.text(), old.replace("'m', 1", "{'m': 1}"));
    assert_eq!((page.work(), page.has_run(), page.contents().len()), (vec!["crash=shop@5ms".to_owned()], true, 1));
}

/// What a design must have in storage.
#[derive(Clone, Debug, PartialEq)]
struct Required {
    text: String,
    work: Vec<String>,
}

#[test]
fn random_sessions_lose_no_text_fault_figure_or_diagram_and_pass_none_on() {
    for seed in 0..12 {
        let mut page = Page::with(&design(0));
        let mut required = BTreeMap::new();
        let mut steps = Vec::new();
        for number in 10..34 {
            let random = |purpose| draw(seed, purpose, &[number]) as usize;
            // Its title.
            let name = |page: &Page| page.playground.text().lines().next().unwrap_or_default().to_owned();
            let now = |page: &Page| Required { text: page.playground.text().to_owned(), work: page.work() };
            required.insert(name(&page), now(&page));

            let step = ["design", "known", "diagram", "answer", "type", "fault", "figure", "draft", "reload"]
                [random("step") % 9];
            steps.push(step);
            let is_converted = page.playground.mermaid.is_some();
            match step {
                "design" => page.paste(&design(number)),
                "known" => page.paste(&required.values().nth(random("which") % required.len()).unwrap().text),
                "diagram" => page.paste(&diagram(random("which") as u64 % 2)),
                "answer" => page.answer([TWICE, LOST, Answers::default()][random("which") % 3]),
                "type" if !is_converted => page.edit(&format!("{}#", page.playground.text()), Input::Typing),
                "fault" => page.crash_shop(number),
                "figure" => page.entitle(&format!("Title {number}")),
                "draft" => {
                    let content = page.contents().swap_remove(random("which") % required.len());
                    page.change(|playground, drafts| playground.open(drafts, content));
                }
                _ => page.reload(),
            }

            if !["fault", "figure"].contains(&step) {
                let own = required.get(&name(&page)).map(|it| it.work.clone()).unwrap_or_default();
                assert_eq!(page.work(), own, "seed {seed} after {steps:?}");
            }
            required.insert(name(&page), now(&page));

            let mut stored = page.contents();
            stored.sort_by(|one, other| one.text.cmp(&other.text));
            for draft in stored.iter().filter(|draft| draft.text.contains("Flow")) {
                assert!(draft.diagram.is_some(), "seed {seed} after {steps:?}");
            }
            let stored = stored.into_iter().map(|draft| Required { work: work_in(&draft.link), text: draft.text });
            assert_eq!(
                Vec::from_iter(stored),
                Vec::from_iter(required.values().cloned()),
                "seed {seed} after {steps:?}"
            );
        }
    }
}

use super::document::DELETED_MAX;
use super::*;
use faultline_sim::random::draw;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

const LINK: &str = "1/own?code=AAz";
const EXAMPLE: &str = "\"\"\"\nAn example that comes with the site, and is long enough to be worth keeping.\n\"\"\"\n";

/// One browser's storage, which its tabs share. Its clock stands still.
#[derive(Clone, Default)]
pub(crate) struct Profile {
    records: Rc<RefCell<BTreeMap<u64, String>>>,
    bytes_max: Option<usize>,
}

impl Storage for Profile {
    fn records(&self) -> Vec<(u64, String)> {
        self.records.borrow().clone().into_iter().collect()
    }

    fn write(&mut self, time_ms: u64, record: &str) -> bool {
        let mut records = self.records.borrow_mut();
        let others: usize = records.iter().filter(|(time, _)| **time != time_ms).map(|(_, it)| it.len()).sum();
        let fits = self.bytes_max.is_none_or(|most| others + record.len() <= most);
        if fits {
            records.insert(time_ms, record.to_owned());
        }
        fits
    }

    fn remove(&mut self, time_ms: u64) {
        self.records.borrow_mut().remove(&time_ms);
    }

    fn now_ms(&self) -> u64 {
        1_000
    }
}

impl Profile {
    /// As a new tab sees them.
    pub(crate) fn drafts(&self) -> Drafts<Profile> {
        Drafts { storage: self.clone(), unsaved: Vec::new() }
    }
}

struct Tab {
    drafts: Drafts<Profile>,
    document: Document,
}

impl Tab {
    /// It shows the draft that was edited last, or else the example.
    fn open(profile: &Profile) -> Tab {
        let drafts = profile.drafts();
        let document = match drafts.list(Kind::Program).into_iter().next() {
            Some(draft) => Document::of(draft.content),
            None => Document::example(LINK.to_owned(), EXAMPLE.to_owned()),
        };
        Tab { drafts, document }
    }

    fn with(text: &str) -> Tab {
        let mut tab = Tab::open(&Profile::default());
        tab.paste(text);
        tab
    }

    fn text(&self) -> String {
        self.document.text().to_owned()
    }

    fn paste(&mut self, text: &str) {
        self.document.edit(&mut self.drafts, text.to_owned(), Input::Clipboard);
    }

    fn typed(&mut self, text: &str) {
        self.document.edit(&mut self.drafts, text.to_owned(), Input::Typing);
    }

    fn append(&mut self, text: &str) {
        for character in text.chars() {
            self.typed(&format!("{}{character}", self.text()));
        }
    }

    fn backspace(&mut self, times: usize) {
        for _ in 0..times {
            let mut text = self.text();
            text.pop();
            self.typed(&text);
        }
    }

    fn texts(&self) -> Vec<String> {
        self.drafts.list(Kind::Program).into_iter().map(|draft| draft.content.text).collect()
    }
}

/// Designs differ only in their number.
fn design(number: u64) -> String {
    format!("\"\"\"\nDesign {number}\n\"\"\"\nimport time\n{}", "class 节点(Node):\n    count = durable(0)\n".repeat(3))
}

#[test]
fn a_paste_keeps_what_it_replaces_however_similar_that_is() {
    let mut tab = Tab::with(&design(1));
    tab.paste(&design(12));
    tab.paste("\"\"\"\nUnrelated");
    assert_eq!(Tab::open(&tab.drafts.storage).texts(), ["\"\"\"\nUnrelated", &design(12), &design(1)]);

    let earlier: Vec<_> = tab.drafts.list(Kind::Program).iter().map(|draft| draft.is_earlier).collect();
    assert_eq!(earlier, [false, false, true]);
}

#[test]
fn a_draft_with_a_figure_is_not_taken_for_a_later_one_with_only_its_text() {
    let mut drafts = Profile::default().drafts();
    let plain = Content::new(LINK, &design(1));
    let worded = Content::new(&format!("{LINK}&figure.title=Ours"), &design(1));
    for content in [&worded, &plain] {
        drafts.save(content, None);
    }
    for content in [worded, plain] {
        assert_eq!(drafts.continued_by(&content).map(|draft| draft.content), Some(content));
    }
}

#[test]
fn emptying_the_editor_keeps_the_draft() {
    for text in [design(1), "# Short".to_owned()] {
        for empty in [Tab::paste, Tab::typed] {
            let mut tab = Tab::with(&text);
            empty(&mut tab, "");
            assert_eq!(Tab::open(&tab.drafts.storage).text(), text);
        }
    }
}

#[test]
fn typing_correcting_and_indenting_leave_one_draft() {
    let mut tab = Tab::open(&Profile::default());
    for _ in 0..5 {
        tab.append("def hnadle(self, request):");
        tab.backspace(21);
        tab.append("andle(self, request):\n");
    }
    tab.typed(&tab.text().replace('\n', "\n    "));
    assert_eq!(tab.texts(), [tab.text()]);
}

#[test]
fn holding_backspace_keeps_the_text_once() {
    let mut tab = Tab::with(&design(1));
    tab.backspace(design(1).chars().count());
    assert_eq!(tab.texts(), [design(1)]);
}

#[test]
fn undoing_and_redoing_a_paste_adds_no_draft() {
    let mut tab = Tab::with(&design(1));
    tab.paste("other()");
    for text in [&design(1), "other()", &design(1)] {
        tab.typed(text);
    }
    assert_eq!(tab.texts(), [&design(1), "other()"]);
}

#[test]
fn the_draft_that_was_edited_last_reopens_with_its_settings() {
    let mut tab = Tab::with("# First");
    tab.paste("second()");
    tab.document = Document::new(LINK.to_owned(), "# First".to_owned());
    assert_eq!(Tab::open(&tab.drafts.storage).text(), "second()");

    tab.document.change_settings(&mut tab.drafts, format!("{LINK}&fix=on"));
    let reopened = Tab::open(&tab.drafts.storage).document;
    assert_eq!((reopened.text(), reopened.link()), ("# First", "1/own?code=AAz&fix=on"));
}

#[test]
fn full_storage_keeps_the_old_text_and_takes_the_new_one_once_there_is_room() {
    let profile = Profile { bytes_max: Some(design(1).len() + 40), ..Profile::default() };
    let mut tab = Tab::open(&profile);
    tab.paste(&design(1));
    tab.append("#");
    assert!(!tab.drafts.has_unsaved(), "one version fits");

    let first = tab.text();
    tab.paste(&design(2));
    assert!(tab.drafts.has_unsaved());
    assert_eq!(tab.texts(), [design(2), first.clone()]);
    assert_eq!(Tab::open(&profile).texts(), std::slice::from_ref(&first));

    tab.drafts.delete(&tab.drafts.find(Kind::Program, &first).unwrap());
    assert!(!tab.drafts.has_unsaved());
    assert_eq!(Tab::open(&profile).texts(), [design(2)]);
}

#[test]
fn records_with_only_a_code_or_options_are_drafts_of_their_pages() {
    let mut profile = Profile::default();
    profile.write(5, "AAz\nprint(\n\n");
    profile.write(6, "1/sql?engine=mysql\nBEGIN;");
    let drafts = Tab::open(&profile).drafts;
    let draft =
        |edited_ms, link: &str, text: &str| [Draft { edited_ms, content: Content::new(link, text), is_earlier: false }];
    assert_eq!(drafts.list(Kind::Program), draft(5, LINK, "print(\n\n"));
    assert_eq!(drafts.list(Kind::Sql), draft(6, "1/sql?engine=mysql", "BEGIN;"));
}

#[derive(Clone, Copy, Debug)]
enum Step {
    Type,
    HoldBackspace,
    SelectAllAndType,
    PasteNewDesign,
    PasteKnownDesign,
    PasteOverEnd,
    CutEnd,
    CutAll,
    OpenLink,
    OpenExample,
    OpenDraft,
    Reload,
}

const STEPS: [Step; 14] = {
    use Step::*;
    [
        Type,
        Type,
        Type,
        HoldBackspace,
        SelectAllAndType,
        PasteNewDesign,
        PasteKnownDesign,
        PasteOverEnd,
        CutEnd,
        CutAll,
        OpenLink,
        OpenExample,
        OpenDraft,
        Reload,
    ]
};

/// What must be listed, and what may be.
#[derive(Default)]
struct Model {
    required: BTreeSet<String>,
    allowed: BTreeSet<String>,
}

impl Model {
    fn require(&mut self, text: &str) {
        self.allowed.insert(text.to_owned());
        if !text.trim().is_empty() && text != EXAMPLE {
            self.required.insert(text.to_owned());
        }
    }

    /// Only typing in a text gives it up.
    fn typed(&mut self, before: &str, after: &str) {
        self.required.remove(before);
        self.require(after);
    }

    fn paste(&mut self, tab: &mut Tab, text: &str) {
        if tab.text() != text {
            self.require(&tab.text());
            self.require(text);
        }
        tab.paste(text);
    }

    /// Takes the step in the tab too. `unique` is in no text yet, and `random` picks a position or a draft.
    fn take(&mut self, step: Step, tab: &mut Tab, unique: u64, random: usize) {
        let before = tab.text();
        let start: String = before.chars().take(random % (before.chars().count() + 1)).collect();
        let end = &before[start.len()..];
        let known = design(random as u64 % 3);
        match step {
            Step::Type => {
                tab.typed(&format!("{start}<{unique}>{end}"));
                self.typed(&before, &tab.text());
            }
            Step::HoldBackspace => {
                let added = format!("[{unique}]{}", "~".repeat(DELETED_MAX));
                tab.typed(&format!("{before}{added}"));
                self.typed(&before, &tab.text());
                tab.backspace(added.len() + end.chars().count().min(5));
                self.require(&tab.text());
            }
            Step::SelectAllAndType => {
                tab.typed(&char::from_u32(0x4e00 + unique as u32).unwrap().to_string());
                self.typed(&before, &tab.text());
                if before.trim().chars().count() > 1 {
                    self.require(&before);
                }
            }
            Step::PasteNewDesign => self.paste(tab, &design(unique)),
            Step::PasteKnownDesign => self.paste(tab, &known),
            Step::PasteOverEnd => self.paste(tab, &format!("{start}pasted({unique})")),
            Step::CutEnd => self.paste(tab, &start),
            Step::CutAll => self.paste(tab, ""),
            Step::OpenLink => tab.document = Document::new(LINK.to_owned(), known),
            Step::OpenExample => tab.document = Document::example(LINK.to_owned(), EXAMPLE.to_owned()),
            Step::OpenDraft => {
                let texts = tab.texts();
                let chosen = texts.get(random % texts.len().max(1)).cloned().unwrap_or_default();
                tab.document = Document::new(LINK.to_owned(), chosen);
            }
            // The browser asks before it closes a tab with something unsaved.
            Step::Reload if tab.drafts.has_unsaved() => {}
            Step::Reload => *tab = Tab::open(&tab.drafts.storage),
        }
    }
}

#[test]
fn random_sessions_in_two_tabs_lose_nothing_and_list_no_intermediate_text() {
    for seed in 0..100 {
        let bytes_max = (seed % 4 == 0).then_some(1_000);
        let profile = Profile { bytes_max, ..Profile::default() };
        let mut tabs = [Tab::open(&profile), Tab::open(&profile)];
        let mut model = Model::default();
        let mut steps = Vec::new();
        for number in 10..40 {
            let random = |purpose| draw(seed, purpose, &[number]) as usize;
            let side = usize::from(random("tab") % 4 == 0);
            let step = STEPS[random("step") % STEPS.len()];
            steps.push((side, step));
            model.take(step, &mut tabs[side], number, random("position"));

            // What storage has refused is listed only in its own tab.
            let listed = match bytes_max {
                Some(_) => [tabs[0].texts(), tabs[1].texts()].concat(),
                None => Tab::open(&profile).texts(),
            };
            for text in &model.required {
                assert!(listed.contains(text), "seed {seed} lost {text:?} after {steps:?}");
            }
            for text in listed.iter().filter(|_| bytes_max.is_none()) {
                assert!(model.allowed.contains(text), "seed {seed} lists {text:?} after {steps:?}");
                assert_eq!(listed.iter().filter(|other| *other == text).count(), 1, "seed {seed}");
            }
        }
    }
}

//! The shop's page (docs/guide/shop.md): a load, seven scaling techniques, and the simulated results. The model and its text
//! are in `crates/scenario/src/shop`, the picture in `crates/picture/src/shop`.

mod answer;
mod controls;
mod fields;
mod tiers;

use super::context::AppContext;
use super::jobs::runner::{JobEvent, JobRunner};
use super::style_sheet::style_sheet;
use super::views::marks::{marked, rem, use_space};
use faultline_picture::path::written;
use faultline_picture::shop::{Picture, Room, told};
use faultline_shop::{Design, Findings, QUESTION};
use faultline_state::Action;
use faultline_state::shared::Shared;
use faultline_text::Text;
use faultline_worker::work::{Task, TaskResult};
use std::rc::Rc;
use yew::prelude::*;

pub fn page(app: &AppContext, design: &Shared<Design>) -> Html {
    html! { <Page app={app.clone()} design={design.clone()} /> }
}

#[derive(Clone, PartialEq, Properties)]
struct PageProps {
    app: AppContext,
    design: Shared<Design>,
}

/// The context passed to every section of the page.
#[derive(Clone, Copy)]
struct Shop<'a> {
    app: &'a AppContext,
    design: &'a Shared<Design>,
    /// The results for this design; `None` until the worker's first report.
    findings: Option<&'a Findings>,
}

impl Shop<'_> {
    fn text(self, text: &Text) -> String {
        self.app.text(text)
    }

    fn translate(self, en: &'static str, zh: &'static str) -> String {
        self.text(&Text::new(en, zh))
    }

    fn needs_scaling(self) -> Option<bool> {
        self.findings?.needs_scaling()
    }

    fn number_field(self, key: &'static str, name: Text, value: u32) -> Html {
        let app = self.app.clone();
        let design = self.design.clone();
        html! { <fields::NumberField {app} {design} link_key={key} {name} {value} /> }
    }

    /// A click handler that switches to another design.
    fn switch_to(self, design: Design) -> Callback<MouseEvent> {
        let design = Shared::new(design);
        self.app.dispatcher.on(move |_| Action::Design(design.clone()))
    }
}

/// The worker's latest report and whether it is final; `None` if the worker died.
type Reported = Option<(Rc<Findings>, bool)>;

/// Simulates the design in a worker. The previous results stay until it reports, to avoid flicker.
#[hook]
fn use_study(design: &Shared<Design>) -> Reported {
    let reported = use_state(|| Some((Rc::new(Findings::of(design)), false)));
    let setter = reported.setter();
    let runner = use_memo((), move |()| {
        JobRunner::new(Callback::from(move |event| match event {
            JobEvent::TaskProgress { answer, done, .. } => {
                if let TaskResult::Studied(findings) = *answer {
                    setter.set(Some((Rc::new(findings), done)));
                }
            }
            JobEvent::TaskLost { .. } => setter.set(None),
            JobEvent::RunFinished { .. } | JobEvent::Scene(_) => {}
        }))
    });
    let active_runner = runner.clone();
    use_effect_with(Design::clone(design), move |design| active_runner.work(0, Task::StudyShop(design.clone())));
    use_effect_with((), move |()| move || runner.shut_down());
    (*reported).clone()
}

#[component]
fn Page(PageProps { app, design }: &PageProps) -> Html {
    let reported = use_study(design);
    let container = use_node_ref();
    let space = use_space(&container);
    let (shown, is_done) = reported.clone().unwrap_or_else(|| (Rc::new(Findings::of(design)), true));
    let shop = Shop { app, design, findings: Some(&*shown).filter(|shown| shown.design == **design) };
    let lost = Text::new(
        "The simulation stopped early, probably because the browser ran out of memory. Choose a smaller load.",
        "模拟意外中断，可能是浏览器内存不足。请降低负载。",
    );
    let language = app.language();
    let picture = space.map(|space| drawing(&shown, Room { width: space.width, language }));
    html! {
        <main class="page shop" aria-busy={(!is_done || shop.findings.is_none()).to_string()}>
            { style_sheet("shop") }
            <h1 class="question">{ shop.text(&QUESTION) }</h1>
            { answer::short_answer(shop) }
            <p class="narration" role="status">{ shop.text(&if reported.is_some() { shown.sentence() } else { lost }) }</p>
            <div class="desk">
                <div>
                    { controls::loads(shop) }
                    <figure ref={container}>{ picture }</figure>
                </div>
                <div>
                    { controls::techniques(shop) }
                    { controls::remedy(shop) }
                </div>
            </div>
            { tiers::table(shop) }
            <div>if !design.techniques.is_empty() { { answer::answer(shop) } }</div>
            { fields::assumptions(shop) }
        </main>
    }
}

/// Hidden until its style sheet has loaded.
fn drawing(findings: &Findings, room: Room) -> Html {
    let Picture { height, groups } = Picture::of(findings, room);
    html! {
        <svg visibility="hidden" role="img" aria-label={told(findings, room.language)} width={rem(room.width)} height={rem(height)}
            viewBox={format!("0 0 {} {}", written(room.width), written(height))}>
            <pattern id="jam" width="5" height="5" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><path d="M1 0V5" /></pattern>
            <g>{ for groups.into_iter().map(marked) }</g>
        </svg>
    }
}

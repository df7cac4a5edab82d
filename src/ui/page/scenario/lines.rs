//! What stands beneath the run: two folded lines, each of which says what is in it, and what is open of them. One section
//! is open at a time, as links name it; what was asked or compared stands above the lines.

use super::choices::SECTION_ID;
use crate::ui::breaking::earlier::earlier;
use crate::ui::breaking::list::FaultList;
use crate::ui::context::Laboratory;
use crate::ui::exploring::panel::Explore;
use crate::ui::following::{Draw, Part};
use crate::ui::icon::{self, icon};
use crate::ui::views::verdicts::{VERDICT_LIST_ID, going, standings};
use crate::ui::views::{Spot, VIEWS};
use faultline::say;
use faultline::state::{Action, Section, verdict, words};
use faultline::text::Text;
use yew::prelude::*;

/// One folded line, by the sections that it holds.
struct Line {
    key: &'static str,
    title: fn(&Laboratory) -> Text,
    /// What is in it.
    told: fn(&Laboratory) -> Text,
    /// The first is opened by a press on the line.
    holds: &'static [Section],
}

static LINES: [Line; 2] = [
    Line {
        key: "all-events",
        title: |laboratory| {
            let count = laboratory.state.bench.run.len();
            say!("All {count} events", "全部 {count} 个事件")
        },
        told: |_| Text::new("as a table or a network", "表格或拓扑"),
        holds: &[Section::Events, Section::Topology, Section::Charts],
    },
    Line { key: "checked", title: |_| words::CHECKED, told: checked_told, holds: &[Section::Modelled] },
];

/// The open question or comparison, then the folded lines.
pub fn lines(laboratory: &Laboratory) -> Html {
    // Old links name the messages as a section; they are always in the picture now.
    let open = laboratory.state.bench.section.filter(|section| !section.is_settings() && *section != Section::Messages);
    let alone = open.filter(|section| LINES.iter().all(|line| !line.holds.contains(section)));
    let help = laboratory.act.on(|_: MouseEvent| Action::Help(true));
    html! {
        <div class="below">
            if let Some(section) = alone { { question(laboratory, section) } }
            { for LINES.iter().map(|line| folded(laboratory, line, open.filter(|section| line.holds.contains(section)))) }
            // The bar of a phone has no room for it.
            if laboratory.breadth.is_phone() {
                <button class="quiet" onclick={help}>{ laboratory.words(&words::HELP) }</button>
            }
        </div>
    }
}

/// What was asked of the run, or put beside it.
fn question(laboratory: &Laboratory, section: Section) -> Html {
    if section == Section::Explore && laboratory.state.frame.read_only {
        return Html::default();
    }
    let title = laboratory.words(&section.title());
    let close = laboratory.act.on(|_: MouseEvent| Action::Open(None));
    let name = laboratory.words(&words::CLOSE);
    html! {
        <section class="section asked" id={SECTION_ID} tabindex="-1" aria-label={title.clone()}>
            <div class="dialog-head">
                <h2>{ title }</h2>
                <button class="quiet" aria-label={name.clone()} title={name} onclick={close}>{ icon(icon::CLOSE) }</button>
            </div>
            { content(laboratory, section) }
            if section == Section::Compare { { earlier(laboratory) } }
        </section>
    }
}

fn folded(laboratory: &Laboratory, line: &'static Line, open: Option<Section>) -> Html {
    let to = open.is_none().then(|| line.holds[0]);
    let onclick = laboratory.act.on(move |_: MouseEvent| Action::Open(to));
    html! {
        <div class="folded">
            <h2>
                <button id={format!("line-{}", line.key)} aria-expanded={open.is_some().to_string()} aria-controls={SECTION_ID} {onclick}>
                    <b>{ laboratory.words(&(line.title)(laboratory)) }</b>
                    <span class="told">{ laboratory.words(&(line.told)(laboratory)) }</span>
                    { icon(if open.is_some() { icon::FOLD } else { icon::UNFOLD }) }
                </button>
            </h2>
            if let Some(section) = open {
                <section class="section" id={SECTION_ID} aria-label={laboratory.words(&section.title())}>
                    { unfolded(laboratory, line, section) }
                </section>
            }
        </div>
    }
}

/// What a line holds.
fn unfolded(laboratory: &Laboratory, line: &'static Line, section: Section) -> Html {
    let stage = laboratory.stage();
    match section {
        Section::Modelled => html! {
            <>
                <div id={VERDICT_LIST_ID} tabindex="-1">
                    { standings(&stage.run, stage.cursor, stage.language, Some(&going(&stage))) }
                </div>
                { content(laboratory, section) }
            </>
        },
        _ => html! {
            <>
                { ways_to_see(laboratory, line, section) }
                { content(laboratory, section) }
                { panels(laboratory) }
            </>
        },
    }
}

/// The same events in several forms: one press each.
fn ways_to_see(laboratory: &Laboratory, line: &Line, open: Section) -> Html {
    let stage = laboratory.stage();
    let has = |section: &&Section| VIEWS.iter().any(|view| view.spot == Spot::Below(**section) && (view.needs)(&stage));
    let way = |section: &Section| {
        let section = *section;
        let onclick = laboratory.act.on(move |_: MouseEvent| Action::Open(Some(section)));
        html! {
            <button class="quiet" id={format!("open-{}", section.key())} aria-pressed={(section == open).to_string()} {onclick}>
                { laboratory.words(&section.title()) }
            </button>
        }
    };
    html! { <p class="ways-to-see">{ for line.holds.iter().filter(has).map(way) }</p> }
}

/// How the nodes stand at the pen: the views that say that in words and tables.
fn panels(laboratory: &Laboratory) -> Html {
    let stage = laboratory.stage();
    let shown = VIEWS.iter().filter(|view| matches!(view.spot, Spot::Beside { .. }) && (view.needs)(&stage));
    let shown: Vec<Html> = shown.map(|view| html! { <Part draw={Draw::View(laboratory.clone(), view)} /> }).collect();
    if shown.is_empty() {
        return Html::default();
    }
    html! { <aside class="beside" aria-label={laboratory.words(&words::PANELS)}>{ for shown }</aside> }
}

/// What a section holds.
pub fn content(laboratory: &Laboratory, section: Section) -> Html {
    let stage = laboratory.stage();
    let frame = laboratory.state.frame;
    let views = VIEWS.iter().filter(|view| view.spot == Spot::Below(section) && (view.needs)(&stage));
    html! {
        <>
            if section == Section::Faults { <FaultList laboratory={laboratory.clone()} /> }
            if section == Section::Explore && !frame.embedded && !frame.read_only {
                <Explore laboratory={laboratory.clone()} />
            }
            { for views.map(|view| (view.draw)(stage.clone())) }
        </>
    }
}

/// How many properties are judged, and how many of them the run violates.
fn checked_told(laboratory: &Laboratory) -> Text {
    let bench = &laboratory.state.bench;
    let verdicts = &bench.run.verdicts;
    let is_broken = |judged: &&_| verdict::at_end(judged) == verdict::Standing::Violated;
    let (count, broken) = (verdicts.len(), verdicts.iter().filter(is_broken).count());
    match broken {
        0 => say!("{count} properties · what the model leaves out", "{count} 条性质 · 模型省略了什么"),
        _ => say!(
            "{count} properties, {broken} broken · what the model leaves out",
            "{count} 条性质，{broken} 条被违反 · 模型省略了什么"
        ),
    }
}

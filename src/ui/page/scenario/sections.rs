//! The sections below the run: two collapsible groups, each with a summary, and above them the other searches or a
//! comparison. Only one section is open at a time, because a link names one.

use super::suggestions::SECTION_ID;
use crate::ui::context::AppContext;
use crate::ui::deferred::{Content, Deferred};
use crate::ui::exploring::panel::Explore;
use crate::ui::faults::earlier_runs::earlier;
use crate::ui::faults::list::FaultList;
use crate::ui::icon::{self, icon};
use crate::ui::views::verdicts::{VERDICT_LIST_ID, seek_callback, verdict_list};
use crate::ui::views::{Location, VIEWS};
use faultline_state::{Action, Section, verdict, words};
use faultline_text::Text;
use faultline_text::say;
use yew::prelude::*;

/// A collapsible group of sections.
struct SectionGroup {
    key: &'static str,
    title: fn(&AppContext) -> Text,
    summary: fn(&AppContext) -> Text,
    /// Clicking the heading opens the first.
    sections: &'static [Section],
}

static GROUPS: [SectionGroup; 2] = [
    SectionGroup {
        key: "all-events",
        title: |app| {
            let count = app.state.player.run.len();
            say!("All {count} events", "全部 {count} 个事件")
        },
        summary: |_| Text::new("as a table", "表格"),
        sections: &[Section::Events, Section::Charts],
    },
    SectionGroup {
        key: "checked",
        title: |_| words::CHECKED,
        summary: checked_summary,
        sections: &[Section::Modelled],
    },
];

/// The open search or comparison, then the collapsible groups.
pub fn sections(app: &AppContext) -> Html {
    let open = app.state.player.section.filter(|section| !section.is_settings());
    let alone = open.filter(|section| GROUPS.iter().all(|group| !group.sections.contains(section)));
    let help = app.dispatcher.on(|_: MouseEvent| Action::Help(true));
    html! {
        <div class="below">
            if let Some(section) = alone { { standalone(app, section) } }
            { for GROUPS.iter().map(|group| collapsible(app, group, open.filter(|section| group.sections.contains(section)))) }
            // The bar of a phone has no room for it.
            if app.breakpoint.is_phone() {
                <button class="quiet" onclick={help}>{ app.text(&words::HELP) }</button>
            }
        </div>
    }
}

/// A section outside the groups: the search or the comparison.
fn standalone(app: &AppContext, section: Section) -> Html {
    if section == Section::Explore && app.state.frame.read_only {
        return Html::default();
    }
    let title = app.text(&section.title());
    let close = app.dispatcher.on(|_: MouseEvent| Action::Open(None));
    let name = app.text(&words::CLOSE);
    html! {
        <section class="section asked" id={SECTION_ID} tabindex="-1" aria-label={title.clone()}>
            <div class="dialog-head">
                <h2>{ title }</h2>
                <button class="quiet" aria-label={name.clone()} title={name} onclick={close}>{ icon(icon::CLOSE) }</button>
            </div>
            { content(app, section) }
            if section == Section::Compare { { earlier(app) } }
        </section>
    }
}

fn collapsible(app: &AppContext, group: &'static SectionGroup, open: Option<Section>) -> Html {
    let to = open.is_none().then(|| group.sections[0]);
    let onclick = app.dispatcher.on(move |_: MouseEvent| Action::Open(to));
    html! {
        <div class="folded">
            <h2>
                <button id={format!("line-{}", group.key)} aria-expanded={open.is_some().to_string()} aria-controls={SECTION_ID} {onclick}>
                    <b>{ app.text(&(group.title)(app)) }</b>
                    <span class="told">{ app.text(&(group.summary)(app)) }</span>
                    { icon(if open.is_some() { icon::FOLD } else { icon::UNFOLD }) }
                </button>
            </h2>
            if let Some(section) = open {
                <section class="section" id={SECTION_ID} aria-label={app.text(&section.title())}>
                    { expanded(app, group, section) }
                </section>
            }
        </div>
    }
}

fn expanded(app: &AppContext, group: &'static SectionGroup, section: Section) -> Html {
    let ctx = app.view_context();
    match section {
        Section::Modelled => html! {
            <>
                <div id={VERDICT_LIST_ID} tabindex="-1">
                    { verdict_list(&ctx.run, ctx.cursor, ctx.language, &seek_callback(&ctx)) }
                </div>
                { content(app, section) }
            </>
        },
        _ => html! {
            <>
                { tabs(app, group, section) }
                { content(app, section) }
                { panels(app) }
            </>
        },
    }
}

/// The tabs that switch between a group's sections.
fn tabs(app: &AppContext, group: &SectionGroup, open: Section) -> Html {
    let ctx = app.view_context();
    let has =
        |section: &&Section| VIEWS.iter().any(|view| view.location == Location::Below(**section) && (view.needs)(&ctx));
    let tab = |section: &Section| {
        let section = *section;
        let onclick = app.dispatcher.on(move |_: MouseEvent| Action::Open(Some(section)));
        html! {
            <button class="quiet" id={format!("open-{}", section.key())} aria-pressed={(section == open).to_string()} {onclick}>
                { app.text(&section.title()) }
            </button>
        }
    };
    let tabs: Vec<Html> = group.sections.iter().filter(has).map(tab).collect();
    html! { if tabs.len() > 1 { <p class="ways-to-see">{ for tabs }</p> } }
}

/// The panels that show the nodes' state at the playhead.
fn panels(app: &AppContext) -> Html {
    let ctx = app.view_context();
    let shown = VIEWS.iter().filter(|view| matches!(view.location, Location::Beside { .. }) && (view.needs)(&ctx));
    let shown: Vec<Html> =
        shown.map(|view| html! { <Deferred content={Content::View(app.clone(), view)} /> }).collect();
    if shown.is_empty() {
        return Html::default();
    }
    html! { <aside class="beside" aria-label={app.text(&words::PANELS)}>{ for shown }</aside> }
}

pub fn content(app: &AppContext, section: Section) -> Html {
    let ctx = app.view_context();
    let frame = app.state.frame;
    let views = VIEWS.iter().filter(|view| view.location == Location::Below(section) && (view.needs)(&ctx));
    html! {
        <>
            if section == Section::Faults { <FaultList app={app.clone()} /> }
            if section == Section::Explore && !frame.embedded && !frame.read_only {
                <Explore app={app.clone()} />
            }
            { for views.map(|view| (view.draw)(ctx.clone())) }
        </>
    }
}

/// The number of checked properties, and how many of them the run violates.
fn checked_summary(app: &AppContext) -> Text {
    let player = &app.state.player;
    let verdicts = &player.run.verdicts;
    let is_violated = |result: &&_| verdict::at_end(result) == verdict::PropertyStatus::Violated;
    let count = verdicts.len();
    let violated = verdicts.iter().filter(is_violated).count();
    let noun = if count == 1 { "property" } else { "properties" };
    match violated {
        0 => say!("{count} {noun} · model limitations", "{count} 条性质 · 模型的局限"),
        _ => say!(
            "{count} {noun}, {violated} violated · model limitations",
            "{count} 条性质，{violated} 条被违反 · 模型的局限"
        ),
    }
}

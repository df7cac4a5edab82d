//! The event table. It is virtualised, so only the visible rows are in the DOM. It can be filtered but not sorted.

use crate::ui::sharing::clipboard;
use crate::ui::views::{ViewContext, ViewProps};
use faultline_figure::ShownRun;
use faultline_picture::path::written;
use faultline_picture::table::{Cause, Causes, Filter, Sort, Table, number};
use faultline_scenario::words::exactly;
use faultline_sim::trace::{EventIndex, NodeId, StepKind};
use faultline_state::Action;
use faultline_state::selection::Selection;
use faultline_state::shared::Shared;
use faultline_text::say;
use faultline_text::{Language, Text};
use gloo::timers::callback::Timeout;
use std::rc::Rc;
use web_sys::{HtmlElement, HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// Extra rows rendered above and below the viewport, so that scrolling shows no gap.
const OVERSCAN_ROWS: u32 = 12;
/// The number of events that a text search scans per time slice.
const SLICE_EVENTS: u32 = 5_000;
/// The height of a row before it is measured, in pixels.
const ROW_HEIGHT_DEFAULT: f64 = 32.0;

/// The events that the table shows.
#[derive(Clone)]
enum Rows {
    All(u32),
    Some(Rc<Vec<EventIndex>>),
}

impl Rows {
    fn len(&self) -> u32 {
        match self {
            Rows::All(count) => *count,
            Rows::Some(rows) => rows.len() as u32,
        }
    }

    fn event(&self, row: u32) -> EventIndex {
        match self {
            Rows::All(_) => row,
            Rows::Some(rows) => rows[row as usize],
        }
    }

    /// The row of an event, or of the last one before it that is shown.
    fn row(&self, event: EventIndex) -> u32 {
        match self {
            Rows::All(_) => event,
            Rows::Some(rows) => rows.partition_point(|shown| *shown <= event).saturating_sub(1) as u32,
        }
    }
}

/// The visible range of rows.
#[derive(Clone, Copy, PartialEq)]
struct Viewport {
    first: u32,
    count: u32,
    row_height: f64,
}

#[component]
pub fn Events(props: &ViewProps) -> Html {
    let ctx = &props.ctx;
    let run = ctx.run.clone();
    let filter = use_state_eq(Filter::default);
    let rows = use_matching(&run, &filter, ctx.language);
    let causes = use_memo(run.clone(), |run| Causes::of_run(run));
    let viewport = use_state_eq(|| Viewport { first: 0, count: 16, row_height: ROW_HEIGHT_DEFAULT });
    let scroller = use_node_ref();
    let sizer = use_node_ref();
    let above = use_node_ref();
    let sample = use_node_ref();

    let measure = {
        let scroller = scroller.clone();
        let viewport = viewport.clone();
        let sample = sample.clone();
        Callback::from(move |()| {
            let Some(scroller) = scroller.cast::<HtmlElement>() else { return };
            let measured = sample.cast::<HtmlElement>().map_or(0.0, |row| row.get_bounding_client_rect().height());
            let row_height = if measured > 0.0 { measured } else { viewport.row_height };
            let first = (f64::from(scroller.scroll_top()) / row_height) as u32;
            let count = (f64::from(scroller.client_height()) / row_height).ceil() as u32;
            // Quantised, so that most scroll events cause no render.
            let first = first - first % OVERSCAN_ROWS.div_ceil(2);
            viewport.set(Viewport { first, count, row_height });
        })
    };
    let total = rows.len();
    let from = viewport.first.saturating_sub(OVERSCAN_ROWS).min(total);
    let to = (viewport.first + viewport.count + 2 * OVERSCAN_ROWS).min(total);
    {
        // The total height is fixed, so changing the rendered rows never moves the view. Heights are set through the
        // CSSOM because the CSP forbids style attributes.
        let sizer = sizer.clone();
        let above = above.clone();
        let measure = measure.clone();
        use_effect_with((from, total, viewport.row_height), move |(from, total, row_height)| {
            let height = |element: &NodeRef, rows: u32| {
                if let Some(element) = element.cast::<HtmlElement>() {
                    drop(
                        element.style().set_property("height", &format!("{}px", written(f64::from(rows) * row_height))),
                    );
                }
            };
            height(&sizer, total + 1);
            height(&above, *from);
            measure.emit(());
        });
    }
    let current = rows.row(ctx.cursor);
    {
        let scroller = scroller.clone();
        let row_height = viewport.row_height;
        use_effect_with((current, total, row_height), move |(current, ..)| {
            if let Some(scroller) = scroller.cast::<HtmlElement>() {
                keep_in_view(&scroller, f64::from(*current) * row_height, row_height);
            }
        });
    }
    let table = Table::of(&run, ctx.language);
    let on_key = {
        let ctx = ctx.clone();
        let rows = rows.clone();
        let scroller = scroller.clone();
        Callback::from(move |event: KeyboardEvent| {
            let last = rows.len().saturating_sub(1);
            let row = match event.key().as_str() {
                "ArrowDown" => (current + 1).min(last),
                "ArrowUp" => current.saturating_sub(1),
                "PageDown" => (current + 10).min(last),
                "PageUp" => current.saturating_sub(10),
                "Home" => 0,
                "End" => last,
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            // The focused row may be removed from the DOM.
            if let Some(scroller) = scroller.cast::<HtmlElement>() {
                drop(scroller.focus());
            }
            if rows.len() > 0 {
                seek(&ctx, rows.event(row));
            }
        })
    };
    let on_copy = {
        let ctx = ctx.clone();
        let rows = rows.clone();
        let causes = causes.clone();
        Callback::from(move |_: MouseEvent| copy(&ctx, &rows, &causes))
    };
    let shown = total;
    let all = run.len();
    let count = if filter.is_open() {
        say!("{all} events", "共 {all} 个事件")
    } else {
        say!("{shown} of {all} events", "{shown} 个事件（共 {all} 个）")
    };
    let caption = Text::new("Events in this run", "本次运行的事件");
    html! {
        <div class="events">
            <div class="filters" role="search" aria-label={ctx.text(&Text::new("Filter the events", "筛选事件"))}>
                { node_filter(ctx, &filter) }
                { sort_filter(ctx, &filter) }
                { text_filter(ctx, &filter) }
                <span class="muted count" role="status">{ ctx.text(&count) }</span>
                <button type="button" class="quiet" onclick={on_copy}>{ ctx.text(&Text::new("Copy as text", "复制为文本")) }</button>
            </div>
            <div class="scroller" ref={scroller} tabindex="0" role="region" aria-label={ctx.text(&caption)}
                onscroll={measure.reform(|_: Event| ())} onkeydown={on_key}>
                <div class="sizer" ref={sizer}>
                    <table aria-rowcount={(total + 1).to_string()}>
                        <caption class="unseen">{ ctx.text(&caption) }</caption>
                        <thead>
                            <tr aria-rowindex="1">
                                { for Table::header().iter().zip(["number", "number", "", "", "", "number"]).map(|(name, class)| html! {
                                    <th scope="col" {class}>{ ctx.text(name) }</th>
                                }) }
                            </tr>
                        </thead>
                        <tbody>
                            <tr class="spacer" aria-hidden="true"><td colspan="6" ref={above}></td></tr>
                            { for (from..to).map(|row| {
                                let sample = if row == from { sample.clone() } else { NodeRef::default() };
                                draw_row(ctx, &table, &causes, row, rows.event(row), sample)
                            }) }
                        </tbody>
                    </table>
                </div>
                if total == 0 {
                    <p class="nothing">{ ctx.text(&Text::new("No matching events.", "没有匹配的事件。")) }</p>
                }
            </div>
        </div>
    }
}

fn draw_row(ctx: &ViewContext, table: &Table, causes: &Causes, row: u32, event: EventIndex, sample: NodeRef) -> Html {
    let step = ctx.run.trace.event(event);
    let is_current = event == ctx.cursor;
    let sort = match step.kind {
        StepKind::Inject(_) | StepKind::Heal(_) => Some("fault-row"),
        StepKind::Lose(..) => Some("loss-row"),
        _ => None,
    };
    let select = {
        let ctx = ctx.clone();
        Callback::from(move |_: MouseEvent| seek(&ctx, event))
    };
    let what = table.event(event);
    let effects = table.effects(event);
    let cause = causes.of(&ctx.run, event).map(|cause| {
        let label = table.cause(cause);
        match cause {
            Cause::Event(origin) => {
                let stage_to = ctx.clone();
                let follow = Callback::from(move |click: MouseEvent| {
                    click.stop_propagation();
                    seek(&stage_to, origin);
                });
                let number = number(origin);
                let content = ctx.text(&say!("Go to its cause, event {number}", "跳到起因：事件 {number}"));
                html! { <button type="button" class="cause" tabindex="-1" onclick={follow} aria-label={content}>{ label }</button> }
            }
            Cause::Fault(_) => html! { label },
        }
    });
    html! {
        <tr key={event.to_string()} ref={sample} aria-rowindex={(row + 2).to_string()} class={classes!(sort, is_current.then_some("current"))}
            aria-current={is_current.then_some("step")} onclick={select}>
            <th scope="row" class="number">
                <button type="button" class="go" tabindex={if is_current { "0" } else { "-1" }}>{ number(event) }</button>
            </th>
            <td class="number">{ exactly(step.at) }</td>
            <td>{ ctx.node_name(step.node) }</td>
            <td title={what.clone()}>{ what }</td>
            <td title={effects.clone()}>{ effects }</td>
            <td class="number">{ for cause }</td>
        </tr>
    }
}

/// Seeks to an event and selects it.
fn seek(ctx: &ViewContext, event: EventIndex) {
    ctx.dispatcher.emit(Action::Go(event));
    ctx.dispatcher.emit(Action::Select(Selection::Event(event)));
}

/// Scrolls just enough to show a row below the sticky header.
fn keep_in_view(scroller: &HtmlElement, top: f64, row_height: f64) {
    let header = row_height;
    let start = f64::from(scroller.scroll_top());
    let height = f64::from(scroller.client_height());
    if top < start {
        scroller.set_scroll_top(top as i32);
    } else if top + header + row_height > start + height {
        scroller.set_scroll_top((top + header + row_height - height).ceil() as i32);
    }
}

/// The events that match a filter. A text search runs in time slices and shows partial results.
#[hook]
fn use_matching(run: &Shared<ShownRun>, filter: &Filter, language: Language) -> Rows {
    let found = use_state(|| Rc::new(Vec::new()));
    let wanted = (run.clone(), filter.clone(), language);
    {
        let found = found.clone();
        use_effect_with(wanted, move |(run, filter, language)| {
            let pending: Rc<std::cell::RefCell<Option<Timeout>>> = Rc::default();
            if !filter.is_open() {
                search(run.clone(), filter.clone(), *language, 0, Vec::new(), found, pending.clone());
            }
            move || drop(pending.take())
        });
    }
    if filter.is_open() { Rows::All(run.len()) } else { Rows::Some((*found).clone()) }
}

/// Runs one slice of a search and schedules the next. Dropping the pending timer cancels it.
fn search(
    run: Shared<ShownRun>,
    filter: Filter,
    language: Language,
    first: EventIndex,
    mut rows: Vec<EventIndex>,
    found: UseStateHandle<Rc<Vec<EventIndex>>>,
    pending: Rc<std::cell::RefCell<Option<Timeout>>>,
) {
    rows.extend(Table::of(&run, language).matching(&filter, first, SLICE_EVENTS));
    let next = first.saturating_add(SLICE_EVENTS);
    found.set(Rc::new(rows.clone()));
    if next < run.len() {
        let again = pending.clone();
        let timer = Timeout::new(0, move || search(run, filter, language, next, rows, found, again));
        pending.replace(Some(timer));
    }
}

fn node_filter(ctx: &ViewContext, filter: &UseStateHandle<Filter>) -> Html {
    let on_change = change(filter, |filter, event: Event| {
        let chosen = event.target_unchecked_into::<HtmlSelectElement>().value();
        filter.node = chosen.parse().ok().map(NodeId);
    });
    let any = ctx.text(&Text::new("All nodes", "所有节点"));
    html! {
        <select class="field" onchange={on_change} aria-label={ctx.text(&Text::new("Node", "节点"))}>
            <option value="" selected={filter.node.is_none()}>{ any }</option>
            { for (0..ctx.run.topology.nodes.len() as u8).map(NodeId).map(|node| html! {
                <option value={node.0.to_string()} selected={filter.node == Some(node)}>{ ctx.node_name(node) }</option>
            }) }
        </select>
    }
}

fn sort_filter(ctx: &ViewContext, filter: &UseStateHandle<Filter>) -> Html {
    let on_change = change(filter, |filter, event: Event| {
        let chosen = event.target_unchecked_into::<HtmlSelectElement>().value();
        filter.sort = chosen.parse().ok().and_then(|index: usize| Sort::ALL.get(index).copied());
    });
    let any = ctx.text(&Text::new("All types", "所有类型"));
    html! {
        <select class="field" onchange={on_change} aria-label={ctx.text(&Text::new("Event type", "事件类型"))}>
            <option value="" selected={filter.sort.is_none()}>{ any }</option>
            { for Sort::ALL.iter().enumerate().map(|(index, sort)| html! {
                <option value={index.to_string()} selected={filter.sort == Some(*sort)}>{ ctx.text(&sort.name()) }</option>
            }) }
        </select>
    }
}

fn text_filter(ctx: &ViewContext, filter: &UseStateHandle<Filter>) -> Html {
    let on_input = change(filter, |filter, event: InputEvent| {
        filter.text = event.target_unchecked_into::<HtmlInputElement>().value();
    });
    let label = ctx.text(&Text::new("Text", "关键词"));
    html! {
        <input class="field" type="search" value={filter.text.clone()} oninput={on_input} placeholder={label.clone()}
            aria-label={label} autocomplete="off" spellcheck="false" />
    }
}

/// A callback that updates the filter.
fn change<E: 'static>(filter: &UseStateHandle<Filter>, change: impl Fn(&mut Filter, E) + 'static) -> Callback<E> {
    let filter = filter.clone();
    Callback::from(move |event| {
        let mut next = (*filter).clone();
        change(&mut next, event);
        filter.set(next);
    })
}

/// Copies the filtered rows and their header as tab-separated text, and announces the result.
fn copy(ctx: &ViewContext, rows: &Rows, causes: &Causes) {
    let table = Table::of(&ctx.run, ctx.language);
    let count = rows.len();
    let text = table.tab_separated((0..count).map(|row| rows.event(row)), causes);
    let dispatcher = ctx.dispatcher.clone();
    let say = move |copied| {
        dispatcher.emit(Action::Say(if copied {
            say!("{count} rows copied.", "已复制 {count} 行。")
        } else {
            Text::new(
                "The browser blocked copying. Download the table from Share instead.",
                "浏览器不允许写入剪贴板，可在“分享”中下载表格。",
            )
        }));
    };
    clipboard::copy(text, Callback::from(say));
}

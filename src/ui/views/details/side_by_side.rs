//! Two runs side by side with the same seed and faults, on one axis with one playhead. The view marks their first
//! difference, lists the faults that did not carry over, and compares their measures.

use crate::ui::playhead::Playhead;
use crate::ui::views::flow::Flow;
use crate::ui::views::verdicts::verdict_list;
use crate::ui::views::{ViewContext, ViewProps, measures, use_scene};
use faultline::picture::axis::Axis;
use faultline::protocols::{CATALOGUE, Protocol};
use faultline::say;
use faultline::scenario::run::{Run, Scene};
use faultline::scenario::side_by_side::{Difference, LeftBehind, are_comparable, carry, first_difference, told_apart};
use faultline::scenario::window::{longer, outlook};
use faultline::scenario::words::{Words, instant, span};
use faultline::sim::trace::EventIndex;
use faultline::state::selection::Selection;
use faultline::state::shared::Shared;
use faultline::state::{Action, Change, words};
use faultline::text::Text;
use yew::prelude::*;

#[component]
pub fn SideBySide(props: &ViewProps) -> Html {
    let ctx = &props.ctx;
    let difference = use_memo((ctx.run.clone(), ctx.compared.clone()), |(run, other)| {
        other.as_ref().and_then(|other| first_difference(run, other))
    });
    let left = use_memo((ctx.run.clone(), ctx.compared.clone()), |(run, other)| {
        other.as_ref().map(|other| left_behind(run, other)).unwrap_or_default()
    });
    let outlooks = use_memo((ctx.run.clone(), ctx.compared.clone()), |(run, other)| {
        [run].into_iter().chain(other).map(|run| outlook(run)).collect::<Vec<_>>()
    });
    let costs = use_memo((ctx.run.clone(), ctx.compared.clone()), |(run, other)| {
        [run].into_iter().chain(other).map(|run| run.measures()).collect::<Vec<_>>()
    });
    html! {
        <div class="compare">
            { choose(ctx) }
            if let Some(other) = &ctx.compared {
                { draw_difference(ctx, other, *difference) }
                { draw_window(ctx, other, &outlooks) }
                { draw_left(ctx, other, &left) }
                <Sides ctx={ctx.clone()} other={other.clone()} difference={*difference} />
                <div class="scroll" tabindex="0" role="region" aria-label={ctx.text(&Text::new("Metrics", "指标"))}>
                    { measures::measures(&costs, &names(ctx, &[&ctx.run, other]), ctx.language) }
                </div>
            } else {
                { measures::measures(&costs, &names(ctx, &[&ctx.run]), ctx.language) }
            }
        </div>
    }
}

/// The runs' protocol names. Two runs of one protocol are named by their differences.
fn names(ctx: &ViewContext, runs: &[&Shared<Run>]) -> Vec<String> {
    match runs {
        [one, other] if one.scenario.protocol.id() == other.scenario.protocol.id() => {
            told_apart(one, other).iter().map(|name| ctx.text(name)).collect()
        }
        _ => runs.iter().map(|run| ctx.text(&run.scenario.protocol.name())).collect(),
    }
}

/// A button for each other protocol that solves the same problem.
fn choose(ctx: &ViewContext) -> Html {
    let compared = ctx.compared.as_ref().map(|run| run.scenario.protocol.id());
    let mine = ctx.run.scenario.protocol;
    let is_other = |other: &&&dyn Protocol| {
        are_comparable(mine, **other) || (compared == Some(other.id()) && other.id() != mine.id())
    };
    if !CATALOGUE.iter().any(|other| is_other(&other)) {
        let hint = Text::new(
            "No other protocol here solves the same problem. Edit this run to compare it with an earlier one.",
            "暂无同类协议可供对比。修改本次运行后，可以和之前的运行对比。",
        );
        return html! { <p class="muted">{ ctx.text(&hint) }</p> };
    }
    let others = CATALOGUE.iter().filter(is_other).map(|protocol| {
        let protocol: &'static dyn Protocol = *protocol;
        let pressed = compared == Some(protocol.id());
        let press = ctx.dispatcher.on(move |_: MouseEvent| Action::Compare((!pressed).then_some(protocol)));
        html! {
            <button type="button" class="button" onclick={press} aria-pressed={pressed.to_string()}>
                { ctx.text(&protocol.name()) }
            </button>
        }
    });
    let seed = ctx.run.scenario.seed;
    let faults = ctx.run.scenario.faults.len();
    let same = match faults {
        0 => say!(
            "Rerun with the same seed ({seed}) and no faults, using:",
            "保持种子（{seed}）不变、不注入故障，改用以下协议运行："
        ),
        1 => say!(
            "Rerun with the same seed ({seed}) and the same fault, using:",
            "保持种子（{seed}）和故障不变，改用以下协议运行："
        ),
        count => {
            say!(
                "Rerun with the same seed ({seed}) and {count} faults, using:",
                "保持种子（{seed}）和 {count} 个故障不变，改用以下协议运行："
            )
        }
    };
    html! { <p class="choose"><span>{ ctx.text(&same) }</span>{ for others }</p> }
}

fn draw_difference(ctx: &ViewContext, other: &Run, difference: Option<Difference>) -> Html {
    let Some(difference) = difference else {
        return html! { <p class="first">{ ctx.text(&Text::new("The two runs are identical.", "两次运行从头到尾完全相同。")) }</p> };
    };
    let at = instant(difference.at);
    let (ours, _) = difference.events(&ctx.run, other);
    let event = ours.unwrap_or_else(|| ctx.run.trace.event_at(difference.at));
    let press = ctx.dispatcher.on(move |_: MouseEvent| Action::Go(event));
    let content = match difference.only_in_time {
        false => say!("They diverge at {at}.", "两者从 {at} 起出现差异。"),
        true => say!(
            "Both runs take the same steps, but their timing diverges at {at}.",
            "两者步骤相同，但从 {at} 起，各步骤发生的时刻不同。"
        ),
    };
    html! {
        <p class="first">
            <span>{ ctx.text(&content) }</span>
            <button type="button" class="button" onclick={press}>{ ctx.text(&Text::new("Go to the divergence", "跳到差异处")) }</button>
        </p>
    }
}

/// The run length of each run that had not settled, with a button to extend both.
fn draw_window(ctx: &ViewContext, other: &Shared<Run>, outlooks: &[Option<Text>]) -> Html {
    let names = names(ctx, &[&ctx.run, other]);
    let content = names.iter().zip(outlooks).filter_map(|(name, outlook)| Some((name, outlook.as_ref()?)));
    let content: Vec<_> = content.collect();
    if content.is_empty() {
        return Html::default();
    }
    let longer = longer(ctx.run.scenario.until.max(other.scenario.until)).filter(|_| !ctx.read_only);
    let button = longer.map(|longer| {
        let press = ctx.dispatcher.on(move |_: MouseEvent| Action::Change(Change::Until(longer)));
        let longer = span(longer);
        html! {
            <button type="button" class="button" onclick={press}>
                { ctx.text(&say!("Run until {longer}", "运行到 {longer}")) }
            </button>
        }
    });
    html! {
        <>
            { for content.into_iter().map(|(name, outlook)| html! {
                <p class="muted small">{ name.clone() }{ ctx.text(&words::COLON) }{ ctx.text(outlook) }</p>
            }) }
            if let Some(button) = button { <p class="first">{ button }</p> }
        </>
    }
}

/// The faults of this run that the other lacks, if the other was derived from it.
fn left_behind(run: &Run, other: &Run) -> Vec<LeftBehind> {
    if run.scenario.protocol.id() == other.scenario.protocol.id() {
        return Vec::new();
    }
    let carried = carry(run, other.scenario.protocol);
    if carried.scenario.faults == other.scenario.faults { carried.left_behind_by(other) } else { Vec::new() }
}

fn draw_left(ctx: &ViewContext, other: &Run, left: &[LeftBehind]) -> Html {
    if left.is_empty() {
        return Html::default();
    }
    let scenario = &ctx.run.scenario;
    let name = other.scenario.protocol.name();
    let head = say!("Faults that don’t apply to {name}", "不适用于{name:#}的故障");
    html! {
        <section class="left">
            <h2>{ ctx.text(&head) }</h2>
            <ul>
                { for left.iter().filter_map(|left| {
                    let fault = scenario.faults.get(usize::from(left.fault))?;
                    let fault = Words::new(scenario.protocol, &ctx.run.topology).fault(fault);
                    Some(html! { <li><span>{ ctx.text(&fault) }</span>{ " " }<span class="muted">{ ctx.text(&left.why) }</span></li> })
                }) }
            </ul>
        </section>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct SidesProps {
    ctx: ViewContext,
    other: Shared<Run>,
    difference: Option<Difference>,
}

/// The two runs stacked on a shared axis, with a playhead that follows the page's.
#[component]
fn Sides(props: &SidesProps) -> Html {
    let ctx = &props.ctx;
    let other = &props.other;
    let axis = use_memo((ctx.run.clone(), other.clone(), ctx.axis.scale()), |(run, other, scale)| {
        Shared::new(Axis::shared(&[run, other], *scale))
    });
    let playhead = use_memo((), |()| Playhead::default());
    {
        let playhead = playhead.clone();
        let shared = axis.clone();
        let page_axis = ctx.axis.clone();
        let now = page_axis.instant(ctx.playhead.position()).max(ctx.at());
        let page_playhead = ctx.playhead.clone();
        use_effect_with((ctx.axis.clone(), (*axis).clone(), ctx.cursor), move |_| {
            playhead.set(shared.px(now));
            let subscription = page_playhead.subscribe(move |px| playhead.set(shared.px(page_axis.instant(px))));
            move || drop(subscription)
        });
    }
    // At the end of this run, show all of the other too, even if it is longer.
    let ended = ctx.cursor + 1 >= ctx.run.len();
    let cursor = if ended { other.len().saturating_sub(1) } else { other.trace.event_at(ctx.at()) };
    let scene = use_scene(other, cursor);
    let events = props.difference.map(|difference| difference.events(&ctx.run, other)).unwrap_or_default();
    let side = |run: &Shared<Run>, scene: &Shared<Scene>, cursor: EventIndex, marked: Option<EventIndex>| ViewContext {
        run: run.clone(),
        axis: (*axis).clone(),
        scene: scene.clone(),
        cursor,
        preview: None,
        compared: None,
        // The first difference is outlined in both.
        selection: marked.map_or(Selection::None, Selection::Event),
        choosing: false,
        read_only: true,
        playhead: (*playhead).clone(),
        ..ctx.clone()
    };
    let sides = [side(&ctx.run, &ctx.scene, ctx.cursor, events.0), side(other, &scene, cursor, events.1)];
    let names = names(ctx, &[&ctx.run, other]);
    html! {
        <>
            <div class="sides">
                { for sides.iter().zip(&names).map(|(side, name)| html! {
                    <section class="side">
                        <h2>{ name.clone() }</h2>
                        <div class="flow"><Flow ctx={side.clone()} /></div>
                    </section>
                }) }
            </div>
            <div class="halves">
                { for sides.iter().zip(&names).map(|(side, name)| html! {
                    <section>
                        <h2>{ name.clone() }</h2>
                        { verdict_list(&side.run, side.cursor, ctx.language, None) }
                    </section>
                }) }
            </div>
        </>
    }
}
